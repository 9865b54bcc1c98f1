package form

import (
	"fmt"
	"strings"
	"testing"
)

func TestMoneyUnitFollowsTheHeading(t *testing.T) {
	for heading, want := range map[string]int64{
		"Số tiền":                        1,
		"Số tiền (đồng)":                 1,
		"Số tiền (trăm nghìn đồng)":      1e5,
		"Xây trạm (triệu đồng)":          1e6,
		"Giải ngân (tỷ đồng)":            1e9,
		"Vốn (nghìn tỷ đồng)":            1e12,
		"Vốn nghìn tỷ đồng, Năm 2026":    1e12,
		"Đơn vị tính: Trăm nghìn đồng.":  1e5,
		"Dự án trên 2 nghìn tỷ đồng":     1,
		"Dư nợ khoản trên 50 triệu đồng": 1,

		"ĐVT: triệu đồng (làm tròn đến trăm nghìn đồng)": 1e6,
		"ĐVT: tr.đ (làm tròn đến trăm nghìn đồng)":       1e6,
	} {
		if got := new(Form).MoneyUnit(&Input{Heads: []string{heading}}); got != want {
			t.Errorf("%q: got %d, want %d", heading, got, want)
		}
	}
}

func TestAColumnsOwnUnitWinsOverTheOneAbove(t *testing.T) {
	for _, c := range []struct {
		heading string
		want    Type
		unit    int64
	}{
		{"Thực hiện", TypeAmount, 1e6}, {"Dân góp 30%", TypeAmount, 1e6}, {"Dân góp (nghìn đồng)", TypeAmount, 1e3},
		{"% thực hiện", TypeRate, 1}, {"Đạt % KH", TypeRate, 1}, {"Tỷ lệ", TypeRate, 1},
		{"Phần trăm", TypeRate, 1}, {"Phần trăm thực hiện", TypeRate, 1}, {"Dân góp 30 phần trăm", TypeAmount, 1e6},
		{"Số hộ", TypeCount, 1}, {"Cấp phát (lượt)", TypeCount, 1}, {"Diện tích (ha)", TypeAmount, 1},
	} {
		for _, top := range []string{"!Việc|Kinh phí (triệu đồng)|<", "ĐVT: triệu đồng||\n!Việc|Kinh phí|<"} {
			f := must(Read(drawn(top+"\n!^|Kế hoạch|"+c.heading+"\n|Đường||\n|Cầu||"), nil)).Proposed()
			in := f.Inputs(nil)[1]
			if unit := f.MoneyUnit(in); in.Type != c.want || unit != c.unit {
				t.Errorf("%q under %q: %s in %d đồng, want %s in %d", c.heading, top, in.Type, unit, c.want, c.unit)
			}
		}
	}
}

// gridOfCounts returns a template of 40 rows, in which all labels and all headings differ.
func gridOfCounts(columns int) []byte {
	drawing := "!Chỉ tiêu"
	for col := range columns {
		drawing += fmt.Sprint("|Kết quả đợt ", col+1)
	}
	for row := range 40 {
		drawing += fmt.Sprint("\n|Số hộ được hỗ trợ nhà ở tại thôn ", row+1, strings.Repeat("|", columns))
	}
	return drawn(drawing)
}

func TestAFurtherCellDoesNotReadItsLabelsAgain(t *testing.T) {
	allocations := func(columns int) float64 {
		content := gridOfCounts(columns)
		return testing.AllocsPerRun(1, func() { must(Read(content, nil)) })
	}
	if perCell := (allocations(12) - allocations(2)) / 400; perCell > 210 {
		t.Errorf("a further cell takes %.0f allocations, want at most 210", perCell)
	}
}

func BenchmarkReadGrid(b *testing.B) {
	content := gridOfCounts(20)
	for b.Loop() {
		must(Read(content, nil))
	}
}
