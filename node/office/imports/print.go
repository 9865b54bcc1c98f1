package imports

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
)

var levelNames = map[Level]node.Text{
	LeftOut:  {VI: "Không đọc được", EN: "Could not be read"},
	HeldBack: {VI: "Giữ lại, chưa ghi", EN: "Held back"},
	Doubtful: {VI: "Đã nhận nhưng còn ngờ", EN: "Taken, but doubtful"},
	Flagged:  {VI: "Có đánh dấu", EN: "Flagged"},
	Noted:    {VI: "Không phải lỗi", EN: "No fault"},
}

// language selects the language of a printed report: true for English, false for Vietnamese.
type language bool

func (english language) of(t node.Text) string {
	if english {
		return t.EN
	}
	return t.VI
}

func (english language) say(vi, en string, args ...any) string {
	return english.of(node.Textf(vi, en, args...))
}

// Print writes the report for a person, with the first findings of every kind. It shows
// values: write it to their terminal, never to a log.
func (r *Report) Print(w io.Writer, english bool) error {
	l := language(english)
	lines := []string{l.say("%s: %d dòng", "%s: %d rows", r.collection, r.Rows)}
	if r.Created+r.Changed+r.Unchanged > 0 {
		lines = append(lines, l.say("  mới %d, thay đổi %d, không đổi %d", "  new %d, changed %d, unchanged %d", r.Created, r.Changed, r.Unchanged))
	}
	lines = append(lines, l.say("  không đọc được %d, có đánh dấu %d", "  could not be read %d, flagged %d", r.Rejected, r.FlaggedRows))
	if r.Held > 0 {
		lines = append(lines, l.say("  giữ lại %d; thêm --overwrite để vẫn ghi",
			"  held back %d; --overwrite applies them anyway", r.Held))
	}
	for _, g := range r.at(Flagged) {
		lines = append(lines, l.say("  %d × %s (dòng %s)", "  %d × %s (row %s)", g.Count, l.of(g.First[0].Reason), g.rows()))
	}
	lines = slices.Concat(lines, r.section(l, LeftOut, r.Faults), r.section(l, HeldBack, r.Holds),
		r.section(l, Doubtful, r.Remarks), r.section(l, Noted, nil))
	if len(r.Risky) > 0 && r.Doubtful >= MaxListed { // not all were listed, and importing again would not find them
		lines = append(lines, l.say("Các dòng có thể ghi đè việc mới hơn: %s", "Rows that may undo newer work: %s",
			spans(r.Risky)))
	}
	for _, note := range r.Notes {
		lines = append(lines, l.say("Chú ý: %s", "Note: %s", l.of(note)))
	}
	_, err := fmt.Fprintln(w, strings.Join(lines, "\n"))
	return err
}

func (r *Report) at(level Level) []*Group {
	return slices.DeleteFunc(slices.Clone(r.Groups), func(g *Group) bool { return g.First[0].Level != level })
}

// section returns the printed lines for one level of findings: all of listed if they are few, or else the first of each
// kind.
func (r *Report) section(l language, level Level, listed []RowError) (lines []string) {
	groups := r.at(level)
	if len(groups) == 0 {
		return nil
	}
	if n := len(listed); n > 0 && n < MaxListed {
		groups = []*Group{{n, listed}}
	}
	lines = append(lines, l.of(levelNames[level])+":")
	for _, g := range groups {
		for _, e := range g.First {
			lines = append(lines, e.line(l))
		}
		if more := g.Count - len(g.First); more > 0 {
			lines = append(lines, l.say("  … và %d chỗ nữa như vậy; --report TỆP.xlsx ghi đủ cả", "  … and %d more of this kind; --report FILE.xlsx lists them all", more))
		}
	}
	return lines
}

// spans writes ascending numbers as "2-5, 9".
func spans(numbers []int) string {
	var all []string
	for first := 0; first < len(numbers); {
		last := first
		for last+1 < len(numbers) && numbers[last+1] == numbers[last]+1 {
			last++
		}
		span := fmt.Sprint(numbers[first])
		if last > first {
			span += fmt.Sprint("-", numbers[last])
		}
		all, first = append(all, span), last+1
	}
	return strings.Join(all, ", ")
}

func (g *Group) rows() string {
	var rows []string
	for _, e := range g.First {
		rows = append(rows, fmt.Sprint(e.Row))
	}
	if g.Count > len(rows) {
		rows = append(rows, "…")
	}
	return strings.Join(rows, ", ")
}

func (e RowError) line(l language) string {
	at := l.say("  dòng %d", "  row %d", e.Row)
	if e.Record.text != "" {
		at += " (" + e.Record.Show() + ")"
	}
	if e.Column != "" {
		at += l.say(", cột %s", ", column %s", e.Column)
	}
	if e.Compared {
		at += l.say(", trong tệp %s, ở đây %s", ", in the file %s, here %s", e.Value.Show(), e.Stored.Show())
	} else if e.Value.text != "" {
		at += ", " + e.Value.Show()
	}
	if e.Became.text != "" {
		at += " → " + e.Became.Show()
	}
	return at + ": " + l.of(e.Reason)
}

// ReportFile writes an import's findings to a workbook or CSV file, one per row.
type ReportFile struct {
	rows    sheet.Writer
	written int
	language
}

// NewReportFile starts a table of an import's findings and writes its headings.
func NewReportFile(w io.Writer, format sheet.Format, english bool) (*ReportFile, error) {
	l := language(english)
	rows, err := sheet.NewWriter(w, format, l.say("Kết quả nhập", "Import report"), []sheet.Column{
		{Heading: l.say("Dòng", "Row"), Look: sheet.AsNumber, Width: 9}, {Heading: l.say("Cột", "Column"), Width: 20},
		{Heading: l.say("Trong tệp", "In the file"), Width: 30}, {Heading: l.say("Đọc thành", "Read as"), Width: 30},
		{Heading: l.say("Kết quả", "Outcome"), Width: 24}, {Heading: l.say("Vì sao", "Why"), Width: 80},
		{Heading: l.say("Hồ sơ", "Record"), Width: 22}, {Heading: l.say("Trong hồ sơ", "In the record"), Width: 30},
	})
	return &ReportFile{rows: rows, language: l}, err
}

// Add writes a finding; it serves as Job.Found.
func (f *ReportFile) Add(e RowError) error {
	if f.written++; e.Level == Noted && f.written > sheet.MaxRows/2 {
		return nil // the rest of the sheet is kept for faults
	}
	var row any
	if e.Row > 0 {
		row = int64(e.Row)
	}
	return f.rows.Write(row, e.Column, fmt.Sprintf("%.500s", e.Value.text), fmt.Sprintf("%.500s", e.Became.text),
		f.of(levelNames[e.Level]), f.of(e.Reason), e.Record.text, fmt.Sprintf("%.500s", e.Stored.text))
}

// Close completes the file.
func (f *ReportFile) Close() error { return f.rows.Close() }
