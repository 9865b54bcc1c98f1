package form

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/xuri/excelize/v2"
	"golang.org/x/net/html/charset"
)

// elementQuotas maps the XML elements that have a limit of their own to it. All other elements share one limit.
var elementQuotas = map[string]*quota{
	"sheet": sheetQuota, "row": allRowQuota, "c": formattedQuota, "v": valueQuota, "is": valueQuota,
	"mergeCell": mergeQuota, "col": columnQuota,
}

// census counts a workbook's contents against the limits before excelize parses it, and notes what excelize omits.
type census struct {
	limits  limits
	used    int // cells of the sheets that are done, in the areas with content
	counts  map[*quota]int
	area    int         // cells of the sheets that are done, up to the farthest of each
	lengths map[int]int // of the shared texts, by their numbers
	uses    map[int]int // how many cells show each
}

func (c *census) add(q *quota, n int) error {
	c.counts[q] += n
	return c.limits.check(q, c.counts[q])
}

// checkTexts counts the shared texts that cells show against the limit on text. It runs last, because the cells and
// their shared texts are in different parts.
func (c *census) checkTexts() error {
	for i, cells := range c.uses {
		if err := c.add(textQuota, min(cells, textQuota.most/max(1, c.lengths[i])+1)*c.lengths[i]); err != nil {
			return err
		}
	}
	return nil
}

// partReader holds the state while one XML file of a workbook is scanned and counted against the limits.
type partReader struct {
	*census
	*part
	open       []string // the names of the elements that haven't ended
	row, col   int      // of the last cell
	rows, cols int      // of the farthest
	shared     bool     // the open cell shows a shared text
	text       []byte   // of the open value
	texts      int      // shared ones so far
	merges     []area
	filled     area      // from A1 to the last row and the last column with content
	cell       emptyCell // the open one, as long as it is empty
	empty      []emptyCell
	from, to   int             // the bytes of the present token
	recoded    bool            // it isn't UTF-8, so those aren't the part's own bytes
	fills      map[string]bool // by a shared formula's number: whether a cell states the formula
}

// count scans one file of a workbook as XML, and counts its contents against the limits. Where parsing fails, the
// library's fails too, or else the file is a picture.
func (c *census) count(p *part) error {
	for tag := range bytes.SplitSeq(p.content, []byte("<")) {
		if err := c.limits.check(attributeQuota, bytes.Count(tag, []byte("="))); err != nil {
			return err
		}
	}
	r := &partReader{census: c, part: p, fills: map[string]bool{}}
	d := xml.NewDecoder(bytes.NewReader(p.content))
	d.CharsetReader = func(label string, input io.Reader) (io.Reader, error) {
		r.recoded = true
		return charset.NewReaderLabel(label, input)
	}
	for {
		token, end := d.RawToken()
		if end != nil {
			return r.finish()
		}
		r.from, r.to = r.to, int(d.InputOffset())
		if err := r.take(token); err != nil {
			return err
		}
	}
}

func (r *partReader) take(token xml.Token) error {
	switch t := token.(type) {
	case xml.StartElement:
		r.open = append(r.open, t.Name.Local)
		return cmp.Or(r.limits.check(depthQuota, len(r.open)), r.countElement(t.Name.Local), r.start(t))
	case xml.EndElement:
		if t.Name.Local == "v" && r.shared {
			r.uses[atoi(strings.TrimSpace(string(r.text)))]++
		}
		if t.Name.Local == "c" && r.cell.row > 0 {
			r.cell.to = int32(r.to)
			r.empty, r.cell = append(r.empty, r.cell), emptyCell{}
		}
		r.open, r.text = r.open[:max(0, len(r.open)-1)], r.text[:0]
	case xml.CharData:
		if r.cell.row > 0 && (r.within("v") || r.within("is")) {
			r.noteContent()
		}
		return r.countText(t)
	}
	return nil
}

func (r *partReader) within(name string) bool { return slices.Contains(r.open, name) }

func (r *partReader) countElement(name string) error {
	const runBytes = 8 // that a piece of a shared text costs each cell beside its letters
	switch {
	case name == "si":
		r.texts++
	case r.within("si"):
		r.lengths[r.texts-1] += runBytes
	case r.within("calcChain"): // which the library isn't given
		return nil
	}
	return r.add(cmp.Or(elementQuotas[name], elementQuota), 1)
}

func (r *partReader) countText(text []byte) error {
	switch {
	case r.within("si"):
		r.lengths[r.texts-1] += len(text)
	case r.within("v") && r.shared:
		r.text = append(r.text, text...)
	case r.within("v"), r.within("is"):
		return r.add(textQuota, len(text))
	}
	return nil
}

func (r *partReader) start(e xml.StartElement) error {
	switch name := e.Name.Local; {
	case r.within("calcChain"):
	case name == "row":
		return r.reach(cmp.Or(atoi(attribute(e, "r")), r.row+1), 0)
	case name == "c":
		r.shared = attribute(e, "t") == "s"
		at := area{top: r.row, left: r.col + 1}
		if ref := attribute(e, "r"); ref != "" {
			at = cornersOf(ref)
		}
		r.cell = emptyCell{row: int32(at.top), col: int32(at.left), from: int32(r.from)}
		return r.reach(at.top, at.left)
	case name == "mergeCell":
		a := cornersOf(attribute(e, "ref"))
		r.merges = append(r.merges, a)
		return r.reach(a.bottom, a.right)
	case name == "f":
		r.noteContent()
		return r.noteFormula(e)
	case name == "sheet":
		r.sheets = append(r.sheets, sheetLink{attribute(e, "name"), attribute(e, "id")})
	case name == "Relationship":
		r.links = append(r.links, link{attribute(e, "Id"), path.Base(attribute(e, "Type")), attribute(e, "Target")})
	}
	return nil
}

// noteContent notes that the open cell, if any, isn't empty.
func (r *partReader) noteContent() {
	r.filled.bottom, r.filled.right = max(r.filled.bottom, int(r.cell.row)), max(r.filled.right, int(r.cell.col))
	r.cell = emptyCell{}
}

// reach records a cell's position and checks the sheet's size, since the library allocates all cells up to the last.
func (r *partReader) reach(row, col int) error {
	r.row, r.col, r.rows, r.cols = row, col, max(r.rows, row), max(r.cols, col)
	return cmp.Or(r.limits.check(rowQuota, r.rows), r.limits.check(formattedQuota, r.area+r.rows*max(1, r.cols)))
}

func (r *partReader) noteFormula(e xml.StartElement) error {
	switch ref, number := attribute(e, "ref"), attribute(e, "si"); attribute(e, "t") {
	case excelize.STCellFormulaTypeArray:
		a := cornersOf(cmp.Or(ref, address(r.row, r.col)))
		r.arrays = append(r.arrays, a)
		if r.limits == forStored {
			return nil
		}
		rows, cols := min(a.bottom-a.top+1, MaxRows), a.right-a.left+1
		return r.add(valueQuota, rows*cols-1)
	case excelize.STCellFormulaTypeShared:
		// The library searches the sheet for each shared formula, and again for each cell whose formula it lacks.
		if ref != "" || !r.fills[number] {
			r.fills[number] = ref != ""
			return r.add(fillQuota, 1)
		}
	}
	return nil
}

// finish notes what lies outside a sheet's form. For an upload, it refuses a form that is too large.
func (r *partReader) finish() error {
	rows, cols := r.filled.bottom, max(r.filled.right, 2)
	for _, a := range r.merges {
		rows, cols = max(rows, a.bottom), max(cols, a.right)
	}
	r.size = max(r.rows*max(1, r.cols), len(r.empty))
	r.surplus = slices.DeleteFunc(r.empty, func(c emptyCell) bool {
		return r.recoded || int(c.row) <= rows+blankRows && int(c.col) <= cols
	})
	if r.limits == forStored {
		return nil
	}
	r.area += r.rows * max(1, r.cols)
	if r.used += r.filled.bottom * cols; r.filled.bottom == 0 {
		cols = 0 // A sheet without content isn't read.
	}
	return cmp.Or(r.checkMerges(), r.limits.check(widthQuota, cols), r.limits.check(cellQuota, r.used))
}

// checkMerges refuses merged cells that overlap. Excel takes them for damage, and the library is slow to join them.
func (r *partReader) checkMerges() error {
	for i, a := range r.merges {
		if slices.ContainsFunc(r.merges[:i], func(b area) bool { return a != b && a.overlaps(b) }) {
			return invalid("Các ô gộp ở %s chồng lên nhau. Hãy bỏ gộp rồi gộp lại.",
				"the merged cells at %s overlap; unmerge them and merge them again", address(a.top, a.left))
		}
	}
	return nil
}

func attribute(e xml.StartElement, name string) (value string) {
	for _, a := range e.Attr {
		if a.Name.Local == name {
			value = a.Value // the library takes the last too
		}
	}
	return value
}
