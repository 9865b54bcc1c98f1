package form

import (
	"errors"
	"slices"

	"github.com/xuri/excelize/v2"
)

// What Read finds in a workbook can't change between releases. So a template that it would misread is repaired when it
// is uploaded, and older programs read the same.

// repair changes a template's workbook.
type repair func(*excelize.File) error

// repairs returns the changes that a form needs and that move no cell.
func (f *Form) repairs() (all []repair) {
	for _, s := range f.sheets {
		if s.hidden {
			continue
		}
		for _, b := range s.blocks() {
			b.readHeadings()
			if b.numbersColumnsFromZero() {
				cell := address(b.body, b.left)
				all = append(all, func(file *excelize.File) error { return file.SetCellStr(s.name, cell, "(0)") })
				b.body++
			}
			if len(f.Tables) == 0 && b.body > b.bottom && b.hasListHeadings() && !b.lacksRows() {
				all = append(all, b.ruleRowsBelow)
			}
		}
	}
	return all
}

// numbersColumnsFromZero reports whether the row under the headings is "0, 1, 2 …", which Read takes for an entry.
func (b *block) numbersColumnsFromZero() bool {
	cells := slices.DeleteFunc(b.row(b.body), func(c *cell) bool { return c.left < b.left || c.text == "" })
	isNoMark := func(c *cell) bool { return c.formula != "" || !columnMark.MatchString(c.text) }
	return b.body > b.top && len(cells) > 2 && cells[0].left == b.left && !slices.ContainsFunc(cells, isNoMark) &&
		cells[0].text == "0" && cells[1].text == "1" && cells[2].text == "2"
}

// ruleRowsBelow gives borders to the rows under ruled headings, down to an empty row or the form's foot.
func (b *block) ruleRowsBelow(file *excelize.File) (err error) {
	for row := b.body; ; row++ {
		cells := slices.DeleteFunc(b.row(row), func(c *cell) bool { return c.left < b.left || c.left > b.right })
		first := slices.IndexFunc(cells, func(c *cell) bool { return c.text != "" })
		if first < 0 || footWords.MatchString(Plain(cells[first].text)) {
			return err
		}
		for _, c := range cells {
			err = errors.Join(err, b.rule(file, c.area, c.text == "" && c.formula == ""))
		}
	}
}

// repaired returns the form's workbook with some repairs.
func (f *Form) repaired(repairs []repair) ([]byte, error) {
	file, err := open(f.content)
	if err != nil {
		return nil, unreadable()
	}
	for _, apply := range repairs {
		if err := apply(file); err != nil {
			return nil, unreadable()
		}
	}
	out, err := file.WriteToBuffer()
	if err != nil {
		return nil, unreadable()
	}
	return out.Bytes(), nil
}
