package trial

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestDeclaredFieldsMatchThePack(t *testing.T) {
	pack := testkit.Pack(t)
	testkit.Check(t, procedureRule.Check(pack))
	testkit.Check(t, termsRule.Check(pack))
	testkit.Check(t, slipRule.Check(pack))
	testkit.Check(t, codeItemRule.Check(pack))
}
