// Package form interprets a report template as a clerk would, fills it in, and adds up completed copies. A template is
// an ordinary workbook with no special markup: its borders, merged headings, formulas, shading and cell protection show
// what is to be filled in. The package knows nothing about registers.
package form

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
)

// Limits of a template and of what is typed into it.
const (
	MaxBytes    = 512 << 10 // it is sent to every commune, also over slow links
	MaxRows     = 5000      // of a sheet, and added to a list
	MaxText     = 2000      // characters in a cell
	maxCells    = 40_000
	maxUnzipped = 16 << 20

	maxFormulaBytes = 500_000
)

// Kind is what an input takes, and so how the answers of several communes combine.
type Kind string

// The kinds of input.
const (
	Number Kind = "number" // added up
	Rate   Kind = "rate"   // a share, average or price: never added
	Text   Kind = "text"   // listed with each commune's name
	Moment Kind = "moment" // earliest and latest
)

// Input is a cell that a commune fills in.
type Input struct {
	Ref
	Kind    Kind
	Type    Type
	Table   *Table   // nil outside tables
	Section string   // the heading of its group of rows
	Labels  []string // of its row, after those of the rows that it is a part of
	Heads   []string // of its column, from the top
	Unit    string
	Commune string // in a table that lists communes: whose row it is
	Preset  string // words that the template has in it
	Choices []string
	Hidden  bool
	Mark    string // the clerk's correction, if any

	whole, percent, formatted bool
	amountByUnit              bool     // only a unit such as ha keeps it from being a count
	unnamed                   bool     // the commune names its row
	goal                      bool     // the template has a target here: see Retyped
	prefix                    string   // the words before the dots that the answer replaces
	former                    *rowName // nil unless a unit was taken out of its row's name

	known *labelUnits // nil once its type is found, because a finished form is shared between goroutines

	// What proposals.go needs to know of its place.
	summed        bool // the total of its column includes it
	behindRate    bool // it is one of the counts in a row that is named like a rate
	headsGroup    bool // it is an empty cell of a row that heads other rows
	textByDefault bool // it is in a list, and nothing says what it holds
	unformatted   Kind // of a cell with the format Text: what it would be without it
}

// Name says what an input is in the template's words.
func (in *Input) Name() string { return strings.Join(slices.Concat(in.Labels, in.Heads), ", ") }

// Shape is what the rows of a table stand for.
type Shape int

// The shapes of a table, by what its rows stand for.
const (
	Fixed   Shape = iota // the template names each row
	Hamlets              // one row a hamlet; in the total, one row a commune
	List                 // as many rows as needed; in the total, all of them
	OwnRow               // one row for the commune; in the total, one row a commune
)

// Table is a block of bordered cells under headings.
type Table struct {
	Shape       Shape
	Caption     string // the heading above it
	RowsAre     string // the heading of the column that names the rows
	Sheet       int
	First, Last int // the rows to fill in
	NameColumn  int // of a list: where a row is named

	top, left, right int
	serial           int // the column of row numbers, or 0
	total            int // the row of totals under a list, or 0
}

// Grows reports whether a commune may add rows.
func (t *Table) Grows() bool { return t != nil && (t.Shape == Hamlets || t.Shape == List) }

// At is a cell of a list's i-th row, counted from 0, which may be beyond the printed ones.
func (t *Table) At(i, col int) Ref {
	return Ref{Sheet: t.Sheet, Col: col, Row: min(t.First+i, t.Last), Extra: max(0, t.First+i-t.Last)}
}

// Index returns the number, counted from 0, of the list's row that a cell is in. It is the reverse of At.
func (t *Table) Index(r Ref) int { return r.Row - t.First + r.Extra }

// MarkFixed says that a cell is no input. A clerk's other corrections are a Kind, to be filled in
// by hand, a Kind and a Type ("text:yesno"), or a Kind and the figure that fills it ("rate:dossiers.on_time").
const MarkFixed = "fixed"

// Form is a parsed report template. It is immutable.
type Form struct {
	Title    string
	From, To string // the period that it names, as "2026-11-15"; empty if none
	Tables   []*Table
	// Computable is false if a formula needs more than arithmetic and common functions. That formula, and
	// those that use its result, are left to the spreadsheet.
	Computable bool

	limits  limits
	content []byte
	sheets  []*sheet
	inputs  []*Input
	sums    []*Input // the tables' formulas, with their headings
	idle    []*Input // the tables' other cells that the clerk could ask for
	offices []Ref    // where the office's name replaces dots
	marks   Values

	nameBytes int // of the headings and labels of all inputs

	relations   []relation
	numberCells []Input // those of the tables that may hold a printed number

	off    map[string]bool // the keys of the lines whose sums are switched off
	asSent *Form           // the form without that; nil if nothing is switched off
}

// Read parses a template and applies the clerk's corrections.
func Read(content []byte, marks Values) (*Form, error) { return forUpload.read(content, marks) }

// ReadStored is like [Read], for a template that has been accepted before. It has only the limits of earlier releases.
func ReadStored(content []byte, marks Values) (*Form, error) { return forStored.read(content, marks) }

func (l limits) read(content []byte, marks Values) (*Form, error) {
	sheets, content, err := l.readSheets(content)
	if err != nil {
		return nil, err
	}
	f := understand(sheets, l, false)
	if !slices.ContainsFunc(f.inputs, func(in *Input) bool { return in.Kind == Number && f.cell(in.Ref).text == "" }) {
		if emptied := understand(sheets, l, true); emptied.numbers() > 2*f.numbers() {
			f = emptied // last period's report serves as the template
		}
	}
	if err := l.check(nameQuota, f.nameBytes); err != nil {
		return nil, err
	}
	f.content, f.Computable = content, computable(sheets)
	f.correct(marks)
	return f, nil
}

func (f *Form) numbers() int {
	return len(slices.DeleteFunc(slices.Clone(f.inputs), func(in *Input) bool { return in.Kind != Number }))
}

func understand(sheets []*sheet, l limits, overwrite bool) *Form {
	f := &Form{sheets: sheets, limits: l}
	for _, s := range sheets {
		if s.hidden {
			continue
		}
		blocks := s.blocks()
		for _, b := range blocks {
			b.limits, b.nameBytes = l, &f.nameBytes
			f.addTable(b, overwrite)
		}
		f.addSurroundings(s, blocks)
		f.addIdle(s, blocks)
	}
	return f
}

// addIdle lets the clerk ask for the boxed cells that no table describes, such as those of a table that looks complete.
func (f *Form) addIdle(s *sheet, blocks []*block) {
	described := map[Ref]bool{}
	for _, in := range slices.Concat(f.inputs, f.idle) {
		described[in.Ref] = true
	}
	for _, b := range blocks {
		for row := b.top; row <= b.bottom; row++ {
			for _, c := range s.row(row) {
				if r := s.ref(c); !described[r] && c.formula == "" {
					f.idle = append(f.idle, &Input{Ref: r, Labels: []string{r.Cell()}, Table: f.tableAt(r)})
				}
			}
		}
	}
}

func (f *Form) correct(marks Values) {
	known, idle, applied := map[Ref]*Input{}, map[Ref]*Input{}, Values{}
	for _, in := range f.inputs {
		known[in.Ref] = in
	}
	for _, in := range f.idle {
		idle[in.Ref] = in
	}
	maps.Copy(applied, f.marks)
	f.marks = applied
	for r, mark := range marks {
		if r.Extra > 0 || !f.writable(r) {
			continue
		}
		in := known[r]
		if in == nil {
			in = new(*cmp.Or(idle[r], &Input{Ref: r, Labels: []string{r.Cell()}, Table: f.tableAt(r)}))
			f.inputs = append(f.inputs, in)
		}
		in.applyMark(mark)
		f.marks[r] = mark
	}
	f.inputs = slices.DeleteFunc(f.inputs, func(in *Input) bool { return in.Mark == MarkFixed })
	slices.SortFunc(f.inputs, func(a, b *Input) int { return a.compare(b.Ref) })
}

func (f *Form) writable(r Ref) bool {
	if r.Sheet >= len(f.sheets) {
		return false
	}
	s := f.sheets[r.Sheet]
	return r.Row <= s.rows && r.Col <= s.cols && s.starts(r.Row, r.Col) && s.at(r.Row, r.Col).formula == ""
}

// sheetNamed returns the index of a sheet, or -1.
func (f *Form) sheetNamed(name string) int {
	return slices.IndexFunc(f.sheets, func(s *sheet) bool { return s.name == name })
}

func (f *Form) tableAt(r Ref) *Table {
	for _, t := range f.Tables {
		if t.Sheet == r.Sheet && t.First <= r.Row && r.Row <= t.Last {
			return t
		}
	}
	return nil
}

// extra is how many rows each list needs beyond the printed ones to hold the values.
func (f *Form) extra(v Values) map[*Table]int {
	rows := map[*Table]int{}
	for r := range v {
		if t := f.tableAt(r); t != nil && t.Shape != Fixed && r.Row == t.Last {
			rows[t] = max(rows[t], r.Extra)
		}
	}
	return rows
}

// Inputs are the cells to fill in, in reading order, with the rows that the values add to lists.
func (f *Form) Inputs(v Values) []*Input { return f.expand(f.inputs, v) }

func (f *Form) expand(cells []*Input, v Values) []*Input {
	all, extra := slices.Clone(cells), f.extra(v)
	for _, in := range cells {
		for i := 1; i <= extra[in.Table] && in.Row == in.Table.Last; i++ {
			added := *in
			added.Extra = i
			all = append(all, &added)
		}
	}
	slices.SortFunc(all, func(a, b *Input) int { return a.compare(b.Ref) })
	return all
}

// InputsOf returns an office's inputs, without other communes' rows. An office that isn't listed gets all rows.
func (f *Form) InputsOf(office string, v Values) []*Input {
	all := f.Inputs(v)
	own := func(in *Input) bool { return in.Commune != "" && in.Concerns(office) }
	if !slices.ContainsFunc(all, own) {
		return all
	}
	return slices.DeleteFunc(all, func(in *Input) bool { return in.Commune != "" && !own(in) })
}

// Concerns reports whether an input is for the office to fill in, which it isn't in another commune's row.
func (in *Input) Concerns(office string) bool {
	office, _, _ = strings.Cut(office, " (")
	return in.Commune == "" || bareName(in.Commune) == bareName(office)
}

var communeTitle = lazyregexp.New(`^(ubnd )?(xa|phuong|dac khu) `)

// officeTitle also matches how the Party's and the Front's offices are called.
var officeTitle = lazyregexp.New(`^((ubnd|dang uy|(uy ban )?mttq( viet nam)?) )?(xa|phuong|dac khu) `)

func bareName(s string) string { return officeTitle.ReplaceAllString(Plain(s), "") }

var periodWords = lazyregexp.New(`\b(quy|dot) [ivx]+\b|\d+`)

// Series returns a key that is the same for templates of one report in different periods.
func (f *Form) Series() string {
	words := f.Title
	for _, t := range f.Tables {
		words += " " + t.RowsAre
	}
	sum := sha256.Sum256([]byte(periodWords.ReplaceAllString(Plain(words), "")))
	return hex.EncodeToString(sum[:6])
}

var notWord = lazyregexp.New(`[^a-z0-9%]+`)

// Plain normalises a text for matching, by removing its accents, capitals and punctuation.
func Plain(s string) string {
	return strings.TrimSpace(notWord.ReplaceAllString(fold.Text(s), " "))
}

// The layouts in which dates and times are typed and shown.
const (
	DayLayout    = "02/01/2006"
	MomentLayout = "15:04 " + DayLayout
)

func formatMoment(t time.Time) string { return strings.TrimPrefix(t.Format(MomentLayout), "00:00 ") }

func invalid(vi, en string, args ...any) error { return node.Errorf(node.Invalid, vi, en, args...) }
