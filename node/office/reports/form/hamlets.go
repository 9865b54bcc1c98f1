package form

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/units"
)

// This file words the question that asks the hamlets for a cell, and converts their numbers to the cell's unit.

// unitOf returns the unit of an input's numbers, and its name if the form writes it beside the input.
func (f *Form) unitOf(in *Input) (unit units.Unit, name string) {
	name = cmp.Or(in.overridingUnit(), strings.Trim(in.Unit, "()"))
	for _, heading := range slices.Backward(slices.Concat(last(in.Labels), in.Heads)) {
		_, own := cutUnit(heading)
		name = cmp.Or(name, own)
	}
	unit = in.statedUnit()
	if money, _ := in.ownMoneyUnit(); unit.Base == "" && money > 0 {
		return units.Unit{Base: units.Dong, Size: float64(f.MoneyUnit(in))}, name
	}
	if t := in.Table; unit.Base == "" && name == "" && t != nil && in.Kind == Number && !in.isIndivisible() {
		if above := f.sheets[in.Sheet].unitsAbove(t.top, t.left); len(above) > 0 {
			unit = above[0]
		}
	}
	return unit, name
}

var trailingUnit = lazyregexp.New(`\s*(?:\(([^()]+)\)|, ([^,()]+))$`)

// cutUnit takes the unit off the end of a heading.
func cutUnit(heading string) (words, unit string) {
	if m := trailingUnit.FindStringSubmatch(heading); m != nil {
		if unit = m[1] + m[2]; units.Parse(unit).Base != "" || m[1] != "" && (units.IsKnown(unit) || unit == "%") {
			return strings.TrimSuffix(heading, m[0]), unit
		}
	}
	return heading, ""
}

// Question proposes the words and the unit in which hamlets are asked for an input, or for its whole column. Money and
// animals are asked for one by one, because a hamlet doesn't count in thousands.
func (f *Form) Question(in *Input, ofColumn bool) (label, unitName string) {
	unit, unitName := f.unitOf(in)
	headings := slices.Clone(in.Heads)
	if !ofColumn {
		headings = slices.Concat(in.Labels, in.Heads)
	}
	for i, heading := range headings {
		if words, own := cutUnit(heading); own == unitName {
			headings[i] = words
		}
	}
	if telling := slices.DeleteFunc(slices.Clone(headings), saysOnlyNumber); len(telling) > 0 {
		headings = telling
	}
	label = strings.Join(headings, ", ")
	isMultiple := unit.Per == "" && (unit.Base == units.Dong || units.IsCount(unit.Base))
	if (isMultiple || unitName == "") && units.In(label).Base == "" {
		unitName = cmp.Or(baseName(unit), unitName)
	}
	return cmp.Or(label, in.Cell()), unitName
}

func saysOnlyNumber(heading string) bool {
	return slices.Contains([]string{"so luong", "so lieu", "ket qua", "gia tri"}, Plain(heading))
}

func baseName(u units.Unit) string {
	if u.Base == units.Dong {
		return "đồng"
	}
	return u.Base
}

// AddsUp reports whether the hamlets' numbers for an input can be added. A share can't, whatever its type says.
func (in *Input) AddsUp() bool {
	isShare := func(heading string) bool { return strings.Contains(heading, "(%)") }
	headings := slices.Concat(last(in.Labels), in.Heads)
	return in.Kind == Number && in.Unit != "%" && !slices.ContainsFunc(headings, isShare)
}

// Factor converts a number that was asked for in some unit to an input's unit. It is 0 if the units don't convert.
func (f *Form) Factor(in *Input, asked string) float64 {
	own, name := f.unitOf(in)
	if asked == "" || name == "" && own.Base == "" || strings.EqualFold(asked, name) {
		return 1
	}
	return units.Parse(asked).To(own)
}

// SumValue writes a sum as an input's value. A cell for whole numbers rounds it, and downwards if it lacks a part.
func (in *Input) SumValue(sum float64, lacksPart bool) string {
	switch sum = significant(sum); {
	case in.whole && lacksPart:
		sum = math.Floor(sum)
	case in.whole:
		sum = math.Round(sum)
	}
	switch {
	case !lacksPart:
		return FormatNumber(sum)
	case sum == 0:
		return StillCounting
	}
	return atLeast.mark(FormatNumber(sum))
}

// NamesTotal reports whether a row's name is that of a total.
func NamesTotal(name string) bool { return ownTotalName.MatchString(name) }
