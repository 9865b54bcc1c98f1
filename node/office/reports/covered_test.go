package reports_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
)

func (w *apart) isCovered(entry crdt.RecordID) bool {
	w.meet()
	return must(w.b.CoversCasualties(w.Context(), entry))
}

func TestAReportCoversAnEntryOnceItHasCountedTheWholeList(t *testing.T) {
	for _, c := range []struct {
		name, steps string
		want        bool
	}{
		{"nothing is sent", "meet", false},
		{"one of the two is sent", "a D9=1", false},
		{"both are sent", "a D9=2", true},
		{"one of them is reported dead", "a D8=1|D9=1", true},
		{"they are reported as injured", "a D9=0|D10=2", false},
		{"one was found afterwards", "a D9=2, a D9=1", true},
		{"one person was missing, and then dead", "a D9=1, a D8=1|D9=0", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newStorm(t)
			w.play(c.steps)
			w.listMissing(w.b, "Vàng A Chu", 1)
			if got := w.isCovered(w.listMissing(w.b, "Lò Văn Hòa", 1)); got != c.want {
				t.Errorf("covered: %t, want %t", got, c.want)
			}
		})
	}
}

func TestAnEarlierDisastersReportCoversNoNewCasualty(t *testing.T) {
	w := newStorm(t)
	w.play("a D9=3")
	w.nodes.Advance(10 * 24 * time.Hour)
	w.id = must(w.a.BeginDisasterOf(t.Context(), "Hoa", "", w.nodes.Now(), nil))
	entry := w.listMissing(w.a, "Lò Văn Hòa", 1)
	if w.isCovered(entry) {
		t.Error("the entry is covered before its own disaster's report is sent")
	}
	if w.play("a D9=1"); !w.isCovered(entry) {
		t.Error("the entry isn't covered by its own disaster's report")
	}
}

func TestAReportThatWasSentBeforeAnEntrysDayDoesNotCoverIt(t *testing.T) {
	w := newStorm(t)
	w.enter(w.a, "D9=3")
	check(w.a.Send(t.Context(), "Hoa", w.id, w.page(w.a).Version, true))
	w.nodes.Advance(10 * 24 * time.Hour)
	today := w.nodes.Now().In(w.a.Pack().Zone()).Format(time.DateOnly)
	entry := w.a.node.Create("damages", map[string]any{"ChuHo": "Lò Văn Hòa", "Ngay": today, "MatTich": int64(1)})
	if w.isCovered(entry) {
		t.Error("a report that was sent before the entry's day covers it")
	}
}
