package workflow

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestTermsCanBeSetByADocumentsKindAndByItsUrgency(t *testing.T) {
	pack, world := testkit.Pack(t), testkit.NewWorld(t)
	box := world.Box("00001")
	set := func(from, kind string, hours int64) {
		box.Create("terms", map[string]any{
			"TuNgay": from, "So": "documents", "LinhVuc": kind, "GioXong": hours, "CanCu": "Quy chế",
		})
	}
	set("2026-01-01", "kien nghi cua mat tran", 120)
	set("2026-02-01", "Hỏa tốc", 4)
	desk := &reception.Desk{Engine: box, Pack: func() *schema.Pack { return pack }, Now: world.Now}
	documents, _ := pack.Collection("documents")
	hours := func(kind, urgency string) int {
		values := map[string]any{"Loai": kind, "DoKhan": urgency}
		return testkit.Must(termsAt(desk)).of(documents, values, testkit.Start.UnixMilli()).finish
	}
	testkit.Equal(t, "a recommendation", hours("Kiến nghị của Mặt trận", "Thường"), 120)
	testkit.Equal(t, "a letter", hours("Công văn", "Thường"), 40)
	testkit.Equal(t, "a document of no kind", hours("", ""), 40)
	testkit.Equal(t, "with a term by both, the newer", hours("Kiến nghị của Mặt trận", "Hỏa tốc"), 4)
}
