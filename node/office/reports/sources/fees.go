package sources

import (
	"time"

	"github.com/vungxa/vungxa/crdt"
	days "github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// A cell that adds up fees takes the amounts from its register's figure "fees", and so agrees with the cash.

// isFee reports whether a field is a register's fee, and the figures know what was paid of it.
func (c *counter) isFee(r *register, field string) bool {
	if fee := r.collection.Fee; fee == nil || field != fee.Amount || c.Hits == nil {
		return false
	}
	_, counted := c.pack.Figure(r.ID + ".fees")
	return counted
}

type paymentsKey struct {
	*register
	days.Range
}

// payments returns the records for which money moved in a period, with the amounts.
func (c *counter) payments(r *register, fromMS, untilMS int64) (map[crdt.RecordID]figures.Hit, error) {
	day := func(ms int64) days.Day { return days.DayOf(time.UnixMilli(ms).In(c.pack.Zone())) }
	key := paymentsKey{r, days.Range{From: day(fromMS), To: day(untilMS - 1)}}
	if hits, read := c.paid[key]; read {
		return hits, nil
	}
	hits := map[crdt.RecordID]figures.Hit{}
	c.paid[key] = hits
	return hits, c.Hits(r.ID+".fees", key.Range, func(hit figures.Hit) bool {
		hits[hit.ID] = hit
		return true
	})
}

// addFees adds to a cell what was paid in its period, whenever the records were received. A cell that selects its
// records by another date, such as their ending, gets all that was paid for them until the period's end.
func (c *counter) addFees(r *register, t *tally) error {
	source := t.Source
	from, until := c.span(source)
	if source.stage == received && source.date == "" || source.stage == "" && source.date == r.collection.Fee.Paid {
		source = source.atAnyTime()
	} else {
		from = 0
	}
	hits, err := c.payments(r, from, until)
	for id, hit := range hits {
		c.add(r, t, source, c.newRecord(r, id, *hit.DateMS, hit.Values), hit.Amount)
	}
	return err
}

// atAnyTime returns a source with the same conditions, apart from its period.
func (s Source) atAnyTime() *Source {
	s.stage, s.date = "", ""
	if s.whole != nil {
		s.whole = s.whole.atAnyTime()
	}
	return &s
}

// stateFees gives the rows of a list their fees as they were paid.
func (c *counter) stateFees(r *register, rows []*record) error {
	hits, err := c.payments(r, 0, c.period.Until.UnixMilli())
	for _, x := range rows {
		x.values = feebook.Money{{Amount: hits[x.id].Amount}}.Stated(r.collection, x.values)
	}
	return err
}
