package reports

import (
	"context"
	"fmt"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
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

// endedBefore returns the last day of a report's period as it is shown, or "" unless a moment is on a later day.
func (r *report) endedBefore(at time.Time) string {
	last, err := time.Parse(time.DateOnly, r.to)
	if err != nil || r.disaster || at.Format(time.DateOnly) <= r.to {
		return ""
	}
	return last.Format(form.DayLayout)
}

// notePeoplesDay says what the counts of people cover in a report that was drawn up after its period. The list of
// residents doesn't know who lived here on an earlier day.
func (d *Desk) notePeoplesDay(ctx context.Context, r *report, page *ReportPage) error {
	at := d.at(page.Report.SentMS)
	if page.Editing {
		at = d.now()
	}
	last := r.endedBefore(at)
	if last == "" {
		return nil
	}
	f, err := d.form(ctx, r)
	if err != nil {
		return err
	}
	key := fmt.Sprintf("%p %s %s %s", d.Pack(), r.template, r.marks, r.ties)
	counts, err := cached(&d.kept, "people", key, func() (bool, error) {
		plan, err := d.plan(r, f)
		return err == nil && plan.CountsPeople(), err
	})
	if counts {
		page.Footnotes = append(page.Footnotes,
			"Số hộ, số người do chương trình đếm là số của ngày xã lập báo cáo, không phải của ngày "+last+".")
	}
	return err
}

// peopleOfToday asks the officer about the first cell that counts today's people for a period that has ended.
func (w *filling) peopleOfToday(now time.Time) []ReportFinding {
	for _, in := range w.inputs {
		if last := w.endedBefore(now); last != "" && w.cells[in.Ref].Origin == fromRegister &&
			w.plan.Of(in.Ref).CountsPeople() {
			return []ReportFinding{{in.Ref.String(), in.Name(), ReportText(node.Textf(
				"các ô đếm hộ, đếm người là số của hôm nay; hãy sửa nếu số của ngày %s khác",
				"the cells of households and people have today's numbers; correct them if those of %s differ", last))}}
		}
	}
	return nil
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
