package portal

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/layouts"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
)

const (
	unitField     = "MaDonViTiepNhan"
	channelField  = facts.ChannelField
	sectorField   = "MaLinhVuc"
	procedureName = "TenTTHC"
	handedInField = "NgayNop"
)

// listFields are those that a list may fill. The portal has collected the fee, which must stay out of the office's
// cash.
var listFields = []string{
	"MaHoSo", unitField, "MaTTHC", procedureName, sectorField, channelField, "ChuHoSo", "MaDoiTuong", "SoDienThoai",
	"DiaChi", "NgayTiepNhan", "NgayHenTra", "NgayKetThucXuLy", "NgayTra", "TrangThaiHoSo", officerField,
}

// preferred settles which of several columns fills a field, the best heading first. Unlike an office's own list, the
// portal's may have a sender beside the applicant, and a step's deadline beside the promised one. Its unit is an
// agency, and no department.
var preferred = map[string]string{
	"ChuHoSo":    "chuhoso tenchuhoso hotenchuhoso",
	"NgayHenTra": "ngayhentra ngayhentraketqua hentra hantra",
	unitField:    "donvitiepnhan coquantiepnhan noitiepnhan donvi tendonvi coquan coquanthuchien donvithuchien",
}

func checkChoices(chosen imports.Choices) error {
	isRefused := len(chosen.Values) > 0
	for _, field := range chosen.Columns {
		isRefused = isRefused || field != "" && !slices.Contains(listFields, field)
	}
	if isRefused {
		return node.Errorf(node.Invalid, "Chỉ đọc được các cột sau từ danh sách của Cổng: %s.",
			"only these columns can be read from the portal's list: %s", strings.Join(listFields, ", "))
	}
	return nil
}

// revise narrows the ordinary importer's proposals to what the portal's list may give.
func (p *comparing) revise(columns []imports.Proposal) {
	fallBack := func(field string, fits func(imports.Proposal) bool) {
		if i := slices.IndexFunc(columns, fits); i >= 0 && columnOf(columns, field) < 0 {
			columns[i].Field, columns[i].By = field, imports.ByName
		}
	}
	i := columnOf(columns, p.c.CodeField)
	if i >= 0 && !hasCodes(columns[i]) && slices.ContainsFunc(columns, hasCodes) {
		columns[i].Field = ""
	}
	fallBack(p.c.CodeField, hasCodes)
	fallBack(p.c.KPI.Received, func(c imports.Proposal) bool { return c.Field == handedInField })
	for field, headings := range preferred {
		prefer(columns, field, headings)
	}
	for i, c := range columns {
		if c.Field == officerField { // Only a person can say whether it names who did the work.
			p.officerColumns = append(p.officerColumns, c.Letter)
		}
		if !slices.Contains(listFields, c.Field) || c.Field == officerField ||
			p.isRiskyGuess(c) && p.job.Choices.Sheets == nil {
			columns[i].Field, columns[i].By = "", ""
		}
	}
}

// prefer gives a field to the column with the first of some headings that the list has.
func prefer(columns []imports.Proposal, field, headings string) {
	for heading := range strings.FieldsSeq(headings) {
		for i, c := range columns {
			if name, _, _ := strings.Cut(c.Heading, "("); strings.Join(fold.Words(name), "") != heading {
				continue
			}
			for c.Field != field && columnOf(columns, field) >= 0 {
				columns[columnOf(columns, field)].Field = ""
			}
			columns[i].Field, columns[i].By = field, imports.ByName
			return
		}
	}
}

// isRiskyGuess reports whether a person has to confirm a column. "Trực tiếp" may also be how the result is returned,
// and a name or a number may be an officer's.
func (p *comparing) isRiskyGuess(c imports.Proposal) bool {
	risky := []string{channelField, p.c.Person.Name, p.c.Person.Number, p.c.Person.Phone}
	return c.By == imports.ByContent && slices.Contains(risky, c.Field)
}

func columnOf(columns []imports.Proposal, field string) int {
	return slices.IndexFunc(columns, func(c imports.Proposal) bool { return c.Field == field })
}

func hasCodes(c imports.Proposal) bool {
	return slices.ContainsFunc(c.Samples, func(cell sheet.Cell) bool {
		return schema.TypedOfficialCode(cell.Text) != ""
	})
}

// preview shows how the list was read, and names the columns that weren't and the fields that reports then lack.
func (p *Plan) preview() (err error) {
	if p.Preview, err = p.list.job.Look(); err != nil {
		return err
	}
	c, columns := p.list.c, p.Preview.Columns
	needed := []string{c.KPI.Received, c.KPI.Due, c.KPI.Resolved, c.StatusField, channelField}
	var unread []string
	for _, column := range columns {
		if column.IsUnread() {
			unread = append(unread, column.Heading)
			if column.Letter == "+1" { // These are the groups' headings.
				needed = append(needed, sectorField)
			}
		}
		if p.list.isRiskyGuess(column) {
			p.Guessed = append(p.Guessed, column.Letter)
		}
	}
	for _, name := range needed {
		if _, ok := c.Field(name); ok && unread != nil && columnOf(columns, name) < 0 {
			p.Preview.Lacking = append(p.Preview.Lacking, name)
		}
	}
	if unread != nil {
		p.Notes = append(p.Notes,
			node.Textf("Các cột không được đọc: %s.", "Columns that aren't read: %s.", strings.Join(unread, "; ")))
	}
	_, p.Familiar = p.layouts.ByID[layouts.ID(p.Preview)]
	job, report := p.list.job, p.list.report
	p.Preview.Layout, p.AsksDates = report.Layout, report.Dates.InDoubt
	p.Dates = cmp.Or(job.Choices.Dates, report.Dates.Shown, job.UsualDates)
	return nil
}
