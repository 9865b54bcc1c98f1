package engine

import (
	"context"
	"math"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

// A record lies in the heaps that it belongs to, and leaves them when it is finished or gets
// its official code. One that came from another system was typed in there already.
func TestWorkFollowsTheRecords(t *testing.T) {
	p := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	p.close()
	p.openWith(strings.NewReplacer(
		"    key: source\n", "    official: source\n    assigned: subject\n",
		"en: Source}, type: text", "en: Source}, type: text, sortable: true",
		"en: Subject}, type: text", "en: Subject}, type: text, filter: true",
	).Replace(testPack))
	day := func(n int) int64 { return testNow.AddDate(0, 0, n).UnixMilli() }
	_, err := p.Upsert(context.Background(), "nhập", "cases", []Row{{Key: "1", Values: map[string]any{"subject": "Lan", "received": day(-9), "due": day(-8)}}}, false)
	if err != nil {
		t.Fatal(err)
	}
	id := p.create(map[string]any{"subject": "LAN", "received": day(-2), "due": day(1)})
	heaps := func(want [3]int) {
		t.Helper()
		for i, w := range []Work{{Heap: HeapDue}, {Heap: HeapOfficial}, {Heap: HeapAssigned, Whose: []string{"lan", "Lan"}}} {
			w.Collections, w.From, w.To, w.Limit = []string{"cases"}, math.MinInt64, math.MaxInt64, 1
			page, err := p.Work(context.Background(), w)
			if err != nil {
				t.Fatal(err)
			}
			if page.Total != want[i] || len(page.Items) != min(1, want[i]) {
				t.Errorf("heap %c has %d records, and shows %d; want %d", w.Heap, page.Total, len(page.Items), want[i])
			}
		}
	}
	heaps([3]int{2, 1, 2})
	p.edit(id, "", map[string]any{"source": "H15-261223-0001", "resolved": day(0)})
	heaps([3]int{1, 0, 1})
}
