package directives

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
)

func TestDeclaredFieldsMatchThePack(t *testing.T) {
	pack := enginetest.Pack(t)
	enginetest.Check(t, ofCommune.Check(pack))
	enginetest.Check(t, ofProvince.Check(pack))
	enginetest.Check(t, tasks.Check(pack))
}
