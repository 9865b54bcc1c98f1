package engine

import (
	"encoding/base64"
	"errors"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ledger"
	"github.com/vungxa/vungxa/node/store"
)

// late says whether an operation comes too late to create its record, or is about one of
// another history than the one that stands. What was noted
// as late stays so, and where entries are merged again nothing else is: whether its
// record was there when it came can't be seen any more.
func (b *batch) late(r *crdt.Record, entry *crdt.Entry, i int) (bool, error) {
	if entry.Makes(i) {
		return false, nil
	}
	if b.floor == nil {
		noted, err := ledger.IsLate(b.tx, entry, i)
		if noted || b.again || err != nil {
			return noted, err
		}
		if told, err := b.tellsMaker(entry, i); !told || err != nil {
			b.lates = append(b.lates, written{entry, i})
			return true, err
		}
	}
	if len(r.Cells) > 0 {
		return false, nil
	}
	late, err := b.comesLate(entry, i)
	if late {
		b.lates = append(b.lates, written{entry, i})
	}
	return late, err
}

// comesLate judges it. Only a device that holds all that lies at or below the floor
// may say that the record was deleted.
func (b *batch) comesLate(entry *crdt.Entry, i int) (bool, error) {
	if b.floor != nil {
		return entry.Late(i, b.floor), nil
	}
	a := b.now[entry.Log.Scope]
	installed, err := snapshotFloor(b.tx)
	if err != nil {
		return false, err
	}
	for _, floor := range [][]crdt.Pos{a.Passed(), installed} {
		if !entry.Late(i, floor) {
			continue
		}
		if told, err := b.tellsMaker(entry, i); !told || err != nil {
			return false, err
		}
		if late, err := b.reaches(a, floor); late || err != nil {
			return late, err
		}
	}
	return false, nil
}

// tellsMaker says whether an operation means, by the name of who made its record, the history
// that is held. What is just being saved here does.
func (b *batch) tellsMaker(entry *crdt.Entry, i int) (bool, error) {
	op := &entry.Ops[i]
	if b.saving {
		return true, nil
	}
	made := crdt.Pos{Log: op.Record.Dot.Log, Seq: op.Record.Dot.Seq}
	if op.Record.ByKey() {
		made = op.Made
	}
	at := slices.IndexFunc(entry.Pins, func(p crdt.Pin) bool { return p.Log == made.Log && p.Seq >= made.Seq })
	if at < 0 {
		return true, nil
	}
	pin := entry.Pins[at]
	hash, held := b.held(pin.Log, pin.Seq)
	return !held || hash == pin.Hash || hash == (crdt.Hash{}), b.failed // what hasn't come is taken for the same history
}

// noteLates notes what came too late for the snapshot's records, and strikes off what
// was noted of records that are there: it is in them.
func (s *snapshot) noteLates(tx *store.Tx) error {
	if len(s.floor) == 0 {
		return nil
	}
	b, err := s.batch(tx)
	if err != nil {
		return err
	}
	err = ledger.DropLatesInRecords(b.tx)
	for _, op := range s.lates {
		err = errors.Join(err, ledger.NoteLate(b.tx, op.entry, op.index))
	}
	return err
}

// lateSave is the items of one Save about one record.
type lateSave struct {
	entry string // what their names begin with
	item  ledger.Late
	names []string
	ops   []uint16
}

func (s lateSave) id() string {
	return base64.RawURLEncoding.EncodeToString([]byte(s.entry)) + "." + s.item.Record.String()
}

var errEnough = errors.New("enough")

// lates calls f with the late Saves behind the one of that id, until it says false.
// Their items lie by name: log, seq, index.
func (e *Engine) lates(tx *store.Tx, after string, f func(lateSave) (bool, error)) error {
	var of []lateSave // of one entry, by record
	from, _, _ := strings.Cut(after, ".")
	begin, err := base64.RawURLEncoding.DecodeString(from)
	if err != nil {
		return badCursor()
	}
	passed := after == ""
	tell := func() error {
		for _, s := range of {
			if !passed && s.entry <= string(begin) { // the one named may be gone since
				passed = s.id() == after
				continue
			}
			more, err := f(s)
			if err != nil {
				return err
			}
			if !more {
				return errEnough
			}
		}
		of = nil
		return nil
	}
	err = ledger.EachLate(tx, func(name string, item ledger.Late) error {
		entry := name[:max(0, strings.LastIndexByte(name, '/'))]
		if len(of) > 0 && of[0].entry != entry {
			if err := tell(); err != nil {
				return err
			}
		}
		of = joinLate(of, entry, name, item)
		return nil
	})
	if err == nil {
		err = tell()
	}
	if errors.Is(err, errEnough) {
		return nil
	}
	return err
}

func joinLate(of []lateSave, entry, name string, item ledger.Late) []lateSave {
	for i := range of {
		if of[i].item.Record == item.Record && of[i].item.Collection == item.Collection {
			of[i].names, of[i].ops = append(of[i].names, name), append(of[i].ops, item.Index)
			return of
		}
	}
	return append(of, lateSave{entry, item, []string{name}, []uint16{item.Index}})
}

// eachLate calls f with what Saves would have written of records that had been deleted
// everywhere: the Save is kept, and the record isn't created again.
func (e *Engine) eachLate(tx *store.Tx, after string, f func(InboxItem) (bool, error)) error {
	return e.lates(tx, after, func(s lateSave) (bool, error) {
		item, err := e.lateSave(tx, s)
		if err != nil {
			return false, err
		}
		return f(item)
	})
}

func (e *Engine) lateSave(tx *store.Tx, s lateSave) (InboxItem, error) {
	out := InboxItem{Kind: InboxLate, ID: s.id(), Collection: s.item.Collection, Record: s.item.Record}
	at, err := wire.DecodePositions(s.item.Entry)
	if err != nil || len(at) != 1 {
		return out, errors.Join(errors.New("a late operation: its entry's place"), err)
	}
	l, err := tx.Log(at[0].Log)
	if err != nil {
		return out, err
	}
	entry, err := ledger.Read(tx, l, at[0].Seq)
	if errors.Is(err, store.ErrDropped) || node.CodeOf(err) == node.Damaged {
		return out, nil
	}
	if err != nil {
		return out, err
	}
	out.Officer, out.Device, out.AtMS = entry.Officer, entry.Log.Device, entry.Stamp.Millis()
	c, known := e.cfg.Pack.Collection(s.item.Collection)
	for _, i := range s.ops {
		if int(i) >= len(entry.Ops) {
			continue
		}
		if op := &entry.Ops[i]; known && op.Field != crdt.FieldExistence {
			out.Wrote = append(out.Wrote, said(c, op))
		}
	}
	return out, nil
}
