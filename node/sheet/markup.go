package sheet

import (
	"errors"
	"io"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

// markup collects the rows of a web page's tables, or of Excel's XML of 2003: web systems send
// both under names that end in .xls.
type markup struct {
	row    Row
	text   strings.Builder // of the open cell
	size   int             // of the open row's texts
	across int             // columns that the open cell spans; 0 while none is open
	down   int             // rows that it spans
	struck Strike          // of the open cell
	above  map[int]spanned // by column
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
	m, z := &markup{row: Row{Number: 1}, above: map[int]spanned{}}, html.NewTokenizer(r)
	z.SetMaxBuf(MaxRowBytes)
	work := meter{file: allowanceFor(0)} // merged cells make the content larger than the file
	for z.Next() != html.ErrorToken {
		work.file.left += contentPerByte * int64(len(z.Raw()))
		endsRow := m.take(z.Token())
		switch {
		case len(m.row.Cells) > MaxColumns:
			return tooWide(m.row.Number)
		case m.size > MaxRowBytes:
			return errLongRow
		case endsRow:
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
	if t.Type == html.TextToken {
		if m.across > 0 {
			m.text.WriteString(t.Data)
			m.size += len(t.Data)
		}
		return false
	}
	switch name := strings.TrimPrefix(t.Data, "ss:"); name {
	case "br":
		m.text.WriteByte('\n')
	case "s", "strike", "del":
		m.struck = WhollyStruck
	case "td", "th", "cell":
		if m.closeCell(); t.Type != html.EndTagToken {
			m.openCell(t.Attr)
		}
	case "tr", "row", "table":
		m.closeCell()
		return len(m.row.Cells) > 0 || name != "table" && t.Type == html.EndTagToken
	}
	return false
}

func (m *markup) openCell(attributes []html.Attribute) {
	m.fillFromAbove()
	m.text.Reset()
	m.across, m.down, m.struck = 1, 1, NotStruck
	for _, a := range attributes {
		n, _ := strconv.Atoi(a.Val)
		switch n = min(max(n, 0), MaxColumns); a.Key {
		case "colspan":
			m.across = max(n, 1)
		case "ss:mergeacross":
			m.across = n + 1
		case "rowspan":
			m.down = n
		case "style":
			if strings.Contains(a.Val, "line-through") {
				m.struck = WhollyStruck
			}
		case "ss:index":
			m.row.Cells = padded(m.row.Cells, n-1)
		}
	}
}

func (m *markup) closeCell() {
	first := Cell{Text: m.text.String(), Across: uint16(max(0, m.across-1)), Struck: m.struck}
	for cell := first; m.across > 0; m.across, cell = m.across-1, (Cell{}) {
		m.above[len(m.row.Cells)] = spanned{cell, m.row.Number + m.down - 1}
		if m.row.Cells = append(m.row.Cells, cell); m.across == 1 {
			m.fillFromAbove()
		}
	}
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
