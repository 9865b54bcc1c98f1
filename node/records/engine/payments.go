package engine

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/constraints/corrections"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// No save takes a payment out of the cash as a side effect. These rules are here because every route passes them, and
// because only the engine's lock keeps two officers' payments apart.

var (
	refundBeforeExempting = node.Text{
		VI: "Muốn miễn phí, hãy mở hồ sơ và bấm “Hoàn tiền” trước.",
		EN: "To exempt it, open the record and press “Refund” first.",
	}
	paymentWasUnseen = node.Text{
		VI: "Khoản đó vừa được ghi, nên lần lưu này chưa được nhận. Nếu bạn cũng đã nhận tiền, hãy hoàn lại cho người dân.",
		EN: "That has just been recorded, so nothing was saved. If you have taken money too, refund it to the citizen.",
	}
	importKeepsPayments = node.Text{
		VI: "Nhập tệp không sửa được khoản thu này. Hãy mở mục đó để đính chính, hoặc bấm “Hoàn tiền”.",
		EN: "An import can't change that payment. Open the record to correct it, or press “Refund”.",
	}
)

// CheckPayment returns the error with which Save would protect a payment from a change to a stored record.
func (e *Engine) CheckPayment(c *schema.Collection, change Change) error {
	return e.cfg.Store.View(func(tx *store.Tx) error {
		r, err := tx.Record(c.ID, *change.Record)
		if err != nil || r == nil {
			return err
		}
		seen, err := e.parseVersionOf(r.Ref, change.Seen)
		if err != nil {
			return err
		}
		x := e.reader(tx, r, e.authorities())
		return cmp.Or(x.checkPayment(c, change, seen), x.err)
	})
}

// guardPayment applies checkPayment to a change. It also makes an exemption set an unpaid fee to 0, so that it conflicts
// with a payment that another machine takes meanwhile.
func (w *writer) guardPayment(c *schema.Collection, t *touched, change Change, seen []crdt.Pos) error {
	if c.Fee == nil || !t.before.Shown() {
		return nil
	}
	x, fee := w.engine.reader(w.tx, t.record, w.now), c.Fee
	_, givesAmount := change.Values[fee.Amount]
	if !givesAmount && x.exempts(c, change) && t.valuesWith(change.Values)[fee.Paid] == nil {
		change.Values[fee.Amount] = int64(0)
	}
	return cmp.Or(x.checkPayment(c, change, seen), x.err)
}

// checkPayment refuses an exemption while the office holds the fee, and the overwriting of a payment that the officer
// hasn't seen. A choice in a dispute books its own refund, and a repeated save has passed before.
func (x *reader) checkPayment(c *schema.Collection, change Change, seen []crdt.Pos) error {
	if change.Restate || change.Anew {
		return nil
	}
	overwritesUnseen := func(name string) bool {
		value, written := change.Values[name]
		return written && seen != nil && slices.ContainsFunc(x.writesOf(c, name), func(w feebook.Write) bool {
			return !crdt.Covers(seen, w.Pos()) && w.Decoded != value
		})
	}
	exempts, overwrites := x.exempts(c, change), slices.ContainsFunc(corrections.PaymentFields(c), overwritesUnseen)
	if !exempts && !overwrites {
		return nil
	}
	switch book := x.feeBook(c, true); {
	case exempts && book.Held() > 0:
		return book.Refusal(c, node.Invalid, refundBeforeExempting)
	case overwrites && book.Paid != 0:
		return book.Refusal(c, node.Conflict, paymentWasUnseen)
	}
	return nil
}

// exempts reports whether a change gives the record an exemption that it didn't have.
func (x *reader) exempts(c *schema.Collection, change Change) bool {
	isSet := func(w feebook.Write) bool { return w.Decoded != nil }
	return change.Values[c.Fee.Exemption] != nil && !slices.ContainsFunc(x.writesOf(c, c.Fee.Exemption), isSet)
}

func (x *reader) writesOf(c *schema.Collection, name string) []feebook.Write {
	f, _ := c.Field(name)
	return x.decodedWrites(f, false)
}

// checkImportedPayment refuses a row that takes a payment out of the cash, or that would settle a dispute about one.
// An import may correct a payment that only imports have written.
func (w *writer) checkImportedPayment(c *schema.Collection, t *touched, values map[string]any) error {
	if c.Fee == nil || t.before.Values[c.Fee.Paid] == nil && len(t.before.Conflicts) == 0 {
		return nil
	}
	x, names := w.engine.reader(w.tx, t.record, w.now), corrections.PaymentFields(c)
	settles := func(name string) bool {
		_, written := values[name]
		return written && slices.Contains(t.before.Conflicts, name)
	}
	if refunds, _ := feebook.Fields(c); refunds != "" {
		names = append(names, refunds)
	}
	isTyped := func(name string) bool {
		byHand := func(w feebook.Write) bool { return w.Dot.Log.Class != crdt.ClassBulk }
		return slices.ContainsFunc(x.writesOf(c, name), byHand)
	}
	takesOut := feebook.TakesOut(c, t.before.Values, t.valuesWith(values))
	if !takesOut && !slices.ContainsFunc(names, settles) || !slices.ContainsFunc(names, isTyped) {
		return x.err
	}
	if book := x.feeBook(c, true); book.Paid != 0 {
		return cmp.Or(x.err, book.Refusal(c, node.Invalid, importKeepsPayments))
	}
	return x.err
}
