package form

import "testing"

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
