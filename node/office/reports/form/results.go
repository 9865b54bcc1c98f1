package form

import (
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node"
)

// This file computes each commune's form by itself, and puts the sums of the results into a total.

// result is a formula's value in one form, or the sum of several.
type result struct {
	value any // nil, a float64 or a string
	gap   gap
}

func (r result) plus(other result) result {
	if n, is := other.value.(float64); is {
		sum, _ := r.value.(float64)
		r.value = add(sum, n)
	}
	return result{r.value, max(r.gap, other.gap)}
}

// missing stands for a formula's result that isn't known.
func (n nature) missing() result {
	if n.has(signed) {
		return result{0.0, eitherWay}
	}
	return result{0.0, atLeast}
}

// forms returns the parts that were each filled in by itself: those of a merged commune's offices, or else p.
func (p *Part) forms() []*Part {
	if p.offices == nil {
		return []*Part{p}
	}
	return p.offices
}

// inTemplate returns the template's cell of which a cell in an added row is a copy.
func (r Ref) inTemplate() Ref { return Ref{Sheet: r.Sheet, Row: r.Row, Col: r.Col} }

// compute returns the results of the formulas in one office's form, without the totals that it has typed into lists.
func (s *rules) compute(p *Part) map[Ref]result {
	values := maps.Clone(p.Values)
	maps.DeleteFunc(values, func(r Ref, _ string) bool { return s.form.tableAt(r).Grows() })
	for _, t := range s.form.Tables {
		if t.Grows() {
			rows, _ := s.form.withoutOwnTotals(t, p.Values)
			for _, in := range slices.Concat(rows...) {
				values[in.Ref] = p.Values[in.Ref]
			}
		}
	}
	b := s.form.bookWithoutFile(values)
	b.parsed = s.empty.parsed
	maps.Copy(b.gaps, s.blanks(values))
	maps.Copy(b.gaps, p.gaps)
	b.name(p.Commune, p.At)
	b.fill()
	b.AddUndivided(p.Undivided)
	results, c := make(map[Ref]result, len(b.formulas)), newCalculator(b)
	for r := range b.formulas {
		results[r] = result{b.shown[r], b.gaps[r]}
		if n := s.natures[r.inTemplate()]; n.rule.added() && b.shown[r] == nil && (b.left[r] || c.readsNumber(r)) {
			results[r] = n.missing()
		}
	}
	return results
}

// readsNumber reports whether a formula reads an answered number other than 0, or a result that has failed. Otherwise
// its own failure only means that its row was left empty.
func (c *calculator) readsNumber(at Ref) (reads bool) {
	rewrite(c.formulas[at], func(u *span) {
		cells, ok := c.cells(*u, at)
		reads = reads || !ok || slices.ContainsFunc(cells, func(r Ref) bool {
			n, _ := c.shown[r].(float64)
			return n != 0 || c.gaps[r] != complete || c.formulas[r] != "" && c.shown[r] == nil
		})
	})
	return reads
}

// adder adds up the results of some parts. It computes a part's form when a result of it is first needed.
type adder struct {
	*rules
	parts    []Part
	ofSums   bool             // the parts are provinces
	origins  map[Ref][]origin // of each row of a total's lists, by its cell in column 0
	computed map[*Part]map[Ref]result
}

// origin is a row of an office's list.
type origin struct {
	part *Part
	row  int
}

func (s *rules) adder(parts []Part, ofSums bool) *adder {
	return &adder{s, parts, ofSums, map[Ref][]origin{}, map[*Part]map[Ref]result{}}
}

func (a *adder) resultIn(p *Part, r Ref) result {
	if p.results != nil {
		return p.results[r]
	}
	if a.computed[p] == nil {
		a.computed[p] = a.compute(p)
	}
	return a.computed[p][r]
}

// resultOf returns a formula's result in the i-th part. A merged commune has one only if it can be added up.
func (a *adder) resultOf(i int, r Ref) (sum result) {
	forms := a.parts[i].forms()
	if len(forms) == 1 {
		return a.resultIn(forms[0], r)
	}
	for _, p := range forms {
		if a.natures[r].rule.added() {
			sum = sum.plus(a.resultIn(p, r))
		}
	}
	return sum
}

func (a *adder) sum(r Ref) result {
	sum := result{value: 0.0}
	for i := range a.parts {
		sum = sum.plus(a.resultOf(i, r))
	}
	return sum
}

// hasOwnRows reports whether no two offices have filled in the same cell of a table whose rows are communes. The total
// then has all their values side by side, and any formula over them holds.
func (a *adder) hasOwnRows() bool {
	return !slices.ContainsFunc(a.form.inputs, func(in *Input) bool {
		answers := 0
		for i := 0; i < len(a.parts) && in.Commune != ""; i++ {
			for _, p := range a.parts[i].forms() {
				if n, _ := in.knownPart(p.Values[in.Ref]); n != 0 {
					answers++
				}
			}
		}
		return answers > 1
	})
}

// replaceFormulas takes the formulas out of a total that would be wrong if they were computed from its sums. It
// returns those outside lists, for which the sheet of details shows each part's result.
func (a *adder) replaceFormulas(b *Book) (replaced []Ref) {
	ownRows := a.hasOwnRows()
	for _, r := range slices.SortedFunc(maps.Keys(b.formulas), Ref.compare) {
		switch n, t := a.natures[r.inTemplate()], a.form.stackAt(r); {
		case n.rule.fixed():
		case len(a.parts) == 0:
			b.replace(r, result{})
		case t != nil:
			a.replaceInRow(b, t, r, n)
		case n.rule == linear || n.rule == ratio || ownRows && !n.has(shared):
		case n.rule == byResult:
			b.replace(r, a.sum(r))
			replaced = append(replaced, r)
		default:
			a.leaveOut(b, r, n)
			replaced = append(replaced, r)
		}
	}
	return replaced
}

// replaceInRow is like replaceFormulas for a cell of a list, whose row stands for one or more rows of one commune.
func (a *adder) replaceInRow(b *Book, t *Table, r Ref, n nature) {
	origins := a.origins[t.At(t.Index(r), 0)]
	isCopy := len(origins) == 1 && !a.ofSums
	switch {
	case n.rule == ratio && !n.has(beyondTable):
	case b.totalRow[r] && n.rule.added():
		b.formulas[r] = b.sumOf(t, r.Col, b.rowOf(t.Sheet, t.Last)+r.Extra-1)
	case b.totalRow[r]:
		a.leaveOut(b, r, n)
	case !n.has(beyondRow) && (n.rule == linear || isCopy || len(origins) == 0):
	case len(origins) == 0:
		b.replace(r, result{gap: gapIf(a.ofSums)})
	case n.rule.added() || isCopy && !n.has(opaque):
		sum := a.resultIn(origins[0].part, t.At(origins[0].row, r.Col))
		for _, o := range origins[1:] {
			sum = sum.plus(a.resultIn(o.part, t.At(o.row, r.Col)))
		}
		b.replace(r, sum)
	default:
		a.leaveOut(b, r, n)
	}
}

// replace puts a value in a formula's place.
func (b *Book) replace(r Ref, with result) {
	delete(b.formulas, r)
	b.set(r, with.value)
	b.gaps[r] = with.gap
}

// Why a formula has no total.
var (
	whyOpaque = node.Text{
		VI: "Công thức chỉ Excel tính được, nên không có kết quả của từng nơi để cộng",
		EN: "Only Excel computes the formula, so there are no results to add up",
	}
	whyOfUnadded = node.Text{
		VI: "Công thức dùng ô không được cộng, hoặc đã được chọn không cộng",
		EN: "The formula uses a cell that isn't added up, or its sum is switched off",
	}
	whyNeither = node.Text{
		VI: "Kết quả không phải số cộng được, cũng không phải tỷ số của các ô được cộng",
		EN: "The result is neither an amount nor a ratio of cells that are added up",
	}
)

func (n nature) whyNoTotal() node.Text {
	switch {
	case n.has(opaque):
		return whyOpaque
	case n.has(ofUnadded):
		return whyOfUnadded
	}
	return whyNeither
}

func (a *adder) leaveOut(b *Book, r Ref, n nature) {
	b.replace(r, result{})
	if in := a.describe(r.inTemplate()); !in.Hidden {
		b.withoutTotal = append(b.withoutTotal, Finding{r, in.Name(), n.whyNoTotal()})
	}
}

// WithoutTotal returns the formulas for which a total shows nothing, each with the reason.
func (b *Book) WithoutTotal() []Finding { return b.withoutTotal }

// addReasons adds a sheet that says why formulas have no total, if there are any.
func (b *Book) addReasons() {
	rows := [][]string{{"Ô", "Chỉ tiêu", "Vì sao không có số tổng hợp"}}
	for _, found := range b.withoutTotal {
		sheet, cell := b.place(found.Ref)
		rows = append(rows, []string{sheet + "!" + cell, found.Name, found.Says.VI})
	}
	if len(rows) > 1 {
		b.AddSheet("Không cộng", rows)
	}
}
