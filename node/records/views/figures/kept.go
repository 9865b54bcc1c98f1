package figures

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// The view is stored as a head and its state, in pieces that each fit in a transaction. A state larger than keptMax
// isn't stored.
const (
	keptKind  = "view"
	keptHead  = "kpi"
	keptPiece = 256 << 10
	keptMax   = 1 << 30
)

// The two name prefixes under which the table's pieces are stored in turn, so that a crash leaves the former ones
// whole. The head's digest tells which belong to it.
const keptFirst, keptSecond = keptHead + "/", keptHead + "/second/"

// keptLayout is part of the digest. A release that stores another layout therefore counts the records again.
const keptLayout = "rows with parts and earlier holders, and kinds with written sectors and names"

// keptView is the header of the stored figures. It is written last, so that it never names pieces that aren't there.
type keptView struct {
	_        struct{} `cbor:",toarray"`
	Position uint64   // of the store, at which the view was computed
	Of       []byte   // what of the pack it was made of
	Size     uint64   // of the encoded table, in bytes
	Pieces   uint32
	Digest   [32]byte // of the encoded table
}

// digest identifies the parts of the pack that the figures depend on.
func (f *Figures) digest() ([]byte, error) {
	described, err := json.Marshal(f.layout)
	sum := sha256.Sum256(described)
	return sum[:], err
}

// resume loads the stored figures and brings them up to the store's position. It leaves f.table nil if that is
// impossible, or they were computed by another version, or under a clock ahead of today's. If another pack has computed
// them, it returns the collections that the table lacks.
func (f *Figures) resume() (missing map[string]bool, err error) {
	err = f.of.Store.View(func(tx *store.Tx) (err error) {
		if f.position, err = views.Position(tx); err != nil {
			return err
		}
		kept, head, err := f.keptState(tx)
		table := f.newTable()
		switch {
		case kept == nil:
		case !bytes.Equal(head.Of, f.digested):
			f.table, missing, err = f.resumePartly(tx, head, kept)
		case table.Resume(kept, f.registers()) == nil && table.Clock().NowMS <= f.of.NowMS()+leap:
			if err = f.replay(tx, table, head.Position); err == nil {
				f.table, f.keptBytes = table, len(kept)
			}
		}
		if errors.Is(err, errGap) || node.CodeOf(err) == node.Damaged {
			return nil
		}
		return err
	})
	return missing, err
}

func (f *Figures) registers() []*tally.Register {
	registers := slices.Collect(maps.Values(f.monthly))
	for _, c := range f.of.Pack.Counted {
		registers = append(registers, &c.Register)
	}
	return registers
}

// keptState returns the stored table and its head, or nil if there is none of use.
func (f *Figures) keptState(tx *store.Tx) (state []byte, head keptView, err error) {
	b, err := tx.Local(keptKind, keptHead)
	if err != nil || b == nil {
		return nil, head, err
	}
	if wire.Unmarshal(b, 1024, &head) != nil || head.Size > keptMax {
		return nil, head, nil
	}
	if head.Position != f.position && !f.logging {
		return nil, head, nil
	}
	for _, name := range []string{keptFirst, keptSecond} {
		state = make([]byte, 0, head.Size)
		for i := range head.Pieces {
			piece, err := tx.Local(keptKind, pieceName(name, i))
			if err != nil {
				return nil, head, err
			}
			state = append(state, piece...)
		}
		if sha256.Sum256(state) == head.Digest {
			f.keptIn = name
			return state, head, nil
		}
	}
	return nil, head, nil
}

func pieceName(name string, i uint32) string { return name + strconv.FormatUint(uint64(i), 10) }

// keep stores the table, if it is complete. Records may change meanwhile.
func (f *Figures) keep() error {
	f.keepMu.Lock()
	defer f.keepMu.Unlock()
	f.mu.Lock()
	if !f.ready || f.unread > 0 {
		f.mu.Unlock()
		return nil
	}
	state, position, name := f.table.State(), f.position, keptFirst
	if f.logging && f.keptIn == keptFirst {
		name = keptSecond
	}
	f.keptBytes = len(state)
	f.mu.Unlock()
	if len(state) > keptMax {
		return nil
	}
	err := f.writeKept(name, state, position)
	if err == nil {
		f.mu.Lock()
		f.keptIn = name
		f.mu.Unlock()
		err = f.trimLog(position)
	}
	if err != nil {
		return fmt.Errorf("keep the figures: %w", err)
	}
	return nil
}

// dropKept invalidates the stored table, so that the next start doesn't resume from figures that are being recounted.
func (f *Figures) dropKept() {
	f.keepMu.Lock()
	defer f.keepMu.Unlock()
	// A store that takes no writes has taken no outdated table either.
	_ = f.of.Store.Update(func(tx *store.Tx) error { return tx.DeleteLocal(keptKind, keptHead) })
}

func (f *Figures) writeKept(name string, state []byte, position uint64) error {
	head := keptView{Position: position, Of: f.digested, Size: uint64(len(state)), Digest: sha256.Sum256(state)}
	for piece := range slices.Chunk(state, keptPiece) {
		put := func(tx *store.Tx) error { return tx.PutLocal(keptKind, pieceName(name, head.Pieces), piece) }
		if err := f.of.Store.Update(put); err != nil {
			return err
		}
		head.Pieces++
	}
	b, err := wire.Marshal(head)
	if err != nil {
		return err
	}
	described, err := json.Marshal(layout{head.Digest, f.layout})
	if err != nil {
		return err
	}
	return f.of.Store.Update(func(tx *store.Tx) error {
		return errors.Join(tx.PutLocal(keptKind, keptHead, b), tx.PutLocal(keptKind, keptLayoutItem, described))
	})
}
