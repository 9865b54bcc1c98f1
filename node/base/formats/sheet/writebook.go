package sheet

import (
	"archive/zip"
	"bufio"
	"bytes"
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"io/fs"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

const sheetPart = "xl/worksheets/sheet1.xml"

// escapeLike is text that a reader could take for an escaped character.
var escapeLike = lazyregexp.New(`_x[0-9A-Fa-f]{4}`)

var numberFormats = map[Look]string{
	AsText: "@", AsNumber: "#,##0", AsDecimal: "General", AsFraction: "General",
	AsDay: `dd\/mm\/yyyy`, AsMoment: `dd\/mm\/yyyy hh:mm`,
}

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

	head     *Letterhead // nil unless the table is a register to print
	dayStyle int         // of a register's moments that have no hour
}

func newWorkbookWriter(to io.Writer, title string, head *Letterhead, columns []Column) (Writer, error) {
	w := &workbookWriter{zip: zip.NewWriter(to), columns: columns, head: head}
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
	top, tail, _ := bytes.Cut(frame, []byte("</sheetData>"))
	w.out, w.tail = bufio.NewWriterSize(part, sampleBytes), tail
	_, err = w.out.Write(top)
	return w, err
}

func sheetName(title string) string {
	words := strings.FieldsFunc(title, func(r rune) bool { return strings.ContainsRune(` :\/?*[]'`, r) })
	return cmp.Or(fmt.Sprintf("%.*s", excelize.MaxSheetNameLength, strings.Join(words, " ")), "Sheet1")
}

// Letter returns the spreadsheet name of a zero-based column, such as "A".
func Letter(column int) string {
	name, _ := excelize.ColumnNumberToName(column + 1) // MaxColumns is within its range
	return name
}

func (w *workbookWriter) Write(values ...any) error {
	if w.row++; w.row > MaxRows+w.headingRow() {
		return errTooManyRows
	}
	if w.head != nil {
		fmt.Fprintf(w.out, `<row r="%d" ht="%g" customHeight="1">`, w.row, w.heightOf(values))
	} else {
		fmt.Fprintf(w.out, `<row r="%d">`, w.row)
	}
	for i, value := range values {
		style := w.styles[i]
		if t, ok := value.(time.Time); ok && w.head != nil && isWholeDay(t) {
			style = w.dayStyle
		}
		if value != nil && value != "" {
			fmt.Fprintf(w.out, `<c r="%s%d" s="%d"`, w.letters[i], w.row, style)
			w.value(value, w.columns[i].Look)
		} else if w.head != nil { // an empty cell has its border too
			fmt.Fprintf(w.out, `<c r="%s%d" s="%d"/>`, w.letters[i], w.row, style)
		}
	}
	_, err := w.out.WriteString("</row>")
	return err
}

// isWholeDay reports whether a moment is the beginning or the end of a day, which both stand for the day.
func isWholeDay(t time.Time) bool {
	clock := t.Format(time.TimeOnly)
	return clock == "00:00:00" || clock == "23:59:59"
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
		_ = xml.EscapeText(w.out, []byte(v)) // Write returns the error at the end of the row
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
