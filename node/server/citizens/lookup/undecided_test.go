package lookup

import (
	"testing"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnUndecidedDossierIsInProgressAndHasNoDate(t *testing.T) {
	c, _ := testkit.Pack(t).Collection("dossiers")
	values := map[string]any{"TrangThaiHoSo": "9", "NgayHenTra": testkit.Start.UnixMilli()}
	for conflict, want := range map[string]State{"TrangThaiHoSo": InProgress, "ChuHoSo": InProgress, "Phi": Ready} {
		answer := ProgressOf(c, &engine.View{Values: values, Conflicts: []string{conflict}}, testkit.Start)
		testkit.Equal(t, "with a conflict in "+conflict, answer, Answer{State: want})
	}
}
