package overview

import (
	"context"
	"math"
	"time"

	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Order is the request that `vungxa kpi` sends to a node.
type Order struct {
	Question
	IDs     []string `json:"ids"`     // of figures or sets
	Records int      `json:"records"` // how many to list of each part that counts any
}

// Answer is the result for one figure of an [Order].
type Answer struct {
	Explanation
	Records []Record `json:"records,omitempty"`
}

// Record is a record that a figure counts. It names no person.
type Record struct {
	Figure string `json:"figure"`
	ID     string `json:"id"`
	Code   string `json:"code"`
	Date   string `json:"date"`
	Amount int64  `json:"amount"`
	// Decimal is the exact amount where a figure adds up decimals. Amount is then rounded.
	Decimal float64 `json:"decimal,omitempty"`
}

// Answer explains each figure of an order.
func (d *Desk) Answer(ctx context.Context, o Order) (answers []Answer, err error) {
	q, err := d.Query(o.Question)
	if err != nil {
		return nil, err
	}
	for _, id := range d.expand(o.IDs) {
		var a Answer
		if a.Explanation, err = d.Explain(ctx, q, id); err != nil {
			return nil, err
		}
		if a.Records, err = d.records(ctx, q, id, o.Records); err != nil {
			return nil, err
		}
		answers = append(answers, a)
	}
	return answers, nil
}

// expand replaces each set by its figures.
func (d *Desk) expand(ids []string) (all []string) {
	for _, id := range ids {
		of := []string{id}
		for _, set := range d.Pack.FigureSets {
			if set.ID == id {
				of = set.All()
			}
		}
		all = append(all, of...)
	}
	return all
}

func (d *Desk) records(ctx context.Context, q figures.Query, id string, limit int) (records []Record, err error) {
	f, _ := d.Pack.Figure(id)
	for _, count := range f.Counts() {
		if limit <= 0 || err != nil {
			break
		}
		end := len(records) + limit
		err = d.Figures.Hits(ctx, q, count.ID, func(hit figures.Hit) bool {
			code := fields.Text(hit.Collection.CodeField).Get(hit.Values)
			date := "-"
			if ms := hit.DateMS; ms != nil {
				date = time.UnixMilli(*ms).In(d.Pack.Zone()).Format(time.DateOnly)
			}
			record := Record{Figure: count.ID, ID: hit.ID.String(), Code: code, Date: date, Amount: hit.Amount}
			if measure := hit.In.Measure; measure.Places > 0 {
				record.Decimal = measure.Number(hit.Amount)
				record.Amount = int64(math.Round(record.Decimal))
			}
			records = append(records, record)
			return len(records) < end
		})
	}
	return records, err
}
