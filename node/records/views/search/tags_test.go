package search_test

import (
	"fmt"
	"math"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestNarrowListsCountOnlyWhatTheirViewerMaySeeAndSkipOldWork(t *testing.T) {
	box, now := testkit.NewWorld(t).Box("00001"), testkit.Start.UnixMilli()
	var open []crdt.RecordID
	for i := range 400 { // The first four are open: one restricted task and one other for each officer.
		values := map[string]any{
			"NoiDung": fmt.Sprint("Việc ", i), "NguoiLam": []string{"lan", "hoa"}[i%2], "HanChe": i%4 < 2,
			"NgayGiao": now, "Han": now + 1000,
		}
		if i < 4 {
			open = append(open, box.Create("tasks", values))
			continue
		}
		values["NgayGiao"], values["NgayXong"], values["TrangThai"] = now-2000, now-1000, "done"
		box.Create("tasks", values)
	}
	lan := &schema.Viewer{Names: []string{"lan"}}
	hers := engine.Query{Collection: "tasks", Open: true, Tags: lan.Held(), Limit: 1}
	if n := box.Reads(func() { testkit.Must(box.Search(t.Context(), hers)) }); n == 0 || n >= 200 {
		t.Errorf("her two open tasks take %d reads, although she has only ever held 200", n)
	}
	for want, tags := range map[int][]schema.Tag{3: nil, 2: lan.Held()} {
		total := func(q engine.Query) int {
			q.Collection, q.Viewer, q.Tags, q.Limit = "tasks", lan, tags, 1
			return testkit.Must(box.Search(t.Context(), q)).Total
		}
		recent := []engine.Filter{{Field: "NgayGiao", Op: search.From, Value: now}}
		testkit.Equal(t, "open", total(engine.Query{Open: true}), want)
		testkit.Equal(t, "by id", total(engine.Query{IDs: open}), want)
		testkit.Equal(t, "recent", total(engine.Query{Filters: recent}), want)
		testkit.Equal(t, "all", total(engine.Query{}), 100*want)
		due := engine.Work{
			Collections: []string{"tasks"}, Heap: search.HeapDue, To: math.MaxInt64, Tags: tags, Viewer: lan, Limit: 1,
		}
		testkit.Equal(t, "due", testkit.Must(box.Work(t.Context(), due)).Total, want)
	}
}
