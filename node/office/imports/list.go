package imports

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/records/schema"
)

// List is a file's table as an import sees it, before there is any register to put it in.
type List struct {
	Title   string // the line above the table that names it; may be empty
	Sheet   string
	Sheets  []string
	Header  int // the row at which the headings were found
	Columns []ListColumn
	Rows    int                  // of data
	Skipped int                  // totals, subheadings, signatures and rows that are struck through
	Layout  *listrows.FileLayout // see Choices.Sheets
}

// ListColumn is one of a list's columns.
type ListColumn struct {
	Letter string
	// Headings are those above the column, from the top down. There are none if the column has no heading.
	Headings []string
	Serial   bool // it only counts the rows
	Joined   bool // it stands under the same merged heading as the column before it
	Cells    []sheet.Cell
	Totals   []sheet.Cell // what it has in the rows of totals, and in the headings of sections
	// Units are those that the table states for it, or else for all its columns. Counts may have none of them.
	Units []units.Unit
	// Label is set for a column that only the layout implies, such as the groups' headings. So are Choices, if all of
	// its possible values are known.
	Label   string
	Choices []string
}

// commonHeadings are usual column headings, by which an unknown list's header row is told apart from its letterhead.
const commonHeadings = "STT|TT|Số TT|Số thứ tự|Họ và tên|Họ tên|Họ tên chủ hộ|Họ và tên chủ hộ|Chủ hộ|Thôn|Xóm|" +
	"Thôn, xóm|Thôn, bản|Địa chỉ|Ngày sinh|Năm sinh|Giới tính|Dân tộc|Điện thoại|Số điện thoại|Số CCCD|Ghi chú"

// These patterns tell a list's title from the other lines above its header, in folded text.
var (
	notATitle = lazyregexp.New(`^(?:\W|uy ban|ubnd|cong hoa|doc lap|don vi|dvt|mau so|bieu so|bieu mau|phu luc|` +
		`kem theo|so ?:|xa |phuong |tinh (?:[^ht]|h[^i]|t[^r])|[^,]{0,40}, ngay )`)
	surelyATitle = lazyregexp.New(`^(?:danh sach|bang |bieu |tong hop|thong ke|ra soat|so theo doi|bao cao)`)
)

// ReadList finds the table in the job's file, and returns up to maxRows of its rows by column. A ditto mark is replaced
// by the value above it. It follows the job's choices of sheets and rows. Without a chosen sheet, it takes the one
// whose first rows have the most cells.
func (j Job) ReadList(ctx context.Context, maxRows int) (*List, error) {
	file, chosen := j.File, j.Choices
	names := lexicon{}
	for _, heading := range entries(commonHeadings) {
		names.add(heading, 0, heading)
	}
	v := Job{File: file, Collection: &schema.Collection{}}.converter()
	var err error
	if v.book, err = sheet.Open(file, sheet.Hint{IsHeading: names.knows}); err != nil {
		return nil, err
	}
	defer v.book.Close()
	list := &List{}
	for _, s := range v.book.Sheets {
		list.Sheets = append(list.Sheets, s.Name)
	}
	chosen.Sheet = cmp.Or(chosen.Sheet, chosen.Sheets.Taken(), fullestSheet(v.book))
	v.table, err = findTable(v.book, names, chosen, false)
	lacksHeader := err == nil && v.table.header.Number == 0 && chosen.Sheets != nil
	if err != nil {
		return nil, err
	}
	if err := v.table.lostHeadings(); err != nil {
		return nil, err
	}
	if lacksHeader { // She is shown the rows, and chooses.
		for i := range v.table.headings {
			v.table.paths = append(v.table.paths, []string{letteredHeading(i)})
		}
	} else if v.table.header.Number == 0 {
		return nil, refuse("không thấy dòng tiêu đề; hãy thêm một dòng ghi tên các cột ở trên danh sách",
			"no header was found; add a row with the columns' names above the list")
	}
	list.Header = v.table.header.Number
	v.stackHeadings(names)
	list.Title, list.Sheet = v.table.title(), v.table.sheet.Name
	list.Columns = v.table.listColumns()
	stated := v.table.statedUnits()
	if slices.ContainsFunc(v.table.headings, isUnitHeading) { // Each row has its own.
		stated = nil
	}
	for i := range list.Columns {
		list.Columns[i].Units = v.table.unitsOf(i, stated)
	}
	if err := v.fill(ctx, list, maxRows); err != nil || chosen.Sheets == nil {
		return list, err
	}
	if list.Layout = v.layout(); lacksHeader {
		list.Layout.Questions = append(list.Layout.Questions, node.Text{
			VI: "không thấy dòng tiêu đề nên các cột mang tên A, B, C; hãy đặt tên cột, hoặc chọn dòng tiêu đề",
			EN: "no headings were found, so the columns have letters; name them, or choose the row of headings",
		})
	}
	return list, nil
}

func (t *table) listColumns() (columns []ListColumn) {
	for i, path := range t.paths {
		_, leaf := split(path)
		columns = append(columns, ListColumn{
			Letter: sheet.Letter(i), Headings: path, Serial: isSerial(leaf), Joined: t.isMergedWithLeft(i),
		})
	}
	return columns
}

// fullestSheet returns the name of the sheet whose first rows have the most filled cells. It ignores read errors, which
// findTable reports.
func fullestSheet(book *sheet.Book) (name string) {
	most := 0
	for _, s := range book.Sheets {
		head, _ := s.Head()
		cells := 0
		for _, row := range head {
			cells += len(row.Filled())
		}
		if cells > most {
			name, most = s.Name, cells
		}
	}
	return name
}

func (v *converter) fill(ctx context.Context, list *List, maxRows int) error {
	implied, tells := v.table.impliedColumns(), map[string]bool{}
	err := v.eachOfList(ctx, func(row listrows.Row) error {
		if row.Kind != listrows.Data {
			list.Skipped++
			list.noteTotals(row)
			return nil
		}
		if list.Rows++; list.Rows > maxRows {
			return refuse("danh sách có hơn %d dòng; hãy dùng một phần của nó làm mẫu",
				"the list has more than %d rows; use a part of it as the model", maxRows)
		}
		for i := len(list.Columns); i < len(row.Cells); i++ { // Cells may stand right of the last heading.
			list.Columns = append(list.Columns, ListColumn{Letter: sheet.Letter(i)})
		}
		for i := range list.Columns {
			if cell := row.At(i); len(list.Columns[i].Headings) > 0 || cell.Text != "" {
				list.Columns[i].Cells = append(list.Columns[i].Cells, asImported(cell))
			}
		}
		for _, c := range implied {
			c.Samples = append(c.Samples, sheet.Cell{Text: c.textOf(row)})
			tells[c.Letter] = tells[c.Letter] || c.addsTo(row)
		}
		return nil
	})
	for _, c := range implied {
		if tells[c.Letter] {
			list.Columns = append(list.Columns, ListColumn{
				Letter: c.Letter, Headings: []string{c.Heading}, Cells: c.Samples, Label: c.label, Choices: c.choices,
			})
		}
	}
	return err
}

func (list *List) noteTotals(row listrows.Row) {
	for i := range list.Columns {
		if cell := row.At(i); cell.Text != "" && (row.Kind == listrows.Total || row.Kind == listrows.Section) {
			list.Columns[i].Totals = append(list.Columns[i].Totals, asImported(cell))
		}
	}
}

// asImported returns a cell with its wide digits made plain. A number that Excel has cut short with an exponent counts
// as an error value: it is refused in any field, so it says nothing about its column.
func asImported(c sheet.Cell) sheet.Cell {
	if c.Kind == sheet.Text && withExponent.MatchString(c.Text) {
		c.Kind = sheet.Failed
	}
	return withPlainWidth(c)
}

// title returns the line above the header that names the list.
func (t *table) title() (title string) {
	for _, row := range t.rowsAbove() {
		for _, text := range row.Filled() {
			line, _, _ := strings.Cut(text, "\n")
			switch folded := fold.Text(line); {
			case notATitle.MatchString(folded), slices.Contains(t.headings, asHeading(text)):
			case surelyATitle.MatchString(folded):
				return asHeading(line)
			case title == "" && len(row.Filled()) == 1 && !strings.Contains(line, ":") &&
				strings.Count(line, "(") == strings.Count(line, ")"):
				title = asHeading(line)
			}
		}
	}
	return title
}

// IsDate reports whether an import would read a cell as a day. A bare number doesn't count, although it could be read.
func IsDate(c sheet.Cell) bool {
	_, ok := readDate(c.Text)
	return c.Kind == sheet.Date || ok && c.Kind == sheet.Text && len(nonDigits.FindAllString(c.Text, 2)) == 2
}

// Answer parses a text such as "có", "x" or "không" as yes or no, as an import does. ok is false if it is neither.
func Answer(text string) (answer, ok bool) {
	answer, ok = answers[fold.Text(text)]
	return answer, ok
}
