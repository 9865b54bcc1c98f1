package tally

import (
	"math"
	"slices"

	"github.com/vungxa/vungxa/kpi/formula"
)

// Dimensions are the ways in which a figure can be split, one at a time.
var Dimensions = [...]string{"hamlet", "department", kindDimension: "kind", officerDimension: "officer"}

const kindDimension, officerDimension = 2, 3

// Register is a kind of record, such as dossiers, with the measures that are computed from those records.
type Register struct {
	ID       string
	Measures []*Measure
}

// Measure counts records, or adds up a number of each. A flow counts a record once, at its
// date. A stock counts it for as long as it lasts, and is read at the end of a range.
type Measure struct {
	Register *Register
	Index    int // among the register's measures
	Stock    bool
	Date     formula.Formula // when a flow happens; the earliest that a stock begins
	// The following may be nil.
	Where formula.Formula
	After formula.Formula // a stock begins only after this moment, and never if it is missing
	Until formula.Formula // a stock ends at this moment, and never if it is missing
	Sum   formula.Formula
	// Places is how many decimal places of Sum are kept. Amounts are whole numbers of the last place, so they add up
	// exactly.
	Places int
	// ByDeadline is set if it judges records by their deadlines. See [Row.DelayedBy].
	ByDeadline bool
	// Over, unless empty, is the kind of [Row.Parts] that it counts in place of a row that has any of that kind.
	Over string
}

// Number converts a fixed-point amount, or a sum of amounts, to its real value by the measure's decimal places.
func (m *Measure) Number(amount int64) float64 { return float64(amount) / math.Pow10(m.Places) }

// Row is a record reduced to the keys and values that measures need.
type Row struct {
	Register *Register
	Scope    string
	Keys     [len(Dimensions)]string // by dimension; empty if the record has no value
	Values   []formula.Value         // by the slots of the register's formulas
	// DelayedBy, unless empty, is the record's officer in the measures that judge it by its deadline.
	DelayedBy string
	// Earlier are the officers who held the record before the one in Keys, oldest first. See [Row.KeysAt].
	Earlier []Holding
	// Answering, unless nil, takes the place of Earlier and DelayedBy in the stocks that judge the record by its
	// deadline. The last of them has no end.
	Answering []Holding
	// Parts are further rows of the same record, such as one for each payment. Kind is empty except in a part.
	Parts []*Row
	Kind  string
}

func (r *Row) parts() []*Row {
	if r == nil {
		return nil
	}
	return r.Parts
}

// reads reports whether a row is one that the measure looks at.
func (m *Measure) reads(r *Row) bool {
	if r.Kind != "" {
		return r.Kind == m.Over
	}
	return !slices.ContainsFunc(r.Parts, m.reads)
}

// RowsOf returns the rows of a record that the measure looks at: some of its parts, or else the row itself.
func (m *Measure) RowsOf(r *Row) []*Row {
	return slices.DeleteFunc(append([]*Row{r}, r.Parts...), func(row *Row) bool { return !m.reads(row) })
}

// KeysIn returns the keys under which a measure counts the row today.
func (r *Row) KeysIn(m *Measure) [len(Dimensions)]string {
	keys := r.Keys
	if m.ByDeadline && r.DelayedBy != "" {
		keys[officerDimension] = r.DelayedBy
	}
	return keys
}

// MaxAmount is the most that one record adds to a sum. A larger number counts as missing.
const MaxAmount = 1e12

const (
	always = math.MinInt64 / 2
	never  = math.MaxInt64 / 2
)

// span is the amount that a record dated date adds to a measure during [from, until), in Unix ms. The zero span adds 0.
type span struct{ date, from, until, amount int64 }

// beginMS returns the moment that decides in which period a span begins. One that follows a deadline counts only when
// that has passed, but then from the deadline's own day. So a period's last millisecond is missed within that period.
func (s span) beginMS() int64 {
	if s.from > s.date {
		return s.from - 1
	}
	return s.from
}

func moment(f formula.Formula, r *Row, missing int64) int64 {
	if f == nil {
		return missing
	}
	if v := f(r.Values); v.State == formula.Known {
		return int64(max(always, min(v.N, never)))
	}
	return missing
}

func (m *Measure) span(r *Row) span {
	if r == nil || !m.reads(r) || m.Where != nil && !m.Where(r.Values).Holds() {
		return span{}
	}
	date := moment(m.Date, r, always)
	s := span{date, date, moment(m.Until, r, never), 1}
	if m.After != nil {
		s.from = max(date, moment(m.After, r, never)+1)
	}
	if m.Sum != nil {
		n := m.Sum(r.Values).N
		if math.Abs(n) > MaxAmount {
			return span{}
		}
		s.amount = int64(math.Round(n * math.Pow10(m.Places)))
	}
	if s.beginMS() >= s.until || !m.Stock && date == always {
		return span{}
	}
	return s
}

// Counts reports whether there is any range in which a row, without its parts, adds to the measure.
func (m *Measure) Counts(r *Row) bool { return m.span(r).amount != 0 }

// Clock is the current time for a table's figures, and the offset from UTC of the zone in which days are counted.
type Clock struct {
	NowMS         int64
	OffsetMinutes int
}

func (c Clock) day(ms int64) Day {
	return Day(max(0, min((ms+int64(c.OffsetMinutes)*60_000+unixDay*dayMS)/dayMS, int64(lastDay))))
}

// Today returns the day of the clock's moment.
func (c Clock) Today() Day { return c.day(c.NowMS) }

// AsOf returns the moment that a range's figures describe: its last, or now if it isn't over.
func (c Clock) AsOf(r Range) int64 { return min(c.NowMS, c.end(r.To)) }

// end returns a day's last millisecond.
func (c Clock) end(d Day) int64 { return int64(d+1-unixDay)*dayMS - int64(c.OffsetMinutes)*60_000 - 1 }

// Amount returns what a row, without its parts, adds to the measure in a range; 0 if it isn't counted.
func (m *Measure) Amount(row *Row, r Range, c Clock) int64 {
	s, asOf := m.span(row), c.AsOf(r)
	if s.beginMS() > asOf || s.from > c.NowMS || s.until <= asOf || !m.Stock && c.day(s.beginMS()) < r.From {
		return 0
	}
	return s.amount
}
