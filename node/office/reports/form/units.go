package form

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/text/numbers"
	"github.com/vungxa/vungxa/node/base/text/units"
)

// A column headed just "Đơn vị" may hold organisations or units of measure. The first release always read it as a part
// of the rows' names. Every machine reads a request's template for itself, so the inputs and their kinds are still
// found that way, and a unit is taken out of the name only afterwards.

// holdsUnits reports whether a column is headed "Đơn vị" and most of its texts are units of measure.
func (b *block) holdsUnits(col int, rows []int) bool {
	known, texts := 0, 0
	for _, row := range rows {
		if c := b.at(row, col); c.worded() && c.left == c.right {
			if texts++; units.IsKnown(Plain(c.text)) {
				known++
			}
		}
	}
	return b.columns[col].leaf == "don vi" && 2*known > texts
}

// isOwnUnit reports whether what follows a typed number is the cell's own unit, since "3 sào" are not 3 ha.
func (in *Input) isOwnUnit(unit string) bool {
	switch {
	case unit == "":
		return true
	case in.Kind != Number:
		return unit == "%"
	}
	if size, _ := in.ownMoneyUnit(); size != 0 && !strings.Contains(unit, "/") {
		return units.OfAmount(unit) == size
	}
	if in.Unit != "" {
		return Plain(unit) == Plain(in.Unit)
	}
	return units.IsKnown(unit) && strings.Contains(strings.ToLower(in.Name()), "("+strings.ToLower(unit)+")")
}

// overridingUnit returns the unit of an input's column if a heading above it states another, and otherwise "".
func (in *Input) overridingUnit() string {
	own, above := in.known.ownUnitOf(in.Heads), in.Heads[:max(len(in.Heads)-1, 0)]
	if own == "" || !measured.MatchString(strings.ToLower(strings.Join(above, ", "))) &&
		in.known.unitIn(strings.Join(above, ", ")).Base == "" {
		return ""
	}
	return own
}

// isIndivisible reports whether the form says that a cell holds what has no fractions, such as people or đồng.
func (in *Input) isIndivisible() bool {
	if in.whole || in.Kind != Number {
		return in.whole
	}
	if in.Type != TypeCount {
		size, isStated := in.ownMoneyUnit()
		return size == 1 && isStated
	}
	if own := in.overridingUnit(); own != "" {
		return units.IsCount(own)
	}
	if u := units.In(in.Name()); u.Base != "" {
		return units.IsCount(u.Base) && u.Size == 1 && u.Per == ""
	}
	if in.Unit != "" {
		return units.IsCount(in.Unit)
	}
	return namesCount(last(in.Labels)) || namesCount(in.Heads)
}

// namesCount reports whether one of some headings says what it counts, and none from there down may have another unit.
func namesCount(headings []string) bool {
	for _, heading := range slices.Backward(headings) {
		if strings.ContainsAny(heading, "(/") {
			break
		}
		if units.Counted(heading) != "" {
			return true
		}
	}
	return false
}

// isMeasured reports whether a cell's unit or name is that of an amount. A row's unit beats the words of its name.
func (in *Input) isMeasured() bool {
	if own := in.overridingUnit(); own != "" {
		return !units.IsCount(own)
	}
	words := in.Name() + " " + in.Unit
	if units.IsCount(in.Unit) {
		words = strings.Join(in.Heads, ", ")
	}
	money, _ := in.ownMoneyUnit()
	return money != 0 || measured.MatchString(units.WithoutMentions(strings.ToLower(words)))
}

// notationFor returns how to read a typed number such as 4,250.
func (in *Input) notationFor(typed string) numbers.Notation {
	switch {
	case !numbers.IsAmbiguous(typed):
	case in.isIndivisible():
		return numbers.Whole
	case strings.Contains(typed, ","):
	// A point groups thousands in the form's own notation, so less evidence is enough for it: the cell seems to be a
	// count, or its unit is too small to be reported in thousandths. And nobody types 20.000 for twenty.
	case in.Type == TypeCount, cmp.Or(units.In(in.Name()), units.Parse(in.Unit)).IsSmall(),
		strings.Contains(typed, ".000"):
		return numbers.Whole
	}
	return numbers.Typed
}

// rowName is what the template says about an input's row.
type rowName struct {
	section, unit string
	labels        []string
}

// setUnitApart takes the units out of the name of an input's row, which is the last of the path.
func (in *Input) setUnitApart(path []line) {
	hasUnit := func(l line) bool { return l.endsInUnit }
	own := path[len(path)-1]
	if in.Table.Shape != Fixed || len(own.labels) == 0 || !slices.ContainsFunc(path, hasUnit) {
		return
	}
	in.former = &rowName{in.Section, in.Unit, in.Labels}
	if own.endsInUnit {
		in.Unit = cmp.Or(in.Unit, own.labels[len(own.labels)-1])
	}
	path = slices.Clone(path)
	for i, l := range path {
		if l.endsInUnit {
			path[i].labels = l.labels[:len(l.labels)-1]
		}
	}
	in.Section, in.Labels = nameRow(path)
}

// takeUnitAfter gives an input the unit that stands after it in its row.
func (b *block) takeUnitAfter(in *Input) {
	c := b.at(in.Row, b.unitsAfter)
	if in.Table.Shape != Fixed || in.Unit != "" || in.Col >= b.unitsAfter || !c.worded() {
		return
	}
	in.former = cmp.Or(in.former, &rowName{in.Section, in.Unit, in.Labels})
	if in.Unit = oneLine(c.text); in.Type == TypeCount && in.isMeasured() {
		in.setType(TypeAmount)
		in.amountByUnit = true
	}
}

// WithFormerNames returns the form with its rows named as the first release named them. Requests of that time are
// filled by a guess from those names, which must not change.
func (f *Form) WithFormerNames() *Form {
	named := *f
	named.inputs = slices.Clone(f.inputs)
	for i, in := range f.inputs {
		if was := in.former; was != nil {
			in = new(*in)
			in.Section, in.Unit, in.Labels = was.section, was.unit, was.labels
			named.inputs[i] = in
		}
	}
	return &named
}

// showsWhole reports whether a cell's format hides fractions. That suggests a count, but restricts no value.
func (c *cell) showsWhole() bool {
	return c.numeric() && !c.percent() && !strings.Contains(c.format, ".")
}

// unitsAbove returns the units that the lines above a table state, the nearest first.
func (s *sheet) unitsAbove(top, left int) (all []units.Unit) {
	for row := top - 1; row > 0 && !s.at(row, left).boxed; row-- {
		var texts []string
		for _, c := range s.row(row) {
			texts = append(texts, c.text)
		}
		all = append(all, units.InLine(texts...)...)
	}
	return all
}

// proposeByUnit makes an amount of a cell that nothing shows to be a count, if its unit or its table's has fractions.
func (b *block) proposeByUnit(in *Input) {
	if in.Type != TypeCount {
		return
	}
	if b.stated == nil {
		b.stated = new(b.unitsAbove(b.top, b.left))
	}
	hasFractions := func(u units.Unit) bool { return u.Size > 1 }
	if (hasFractions(in.statedUnit()) || in.Unit == "" && slices.ContainsFunc(*b.stated, hasFractions)) &&
		!in.isIndivisible() {
		in.setType(TypeAmount)
		in.amountByUnit = true
	}
}
