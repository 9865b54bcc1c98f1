package roadmap

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestDeclaredFieldsMatchThePack(t *testing.T) {
	pack := testkit.Pack(t)
	testkit.Check(t, phaseRecords.Check(pack))
	testkit.Check(t, newsRecords.Check(pack))
	testkit.Check(t, eventRecords.Check(pack))
	testkit.Check(t, communeDirectives.Check(pack))
	testkit.Check(t, provinceDirectives.Check(pack))
}
