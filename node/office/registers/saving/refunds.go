package saving

import (
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/conflicts"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
)

// maxPayment is the most đồng that one further payment may add.
const maxPayment = 1_000_000_000

// Book adds a booking's amount to the officer's cash of today, or cancels the booking that it names. seen is the
// version that she looked at. It must be the current one, so that a repeated request books nothing twice.
func (s Saver) Book(ctx context.Context, c *schema.Collection, v *engine.View, seen string, b feebook.Booking) error {
	switch {
	case c.Fee == nil:
		return node.Errorf(node.NotFound, "Sổ này không ghi hoàn tiền.", "this register takes no refunds")
	case s.Fees != nil && b.Amount <= 0:
		return s.Fees.Refuse(c)
	case seen != v.Version:
		return node.Errorf(node.Conflict, "Mục này vừa thay đổi. Hãy đóng hộp thoại, xem lại tiền đã hoàn rồi làm lại.",
			"the record has just changed; close the dialog, look at its refunds, and start again")
	}
	book, _, err := s.Unfiltered.FeeBook(c, v.ID)
	if err != nil {
		return err
	}
	if err := s.checkBooking(c, v, book, b); err != nil {
		return err
	}
	change := engine.Change{Collection: c.ID, Record: &v.ID, Seen: seen, Values: map[string]any{}}
	if err := s.addReason(c, change.Values, askReason); err != nil {
		return err
	}
	b.AtMS, b.Officer = s.Office.Desk.Now().UnixMilli(), s.Author
	if err := book.Append(c, change.Values, b); err != nil {
		return err
	}
	_, err = s.SaveUnfiltered(ctx, engine.Save{
		Officer: s.Author, Class: crdt.ClassRecords, Changes: []engine.Change{change},
	})
	return err
}

// checkBooking refuses to pay out more than the office holds. Taking more than was refunded changes the fee.
func (s Saver) checkBooking(c *schema.Collection, v *engine.View, book feebook.Book, b feebook.Booking) error {
	if b.Cancels == "" {
		most := book.Held()
		if b.Amount > 0 && book.Paid > 0 {
			if s.Fees != nil && b.Amount > book.Paid-book.Held() {
				return s.Fees.Refuse(c)
			}
			most = maxPayment
		}
		if b.Amount == 0 || b.Amount > most || b.Amount < -most {
			return &node.Error{Code: node.Invalid, Message: node.Textf("Số tiền phải lớn hơn 0 và không quá %s đ.",
				"the amount must be more than 0 and at most %s đ", feebook.Digits(max(0, most)))}
		}
		return nil
	}
	i := slices.IndexFunc(book.Entries, func(e feebook.Entry) bool { return e.Booking == b.Cancels })
	if i < 0 || b.Amount != 0 {
		return node.Errorf(node.Invalid, "Hãy chọn một khoản chưa bị hủy, và không ghi số tiền.",
			"name a booking that hasn't been cancelled, and give no amount")
	}
	e := book.Entries[i]
	if slices.ContainsFunc(book.Entries[i:], func(later feebook.Entry) bool {
		return later.Booking != "" && (later.Amount < 0) != (e.Amount < 0)
	}) {
		return node.Errorf(node.Conflict, "Hãy hủy khoản ghi sau khoản này trước.", "cancel the later booking first")
	}
	return s.checkClosedYears(c, v, e.AtMS)
}

// moneyChoice adds to the values of a side in a dispute about money the booking that settles it, and returns the refund
// that this pays out.
func (s Saver) moneyChoice(
	c *schema.Collection, v *engine.View, kind conflicts.Kind, values map[string]any,
) (refund int64, err error) {
	book, _, err := s.Unfiltered.FeeBook(c, v.ID)
	if err != nil {
		return 0, err
	}
	if kind == conflicts.Fee {
		after := maps.Clone(v.Values)
		maps.Copy(after, values)
		refund = book.Owed(c, after)
	}
	if list, _ := feebook.Fields(c); list == "" {
		return refund, nil // The choice then shows as a correction.
	}
	return refund, book.Append(c, values, feebook.Booking{
		AtMS: s.Office.Desk.Now().UnixMilli(), Officer: s.Author, Amount: -refund, Choice: kind == conflicts.Fee,
	})
}

// withRefund adds to a choice's text the amount that it takes out of the cash, if any.
func withRefund(text node.Text, amount int64) node.Text {
	if amount == 0 {
		return text
	}
	return node.Textf("%s. Nếu chọn, hãy hoàn lại %s đ cho người dân; máy ghi khoản hoàn này vào hôm nay.",
		"%s. If you choose this, return %s đ to the citizen; it is booked as a refund of today.", text,
		feebook.Digits(amount))
}
