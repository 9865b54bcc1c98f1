package reports

import (
	"fmt"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node/reports/form"
)

// shortfalls says what a report's numbers lack, for whoever has only its paper or its workbook.
func (p *ReportPage) shortfalls() (lines []string) {
	if day, err := time.Parse(time.DateOnly, p.RecordsBegin); err == nil {
		lines = append(lines, "Sổ chưa có số liệu của thời gian trước ngày "+day.Format(form.DayLayout)+".")
	}
	if p.LeftOut > 0 {
		lines = append(lines, fmt.Sprintf("Số liệu còn thiếu %d dòng chưa nhập được từ danh sách của Cổng.", p.LeftOut))
	}
	return lines
}

// options says where a draft's cells count otherwise than the figures do.
func (w *filling) options() (lines []string) {
	said := map[string]bool{}
	for _, in := range w.inputs {
		if w.cells[in.Ref].Origin != fromRegister {
			continue
		}
		for _, option := range w.plan.Of(in.Ref).Options() {
			if !said[option.VI] {
				first, size := utf8.DecodeRuneInString(option.VI)
				lines, said[option.VI] = append(lines, string(unicode.ToUpper(first))+option.VI[size:]+"."), true
			}
		}
	}
	return lines
}
