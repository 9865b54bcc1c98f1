package form

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// This file decides how a total gets each formula's value. It reads only the template and the kinds of its inputs, so
// that a province and the centre decide alike.

// rule says how the total of a cell, or of a part of a formula, follows from the communes' forms.
type rule int

const (
	neutral  rule = iota // an empty cell, a printed text or 0
	constant             // the same number in every commune's form
	linear               // computing it from the sums gives the sum of the communes' results
	byResult             // the communes' results are added up
	ratio                // it is computed again from the sums
	sumsTest             // a comparison of sums, which may guard a ratio but has no total
	ownTest              // any other comparison
	unadded              // it means something only in one commune's form
)

// trait is a set of facts that a formula inherits from its parts.
type trait int

const (
	shared      trait = 1 << iota // it reads an input that all communes fill in
	private                       // it reads a list or a single commune's row, which never leave the province
	signed                        // it subtracts, so a result that is missing may be negative
	opaque                        // only a spreadsheet computes it
	ofUnadded                     // it reads a value that isn't added up
	divided                       // it divides by a constant
	mayBeRate                     // arithmetic can't tell whether it is an amount or a price
	beyondRow                     // it reads an answer outside its own row
	beyondTable                   // it reads one that isn't its list's total either
)

// nature is all that is known of a formula without any answer.
type nature struct {
	rule   rule
	traits trait
}

func (n nature) has(t trait) bool { return n.traits&t != 0 }
func (r rule) fixed() bool        { return r <= constant }
func (r rule) added() bool        { return r == linear || r == byResult }

// fromSums reports whether a value can be computed in a form that has only the sums.
func (r rule) fromSums() bool { return r <= linear || r == ratio || r == sumsTest }

// asNumber returns the rule of an operand in arithmetic, where a comparison is 1 or 0.
func (r rule) asNumber() rule {
	if r == sumsTest || r == ownTest {
		return byResult
	}
	return r
}

// rules has the nature of each of a form's formulas.
type rules struct {
	form      *Form
	formulas  []Ref // in reading order
	natures   map[Ref]nature
	described map[Ref]*Input    // the inputs, and the formulas in tables
	read      map[Ref]bool      // the inputs that a formula reads
	empty     *calculator       // of the form without answers
	groups    func() [][]*Input // see ratioGroups
}

func (f *Form) rules() *rules {
	s := &rules{form: f, natures: map[Ref]nature{}, described: map[Ref]*Input{}, read: map[Ref]bool{}}
	s.empty = newCalculator(f.bookWithoutFile(nil))
	for _, in := range slices.Concat(f.sums, f.inputs) {
		s.described[in.Ref] = in
	}
	s.formulas = slices.SortedFunc(maps.Keys(s.empty.formulas), Ref.compare)
	for _, r := range s.formulas {
		s.ofFormula(r)
	}
	s.groups = sync.OnceValue(s.ratioGroups)
	return s
}

// describe returns the headings of a formula's cell. One outside a table's rows is named by the words before it.
func (s *rules) describe(r Ref) *Input {
	if in := s.described[r]; in != nil {
		return in
	}
	sheet := s.form.sheets[r.Sheet]
	in := &Input{Ref: r, Labels: []string{r.Cell()}}
	in.Hidden = sheet.hidden || sheet.hiddenRow[r.Row] || sheet.hiddenCol[r.Col]
	for _, c := range sheet.row(r.Row) {
		if c.left < r.Col && c.worded() {
			in.Labels = []string{strings.TrimSuffix(oneLine(c.text), ":")}
		}
	}
	for _, t := range s.form.Tables {
		if above := s.described[t.At(0, r.Col)]; above != nil && t.Sheet == r.Sheet && t.total == r.Row {
			in.Table, in.Heads = t, above.Heads
		}
	}
	s.described[r] = in
	return in
}

var (
	timesHundred = lazyregexp.New(`\* *100\b|\b100 *\*`)
	shareName    = lazyregexp.New(`(^|\D )%|\bt[yi] (le|trong)\b`)
	callOrTruth  = lazyregexp.New(`[\w.]+\(|TRUE|FALSE`)
	indirect     = lazyregexp.New(`\[|INDIRECT\(|OFFSET\(`)
	tableTotal   = lazyregexp.New(`^=?(SUM\(|SUBTOTAL\((10)?9,)[^\[(),]*\[[^\[\]]+\]\)$`) // of "Format as Table"
	nameOrRows   = lazyregexp.New(`[\pL:]`)
)

func (s *rules) ofFormula(r Ref) nature {
	if n, known := s.natures[r]; known {
		return n
	}
	s.natures[r] = nature{unadded, shared | opaque} // which is what a circle of formulas gets
	formula, c, in := s.empty.formulas[r], s.form.cell(r), s.describe(r)
	var n nature
	if e := s.empty.expression(r); e != nil {
		n = s.of(e, r)
	} else {
		n = s.ofOpaque(formula, r)
	}
	switch {
	case in.Table != nil && r.Col == in.Table.serial:
		n = nature{rule: constant}
	case !n.rule.added():
	case n.has(opaque):
		n.rule = unadded
	case s.form.isSwitchedOff(in):
		n = nature{unadded, n.traits | shared | ofUnadded}
	case n.has(mayBeRate) && (in.Kind == Rate || in.looksLikeRate()):
		n.rule = unadded
	case n.has(divided) &&
		(c.percent() || timesHundred.MatchString(formula) || shareName.MatchString(Plain(in.Name()+" "+in.Unit))):
		n.rule = unadded // a percentage of a printed target, which may be each commune's or the province's
	}
	s.natures[r] = n
	return n
}

// ofOpaque returns the nature of a formula that isn't computed here. It is constant if it surely reads no answer.
func (s *rules) ofOpaque(formula string, at Ref) nature {
	if t := s.describe(at).Table; t != nil && tableTotal.MatchString(formula) {
		return s.ofRange(span{area: area{t.First, at.Col, min(t.Last, at.Row-1), at.Col}, ranged: true}, at)
	}
	n := nature{rule: constant}
	rewrite(formula, func(u *span) { n = sumOf(n, s.ofRange(*u, at)) })
	rest := callOrTruth.ReplaceAllString(reference.ReplaceAllString(formula, ""), "")
	if strings.Contains(formula, "[#This Row]") {
		n = nature{unadded, n.traits | shared}
	} else if nameOrRows.MatchString(rest) || indirect.MatchString(formula) {
		n = nature{unadded, n.traits | shared | beyondRow}
	}
	if !n.rule.fixed() {
		n = nature{unadded, n.traits | opaque}
	}
	return n
}

// ofCell returns the nature of a cell for a formula that reads it.
func (s *rules) ofCell(r Ref) nature {
	if _, isFormula := s.empty.formulas[r]; isFormula {
		n := s.ofFormula(r)
		if n.traits &^= divided | mayBeRate; n.rule.added() {
			n = nature{linear, n.traits &^ (beyondRow | beyondTable)} // The total has its sum, as it has an input's.
		}
		return n
	}
	in := s.described[r]
	if in == nil {
		if n, _ := s.empty.stored(r).(float64); n != 0 {
			return nature{rule: constant}
		}
		return nature{}
	}
	s.read[r] = true
	n := nature{rule: linear}
	if in.Kind != Number {
		n = nature{unadded, ofUnadded}
	}
	if in.Commune == "" || s.form.isSwitchedOff(in) {
		n.traits |= shared
	}
	if in.isPrivate() {
		n.traits |= private
	}
	return n
}

// stackAt returns the table that has a cell in its rows, if a total puts other rows in their place.
func (f *Form) stackAt(r Ref) *Table {
	if t := f.tableAt(r); t != nil && t.Shape != Fixed {
		return t
	}
	return nil
}

// ofRange returns the nature of the sum of a range, or of one cell, in the formula at at.
func (s *rules) ofRange(u span, at Ref) (sum nature) {
	cells, ok := s.empty.cells(u, at)
	if !ok {
		return nature{unadded, shared | opaque}
	}
	own, texts := s.form.stackAt(at), false
	for _, r := range cells {
		n := s.ofCell(r)
		if !n.rule.fixed() && (r.Sheet != at.Sheet || r.Row != at.Row) {
			t := s.form.stackAt(r)
			allRows := t != nil && u.ranged && u.top <= t.First && u.bottom >= t.Last
			n.traits = n.traits&^beyondTable | beyondRow
			if own == nil || r.Sheet != at.Sheet || r.Row != own.total && !(t == own && allRows) {
				n.traits |= beyondTable
			}
			// In the total, that place has another commune's row, or the range takes in an added row of sums.
			if moves := t != nil && (!allRows || t.total == 0 && u.bottom > t.Last); moves && n.rule == linear {
				n.rule = byResult
			} else if moves {
				n.rule = unadded
			}
		}
		if len(cells) == 1 {
			return n
		}
		if in := s.described[r]; s.read[r] && in.Kind == Text {
			n.rule, texts = neutral, true
		}
		sum = sumOf(sum, n)
	}
	if texts && sum.rule.fixed() {
		sum.rule = unadded
	}
	return sum
}

func (s *rules) of(e *expression, at Ref) nature {
	s.empty.depth++
	defer func() { s.empty.depth-- }()
	if s.empty.depth > maxDepth {
		return nature{unadded, shared | opaque}
	}
	if u, isReference := e.value.(span); isReference {
		return s.ofRange(u, at)
	}
	if n, _ := e.value.(float64); n != 0 || e.op == "ROW" {
		return nature{rule: constant}
	}
	var all nature
	args := make([]nature, len(e.args))
	for i, arg := range e.args {
		args[i] = s.of(arg, at)
		all = nature{max(all.rule, args[i].rule, constant), all.traits | args[i].traits}
	}
	if all.rule.fixed() {
		return all
	}
	n := s.ofOperation(e, args, at)
	return nature{n.rule, n.traits | all.traits}
}

// ofOperation returns the nature of an operator's or a function's result, if an argument depends on the answers.
func (s *rules) ofOperation(e *expression, args []nature, at Ref) nature {
	switch e.op {
	case "+", "SUM", "N":
		return sumOf(args...)
	case "-":
		return nature{sumOf(args...).rule, signed}
	case "SUBTOTAL":
		if e.args[0].value != 9.0 && e.args[0].value != 109.0 {
			return nature{unadded, opaque}
		}
		return sumOf(args[1:]...)
	case "*", "SUMPRODUCT":
		return productOf(args)
	case "/":
		// A divisor such as 1-margin or 1+tax has no unit, so an amount stays one.
		if by := e.args[1]; args[0].rule.added() && args[1].rule == unadded && (by.op == "+" || by.op == "-") &&
			by.args[0].value == 1.0 {
			return nature{byResult, mayBeRate}
		}
		return quotientOf(args[0].rule.asNumber(), args[1].rule.asNumber())
	case "ROUND", "ROUNDUP", "ROUNDDOWN", "INT", "ABS", "^", "IFERROR", "VALUE":
		return nonlinear(args...)
	case "AVERAGE", "MIN", "MAX":
		return s.ofStatistic(e, args, at)
	case "COUNT", "COUNTA", "COUNTBLANK", "COUNTIF", "COUNTIFS":
		return nature{rule: byResult}
	case "SUMIF":
		return selectionOf(args[len(args)/3*2], args[:2])
	case "SUMIFS":
		return selectionOf(args[0], args[1:])
	case "IF":
		return selectionOf(nonlinear(args[1:]...), args[:1])
	case "=", "<>", "<", ">", "<=", ">=", "AND", "OR", "NOT", "ISERROR", "ISNUMBER", "ISBLANK":
		if slices.ContainsFunc(args, func(n nature) bool { return !n.rule.fromSums() }) {
			return nature{rule: ownTest}
		}
		return nature{rule: sumsTest}
	}
	return nature{rule: unadded} // a text, a date, or a value that was looked up
}

func sumOf(terms ...nature) (sum nature) {
	for _, n := range terms {
		low, high := min(sum.rule, n.rule.asNumber()), max(sum.rule, n.rule.asNumber())
		switch sum = (nature{high, sum.traits | n.traits}); {
		case low == constant && high == linear:
			sum.rule = byResult // Every commune's form has the constant.
		case low.added() && high == ratio:
			sum.rule = unadded
		}
	}
	return sum
}

// nonlinear returns the nature of a function that keeps its arguments' unit, such as a rounding.
func nonlinear(args ...nature) nature {
	n := sumOf(args...)
	if n.rule == linear {
		n.rule = byResult
	}
	return n
}

func productOf(factors []nature) nature {
	product := nature{rule: constant}
	for _, n := range factors {
		low, high := min(product.rule, n.rule.asNumber()), max(product.rule, n.rule.asNumber())
		switch product.rule = high; {
		case low.added():
			product.rule = byResult
		case low == unadded: // a length times a width, or a wage times its coefficient
			product = nature{byResult, mayBeRate}
		}
	}
	return product
}

func quotientOf(over, under rule) nature {
	switch {
	case under.fixed():
		return nature{over, divided}
	case over == linear && under == linear, under == ratio && (over == ratio || over.fixed()):
		return nature{rule: ratio}
	}
	return nature{rule: unadded}
}

// selectionOf returns the nature of a value that counts only under some conditions.
func selectionOf(value nature, conditions []nature) nature {
	switch {
	case !slices.ContainsFunc(conditions, func(n nature) bool { return !n.rule.fixed() }):
		return value
	case value.rule == constant:
		return nature{byResult, mayBeRate}
	case value.rule.added():
		return nature{rule: byResult}
	case value.rule == ratio && !slices.ContainsFunc(conditions, func(n nature) bool { return !n.rule.fromSums() }):
		return value
	}
	return nature{rule: unadded}
}

// ofStatistic returns the nature of an AVERAGE, a MIN or a MAX. Between single values, the last two limit an amount.
// The largest of a range is no amount, and neither is the average of rows whose number differs between communes.
func (s *rules) ofStatistic(e *expression, args []nature, at Ref) nature {
	for _, arg := range e.args {
		u, _ := arg.value.(span)
		sheet := s.form.sheetNamed(cmp.Or(u.sheet, s.form.sheets[at.Sheet].name))
		t := s.form.stackAt(Ref{Sheet: sheet, Row: u.top})
		switch overRows := t != nil && (u.top != at.Row || u.bottom != at.Row); {
		case !u.ranged:
		case overRows && t.Shape == List && len(args) == 1 && args[0].rule == linear:
			return nature{rule: ratio} // The total has all the rows.
		case overRows || e.op != "AVERAGE":
			return nature{rule: unadded}
		}
	}
	return nonlinear(args...)
}
