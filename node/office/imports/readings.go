package imports

import (
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/numbers"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The key of a row without a number hashes its values, so a number that is now read differently gives another key. The
// readers of earlier releases aren't kept for that. A number is open to doubt in only two ways, its unit and its
// separator, and the row gets the keys of those other readings too. If a record has one, a correction is offered.

// otherScale is a unit that a column's numbers might have been taken in.
type otherScale struct {
	size   float64
	reason string // Columns with the same reason were all misread, or none of them.
}

// otherScalesOf returns the other readings of a column whose headings state no unit in the usual place.
func (c *cell) otherScalesOf(headings []string) (all []otherScale) {
	if c.scale != 0 && c.scale != 1 {
		all = append(all, otherScale{1, "the unit was overlooked"})
	}
	if size, words := units.SoundsLike(headings, c.scale); c.isMoney && size != 0 {
		all = append(all, otherScale{size, words})
	}
	return all
}

// maxReasons bounds the combinations of readings to what a row's former keys can hold.
const maxReasons = 3

// keysOfOtherReadings returns the keys that a row would have if its doubtful numbers were read the other way.
func (v *converter) keysOfOtherReadings(row sheet.Row, r Row) (keys []string) {
	if !isContentKey(r.Key) {
		return nil
	}
	var reasons []string
	isDoubtful := false
	for _, c := range v.cells {
		if c.field.Type.IsNumber() && r.Values[c.field.Name] != nil {
			from := v.gather(c, row)
			isDoubtful = isDoubtful || numbers.IsAmbiguous(from.Text) || c.wasUnconverted(from)
			for _, o := range c.others {
				if !slices.Contains(reasons, o.reason) && len(reasons) < maxReasons {
					reasons = append(reasons, o.reason)
				}
			}
		}
	}
	combinations := [][]string{nil}
	for _, reason := range reasons {
		for _, earlier := range combinations {
			combinations = append(combinations, append(slices.Clone(earlier), reason))
		}
	}
	for _, misread := range combinations {
		if isDoubtful || misread != nil {
			keys = append(keys, v.keyIfMisread(row, r, misread))
		}
	}
	return keys
}

// keyIfMisread reads each number of a row without the help of its column's others, and in the other unit where one of
// the reasons applies. It returns the row's key then, or "" if the row would have been refused.
func (v *converter) keyIfMisread(row sheet.Row, r Row, reasons []string) string {
	r.Values = maps.Clone(r.Values)
	for _, c := range v.cells {
		if !c.field.Type.IsNumber() || r.Values[c.field.Name] == nil {
			continue
		}
		other := *c
		other.typed = numbers.Column{}
		for _, o := range c.others {
			if slices.Contains(reasons, o.reason) {
				other.scale = o.size
			}
		}
		if c.wasUnconverted(v.gather(c, row)) {
			other.scale = 1
		}
		var j judged
		if r.Values[c.field.Name] = v.read(&other, row, &j); j.fate == rejected {
			return ""
		}
	}
	return v.contentKey(row, r)
}

// wasUnconverted reports whether earlier releases left a cell in the file's larger unit. They did so with an amount
// that has a sign or an apostrophe, and with an ambiguous integer.
func (c *cell) wasUnconverted(from sheet.Cell) bool {
	switch {
	case c.scale <= 1:
		return false
	case c.isMoney:
		return strings.ContainsAny(from.Text, "+-'")
	}
	return c.field.Type == schema.Integer && from.Kind == sheet.Text && hasNoUsualReading(from.Text)
}
