package schema

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node"
)

// The values that say whether the office, the province or both may write a collection or a field.
const (
	FromOffice   = "office"
	FromProvince = "province"
	FromBoth     = "both" // of a field only
)

// WrittenBy reports whether a side (FromOffice or FromProvince) creates and deletes the collection's records.
func (c *Collection) WrittenBy(side string) bool { return cmp.Or(c.From, FromOffice) == side }

// FieldBy reports whether a side (FromOffice or FromProvince) may write a field.
func (c *Collection) FieldBy(f *Field, side string) bool {
	return f.From == FromBoth || cmp.Or(f.From, c.From, FromOffice) == side
}

// MayWrite returns an error if a side (FromOffice or FromProvince) writes fields that belong to the other side, or,
// with makes, creates or deletes its records. It ignores fields that the pack doesn't know.
func (c *Collection) MayWrite(side string, makes bool, values map[string]any) error {
	if makes && !c.WrittenBy(side) {
		return c.othersWrite(side)
	}
	for name := range values {
		if f, ok := c.Field(name); ok && !c.FieldBy(f, side) {
			return c.othersWrite(side)
		}
	}
	return nil
}

func (c *Collection) othersWrite(side string) error {
	if side == FromProvince {
		return node.Errorf(node.ReadOnly, "“%[1]s” do xã ghi; máy của tỉnh chỉ xem. Hãy sửa ở máy của xã.",
			"“%[2]s” is written by the commune, and the province only reads it; change it on the commune's machine", c.Label.VI, c.Label.EN)
	}
	return node.Errorf(node.Forbidden, "“%[1]s” do tỉnh ghi; xã chỉ xem và trả lời.",
		"“%[2]s” is written by the province; the office reads it and answers", c.Label.VI, c.Label.EN)
}

func (v *verifier) from(key string, c *Collection) {
	sides := []string{"", FromOffice, FromProvince}
	v.want(slices.Contains(sides, c.From), key+".from", "want %s, %s or nothing, not %q", FromOffice, FromProvince, c.From)
	for i, f := range c.Fields {
		if f != nil && f.From != FromBoth {
			v.want(slices.Contains(sides, f.From), fmt.Sprintf("%s.fields[%d].from", key, i), "want %s, %s, %s or nothing, not %q", FromOffice, FromProvince, FromBoth, f.From)
		}
	}
}
