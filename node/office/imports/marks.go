package imports

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/records/constraints/rowversion"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// findMarks returns the hidden column of an exported workbook, or -1. Its heading may have been lost or garbled.
func (t *table) findMarks() int {
	samples := t.samples()
	for i, heading := range t.headings {
		if heading == rowversion.Heading || mostly(samples[i], rowversion.Looks) {
			return i
		}
	}
	return -1
}

// takeMark removes and returns the hidden cell that an export added to a row, so that it is never read as data.
// It empties the row of a restricted record that a book has masked.
func (t *table) takeMark(row sheet.Row) (mark string) {
	if t.marks >= 0 && t.marks < len(row.Cells) {
		mark, row.Cells[t.marks] = row.Cells[t.marks].Text, sheet.Cell{}
	}
	if isMasked(row) {
		clear(row.Cells)
	}
	if _, ok := rowversion.RecordOf(mark); !ok || len(mark) > rowversion.MaxLength {
		return ""
	}
	return mark
}

// isMasked reports whether a row hides a restricted record. Its title tells even if the hidden column was deleted.
func isMasked(row sheet.Row) bool {
	has := func(text string) bool {
		return slices.ContainsFunc(row.Cells, func(c sheet.Cell) bool { return strings.HasPrefix(c.Text, text) })
	}
	return has(rowversion.Mask) && (has(rowversion.Restricted.VI) || has(rowversion.Restricted.EN))
}

// isExport reports whether this program wrote the list, whose columns then are what their headings say.
func (t *table) isExport() bool {
	_, hasIDs := t.columns[RecordColumn]
	return hasIDs || t.marks >= 0
}

// onlyMarksName reports whether an export has lost its column of numbers or IDs, so only hidden marks identify records.
func (v *converter) onlyMarksName() bool {
	_, hasIDs := v.table.columns[RecordColumn]
	return v.table.marks >= 0 && !hasIDs && v.cellOf(v.Collection.CodeField) == nil
}

// risks has the message for each way in which a row might undo newer work. Its level depends on the row's outcome.
var risks = map[rowversion.Risk]cause{
	rowversion.BothChanged: {
		vi: "ô này đã sửa trong tệp, nhưng hồ sơ cũng đã được sửa ở đó sau lần xuất",
		en: "this cell was changed in the file, but the record has changed there too since the export",
	},
	rowversion.WrongMark: {
		vi: "cột ẩn của dòng này bị hỏng hoặc thuộc dòng khác (có lẽ do sắp xếp thiếu cột), " +
			"nên không biết ô nào đã sửa",
		en: "the row's hidden cell is damaged or belongs to another row (perhaps the list was sorted without it), " +
			"so it is unknown which cells were changed",
	},
	rowversion.Erases: {
		vi: "ô trống trong tệp xóa giá trị đang có; có thể tệp đã cũ",
		en: "the empty cell erases a value of the record; the file may be out of date",
	},
	rowversion.StatusBack: {
		vi: "dòng này đưa trạng thái lùi lại; có thể tệp đã cũ",
		en: "the row takes the status back; the file may be out of date",
	},
	rowversion.ReplacesTyped: {
		vi: "ô này thay giá trị mà cán bộ đã ghi trên máy; có thể tệp đã cũ",
		en: "the cell replaces a value that an officer has entered; the file may be out of date",
	},
	rowversion.ValueBack: {
		vi: "ô này đưa trở lại một giá trị đã được sửa; có thể tệp đã cũ",
		en: "the cell brings back a value that has been changed since; the file may be out of date",
	},
	rowversion.Corrects: {
		vi: "có vẻ dòng này đã nhập trước đây với giá trị khác; ghi theo tệp sẽ sửa mục đó chứ không thêm mục mới",
		en: "this row seems to have been imported before with another value; applying it corrects that record",
	},
	rowversion.Revives: {
		vi: "hồ sơ mang mã này đã bị xóa, và dòng này sẽ tạo lại hồ sơ đó; có thể tệp đã cũ",
		en: "the record with this number was deleted, and the row creates it again; the file may be out of date",
	},
	rowversion.NotHere: {
		vi: "dòng này xuất từ một hồ sơ mà máy này chưa có; nếu tệp do máy khác của xã xuất, " +
			"nên đồng bộ trước để khỏi trùng",
		en: "the row was exported from a record that this machine lacks; if the file is from another machine of this " +
			"office, syncing first avoids a duplicate",
	},
}

var staysDeleted = cause{Noted, "stays-deleted", "hồ sơ này đã bị xóa sau lần xuất nên không được tạo lại",
	"the record was deleted after the export, and stays deleted"}

// concerned converts the sink's warnings that a row might undo newer work into findings.
func (v *converter) concerned(row Row, o Outcome) (found []RowError) {
	if o.Deleted {
		e := staysDeleted.found()
		e.Value = Private{shownKey(row)}
		return []RowError{*e}
	}
	for _, concern := range o.Concerns {
		found = append(found, v.findingOf(row, concern, o.State == Held))
	}
	return found
}

func (v *converter) findingOf(row Row, concern engine.Concern, held bool) RowError {
	e := risks[concern.Risk].found()
	e.Level, e.Kind, e.Record = Doubtful, string(concern.Risk), Private{shownKey(row)}
	if held {
		e.Level = HeldBack
	}
	if f, known := v.Collection.Field(concern.Field); known {
		e.Column, e.Compared = v.columnOf(concern.Field), true
		e.Value, e.Stored = Private{v.labelOf(f, concern.Given)}, Private{v.labelOf(f, concern.Stored)}
	}
	return *e
}

// labelOf returns the label of a code in the office's lists, or else the text itself.
func (v *converter) labelOf(f *schema.Field, text string) string {
	if list := v.CodeLists[f.List]; list != nil {
		if item, ok := list.Item(text); ok {
			return item.Label.VI
		}
	}
	return text
}

// shownKey returns a row's key for display, or "" if it is an internal key that would mean nothing to a person.
func shownKey(row Row) string {
	for _, value := range row.Values {
		if text, ok := value.(string); ok && text == row.Key {
			return text
		}
	}
	return ""
}

// hideMarks keeps an export's hidden column out of the first rows, from which the columns' fields are proposed.
func (t *table) hideMarks() {
	t.marks = t.findMarks()
	t.sample = slices.DeleteFunc(t.sample, func(row sheet.Row) bool {
		t.takeMark(row)
		return len(row.Filled()) == 0
	})
}
