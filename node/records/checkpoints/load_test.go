package checkpoints_test

import (
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/checkpoints"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

var communes = flag.Int("communes", 1, "how many communes BenchmarkLoad stores")

const (
	perDay  = 9
	perYear = 250 * perDay
)

// commune makes the checkpoints of an office with twelve machines, which are replaced every five years. In each working
// hour four of them save something, and every year a machine is revoked.
type commune struct {
	random *rand.Rand
	made   int
	last   checkpoints.Kept
	seqs   map[crdt.LogID]uint64
}

func newCommune(number int) *commune {
	c := &commune{random: rand.New(rand.NewPCG(uint64(number), 0)), seqs: map[crdt.LogID]uint64{}}
	c.last.Checkpoint = crdt.Checkpoint{Scope: crdt.Scope(fmt.Sprintf("c/%05d", number)), At: crdt.Cite{Epoch: 1}}
	return c
}

func (m *commune) next(n int) (all []checkpoints.Kept) {
	for range n {
		before := m.last.Checkpoint
		hour := time.Duration(m.made/perDay*365/250*24+m.made%perDay) * time.Hour
		c := crdt.Checkpoint{
			Scope: before.Scope, Prev: m.last.Hash, TimeMS: testkit.Start.Add(hour).UnixMilli() + m.random.Int64N(60_000),
			At: crdt.Cite{Epoch: before.At.Epoch, Index: before.At.Index + 1 + m.random.Uint64N(20_000)},
		}
		for _, machine := range slices.Sorted(slices.Values(m.random.Perm(12)[:4])) {
			device := crdt.Device{byte(machine), byte(m.made / (5 * perYear))}
			head := crdt.Pin{Log: crdt.LogID{Scope: c.Scope, Class: crdt.ClassRecords, Device: device}}
			m.seqs[head.Log] += 1 + m.random.Uint64N(25)
			head.Seq = m.seqs[head.Log]
			for i := range head.Hash {
				head.Hash[i] = byte(m.random.Uint32())
			}
			c.Heads = append(c.Heads, head)
			c.Witnesses = append(c.Witnesses, crdt.Witness{Log: head.Log, Seq: head.Seq, TimeMS: c.TimeMS})
		}
		if year := m.made / perYear; m.made%perYear == 20 {
			c.Cuts = []crdt.Cut{{Subject: crdt.Subject{Device: crdt.Device{99, byte(year)}}, Epoch: uint64(year) + 1}}
		}
		m.made++
		m.last = checkpoints.Kept{Checkpoint: c, Hash: wire.CheckpointHash(testkit.Must(wire.EncodeCheckpoint(&c)))}
		all = append(all, m.last)
	}
	return all
}

// storeObeyed stores checkpoints as a release without summaries leaves them.
func storeObeyed(t testing.TB, s *store.Store, all []checkpoints.Kept) {
	for batch := range slices.Chunk(all, 300) {
		testkit.Check(t, s.Update(func(tx *store.Tx) (err error) {
			for _, k := range batch {
				err = errors.Join(err, tx.PutLocal("checkpoint", checkpoints.Name(&k.Checkpoint), testkit.Must(wire.Marshal(k))))
			}
			return err
		}))
	}
}

// BenchmarkLoad measures a server's start on ten years of checkpoints and nothing else, at the worst time: when every
// summary is about to be renewed. The time includes opening the store, which is also reported alone. "s/first" is the
// one start that has no summaries yet.
func BenchmarkLoad(b *testing.B) {
	const unsummarized = checkpoints.SummaryEvery - 1
	dir, keys := b.TempDir(), keyring.Keys{StoreID: [16]byte{1}, Data: [32]byte{2}}
	options := store.Options{Keys: keys, Ballast: -1, ServerMemory: 4 << 30}
	s := testkit.Must(store.Open(dir, options))
	var latest []checkpoints.Kept
	for number := range *communes {
		m := newCommune(number)
		storeObeyed(b, s, m.next(10*perYear-unsummarized))
		latest = append(latest, m.next(unsummarized)...)
	}
	began := time.Now()
	book, _ := load(s)
	testkit.Check(b, book.Summarize())
	first := time.Since(began)
	storeObeyed(b, s, latest)

	var opening time.Duration
	for b.Loop() {
		b.StopTimer()
		testkit.Check(b, s.Close())
		b.StartTimer()
		began := time.Now()
		s = testkit.Must(store.Open(dir, options))
		opening += time.Since(began)
		book, _ = load(s)
	}
	testkit.Check(b, s.Close())
	with := heap()
	runtime.KeepAlive(book)
	book = nil
	b.ReportMetric((with-heap())/1e6, "MB")
	runtime.KeepAlive(s)
	b.ReportMetric(opening.Seconds()/float64(b.N), "s/open")
	b.ReportMetric(first.Seconds(), "s/first")
}

func heap() float64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.GC() // Pools are emptied in two steps.
	runtime.ReadMemStats(&stats)
	return float64(stats.HeapAlloc)
}
