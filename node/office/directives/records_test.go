package directives

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestDeclaredFieldsMatchThePack(t *testing.T) {
	pack := testkit.Pack(t)
	testkit.Check(t, ofCommune.Check(pack))
	testkit.Check(t, ofProvince.Check(pack))
	testkit.Check(t, tasks.Check(pack))
}
