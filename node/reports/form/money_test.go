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
		"Dư nợ khoản trên 50 triệu đồng": 1,
	} {
		if got := new(Form).MoneyUnit(&Input{Heads: []string{heading}}); got != want {
			t.Errorf("%q: got %d, want %d", heading, got, want)
		}
	}
}
