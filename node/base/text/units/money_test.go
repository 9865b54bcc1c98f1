package units

import (
	"strings"
	"testing"
)

func TestAHeadingHasOneUnitOfMoney(t *testing.T) {
	for want, headings := range map[float64][]string{
		0: {"Đã giải ngân", "ĐÃ GIẢI NGÂN", "Da giai ngan", "Vốn (đã giải ngân)", "Ngân sách", "Xã Đông Triều",
			"Xã Triệu Phong", "Công ty", "Tỷ lệ", "Giá trị hợp đồng", "Mục 1000", "Vay trên 50 triệu đồng", "Thu, Tý"},
		1: {"Đã giải ngân (đồng)", "Đã giải ngân đồng", "Giải ngân VNĐ", "Vốn (triệu đồng) (đồng)"},
		1e3: {"Phí (nghìn)", "Phí (k)", "Phí x1000", "Phí (1,000 đ)", "Phí (ng.đ)", "Phí ngàn đồng", "Phi ngan dong",
			"Xã Triệu Phong (nghìn đồng)"},
		1e6: {"Giải ngân triệu đồng", "Giai ngan trieu dong", "Vốn (trđ)", "SỐ TIỀN TRIỆU", "Vốn (1 triệu đồng)",
			"Mức triệu đồng/hộ", "Công ty (Tr.đồng)", "Vốn (triệu VND)"},
		1e9: {"Vốn (tỷ)", "Giải ngân tỉ đồng", "Von ty dong"},
	} {
		for _, heading := range headings {
			if got := Money(heading); got != want {
				t.Errorf("%q: got %v, want %v", heading, got, want)
			}
		}
	}
}

func TestALineAboveATableStatesItsMoney(t *testing.T) {
	for line, want := range map[string]float64{
		"ĐVT:|Triệu đồng": 1e6, "BẢNG KÊ (Đơn vị tính: 1,000 đồng)": 1e3, "Don vi tinh trieu dong": 1e6,
		"Đơn vị: xã Kim Ngân|ĐVT: đồng": 1, "Đơn vị tiền: nghìn": 1e3, "Đơn vị: xã Kim Ngân": 0,
		"ĐƠN VỊ: TRƯỜNG BÀ TRIỆU": 0, "Các đơn vị vay trên 50 triệu đồng": 0, "Tổng vốn: 5 tỷ đồng": 0,
		"Các đơn vị được cấp một tỷ đồng": 0, "ĐVT: triệu đồng/năm": 1e6, "ĐVT: Triệu đồng - Năm 2026": 1e6,
	} {
		if got := FirstMoney(InLine(strings.Split(line, "|")...)); got != want {
			t.Errorf("%q: got %v, want %v", line, got, want)
		}
	}
}
