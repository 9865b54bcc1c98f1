package cash

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/records/constraints/corrections"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// RecordCash is the money of one record.
type RecordCash struct {
	Version  string    `json:"version" doc:"The version of the record that this describes."`
	Held     int64     `json:"held" doc:"The sum of the entries, which is the most that can be refunded."`
	Refunded int64     `json:"refunded" doc:"How much of the payment that the record shows has been given back."`
	Entries  []Payment `json:"entries" nullable:"false" doc:"In the order in which they were saved."`
}

type recordInput struct {
	C  string `path:"c" maxLength:"48"`
	ID string `path:"id" maxLength:"64"`
}

func (s *Service) ofRecord(ctx context.Context, caller route.Caller, in *recordInput) (RecordCash, error) {
	c, err := route.Collection(s.Pack(), in.C)
	if err != nil {
		return RecordCash{}, err
	}
	id, err := route.RecordID(in.ID)
	if err != nil {
		return RecordCash{}, err
	}
	v, err := caller.Records.Get(ctx, c.ID, id)
	if err != nil || c.Fee == nil {
		return RecordCash{Entries: []Payment{}}, err
	}
	book, _, err := s.Unfiltered.FeeBook(c, id)
	return RecordCash{v.Version, book.Held(), max(0, book.Paid-book.Held()), entriesOf(c, v, book)}, err
}

// read adds to the cash a period's entries in one register.
func (s *Service) read(
	ctx context.Context, records *visible.Records, c *schema.Collection, from, to int64, cash *Cash,
) error {
	done := map[crdt.RecordID]bool{}
	add := func(v *engine.View, removed bool) error {
		if done[v.ID] {
			return nil
		}
		if done[v.ID] = true; v.Damaged {
			cash.Damaged++
			return nil
		}
		book, _, err := s.Unfiltered.FeeBook(c, v.ID)
		for _, p := range entriesOf(c, v, book) {
			if p.Removed = removed; removed { // Nothing is left to decide, and not everybody may read its texts.
				p.Conflict, p.Twice, p.Overdrawn = false, false, false
				p.Payer, p.payer, p.Reason = "", "", ""
			}
			if from <= p.PaidMS && p.PaidMS <= to {
				cash.Payments = append(cash.Payments, p)
			} else if p.Kind == feebook.Correction && from <= p.SavedMS && p.SavedMS <= to {
				cash.OtherDays = append(cash.OtherDays, p)
			}
		}
		return err
	}
	query := engine.Query{Collection: c.ID, SortField: c.Fee.Paid, Limit: engine.MaxPage, Filters: []engine.Filter{
		{Field: c.Fee.Paid, Op: engine.From, Value: from}, {Field: c.Fee.Paid, Op: engine.To, Value: to},
	}}
	for more := true; more; more = query.Cursor != "" {
		page, err := records.Search(ctx, query)
		if err != nil {
			return err
		}
		for _, v := range page.Items {
			if err := add(v, false); err != nil {
				return err
			}
		}
		query.Cursor = page.Next
	}
	amended, err := s.amended(c, from, to)
	for _, id := range amended {
		v, removed, err := viewOf(ctx, records, c, id)
		if err == nil {
			err = add(v, removed)
		}
		if err != nil && node.CodeOf(err) != node.NotFound { // The officer may not see it.
			return err
		}
	}
	return err
}

// viewOf returns a record, even if it is damaged or has been deleted.
func viewOf(
	ctx context.Context, records *visible.Records, c *schema.Collection, id crdt.RecordID,
) (v *engine.View, removed bool, err error) {
	switch v, err = records.Get(ctx, c.ID, id); node.CodeOf(err) {
	case node.Damaged:
		return &engine.View{ID: id, Damaged: true}, false, nil
	case node.NotFound:
		deleted, err := records.DeletedRecord(ctx, c.ID, id)
		if err != nil {
			return nil, false, err
		}
		return &deleted.View, true, nil
	}
	return v, false, err
}

func entriesOf(c *schema.Collection, v *engine.View, book feebook.Book) []Payment {
	refunds, _ := feebook.Fields(c)
	p := Payment{
		Collection: c.ID, ID: v.ID.String(), Code: fields.Text(c.CodeField).Get(v.Values), Deleted: v.Edited,
		Twice: book.Twice, Overdrawn: book.Held() < 0 || slices.Contains(v.Conflicts, refunds), inBook: c.Copies != nil,
	}
	p.Conflict = book.Presumed || slices.ContainsFunc(corrections.PaymentFields(c), func(name string) bool {
		return slices.Contains(v.Conflicts, name)
	})
	switch {
	case p.inBook:
		p.Payer = fields.Text(c.Copies.Name).Get(v.Values)
	case c.Person != nil:
		p.Payer = fields.Text(c.Person.Name).Get(v.Values)
	}
	if book.Held() != 0 { // Otherwise it repeats nothing.
		p.payer = names.Key(p.Payer)
	}
	all := []Payment{}
	for _, e := range book.Entries {
		p.Kind, p.PaidMS, p.Officer, p.Amount, p.Receipt = e.Kind, e.AtMS, e.Officer, e.Amount, e.Receipt
		p.Booking, p.SavedBy, p.SavedMS, p.Reason = e.Booking, e.By, e.SavedMS, e.Reason
		p.day = time.UnixMilli(e.AtMS).In(c.Zone()).Format(time.DateOnly)
		all = append(all, p)
	}
	return all
}
