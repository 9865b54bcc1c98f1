package mergers

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnOfficerSaysWhetherASuccessorsNumberIncludesTheMergedHamlets(t *testing.T) {
	for name, c := range map[string]struct {
		author string
		number int64
		choice string // none if nothing is to be asked
		want   int64
	}{
		"the total":               {"Hoa", 70, "total", 70},
		"its own part":            {"Hoa", 70, "part", 120},
		"too few to be the total": {"Hoa", 25, "", 75},
		"counted from the lists":  {engine.CopyAuthor, 70, "", 120},
	} {
		w := testkit.NewWorld(t)
		box, laptop := newOffice(t, w, a), newSite(t, w, w.Laptop(a.Code), nil)
		box.Create("hamlets", map[string]any{"Ten": "Đông", "SoHo": int64(30)})
		box.Create("hamlets", map[string]any{"Ten": "Nam", "SoHo": int64(20)})
		west := box.Create("hamlets", map[string]any{"Ten": "Tây", "SoHo": int64(20)})
		box.decide(today, "Tây", "Mới", "Đông", "Nam")
		testkit.Must(box.Save(t.Context(), engine.Save{
			Officer: c.author, Class: crdt.ClassRecords,
			Changes: []engine.Change{{Collection: "hamlets", Record: &west, Values: map[string]any{"SoHo": c.number}}},
		}))
		box.Edit("hamlets", west, map[string]any{"TruongThon": "Lò Văn Mẫu"})
		w.Sync(box.Node, laptop.Node)
		for _, machine := range []site{box, laptop} { // Both answer while they are apart.
			open := testkit.Must(findings.All(t.Context(), machine.Part().Findings))
			if len(open) != min(len(c.choice), 1) {
				t.Fatalf("%s: the questions are %+v", name, open)
			}
			for _, f := range open {
				caller := route.Caller{Officer: auth.Officer{Name: "Hoa"}}
				testkit.Check(t, findings.Settle(t.Context(), caller, open, f.ID(), c.choice))
			}
		}
		w.Sync(box.Node, laptop.Node)
		var sum int64
		testkit.Check(t, box.EachRecord("hamlets", func(_ crdt.RecordID, _ int64, values map[string]any) error {
			sum += fields.Number("SoHo").Get(values)
			return nil
		}))
		if left := testkit.Must(findings.All(t.Context(), box.Part().Findings)); sum != c.want || len(left) > 0 {
			t.Errorf("%s: the rows add up to %d, want %d; still asked: %+v", name, sum, c.want, left)
		}
	}
}
