package sources

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Records is the read access to an office's registers that counting needs.
type Records interface {
	EachRecord(collection string, f func(id crdt.RecordID, madeMS int64, values map[string]any) error) error
}

// Period is from a moment up to, and not including, another, in the office's time zone.
type Period struct{ From, Until time.Time }

// Found is a cell's value and the records behind it, the oldest first.
type Found struct {
	Value      string
	Collection string
	Records    []crdt.RecordID

	// Books are further collections that the cell counts, such as those of certification. Most cells have none.
	Books []BookEntries
	// Lacks says why a count of households or people has no value.
	Lacks node.Text
}

// BookEntries are the records of one book that a cell counts.
type BookEntries struct {
	Collection string
	Records    []crdt.RecordID
}

type record struct {
	id     crdt.RecordID
	madeMS int64
	values map[string]any
	of     *schema.Collection
	state  facts.State           // as it is stored
	states map[int64]facts.State // by the ends of periods
	rounds []*record             // of reopened work; see [facts.Rounds]
	hamlet func() string         // today's, in plain letters
	sector string                // while it is counted as an entry in a sector's book

	unknown []facts.Fact
}

// tally accumulates one report cell's value, and the records behind it, while its register is read.
type tally struct {
	*Source
	ref     form.Ref
	hamlet  string // plain; empty: all
	records map[*register][]crdt.RecordID
	total   int64
	among   int64 // the whole of a percentage
	decimal bool  // total and among are a [schema.Fixed]
	gaps    bool  // a record lacks the number to add
}

type counter struct {
	*Plan
	records    Records
	period     Period
	procedures *procedures.List
	sectors    *procedures.Sectors
	names      map[string]string // of procedures, by code
	matches    map[[2]string]bool
	found      map[form.Ref]Found
	used       map[*register]bool // those that have any record
	since      map[crdt.RecordID]int64
	oldest     map[*register]int64 // when the first record was received
	paid       map[paymentsKey]map[crdt.RecordID]figures.Hit
}

// Count fills the cells that registers know, reading each register once. A list that has rows
// among the typed values keeps them. A register that the office has never used fills nothing.
func (p *Plan) Count(records Records, period Period, office string, typed form.Values) (map[form.Ref]Found, error) {
	c, err := p.newCounter(records, period)
	if err != nil {
		return nil, err
	}
	v := form.Values{}
	for _, t := range p.form.Tables {
		if err := c.list(t, typed); err != nil {
			return nil, err
		}
	}
	for r, f := range c.found {
		v[r] = f.Value
	}
	maps.Copy(v, typed)
	var tallies []*tally
	for _, in := range p.form.InputsOf(office, v) {
		t := &tally{Source: p.Of(in.Ref), ref: in.Ref}
		if t.Source == nil || t.register == nil || t.shows != "" || !in.Concerns(office) {
			continue
		}
		if in.Table.Grows() {
			if t.hamlet = form.Plain(v[in.Table.At(in.Table.Index(in.Ref), in.Table.NameColumn)]); !c.isHamlet(t) {
				continue
			}
		}
		tallies = append(tallies, t)
	}
	return c.found, c.countAll(tallies)
}

func (p *Plan) newCounter(records Records, period Period) (*counter, error) {
	all, err := procedures.Known(p.pack)
	if err != nil {
		return nil, err
	}
	sectors, err := all.Sectors(p.pack, func(collection string, f func(string, map[string]any)) error {
		return records.EachRecord(collection, func(_ crdt.RecordID, _ int64, values map[string]any) error {
			f("", values)
			return nil
		})
	})
	p.unknown = map[form.Ref]lacking{}
	return &counter{
		Plan: p, records: records, period: period, procedures: all, sectors: sectors,
		names: map[string]string{}, matches: map[[2]string]bool{}, found: map[form.Ref]Found{},
		used: map[*register]bool{}, since: map[crdt.RecordID]int64{}, oldest: map[*register]int64{},
		paid: map[paymentsKey]map[crdt.RecordID]figures.Hit{},
	}, err
}

func (c *counter) countAll(tallies []*tally) error {
	byRegister := map[*register][]*tally{}
	tallies = slices.DeleteFunc(tallies, func(t *tally) bool {
		if t.register.collection.Confidential {
			c.countPeople(t)
		}
		return t.register.collection.Confidential
	})
	for _, t := range tallies {
		t.records = map[*register][]crdt.RecordID{}
		for _, r := range append([]*register{t.register}, t.books.registers...) {
			byRegister[r] = append(byRegister[r], t)
		}
	}
	for r, cells := range byRegister {
		if err := c.count(r, cells); err != nil {
			return err
		}
	}
	for _, t := range tallies {
		c.finish(t)
	}
	return nil
}

// isHamlet reports whether a row names a hamlet that records can have.
func (c *counter) isHamlet(t *tally) bool {
	f, ok := t.register.collection.Field(t.register.collection.Working().Hamlet)
	if !ok || c.pack.CodeLists[f.List] == nil {
		return t.hamlet != ""
	}
	for _, item := range c.pack.CodeLists[f.List].Items {
		if form.Plain(item.Label.VI) == t.hamlet {
			return true
		}
	}
	return false
}

func (c *counter) newRecord(r *register, id crdt.RecordID, madeMS int64, values map[string]any) *record {
	x := record{id: id, madeMS: madeMS, of: r.collection}.with(values)
	x.hamlet = sync.OnceValue(func() string { return form.Plain(c.hamletToday(r, x.values)) })
	for _, round := range facts.Rounds(r.collection, values) {
		x.rounds = append(x.rounds, x.with(round))
	}
	return x
}

// with returns the record, or one of its rounds, as some values describe it.
func (x record) with(values map[string]any) *record {
	return &record{
		id: x.id, madeMS: x.madeMS, of: x.of, values: x.of.Groupable(values), state: facts.Stored(x.of, values),
		unknown: facts.Unknown(x.of, values),
	}
}

// count adds a register's records to the cells that count it, as their register or their book.
func (c *counter) count(r *register, cells []*tally) error {
	var others []*tally
	var sources []*Source
	for _, t := range cells {
		if !c.isFee(r, t.sum) {
			others, sources = append(others, t), append(sources, t.Source)
		} else if err := c.addFees(r, t); err != nil {
			return err
		}
	}
	return c.each(r, sources, func(x *record) {
		since := *cmp.Or(x.state.Received, &x.madeMS)
		c.used[r], c.oldest[r] = true, min(cmp.Or(c.oldest[r], since), since)
		for _, t := range others {
			c.add(r, t, t.Source, x, x.values[t.sum])
		}
	})
}

// add counts a record in a cell, or adds its amount, if a source selects it.
func (c *counter) add(r *register, t *tally, s *Source, x *record, amount any) {
	if x.sector = ""; r != t.register {
		x.sector = t.books.sector
	}
	if t.hamlet != "" && t.hamlet != x.hamlet() || t.shows != "" && r.collection.IsSecret(x.values) {
		return
	}
	// A merged hamlet's households count for its successor, until they are entered there and cleared here.
	if c.isMergedHamlet(r, x.values) && amount == nil {
		return
	}
	if c.noteUnknown(t.ref, s, x); s.lacksChannel(x) {
		return
	}
	n, has := amount.(int64)
	if fixed, ok := amount.(schema.Fixed); ok {
		n, has, t.decimal = int64(fixed), true, true
	}
	if t.sum == "" {
		n, has = 1, true
	}
	if s.whole != nil {
		t.among += n * c.times(s.whole, x)
	}
	if times := c.times(s, x); times > 0 {
		c.since[x.id] = *cmp.Or(x.state.Received, &x.madeMS)
		t.records[r], t.total, t.gaps = append(t.records[r], x.id), t.total+n*times, t.gaps || !has
	}
}

// firstRecordWithin is how long after a period's start a register's first record may be, if it is to cover that period.
const firstRecordWithin = 7 * 24 * time.Hour

// finish stores a tally as its cell's result, unless the office doesn't keep the register that it counts.
func (c *counter) finish(t *tally) {
	inBooks := slices.ContainsFunc(t.books.registers, func(r *register) bool { return c.used[r] })
	kept := c.CountUnused || c.used[t.register] || inBooks && t.namesSector(t.books.sector)
	if !kept || t.register.ID == hamlets && (t.gaps || len(t.records) == 0) {
		return
	}
	if c.Unrecorded && (t.stage != "" || t.date != "" && len(t.records) == 0) {
		return
	}
	if from, _ := c.span(t.Source); t.shift != "" && c.oldest[t.register] > from+firstRecordWithin.Milliseconds() {
		return // The register wasn't kept here yet in that period.
	}
	if t.whole != nil && t.among == 0 {
		return
	}
	for _, ids := range t.records {
		slices.SortFunc(ids, func(a, b crdt.RecordID) int {
			return cmp.Or(cmp.Compare(c.since[a], c.since[b]), bytes.Compare(a[:], b[:]))
		})
	}
	found := Found{Value: fmt.Sprint(t.total), Collection: t.register.ID, Records: t.records[t.register]}
	if t.whole != nil {
		found.Value = form.FormatNumber(math.Round(10000*float64(t.total)/float64(t.among)) / 100)
	} else if t.decimal {
		found.Value = schema.Fixed(t.total).String()
	} else if t.unit > 1 {
		found.Value = t.cell.InUnits(t.total, t.unit)
	}
	for _, b := range t.books.registers {
		found.Books = append(found.Books, BookEntries{b.ID, t.records[b]})
	}
	c.found[t.ref] = found
}

// times returns how often a source counts a record. Reopened work counts once in each round, and its amounts once.
func (c *counter) times(s *Source, x *record) (n int64) {
	rounds := x.rounds
	from, until := c.span(s)
	if cut := facts.RoundsCutAt(x.of, x.values, from, until); cut != nil {
		rounds = nil
		for _, round := range cut {
			rounds = append(rounds, x.with(round))
		}
	}
	if rounds == nil || s.stage == "" && s.date != x.of.KPI.Resolved {
		rounds = []*record{x}
	}
	for _, round := range rounds {
		if c.counts(s, round) && (n == 0 || s.sum == "") {
			n++
		}
	}
	return n
}

func (c *counter) counts(s *Source, x *record) bool {
	if s.stage != "" && !c.atStage(s, x) {
		return false
	}
	if s.date != "" {
		from, until := c.span(s)
		if at := s.register.collection.Moment(s.date, x.values); at == nil || *at < from || *at >= until {
			return false
		}
	}
	for _, cond := range s.where {
		if c.hasAtEnd(s, cond, x) == cond.not {
			return false
		}
	}
	if s.timing == nil {
		return true
	}
	timing := c.timing(s, x)
	return slices.Contains(s.timing, timing) || timing == early && !s.besideEarly && slices.Contains(s.timing, punctual)
}

// span returns the period that a source counts, in Unix milliseconds. The period before one of whole months has as
// many months.
func (c *counter) span(s *Source) (fromMS, untilMS int64) {
	from, until := c.period.From, c.period.Until
	end := cmp.Or(c.PeriodEnd, until)
	months := 12*(end.Year()-from.Year()) + int(end.Month()-from.Month())
	switch last := until.Add(-time.Second); {
	case s.year:
		newYear := time.Date(last.Year(), 1, 1, 0, 0, 0, 0, last.Location())
		return min(from.UnixMilli(), newYear.UnixMilli()), until.UnixMilli()
	case s.shift == lastYear:
		from, until = from.AddDate(-1, 0, 0), end.AddDate(-1, 0, 0)
	case s.shift == previousPeriod && from.Day() == end.Day() && months > 0:
		from, until = from.AddDate(0, -months, 0), from
	case s.shift == previousPeriod:
		from, until = from.Add(from.Sub(end)), from
	}
	return from.UnixMilli(), until.UnixMilli()
}

func (c *counter) has(r *register, cond condition, x *record) bool {
	if cond.field != sector && cond.field != procedure {
		return c.hasCode(r, cond, x.values) || x.values[r.collection.StatusField] == cond.orStatus
	}
	if x.sector != "" {
		return cond.field == sector && slices.Contains(cond.codes, x.sector)
	}
	filing := r.collection.FilingOf(x.values)
	text := c.sectors.Of("", filing)
	if cond.field == procedure {
		text = cmp.Or(c.nameOf(filing.Code), filing.Name)
	}
	return slices.ContainsFunc(cond.codes, func(words string) bool {
		key := [2]string{text, words}
		if _, known := c.matches[key]; !known {
			c.matches[key] = position(form.Plain(text), words) >= 0
		}
		return c.matches[key]
	})
}

// nameOf returns the catalogue's name for a procedure, or "".
func (c *counter) nameOf(code string) string {
	name, known := c.names[code]
	if !known {
		if p, ok, _ := c.procedures.Get(code); ok {
			name = p.Name
		}
		c.names[code] = name
	}
	return name
}

// hasCode reports whether a field has one of a condition's codes. In a list that each office fills for itself, the
// province can only name a label, so there the words are compared.
func (c *counter) hasCode(r *register, cond condition, values map[string]any) bool {
	held, several := fields.List(cond.field).Lookup(values)
	switch v := values[cond.field]; {
	case v == nil:
		held = []string{"", "false"}
	case !several:
		held = []string{fmt.Sprint(v)}
	}
	f, known := r.collection.Field(cond.field)
	byWords := c.ties != nil && known && c.pack.CodeLists[f.List] != nil && c.pack.CodeLists[f.List].Open
	return slices.ContainsFunc(held, func(code string) bool {
		return slices.Contains(cond.codes, code) || byWords && code != "" &&
			slices.ContainsFunc(cond.codes, func(words string) bool {
				key := [2]string{f.List + " " + code, words}
				if _, known := c.matches[key]; !known {
					c.matches[key] = form.Plain(c.label(r.collection, f.Name, code).VI) == form.Plain(words)
				}
				return c.matches[key]
			})
	})
}

const maxListed = 999

// list gives a list one row for each hamlet, or for each record of the period that isn't secret.
func (c *counter) list(t *form.Table, typed form.Values) error {
	var columns []*form.Input
	for _, in := range c.form.Inputs(nil) {
		if s := c.Of(in.Ref); in.Table == t && in.Row == t.First && s != nil && s.shows != "" {
			columns = append(columns, in)
		}
	}
	if len(columns) == 0 || t.Shape == form.List && len(columns) < 2 && c.ties == nil {
		return nil
	}
	s := c.Of(columns[0].Ref)
	var rows []*record
	err := c.each(s.register, []*Source{s}, func(x *record) {
		if c.noteUnknown(columns[0].Ref, s, x); !s.lacksChannel(x) && c.times(s, x) > 0 &&
			!s.register.collection.IsSecret(x.values) && !c.isMergedHamlet(s.register, x.values) {
			rows = append(rows, x)
		}
	})
	if len(rows) > maxListed {
		return err
	}
	showsFee := func(in *form.Input) bool { return c.isFee(s.register, c.Of(in.Ref).shows) }
	if err == nil && slices.ContainsFunc(columns, showsFee) {
		err = c.stateFees(s.register, rows)
	}
	slices.SortFunc(rows, func(a, b *record) int {
		return cmp.Or(cmp.Compare(a.madeMS, b.madeMS), strings.Compare(form.Plain(c.text(s.register, s.shows, a.values)), form.Plain(c.text(s.register, s.shows, b.values))), bytes.Compare(a.id[:], b.id[:]))
	})
	_, begun := typed[t.At(0, t.NameColumn)]
	for _, in := range columns {
		_, has := typed[in.Ref]
		begun = begun || has
	}
	for i, x := range rows {
		for _, in := range columns {
			r, text := t.At(i, in.Col), c.text(s.register, c.Of(in.Ref).shows, x.values)
			if s.register.ID == hamlets && c.Of(in.Ref).shows == hamletName {
				text = c.hamletToday(s.register, x.values)
			}
			if text != "" && (!begun || typed[r] == text) {
				c.found[r] = Found{Value: text, Collection: s.register.ID, Records: []crdt.RecordID{x.id}}
			}
		}
	}
	return err
}
