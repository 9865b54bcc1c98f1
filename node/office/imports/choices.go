package imports

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/records/constraints/rowversion"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Choices are the user's import settings. Whatever is left out is detected from the file. A mapping replaces Columns,
// Values, Words and Accents.
type Choices struct {
	Sheet   string                       `json:"sheet,omitempty"`
	Header  int                          `json:"header,omitempty"` // the row with the headings
	Dates   Order                        `json:"dates,omitempty"`
	Columns map[string]string            `json:"columns,omitempty"` // field by heading or letter; "" leaves a column out
	Values  map[string]string            `json:"values,omitempty"`  // by field, for all rows that have none
	Words   map[string]map[string]string `json:"words,omitempty"`   // by field: the codes that the file's words mean
	Accents []string                     `json:"accents,omitempty"` // fields whose text gets accents where it has none

	// Sheets overrules the reading of sheets and rows. Unless it is nil, a preview and a report have a Layout.
	Sheets listrows.Choices `json:"sheets,omitzero"`
	// Similar, unless it is nil, holds back each new row that resembles a record, until it says what to do with it.
	Similar *Decisions `json:"similar,omitempty"`
}

// choose applies the user's choices to the proposed columns, and builds the cell readers.
func (v *converter) choose() error {
	for _, column := range sortedKeys(v.Choices.Columns) {
		if err := v.chooseColumn(column, v.Choices.Columns[column]); err != nil {
			return err
		}
	}
	for i, p := range v.proposed {
		if c := v.cellOf(p.Field); c != nil {
			c.name, c.from = c.name+"+"+p.Heading, append(c.from, i)
			slices.SortStableFunc(c.from, func(a, b int) int { return v.proposed[a].place - v.proposed[b].place })
		} else if f, ok := v.Collection.Field(p.Field); ok {
			c = v.newCell(f)
			c.name, c.from, c.rewrite = p.Heading, []int{i}, v.Rewrite[f.Name]
			if slices.ContainsFunc(v.cells, func(other *cell) bool { return other.name == c.name }) {
				c.name += " (" + p.Letter + ")"
			}
			if p.whole != nil {
				c.join = p.whole.join
			}
			v.teach(c)
			v.cells = append(v.cells, c)
		}
	}
	for name, text := range v.Choices.Values {
		f, err := Field(v.Collection, name)
		if err == nil {
			v.constants[f.Name], err = v.Value(f, text)
		}
		if err != nil {
			return err
		}
	}
	return v.chooseAccents()
}

func (v *converter) chooseColumn(column, field string) error {
	if len(column) == 2 && column[0] == '+' { // See chooseImplied.
		return nil
	}
	i := slices.IndexFunc(v.proposed, func(p Proposal) bool { return p.Letter == column })
	if i < 0 {
		i = slices.IndexFunc(v.proposed, func(p Proposal) bool { return plainName(p.Heading) == plainName(column) })
	}
	if i < 0 {
		i = slices.IndexFunc(v.table.paths, func(path []string) bool {
			_, leaf := split(path)
			return plainName(leaf) == plainName(column)
		})
	}
	if i < 0 {
		return refuse("tệp không có cột %q; các cột đang có: %s", "the file has no column %q; its columns are: %s", column, quoted(v.table.headings))
	}
	if field != "" {
		f, err := Field(v.Collection, field)
		if err != nil {
			return err
		}
		field = f.Name
	}
	for other, p := range v.proposed {
		if p.Field == field && p.By != ByChoice { // only columns that a person chose together are joined
			v.proposed[other].Field, v.proposed[other].By = "", ""
		}
	}
	if p := &v.proposed[i]; p.Field != field {
		p.whole, p.place, p.ticks = nil, 0, ""
	}
	v.proposed[i].Field, v.proposed[i].By = field, ByChoice
	return nil
}

// Value parses text that a user typed for a field, by the same rules as a cell of an imported file.
func (j Job) Value(f *schema.Field, text string) (any, error) {
	v := j.converter()
	value, finding := v.value(v.newCell(f), sheet.Cell{Text: strings.TrimSpace(text)}, false)
	if finding != nil && finding.Level == LeftOut {
		return nil, refuse("%[1]s: %[2]s", "%[3]s: %[4]s", f.Label.VI, finding.Reason.VI, f.Label.EN, finding.Reason.EN)
	}
	return value, nil
}

// Preview is how a file would be read, judged by its first rows.
type Preview struct {
	Encoding string   // empty for a workbook
	Sheets   []string // of a workbook
	Sheet    string
	Header   int    // its row; 0 if there is none
	Title    string // the text above the headings
	Columns  []Proposal
	Lacking  []string // required fields that no column fills
	Notes    []node.Text
	Layout   *listrows.FileLayout // see Choices.Sheets
}

// Look previews an import without a mapping. It proposes fields from the first rows, and reads on for unknown words.
func (j Job) Look() (*Preview, error) {
	v, err := j.open()
	if err != nil {
		return nil, err
	}
	if err := v.findUnknownWords(); err != nil {
		return nil, errors.Join(err, v.book.Close())
	}
	p := &Preview{Encoding: v.book.Encoding, Sheet: v.table.sheet.Name, Header: v.table.header.Number, Notes: v.notes()}
	p.Title = v.table.textAbove()
	for _, s := range v.book.Sheets {
		p.Sheets = append(p.Sheets, s.Name)
	}
	for i, column := range v.proposed {
		ours := i == v.table.marks || column.Heading == RecordColumn || rowversion.IsReference(column.Heading)
		if !ours && (column.Heading != column.Letter || len(column.Samples) > 0) {
			column.Bare = v.lacksAccents(column)
			column.Samples = examples(column.Samples)
			p.Columns = append(p.Columns, column)
		}
	}
	for _, c := range v.implied {
		c.Samples = examples(c.Samples)
		p.Columns = append(p.Columns, c.Proposal)
	}
	for _, f := range Fields(j.Collection) {
		filled := slices.ContainsFunc(v.cells, func(c *cell) bool { return c.field == f || c.field.LabelOf == f.Name })
		if f.Required && f.Generated == "" && !filled && !v.isImplied(f.Name) {
			p.Lacking = append(p.Lacking, f.Name)
		}
	}
	p.Layout, err = v.previewLayout()
	return p, errors.Join(err, v.book.Close())
}

// examples returns up to three distinct cells to show in a column's preview, converted ones first.
func examples(cells []sheet.Cell) (few []sheet.Cell) {
	slices.SortStableFunc(cells, func(a, b sheet.Cell) int { return cmp.Compare(min(1, len(b.Was)), min(1, len(a.Was))) })
	for _, c := range cells {
		c.Text = cmp.Or(c.Shown, shownText(c))
		same := func(other sheet.Cell) bool { return other.Text == c.Text && other.Was == c.Was }
		if !slices.ContainsFunc(few, same) {
			few = appendUpTo(3, few, c)
		}
	}
	return few
}

// takesAnyWord reports whether a field accepts values outside a code list. A status never does, even if its list is
// open, because figures and next steps depend on it.
func (v *converter) takesAnyWord(f *schema.Field) bool {
	l := v.CodeLists[f.List]
	return l == nil || l.Open && f.Name != v.Collection.StatusField
}

// notes returns the messages for the user that concern the whole file rather than one row.
func (v *converter) notes() (notes []node.Text) {
	if t := v.table; len(t.others) > 0 {
		notes = append(notes, node.Textf("chỉ đọc trang tính %q; các trang %s cũng có danh sách và cần nhập riêng",
			"only the sheet %q is read; %s also have lists, which need imports of their own", t.sheet.Name, quoted(t.others)))
	}
	var unread listrows.Summary
	why := listrows.HasNoList
	if v.table.wasChosen {
		why = listrows.NotChosen
	}
	for _, name := range v.table.unread {
		unread.LeaveOut(name, why)
	}
	for _, name := range v.book.Hidden {
		unread.LeaveOut(name, listrows.IsHidden)
	}
	if v.Mapping == nil && v.table.marks < 0 { // A mapping chooses its sheet, and an export's others are our own.
		if len(v.table.others) == 0 && len(unread.LeftOut) > 0 {
			unread.Take(v.table.sheet.Name)
		}
		notes = append(notes, unread.Notes()...)
	}
	if v.book.Encoding == sheet.Western {
		notes = append(notes, node.Textf(
			"tệp lưu bằng bảng mã Tây Âu, vốn không có ă, ơ, ư và nhiều dấu; hãy so họ tên với bản gốc",
			"the file was saved in a Western encoding, which lacks ă, ơ, ư and many tones; compare the names with the original"))
	}
	if c := v.Collection; c.Clock != nil && v.Mapping == nil && v.cellOf(c.KPI.Due) == nil &&
		v.cellOf(c.KPI.Received) != nil {
		notes = append(notes, node.Textf(
			"tệp không có ngày hẹn trả, nên hồ sơ mới được tính hạn từ ngày tiếp nhận nếu máy biết thời hạn của "+
				"thủ tục",
			"the file has no due dates, so new dossiers get one from their receipt if their procedure's term is known"))
	}
	notes = slices.Concat(notes, v.communeNotes(), v.impliedNotes())
	isHandout := v.Communes != nil && v.Communes.Office == "" // That recognises an edited row by itself.
	if v.keyColumn() == "" && v.table.marks < 0 && !isHandout && !v.Sparse && v.Choices.Similar == nil {
		notes = append(notes, node.Textf(
			"không có cột mã hay số, nên dòng nào đã nhập mà sau đó sửa trong tệp sẽ thành mục mới khi nhập lại",
			"no column has a code or number, so a row that is edited after this import will become a new record in the next"))
	}
	return notes
}
