// Package sheet reads and writes tables in the formats that offices use: workbooks (.xlsx, and .xls for reading),
// delimited text in Vietnam's encodings, the tables of Word files (.docx, for reading), and the HTML pages and Excel's
// XML of 2003 that some systems export with the extension .xls. A file's format is detected from its content, never
// from its name. The package knows nothing about records.
//
// Rows are streamed when reading and writing, so memory use doesn't grow with their number; only .xls and Word files
// are held in memory. Excelize lays out new workbooks, but the rows bypass it, because it holds a large sheet in memory
// or in unencrypted temporary files, and its row reader reports neither fonts nor formulas.
package sheet

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"iter"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/oldfont"
)

// Kind is what a cell holds. Only workbooks have other kinds than Text.
type Kind uint8

// The kinds of value that a cell can hold.
const (
	Text   Kind = iota
	Number      // written with a decimal point and without grouping
	Date        // written as DateLayout
	Failed      // an error such as #N/A, or a formula without a saved result
)

// DateLayout is the form of a Date cell's text.
const DateLayout = "2006-01-02 15:04:05.999"

// Cell is one value, trimmed.
type Cell struct {
	Text    string
	Was     string // the text before it was converted from an old font; else empty
	Kind    Kind
	Formula bool // Text is the result that was saved with it; nothing is evaluated

	// What the formatting says:
	Repeated bool   // the cell is merged with the one above it, whose value it repeats
	Across   uint16 // how many columns to its right are merged with it
	Struck   Strike
	Tinted   bool   // its text or background is red or grey
	Shown    string // how it is shown, if its number format changes the meaning: 30 nghìn, 50%, 12/2026; else empty
}

// Strike is how much of a cell's text is struck through.
type Strike uint8

// The extents of a strike.
const (
	NotStruck Strike = iota
	PartlyStruck
	WhollyStruck
)

// Row is a non-blank row of a sheet.
type Row struct {
	Number  int // as a spreadsheet counts, blank rows included
	Cells   []Cell
	Hidden  bool
	Unended bool // the last row of a text, without a line end: the file may be cut off
}

// At returns the cell in a column, which is empty beyond the row's end.
func (r Row) At(column int) Cell {
	if column < len(r.Cells) {
		return r.Cells[column]
	}
	return Cell{}
}

// Filled returns the texts of the cells that have one.
func (r Row) Filled() []string {
	texts := make([]string, 0, len(r.Cells))
	for _, c := range r.Cells {
		if c.Text != "" {
			texts = append(texts, c.Text)
		}
	}
	return texts
}

// Book is an open workbook or text file with its sheets.
type Book struct {
	Encoding  string // of a text; empty for a workbook
	Delimiter byte   // of delimited text; else 0
	Sheets    []*Sheet
	Hidden    []string // the names of a workbook's hidden sheets, which aren't among Sheets
	file      io.Closer
}

// Close releases the file.
func (b *Book) Close() error {
	if b.file == nil {
		return nil
	}
	return b.file.Close()
}

// Sheet is one table of a file.
type Sheet struct {
	Name  string // empty unless it is a workbook's, or one of several lists in a Word file
	scan  scanner
	memo  *memo          // shared by a file's sheets
	fonts []oldfont.Font // by column, for cells whose spelling doesn't tell; nil until known
}

// scanner reads a table from its start and stops at the first error of emit.
type scanner func(emit func(Row) error) error

// Hint is what the caller expects of a text, which helps to find its delimiter. It may be empty.
type Hint struct {
	Delimiter byte
	IsHeading func(string) bool
}

// Open detects a file's format from its content, and opens it for reading.
func Open(open Opener, hint Hint) (*Book, error) {
	start := make([]byte, 8)
	err := open.read(func(r io.Reader) error {
		n, err := io.ReadFull(r, start)
		start = start[:n]
		return unlessEnd(err)
	})
	switch {
	case err != nil:
		return nil, err
	case len(start) == 0:
		return nil, refuse("tệp trống; hãy xuất lại từ hệ thống nguồn", "the file is empty; export it again from its source")
	case bytes.HasPrefix(start, []byte("PK\x03\x04")):
		return openWorkbook(open)
	case bytes.HasPrefix(start, []byte("\xd0\xcf\x11\xe0")):
		return openOldWorkbook(open)
	}
	for magic, why := range notTables {
		if bytes.HasPrefix(start, []byte(magic)) {
			return nil, why
		}
	}
	return openText(open, hint)
}

var errCompressed = refuse("tệp đang nén; hãy giải nén trước", "the file is compressed; unpack it first")

// errWebWorkbook refuses Excel's own web pages, which keep each sheet in another part or file.
var errWebWorkbook = refuse("tệp được lưu dạng trang web (Web Page); hãy mở bằng Excel rồi lưu thành .xlsx",
	"the file was saved as a web page; open it in Excel and save it as .xlsx")

// notTables are files that people bring by mistake, by their first bytes.
var notTables = map[string]error{
	// The first record of Excel 2, 3 and 4, and of later records without their container.
	"\x09\x00\x04\x00": errTooOld, "\x09\x02\x06\x00": errTooOld, "\x09\x04\x06\x00": errTooOld, "\x09\x08": errTooOld,

	"MIME-Ver": errWebWorkbook, "Mime-Ver": errWebWorkbook, `{\rtf`: errOldWord,

	"%PDF":     refuse("đây là tệp PDF; hãy xuất danh sách ra Excel", "this is a PDF; export the list to Excel"),
	"\x1f\x8b": errCompressed, "Rar!": errCompressed, "7z\xbc\xaf": errCompressed,
}

var errEnough = errors.New("no more rows are wanted")

// Rows reads the sheet from its start, with old fonts converted. An error ends it.
func (s *Sheet) Rows() iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		if s.fonts == nil {
			s.fonts = columnFonts(s.scan)
		}
		err := s.scan(func(row Row) error {
			if row.Number > MaxRows+TitleRows {
				return errTooManyRows
			}
			if s.tidy(row) && !yield(row, nil) {
				return errEnough
			}
			return nil
		})
		if err != nil && !errors.Is(err, errEnough) {
			yield(Row{}, err)
		}
	}
}

// Head returns the first rows: enough to find the headings and see what the columns hold.
func (s *Sheet) Head() ([]Row, error) {
	var rows []Row
	for row, err := range s.Rows() {
		if err != nil {
			return nil, err
		}
		if rows = append(rows, row); len(rows) == headRows {
			break
		}
	}
	return rows, nil
}

// tidy converts and trims a row's cells, and reports whether any has a text.
func (s *Sheet) tidy(row Row) (filled bool) {
	for i := range row.Cells {
		c := &row.Cells[i]
		if !isASCII(c.Text) {
			s.memo.convertFont(c, s.fonts[i])
			c.Text = strings.Map(visible, c.Text)
		}
		c.Text = strings.TrimSpace(c.Text)
		filled = filled || c.Text != ""
	}
	return filled
}

// visible replaces or drops the invisible characters that come with text copied from the web.
func visible(r rune) rune {
	switch r {
	case '\u00a0', '\u202f':
		return ' '
	case '\u200b', '\u200e', '\u200f', '\ufeff':
		return -1
	}
	return r
}

func isASCII(s string) bool { return !strings.ContainsFunc(s, func(r rune) bool { return r > 0x7f }) }

// refuse returns the error, in Vietnamese and English, for a file that a person has to correct.
func refuse(vi, en string, args ...any) error { return node.Errorf(node.Invalid, vi, en, args...) }

// unlessEnd drops the error of a read that only came to the file's end.
func unlessEnd(err error) error {
	if err == nil || errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return nil
	}
	return fmt.Errorf("read the file: %w", err)
}
