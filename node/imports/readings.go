package imports

import (
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node/internal/base/numbers"
	"github.com/vungxa/vungxa/node/internal/base/units"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/sheet"
)

// The key of a row without a number hashes its values, so a number that is now read differently gives another key. The
// readers of earlier releases aren't kept for that. A number is open to doubt in only two ways, its unit and its
// separator, and the row gets the keys of those other readings too. If a record has one, a correction is offered.

// otherScale is a unit that a column's numbers might have been taken in.
type otherScale struct {
	size   float64
	reason string // Columns with the same reason were all misread, or none of them.
}

// otherScaleOf returns the other reading of a column whose headings state no unit in the usual place.
func (c *cell) otherScaleOf(headings []string) otherScale {
	if size, words := units.SoundsLike(headings, c.scale); c.isMoney && size != 0 {
		return otherScale{size, words}
	}
	if c.scale != 0 && c.scale != 1 {
		return otherScale{1, "the unit was overlooked"}
	}
	return otherScale{}
}

// maxReasons bounds the combinations of readings to what a row's former keys can hold.
const maxReasons = 3

// keysOfOtherReadings returns the keys that a row would have if its doubtful numbers were read the other way.
func (v *converter) keysOfOtherReadings(row sheet.Row, r Row) (keys []string) {
	if !isContentKey(r.Key) {
		return nil
	}
	var reasons []string
	isAmbiguous := false
	for _, c := range v.cells {
		if c.field.Type.IsNumber() && r.Values[c.field.Name] != nil {
			isAmbiguous = isAmbiguous || numbers.IsAmbiguous(v.gather(c, row).Text)
			if c.other.size != 0 && !slices.Contains(reasons, c.other.reason) && len(reasons) < maxReasons {
				reasons = append(reasons, c.other.reason)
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
		if isAmbiguous || misread != nil {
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
		if slices.Contains(reasons, c.other.reason) {
			other.scale = c.other.size
		}
		// An ambiguous number for an integer used to be left in the file's unit.
		from := v.gather(c, row)
		if c.field.Type == schema.Integer && !c.isMoney && from.Kind == sheet.Text && hasNoUsualReading(from.Text) {
			other.scale = min(other.scale, 1)
		}
		var j judged
		if r.Values[c.field.Name] = v.read(&other, row, &j); j.fate == rejected {
			return ""
		}
	}
	return v.contentKey(row, r)
}
