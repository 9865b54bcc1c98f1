package sheet

import (
	"bytes"
	"io"
	"slices"
	"strings"
)

// A few bytes of a workbook can stand for much content: they are compressed, and any number of cells can show one
// shared or merged text. So reading is limited by the content, in proportion to the file's size and to its rows. The
// unit is a byte of a cell's text.
const (
	baseContent    = 1 << 20
	contentPerByte = 16      // of the file
	contentPerRow  = 2 << 10 // below a sheet's first rows, which are all searched for headings

	cellCost    = 12 // also of an empty cell to the left of a filled one, of a merge, and of a run of text
	tagCost     = 2  // of a tag or an attribute of XML
	markupShare = 8  // and so many bytes of XML count as one
)

var errTooMuchContent = refuse(
	"nội dung quá lớn so với tệp (tối đa %d MB, cộng %d lần cỡ tệp và %d KB mỗi dòng), "+
		"thường do một đoạn chữ dài lặp lại ở nhiều ô"+copyListVI,
	"the content is too large for the file (at most %d MB, plus %d times the file's size and %d KB a row), "+
		"as when many cells repeat a long text"+copyListEN,
	baseContent>>20, contentPerByte, contentPerRow>>10)

// allowance is how much more content may be read from a file before it is refused. All its sheets share it.
type allowance struct{ left int64 }

func allowanceFor(fileSize int64) *allowance {
	return &allowance{baseContent + contentPerByte*fileSize}
}

// meter counts the content of one sheet or part. A sheet is read several times, and only its costliest pass counts.
type meter struct {
	file        *allowance
	used, taken int64
	rows        int
}

func (m *meter) restart() { m.used, m.rows = 0, 0 }

func (m *meter) spend(n int) error {
	m.used += int64(n)
	more := max(0, m.used-m.taken)
	if more > m.file.left {
		return errTooMuchContent
	}
	m.file.left, m.taken = m.file.left-more, m.taken+more
	return nil
}

// spendRow counts a row's cells and the texts that it repeats from above. Its own texts were counted as they were read.
func (m *meter) spendRow(row Row) error {
	cost := cellCost * len(row.Cells)
	for _, c := range row.Cells {
		if c.Repeated {
			cost += len(c.Text)
		}
	}
	if slices.ContainsFunc(row.Cells, func(c Cell) bool { return !c.Repeated && strings.TrimSpace(c.Text) != "" }) {
		if m.rows++; m.rows > headRows {
			cost -= contentPerRow
		}
	}
	return m.spend(cost)
}

// markup returns a reader that counts the XML that passes through it.
func (m *meter) markup(r io.Reader) io.Reader { return meteredReader{r, m} }

type meteredReader struct {
	r io.Reader
	m *meter
}

func (r meteredReader) Read(p []byte) (int, error) {
	n, err := r.r.Read(p)
	tags := bytes.Count(p[:n], []byte("<")) + bytes.Count(p[:n], []byte("="))
	if over := r.m.spend(tagCost*tags + n/markupShare); over != nil {
		return 0, over
	}
	return n, err
}

// budget is a reader that fails with an error when more is read than was granted.
type budget struct {
	r    io.Reader
	left int
	err  error
}

func (b *budget) Read(p []byte) (int, error) {
	if b.left <= 0 {
		return 0, b.err
	}
	n, err := b.r.Read(p)
	b.left -= n
	return n, err
}
