package form

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// Axis says what part of a form a Line is.
type Axis string

// The parts of a form that a Line can be.
const (
	WholeTable Axis = "table"
	Row        Axis = "row"
	Column     Axis = "column"
	OneCell    Axis = "cell"
)

// Line is a part of a form about which the clerk decides at once: a table, a row, a column or a single cell.
type Line struct {
	Key    string // its place, such as "row:A14", "column:D11" or "cell:C30"
	Axis   Axis
	Table  *Table   // nil for a cell outside tables
	Texts  []string // its headings, from the outermost
	Inputs []*Input
	// Words is a digest of its headings and its table's. It is the same in the next period's form, wherever the line
	// has moved.
	Words string
}

// Name is what the template calls the line.
func (l *Line) Name() string { return strings.Join(l.Texts, " › ") }

// Key returns the key of the line on which an input lies along an axis, or "" if there is none. Rows that the communes
// name, or that are communes, are no lines.
func (in *Input) Key(axis Axis) string {
	r, t := Ref{Sheet: in.Sheet, Row: in.Row, Col: in.Col}, in.Table
	switch {
	case axis == OneCell:
	case t == nil:
		return ""
	case axis == WholeTable:
		r = t.At(0, 1)
	case axis == Column:
		r = t.At(0, in.Col)
	case t.Shape != Fixed || in.Commune != "":
		return ""
	default:
		r.Col = 1
	}
	return string(axis) + ":" + r.String()
}

// Lines returns each table followed by its columns and rows, and the cells outside tables. A cell of a table is a line
// only if alone reports that the clerk has decided about it by itself.
func (f *Form) Lines(alone func(*Line) bool) []*Line {
	var all []*Line
	byKey, seen := map[string]*Line{}, map[string]int{}
	add := func(in *Input, axis Axis, always bool) {
		key := in.Key(axis)
		if l := byKey[key]; l != nil || key == "" {
			if l != nil {
				l.Inputs = append(l.Inputs, in)
			}
			return
		}
		l := &Line{Key: key, Axis: axis, Table: in.Table, Texts: f.textsOf(in, axis), Inputs: []*Input{in}}
		words := string(axis) + " " + undated(l.Name())
		if axis == WholeTable {
			words = string(axis)
		}
		if t := in.Table; t != nil { // The form's title is compared by its Series.
			words += " " + periodWords.ReplaceAllString(Plain(strings.TrimPrefix(t.Caption, f.Title)), "") + t.RowsAre
		}
		seen[words]++
		l.Words = fmt.Sprintf("%.5x", sha256.Sum256([]byte(words+strconv.Itoa(seen[words]))))
		if always || alone(l) {
			all, byKey[key] = append(all, l), l
		}
	}
	for _, t := range f.Tables {
		for _, axis := range []Axis{WholeTable, Column, Row} {
			for _, in := range f.inputs {
				if in.Table == t {
					add(in, axis, true)
				}
			}
		}
	}
	for i, in := range slices.Concat(f.inputs, f.idle) {
		if byKey[in.Key(OneCell)] == nil {
			add(in, OneCell, in.Table == nil && i < len(f.inputs))
		}
	}
	return all
}

func (f *Form) textsOf(in *Input, axis Axis) []string {
	texts := slices.Concat([]string{in.Section}, in.Labels, in.Heads)
	switch axis {
	case WholeTable:
		texts = []string{cmp.Or(in.Table.Caption, f.Title, f.sheets[in.Sheet].name)}
	case Row:
		texts = texts[:1+len(in.Labels)]
	case Column:
		texts = slices.Clone(in.Heads)
	}
	if texts = slices.DeleteFunc(texts, func(text string) bool { return text == "" }); len(texts) == 0 {
		return []string{in.Cell()}
	}
	return texts
}

func undated(text string) string { return dated.ReplaceAllString(Plain(text), "$1") }

// Retyped returns the form with the types that the clerk chose for some of its lines, by their keys. A row's type
// leaves a column of remarks as it is.
//
// The targets in a half-filled column of a plan are no inputs, unless the clerk gives their column or cell a type. Read
// takes them for examples, and must go on doing so, because every machine reads a request's template for itself.
func (f *Form) Retyped(chosen map[string]Type) *Form {
	figures := map[string]bool{} // the columns that have more than texts
	for _, in := range f.inputs {
		figures[in.Key(Column)] = figures[in.Key(Column)] || in.Type != TypeText
	}
	marks := Values{}
	for _, in := range f.inputs {
		row, column := chosen[in.Key(Row)], chosen[in.Key(Column)]
		if !figures[in.Key(Column)] && row != NoInput &&
			remarkHead.MatchString(Plain(strings.Join(last(in.Heads), ""))) {
			row = ""
		}
		if in.goal && column == "" {
			column = NoInput
		}
		if slices.Index(types, column) > slices.Index(types, row) {
			row = column
		}
		if t := cmp.Or(row, chosen[in.Key(WholeTable)]); t != "" && in.Mark == "" {
			marks[in.Ref] = t.mark()
		}
	}
	for _, in := range slices.Concat(f.inputs, f.idle) {
		if t := chosen[in.Key(OneCell)]; t != "" {
			marks[in.Ref] = t.mark()
		}
	}
	retyped := f.clone()
	retyped.correct(marks)
	return retyped
}

// Marks returns corrections with which Read gives this form again. Every input has one, because an older program
// guesses what to count for each cell that has none.
func (f *Form) Marks() Values {
	marks := maps.Clone(f.marks)
	for _, in := range f.inputs {
		marks[in.Ref] = cmp.Or(in.Mark, string(in.Kind))
	}
	return marks
}
