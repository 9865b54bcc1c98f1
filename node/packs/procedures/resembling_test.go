package procedures

import (
	"strings"
	"testing"
)

// The written names are model-written.
func TestResemblingPutsTheMeantProcedureFirst(t *testing.T) {
	list, err := All()
	if err != nil {
		t.Fatal(err)
	}
	for written, want := range map[string]string{
		"Gia hạn giấy phép xây dựng nhà ở của hộ gia đình":                     "Gia hạn giấy phép xây dựng",
		"Thủ tục chứng thực chữ ký trong các giấy tờ, văn bản (áp dụng chung)": "Chứng thực chữ ký",
		"THU TUC CAP GIAY XAC NHAN TINH TRANG HON NHAN (CAP XA)":               "tình trạng hôn nhân",
		"Thủ tục đăng ký lại khai sinh cho công dân":                           "Đăng ký lại khai sinh",
		"Đăng ký thành lập mới hộ kinh doanh cá thể":                           "thành lập hộ kinh doanh",
		"Cấp bản sao Trích lục hộ tịch, bản sao Giấy khai sinh trực tuyến":     "lục hộ tịch",
	} {
		found := list.Resembling(written, 3)
		if len(found) == 0 || !strings.Contains(strings.ToLower(found[0].Name), strings.ToLower(want)) {
			t.Errorf("%q resembles %v, want %q first", written, found, want)
		}
	}
	if found := list.Resembling("", 3); len(found) > 0 {
		t.Errorf("no name resembles %v", found)
	}
}
