package checkpoints_test

import (
	"errors"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/checkpoints"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

const scope = "c/00001"

func newBox(t *testing.T) (*testkit.World, *testkit.Node) {
	t.Parallel()
	w := testkit.NewWorld(t)
	return w, w.Box("00001")
}

// checkpoint returns a checkpoint and its hash.
func checkpoint(index uint64, prev crdt.Hash) (*crdt.Checkpoint, crdt.Hash) {
	c := &crdt.Checkpoint{Scope: scope, At: crdt.Cite{Epoch: 1, Index: index}, Prev: prev, TimeMS: int64(index)}
	return c, wire.CheckpointHash(testkit.Must(wire.EncodeCheckpoint(c)))
}

// load opens the checkpoints of a store as a starting node does.
func load(s *store.Store) (book *checkpoints.Book, pending bool) {
	book = &checkpoints.Book{Store: s}
	return book, testkit.Must(book.Load())
}

func TestNamesSortInTheOrderOfTheChain(t *testing.T) {
	var names []string
	for _, at := range []crdt.Cite{{Epoch: 1, Index: 9}, {Epoch: 1, Index: 16}, {Epoch: 2, Index: 1}, {Epoch: 16}} {
		names = append(names, checkpoints.Name(&crdt.Checkpoint{Scope: scope, At: at}))
	}
	testkit.Equal(t, "sorted", slices.IsSorted(names), true)
}

func TestWithLeavesTheOldAuthoritiesAloneAndRefusesAContradiction(t *testing.T) {
	first, firstHash := checkpoint(1, crdt.Hash{})
	one := testkit.Must(checkpoints.Authorities(nil).With(first, firstHash))
	two := testkit.Must(one.With(checkpoint(2, firstHash)))
	testkit.Equal(t, "the newest of each", []uint64{one[scope].Newest.Index, two[scope].Newest.Index}, "[1 2]")
	_, err := two.With(first, crdt.Hash{1})
	testkit.Equal(t, "another first checkpoint is a contradiction", errors.Is(err, crdt.ErrTwoFaced), true)
}

func TestAKeptCheckpointStaysPendingAcrossARestartUntilItIsObeyed(t *testing.T) {
	_, box := newBox(t)
	c, hash := checkpoint(1, crdt.Hash{})
	testkit.Check(t, box.Store.Update(func(tx *store.Tx) error {
		return errors.Join(checkpoints.Keep(tx, c, hash, nil), checkpoints.Progress(tx, c, []byte("half")))
	}))
	book, pending := load(box.Store)
	testkit.Equal(t, "pending", pending, true)
	testkit.Equal(t, "it counts", book.Authority(scope) != nil, false)
	testkit.Equal(t, "it resumes from", string(testkit.Must(book.Pending())[0].From), "half")

	testkit.Check(t, book.Obeyed(c, testkit.Must(book.Current().With(c, hash))))
	book, pending = load(box.Store)
	testkit.Equal(t, "pending once obeyed", pending, false)
	testkit.Equal(t, "the newest", testkit.Must(book.Newest(scope)).Hash, hash)
}

func TestAFirstCheckpointReachesEveryRecordOfItsCommuneAndNoOthers(t *testing.T) {
	w, box := newBox(t)
	other, province := w.Box("00002"), w.Province("00001", "00002")
	other.Create("petitions", map[string]any{"NoiDung": "Xã khác"})
	change := engine.Change{Collection: "petitions", Values: map[string]any{"NoiDung": "Rác"}}
	box.Write(change)
	testkit.Must(box.Save(t.Context(), engine.Save{
		Class: crdt.ClassRecords, Changes: slices.Repeat([]engine.Change{change}, checkpoints.Portion),
	}))
	w.Push(box, province)
	w.Push(other, province)

	book, _ := load(province.Store)
	next := testkit.Must(book.Reached(scope, &crdt.Authority{}, crdt.Reach{}))
	var portions []int
	for places := testkit.Must(next(nil)); len(places) > 0; places = testkit.Must(next(places[len(places)-1])) {
		portions = append(portions, len(places))
	}
	testkit.Equal(t, "portions", portions, []int{checkpoints.Portion, 1})
}

func TestHiddenListsOnlyTheWritesOfARevokedMachine(t *testing.T) {
	w, box := newBox(t)
	laptop := w.Laptop("00001")
	id := box.Create("petitions", map[string]any{"NoiDung": "Rác"})
	w.Sync(box, laptop)
	laptop.Edit("petitions", id, map[string]any{"DiaDiem": "Chợ"})
	w.Sync(box, laptop)
	box.Obey(laptop.Revocation())

	book, _ := load(box.Store)
	testkit.Check(t, box.Store.View(func(tx *store.Tx) error {
		record := testkit.Must(tx.Record("petitions", id))
		testkit.Equal(t, "hidden without a checkpoint", len(checkpoints.Hidden(record, nil)), 0)
		hidden := checkpoints.Hidden(record, book.Current())
		if len(hidden) != 1 || hidden[0].Dot.Log.Device != laptop.ID {
			t.Errorf("got %+v, want the laptop's one write", hidden)
		}
		return nil
	}))
}
