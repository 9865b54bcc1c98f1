package rules

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestDeclaredFieldsMatchThePack(t *testing.T) {
	pack := testkit.Pack(t)
	testkit.Check(t, stored.Check(pack))
}
