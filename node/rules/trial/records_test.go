package trial

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
)

func TestDeclaredFieldsMatchThePack(t *testing.T) {
	pack := enginetest.Pack(t)
	enginetest.Check(t, procedureRule.Check(pack))
	enginetest.Check(t, termsRule.Check(pack))
	enginetest.Check(t, slipRule.Check(pack))
	enginetest.Check(t, codeItemRule.Check(pack))
}
