package attachrefs_test

import (
	"sync"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

// province has two communes, whose offices attach files.
type province struct {
	office
	world *testkit.World
	boxes [2]office
}

func newProvince(t *testing.T) *province {
	t.Parallel()
	p := &province{world: testkit.NewWorld(t)}
	server := p.world.Province("00001", "00002")
	p.office = office{server, t, &attachrefs.Index{Store: server.Store, Write: &sync.Mutex{}, Tell: func() {}}}
	p.boxes = [2]office{{Node: p.world.Box("00001")}, {Node: p.world.Box("00002")}}
	files := testkit.Must(attach.OpenStore(t.TempDir(), attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}}))
	testkit.Must(p.index.Collect(t.Context(), files)) // From here on the index is relied on.
	return p
}

func (p *province) attachAt(commune int, hash byte) crdt.RecordID {
	id := p.boxes[commune].attach(attach.Hash{hash})
	p.world.Push(p.boxes[commune].Node, p.Node)
	return id
}

// erase erases a petition's files from the records and logs, and leaves the rest for later.
func (p *province) erase(id crdt.RecordID) {
	petitions, _ := testkit.Pack(p.t).Collection("petitions")
	files, _ := petitions.Field("TepDinhKem")
	testkit.Check(p.t, p.EraseFields(erasure.Rule{
		Number: "1", Scope: scopes[0], Collection: "petitions", Record: id, Fields: []uint32{files.ID},
	}))
}

// removeOrphans returns the first byte of each removed hash. It calls meanwhile after the search.
func (p *province) removeOrphans(meanwhile func()) (removed []byte) {
	p.index.Write = beforeLock(meanwhile)
	testkit.Check(p.t, p.index.RemoveOrphans(p.t.Context(), func(orphans []attach.Hash) error {
		for _, h := range orphans {
			removed = append(removed, h[0])
		}
		return nil
	}))
	return removed
}

type beforeLock func()

func (f beforeLock) Lock() { f() }
func (beforeLock) Unlock() {}

func TestAnErasedFileIsRemovedUnlessAnotherRecordHasIt(t *testing.T) {
	p := newProvince(t)
	for hash := range byte(4) {
		p.erase(p.attachAt(0, 1+hash))
	}
	p.attachAt(0, 2)
	p.attachAt(1, 3)
	testkit.Equal(t, "removed", p.removeOrphans(func() { p.attachAt(1, 4) }), "[1]")
	var referred []bool
	for hash := range byte(4) {
		referred = append(referred, testkit.Must(p.index.PointsTo(scopes, attach.Hash{1 + hash})))
	}
	testkit.Equal(t, "still used by the first commune", referred, "[false true false false]")
	testkit.Equal(t, "removed the next time", p.removeOrphans(func() { t.Error("it searched again") }), "[]")
}

func TestAFileWhoseLastRecordIsErasedDuringTheSearchIsRemovedNextTime(t *testing.T) {
	p := newProvince(t)
	first, second := p.attachAt(0, 1), p.attachAt(0, 1)
	p.erase(first)
	testkit.Equal(t, "removed at first", p.removeOrphans(func() { p.erase(second) }), "[]")
	testkit.Equal(t, "removed next", p.removeOrphans(func() {}), "[1]")
}

func TestTheSearchForOrphansDoesNotReadOtherCommunes(t *testing.T) {
	p := newProvince(t)
	p.attachAt(1, 2)
	p.erase(p.attachAt(0, 1))
	testkit.Check(t, p.Store.Update(func(tx *store.Tx) error {
		return tx.LogsOf("c/00002", func(l store.Log) error {
			stored := testkit.Must(tx.Stored(l, 1))
			stored.Raw = []byte("unreadable")
			return tx.PutEntry(l, 1, stored)
		})
	}))
	testkit.Equal(t, "removed", p.removeOrphans(func() {}), "[1]")
}
