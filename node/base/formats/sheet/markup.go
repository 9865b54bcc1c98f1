package sheet

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

// markup collects the rows of a web page's tables, which web systems send under names that end in .xls.
type markup struct {
	classes classes
	inStyle bool            // within a style sheet
	above   map[int]spanned // by column

	row     Row
	rowLook look
	size    int // of the open row's texts

	// The open cell:
	across int       // columns that it spans; 0 while none is open
	down   int       // rows that it spans
	runs   []run     // its text
	look   look      // with that of its text
	inner  []element // its open elements, at most maxDepth
	number *string   // the value that a spreadsheet has noted beside a number's text
}

type element struct {
	name   string
	struck bool // by itself, or by one around it
}

// spanned is a cell that spans several rows, with the last row that it covers.
type spanned struct {
	cell Cell
	last int
}

func (s spanned) repeated() Cell {
	s.cell.Repeated = s.cell.Text != ""
	return s.cell
}

func scanMarkup(r io.Reader, emit func(Row) error) error {
	m, z := &markup{row: Row{Number: 1}, above: map[int]spanned{}, classes: classes{}}, html.NewTokenizer(r)
	z.SetMaxBuf(MaxRowBytes)
	work := meter{file: allowanceFor(0)} // merged cells make the content larger than the file
	for z.Next() != html.ErrorToken {
		work.file.left += contentPerByte * int64(len(z.Raw()))
		token, rowLook := z.Token(), m.rowLook
		endsRow := m.take(token)
		switch {
		case token.Type == html.StartTagToken && token.Data == "frameset":
			return errWebWorkbook
		case len(m.row.Cells) > MaxColumns:
			return tooWide(m.row.Number)
		case m.size > MaxRowBytes:
			return errLongRow
		case endsRow:
			m.row.Hidden = rowLook.hidden
			if err := work.spendRow(m.row); err != nil {
				return err
			}
			if err := emit(m.row); err != nil {
				return err
			}
			m.row, m.size = Row{Number: m.row.Number + 1}, 0
		}
	}
	switch {
	case errors.Is(z.Err(), html.ErrBufferExceeded):
		return errLongRow
	case m.size > 0:
		return refuse("tệp bị cắt ngang ở dòng %d; hãy xuất hoặc chép lại tệp", "the file is cut off in row %d; export or copy it again", m.row.Number)
	}
	return unlessEnd(z.Err())
}

func (m *markup) take(t html.Token) (endsRow bool) {
	switch {
	case t.Type == html.TextToken && m.inStyle:
		m.classes.read(t.Data)
	case t.Type == html.TextToken:
		m.write(t.Data)
	case t.Type == html.CommentToken, t.Type == html.DoctypeToken:
	case t.Data == "style":
		m.inStyle = t.Type == html.StartTagToken
	case t.Data == "td", t.Data == "th":
		if m.closeCell(); t.Type != html.EndTagToken {
			m.openCell(t)
		}
	case t.Data == "tr", t.Data == "table":
		m.closeCell()
		if m.rowLook = (look{}); t.Data == "tr" {
			m.rowLook = m.classes.of(t)
		}
		return len(m.row.Cells) > 0 || t.Data == "tr" && t.Type == html.EndTagToken
	case m.across > 0:
		m.takeInner(t)
	}
	return false
}

// takeInner handles a tag within a cell.
func (m *markup) takeInner(t html.Token) {
	isBlock := t.Data == "p" || t.Data == "div" || t.Data == "li"
	if t.Data == "br" || isBlock && t.Type == html.StartTagToken && len(m.runs) > 0 {
		m.write("\n")
	}
	switch {
	case t.Type == html.StartTagToken && t.Data != "br" && t.Data != "img" && len(m.inner) < maxDepth:
		l := m.classes.of(t)
		m.inner = append(m.inner, element{t.Data, l.struck || m.isStruck()})
		m.look.tinted = m.look.tinted || l.tinted
	case t.Type == html.EndTagToken:
		for i, open := range slices.Backward(m.inner) {
			if open.name == t.Data {
				m.inner = m.inner[:i]
				break
			}
		}
	}
}

func (m *markup) isStruck() bool { return len(m.inner) > 0 && m.inner[len(m.inner)-1].struck }

func (m *markup) write(text string) {
	if m.across > 0 {
		m.runs = append(m.runs, run{text: text, struck: m.isStruck()})
		m.size += len(text)
	}
}

func (m *markup) openCell(t html.Token) {
	m.fillFromAbove()
	m.across, m.down, m.runs, m.inner, m.number = 1, 1, m.runs[:0], m.inner[:0], nil
	m.look = m.classes.of(t).with(m.rowLook)
	for _, a := range t.Attr {
		n, _ := strconv.Atoi(a.Val)
		switch n = min(max(n, 0), MaxColumns); a.Key {
		case "colspan":
			m.across = max(n, 1)
		case "rowspan":
			m.down = n
		case "x:num", "sdval": // of Excel and LibreOffice
			m.number = &a.Val
		}
	}
}

func (m *markup) closeCell() {
	first := Cell{Text: joined(m.runs)}
	if m.number != nil {
		first = notedNumber(first.Text, *m.number)
	}
	if strings.TrimSpace(first.Text) != "" {
		first.Struck, first.Tinted = strikeOf(m.runs, m.look.struck), m.look.tinted
	}
	first.Across = uint16(max(0, m.across-1))
	for cell := first; m.across > 0; m.across, cell = m.across-1, (Cell{}) {
		m.above[len(m.row.Cells)] = spanned{cell, m.row.Number + m.down - 1}
		if m.row.Cells = append(m.row.Cells, cell); m.across == 1 {
			m.fillFromAbove()
		}
	}
	m.runs, m.number = m.runs[:0], nil
}

var separators = strings.NewReplacer(".", "", ",", "", " ", "", "\u00a0", "")

// notedNumber returns a cell as a number if its text shows the digits of the value that is noted beside it. That
// settles whether the point in 1.125 is a decimal one. A date, a percentage or a code with leading zeros stays text.
func notedNumber(text, value string) Cell {
	value = cmp.Or(value, strings.TrimSpace(text)) // Excel notes no value that equals the text.
	digits := func(s string) string { return strings.TrimRight(separators.Replace(strings.TrimSpace(s)), "0") }
	if cell := new(catalog).number(value, style{}); cell.Kind == Number && digits(text) == digits(cell.Text) {
		return cell
	}
	return Cell{Text: text}
}

func (m *markup) fillFromAbove() {
	for m.above[len(m.row.Cells)].last >= m.row.Number {
		m.row.Cells = append(m.row.Cells, m.above[len(m.row.Cells)].repeated())
	}
}

// padded lengthens cells to at least n.
func padded(cells []Cell, n int) []Cell {
	return append(cells, make([]Cell, max(0, n-len(cells)))...)
}
