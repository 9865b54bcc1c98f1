package listrows

import (
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
)

// Summary accounts for what a file has beside its entries. Its sentences begin in lower case, and quote no entry.
type Summary struct {
	Warnings []node.Text // totals that differ from the rows, and rows that are left out but may matter
	Agreeing []node.Text // totals that agree with the rows
	LeftOut  []node.Text // rows and sheets that weren't read as entries, each with its reason
}

// All returns every sentence, the warnings first.
func (s Summary) All() []node.Text { return slices.Concat(s.Warnings, s.Notes()) }

// Notes returns the sentences that are no warnings.
func (s Summary) Notes() []node.Text { return slices.Concat(s.LeftOut, s.Agreeing) }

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

// PassOver notes rows of data that an importer has taken for headings after their sheet was read.
func (s *Summary) PassOver(sheet string, rows []int) {
	var all rowNumbers
	for _, row := range rows {
		all.add(row)
	}
	if all.count > 0 {
		s.Add(sheet, Summary{LeftOut: []node.Text{
			node.Textf("không nhập dòng %s, vì là đề mục", "left out as a heading: row %s", all),
		}})
	}
}

// Reasons for leaving out a sheet.
var (
	IsHidden  = node.Text{VI: "trang này đang ẩn", EN: "it is hidden"}
	NotChosen = node.Text{VI: "bạn đã chọn trang khác", EN: "you have chosen another"}
	HasNoList = node.Text{VI: "không có các cột cần thiết", EN: "it lacks the columns that are needed"}
)

// PassOver notes that the importer has taken a row of data for a heading.
func (c *Classifier) PassOver(row int) { c.frame.add(row) }

// Summary accounts for the rows so far. Call it after the last one.
func (c *Classifier) Summary() (s Summary) {
	t := &c.totals
	c.closeFrom(0)
	for _, row := range t.leading {
		t.compareTotal(row, []tally{nil})
	}
	s.Warnings, t.leading = slices.Concat(t.differences, c.warnings()), nil
	if t.agreeing.count > 0 {
		s.Agreeing = []node.Text{node.Textf("số tổng ở dòng %s khớp với các dòng dữ liệu",
			"the totals in row %s agree with the rows of data", t.agreeing)}
	}
	all := rowNumbers{slices.Clone(c.frame.first), c.frame.count}
	for _, row := range c.Above {
		all.add(row.Number)
	}
	if c.frame.count > 0 {
		s.LeftOut = []node.Text{node.Textf("không nhập dòng %s, vì là tiêu đề, đề mục, dòng tổng, ghi chú hoặc chữ ký",
			"left out as a title, heading, total, note or signature: row %s", all)}
	} else if all.count > 0 {
		s.LeftOut = []node.Text{node.Textf("bỏ qua tiêu đề ở dòng %s", "the title in row %s is passed over", all)}
	}
	if t.unchecked.count > 0 {
		s.LeftOut = append(s.LeftOut, node.Textf("máy không đối chiếu được số tổng ở dòng %s",
			"the totals in row %s couldn't be checked", t.unchecked))
	}
	return s
}

// warnings names the rows that are left out although they may matter, and those that are taken in doubt.
func (c *Classifier) warnings() (all []node.Text) {
	var entries rowNumbers
	for _, row := range c.Above {
		if _, isNumbered := numberIn(row.At(max(c.Serial, 0))); isNumbered && c.Serial >= 0 && len(row.Filled()) > 2 {
			entries.add(row.Number)
		}
	}
	if entries.count > 0 {
		all = append(all, node.Textf(
			"không đọc dòng %s, vì nằm trên dòng tiêu đề; nếu đó là bảng khác, hãy chuyển sang trang tính riêng",
			"row %s isn't read, because it is above the headings; if it is another table, give it its own sheet",
			entries))
	}
	if c.otherHeaders.count > 0 {
		all = append(all, node.Textf(
			"dòng %s bắt đầu một bảng khác cột hoặc khác đơn vị, nên không nhập; hãy chuyển sang trang tính riêng",
			"row %s begins a table with other columns or units, which isn't imported; give it its own sheet",
			c.otherHeaders))
	}
	if c.sumLike.count > 0 {
		all = append(all, node.Textf(
			"dòng %s không có số thứ tự và có số bằng tổng các dòng trên; nếu đó là dòng cộng, hãy xóa khỏi tệp",
			"row %s has no serial, and has the sum of the rows above it; if it is a total, delete it from the file",
			c.sumLike))
	}
	if c.telling.count > 0 {
		all = append(all, node.Textf(
			"ghi chú ở dòng %s nhắc đến người đã mất, chuyển đi hoặc thôi hưởng; máy không biết là ai, hãy xem lại",
			"the note in row %s mentions a death, a move or a stopped payment; it is applied to nobody, so check it",
			c.telling))
	}
	return all
}

// rowNumbers counts rows, and keeps the numbers of the first ones.
type rowNumbers struct {
	first []int
	count int
}

func (r *rowNumbers) add(number int) {
	const listed = 60
	if r.count++; r.count <= listed {
		r.first = append(r.first, number)
	}
}

// String writes three or more rows in a run as a range.
func (r rowNumbers) String() string {
	var parts []string
	for all := slices.Sorted(slices.Values(r.first)); len(all) > 0; {
		run := 1
		for run < len(all) && all[run] == all[0]+run {
			run++
		}
		if run < 3 {
			parts, all = append(parts, strconv.Itoa(all[0])), all[1:]
		} else {
			parts, all = append(parts, strconv.Itoa(all[0])+"–"+strconv.Itoa(all[run-1])), all[run:]
		}
	}
	if more := r.count - len(r.first); more > 0 {
		parts = append(parts, "… (+"+strconv.Itoa(more)+")")
	}
	return strings.Join(parts, ", ")
}
