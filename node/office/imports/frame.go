package imports

import (
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
)

// rowHeader describes the table's header to package listrows, which tells the rows below it apart.
func (t *table) rowHeader() listrows.Header {
	h := listrows.Header{
		Sheet: t.sheet.Name, Above: t.rowsAbove(), Number: t.header.Number, Headings: t.headings, Basic: t.basic,
		Rows:   append([]sheet.Row{t.header}, t.headerRows...),
		First:  slices.IndexFunc(t.header.Cells, func(c sheet.Cell) bool { return c.Text != "" }),
		Serial: slices.IndexFunc(t.headings, isSerial), Sample: t.sample, IsUnattended: t.isUnattended,
	}
	if !t.basic {
		if h.Choice = t.choice; h.Serial < 0 && t.leftovers.serials[0] {
			h.Serial = 0
		}
	}
	if t.widths != nil {
		h.Fits = t.fits
	}
	return h
}

func (v *converter) classifier() *listrows.Classifier {
	h := v.table.rowHeader()
	if v.Collection != nil {
		title := v.cellOf(v.Collection.TitleField)
		h.FirstIsEnough = title != nil && slices.Contains(title.from, h.First)
	}
	if key := v.keyCell(); key != nil {
		h.Key = key.from
	}
	return listrows.New(h)
}

// rowsAbove returns the rows above the headings, such as the letterhead and the title.
func (t *table) rowsAbove() []sheet.Row {
	top := t.header.Number
	if len(t.headerRows) > 0 {
		top = t.headerRows[0].Number
	}
	return slices.DeleteFunc(slices.Clone(t.head), func(row sheet.Row) bool { return row.Number >= top })
}

func (t *table) above() (texts []string) {
	for _, row := range t.rowsAbove() {
		texts = append(texts, row.Filled()...)
	}
	return texts
}

// checkHalves refuses a list that is set in two halves, if the right one has any entry.
func (t *table) checkHalves() error {
	right := listrows.RightHalf(t.paths)
	if right >= 0 && slices.ContainsFunc(t.sample, func(row sheet.Row) bool { return row.At(right).Text != "" }) {
		return listrows.ErrHalves
	}
	return nil
}

func hasDigit(s string) bool { return strings.ContainsFunc(s, unicode.IsDigit) }

func isDigits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }

func every(texts []string, is func(string) bool) bool {
	return !slices.ContainsFunc(texts, func(s string) bool { return !is(s) })
}
