package submit

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
)

func TestDeclaredFieldsMatchThePack(t *testing.T) {
	pack := enginetest.Pack(t)
	enginetest.Check(t, dossiers.Check(pack))
	enginetest.Check(t, offers.Check(pack))
}
