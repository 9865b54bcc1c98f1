package sheet

import (
	"archive/zip"
	"bufio"
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"
)

const sheetPart = "xl/worksheets/sheet1.xml"

// escapeLike is text that a reader could take for an escaped character.
var escapeLike = regexp.MustCompile(`_x[0-9A-Fa-f]{4}`)

var numberFormats = map[Look]string{AsText: "@", AsNumber: "#,##0", AsDecimal: "General", AsDay: `dd\/mm\/yyyy`, AsMoment: `dd\/mm\/yyyy hh:mm`}

// workbookWriter has excelize make a workbook with the headings alone, and streams the rows into
// its sheet.
type workbookWriter struct {
	zip     *zip.Writer
	out     *bufio.Writer // keeps its first error
	tail    []byte        // of the sheet, after its rows
	columns []Column
	letters []string
	styles  []int
	row     int
}

func newWorkbookWriter(to io.Writer, title string, columns []Column) (Writer, error) {
	w := &workbookWriter{zip: zip.NewWriter(to), columns: columns, row: 1}
	empty, err := w.layOut(sheetName(title))
	if err != nil {
		return nil, fmt.Errorf("lay out the workbook: %w", err)
	}
	for _, part := range empty.File {
		if part.Name != sheetPart {
			if err := w.zip.Copy(part); err != nil {
				return nil, err
			}
		}
	}
	frame, err := fs.ReadFile(empty, sheetPart)
	if err != nil {
		return nil, err
	}
	part, err := w.zip.Create(sheetPart)
	if err != nil {
		return nil, err
	}
	head, tail, _ := bytes.Cut(frame, []byte("</sheetData>"))
	w.out, w.tail = bufio.NewWriterSize(part, sampleBytes), tail
	_, err = w.out.Write(head)
	return w, err
}

func sheetName(title string) string {
	words := strings.FieldsFunc(title, func(r rune) bool { return strings.ContainsRune(` :\/?*[]'`, r) })
	return cmp.Or(fmt.Sprintf("%.*s", excelize.MaxSheetNameLength, strings.Join(words, " ")), "Sheet1")
}

// layOut makes headings that stay in view, filter, and repeat on each printed page.
func (w *workbookWriter) layOut(name string) (*zip.Reader, error) {
	const a4 = 9
	f := excelize.NewFile()
	defer f.Close()
	errs := []error{f.SetSheetName("Sheet1", name)}
	style := func(s excelize.Style) int {
		id, err := f.NewStyle(&s)
		errs = append(errs, err)
		return id
	}
	last := "A"
	for i, c := range w.columns {
		last = Letter(i)
		alignment := &excelize.Alignment{Vertical: "top", WrapText: !c.Hidden} // hidden text must not make rows taller
		id := style(excelize.Style{CustomNumFmt: new(numberFormats[c.Look]), Alignment: alignment})
		w.letters, w.styles = append(w.letters, last), append(w.styles, id)
		errs = append(errs, f.SetColWidth(name, last, last, cmp.Or(c.Width, 16)), f.SetColStyle(name, last, id))
		if c.Hidden {
			errs = append(errs, f.SetColVisible(name, last, false))
		}
	}
	bold := style(excelize.Style{
		Font: &excelize.Font{Bold: true}, Fill: excelize.Fill{Type: "pattern", Pattern: 1, Color: []string{"E7ECEA"}},
		Alignment: &excelize.Alignment{Vertical: "center", WrapText: true},
	})
	errs = append(errs,
		f.SetSheetRow(name, "A1", new(headings(w.columns))), f.SetCellStyle(name, "A1", last+"1", bold),
		f.SetPanes(name, &excelize.Panes{Freeze: true, YSplit: 1, TopLeftCell: "A2", ActivePane: "bottomLeft"}),
		f.AutoFilter(name, "A1:"+last+"1", nil),
		f.SetSheetProps(name, &excelize.SheetPropsOptions{FitToPage: new(true)}),
		f.SetPageLayout(name, &excelize.PageLayoutOptions{Size: new(a4), Orientation: new("landscape"), FitToHeight: new(0)}),
		f.SetDefinedName(&excelize.DefinedName{Name: "_xlnm.Print_Titles", RefersTo: "'" + name + "'!$1:$1", Scope: name}),
		f.SetSheetDimension(name, ""), // the number of rows isn't known yet
	)
	b, err := f.WriteToBuffer()
	if err := errors.Join(append(errs, err)...); err != nil {
		return nil, err
	}
	return zip.NewReader(bytes.NewReader(b.Bytes()), int64(b.Len()))
}

// Letter is what a spreadsheet calls a column, counted from 0.
func Letter(column int) string {
	name, _ := excelize.ColumnNumberToName(column + 1) // MaxColumns is within its range
	return name
}

func (w *workbookWriter) Write(values ...any) error {
	if w.row++; w.row > MaxRows+1 {
		return errTooManyRows
	}
	fmt.Fprintf(w.out, `<row r="%d">`, w.row)
	for i, value := range values {
		if value != nil && value != "" {
			fmt.Fprintf(w.out, `<c r="%s%d" s="%d"`, w.letters[i], w.row, w.styles[i])
			w.value(value, w.columns[i].Look)
		}
	}
	_, err := w.out.WriteString("</row>")
	return err
}

func (w *workbookWriter) value(value any, look Look) {
	switch v := value.(type) {
	case int64, float64:
		fmt.Fprintf(w.out, `><v>%v</v></c>`, v)
	case time.Time:
		if v.Year() <= 1900 { // Excel's calendar is wrong in that year, and has none before
			w.value(look.date(v), look)
			return
		}
		fmt.Fprintf(w.out, `><v>%s</v></c>`, strconv.FormatFloat(toSerial(v), 'f', -1, 64))
	case string:
		v = escapeLike.ReplaceAllString(v, "_x005F$0")
		fmt.Fprint(w.out, ` t="inlineStr"><is><t>`)
		_ = xml.EscapeText(w.out, []byte(v)) // the end of the row tells
		fmt.Fprint(w.out, `</t></is></c>`)
	}
}

func (w *workbookWriter) Close() error {
	fmt.Fprintf(w.out, "</sheetData>%s", w.tail)
	if err := w.out.Flush(); err != nil {
		return err
	}
	return w.zip.Close()
}
