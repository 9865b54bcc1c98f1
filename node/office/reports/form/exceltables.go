package form

import (
	"html"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// excelTable is a range that was made with "Format as Table". Excel takes a file for damaged if the names of its
// columns differ from the cells that head them. The library would drop its row of totals and its columns' formulas, so
// it is kept from the library and changed here.
type excelTable struct {
	*part
	area
	headed bool
}

var (
	tableRanges = lazyregexp.New(`\sref=["']([^"']*)`) // the first is the table's, the others are of its filter
	noHeadings  = lazyregexp.New(`\sheaderRowCount=["']0`)
	columnNames = lazyregexp.New(`<(?:\w+:)?tableColumn\s(?:[^>]*?\s)?name="([^"]*)"`)
)

func excelTablesOf(all parts, sheet *part) (tables []excelTable) {
	for _, p := range all.related(sheet.name, "table") {
		if ref := tableRanges.FindSubmatch(p.content); ref != nil {
			tables = append(tables, excelTable{p, cornersOf(string(ref[1])), !noHeadings.Match(p.content)})
		}
	}
	return tables
}

// mayHead reports whether a value may be written into a cell that could head a column of a table. A heading is a text
// of one line that no other column has, and a column that formulas call by its name keeps it.
func (b *Book) mayHead(r Ref, value any) bool {
	s := b.form.sheets[r.Sheet]
	for _, t := range s.tables {
		if !t.headed || r.Row != t.top || r.Extra > 0 || r.Col < t.left || r.Col > t.right {
			continue
		}
		text, _ := value.(string)
		taken := slices.ContainsFunc(s.row(t.top), func(c *cell) bool {
			return strings.EqualFold(b.Text(s.ref(c)), text)
		})
		return text != "" && text == oneLine(text) && !taken && !b.callsColumn(t, b.form.cell(r).text)
	}
	return true
}

func (b *Book) callsColumn(t excelTable, heading string) bool {
	called := "[" + heading + "]"
	for _, formula := range b.formulas {
		if strings.Contains(formula, called) {
			return true
		}
	}
	for _, name := range b.file.GetDefinedName() {
		if strings.Contains(name.RefersTo, called) {
			return true
		}
	}
	return strings.Contains(html.UnescapeString(string(t.content)), called)
}

// tablePart returns a table's XML with the book's rows and headings.
func (b *Book) tablePart(s *sheet, t excelTable) []byte {
	xml := replaceGroup(t.content, tableRanges, func(ref string) string {
		return changeRanges(ref, func(a area) area { return b.stretched(s.index, a) })
	})
	col := t.left - 1
	return replaceGroup(xml, columnNames, func(name string) string {
		col++
		if heading, written := b.shown[Ref{Sheet: s.index, Row: t.top, Col: col}].(string); written && t.headed {
			return heading
		}
		return name
	})
}
