package fields

import (
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/records/schema"
)

// UnitOf returns the unit of a number field. The label counts only if the field declares none.
func UnitOf(f *schema.Field) units.Unit {
	u := units.Parse(f.Unit)
	if f.Unit == "" {
		u = units.In(f.Label.VI)
	}
	if f.IsMoney() {
		u.Base, u.Size = units.Dong, 1
	}
	return u
}

// yearLabel matches the label of a year, such as "Năm sinh". notYear matches a number of years, and a year's amount.
var (
	yearLabel = lazyregexp.New(`^Năm(?:$|\PL)`)
	notYear   = lazyregexp.New(`^Năm (?:\d|(?:nay|trước|ngoái|sau|công tác|kinh nghiệm|thâm niên|tuổi)(?:$|\PL))`)
)

// IsYear reports whether a field holds a calendar year, which has no separator and no sum. The label counts only if
// the field declares no unit, because older packs could say it nowhere else.
func IsYear(f *schema.Field) bool {
	if f.Type != schema.Integer || f.Unit != "" {
		return f.Type == schema.Integer && f.Unit == schema.UnitYear
	}
	return yearLabel.MatchString(f.Label.VI) && !notYear.MatchString(f.Label.VI) && UnitOf(f).Base == ""
}
