package figures

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/search"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Index finds the records behind a figure; *search.Index is one.
type Index interface {
	Between(tx *store.Tx, c *schema.Collection, f *schema.Field, from, to any) ([]crdt.RecordID, error)
	// Counted returns at least the records that a figure counts between two dates.
	Counted(tx *store.Tx, count *schema.Figure, from, to any) ([]crdt.RecordID, error)
	// Matching lists the records that meet simple conditions.
	Matching(tx *store.Tx, c *schema.Collection, q search.Query) (ids []crdt.RecordID, others bool, err error)
}

// UseIndex sets the search index through which Hits and Rows find records. Call it before any query.
func (f *Figures) UseIndex(x Index) { f.index = x }

// Hit is a record and what it adds to a figure that counts it.
type Hit struct {
	*views.Record
	In     *schema.Figure // the figure that counts it
	Amount int64
	DateMS *int64 // the date by which it counts: the last, if it counts several times

	*details // behind a pointer, so that hits can be compared
}

// details are what only this package needs of a hit that has a record.
type details struct {
	byKey map[string]int64 // the amount by the keys of the query's dimension
	row   *tally.Row
}

// Rows yields the records that a figure counts, like Hits but without their amounts.
func (f *Figures) Rows(ctx context.Context, q Query, id string, yield func(*views.Record) (more bool)) error {
	return f.Hits(ctx, q, id, func(hit Hit) bool { return yield(hit.Record) })
}

// Hits yields the records that a figure counts, count by count and oldest first, without access checks. It reads only
// the days on which the table has any.
func (f *Figures) Hits(ctx context.Context, q Query, id string, yield func(Hit) (more bool)) error {
	figure, err := f.Find(id)
	if err != nil {
		return err
	}
	for _, count := range figure.Listed.Counts() {
		more := true
		err := f.each(ctx, q, count, func(hit Hit) bool {
			more = yield(hit)
			return more
		})
		if err != nil || !more {
			return err
		}
	}
	return nil
}

func (f *Figures) each(ctx context.Context, q Query, count *schema.Figure, yield func(Hit) bool) error {
	var days []tally.Day
	var clock tally.Clock
	err := f.withTable(q, func(t *tally.Table, scopes []string) { days, clock = t.Days(count.Measure, q.Range, scopes), t.Clock() })
	if err != nil || q.Range.From > clock.Today() {
		return err
	}
	return f.of.Store.View(func(tx *store.Tx) error {
		var narrowed candidates
		misses := 0
		listed := map[crdt.RecordID]bool{} // A record with parts can be found on several days.
		for _, day := range days {
			ids, err := f.recordsOn(tx, count, day)
			if err != nil {
				return err
			}
			for _, id := range ids {
				if narrowed.lack(id) || listed[id] {
					continue
				}
				if err := ctx.Err(); err != nil {
					return err
				}
				hit, err := f.hit(tx, q, clock, count, id)
				if err != nil || hit.Amount != 0 && !yield(hit) {
					return err
				}
				if hit.Amount != 0 {
					if len(hit.row.Parts) > 0 {
						listed[id] = true
					}
					continue
				}
				if misses++; misses == narrowAfter {
					if narrowed, err = f.candidatesFor(tx, q, count, clock.Today()); err != nil {
						return err
					}
				}
			}
		}
		return nil
	})
}

// ends returns the first and the last value that a field has on a day.
func (f *Figures) ends(day tally.Day, field *schema.Field) (from, to any) {
	switch zone := f.of.Pack.Zone(); {
	case day == tally.Undated:
		return nil, nil
	case field.Type == schema.Date:
		return day.String(), day.String()
	default:
		return day.Start(zone).UnixMilli(), (day + 1).Start(zone).UnixMilli() - 1
	}
}

// hit reads a record and what it adds to a figure. The amount is 0 if the query doesn't count it or it is damaged.
func (f *Figures) hit(tx *store.Tx, q Query, clock tally.Clock, count *schema.Figure, id crdt.RecordID) (Hit, error) {
	stored, err := tx.Record(count.Counted.ID, id)
	if node.CodeOf(err) == node.Damaged {
		return Hit{}, nil
	}
	if err != nil || stored == nil || q.Scopes != nil && !slices.Contains(q.Scopes, string(stored.Scope)) {
		return Hit{}, err
	}
	record, err := f.of.Read(tx, stored)
	row := f.rowOf(&record, q.By == "officer")
	if err != nil || row == nil {
		return Hit{}, err
	}
	return q.hitOf(&record, row, count, clock), nil
}

// hitOf adds up what a record's rows add to a figure.
func (q Query) hitOf(record *views.Record, row *tally.Row, count *schema.Figure, clock tally.Clock) Hit {
	hit, measure := Hit{Record: record, In: count, details: &details{map[string]int64{}, row}}, count.Measure
	for _, row := range measure.RowsOf(row) {
		amount, key := measure.Amount(row, q.Range, clock), ""
		if q.By != "" {
			key = q.group(row.Scope, row.KeysAt(measure, q.Range, clock)[q.dimension()])
		}
		if amount == 0 || q.By != "" && !q.takes(key) {
			continue
		}
		hit.Amount += amount
		hit.byKey[key] += amount
		if date := measure.Date(row.Values); date.State == formula.Known {
			hit.DateMS = new(int64(date.N))
		}
	}
	return hit
}
