package fields

import (
	"testing"

	"github.com/vungxa/vungxa/node/records/schema"
)

func TestAFieldIsAYearByItsUnitAndOnlyWithoutOneByItsLabel(t *testing.T) {
	for _, c := range []struct {
		label, unit string
		want        bool
	}{
		{"Xây dựng", schema.UnitYear, true}, {"Năm sinh", "", true}, {"Năm", "", true}, {"Năm sử dụng", "năm", false},
		{"Năm công tác", "", false}, {"Năm 2025", "", false}, {"Năm nay", "", false}, {"Số năm", "", false},
		{"Năm đầu (đồng)", "", false}, {"Năm đầu (ha)", "", false},
	} {
		f := &schema.Field{Type: schema.Integer, Unit: c.unit}
		if f.Label.VI = c.label; IsYear(f) != c.want {
			t.Errorf("%q with the unit %q: IsYear is %t", c.label, c.unit, !c.want)
		}
	}
}
