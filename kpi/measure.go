package kpi

// Measure names one of the figures. It indexes Figures.Values and Definitions.
type Measure int

// The measures. Undated isn't a measure of performance: it counts the records that Received can't, for lack of a date.
const (
	Received Measure = iota
	Resolved
	Open
	Overdue
	OnTime
	Undated
	measures // how many there are
)

// Kind says how a figure's value is read and merged.
type Kind string

// The kinds. Merging adds counts, and adds the numerators and denominators of ratios.
const (
	Count Kind = "count"
	Ratio Kind = "ratio"
)

// Reads is whether a figure covers a period or a single moment.
type Reads string

// InMonth counts what happened during the month. AtMoment counts the state at its end, or now in the current month.
const (
	InMonth  Reads = "month"
	AtMoment Reads = "moment"
)

// Definition describes a measure for display. ID and Unit are stable, so other programs may store them.
type Definition struct {
	Measure Measure
	ID      string
	Unit    string // "records", or "1" for a share between 0 and 1
	Kind    Kind
	Reads   Reads

	num, den func(Fact) span // when a record counts; den only for a ratio
}

// String returns the measure's ID.
func (m Measure) String() string { return definitions[m].ID }

// Definitions returns the description of every measure, in the order of Measure.
func Definitions() []Definition { return append([]Definition(nil), definitions[:]...) }

// definitions defines the measures; a new one needs only a row here. An InMonth measure counts the spans that began in
// the month, so its spans must have no end.
var definitions = [measures]Definition{
	{Measure: Received, ID: "received", Unit: "records", Kind: Count, Reads: InMonth, num: sinceReceived},
	{Measure: Resolved, ID: "resolved", Unit: "records", Kind: Count, Reads: InMonth, num: sinceResolved},
	{Measure: Open, ID: "open", Unit: "records", Kind: Count, Reads: AtMoment, num: whileOpen},
	{Measure: Overdue, ID: "overdue", Unit: "records", Kind: Count, Reads: AtMoment, num: whileOverdue},
	{Measure: OnTime, ID: "on_time", Unit: "1", Kind: Ratio, Reads: InMonth, num: sinceResolvedOnTime, den: sinceResolvedWithDue},
	{Measure: Undated, ID: "undated", Unit: "records", Kind: Count, Reads: AtMoment, num: ifUndated},
}

// span is the interval [from, until) during which a record is counted. It may be empty.
type span struct{ from, until int64 }

var nowhere = span{never, never}

func sinceReceived(f Fact) span { return span{f.Received.orNever(), never} }

func sinceResolved(f Fact) span { return span{f.Resolved.orNever(), never} }

func whileOpen(f Fact) span {
	if f.unknownEnd() {
		return nowhere
	}
	return span{f.openSince(), f.Resolved.orNever()}
}

// openSince returns the time of receipt. A record without one is open in every month until it is resolved.
func (f Fact) openSince() int64 {
	if !f.Received.known {
		return minMS
	}
	return f.Received.ms
}

// unknownEnd reports whether the record is done but has no resolved date. It never counts as open.
func (f Fact) unknownEnd() bool { return f.Closed && !f.Resolved.known }

// whileOverdue returns the interval in which a record is open and past due. The due millisecond is still on time.
func whileOverdue(f Fact) span {
	if !f.Due.known || f.unknownEnd() {
		return nowhere
	}
	return span{max(f.openSince(), f.Due.ms+1), f.Resolved.orNever()}
}

func sinceResolvedWithDue(f Fact) span {
	if !f.Due.known {
		return nowhere
	}
	return sinceResolved(f)
}

func sinceResolvedOnTime(f Fact) span {
	if !f.Due.known || f.Resolved.orNever() > f.Due.ms {
		return nowhere
	}
	return sinceResolved(f)
}

// ifUndated counts a record without a received date at all times, since it belongs to no month.
func ifUndated(f Fact) span {
	if f.Received.known {
		return nowhere
	}
	return span{minMS, never}
}
