package store

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
)

// storeWithLostLog returns an open store with two entries of a log, of which all keys but the entries have vanished.
func storeWithLostLog(t *testing.T) (*Store, Log) {
	s := open(t, filepath.Join(t.TempDir(), "store"))
	l := Log{ID: crdt.LogID{Device: crdt.Device{1}, Scope: "c/03646"}}
	for range 2 {
		update(t, s, func(tx *Tx) error { return tx.Append(&l, []byte("old")) })
	}
	for _, key := range [][]byte{logNameKey(l.ID), numberKey(keyLog, l.number), metaKey("logs")} {
		update(t, s, func(tx *Tx) error { return tx.Delete(key) })
	}
	return s, l
}

func TestScrubNoticesALogThatVanishesWhileTheStoreIsOpen(t *testing.T) {
	s, l := storeWithLostLog(t)
	if _, err := s.Scrub(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	if got, want := s.Wants(), []Want{{l.ID, 1, 2}}; !slices.Equal(got, want) {
		t.Errorf("the store wants %v, want %v", got, want)
	}
}

func TestAVanishedLogDoesNotBeginAgain(t *testing.T) {
	s, l := storeWithLostLog(t)
	err := s.Update(func(tx *Tx) error { return tx.Append(&Log{ID: l.ID}, []byte("new")) })
	if node.CodeOf(err) != node.Damaged || len(s.Wants()) != 1 {
		t.Errorf("the error is %v, and the store wants %v", err, s.Wants())
	}
}

func TestANewLogDoesNotTakeTheNumberOfAVanishedOne(t *testing.T) {
	s, l := storeWithLostLog(t)
	other := Log{ID: crdt.LogID{Device: crdt.Device{2}, Scope: "c/03646"}}
	update(t, s, func(tx *Tx) error { return tx.Append(&other, []byte("new")) })
	if other.number <= l.number {
		t.Errorf("the new log has the number %d, and the vanished one had %d", other.number, l.number)
	}
}
