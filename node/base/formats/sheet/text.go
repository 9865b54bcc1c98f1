package sheet

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
)

const delimiters = ",;\t|"

var (
	markupStart = lazyregexp.New(`(?i)^\s*<(\?xml|!|html|head|meta|body|style|div|table|h[1-6]|p\b)`)
	sepLine     = lazyregexp.New(`^"?sep=([,;\t|])`) // tells Excel the delimiter
)

func openText(open Opener, hint Hint) (*Book, error) {
	var set charset
	var sample []byte
	err := open.read(func(r io.Reader) (err error) {
		set, err = charsetOf(r)
		return err
	})
	if err == nil {
		err = open.read(func(r io.Reader) (err error) {
			sample, err = io.ReadAll(io.LimitReader(set.decode(r), sampleBytes))
			return err
		})
	}
	if err != nil {
		return nil, err
	}
	if xmlBookStart.Match(sample) {
		return openXMLBook(open, set)
	}
	book, scan := &Book{Encoding: set.name}, scanMarkup
	if !markupStart.Match(sample) {
		book.Delimiter = delimiterOf(sample, hint)
		scan = func(r io.Reader, emit func(Row) error) error { return scanText(r, book.Delimiter, emit) }
	}
	book.Sheets = []*Sheet{{memo: &memo{}, scan: func(emit func(Row) error) error {
		return open.read(func(r io.Reader) error { return scan(set.decode(r), emit) })
	}}}
	return book, nil
}

// delimiterOf chooses the delimiter that gives the most known headings; then the expected one;
// then the one that splits the most rows alike; then the one that gives the most columns.
func delimiterOf(sample []byte, hint Hint) byte {
	if said := sepLine.FindSubmatch(sample); said != nil {
		return said[1][0]
	}
	best, most := byte(','), []int(nil)
	for _, d := range []byte(delimiters) {
		if merits := hint.merits(sample, d); slices.Compare(merits, most) > 0 {
			best, most = d, merits
		}
	}
	return best
}

func (h Hint) merits(sample []byte, delimiter byte) []int {
	headings, expected, width, rowsOfWidth := 0, 0, 0, map[int]int{}
	_ = scanText(bytes.NewReader(sample), delimiter, func(row Row) error { // a wrong delimiter fails early
		n := len(row.Cells)
		if n < 2 {
			return nil
		}
		if rowsOfWidth[n]++; rowsOfWidth[n] >= rowsOfWidth[width] {
			width = n
		}
		if h.IsHeading != nil && row.Number <= TitleRows+1 {
			headings = max(headings, len(slices.DeleteFunc(row.Filled(), func(s string) bool { return !h.IsHeading(s) })))
		}
		if delimiter == h.Delimiter {
			expected = 1
		}
		return nil
	})
	return []int{headings, expected, rowsOfWidth[width], width}
}

// splitter cuts delimited text into rows as Excel does. Unlike encoding/csv it counts blank
// lines, ends lines at CR too, and takes a quotation mark within a value while still refusing
// one that is never closed.
type splitter struct {
	lines     *bufio.Scanner
	delimiter string
	rest      string // of the current line
	ended     bool   // the current line has a line end
	row, size int    // the current row's number, and its bytes so far
}

func scanText(r io.Reader, delimiter byte, emit func(Row) error) error {
	s := &splitter{lines: bufio.NewScanner(r), delimiter: string(delimiter)}
	s.lines.Buffer(make([]byte, sampleBytes), MaxRowBytes)
	s.lines.Split(s.cutLine)
	for {
		s.row, s.size = s.row+1, 0
		if more, err := s.nextLine(); !more {
			return err
		}
		cells, err := s.cells()
		if err == nil {
			err = emit(Row{Number: s.row, Cells: cells, Unended: !s.ended})
		}
		if err != nil {
			return err
		}
	}
}

func (s *splitter) cutLine(data []byte, atEOF bool) (int, []byte, error) {
	i := bytes.IndexAny(data, "\r\n")
	switch {
	case i < 0 && atEOF && len(data) > 0:
		s.ended = false
		return len(data), bytes.TrimSuffix(data, []byte{0x1a}), nil // DOS ends files so
	case i < 0, i == len(data)-1 && data[i] == '\r' && !atEOF:
		return 0, nil, nil
	}
	s.ended = true
	if bytes.HasPrefix(data[i:], []byte("\r\n")) {
		return i + 2, data[:i], nil
	}
	return i + 1, data[:i], nil
}

func (s *splitter) nextLine() (bool, error) {
	more := s.lines.Scan()
	s.rest = s.lines.Text()
	s.size += len(s.rest) + 1
	switch valid := utf8.ValidString(s.rest); {
	case errors.Is(s.lines.Err(), bufio.ErrTooLong), s.size > MaxRowBytes:
		return false, refuse("dòng %d dài hơn %d byte; có lẽ một dấu ngoặc kép (\") ở đó không được đóng; hãy sửa hoặc xuất lại tệp",
			"row %d is longer than %d bytes; perhaps a quotation mark (\") in it is never closed; correct it or export the file again", s.row, MaxRowBytes)
	case !more, s.lines.Err() != nil:
		return false, s.lines.Err()
	case strings.Contains(s.rest, "\x00"):
		return false, hasNUL(node.Textf("dòng %d", "row %d", s.row))
	case !valid && !s.ended && strings.HasPrefix(s.rest, strings.ToValidUTF8(s.rest, "")):
		return false, refuse("tệp bị cắt ngang giữa một ký tự ở dòng %d, cột %d; hãy xuất hoặc chép lại tệp",
			"the file is cut off within a character in row %d, column %d; export or copy it again", s.row, strings.Count(s.rest, s.delimiter)+1)
	case !valid:
		return false, refuse("dòng %d không phải UTF-8 như phần còn lại của tệp; hãy mở tệp, sửa dòng đó và lưu lại dạng “CSV UTF-8”",
			"row %d is not UTF-8 as the rest of the file is; open the file, correct that row and save it as “CSV UTF-8”", s.row)
	}
	return true, nil
}

func (s *splitter) cells() ([]Cell, error) {
	cells := make([]Cell, 0, min(MaxColumns, strings.Count(s.rest, s.delimiter)+1))
	for more := true; more; {
		var text string
		if inside, quoted := strings.CutPrefix(strings.TrimLeft(s.rest, " "), `"`); quoted {
			var err error
			if text, err = s.quoted(inside, len(cells)+1); err != nil {
				return nil, err
			}
			s.rest, more = strings.CutPrefix(s.rest, s.delimiter)
		} else {
			text, s.rest, more = strings.Cut(s.rest, s.delimiter)
		}
		if len(cells) < MaxColumns {
			cells = append(cells, Cell{Text: unguard(text)})
		} else if text != "" {
			return nil, tooWide(s.row)
		}
	}
	return cells, nil
}

// quoted reads a quoted value, over as many lines as it has. inside follows its opening mark; column is for errors.
func (s *splitter) quoted(inside string, column int) (string, error) {
	var value strings.Builder
	for {
		part, after, closed := strings.Cut(inside, `"`)
		value.WriteString(part)
		s.rest = strings.TrimLeft(after, " ")
		switch {
		case !closed:
			more, err := s.nextLine()
			if !more && err == nil {
				err = refuse("tệp kết thúc khi dấu ngoặc kép (\") ở dòng %d, cột %d chưa đóng; tệp có thể bị cắt ngang, hãy xuất hoặc chép lại",
					"the file ends while a quotation mark (\") is open in row %d, column %d; it may be cut off, export or copy it again", s.row, column)
			}
			if err != nil {
				return "", err
			}
			value.WriteByte('\n')
			inside = s.rest
		case strings.HasPrefix(after, `"`):
			value.WriteByte('"')
			inside = after[1:]
		case s.rest == "" || strings.HasPrefix(s.rest, s.delimiter):
			return value.String(), nil
		default:
			return "", refuse("dòng %d, cột %d: dấu ngoặc kép (\") đặt sai chỗ; trong giá trị phải viết hai dấu liền nhau",
				"row %d, column %d: a quotation mark (\") is out of place; within a value it is written twice", s.row, column)
		}
	}
}

// guard puts an apostrophe before text that a spreadsheet would run as a formula, and before
// text that unguard would otherwise shorten.
func guard(text string) string {
	if strings.Contains(text, ";") {
		text = afterSemicolon.ReplaceAllString(text, ";'$1")
	}
	if text != "" && strings.IndexByte("=+-@\t\r", text[0]) >= 0 || unguardStart(text) != text {
		return "'" + text
	}
	return text
}

// unguard takes off what keeps text from becoming a formula or a number: '=1+1, '0123, ="0123".
func unguard(text string) string {
	if strings.Contains(text, ";'") {
		text = guardedSemicolon.ReplaceAllString(text, ";$1")
	}
	return unguardStart(text)
}

// These match the start of a formula after a semicolon, without and with its guarding apostrophe. With Vietnamese
// regional settings Excel splits CSV at semicolons, so a cell may begin there.
var (
	afterSemicolon   = lazyregexp.New(`;(['"]*[-=+@])`)
	guardedSemicolon = lazyregexp.New(`;'(['"]*[-=+@])`)
)

func unguardStart(text string) string {
	if bare := strings.TrimLeft(text, "'"); bare != text && bare != "" && strings.IndexByte("=+-@\t\r0123456789", bare[0]) >= 0 {
		return text[1:]
	}
	if inside, ok := strings.CutPrefix(text, `="`); ok && inside != "" && strings.IndexByte(inside, '"') == len(inside)-1 {
		return inside[:len(inside)-1]
	}
	return text
}
