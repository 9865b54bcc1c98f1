package imports

import (
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/node/internal/base/listrows"
	"github.com/vungxa/vungxa/node/sheet"
)

// rowHeader describes the table's header to package listrows, which tells the rows below it apart.
func (t *table) rowHeader() listrows.Header {
	h := listrows.Header{
		Sheet: t.sheet.Name, Above: t.above(), Number: t.header.Number, Headings: t.headings, Basic: t.basic,
		Rows:   append([]sheet.Row{t.header}, t.headerRows...),
		First:  slices.IndexFunc(t.header.Cells, func(c sheet.Cell) bool { return c.Text != "" }),
		Serial: slices.IndexFunc(t.headings, isSerial),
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
	return listrows.New(h)
}

// above returns the texts above the headings, such as the letterhead and the title.
func (t *table) above() (texts []string) {
	top := t.header.Number
	if len(t.headerRows) > 0 {
		top = t.headerRows[0].Number
	}
	for _, row := range t.head {
		if row.Number < top {
			texts = append(texts, row.Filled()...)
		}
	}
	return texts
}

// checkHalves refuses a list that is set in two halves, if the right one has any entry.
func (t *table) checkHalves() error {
	var headings []string
	last := -1
	for i, path := range t.paths {
		if _, leaf := split(path); leaf != "" && !isSerial(leaf) && !t.isMergedWithLeft(i) {
			headings, last = append(headings, plainName(strings.Join(path, " "))), i
		}
	}
	hasRightHalf := func(row sheet.Row) bool { return row.At(last).Text != "" || row.At(last-1).Text != "" }
	if listrows.HasHalves(headings) && slices.ContainsFunc(t.sample, hasRightHalf) {
		return listrows.ErrHalves
	}
	return nil
}

func hasDigit(s string) bool { return strings.ContainsFunc(s, unicode.IsDigit) }

func isDigits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }

func every(texts []string, is func(string) bool) bool {
	return !slices.ContainsFunc(texts, func(s string) bool { return !is(s) })
}
