package engine

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

// A restored device doesn't go on with what it remembered of its peers when the backup was
// made: they have more by now, and have counted more bundles of it.
func TestABackupHasNothingOfPeers(t *testing.T) {
	p := newPeer(t, "a", identity.RoleBox, t.TempDir(), map[crdt.Device]identity.Role{})
	p.open()
	defer p.close()
	if err := p.PutNote(crdt.Device{9}, "memory", []byte("of then")); err != nil {
		t.Fatal(err)
	}
	err := p.Store.Export(func(key, value []byte) error {
		if string(value) == "of then" {
			t.Errorf("a backup has %q", key)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestADeferredNoteIsWrittenWithTheNextTransactionUnlessItWasReplaced(t *testing.T) {
	p := newPeer(t, "a", identity.RoleHub, t.TempDir(), map[crdt.Device]identity.Role{})
	p.open()
	defer p.close()
	waiting, replaced := crdt.Device{1}, crdt.Device{2}
	want := func(peer crdt.Device, text string) {
		t.Helper()
		if note, err := p.Note(peer, "memory"); err != nil || string(note) != text {
			t.Errorf("the note is %q, %v; want %q", note, err, text)
		}
	}
	if !p.DeferNote(waiting, "memory", []byte("deferred")) || !p.DeferNote(replaced, "memory", []byte("deferred")) {
		t.Fatal("a server doesn't defer a note")
	}
	if p.DeferNote(waiting, "memory", make([]byte, maxDeferredNote+1)) {
		t.Error("a large note is deferred")
	}
	if err := p.PutNote(replaced, "memory", []byte("newer")); err != nil {
		t.Fatal(err)
	}
	want(waiting, "")
	if err := p.transact(func(*batch) error { return nil }); err != nil {
		t.Fatal(err)
	}
	want(waiting, "deferred")
	want(replaced, "newer")
}

func TestNothingIsLeftOfALongNote(t *testing.T) {
	p := newPeer(t, "a", identity.RoleBox, t.TempDir(), map[crdt.Device]identity.Role{})
	p.open()
	defer p.close()
	peer := crdt.Device{9}
	for _, size := range []int{3*notePiece + 1, 0} {
		if err := p.PutNote(peer, "staged/3", make([]byte, size)); err != nil {
			t.Fatal(err)
		}
	}
	for i := range 4 {
		if left, err := p.Local(localPeer, peerNote(peer, "staged/3", i)); err != nil || len(left) > 0 {
			t.Errorf("piece %d still has %d bytes: %v", i, len(left), err)
		}
	}
}
