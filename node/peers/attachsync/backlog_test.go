package attachsync

import (
	"fmt"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// backlogCost moves a backlog from a box to a member of a cluster with the calls that their sessions make, and returns
// what a file has cost. Allocations stand for the looks at the disk, and for Badger's work.
func backlogCost(t *testing.T, files int) (reads, allocations float64) {
	w := testkit.NewWorld(t)
	box, member := newMachine(t, w.Box(testkit.Commune), commune), newMachine(t, w.Province(testkit.Commune), members)
	member.Server, member.Clustered = true, true
	var items []string
	for i := range files {
		h, size, err := box.Attachments.Put(t.Context(), strings.NewReader(fmt.Sprint("scan ", i)))
		check(t, err)
		items = append(items, schema.File{Hash: h, Size: size, Type: "text/plain", Name: "scan.txt"}.Item())
		if len(items) == 10 {
			box.node.Create("petitions", map[string]any{"NoiDung": "Đường hỏng", "TepDinhKem": items})
			items = nil
		}
	}
	w.Push(box.node, member.node)

	var read atomic.Int64
	var before, after runtime.MemStats
	box.node.Store.OnRead(func(int) { read.Add(1) })
	member.node.Store.OnRead(func(int) { read.Add(1) })
	runtime.ReadMemStats(&before)
	for range files {
		box.wantNoRequest()
		h := testkit.Must(member.Lacks(commune, nil)).Hash
		b, total, err := box.Piece(commune, h, 0, 1000)
		check(t, err)
		check(t, member.Append(h, 0, total, b))
		check(t, member.Arrived(testkit.Must(member.Unsure(members, 4))))
		check(t, box.Arrived(testkit.Must(member.There(commune, testkit.Must(box.Unsure(commune, 4))))))
	}
	runtime.ReadMemStats(&after)
	member.wantNoRequest()
	box.wantUnsure(commune, files, 0)
	return float64(read.Load()) / float64(files), float64(after.Mallocs-before.Mallocs) / float64(files)
}

func TestAFileCostsTheSameInABacklogOfTenTimesTheSize(t *testing.T) {
	fewReads, fewAllocations := backlogCost(t, 50)
	reads, allocations := backlogCost(t, 500)
	t.Logf("a file costs %.1f and %.1f reads, and %.0f and %.0f allocations",
		fewReads, reads, fewAllocations, allocations)
	if reads > 1.2*fewReads || allocations > 1.2*fewAllocations {
		t.Error("a file costs more in the larger backlog")
	}
}
