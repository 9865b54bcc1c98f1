package reception_test

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestADossierWithoutAStatusCanBeStartedAndExtended(t *testing.T) {
	w := testkit.NewWorld(t)
	box := w.Box(testkit.Commune)
	desk := &reception.Desk{Engine: box, Pack: func() *schema.Pack { return testkit.Pack(t) }, Now: w.Now}
	id := box.Create("dossiers", map[string]any{
		"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "NgayHenTra": w.Now().AddDate(0, 0, 2).UnixMilli(),
	})
	steps := testkit.Must(desk.Steps(testkit.Must(box.Get(t.Context(), "dossiers", id))))
	for move, want := range map[string]bool{"process": true, "extend": true, "receive-signed": false} {
		if got := slices.ContainsFunc(steps, func(s reception.Step) bool { return s.ID == move }); got != want {
			t.Errorf("%s is offered: got %t, want %t", move, got, want)
		}
	}
}
