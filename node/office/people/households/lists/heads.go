package lists

import (
	"cmp"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// headCells are what a row says of its household's head. Many lists repeat that in every member's row.
type headCells struct {
	born                       sheet.Cell
	number, sex, status, phone string
}

func headCellsOf(t *table, raw rawRow) headCells {
	return headCells{
		born: t.cell(raw, roleHeadBorn), number: t.text(raw, roleHeadNumber), sex: t.text(raw, roleHeadSex),
		status: t.text(raw, roleHeadStatus), phone: t.text(raw, roleHeadPhone),
	}
}

// headKey returns the key of the name in the head's column, or "".
func (m marks) headKey() string {
	name, _ := splitRemark(m.headName)
	return names.Key(name)
}

// completeHead fills what the head's own cells leave empty from the columns about the head. Nobody else gets anything
// from those, not even the first member of a household whose head has no row.
func (rd *reader) completeHead(f *family) {
	r, first := f.head, f.rows[0]
	named := cmp.Or(r.marks.headKey(), first.marks.headKey())
	if named != "" && named != r.key && rd.kind == households.ResidentList {
		r.remark(new(node.Textf("Cột chủ hộ ghi “%s”, nhưng máy lấy người này làm chủ hộ.",
			"The head's column has “%s”, but this person is taken as the head.",
			short(cmp.Or(r.marks.headName, first.marks.headName)))))
	}
	if named != r.key && (named != "" || !r.isHead()) || r.relation != "" && !r.isHead() {
		return
	}
	cells := cmp.Or(r.ofHead, first.ofHead)
	born, fault := readBorn(cells.born, &rd.days, rd.today)
	if differ(born.Year(), r.born.Year()) {
		return // This is a namesake.
	}
	if r.born == "" && !isTick(cells.born.Text) {
		r.born = born
		r.refuse(fault)
	}
	if r.number == "" {
		r.number, fault = readNumber(cells.number, r.born)
		r.remark(fault)
	}
	if r.phone == "" && rd.kind == households.ResidentList {
		r.phone, fault = readPhone(cells.phone)
		r.remark(fault)
	}
	r.sex = cmp.Or(r.sex, readSex(cells.sex, true))
	_, remark := splitRemark(r.marks.headName)
	r.noteDeath(remark)
	r.noteDeath(cells.status)
}
