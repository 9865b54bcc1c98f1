package stock

import (
	_ "embed"
	"fmt"
	"time"
)

// DisasterName stands for the disaster form in requests. Stored answers refer to its cells by
// address, so it never changes: another layout needs another name.
const DisasterName = "disaster-1"

// disaster is the text sketch of the built-in disaster form, in the notation of [Draw].
//
//go:embed disaster-1.txt
var disaster string

// Disaster is a short report of damage. Its classes of damage to houses are those of TTLT
// 43/2015; the rest is the program's own, and it says so.
func Disaster() ([]byte, error) { return Bytes(disaster) }

// Monthly is a sample report on dossiers, from the 15th of the month before to the 14th.
func Monthly(year int, month time.Month) ([]byte, error) {
	last := time.Date(year, month, 14, 0, 0, 0, 0, time.UTC)
	sketch := fmt.Sprintf(`UBND XÃ ……………
KẾT QUẢ GIẢI QUYẾT THỦ TỤC HÀNH CHÍNH THÁNG %s
Từ ngày %s đến ngày %s
!TT|Lĩnh vực|Tiếp nhận|<|<|<|Đã giải quyết|<|<|Đang giải quyết
!^|^|Tổng|Trực tuyến|Trực tiếp, bưu chính|Kỳ trước|Trước hạn|Đúng hạn|Quá hạn|^
`, last.Format("1/2006"), last.AddDate(0, -1, 1).Format("2/1/2006"), last.Format("2/1/2006"))
	for i, sector := range []string{"Hộ tịch", "Chứng thực", "Cư trú", "Đất đai", "Căn cước", "Lĩnh vực khác"} {
		sketch += fmt.Sprintf("|%d|%s|=SUM(D#:F#)|{0}|{0}|{0}|{0}|{0}|{0}|=C#-SUM(G#:I#)\n", i+1, sector)
	}
	sketch += "!|Tổng cộng"
	for _, col := range "CDEFGHIJ" {
		sketch += fmt.Sprintf("|=SUM(%c6:%[1]c11){#,##0}", col)
	}
	return Bytes(sketch + "\nTỷ lệ hồ sơ trực tuyến (%):|<|<|{0.0}|<|<|<|<|<|<\nKhó khăn, đề nghị:|<|<||<|<|<|<|<|<")
}
