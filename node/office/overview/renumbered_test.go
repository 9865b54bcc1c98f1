package overview_test

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/schema/lineage"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestARenumberedProcedureIsNamedWithItsCode(t *testing.T) {
	pack := *testkit.Pack(t)
	pack.Successors.Procedures = lineage.New([]lineage.Link{{Old: "1.000656", New: "9.000656"}})
	received, _ := pack.Figure("dossiers.received")
	desk := overview.Desk{Pack: &pack}
	testkit.Equal(t, "the name", desk.UnitOf(received, "kind", "9.000656").Label.VI, "Khai tử (9.000656)")
}
