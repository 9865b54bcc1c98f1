package ledger

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/store"
)

// The entries of a long segment fit neither one value nor one transaction, so their Staged is stored in pieces. The
// first piece is written last. Without it, the others are the remains of a crash, and nothing has been applied.

// kindStagedPiece is the kind of the items that hold those pieces, by log and number.
const kindStagedPiece = "staged-piece"

const pieceBytes = wire.MaxSegment

func pieceName(log string, i int) string { return fmt.Sprintf("%s#%02d", log, i) }

// IsLong reports whether the entries need [Ledger.StageLong] in place of [Staged.Put].
func (s *Staged) IsLong() bool { return (&wire.Segment{Entries: s.Entries}).IsLong() }

// StageLong stores the entries of a long segment, so that applying them can be completed after a crash. with runs in
// the transaction from which on that holds. The caller holds Write.
func (led *Ledger) StageLong(s *Staged, with func(*store.Tx) error) error {
	b, err := wire.Marshal(s)
	if err != nil {
		return err
	}
	for i, piece := range slices.Backward(slices.Collect(slices.Chunk(b, pieceBytes))) {
		err := led.Store.Update(func(tx *store.Tx) error {
			if err := tx.PutLocal(kindStagedPiece, pieceName(s.LogID().String(), i), piece); err != nil || i > 0 {
				return err
			}
			return with(tx)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// Unstage removes a log's staged entries, in either form.
func Unstage(tx *store.Tx, log crdt.LogID) error {
	if err := tx.DeleteLocal(KindStaged, log.String()); err != nil {
		return err
	}
	for i := 0; ; i++ {
		name := pieceName(log.String(), i)
		if piece, err := tx.Local(kindStagedPiece, name); err != nil || piece == nil {
			return err
		}
		if err := tx.DeleteLocal(kindStagedPiece, name); err != nil {
			return err
		}
	}
}

// joinPieces adds each Staged whose pieces are complete to encoded, by log, and returns the names of all other pieces.
func joinPieces(tx *store.Tx, encoded map[string][]byte) (remains []string, err error) {
	pieces := map[string][]byte{}
	err = tx.Locals(kindStagedPiece, func(name string, b []byte) error {
		pieces[name] = slices.Clone(b)
		return nil
	})
	for _, name := range slices.Sorted(maps.Keys(pieces)) {
		if log := name[:max(0, strings.LastIndexByte(name, '#'))]; pieces[pieceName(log, 0)] != nil {
			encoded[log] = append(encoded[log], pieces[name]...)
		} else {
			remains = append(remains, name)
		}
	}
	return remains, err
}
