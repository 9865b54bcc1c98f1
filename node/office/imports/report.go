package imports

import (
	"fmt"
	"log/slog"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Limits on what a report lists. It still counts every finding, and Job.Found receives them all.
const (
	MaxListed   = 100 // rejected values, and remarks
	maxExamples = 10  // of a kind
	maxShown    = 80  // characters of a value
)

// Report says what an import did.
type Report struct {
	Rows      int // of data: without titles, totals and blank rows
	Created   int
	Changed   int
	Unchanged int
	Rejected  int // rows that could not be read
	Repeated  int // rows with the key and the content of an earlier one
	Held      int // rows that were not applied, because they might undo newer work

	Flagged     map[string]int   // records flagged, by check
	FlaggedRows int              // records with any flag
	Examples    map[string][]int // the first rows of each check

	Groups  []*Group   // every kind of finding, by column, in the order in which they were met
	Faults  []RowError // why rows were rejected: the first MaxListed
	Remarks []RowError // doubtful values that were taken: the first MaxListed
	Holds   []RowError // why rows were held back: the first MaxListed
	Risky   []int      // all rows that were applied although they might undo newer work
	// Doubtful counts all values that Remarks lists the first of.
	Doubtful int
	// Unended says that the file's last row has no line end: if the file was cut
	// off, its last value is not whole.
	Unended bool
	Notes   []node.Text // about the file as a whole

	Dates DateOrder `json:"-"`

	// Taken has the first rows that were created, changed and found unchanged, for showing what an import does.
	Taken []TakenRow `json:"-"`

	// Learned are the words whose meanings a person gave for this import. The caller remembers them: see [Memory].
	Learned []Word

	// Layout shows how the file was read; see Choices.Sheets. It quotes cells.
	Layout *listrows.FileLayout `json:"-"`
	// Similar is nil unless some rows resemble records; see Choices.Similar. It quotes both.
	Similar *SimilarRows `json:"-"`

	collection string
}

// TakenRow is a row that a sink has accepted.
type TakenRow struct {
	Row   int
	State State
	Cells Private // its first texts
}

// Level is the severity of a finding, which decides whether its row is imported.
type Level string

// The severities of a finding.
const (
	LeftOut  Level = "left-out"
	HeldBack Level = "held"     // not applied, unless a person asks for it
	Doubtful Level = "doubtful" // taken; a person should look
	Flagged  Level = "flagged"  // taken, and marked by a check of the collection
	Noted    Level = "noted"    // no fault: a total that was passed over, a converted font
)

// RowError is a finding about a value, or about a whole row.
type RowError struct {
	Row    int    // as a spreadsheet counts
	Column string // of the file; empty when it concerns the whole row
	Value  Private
	Became Private // of a value that was converted
	Level  Level
	Kind   string // the same for findings with the same cause
	Reason node.Text

	// Of a row that might undo newer work:
	Record   Private // its number, if it has one
	Stored   Private // what the record has in place of Value
	Compared bool    // Value and Stored are set, and either may be empty
}

// Group summarises an import's findings of one kind in one column.
type Group struct {
	Count int
	First []RowError
}

// Private is a cell value that may be personal data. It is hidden from logs, JSON and formatting, and only Show and
// Reveal return it, for the person who runs the import.
type Private struct{ text string }

// Show returns the value quoted and truncated to about 80 characters, so that it is safe to print on a terminal.
func (p Private) Show() string {
	if r := []rune(p.text); len(r) > maxShown {
		return fmt.Sprintf("%q…", string(r[:maxShown]))
	}
	return fmt.Sprintf("%q", p.text)
}

// Reveal returns the raw value.
func (p Private) Reveal() string { return p.text }

const hidden = "(hidden)"

// String, GoString, LogValue and MarshalText all hide the value.
func (Private) String() string               { return hidden }
func (Private) GoString() string             { return hidden }
func (Private) LogValue() slog.Value         { return slog.StringValue(hidden) }
func (Private) MarshalText() ([]byte, error) { return []byte(hidden), nil }

// LogValue is the report for a log: counts, no values.
func (r *Report) LogValue() slog.Value {
	return slog.GroupValue(
		slog.Int("rows", r.Rows), slog.Int("created", r.Created), slog.Int("changed", r.Changed),
		slog.Int("unchanged", r.Unchanged), slog.Int("rejected", r.Rejected), slog.Int("flagged", r.FlaggedRows),
		slog.Int("held", r.Held))
}

func newReport(c *schema.Collection) *Report {
	return &Report{Flagged: map[string]int{}, Examples: map[string][]int{}, collection: c.ID}
}

// add counts a finding in the report, and also lists it unless the list for its level is full.
func (r *Report) add(e RowError) {
	i := slices.IndexFunc(r.Groups, func(g *Group) bool { return g.First[0].Kind == e.Kind && g.First[0].Column == e.Column })
	if i < 0 {
		i, r.Groups = len(r.Groups), append(r.Groups, &Group{})
	}
	r.Groups[i].Count++
	r.Groups[i].First = appendUpTo(maxExamples, r.Groups[i].First, e)
	switch e.Level {
	case LeftOut:
		r.Faults = appendUpTo(MaxListed, r.Faults, e)
	case HeldBack:
		r.Holds = appendUpTo(MaxListed, r.Holds, e)
	case Doubtful:
		r.Doubtful++
		r.Remarks = appendUpTo(MaxListed, r.Remarks, e)
	case Flagged:
		r.Flagged[e.Kind]++
		r.Examples[e.Kind] = appendUpTo(maxExamples, r.Examples[e.Kind], e.Row)
	}
}

func appendUpTo[T any](limit int, list []T, item T) []T {
	if len(list) < limit {
		return append(list, item)
	}
	return list
}

// outcome counts the sink's result for a row in the report, and returns the findings that follow from it.
func (r *Report) outcome(o Outcome) (found []RowError) {
	switch o.State {
	case Created:
		r.Created++
	case Changed:
		r.Changed++
	case Unchanged:
		r.Unchanged++
	case Held:
		r.Held++
	case Refused:
		r.Rejected++
		return []RowError{refusal(o.Reason)}
	}
	if len(o.Flags) > 0 {
		r.FlaggedRows++
	}
	for _, f := range o.Flags {
		found = append(found, RowError{Level: Flagged, Kind: f.Check, Reason: f.Message})
	}
	return found
}
