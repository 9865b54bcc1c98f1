package listrows

import "github.com/vungxa/vungxa/node"

// Reasons for leaving out a sheet.
var (
	IsHidden   = node.Text{VI: "trang này đang ẩn", EN: "it is hidden"}
	IsUnticked = node.Text{VI: "bạn đã bỏ chọn", EN: "you have unticked it"}
	NotChosen  = node.Text{VI: "bạn đã chọn trang khác", EN: "you have chosen another"}
	OneAtATime = node.Text{VI: "mỗi lần chỉ đọc một trang", EN: "one sheet is read at a time"}
	HasNoList  = node.Text{VI: "không có các cột cần thiết", EN: "it lacks the columns that are needed"}
)

// File accounts for every sheet of a file. The zero value has none.
type File struct{ sheets []fileSheet }

type fileSheet struct {
	name    string
	rows    *Classifier
	leftOut *node.Text
}

// Take notes a sheet whose rows are read.
func (f *File) Take(rows *Classifier) { f.sheets = append(f.sheets, fileSheet{rows.Sheet, rows, nil}) }

// LeaveOut notes a sheet that isn't read. rows may be nil, or have its first rows, among which headings can be chosen.
func (f *File) LeaveOut(name string, why node.Text, rows *Classifier) {
	f.sheets = append(f.sheets, fileSheet{name, rows, &why})
}

// Sheet returns the rows of a sheet that was taken.
func (f *File) Sheet(name string) *Classifier {
	for _, s := range f.sheets {
		if s.name == name {
			return s.rows
		}
	}
	return nil
}

// Summary accounts for the file in sentences. They name their sheets if several were taken.
func (f *File) Summary() (all Summary) {
	taken := 0
	for _, s := range f.sheets {
		if s.leftOut == nil {
			taken++
		}
	}
	for _, s := range f.sheets {
		switch {
		case s.leftOut != nil:
			all.LeaveOut(s.name, *s.leftOut)
		case taken > 1:
			all.Add(s.name, s.rows.Summary())
		default:
			all.Add("", s.rows.Summary())
		}
		if s.leftOut == nil && len(f.sheets) > 1 {
			all.Take(s.name)
		}
	}
	return all
}

// Layout shows the file to a person. Call it once the importer has said what it will store.
func (f *File) Layout() *FileLayout {
	layout := &FileLayout{Questions: f.Summary().Warnings}
	for _, s := range f.sheets {
		one := SheetLayout{Name: s.name, LeftOut: s.leftOut, Hidden: s.leftOut != nil && *s.leftOut == IsHidden}
		if s.rows != nil {
			one.Header, one.Rows, one.More = s.rows.Number, s.rows.rowsShown(), s.rows.shown.more
		}
		layout.Sheets = append(layout.Sheets, one)
	}
	return layout
}
