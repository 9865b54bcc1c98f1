package findings_test

import (
	"context"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestADamagedRecordDoesNotHoldUpFiguresAndReports(t *testing.T) {
	undecided := findings.Undecided(testkit.NewWorld(t).Box("03646").Engine, testkit.Pack(t), []findings.Rule{
		func(context.Context) ([]findings.Finding, error) {
			return nil, node.Errorf(node.Damaged, "hỏng", "damaged")
		},
		func(context.Context) ([]findings.Finding, error) {
			return []findings.Finding{{Records: []findings.Record{{Collection: "tasks"}}}}, nil
		},
	})
	records, err := undecided(t.Context())
	testkit.Check(t, err)
	testkit.Equal(t, "tasks", len(records["tasks"]), 1)
}
