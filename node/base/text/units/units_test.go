package units

import (
	"testing"
)

func TestHeadingsAreConvertedByTheirUnit(t *testing.T) {
	for _, c := range []struct {
		heading, to string
		want        float64
	}{
		{"Diện tích (m²)", "ha", 1e-4}, {"Diện tích, ha", "m2", 1e4}, {"Diện tích (sào)", "ha", 0},
		{"Vốn (ĐVT: Tỷ đồng)", "đ", 1e9}, {"Vốn năm 2026 tỷ đồng", "triệu đồng", 1e3}, {"Thu (1.000đ)", "đ", 1e3},
		{"Thu (1.000.000 đ)", "đ", 1e6}, {"Đàn gà (nghìn con)", "con", 1e3}, {"Năng suất (tấn/ha)", "tạ/ha", 10},
		{"Mức (đồng/năm)", "đồng/tháng", 0}, {"Vốn (triệu đồng) (đồng)", "đ", 1}, {"Số hợp đồng", "đ", 0},
		{"Số hộ vay trên 50 triệu đồng", "đ", 0}, {"Số hộ (50-100 triệu đồng)", "đ", 0}, {"Số (trang)", "đ", 0},
		{"Hỗ trợ (triệu đồng), Đông", "đ", 1e6}, {"Diện tích (m2), Màu", "ha", 1e-4}, {"Thu (nghìn đồng), (D)", "đ", 1e3},
		{"Thu (trăm nghìn đồng)", "đ", 1e5}, {"Vốn nghìn tỷ đồng", "đ", 1e12}, {"Vốn (chục triệu)", "đ", 1e7},
		{"Giải ngân tỷ đồng", "đ", 1e9}, {"Xây trạm triệu đồng", "đ", 1e6}, {"Thóc (nghìn tấn)", "kg", 1e6},
		{"Số hộ thu dưới 5 trăm nghìn đồng", "đ", 0}, {"Số dự án trên 1 nghìn tỷ đồng", "đ", 0},
	} {
		if got := In(c.heading).To(Parse(c.to)); got != c.want {
			t.Errorf("%q in %s: got the factor %v, want %v", c.heading, c.to, got, c.want)
		}
	}
}

func TestOwnReturnsOnlyTheUnitOfTheColumnItself(t *testing.T) {
	const millions = "Kinh phí (triệu đồng)"
	for _, c := range []struct {
		headings []string
		want     string
	}{
		{[]string{millions, "% thực hiện"}, Percent}, {[]string{millions + " - % thực hiện"}, Percent},
		{[]string{millions, "So sánh (%)", "Cùng kỳ"}, Percent}, {[]string{millions, "Đạt", "%"}, Percent},
		{[]string{millions, "TỶ TRỌNG", "(3)"}, Percent}, {[]string{millions, "Số hộ"}, "hộ"},
		{[]string{millions, "Ước đạt % kế hoạch"}, Percent}, {[]string{millions, "Hoàn thành % so với KH"}, Percent},
		{[]string{millions, "ha"}, "ha"}, {[]string{millions, "Thiệt hại trên 70%"}, ""},
		{[]string{millions, "Phụ cấp theo % lương"}, ""}, {[]string{millions, "Giống cây, con"}, ""},
		{[]string{millions, "Số hộ nghèo", "Đã cấp"}, ""}, {[]string{"Kinh phí (triệu đồng, %)", "Đã cấp"}, ""},
		{[]string{millions, "Phần trăm"}, Percent}, {[]string{millions, "PHAN TRAM THUC HIEN"}, Percent},
		{[]string{millions, "Đạt (phần trăm)"}, Percent}, {[]string{millions, "Thiệt hại trên 70 phần trăm"}, ""},
		{[]string{millions, "Phụ cấp theo phần trăm lương"}, ""}, {[]string{millions, "Phần trạm y tế"}, ""},
		{[]string{millions, "Cổ phần trăm nghìn đồng"}, ""},
		{[]string{"Tỷ lệ (%)", "Số tiền (đồng)"}, ""}, {[]string{"Hộ nghèo (hộ)", "Kinh phí"}, ""},
	} {
		if got := Own(c.headings...); got != c.want {
			t.Errorf("%q: got %q, want %q", c.headings, got, c.want)
		}
	}
}
