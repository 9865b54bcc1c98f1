package saving

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/constraints/corrections"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/conflicts"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
)

// FeeGuard keeps a caller who lacks the right from changing or waiving fees. A nil FeeGuard allows everything.
type FeeGuard struct {
	Desk       *reception.Desk
	Unfiltered workflow.Engine
	// Refuse returns the error for a change to a fee in a collection.
	Refuse func(*schema.Collection) error
}

// Check refuses written values that change a record's fee. before is empty for a new record.
func (g *FeeGuard) Check(c *schema.Collection, before, written map[string]any) error {
	if g == nil || c.Fee == nil {
		return nil
	}
	after := map[string]any{}
	maps.Copy(after, before)
	maps.Copy(after, written)
	changes, err := g.Desk.ChangesFee(c, before, after)
	if changes && err == nil {
		return g.Refuse(c)
	}
	return err
}

// CheckChanges applies Check to each change of a save.
func (g *FeeGuard) CheckChanges(ctx context.Context, changes []engine.Change) error {
	if g == nil {
		return nil
	}
	for _, change := range changes {
		c, ok := g.Desk.Pack().Collection(change.Collection)
		if !ok || c.Fee == nil || len(change.Values) == 0 {
			continue
		}
		before, err := stored(ctx, g.Unfiltered, c, change.Record)
		if err != nil {
			return err
		}
		if err := g.Check(c, before, change.Values); err != nil {
			return err
		}
	}
	return nil
}

// checkPayment refuses a change that no reason would make acceptable, before she is asked for one. In a dispute about a
// fee, only a choice may change the payment, because it books the refund.
func (s Saver) checkPayment(ctx context.Context, c *schema.Collection, change engine.Change) error {
	if c.Fee == nil || change.Record == nil {
		return nil
	}
	if err := s.Unfiltered.CheckPayment(c, change); err != nil {
		return err
	}
	isWritten := func(name string) bool { _, written := change.Values[name]; return written }
	if change.Anew || !slices.ContainsFunc(corrections.PaymentFields(c), isWritten) {
		return nil
	}
	v, err := s.Office.Whole.Get(ctx, c.ID, *change.Record)
	if err != nil || conflicts.Of(v.Disputes, conflicts.Fee) == nil {
		return err
	}
	book, _, err := s.Unfiltered.FeeBook(c, v.ID)
	if err != nil || book.Paid == 0 {
		return err
	}
	return book.Refusal(c, node.Conflict, node.Text{
		VI: "Phí được ghi khác nhau ở hai nơi. Hãy chọn giữ cách ghi nào trước; máy sẽ ghi khoản hoàn tiền.",
		EN: "The fee was recorded differently in two places. First choose which stands; that books the refund.",
	})
}

// isOwnCash reports whether all of a record's money is in this officer's cash. A payment that names nobody belongs to
// whoever saved it.
func (s Saver) isOwnCash(book feebook.Book) bool {
	others := map[string]int64{}
	for _, e := range book.Entries {
		if holder := cmp.Or(e.Officer, book.Entries[0].By); holder != s.Author {
			others[holder] += e.Amount
		}
	}
	maps.DeleteFunc(others, func(_ string, amount int64) bool { return amount == 0 })
	return len(others) == 0
}

func (s Saver) isToday(c *schema.Collection, ms int64) bool {
	day := func(t time.Time) string { return t.In(c.Zone()).Format(time.DateOnly) }
	return day(time.UnixMilli(ms)) == day(s.Office.Desk.Now())
}

// CheckDeletion refuses to delete a record whose fee the office holds, unless a program withdraws its own payment of
// today. That includes a record that was paid while another machine deleted it.
func (s Saver) CheckDeletion(c *schema.Collection, id crdt.RecordID) error {
	if c.Fee == nil {
		return nil
	}
	book, _, err := s.Unfiltered.FeeBook(c, id)
	isEarlier := func(day feebook.Day) bool { return !s.isToday(c, day.AtMS) }
	switch {
	case err != nil || book.Held() <= 0:
		return err
	case s.Fees != nil && !s.Office.Relays:
		return s.Fees.Refuse(c)
	case s.Office.Relays && s.isOwnCash(book) && !slices.ContainsFunc(book.Money(c), isEarlier):
		return nil
	}
	return book.Refusal(c, node.Conflict, node.Text{
		VI: "Hãy giữ hoặc khôi phục mục này, bấm “Hoàn tiền” hoặc đính chính khoản thu, rồi mới xóa.",
		EN: "Keep or restore the record, press “Refund” or correct the payment, and only then delete it.",
	})
}
