package reports

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/outlier"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// This file questions numbers that are far from the usual ones. Nothing is refused. A disaster's numbers are never
// compared, since they do leap, and do differ between communes.

// leastPeers is how many communes must have a number in a cell before one is compared with the others.
const leastPeers = 5

// numberIn returns the number that was answered in a cell, and whether there is one.
func numberIn(in *form.Input, value string) (float64, bool) {
	n, isNumber := form.ParseNumber(value)
	return n, isNumber && in.Kind == form.Number && value != "" && value != in.Preset
}

// farFromLast returns a question about a value that is far from the last period's, or nil.
func farFromLast(in *form.Input, value, last string) *ReportText {
	now, hasNow := numberIn(in, value)
	before, hasBefore := numberIn(in, last)
	if !hasNow || !hasBefore || !outlier.Of(before).Excludes(now) {
		return nil
	}
	return new(ReportText(node.Textf("%s khác xa số kỳ trước (%s); hãy xem lại chữ số và đơn vị tính",
		"%s is far from the last period's %s; check its digits and its unit", value, last)))
}

// leastDong is the least number that is taken for đồng in a column of millions, where it would be 500 billion.
const leastDong = 500_000

// typedInDong returns a question about a sum that seems to be in đồng where millions or billions are asked for, or nil.
func typedInDong(f *form.Form, in *form.Input, value string) *ReportText {
	n, ok := numberIn(in, value)
	if !ok || n < leastDong {
		return nil
	}
	unit := f.MoneyUnit(in)
	name, ok := units.NameOfMultiple(unit)
	if !ok || unit < 1e6 {
		return nil
	}
	meant := form.FormatNumber(n / float64(unit))
	return &ReportText{
		VI: fmt.Sprintf("ô này tính bằng %s đồng; nếu là %s đồng thì cần ghi %s", name.VI, value, meant),
		EN: fmt.Sprintf("this cell is in %s of đồng; for %s đồng it should be %s", name.EN, value, meant),
	}
}

// outliers returns the questions about the numbers that an officer has typed into her draft.
func (w *filling) outliers() (found []ReportFinding) {
	for _, in := range w.inputs {
		c := w.cells[in.Ref]
		says := cmp.Or(typedInDong(w.form, in, c.Value), doubtfulFraction(in, c.Value))
		if says == nil && !w.disaster {
			says = farFromLast(in, c.Value, c.Last)
		}
		if says != nil && (c.Origin == fromOfficer || w.disaster) {
			found = append(found, ReportFinding{in.Ref.String(), in.Name(), *says})
		}
	}
	return found
}

// outliers returns the communes' numbers that are far from their own last ones, or from the other communes'. parts has
// the answers by commune.
func (d *Desk) outliers(
	ctx context.Context, r *report, f *form.Form, parts map[string]form.Part,
) (found []ReportFinding, err error) {
	var last map[string]form.Values
	var peers map[form.Ref]outlier.Usual
	if !r.disaster {
		if last, err = d.lastValues(ctx, r, f, parts); err != nil {
			return nil, err
		}
		peers = usualByCell(f, parts)
	}
	for _, code := range slices.Sorted(maps.Keys(parts)) {
		p := parts[code]
		for _, in := range f.Inputs(p.Values) {
			value, usual := p.Values[in.Ref], peers[in.Ref]
			says := cmp.Or(typedInDong(f, in, value), doubtfulFraction(in, value),
				farFromLast(in, value, last[code][in.Ref]))
			if n, ok := numberIn(in, value); says == nil && ok && n > 0 && usual.Excludes(n) {
				says = new(ReportText(node.Textf("%s khác xa các xã khác (thường khoảng %s)",
					"%s is far from the other communes' (usually about %s)", value, form.FormatNumber(usual.Median))))
			}
			if says == nil {
				continue
			}
			finding := ReportFinding{Name: p.Commune + ", " + in.Name(), Says: *says}
			if in.Table == nil || in.Table.Shape == form.Fixed { // Other tables have different rows in the total.
				finding.Ref = in.Ref.String()
			}
			found = append(found, finding)
		}
	}
	return found, nil
}

// usualByCell describes the communes' numbers in each cell that means the same for all of them.
func usualByCell(f *form.Form, parts map[string]form.Part) map[form.Ref]outlier.Usual {
	byCell := map[form.Ref]outlier.Usual{}
	for _, in := range f.Inputs(nil) {
		var numbers []float64
		for _, p := range parts {
			if n, ok := numberIn(in, p.Values[in.Ref]); ok {
				numbers = append(numbers, n)
			}
		}
		if usual := outlier.Of(numbers...); usual.Count >= leastPeers && !in.Table.Grows() {
			byCell[in.Ref] = usual
		}
	}
	return byCell
}

// lastValues returns each commune's answer to the report's predecessor, moved to the cells of this report's form.
func (d *Desk) lastValues(
	ctx context.Context, r *report, f *form.Form, parts map[string]form.Part,
) (map[string]form.Values, error) {
	var communes []crdt.Scope
	for code := range parts {
		communes = append(communes, downlink.ScopeOf(code))
	}
	all, err := d.predecessors(r, communes...)
	if err != nil {
		return nil, err
	}
	last := map[string]form.Values{}
	for code, now := range parts {
		scope := downlink.ScopeOf(code)
		earlier := r.predecessor(all, scope)
		if earlier == nil {
			continue
		}
		key := fmt.Sprint(r.parts[scope].answers, earlier.parts[scope].answers)
		last[code], err = cached(&d.kept, "last "+code, key, func() (form.Values, error) {
			book, err := d.answeredBook(ctx, earlier, earlier.parts[scope])
			if err != nil {
				return nil, err
			}
			return f.Carry(book, now.Values), nil
		})
		if err != nil && node.CodeOf(err) != node.Invalid { // An unreadable answer counts as missing, as in its total.
			return nil, err
		}
	}
	return last, nil
}
