package attachrefs_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/attach/attachtest"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

func nowhere(attach.Hash) (bool, error) { return false, nil }

// twoMachines returns a box with a petition for file 1, and with the laptop's petitions for files 2 and 3.
func twoMachines(t *testing.T) office {
	w := testkit.NewWorld(t)
	box, laptop := office{Node: w.Box("00001"), t: t}, office{Node: w.Laptop("00001")}
	box.index = box.AttachmentIndex()
	box.attach(attach.Hash{1})
	laptop.attach(attach.Hash{2})
	laptop.attach(attach.Hash{3})
	w.Push(laptop.Node, box.Node)
	return box
}

// search returns the first byte of each open loss, when no file is here.
func (o office) search(backedUp ...attach.Hash) (open []byte) {
	search := attachrefs.LossSearch{Has: nowhere, Author: &o.ID}
	search.BackedUp = func(absent []attach.Hash) (map[attach.Hash]bool, error) {
		found := map[attach.Hash]bool{}
		for _, h := range absent {
			found[h] = slices.Contains(backedUp, h)
		}
		return found, nil
	}
	for _, loss := range testkit.Must(o.index.FindLosses(o.t.Context(), search)) {
		if loss.Open() {
			open = append(open, loss.Hash[0])
		}
	}
	return open
}

func (o office) acceptAll() {
	testkit.Check(o.t, o.index.AcceptLosses(testkit.Must(o.index.OpenLosses(o.t.Context(), nowhere))))
}

func TestOnlyAFileThatHasBeenHereIsLost(t *testing.T) {
	o := twoMachines(t)
	testkit.Check(t, o.Arrived(attach.Hash{2}))
	o.attach(attach.Hash{3}) // A copy of a reference proves nothing.
	files := testkit.Must(attach.OpenStore(t.TempDir(), attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}}))
	_, _, err := files.Put(t.Context(), strings.NewReader("another"))
	testkit.Check(t, err)
	testkit.Must(o.index.Collect(t.Context(), files)) // It notices first, and must keep the evidence.
	testkit.Equal(t, "lost", o.search(), "[1 2]")
	testkit.Equal(t, "once a backup shows that it was here", o.search(attach.Hash{3}), "[1 2 3]")
}

func TestAnEarlierReleasesIndexStillShowsWhatWasAttachedHere(t *testing.T) {
	o := twoMachines(t)
	testkit.Check(t, o.Store.Update(func(tx *store.Tx) error {
		return tx.PutLocal(attachrefs.KindLacked, "c/00001/"+attach.Hash{1}.String(), []byte{1})
	}))
	testkit.Equal(t, "lost", o.search(), "[1]")
}

func TestAFileThatWasTakenOffItsRecordNeedsNoAttention(t *testing.T) {
	o := newOffice(t)
	id := o.attach(attach.Hash{1})
	testkit.Equal(t, "lost", o.search(), "[1]")
	o.Edit("petitions", id, map[string]any{"TepDinhKem": []string{}})
	testkit.Equal(t, "lost afterwards", o.search(), "[]")
	testkit.Equal(t, "undelivered", testkit.Must(o.index.Undelivered(10)), 0)
	o.attach(attach.Hash{1})
	testkit.Equal(t, "once a record names it again", o.search(), "[1]")
}

func TestAnAcceptanceEndsWhenTheFileTurnsUp(t *testing.T) {
	o := twoMachines(t)
	o.search()
	testkit.Equal(t, "undelivered", testkit.Must(o.index.Undelivered(10)), 1)
	o.acceptAll()
	testkit.Equal(t, "accepted", o.search(), "[]")
	testkit.Equal(t, "undelivered then", testkit.Must(o.index.Undelivered(10)), 0)
	testkit.Equal(t, "found in a backup", o.search(attach.Hash{1}), "[1]")
	o.acceptAll()
	testkit.Check(t, o.Arrived(attach.Hash{1}))
	testkit.Equal(t, "lost a second time", o.search(), "[1]")
}

func TestAnUnfinishedErasureCoversOnlyAFileThatNoRecordNames(t *testing.T) {
	o := newOffice(t)
	o.attach(attach.Hash{1})
	o.Edit("petitions", o.attach(attach.Hash{2}), map[string]any{"TepDinhKem": []string{}})
	testkit.Check(t, o.Store.Update(func(tx *store.Tx) error {
		return attachrefs.NoteErased(tx, append(attachtest.Reference(attach.Hash{1}), attachtest.Reference(attach.Hash{2})...))
	}))
	losses := testkit.Must(o.index.FindLosses(t.Context(), attachrefs.LossSearch{Has: nowhere}))
	if len(losses) != 1 || losses[0].Hash != (attach.Hash{1}) {
		t.Errorf("the losses are %v, want only the file that a record names", losses)
	}
}

func TestLostFilesDoNotKeepOthersFromBeingConfirmed(t *testing.T) {
	o := twoMachines(t)
	o.search()
	o.attach(attach.Hash{9})
	testkit.Equal(t, "asked about", testkit.Must(o.index.Unsure(scopes, 2)), []attach.Hash{{9}, {1}})
}

// After an erasure, a late entry can mention the file again while old backups still have it.
func TestABackupAloneDoesNotKeepAFileThatNoRecordNames(t *testing.T) {
	w := testkit.NewWorld(t)
	box, laptop := w.Box("00001"), office{Node: w.Laptop("00001")}
	laptop.Edit("petitions", laptop.attach(attach.Hash{1}), map[string]any{"TepDinhKem": []string{}})
	w.Push(laptop.Node, box)
	search := attachrefs.LossSearch{Has: nowhere, BackedUp: func([]attach.Hash) (map[attach.Hash]bool, error) {
		return map[attach.Hash]bool{{1}: true}, nil
	}}
	testkit.Equal(t, "to carry forward", len(testkit.Must(box.AttachmentIndex().FindLosses(t.Context(), search))), 0)
}

func TestOnlyAMachinesOwnFilesThatNobodyElseHasAreAwaitedFromIt(t *testing.T) {
	w := testkit.NewWorld(t)
	box, spare, other := w.Box("00001"), office{Node: w.Laptop("00001")}, office{Node: w.Laptop("00001")}
	for i := range byte(3) {
		spare.attach(attach.Hash{1 + i})
	}
	spare.Edit("petitions", spare.attach(attach.Hash{4}), map[string]any{"TepDinhKem": []string{}})
	other.attach(attach.Hash{5})
	w.Push(spare.Node, box)
	w.Push(other.Node, box)
	want := func(from crdt.Device, count int) {
		t.Helper()
		if got := testkit.Must(box.AttachmentIndex().AwaitedFrom(t.Context(), from, nowhere)); got != count {
			t.Errorf("%d files are awaited, want %d", got, count)
		}
	}
	want(spare.ID, 3)
	testkit.Check(t, box.Arrived(attach.Hash{1}, attach.Hash{2}))
	want(spare.ID, 1)
	testkit.Check(t, box.ArrivedAtProvince([]attach.Hash{{3}}))
	want(spare.ID, 0)
	want(other.ID, 1)
}
