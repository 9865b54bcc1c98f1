package ledger

import (
	"bytes"
	"encoding/hex"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// ReadableLate prepares a salvaged item of KindLate, which a repair must store before the entries. It returns the value
// itself if that decodes, or else a partial one built from the name, which CheckLate completes. It returns nil if the
// name is unreadable too.
func ReadableLate(name string, value []byte) []byte {
	var item Late
	if wire.Unmarshal(bytes.TrimPrefix(value, dismissed), store.MaxValue, &item) == nil {
		if at, err := wire.DecodePositions(item.Entry); err == nil && len(at) == 1 {
			return value
		}
	}
	at, index, ok := parseLateName(name)
	if !ok {
		return nil
	}
	pos, err := wire.EncodePositions([]crdt.Pos{at})
	if err != nil {
		return nil
	}
	anew, err := wire.Marshal(Late{Entry: pos, Index: index})
	if err != nil {
		return nil
	}
	return anew
}

// parseLateName reads what lateName has written.
func parseLateName(name string) (at crdt.Pos, index uint16, ok bool) {
	parts := strings.Split(name, "/")
	n := len(parts) - 3
	if n < 2 {
		return at, 0, false
	}
	device, incarnation, _ := strings.Cut(parts[0], ".")
	d, err := crdt.ParseDevice(device)
	i, iErr := hex.DecodeString(incarnation)
	class, cErr := strconv.ParseUint(parts[n], 10, 8)
	seq, sErr := strconv.ParseUint(parts[n+1], 16, 64)
	index64, xErr := strconv.ParseUint(parts[n+2], 16, 16)
	if errors.Join(err, iErr, cErr, sErr, xErr) != nil || len(i) != len(crdt.Incarnation{}) {
		return at, 0, false
	}
	scope := crdt.Scope(strings.Join(parts[1:n], "/"))
	log := crdt.LogID{Device: d, Incarnation: crdt.Incarnation(i), Scope: scope, Class: crdt.Class(class)}
	return crdt.Pos{Log: log, Seq: seq}, uint16(index64), true
}

// CheckLate validates a salvaged item of KindLate once the entries are restored. It removes the item if its entry is
// neither stored nor compacted, and completes a partial one from the entry.
func (led *Ledger) CheckLate(name string, value []byte) error {
	led.Write.Lock()
	defer led.Write.Unlock()
	var item Late
	if err := wire.Unmarshal(bytes.TrimPrefix(value, dismissed), store.MaxValue, &item); err != nil {
		return fmt.Errorf("a late operation: %w", err)
	}
	at, err := wire.DecodePositions(item.Entry)
	if err != nil || len(at) != 1 {
		return fmt.Errorf("a late operation: its entry's place: %w", errors.Join(err, wire.ErrFormat))
	}
	return led.Store.Update(func(tx *store.Tx) error {
		l, err := tx.Log(at[0].Log)
		if err != nil {
			return err
		}
		switch held := at[0].Seq <= l.Head.Seq; {
		case !held:
			return tx.DeleteLocal(KindLate, name)
		case item.Collection != "":
			return nil
		}
		entry, err := Read(tx, l, at[0].Seq)
		if node.CodeOf(err) == node.NotFound || node.CodeOf(err) == node.Damaged || err == nil && int(item.Index) >= len(entry.Ops) {
			return tx.DeleteLocal(KindLate, name)
		}
		if err != nil {
			return err
		}
		op := &entry.Ops[item.Index]
		item.Collection, item.Record = op.Collection, op.Record.ID()
		raw, err := wire.Marshal(item)
		if err != nil {
			return err
		}
		return tx.PutLocal(KindLate, name, raw)
	})
}
