package sheet

import (
	"encoding/csv"
	"io"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// Format is a kind of file that can be written.
type Format string

// The file formats that can be written.
const (
	XLSX Format = "xlsx"
	CSV  Format = "csv"
)

// FormatOf returns the format that a file name's extension stands for.
func FormatOf(name string) (Format, error) {
	f := Format(strings.ToLower(strings.TrimPrefix(filepath.Ext(name), ".")))
	if f != XLSX && f != CSV {
		return f, refuse("tên tệp %s phải kết thúc bằng .xlsx hoặc .csv", "the name of the file %s has to end in .xlsx or .csv", name)
	}
	return f, nil
}

// Look is the display format of a column's values.
type Look int

// The display formats of a column.
const (
	AsText Look = iota
	AsNumber
	AsDecimal
	AsDay
	AsMoment
	AsFraction // like AsDecimal, but CSV never has three decimal places, which could be read as a group of thousands
)

// Column describes a column that is written.
type Column struct {
	Heading string
	Look    Look
	Width   float64 // in characters
	Hidden  bool    // in a workbook; CSV can't hide a column
}

// Writer writes a table row by row. A value is nil, a string, an int64, a float64, or a time.Time in the
// zone in which it is to be shown. Strings never become formulas. Close completes the file.
type Writer interface {
	Write(values ...any) error
	Close() error
}

// NewWriter begins a table with its headings. The title names a workbook's sheet.
func NewWriter(w io.Writer, format Format, title string, columns []Column) (Writer, error) {
	if format == XLSX {
		return newWorkbookWriter(w, title, nil, columns)
	}
	if _, err := io.WriteString(w, "\ufeff"); err != nil { // or Excel doesn't read UTF-8
		return nil, err
	}
	out := &csvWriter{csv.NewWriter(w), columns}
	out.rows.UseCRLF = true
	return out, out.Write(headings(columns)...)
}

// Letterhead is what stands above a register that is printed.
type Letterhead struct{ Office, Title string }

// NewRegisterWriter begins a workbook that is ready to print: it has a letterhead, and a border around every cell.
func NewRegisterWriter(w io.Writer, name string, head Letterhead, columns []Column) (Writer, error) {
	return newWorkbookWriter(w, name, &head, columns)
}

func headings(columns []Column) (all []any) {
	for _, c := range columns {
		all = append(all, c.Heading)
	}
	return all
}

type csvWriter struct {
	rows    *csv.Writer
	columns []Column
}

func (w *csvWriter) Write(values ...any) error {
	texts := make([]string, len(values))
	for i, value := range values {
		switch v := value.(type) {
		case string:
			texts[i] = guard(v)
		case int64:
			texts[i] = strconv.FormatInt(v, 10)
		case float64:
			texts[i] = strconv.FormatFloat(v, 'f', -1, 64)
			if _, places, _ := strings.Cut(texts[i], "."); len(places) == 3 && w.columns[i].Look == AsFraction {
				texts[i] += "0"
			}
		case time.Time:
			texts[i] = w.columns[i].Look.date(v)
		}
	}
	return w.rows.Write(texts)
}

func (w *csvWriter) Close() error {
	w.rows.Flush()
	return w.rows.Error()
}

// date formats a date or time with the year first, which spreadsheets read alike under all regional settings.
func (l Look) date(t time.Time) string {
	if l == AsDay {
		return t.Format(time.DateOnly)
	}
	return t.Format(DateLayout)
}
