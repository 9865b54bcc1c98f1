package directives_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// resolve saves forty petitions that ended some periods of four weeks ago, some of them late.
func resolve(t *testing.T, office *testkit.Node, periodsAgo, late int) {
	at := testkit.Start.AddDate(0, 0, -14-28*periodsAgo).UnixMilli()
	save := engine.Save{Officer: "thu", Class: crdt.ClassRecords}
	for i := range 40 {
		save.Changes = append(save.Changes, engine.Change{Collection: "petitions", Values: map[string]any{
			"NoiDung": "Đèn hỏng", "NgayTiepNhan": at - 99, "HanGiaiQuyet": at + int64(i-late), "NgayGiaiQuyet": at,
		}})
	}
	for save.Changes = range slices.Chunk(save.Changes, 20) {
		testkit.Must(office.Save(t.Context(), save))
	}
}

// Both communes usually have eight late petitions. The directed one had twenty just before the directive.
func TestADirectiveHasToBeatTheUsualRecovery(t *testing.T) {
	testsize.FullOnly(t)
	for _, c := range []struct {
		name                           string
		periods, lateAfter, silentDays int
		share, count                   string
	}{
		{"the usual recovery", 7, 8, 0, "within 30 30 true", "within 12 12 true"},
		{"more than that", 7, 0, 0, "beyond 50 30 false", "beyond 20 12 false"},
		{"a short history", 6, 0, 0, "short 50 0 false", "short 20 0 false"},
		{"a silent commune", 7, 0, 4, "unknown 0 0 false", "unknown 0 0 false"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := testkit.NewWorld(t)
			province, directed, other := w.Province("00001", "00002"), w.Box("00001"), w.Box("00002")
			resolve(t, directed, 0, c.lateAfter)
			resolve(t, other, 0, 8)
			for ago := 1; ago <= c.periods; ago++ {
				late := 8
				if ago == 1 {
					late = 20
				}
				resolve(t, directed, ago, late)
				resolve(t, other, ago, 8)
			}
			w.Sync(province, directed)
			w.Sync(province, other)
			desk := testkit.Must(overview.Open(province, testkit.Pack(t), []overview.Machine{
				{Commune: "00001", HeardMS: new(w.Now().AddDate(0, 0, -c.silentDays).UnixMilli())},
				{Commune: "00002", Connected: true},
			}))
			book := directives.Book{Desk: desk, Records: province, Officer: "lan", SaveIn: province.SaveIn}
			id := testkit.Must(book.Issue(t.Context(), directives.Draft{
				Text: "Trả lời đúng hạn", Owner: "Chủ tịch", Issued: "2026-10-26", Deadline: "2026-12-31",
				Units: []string{"00001"},
				Aims:  []directives.Aim{{Figure: "petitions.on_time", Target: 90}, {Figure: "petitions.late"}},
			}))
			testkit.Check(t, book.Share(t.Context(), testkit.Must(book.Get(t.Context(), id))))
			w.Sync(province, directed)

			// The commune is told the province's verdict with the comparison.
			book = directives.Book{Desk: testkit.Must(overview.Open(directed, testkit.Pack(t), nil)), Records: directed}
			for i, want := range []string{c.share, c.count} {
				r := testkit.Must(book.Get(t.Context(), id)).Effects[i].Others.Rebound
				got := fmt.Sprintf("%s %.0f %.0f %t", r.Verdict, r.Gain, r.Usual, r.Back)
				testkit.Equal(t, "verdict, gain, usual and back", got, want)
			}
		})
	}
}
