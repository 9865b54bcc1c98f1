package figures

import (
	"github.com/vungxa/vungxa/kpi"
	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
)

// Every collection with a `kpi` key has the six fixed monthly figures that package kpi describes. They are measures in
// the same table as the figures that a pack defines.

// The slots of a monthly row's values.
const (
	slotReceived = iota
	slotResolved
	slotDue
	slotEverOpen
	slotOnTime
)

// onTimeDenominator is the index of the one measure beyond those of package kpi: the records resolved with a due date.
const onTimeDenominator = kpi.Undated + 1

// monthlyRegisters returns the register of the monthly figures for each collection that has them.
func monthlyRegisters(pack *schema.Pack) map[string]*tally.Register {
	registers := map[string]*tally.Register{}
	for _, c := range pack.Collections {
		if c.KPI == nil {
			continue
		}
		// The ID can't be that of a pack's register, since no collection's ID has a space.
		register := &tally.Register{ID: "monthly " + c.ID, Measures: monthlyMeasures()}
		for i, measure := range register.Measures {
			measure.Register, measure.Index = register, i
		}
		registers[c.ID] = register
	}
	return registers
}

func monthlyMeasures() []*tally.Measure {
	slot := func(i int) formula.Formula { return func(v []formula.Value) formula.Value { return v[i] } }
	received, resolved, due := slot(slotReceived), slot(slotResolved), slot(slotDue)

	known := func(v formula.Value) bool { return v.State == formula.Known }
	wasOpen := slot(slotEverOpen)
	hasDue := func(v []formula.Value) formula.Value { return formula.Whether(known(v[slotDue])) }
	onTime, rounds := slot(slotOnTime), schema.OverRounds
	undated := func(v []formula.Value) formula.Value { return formula.Whether(!known(v[slotReceived])) }

	return []*tally.Measure{
		kpi.Received:      {Date: received},
		kpi.Resolved:      {Date: resolved, Over: rounds},
		kpi.Open:          {Stock: true, Where: wasOpen, Date: received, Until: resolved, Over: rounds},
		kpi.Overdue:       {Stock: true, Where: wasOpen, Date: received, After: due, Until: resolved, Over: rounds},
		kpi.OnTime:        {Where: onTime, Date: resolved, Over: rounds},
		kpi.Undated:       {Stock: true, Where: undated},
		onTimeDenominator: {Where: hasDue, Date: resolved, Over: rounds},
	}
}

// monthlyRowOf returns what a record contributes to the monthly figures, or nil if it has none.
func (f *Figures) monthlyRowOf(r *views.Record) *tally.Row {
	if !r.Shown() || r.Collection.KPI == nil {
		return nil
	}
	return facts.RowWith(r.Collection, r.Values, func(values map[string]any) *tally.Row {
		state := facts.Stored(r.Collection, values)
		return &tally.Row{Register: f.monthly[r.Collection.ID], Scope: string(r.Scope), Values: []formula.Value{
			slotReceived: momentValue(state.Received), slotResolved: momentValue(state.Ended),
			slotDue: momentValue(state.FirstDue), slotEverOpen: formula.Whether(state.EverOpen),
			slotOnTime: formula.Whether(state.OnTime()),
		}}
	})
}

// momentValue returns a time as a formula's value. One outside the years 1 to 9999 is missing.
func momentValue(ms *int64) formula.Value {
	if at, known := instant(ms).MS(); known {
		return formula.Exactly(float64(at))
	}
	return formula.Value{}
}

func instant(ms *int64) kpi.Instant {
	if ms == nil {
		return kpi.Instant{}
	}
	return kpi.At(*ms)
}

// Answer holds the fixed monthly figures of all collections for one month.
type Answer struct {
	Ready  bool   // false: the records are still being read, and nothing is known yet
	Read   uint64 // records read so far, while not ready
	Unread uint64 // records that are damaged, and in none of the figures
	// Position is that of the store up to which changes are in the figures.
	Position uint64
	Month    kpi.Month
	AsOfMS   int64
	Sets     []Set
}

// Set holds the monthly figures of one collection.
type Set struct {
	Collection string
	Figures    kpi.Figures
}

// Answer returns the monthly figures of all scopes together. The zero month is the current one.
func (f *Figures) Answer(month kpi.Month) (Answer, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	nowMS := f.of.NowMS()
	if month == 0 {
		month, _ = f.calendar().Month(kpi.At(nowMS))
	}
	answer := Answer{Ready: f.ready, Read: f.read, Unread: f.unread, Position: f.position, Month: month, AsOfMS: nowMS}
	if !f.ready {
		return answer, f.err
	}
	f.table.Advance(nowMS)
	answer.AsOfMS = f.table.Clock().NowMS
	for _, c := range f.of.Pack.Collections {
		if register := f.monthly[c.ID]; register != nil {
			answer.Sets = append(answer.Sets, Set{c.ID, f.figuresOf(register, month)})
		}
	}
	return answer, nil
}

// figuresOf reads one collection's fixed figures for a month from the table. The caller holds f.mu.
func (f *Figures) figuresOf(register *tally.Register, month kpi.Month) kpi.Figures {
	clock := f.table.Clock()
	days, err := tally.ParseRange(month.String())
	if err != nil || !f.knows(f.table, days, f.table.Scopes()) {
		return kpi.Figures{Month: month, Lacking: len(f.of.Scopes)}
	}
	var scopes []string
	for _, scope := range f.of.Scopes {
		scopes = append(scopes, string(scope))
	}
	values := make([]kpi.Figure, onTimeDenominator)
	for i := range values {
		values[i].Num = f.table.Sum(register.Measures[i], days, scopes)
	}
	values[kpi.OnTime].Den = f.table.Sum(register.Measures[onTimeDenominator], days, scopes)
	return kpi.Figures{Month: month, AsOf: kpi.At(clock.AsOf(days)), Covered: len(scopes), Values: values}
}

func (f *Figures) calendar() kpi.Calendar {
	return kpi.Calendar{OffsetMinutes: f.of.Pack.OffsetMinutes}
}
