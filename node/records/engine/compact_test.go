package engine

import (
	"errors"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// floor is a checkpoint that says that everyone has what p holds now.
func (h *province) floor(p *peer) *crdt.Checkpoint {
	heads, err := p.Heads(testScope)
	if err != nil {
		p.t.Fatal(err)
	}
	var c crdt.Checkpoint
	for log, head := range heads {
		c.Floor = append(c.Floor, crdt.Pos{Log: log, Seq: head.Seq})
	}
	slices.SortFunc(c.Floor, func(a, b crdt.Pos) int { return a.Log.Compare(b.Log) })
	return h.checkpoint(c)
}

// compact makes the store one whose logs begin at the floor, and returns how many entries it dropped. The program reads
// such stores and never makes one.
func (p *peer) compact() (dropped int) {
	p.t.Helper()
	p.write.Lock()
	defer p.write.Unlock()
	for _, floor := range p.authorities()[testScope].Floor {
		for more := true; more; {
			err := p.update(func(b *batch) error {
				l, err := b.log(floor.Log)
				if err != nil {
					return err
				}
				if more = l.Dropped.Seq < min(floor.Seq, l.Sealed.Seq); !more {
					return nil
				}
				dropped++
				return dropOldest(b, l)
			})
			if err != nil {
				p.t.Fatal(err)
			}
		}
	}
	return dropped
}

// dropOldest drops a log's oldest entry, and prunes the records that it wrote.
func dropOldest(b *batch, l *store.Log) error {
	seq := l.Dropped.Seq + 1
	entry, err := ledger.Read(b.tx, *l, seq)
	if err != nil {
		return err
	}
	hash, err := b.tx.HashAt(*l, seq)
	l.Dropped = crdt.Head{Seq: seq, Hash: hash}
	if err := errors.Join(err, b.tx.Skip(l, l.Head), b.tx.Sweep(*l, seq)); err != nil {
		return err
	}
	for _, name := range ledger.RecordsOf(entry) {
		t, err := b.at(name.Place())
		if err != nil {
			return err
		}
		dropped, err := ledger.Dropped(b.tx, t.record)
		if err := errors.Join(err, b.tx.DeleteHistory(name.ID, *l, seq)); err != nil {
			return err
		}
		t.dirty, t.gone = true, !t.record.Compact(dropped)
	}
	return nil
}

// All that is shown stays, the next entries come, and whoever asks for what is gone is told.
func TestALogThatBeginsAtAFloorIsReadAndContinued(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	box, laptop := oldIDEngine(t, "box", identity.RoleBox, others), oldIDEngine(t, "laptop", identity.RoleLaptop, others)
	id := box.create(map[string]any{"subject": "Một", "received": testNow.UnixMilli()})
	gone := box.create(map[string]any{"subject": "Xoá"})
	box.edit(id, "", map[string]any{"subject": "Hai"})
	box.change(Change{Record: &gone, Delete: true})
	laptop.pull(box)
	h := &province{}
	floor := h.floor(box)
	for _, p := range []*peer{box, laptop} {
		p.checkpoint(floor)
	}
	box.edit(id, "", map[string]any{"state": "open"}) // above the floor
	before := box.stateHash()
	if n := box.compact(); n != 4 {
		t.Errorf("%d entries dropped; want the 4 at or below the floor", n)
	}
	laptop.compact()
	log := box.ownLog(crdt.ClassRecords)
	for range 2 {
		if box.stateHash() != before || box.get(id).Values["subject"] != "Hai" || box.search(Query{}).Total != 1 {
			t.Error("compaction changed what is shown")
		}
		if hash, held, err := box.HashAt(log, 4); !held || err != nil || hash == (crdt.Hash{}) {
			t.Errorf("the hash at the floor: %v, %v", held, err)
		}
		if _, err := box.Segment(log, 0, 0); !errors.Is(err, store.ErrDropped) {
			t.Errorf("a peer asks for what is gone: %v; want to be told", err)
		}
		box.close()
		box.open()
	}
	laptop.pull(box)
	laptop.edit(id, "", map[string]any{"subject": "Ba"})
	box.pull(laptop)
	if v := box.get(id); v.Values["subject"] != "Ba" || len(v.Cells["subject"].Siblings) != 1 || v.Values["state"] != "open" {
		t.Errorf("after the floor: %+v", v.Cells["subject"])
	}
}

// An edit of a record that was deleted and forgotten everywhere creates nothing, and
// is shown to a person.
func TestLateEntriesGoToTheInbox(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	box, away := oldIDEngine(t, "box", identity.RoleBox, others), oldIDEngine(t, "away", identity.RoleLaptop, others)
	id := box.create(map[string]any{"subject": "Việc"})
	away.pull(box)
	box.change(Change{Record: &id, Delete: true})
	box.checkpoint((&province{}).floor(box))
	if n := box.compact(); n != 2 {
		t.Fatalf("%d entries dropped; want 2", n)
	}
	away.edit(id, "", map[string]any{"subject": "Trễ"})
	box.ingest(pieces(away)...)
	for range 2 {
		if items := box.inbox(); len(items) != 1 || items[0].Kind != InboxLate || items[0].Record != id || items[0].Device != away.device {
			t.Errorf("inbox %+v; want the late edit", items)
		}
		if n := box.search(Query{}).Total; n != 0 {
			t.Errorf("%d records; want none created again", n)
		}
		box.close()
		box.open()
	}
}

// A node that hasn't received what lies below the floor can't tell that a record was
// deleted: what comes first of it is kept, whatever comes later.
func TestWhoLacksWhatLiesBelowTheFloorJudgesNothing(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	box, laptop := oldIDEngine(t, "box", identity.RoleBox, others), oldIDEngine(t, "laptop", identity.RoleLaptop, others)
	fresh := oldIDEngine(t, "fresh", identity.RoleLaptop, others)
	id := box.create(map[string]any{"subject": "Một"})
	laptop.pull(box)
	laptop.edit(id, "", map[string]any{"subject": "Hai"})
	box.pull(laptop)
	fresh.checkpoint((&province{}).floor(box))
	fresh.ingest(pieces(laptop)...)
	fresh.ingest(pieces(box)...)
	if v := fresh.siblings(id, "subject"); len(v) != 1 || v[0] != "Hai" {
		t.Errorf("shown %v; want the edit that came before its record", v)
	}
	if items := fresh.inbox(); len(items) > 0 {
		t.Errorf("inbox %+v; want nothing, nobody deleted anything", items)
	}
}
