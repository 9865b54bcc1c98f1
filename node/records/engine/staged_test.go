package engine

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// longSegment touches more records than one transaction is asked to take.
func longSegment(f *forger) *wire.Segment {
	var raws [][]byte
	for i := range 4 {
		var ops []crdt.Op
		for j := range crdt.MaxRecords {
			ref := crdt.RefByKey(testScope, "cases", fmt.Sprint(i, "/", j))
			ops = append(ops, exist(ref), write(ref, 2, "Việc"))
		}
		raws = append(raws, f.raw(testNow.UnixMilli(), ops...))
	}
	return f.sealed(1, raws...)
}

// Wherever a crash cuts a long segment off, the next start completes it or has nothing of
// it: all records, the seal, and nothing counted twice.
func TestACrashLeavesNoPartOfASegment(t *testing.T) {
	for cut := range 4 {
		t.Run(fmt.Sprint(cut, " transactions"), func(t *testing.T) {
			laptop := testEngine(t, "laptop", identity.RoleLaptop, map[crdt.Device]identity.Role{})
			f := newForger(t, testScope)
			s := longSegment(f)
			d := &filling{}
			d.looks.Store(never)
			laptop.openOn(d)
			d.looks.Store(int64(cut))
			laptop.filling = 2 << 10 // so that it takes several transactions
			if err := laptop.Ingest(context.Background(), []*wire.Segment{s}); err == nil {
				t.Fatal("it was taken in at once")
			}
			laptop.close()
			laptop.open()
			if cut == 0 {
				laptop.ingest(s)
			}
			if n := laptop.search(Query{}).Total; n != 4*crdt.MaxRecords {
				t.Errorf("%d records; want %d", n, 4*crdt.MaxRecords)
			}
			if heads, err := laptop.Heads(testScope); err != nil || heads[f.log] != f.head {
				t.Errorf("head %v, %v; want the seal's", heads[f.log], err)
			}
			if left := laptop.locals(ledger.KindStaged); left != 0 {
				t.Errorf("%d items are still staged", left)
			}
		})
	}
}

// Each transaction costs three fsyncs: many saves that come together share them.
func TestManySavesComeInFewTransactions(t *testing.T) {
	box := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	f := newForger(t, testScope)
	var raws [][]byte
	for i := range ledger.SealEntries {
		ref := crdt.RefByKey(testScope, "cases", fmt.Sprint(i))
		raws = append(raws, f.raw(testNow.UnixMilli(), exist(ref), write(ref, 2, "Việc")))
	}
	before := box.transactions()
	box.ingest(f.sealed(1, raws...))
	if n := box.transactions() - before; n > 2 {
		t.Errorf("%d saves took %d transactions; want 2 at most", len(raws), n)
	}
	if n := box.search(Query{}).Total; n != len(raws) {
		t.Errorf("%d records; want %d", n, len(raws))
	}
}

func (p *peer) transactions() (n uint64) {
	p.t.Helper()
	err := p.Store.View(func(tx *store.Tx) error {
		b, err := tx.Meta("commit")
		n = binary.BigEndian.Uint64(b)
		return err
	})
	if err != nil {
		p.t.Fatal(err)
	}
	return n
}

func (p *peer) locals(kind string) (n int) {
	p.t.Helper()
	err := p.Store.View(func(tx *store.Tx) error {
		return tx.Locals(kind, func(string, []byte) error { n++; return nil })
	})
	if err != nil {
		p.t.Fatal(err)
	}
	return n
}

// A save whose records together are too much for one transaction is stored all
// the same, also when a crash comes after its entry and its first record.
func TestASaveOfManyLongRecords(t *testing.T) {
	box := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	f := newForger(t, testScope)
	refs := longRecords(t, box, f)
	save := func(subject string) error {
		s := Save{Officer: "a", Class: crdt.ClassRecords}
		for _, ref := range refs {
			id := ref.ID()
			s.Changes = append(s.Changes, Change{Collection: "cases", Record: &id, Values: map[string]any{"subject": subject}})
		}
		_, err := box.Save(context.Background(), s)
		return err
	}
	for _, subject := range []string{"Một", "Hai"} {
		if err := save(subject); err != nil {
			t.Fatal(err)
		}
		box.close()
		box.open()
		for _, ref := range refs {
			if v := box.get(ref.ID()); v.Values["subject"] != subject {
				t.Errorf("%v; want %s", v.Values["subject"], subject)
			}
		}
	}
	log := box.ownLog(crdt.ClassRecords)
	if head, held, err := box.HashAt(log, 2); !held || err != nil || head == (crdt.Hash{}) {
		t.Errorf("the second save is not in the log: %v, %v", held, err)
	}
}

// An entry whose records the store refuses in between, because the disk is full for
// a moment, is merged into all of them as soon as anything is written again.
func TestAnEntryIsNotLeftHalfMerged(t *testing.T) {
	box := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	cfg := box.cfg
	box.close()
	looks, until := 0, 0 // of the store at the disk; how many find room, 0: all
	room := func(string) (store.Room, error) {
		looks++
		if until > 0 && looks > until {
			return store.Room{Free: 30 << 20, Total: 1 << 30}, nil
		}
		return store.Room{Free: 1 << 30, Total: 1 << 30}, nil
	}
	s, err := store.Open(box.dir, store.Options{
		Log: slog.New(slog.DiscardHandler), Keys: keyring.Keys{Data: sha256.Sum256(box.key)}, Room: room, Ballast: -1,
	})
	if err != nil {
		t.Fatal(err)
	}
	cfg.Store = s
	e, err := Open(cfg)
	if err != nil {
		t.Fatal(err)
	}
	box.Bare = &Bare{e, s}
	f := newForger(t, testScope)
	refs := longRecords(t, box, f)
	all := func(field uint32) *wire.Segment {
		var ops []crdt.Op
		for _, r := range refs {
			ops = append(ops, write(r, field, "mới"))
		}
		return f.segment(0, ops...)
	}
	until = looks + 6
	if err := box.Ingest(context.Background(), []*wire.Segment{all(200)}); node.CodeOf(err) != node.Unavailable {
		t.Fatalf("on a full disk: %v; want that it will be completed", err)
	}
	until = 0
	if err := box.Ingest(context.Background(), []*wire.Segment{all(201)}); err != nil {
		t.Fatal(err)
	}
	for _, ref := range refs {
		var r *crdt.Record
		err := box.Store.View(func(tx *store.Tx) (err error) {
			r, err = tx.Record("cases", ref.ID())
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		if len(r.Cells[200].Writes) != 1 || len(r.Cells[201].Writes) != 1 {
			t.Errorf("record %v holds %d writes of the first entry, %d of the second", ref.ID(), len(r.Cells[200].Writes), len(r.Cells[201].Writes))
		}
	}
}

// longRecords makes records of 420 KB each, of fields that no pack knows.
func longRecords(t *testing.T, p *peer, f *forger) []crdt.Ref {
	t.Helper()
	refs := make([]crdt.Ref, 6)
	for i := range refs {
		refs[i] = crdt.RefByKey(testScope, "cases", fmt.Sprint(i))
		for j := range uint32(7) {
			ops := []crdt.Op{write(refs[i], 100+j, strings.Repeat("a", 60_000))}
			if j == 0 {
				ops = append(ops, exist(refs[i]), write(refs[i], 2, "Việc"))
			}
			if err := p.Ingest(context.Background(), []*wire.Segment{f.segment(0, ops...)}); err != nil {
				t.Fatal(err)
			}
		}
	}
	return refs
}
