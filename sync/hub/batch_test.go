package hub

import (
	"errors"
	"slices"
	"sync"
	"testing"

	"github.com/vungxa/vungxa/crdt/wire"
)

func TestProposalsThatWaitBecomeOneCommand(t *testing.T) {
	var q batcher
	first, idle := q.add([][]byte{{1}})
	if !idle {
		t.Fatal("a lone proposal waits")
	}
	var joined, apart *batch
	var sizes []int
	refused := errors.New("refused")
	q.drain(func(segments [][]byte) (uint64, error) {
		if sizes = append(sizes, len(segments)); len(sizes) > 1 {
			return 0, refused
		}
		joined, idle = q.add([][]byte{{2}})
		q.add([][]byte{{3}, make([]byte, batchBytes/2)})
		apart, _ = q.add([][]byte{make([]byte, batchBytes/2)})
		return 7, nil
	})
	if idle || !slices.Equal(sizes, []int{1, 3, 1}) {
		t.Errorf("commands of %v segments, and a second drain: %v; want 1, 3 and 1 from one drain", sizes, idle)
	}
	if first.index != 7 || first.err != nil || !errors.Is(joined.err, refused) || !errors.Is(apart.err, refused) {
		t.Errorf("the batches end with %d, %v; %v; %v", first.index, first.err, joined.err, apart.err)
	}
	if _, idle := q.add([][]byte{{4}}); !idle {
		t.Error("nobody would commit the next proposal")
	}
}

func TestEachConcurrentProposalIsDurableWhenItReturns(t *testing.T) {
	const offices, saves = 8, 5
	n := start(t, t.TempDir(), nil)
	var all sync.WaitGroup
	for office := range byte(offices) {
		segments := newTestLog(office+1).take(t, saves)
		all.Go(func() {
			for _, s := range segments {
				index, err := n.Propose(t.Context(), []*wire.Segment{s})
				n.store.set(func() {
					if err != nil || n.store.applied < index || n.store.heads[s.Log] != s.Last() {
						t.Errorf("save %d isn't stored under index %d: %v", s.Last(), index, err)
					}
				})
			}
		})
	}
	all.Wait()
	n.holds(offices * saves)
}
