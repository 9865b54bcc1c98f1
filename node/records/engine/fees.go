package engine

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/viewmodel"
	"github.com/vungxa/vungxa/node/storage/store"
)

// FeeBook returns the payments, refunds and corrections of a record, even a deleted one, in a register with fees.
// amended reports whether there may be more than the one payment that a search by its day finds.
func (e *Engine) FeeBook(c *schema.Collection, id crdt.RecordID) (book feebook.Book, amended bool, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		r, err := tx.Record(c.ID, id)
		if err != nil || r == nil {
			return err
		}
		x := e.reader(tx, r, e.authorities())
		amended = !feebook.IsPlain(c, r)
		book = x.feeBook(c, amended)
		return x.err
	})
	return book, amended, err
}

func (x *reader) feeBook(c *schema.Collection, amended bool) feebook.Book {
	book := feebook.Read(c, func(f *schema.Field) []feebook.Write { return x.decodedWrites(f, amended) })
	if is, _ := x.existence(); is == crdt.Deleted {
		deletion := viewmodel.DeletionOf(x.record)
		book.Delete(feebook.Origin{By: deletion.Officer, SavedMS: deletion.AtMS})
	}
	return book
}

// paid returns the money of a record whose values have been read. A deleted record may have some, as in the cash.
func (x *reader) paid(v *reading) feebook.Money {
	switch c := v.Collection; {
	case c.Fee == nil:
		return nil
	case feebook.IsPlain(c, x.record):
		return feebook.PlainMoney(c, v.Values)
	case v.Shown(), v.Existence == crdt.Deleted, v.Existence == crdt.EditedAfter:
		return x.feeBook(c, true).Money(c)
	}
	return nil
}

// AmendedFees returns the records that [Engine.FeeBook] reports as amended. It reads the whole register, and leaves
// damaged records to the store's own report.
func (e *Engine) AmendedFees(c *schema.Collection) (ids []crdt.RecordID, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Sound(c.ID, func(r *crdt.Record) error {
			if !feebook.IsPlain(c, r) {
				ids = append(ids, r.Ref.ID())
			}
			return nil
		}, func([]byte, error) {})
	})
	return ids, err
}

// decodedWrites returns a field's current writes, and if asked also the replaced ones.
func (x *reader) decodedWrites(f *schema.Field, withPast bool) (all []feebook.Write) {
	source := disputeSource{x}
	current := source.Current(f)
	writes := current
	if withPast {
		writes = slices.Concat(current, source.Past(f))
	}
	for i, w := range writes {
		if i < len(current) || !slices.ContainsFunc(current, func(now crdt.Write) bool { return now.Dot == w.Dot }) {
			value, _ := source.Value(f, w) // An erased reason reads as none.
			all = append(all, feebook.Write{
				Write: w, Decoded: value, Rank: max(0, len(current)-i), Presumed: source.Presumed(f, w),
			})
		}
	}
	return all
}
