package lists

import (
	"io"
	"testing"

	"github.com/vungxa/vungxa/node/app/demo/sample/sampletest"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestImportComparesAListAgainOnlyIfSomethingHasChanged(t *testing.T) {
	t.Parallel()
	c := smallCommune()
	file := workbook(t, func(w io.Writer) error { return sampletest.WriteHouseholds(w, c, sampletest.Numbered) })
	release := func(o *office, _ *ListUpload) { testkit.Check(o.t, o.releaseIfIdle(t.Context())) }
	for _, test := range []struct {
		name        string
		between     func(*office, *ListUpload)
		comparisons int
	}{
		{"a short pause", release, 1},
		{"a long pause", func(o *office, u *ListUpload) { release(o, u); release(o, u) }, 2},
		{"another date", func(_ *office, u *ListUpload) { u.Choices.Date = "2026-12-02" }, 2},
		{"an officer's edit", func(o *office, _ *ListUpload) {
			o.Edit(households.Residents, o.residents()[0].ID, map[string]any{fieldNote: "Đi làm xa"})
		}, 2},
	} {
		t.Run(test.name, func(t *testing.T) {
			o, upload := newOffice(t, c.Hamlets...), file
			comparisons, pack := 0, o.Service.Pack()
			o.Service.Pack = func() *schema.Pack { comparisons++; return pack } // Each comparison asks once.
			o.step = 30
			progress := testkit.Must(o.Import(t.Context(), "an", upload))
			test.between(o, &upload)
			for progress.Remaining > 0 {
				progress = testkit.Must(o.Import(t.Context(), "an", upload))
			}
			testkit.Equal(t, "comparisons", comparisons, test.comparisons)
			testkit.Equal(t, "residents", len(o.residents()), len(c.People))
			testkit.Equal(t, "nothing is kept", o.unfinished == nil, true)
			testkit.Equal(t, "left to save", o.look(upload).Saves, 0)
		})
	}
}
