package form

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// A clerk who wants a list often sends only its headings. The rows are added to the workbook itself, and not just to
// our reading of it, so that older programs and Excel show the same list.

// addedRows is how many blank rows such a list gets. A commune adds more as it needs them.
const addedRows = 3

// footWords begin the notes and signatures under a table, in text normalised by Plain.
var footWords = lazyregexp.New(`^(ghi chu|luu y|chu y|huong dan|noi nhan|nguoi (lap|bao cao|tong hop)|lap bieu|` +
	`xac nhan|thu truong|chu tich|ke toan|tm|kt|ky)\b|\bngay\b.*\bthang\b.*\bnam\b`)

// signWords are found only in a block of signatures, and not among a list's headings.
var signWords = lazyregexp.New(`^(nguoi lap( bieu)?|thu truong.*|chu tich.*|(tm|kt) .*)$|\b(ghi ro|dong dau)\b`)

// WithListRows returns a template in which each table that has only headings is followed by blank rows. It also
// rules the rows under ruled headings if the template has no other table, and writes a column's number 0 as "(0)". Any
// other template is returned as it is.
func WithListRows(content []byte) ([]byte, error) {
	f, err := Read(content, nil)
	if err != nil {
		return nil, err
	}
	if repairs := f.repairs(); len(repairs) > 0 {
		if content, err = f.repaired(repairs); err != nil {
			return nil, err
		}
		if f, err = Read(content, nil); err != nil {
			return nil, err
		}
	}
	var additions []repair
	for _, b := range slices.Backward(f.bareLists()) { // so that inserted rows move no list that is still to come
		additions = append(additions, b.addRows)
	}
	if len(additions) == 0 {
		return content, nil
	}
	return f.repaired(additions)
}

// bareLists returns the blocks that are headings without any row to fill in.
func (f *Form) bareLists() (lists []*block) {
	for _, s := range f.sheets {
		blocks := s.blocks()
		for _, b := range blocks {
			b.readHeadings()
		}
		for i, b := range blocks {
			isRuled := slices.ContainsFunc(b.row(b.top), func(c *cell) bool { return c.boxed })
			hasRowsApart := i+1 < len(blocks) && blocks[i+1].body == blocks[i+1].top // behind a spacing row
			if !s.hidden && (isRuled || len(f.Tables) == 0) && !hasRowsApart && b.hasListHeadings() && b.lacksRows() {
				lists = append(lists, b)
			}
		}
	}
	return lists
}

// hasListHeadings reports whether a block begins with the headings of columns, rather than being a letterhead, a row
// of questions or of signatures.
func (b *block) hasListHeadings() bool {
	named, hasSerial := 0, false
	for _, k := range b.columns {
		if len(k.heads) == 0 {
			continue
		}
		if strings.HasSuffix(k.heads[0], ":") || signWords.MatchString(k.leaf) ||
			strings.HasPrefix(Plain(k.heads[0]), "cong hoa xa hoi") {
			return false
		}
		named, hasSerial = named+1, hasSerial || serialHead.MatchString(k.leaf)
	}
	return !b.hiddenRow[b.top] && (len(b.row(b.top)) > 2 || hasSerial) && 5*named >= 4*len(b.columns)
}

// lacksRows reports whether the headings are followed by nothing, by a foot, or at once by a numbered list's total.
func (b *block) lacksRows() bool {
	for _, c := range b.row(b.body) {
		switch {
		case blank(c.text):
		case b.body > b.bottom:
			return footWords.MatchString(Plain(c.text)) || strings.ContainsAny(c.text[:1], "*(")
		default:
			return b.body == b.bottom && c.worded() && b.totals(b.body) &&
				serialHead.MatchString(b.columns[b.left].leaf)
		}
	}
	return b.body > b.bottom
}

// addRows puts blank, ruled rows under the block's headings. It uses the empty rows that are there, and inserts the
// rest.
func (b *block) addRows(file *excelize.File) error {
	merged, err := file.GetMergeCells(b.name, true)
	if err != nil {
		return err
	}
	first, free := b.body, addedRows+1 // One more keeps the list apart from what follows.
	for _, m := range merged {
		if a := areaOf(m[0]); a.top < b.body {
			first = max(first, a.bottom+1)
		} else if a.top < b.body+free {
			free = a.top - b.body
		}
	}
	isUsed := func(c *cell) bool { return c.text != "" || c.formula != "" || c.boxed }
	for i := range free {
		if slices.ContainsFunc(b.row(first+i), isUsed) || b.hiddenRow[first+i] {
			free = min(free, i)
		}
	}
	missing := addedRows + 1 - free
	if b.body == b.bottom { // The total belongs to the list.
		missing = addedRows
	}
	if missing > 0 {
		err = file.InsertRows(b.name, first+free, missing)
	}
	for col := b.left; col <= b.right; col = max(col, b.at(b.body-1, col).right) + 1 {
		heading := b.at(b.body-1, col)
		if !heading.boxed {
			err = errors.Join(err, b.rule(file, area{b.top, col, first - 1, heading.right}, false))
		}
		err = errors.Join(err, b.addColumn(file, area{first, col, first + addedRows - 1, heading.right}))
	}
	return err
}

// addColumn makes the blank cells under one heading. The first column is numbered or dotted, since a reader finds a
// sheet's end by its texts.
func (b *block) addColumn(file *excelize.File, a area) error {
	err := b.rule(file, a, true)
	for row := a.top; row <= a.bottom; row++ {
		if a.right > a.left {
			err = errors.Join(err, file.MergeCell(b.name, address(row, a.left), address(row, a.right)))
		}
		if serialHead.MatchString(b.columns[a.left].leaf) {
			err = errors.Join(err, file.SetCellValue(b.name, address(row, a.left), row-a.top+1))
		} else if a.left == b.left {
			err = errors.Join(err, file.SetCellValue(b.name, address(row, a.left), "…"))
		}
	}
	return err
}

// rule gives cells borders, and keeps the rest of their style, such as a column's format for dates. It unlocks inputs,
// in case the sheet is protected.
func (b *block) rule(file *excelize.File, a area, areInputs bool) error {
	for row := a.top; row <= a.bottom; row++ {
		from, to := address(row, a.left), address(row, a.right)
		id, err := file.GetCellStyle(b.name, from)
		if err != nil {
			return err
		}
		style, _ := file.GetStyle(id) // One that can't be read counts as none.
		style = cmp.Or(style, &excelize.Style{})
		style.Border = nil
		for _, side := range []string{"left", "right", "top", "bottom"} {
			style.Border = append(style.Border, excelize.Border{Type: side, Color: "000000", Style: 1})
		}
		if areInputs {
			style.Protection = &excelize.Protection{Locked: false}
		}
		if id, err = file.NewStyle(style); err != nil {
			return err
		}
		if err := file.SetCellStyle(b.name, from, to, id); err != nil {
			return err
		}
	}
	return nil
}
