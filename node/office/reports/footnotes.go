package reports

import (
	"fmt"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// shortfalls says what a report's numbers lack, for whoever has only its paper or its workbook.
func (p *ReportPage) shortfalls() (lines []string) {
	if day, err := time.Parse(time.DateOnly, p.RecordsBegin); err == nil {
		lines = append(lines, "Sổ chưa có số liệu của thời gian trước ngày "+day.Format(form.DayLayout)+".")
	}
	for _, part := range p.Unknown {
		lines = append(lines, part.Says.VI)
	}
	if p.UnknownUntold > 0 {
		lines = append(lines, fmt.Sprintf("Số chưa rõ có thể còn thiếu ở %d xã, phường gửi qua bản cũ.", p.UnknownUntold))
	}
	if p.LeftOut > 0 {
		lines = append(lines, fmt.Sprintf("Số liệu còn thiếu %d dòng chưa nhập được từ danh sách của Cổng.", p.LeftOut))
	}
	for _, s := range p.ShortSources {
		lines = append(lines, s.Says.VI)
	}
	var short []string
	for _, c := range p.Communes {
		if len(p.ShortByCommune[c.Code]) > 0 {
			short = append(short, c.Name)
		}
	}
	if short != nil {
		lines = append(lines, "Chưa nhập danh sách hồ sơ cho đủ kỳ: "+strings.Join(short, ", ")+".")
	}
	return lines
}

// legendOf explains ≥ in a workbook that has it, in the words of the page.
func legendOf(book *form.Book) []string {
	for _, cell := range book.LowerBounds() {
		if strings.HasPrefix(cell[1], "≥") {
			return []string{"≥: còn nơi đang thống kê, số thật có thể lớn hơn."}
		}
	}
	return nil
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
	if n := w.bookEntries(); n > 0 {
		lines = append(lines, fmt.Sprintf("Ngoài hồ sơ, số liệu gồm %d việc trong sổ chứng thực. "+
			"Việc vừa có hồ sơ (kể cả trên Cổng) vừa ghi sổ được tính hai lần.", n))
	}
	return lines
}

// bookEntries counts the entries of books that cells add to dossiers. Nothing tells which of them are one request.
func (w *filling) bookEntries() int {
	entries := map[crdt.RecordID]bool{}
	for _, in := range w.inputs {
		if w.cells[in.Ref].Origin != fromRegister {
			continue
		}
		for _, book := range w.found[in.Ref].Books {
			for _, id := range book.Records {
				entries[id] = true
			}
		}
	}
	return len(entries)
}
