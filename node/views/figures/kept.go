package figures

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/views"
)

// What is kept of the KPI view: a head, and the view's state in pieces that a
// transaction takes. A state that is larger than keptMax isn't kept.
const (
	keptKind  = "view"
	keptHead  = "kpi"
	keptPiece = 256 << 10
	keptMax   = 64 << 20
)

// keptLayout is part of the digest. A release that stores another layout therefore counts the records again.
const keptLayout = "one table"

// keptView is the head. It is written last, so that it never names pieces that
// aren't there.
type keptView struct {
	_        struct{} `cbor:",toarray"`
	Position uint64   // of the store, at which the view was computed
	Of       []byte   // what of the pack it was made of
	Size     uint64
	Pieces   uint32
	Digest   [32]byte
}

// digest is what of the pack the figures are made of.
func (f *Figures) digest() ([]byte, error) {
	h := sha256.New()
	h.Write([]byte(keptLayout))
	for _, c := range f.of.Pack.Collections {
		if c.KPI == nil {
			continue
		}
		d, err := views.DigestOf(f.of.Pack, views.Dates(c))
		if err != nil {
			return nil, err
		}
		h.Write(d[:])
	}
	d, err := views.DigestOf(f.of.Pack, f.counting())
	return h.Sum(d[:]), err
}

// counting is all that decides what the table holds. Labels, targets and arithmetic don't.
func (f *Figures) counting() []any {
	all := []any{f.splits()}
	for _, figure := range f.of.Pack.Figures {
		if figure.Counted != nil {
			all = append(all, figure.ID, figure.Clauses())
		}
	}
	for _, c := range f.of.Pack.Collections {
		if counted := f.of.Pack.Counted[c.ID]; counted != nil {
			all = append(all, counted.Dimensions, c.StatusField, c.Working().First, c.Checks)
			for _, field := range c.Fields {
				all = append(all, field.ID, field.Name, field.Type, field.Policy)
			}
		}
	}
	return all
}

// resume notes the store's position and takes up what was kept. It leaves f.table nil if that
// was computed at another position, by another pack or version, or under a clock ahead of today's.
func (f *Figures) resume() error {
	return f.of.Store.View(func(tx *store.Tx) (err error) {
		if f.position, err = views.Position(tx); err != nil {
			return err
		}
		kept, err := f.keptState(tx, f.position)
		if err != nil && node.CodeOf(err) != node.Damaged {
			return err
		}
		if kept != nil {
			f.takeUp(kept)
		}
		return nil
	})
}

func (f *Figures) takeUp(kept []byte) {
	registers := slices.Collect(maps.Values(f.monthly))
	for _, c := range f.of.Pack.Counted {
		registers = append(registers, &c.Register)
	}
	table := f.newTable()
	if table.Resume(kept, registers) == nil && table.Clock().NowMS <= f.of.NowMS()+leap {
		f.table = table
	}
}

func (f *Figures) keptState(tx *store.Tx, at uint64) ([]byte, error) {
	b, err := tx.Local(keptKind, keptHead)
	if err != nil || b == nil {
		return nil, err
	}
	var head keptView
	if err := wire.Unmarshal(b, 1024, &head); err != nil {
		return nil, node.Errorf(node.Damaged, "Số liệu đã lưu không đọc được: %w", "the figures that were kept can't be read: %w", err)
	}
	of, err := f.digest()
	if err != nil || head.Position != at || !bytes.Equal(head.Of, of) || head.Size > keptMax {
		return nil, err
	}
	var all []byte
	for i := range head.Pieces {
		piece, err := tx.Local(keptKind, pieceName(i))
		if err != nil {
			return nil, err
		}
		if all = append(all, piece...); len(all) > keptMax {
			return nil, nil
		}
	}
	if sha256.Sum256(all) != head.Digest {
		return nil, nil // from two different ends: a crash cut the second off
	}
	return all, nil
}

func pieceName(i uint32) string { return keptHead + "/" + strconv.FormatUint(uint64(i), 10) }

// keep writes the view down, if it is whole. Nothing changes records any more.
func (f *Figures) keep() error {
	if s, err := f.State(nil); err != nil || !s.Ready || s.Unread > 0 {
		return err
	}
	of, err := f.digest()
	if err != nil {
		return err
	}
	f.mu.Lock()
	all := f.table.State()
	f.mu.Unlock()
	if len(all) > keptMax {
		return nil
	}
	head := keptView{Of: of, Size: uint64(len(all)), Digest: sha256.Sum256(all)}
	for rest := all; len(rest) > 0; head.Pieces++ {
		piece := rest[:min(keptPiece, len(rest))]
		rest = rest[len(piece):]
		err := f.of.Store.Update(func(tx *store.Tx) error { return tx.PutLocal(keptKind, pieceName(head.Pieces), piece) })
		if err != nil {
			return fmt.Errorf("keep the figures: %w", err)
		}
	}
	err = f.of.Store.Update(func(tx *store.Tx) error {
		if head.Position, err = views.Position(tx); err != nil {
			return err
		}
		b, err := wire.Marshal(head)
		if err != nil {
			return err
		}
		return tx.PutLocal(keptKind, keptHead, b)
	})
	if err != nil {
		return fmt.Errorf("keep the figures: %w", err)
	}
	return nil
}
