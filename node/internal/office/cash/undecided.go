package cash

import (
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/feature/findings"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// The index has one time of payment for each record, and none for a deleted one. This file finds the other payments
// that machines took while they were apart. Their money is in a drawer, so they count until an officer decides.

// readUndecided collects a period's payments from the records that wait in the inbox.
func (s *Service) readUndecided(ctx context.Context, records route.Records, from, to int64) (all []Payment, err error) {
	undecided, err := s.undecidedRecords(ctx)
	if err != nil {
		return nil, err
	}
	for _, v := range undecided {
		c, _ := s.Pack().Collection(v.Collection)
		payments := slices.DeleteFunc(allPayments(c, v), func(p Payment) bool {
			return p.Amount == 0 || p.PaidMS < from || p.PaidMS > to
		})
		if len(payments) == 0 {
			continue
		}
		if _, err := records.Get(ctx, c.ID, v.ID); err == nil {
			all = append(all, payments...)
		} else if node.CodeOf(err) != node.NotFound { // The officer may not see it.
			return nil, err
		}
	}
	return all, nil
}

// undecidedRecords returns the records whose fee is in conflict, and those that were edited and deleted at once.
func (s *Service) undecidedRecords(ctx context.Context) (all []*engine.View, err error) {
	for _, c := range s.Pack().Collections {
		if c.Fee == nil {
			continue
		}
		conflicted, err := findings.Conflicted(ctx, s.Engine, c.ID, paymentFields(c)...)
		if err != nil {
			return nil, err
		}
		all = append(all, conflicted...)
	}
	for cursor, more := "", true; more; more = cursor != "" {
		var items []engine.InboxItem
		if items, cursor, err = s.Engine.Inbox(ctx, engine.InboxEdited, cursor, engine.MaxPage); err != nil {
			return nil, err
		}
		for _, item := range items {
			if c, known := s.Pack().Collection(item.Collection); !known || c.Fee == nil || item.View.Damaged {
				continue
			}
			if v, err := s.Engine.Get(ctx, item.Collection, item.Record); err == nil {
				all = append(all, v)
			} else if node.CodeOf(err) != node.NotFound { // Its deletion may just have been confirmed.
				return nil, err
			}
		}
	}
	return all, nil
}

func paymentFields(c *schema.Collection) []string {
	return []string{c.Fee.Paid, c.Fee.Officer, c.Fee.Amount}
}

// Refund returns by how many đồng the cash falls if a record's disputed fee is settled with the chosen values.
func Refund(c *schema.Collection, v *engine.View, chosen map[string]any) (amount int64) {
	for _, p := range allPayments(c, v) {
		if p.PaidMS != 0 {
			amount += p.Amount
		}
	}
	if kept := paymentWith(c, v, chosen); kept.PaidMS != 0 {
		amount -= kept.Amount
	}
	return max(0, amount)
}

// paymentWith returns the payment that a record would show with some other values.
func paymentWith(c *schema.Collection, v *engine.View, values map[string]any) Payment {
	version := *v
	version.Values = maps.Clone(v.Values)
	maps.Copy(version.Values, values)
	return paymentOf(c, &version)
}

// allPayments returns each machine's payment if several took a record's fee, and otherwise the one that it shows.
func allPayments(c *schema.Collection, v *engine.View) (all []Payment) {
	if !isTakenTwice(c, v) {
		return []Payment{paymentOf(c, v)}
	}
	for _, side := range findings.Sides(v, append(paymentFields(c), c.Fee.Receipt)...) {
		payment := paymentWith(c, v, side.Values)
		payment.Twice = true
		all = append(all, payment)
	}
	return all
}

// isTakenTwice tells two payments from two corrections of one, which replace its time and name the same officer. An
// entry in a book is paid as it is created, and so only once.
func isTakenTwice(c *schema.Collection, v *engine.View) bool {
	paid, officer := v.Cells[c.Fee.Paid], v.Cells[c.Fee.Officer]
	times := slices.DeleteFunc(slices.Clone(paid.Siblings), func(s engine.Sibling) bool { return s.Value == nil })
	isNew := func(s engine.Sibling) bool {
		return !slices.ContainsFunc(s.Replaced, func(old engine.Replaced) bool { return old.Value != nil })
	}
	return c.Copies == nil && len(times) > 1 &&
		(officer.Review || paid.Review && (len(officer.Siblings) > 1 || slices.ContainsFunc(times, isNew)))
}
