package workflow

import (
	"testing"
	"time"
)

func TestADateInAConclusion(t *testing.T) {
	wrote := time.Date(2026, 12, 21, 9, 0, 0, 0, time.UTC)
	for text, want := range map[string]string{
		"Xong trước 25/12.":                            "2026-12-25",
		"Báo cáo trong ngày 21.12.26":                  "2026-12-21",
		"CHẬM NHẤT 15-1":                               "2027-01-15",
		"trước ngày 5 tháng 2 năm 2027":                "2027-02-05",
		"Từ ngày 22/12 đến 30/12":                      "2026-12-30",
		"Hạn: 28/12, theo Kế hoạch 12/2026 ngày 3/11":  "2026-12-28",
		"Đạt 2/3 số hộ, theo công văn ngày 01/12/2026": "",
		"trước 31/2":                                   "",
	} {
		if day, ok := dateIn(text, wrote); ok != (want != "") || ok && day.Format(time.DateOnly) != want {
			t.Errorf("%q: got %v, %v; want %q", text, day, ok, want)
		}
	}
}
