package form

import (
	"strconv"
	"strings"
)

// Take reads the inputs of a copy of the template that was filled in with Excel. Lists may have
// grown; any other change of the tables is refused, since numbers would land in wrong cells.
func (f *Form) Take(content []byte) (Values, error) {
	sheets, b, err := f.readCopy(content)
	if err != nil {
		return nil, err
	}
	v := b.values
	for _, in := range f.Inputs(v) {
		c := sheets[in.Sheet].at(b.rowOf(in.Sheet, in.Row)+in.Extra, in.Col)
		if v[in.Ref] = oneLine(strings.TrimPrefix(c.text, in.prefix)); c.number {
			n, _ := strconv.ParseFloat(c.text, 64)
			v[in.Ref] = in.AsTyped(c.value(n))
			if in.Kind == Text && strings.Trim(c.format, "0") == "" { // as in 0000000000
				v[in.Ref] = c.format[min(len(v[in.Ref]), len(c.format)):] + v[in.Ref]
			}
		} else if blank(v[in.Ref]) {
			v[in.Ref] = ""
		}
	}
	return v, nil
}

// readCopy returns the sheets of a filled-in copy of the template, and an empty book whose lists are as long as its.
func (f *Form) readCopy(content []byte) ([]*sheet, *Book, error) {
	sheets, _, err := f.limits.readSheets(content)
	if err != nil {
		return nil, nil, err
	}
	if len(sheets) < len(f.sheets) {
		return nil, nil, invalid("Tệp này không phải biểu của báo cáo: thiếu trang tính.",
			"this file isn't the report's form: a sheet is missing")
	}
	b := &Book{form: f, values: Values{}, extra: map[*Table]int{}}
	for _, t := range f.Tables {
		added := height(sheets[t.Sheet], b.rowOf(t.Sheet, t.top)) - height(f.sheets[t.Sheet], t.top)
		if added > 0 && added <= maxExtra && t.Grows() {
			b.extra[t], b.values[Ref{t.Sheet, t.Last, t.NameColumn, added}] = added, ""
		} else if added != 0 {
			return nil, nil, changed(f.sheets[t.Sheet], t.top, t.left)
		}
		if err := b.sameWords(t, sheets[t.Sheet]); err != nil {
			return nil, nil, err
		}
	}
	return sheets, b, nil
}

// height is the number of rows of the table that begins in a row.
func height(s *sheet, top int) int {
	for _, b := range s.blocks() {
		if b.top == top {
			return b.bottom - top + 1
		}
	}
	return 0
}

// sameWords returns an error if a filled-in sheet has other headings or row names than the template's table.
func (b *Book) sameWords(t *Table, filled *sheet) error {
	s := b.form.sheets[t.Sheet]
	for row := t.top; row <= t.Last; row++ {
		for _, c := range s.row(row) {
			describes := c.worded() && (row < t.First || t.Shape == Fixed && c.left == t.NameColumn)
			if describes && Plain(c.text) != Plain(filled.at(b.rowOf(t.Sheet, row), c.left).text) {
				return changed(s, row, c.left)
			}
		}
	}
	return nil
}

func changed(s *sheet, row, col int) error {
	return invalid("Bảng trong tệp này khác biểu của tỉnh (trang “%s”, ô %s). Hãy điền vào tệp lấy từ nút “Mở trong Excel”, không thêm bớt dòng, cột.",
		"this file's table differs from the province's form (sheet “%s”, cell %s); fill in the file from “Open in Excel” and keep its rows and columns", s.name, address(row, col))
}
