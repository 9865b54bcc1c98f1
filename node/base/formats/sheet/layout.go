package sheet

import (
	"archive/zip"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/xuri/excelize/v2"
)

// bookLayout makes an empty workbook with excelize, and gathers the errors of its many calls.
type bookLayout struct {
	*excelize.File
	sheet string
	errs  []error
}

func (l *bookLayout) check(errs ...error) { l.errs = append(l.errs, errs...) }

func (l *bookLayout) style(s excelize.Style) int {
	id, err := l.NewStyle(&s)
	l.check(err)
	return id
}

// registerFont is the font of Vietnam's official papers.
func registerFont(size float64, bold bool) *excelize.Font {
	return &excelize.Font{Family: "Times New Roman", Size: size, Bold: bold}
}

// ruled gives a style the font and the borders of a printed register.
func ruled(s excelize.Style) excelize.Style {
	s.Font = registerFont(12, s.Font != nil && s.Font.Bold)
	for _, side := range []string{"left", "right", "top", "bottom"} {
		s.Border = append(s.Border, excelize.Border{Type: side, Color: "000000", Style: 1})
	}
	return s
}

// headingRow is the number of the row with the headings. A letterhead takes two rows, and a blank one follows it.
func (w *workbookWriter) headingRow() int {
	if w.head != nil {
		return 4
	}
	return 1
}

// heightOf estimates the points that a register's row needs for its wrapped texts. LibreOffice prints a row without a
// height as one line.
func (w *workbookWriter) heightOf(values []any) float64 {
	const linePoints, letterWidth = 16, 1.15 // a letter of the register's font, in the units of a column's width
	most := 1
	for i, value := range values {
		if text, ok := value.(string); ok && !w.columns[i].Hidden {
			most = max(most, linesOf(text, max(1, int(cmp.Or(w.columns[i].Width, 16)/letterWidth))))
		}
	}
	return min(float64(most*linePoints+4), excelize.MaxRowHeight)
}

// linesOf counts the lines of a text that is wrapped at a number of letters.
func linesOf(text string, width int) (lines int) {
	for paragraph := range strings.SplitSeq(text, "\n") {
		lines++
		used := -1
		for word := range strings.FieldsSeq(paragraph) {
			n := utf8.RuneCountInString(word)
			if used >= 0 && used+1+n > width {
				lines, used = lines+1, -1
			}
			lines, used = lines+(n-1)/width, used+2+(n-1)%width
		}
	}
	return lines
}

// layOut makes headings that stay in view, filter, and repeat on each printed page.
func (w *workbookWriter) layOut(name string) (*zip.Reader, error) {
	const a4 = 9
	l := &bookLayout{File: excelize.NewFile(), sheet: name}
	defer l.Close()
	l.check(l.SetSheetName("Sheet1", name))
	w.row = w.headingRow()
	w.layOutColumns(l)
	heading := excelize.Style{
		Font: &excelize.Font{Bold: true}, Fill: excelize.Fill{Type: "pattern", Pattern: 1, Color: []string{"E7ECEA"}},
		Alignment: &excelize.Alignment{Vertical: "center", WrapText: true},
	}
	first, last := "A"+strconv.Itoa(w.row), Letter(max(0, len(w.columns)-1))+strconv.Itoa(w.row)
	if w.head != nil {
		heading.Alignment.Horizontal = "center"
		heading = ruled(heading)
		w.layOutLetterhead(l)
		l.check(l.SetRowHeight(name, w.row, w.heightOf(headings(w.columns))))
	} else {
		l.check(l.AutoFilter(name, first+":"+last, nil))
	}
	below, titles := "A"+strconv.Itoa(w.row+1), fmt.Sprintf("'%s'!$%d:$%[2]d", name, w.row)
	l.check(
		l.SetSheetRow(name, first, new(headings(w.columns))), l.SetCellStyle(name, first, last, l.style(heading)),
		l.SetPanes(name, &excelize.Panes{Freeze: true, YSplit: w.row, TopLeftCell: below, ActivePane: "bottomLeft"}),
		l.SetSheetProps(name, &excelize.SheetPropsOptions{FitToPage: new(true)}),
		l.SetPageLayout(name, &excelize.PageLayoutOptions{Size: new(a4), Orientation: new("landscape"),
			FitToHeight: new(0)}),
		l.SetDefinedName(&excelize.DefinedName{Name: "_xlnm.Print_Titles", RefersTo: titles, Scope: name}),
		l.SetSheetDimension(name, ""), // the number of rows isn't known yet
	)
	b, err := l.WriteToBuffer()
	if err := errors.Join(append(l.errs, err)...); err != nil {
		return nil, err
	}
	return zip.NewReader(bytes.NewReader(b.Bytes()), int64(b.Len()))
}

func (w *workbookWriter) layOutColumns(l *bookLayout) {
	for i, c := range w.columns {
		letter := Letter(i)
		alignment := &excelize.Alignment{Vertical: "top", WrapText: !c.Hidden} // hidden text must not make rows taller
		style := excelize.Style{CustomNumFmt: new(numberFormats[c.Look]), Alignment: alignment}
		id := l.style(style)
		l.check(l.SetColWidth(l.sheet, letter, letter, cmp.Or(c.Width, 16)), l.SetColStyle(l.sheet, letter, id))
		if c.Hidden {
			l.check(l.SetColVisible(l.sheet, letter, false))
		} else if w.head != nil { // only the cells get borders, or the whole column would be ruled
			if c.Look == AsDay || c.Look == AsMoment {
				alignment.Horizontal = "center"
			}
			id = l.style(ruled(style))
		}
		w.letters, w.styles = append(w.letters, letter), append(w.styles, id)
	}
}

// layOutLetterhead writes the office and the title above the visible columns, and numbers the pages.
func (w *workbookWriter) layOutLetterhead(l *bookLayout) {
	last := "A"
	for i, c := range w.columns {
		if !c.Hidden {
			last = Letter(i)
		}
	}
	centred := &excelize.Alignment{Horizontal: "center", Vertical: "center", WrapText: true}
	w.dayStyle = l.style(ruled(excelize.Style{
		CustomNumFmt: new(numberFormats[AsDay]), Alignment: &excelize.Alignment{Horizontal: "center", Vertical: "top"},
	}))
	side, end, edge := new(0.4), new(0.7), new(0.3) // inches
	l.check(
		l.SetCellStr(l.sheet, "A1", w.head.Office), l.SetCellStr(l.sheet, "A2", strings.ToUpper(w.head.Title)),
		l.SetCellStyle(l.sheet, "A1", "A1", l.style(excelize.Style{Font: registerFont(13, true)})),
		l.SetCellStyle(l.sheet, "A2", "A2", l.style(excelize.Style{Font: registerFont(16, true), Alignment: centred})),
		l.MergeCell(l.sheet, "A1", last+"1"), l.MergeCell(l.sheet, "A2", last+"2"), l.SetRowHeight(l.sheet, 2, 32),
		l.SetPageMargins(l.sheet, &excelize.PageLayoutMarginsOptions{
			Left: side, Right: side, Top: end, Bottom: end, Header: edge, Footer: edge,
		}),
		l.SetHeaderFooter(l.sheet, &excelize.HeaderFooterOptions{OddFooter: "&C&P / &N"}),
	)
}
