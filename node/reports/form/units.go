package form

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// A column headed just "Đơn vị" may hold organisations or units of measure. The first release always read it as a part
// of the rows' names. Every machine reads a request's template for itself, so the inputs and their kinds are still
// found that way, and a unit is taken out of the name only afterwards.

// usualUnit matches units of measure as Plain writes them.
var usualUnit = lazyregexp.New(`^(?:(?:nghin|ngan|trieu|t[yi]|1 000) )?(?:%|ho so|van ban|nguoi|luot(?: nguoi)?|` +
	`ho|khau|nhan khau|vu|vu viec|viec|don|cuoc|lan|lop|buoi|ngay|gio|cai|chiec|bo|ban|con|cay|nha|diem|truong hop|` +
	`cong trinh|nhiem vu|thu tuc|co so|dong|ha|km|m|m2|m3|met|tan|ta|kg|lit)$`)

// holdsUnits reports whether a column is headed "Đơn vị" and most of its texts are units of measure.
func (b *block) holdsUnits(col int, rows []int) bool {
	units, texts := 0, 0
	for _, row := range rows {
		if c := b.at(row, col); c.worded() && c.left == c.right {
			if texts++; usualUnit.MatchString(Plain(c.text)) {
				units++
			}
		}
	}
	return b.columns[col].leaf == "don vi" && 2*units > texts
}

var numberWithUnit = lazyregexp.New(`^(\d(?:[\d., ]*\d)?) ?(\pL[\pL ]*)$`)

// withoutUnit returns the number in a text such as "2 người", if that is the cell's own unit. Any other text is
// returned as it is, since "3 sào" are not 3 ha.
func (in *Input) withoutUnit(typed string) string {
	m := numberWithUnit.FindStringSubmatch(typed)
	if m == nil || in.Kind != Number {
		return typed
	}
	// A column of money doesn't have its row's unit.
	unit, own := Plain(m[2]), cmp.Or(moneyUnit.FindString(Plain(in.Name())), Plain(in.Unit))
	inHeading := own == "" && usualUnit.MatchString(unit) &&
		strings.Contains(strings.ToLower(in.Name()), "("+strings.ToLower(m[2])+")")
	if inHeading || own != "" && (unit == own || unit+" dong" == own) {
		return m[1]
	}
	return typed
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
