package roadmap

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
)

func TestDeclaredFieldsMatchThePack(t *testing.T) {
	pack := enginetest.Pack(t)
	enginetest.Check(t, phaseRecords.Check(pack))
	enginetest.Check(t, newsRecords.Check(pack))
	enginetest.Check(t, eventRecords.Check(pack))
	enginetest.Check(t, communeDirectives.Check(pack))
	enginetest.Check(t, provinceDirectives.Check(pack))
}
