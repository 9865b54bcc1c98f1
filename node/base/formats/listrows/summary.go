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
	Taken    []node.Text // the sheets that were read, if the file has several
	Agreeing []node.Text // totals that agree with the rows
	LeftOut  []node.Text // rows and sheets that weren't read as entries, each with its reason
}

// All returns every sentence, the warnings first.
func (s Summary) All() []node.Text { return slices.Concat(s.Warnings, s.Notes()) }

// Notes returns the sentences that are no warnings.
func (s Summary) Notes() []node.Text { return slices.Concat(s.Taken, s.LeftOut, s.Agreeing) }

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

// Take notes that a sheet is read.
func (s *Summary) Take(sheet string) {
	s.Taken = append(s.Taken, node.Textf("đã đọc trang tính “%s”", "the sheet “%s” is read", sheet))
}

// LeaveOut notes that a whole sheet isn't read.
func (s *Summary) LeaveOut(sheet string, why node.Text) {
	s.LeftOut = append(s.LeftOut,
		node.Textf("không đọc trang tính “%s”, vì %s", "the sheet “%s” isn't read, because %s", sheet, why))
}

// PassOver notes that the importer has taken a row of data for a heading.
func (c *Classifier) PassOver(row int) {
	c.frame.add(row)
	if l := c.lineAt(row); l != nil {
		l.kind, l.doubt = Section, noDoubt
	}
}

type question struct {
	text node.Text
	rows rowNumbers
}

// Ask adds an importer's own question about a row. The text follows the numbers of all such rows.
func (c *Classifier) Ask(row int, text node.Text) {
	i := slices.IndexFunc(c.questions, func(q question) bool { return q.text == text })
	if i < 0 {
		i, c.questions = len(c.questions), append(c.questions, question{text: text})
	}
	c.questions[i].rows.add(row)
}

// Summary accounts for the last pass. Call it once the importer has said what it will store.
func (c *Classifier) Summary() (s Summary) {
	differences, agreeing, unchecked := c.compareTotals()
	s.Warnings = slices.Concat(differences, c.doubts(), c.warnings())
	for _, q := range c.questions {
		s.Warnings = append(s.Warnings, node.Textf("dòng %s %s", "row %s %s", q.rows, q.text))
	}
	if slices.ContainsFunc(c.lines, func(l line) bool { return l.doubt == isUncounted && !l.isOmitted }) {
		agreeing = rowNumbers{}
	}
	s.Agreeing = agreeing.tell(nil, "số tổng ở dòng %s khớp với các dòng dữ liệu",
		"the totals in row %s agree with the rows of data")
	all := rowNumbers{slices.Clone(c.frame.first), c.frame.count}
	for _, row := range c.Above {
		all.add(row.Number)
	}
	if c.frame.count > 0 {
		s.LeftOut = all.tell(nil, "không nhập dòng %s, vì là tiêu đề, đề mục, dòng tổng, ghi chú hoặc chữ ký",
			"left out as a title, heading, total, note or signature: row %s")
	} else {
		s.LeftOut = all.tell(nil, "bỏ qua tiêu đề ở dòng %s", "the title in row %s is passed over")
	}
	s.LeftOut = unchecked.tell(s.LeftOut, "máy không đối chiếu được số tổng ở dòng %s",
		"the totals in row %s couldn't be checked")
	return s
}

// doubt is why a person is asked about a row.
type doubt uint8

const (
	noDoubt doubt = iota
	mayBeSum
	isUnlike
	isUncounted
	isLeftInDoubt
)

func (c *Classifier) doubts() (all []node.Text) {
	var rows [isLeftInDoubt + 1]rowNumbers
	for _, l := range c.lines {
		if !l.isOmitted {
			rows[l.doubt].add(l.number)
		}
	}
	all = rows[mayBeSum].tell(all,
		"dòng %s được nhập, nhưng có số bằng tổng các dòng liền kề nên có thể là dòng nhóm hoặc dòng cộng",
		"row %s is taken, but equals the sum of the rows next to it, so it may be a group or a total")
	all = rows[isUnlike].tell(all,
		"dòng %s được nhập, nhưng khác các dòng còn lại nên có thể là đề mục, dòng cộng hoặc ghi chú",
		"row %s is taken, but is unlike the other rows, so it may be a heading, a total or a note")
	all = rows[isUncounted].tell(all,
		"dòng %s được nhập, nhưng không nằm trong số tổng nào của tệp, nên sổ sẽ cộng ra số khác",
		"row %s is taken, but no total of the file counts it, so the register will add up to another sum")
	return rows[isLeftInDoubt].tell(all,
		"dòng %s không được nhập vì giống đề mục hoặc dòng cộng, nhưng cũng có thể là dữ liệu",
		"row %s is left out because it looks like a heading or a total, but it may be an entry")
}

// warnings names the rows that are left out although they may matter, and those that are taken in doubt.
func (c *Classifier) warnings() (all []node.Text) {
	var entries rowNumbers
	for _, row := range c.Above {
		if c.serialDepth(row) > 0 && len(row.Filled()) > 2 {
			entries.add(row.Number)
		}
	}
	all = entries.tell(all,
		"không đọc dòng %s, vì nằm trên dòng tiêu đề; nếu đó là bảng khác, hãy nhập riêng với tiêu đề của nó",
		"row %s isn't read, because it is above the headings; if it is another table, choose its headings next")
	all = c.otherHeaders.tell(all,
		"dòng %s bắt đầu một bảng khác cột hoặc khác đơn vị, nên không nhập; hãy nhập riêng với tiêu đề của nó",
		"row %s begins a table with other columns or units, which isn't imported; choose its headings next")
	return c.telling.tell(all,
		"ghi chú ở dòng %s nhắc đến người đã mất, chuyển đi hoặc thôi hưởng; máy không biết là ai, hãy xem lại",
		"the note in row %s mentions a death, a move or a stopped payment; it is applied to nobody, so check it")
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

// tell adds a sentence about the rows to others, if there are any rows.
func (r rowNumbers) tell(others []node.Text, vi, en string) []node.Text {
	if r.count == 0 {
		return others
	}
	return append(others, node.Textf(vi, en, r))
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
