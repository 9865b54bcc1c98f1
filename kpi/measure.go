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

// Kind says how a figure's value is read.
type Kind string

// The kinds. A count has only a numerator.
const (
	Count Kind = "count"
	Ratio Kind = "ratio"
)

// Definition describes a measure for display. ID and Unit are stable, so other programs may store them.
type Definition struct {
	Measure Measure
	ID      string
	Unit    string // "records", or "1" for a share between 0 and 1
	Kind    Kind
}

// String returns the measure's ID.
func (m Measure) String() string { return definitions[m].ID }

// Definitions returns the description of every measure, in the order of Measure.
func Definitions() []Definition { return append([]Definition(nil), definitions[:]...) }

var definitions = [measures]Definition{
	{Measure: Received, ID: "received", Unit: "records", Kind: Count},
	{Measure: Resolved, ID: "resolved", Unit: "records", Kind: Count},
	{Measure: Open, ID: "open", Unit: "records", Kind: Count},
	{Measure: Overdue, ID: "overdue", Unit: "records", Kind: Count},
	{Measure: OnTime, ID: "on_time", Unit: "1", Kind: Ratio},
	{Measure: Undated, ID: "undated", Unit: "records", Kind: Count},
}
