package submit

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestDeclaredFieldsMatchThePack(t *testing.T) {
	pack := testkit.Pack(t)
	testkit.Check(t, dossiers.Check(pack))
	testkit.Check(t, offers.Check(pack))
}
