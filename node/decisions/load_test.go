package decisions_test

import (
	"crypto/sha256"
	"fmt"
	"runtime"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/decisions"
	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/store"
)

// BenchmarkLoad measures what a start spends on one commune's checkpoints of ten years: nine on each of 250 working
// days, in which two logs have grown.
func BenchmarkLoad(b *testing.B) {
	const checkpoints, batch = 10 * 250 * 9, 500
	s := testkit.Store(b, testkit.Now)
	var previous crdt.Hash
	for first := uint64(1); first <= checkpoints; first += batch {
		testkit.Check(b, s.Update(func(tx *store.Tx) error {
			for n := first; n < first+batch; n++ {
				c := &crdt.Checkpoint{Scope: "c/00001", At: crdt.Cite{Epoch: 1, Index: n}, Prev: previous, TimeMS: 1}
				for device := range byte(2) {
					log := crdt.LogID{Scope: c.Scope, Class: crdt.ClassRecords, Device: crdt.Device{device}}
					c.Heads = append(c.Heads, crdt.Pin{Log: log, Seq: n, Hash: previous})
					c.Witnesses = append(c.Witnesses, crdt.Witness{Log: log, Seq: n, TimeMS: 1})
				}
				previous = sha256.Sum256(fmt.Append(nil, n))
				testkit.Check(b, decisions.Keep(tx, c, previous, nil))
				testkit.Check(b, tx.DeleteLocal("flip", decisions.Name(c)))
			}
			return nil
		}))
	}
	testkit.Must(s.Purge())
	var book *decisions.Book
	for b.Loop() {
		book = &decisions.Book{Store: s}
		testkit.Must(book.Load())
	}
	with := heap()
	runtime.KeepAlive(book)
	book = nil
	b.ReportMetric((with-heap())/1e6, "MB")
}

func heap() float64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return float64(stats.HeapAlloc)
}
