package listrows

import (
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
)

// Summary accounts for what a file has beside its entries. Its sentences begin in lower case, and quote no entry.
type Summary struct {
	Warnings []node.Text // totals that differ from the rows
	Agreeing []node.Text // totals that don't
	LeftOut  []node.Text // rows and sheets that weren't read as entries, each with its reason
}

// All returns every sentence, the warnings first.
func (s Summary) All() []node.Text { return slices.Concat(s.Warnings, s.LeftOut, s.Agreeing) }

// Add adds the summary of a sheet. The name may be empty, if the file has no other.
func (s *Summary) Add(sheet string, other Summary) {
	named := func(texts []node.Text) (all []node.Text) {
		for _, text := range texts {
			if sheet != "" {
				text = node.Textf("trang tính “%s”: %s", "sheet “%s”: %s", sheet, text)
			}
			all = append(all, text)
		}
		return all
	}
	s.Warnings, s.Agreeing = append(s.Warnings, named(other.Warnings)...), append(s.Agreeing, named(other.Agreeing)...)
	s.LeftOut = append(s.LeftOut, named(other.LeftOut)...)
}

// LeaveOut notes that a whole sheet isn't read.
func (s *Summary) LeaveOut(sheet string, why node.Text) {
	s.LeftOut = append(s.LeftOut,
		node.Textf("không đọc trang tính “%s”, vì %s", "the sheet “%s” isn't read, because %s", sheet, why))
}

// Reasons for leaving out a sheet.
var (
	IsHidden  = node.Text{VI: "trang này đang ẩn", EN: "it is hidden"}
	HasNoList = node.Text{VI: "không có các cột cần thiết", EN: "it lacks the columns that are needed"}
)

// Summary accounts for the rows so far. Call it after the last one.
func (c *Classifier) Summary() (s Summary) {
	t := &c.totals
	if leading := t.leading; len(t.all) > 0 {
		t.leading = nil
		for _, row := range leading {
			t.compare(row, c.Headings, nil)
		}
	}
	s.Warnings = t.differences
	if t.agreeing.count > 0 {
		s.Agreeing = []node.Text{node.Textf("số tổng ở dòng %s khớp với các dòng dữ liệu",
			"the totals in row %s agree with the rows of data", t.agreeing)}
	}
	if c.frame.count > 0 {
		s.LeftOut = []node.Text{node.Textf("không nhập dòng %s, vì là đề mục, dòng tổng, ghi chú hoặc chữ ký",
			"left out as a heading, total, note or signature: row %s", c.frame)}
	}
	return s
}

// rowNumbers counts rows, and keeps the numbers of the first ones.
type rowNumbers struct {
	first []string
	count int
}

func (r *rowNumbers) add(number int) {
	const listed = 30
	if r.count++; r.count <= listed {
		r.first = append(r.first, strconv.Itoa(number))
	}
}

func (r rowNumbers) String() string {
	if r.count > len(r.first) {
		return strings.Join(r.first, ", ") + ", … (+" + strconv.Itoa(r.count-len(r.first)) + ")"
	}
	return strings.Join(r.first, ", ")
}

// ErrHalves refuses a list that is set in two halves. One of its rows would mix the values of two entries.
var ErrHalves = node.Errorf(node.Invalid,
	"danh sách được chia thành các nửa đặt cạnh nhau; hãy chép nửa bên phải xuống dưới nửa bên trái rồi chọn lại tệp",
	"the list is set in halves side by side; move the right half below the left one, and choose the file again")

// HasHalves reports whether a header consists of the same headings several times. Give it the headings with their
// groups, without those of serial numbers and empty columns.
func HasHalves(headings []string) bool {
	for width := 2; 2*width <= len(headings); width++ {
		if len(headings)%width == 0 && slices.Equal(headings[width:], headings[:len(headings)-width]) &&
			headings[0] != headings[1] {
			return true
		}
	}
	return false
}
