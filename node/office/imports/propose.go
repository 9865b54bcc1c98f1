package imports

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/constraints/rowversion"
	"github.com/vungxa/vungxa/node/records/schema"
)

// RecordColumn is the heading of the record IDs in an exported list that has no column of record numbers.
const RecordColumn = "Mã bản ghi (ID)"

// CommuneColumn heads the communes in a province's export. An import never guesses a field for it.
var CommuneColumn = node.Text{VI: "Thuộc xã", EN: "Of commune"}

// HamletTodayColumn heads the successors of hamlets in an export. An import never guesses a field for it either.
var HamletTodayColumn = node.Text{VI: "Sau sáp nhập thuộc", EN: "Now part of"}

// Proposal says which field a column goes into.
type Proposal struct {
	Letter, Heading string
	Field           string // empty: none
	By              Basis
	Samples         []sheet.Cell
	Unknown         []string // words that nobody has given a meaning yet
	Known           []Word   // words whose meanings, as codes, are remembered from earlier imports
	Bare            bool     // it has free text without accents
	serial          bool     // it only counts the rows
	remarks         bool     // it has remarks about the rows

	whole *wholeKind // of the value that it is a part of; may be nil
	place int        // among those parts
	ticks string     // the word that a tick in it stands for
}

// IsUnread reports whether a column has values, other than the rows' serials, that go into no field.
func (p Proposal) IsUnread() bool { return p.Field == "" && !p.serial && len(p.Samples) > 0 }

// Basis is the reason for which a field is proposed for a column.
type Basis string

// The reasons for proposing a field: the column's heading, its content, or the user's choice.
const (
	ByName    Basis = "name"
	ByContent Basis = "content" // a guess
	ByChoice  Basis = "choice"
)

// role describes how to recognise a field's column: by the headings that offices use (names), or by its values (looks).
type role struct {
	field, names string
	looks        func(string) bool // may be nil
}

var (
	identityNumber = lazyregexp.New(`^0\d{11}$`)
	phoneNumber    = lazyregexp.New(`^(?:0|\+84)(?:[ .]?\d){9,10}$`)
	emailAddress   = lazyregexp.New(`^\S+@\S+\.\w+$`)
	address        = lazyregexp.New(`(?i)^(?:thôn|bản|ấp|xóm|tổ|khu phố|số \d+),? `)
	personName     = lazyregexp.New(`(?i)^(?:nguyễn|trần|lê|phạm|hoàng|huỳnh|phan|vũ|võ|đặng|bùi|đỗ|hồ|ngô|dương|lý|\pL+ (?:văn|thị))(?: \pL+){1,3}$`)
)

func roles(c *schema.Collection) []role {
	person, kpi, clock := cmp.Or(c.Person, &schema.PersonFields{}), cmp.Or(c.KPI, &schema.KPIFields{}), cmp.Or(c.Clock, &schema.ClockFields{})
	copies, what := cmp.Or(c.Copies, &schema.CopiesFields{}), c.Label.VI
	all := []role{
		{cmp.Or(c.KeyField, c.CodeField), "Mã " + what + "|Số " + what + "|Mã số " + what + "|Mã HS|Số HS|Mã biên nhận|Số biên nhận|Mã số|Mã|Số|ID", isOfficialCode},
		{clock.Procedure, "Mã TTHC|Mã TT|Mã thủ tục hành chính", procedureCode.MatchString},
		{nameField(c), "Họ và tên|Họ tên|Người nộp|Người nộp hồ sơ|Họ tên người nộp|Tên công dân|Công dân|Người " + what + "|Tổ chức, cá nhân|Full name|Name|Tên", personName.MatchString},
		{person.Number, "Số định danh|Số định danh cá nhân|CCCD|Số CCCD|Căn cước|Số căn cước|Căn cước công dân|CMND/CCCD|CCCD/CMND|Số CMND/CCCD|Số CCCD/CMND|CMND|Số CMND", identityNumber.MatchString},
		{person.Phone, "Số điện thoại|Điện thoại|SĐT|Số ĐT|ĐT|Di động|Phone", phoneNumber.MatchString},
		{person.Email, "Email", emailAddress.MatchString},
		{person.Address, "Địa chỉ|Nơi cư trú|Nơi thường trú|Địa chỉ thường trú|Thường trú|Nơi ở|Address", address.MatchString},
		{person.Born, "Ngày tháng năm sinh|Sinh ngày", nil},
		{kpi.Received, "Ngày tiếp nhận|Ngày nhận|Thời gian tiếp nhận|Ngày nhận " + what + "|Ngày tháng năm|Ngày tháng|Ngày|Date", nil},
		{kpi.Due, "Hạn xử lý|Hạn giải quyết|Hẹn trả|Ngày hẹn|Hạn trả|Hạn hoàn thành|Hạn", nil},
		{kpi.Resolved, "Ngày hoàn thành|Ngày giải quyết|Ngày kết thúc|Ngày xử lý xong", nil},
		{c.StatusField, "Trạng thái|Tình trạng|Tình trạng xử lý|Tình trạng " + what, nil},
		{c.AssignedField, "Cán bộ xử lý|Người xử lý|Cán bộ thụ lý|Người thực hiện", nil},
		{cmp.Or(copies.Fee, c.Slips["fee"]), "Phí|Lệ phí|Phí, lệ phí|Số tiền", nil},
		{c.Slips["procedure"], "Thủ tục|Thủ tục hành chính|Tên thủ tục hành chính|TTHC|Dịch vụ công", nil},
	}
	return slices.DeleteFunc(all, func(r role) bool { return r.field == "" })
}

// nameField returns the field with the name of the person whom a record is about.
func nameField(c *schema.Collection) string {
	if f, ok := c.Field(c.TitleField); ok && f.Person {
		return f.Name
	}
	return cmp.Or(c.Person, &schema.PersonFields{}).Name
}

func lexiconOf(c *schema.Collection) lexicon {
	l := lexicon{}
	l.add(RecordColumn, 0, RecordColumn)
	for _, p := range c.PrintedColumns() {
		l.add(p.Field, 0, p.Label.VI, p.Label.EN)
	}
	for _, f := range Fields(c) {
		l.add(f.Name, 2, f.Label.VI, f.Label.EN, f.Name, brackets.ReplaceAllString(f.Label.VI, ""))
		l.add(f.Name, 6, f.Also...)
		if withUnit := f.LabelWithUnit(); withUnit != f.Label {
			l.add(f.Name, 1, withUnit.VI, withUnit.EN)
		}
	}
	for _, r := range roles(c) {
		l.add(r.field, 6, strings.Split(r.names, "|")...)
	}
	return l
}

func isSerial(heading string) bool {
	return slices.Contains([]string{"stt", "tt", "sott", "sothutu", "#"}, plainName(heading))
}

// propose finds a field for each column by the basic rules: by its heading, then by its content.
func (v *converter) propose() {
	v.proposeByName()
	v.proposeByContent()
}

// proposeFully is like propose, but also finds values that span several columns, and checks headings against cells.
func (v *converter) proposeFully(names lexicon) {
	v.proposeByName()
	basic := lexiconOf(v.Collection)
	for i := range v.proposed {
		p := &v.proposed[i]
		p.remarks = remarksHeading.MatchString(bareName(p.Heading))
		if v.table.unsure[p.Field] {
			p.By = ByContent
		}
	}
	v.joinParts(names)
	v.findTicks()
	for i, p := range v.proposed {
		if f, ok := v.Collection.Field(p.Field); ok && len(basic.claims(i, p.Heading)) == 0 && v.contradicts(f, p) {
			v.proposed[i].Field, v.proposed[i].By = "", ""
		}
	}
	v.proposeByContent()
	v.proposeByVagueHeadings()
	v.findStatusAmongResults()
}

// proposeByVagueHeadings takes a column such as "Mức độ" for the urgency if that is what its cells say.
func (v *converter) proposeByVagueHeadings() {
	for _, f := range Fields(v.Collection) {
		for _, heading := range entries(usual().Vague[v.Collection.ID][f.Name]) {
			c := v.newCell(f)
			hasMeaning := func(text string) bool { _, known := c.meaning(text); return known }
			v.guess(f.Name, func(p Proposal) bool {
				return bareName(p.Heading) == plainName(heading) &&
					(mostly(p.Samples, hasMeaning) || f.Type != schema.Code && v.suits(f, p.Samples))
			})
		}
	}
}

var remarksHeading = lazyregexp.New(`^(?:ghichu|chuthich|luuy|notes?|tinhtrang|trangthai)$`)

// contradicts reports whether a column that should have dates or numbers has only words.
func (v *converter) contradicts(f *schema.Field, p Proposal) bool {
	return (isDate(f) && !v.isDeadline(f) || f.Type.IsNumber() && !f.IsMoney()) && len(p.Samples) > 0 &&
		!slices.ContainsFunc(p.Samples, func(c sheet.Cell) bool { return hasDigit(c.Text) })
}

// findStatusAmongResults takes a column such as "Kết quả" for the status if it has nothing but statuses.
func (v *converter) findStatusAmongResults() {
	status, ok := v.Collection.Field(v.Collection.StatusField)
	if !ok || slices.ContainsFunc(v.proposed, func(p Proposal) bool { return p.Field == status.Name }) {
		return
	}
	c := v.newCell(status)
	isOther := func(s sheet.Cell) bool { _, known := c.meaning(s.Text); return !known || isDigits(s.Text) }
	for i, p := range v.proposed {
		f, ok := v.Collection.Field(p.Field)
		onlyStatuses := len(p.Samples) > 0 && !slices.ContainsFunc(p.Samples, isOther)
		if ok && f.Type == schema.Multiline && !f.Required && onlyStatuses && !v.table.isExport() {
			v.proposed[i].Field, v.proposed[i].By = status.Name, ByContent
			return
		}
	}
}

func (v *converter) proposeByName() {
	t := v.table
	samples := t.samples()
	for i, heading := range t.headings {
		v.proposed = append(v.proposed, Proposal{
			Letter: sheet.Letter(i), Heading: heading, Samples: samples[i], serial: isSerial(heading),
		})
	}
	for name, i := range t.columns {
		p := &v.proposed[i]
		if f, ok := v.Collection.Field(name); ok && f.KeptBy == "" && (f.Link == nil || len(p.Samples) == 0 || mostly(p.Samples, isRecordID)) {
			p.Field, p.By = name, ByName
		}
	}
	v.joinSplitName()
}

func (v *converter) proposeByContent() {
	for _, f := range Fields(v.Collection) {
		v.guess(f.Name, func(p Proposal) bool {
			readable := !v.basic || !hasEth(p.Heading)
			return !f.Answer && readable && hasWords(p.Heading, f.Label.VI) && v.suits(f, p.Samples)
		})
	}
	for _, r := range roles(v.Collection) {
		v.guess(r.field, func(p Proposal) bool { return r.looks != nil && mostly(p.Samples, r.looks) })
	}
	for _, f := range Fields(v.Collection) {
		if f.Answer {
			continue // the content doesn't tell whose sex or ethnicity a column has
		}
		c := v.newCell(f)
		isItem := func(text string) bool {
			_, known := c.list.find(text)
			if !known && !v.basic && f.Name == v.Collection.StatusField {
				_, known = c.usualMeaning(text)
			}
			return known && !isDigits(text)
		}
		v.guess(f.Name, func(p Proposal) bool { return f.Type == schema.Code && mostly(p.Samples, isItem) })
	}
}

// joinSplitName proposes the field of a "Tên" (given name) column for the "Họ…" (family name) column before it too.
func (v *converter) joinSplitName() {
	for i, p := range v.proposed[1:] {
		before := &v.proposed[i]
		if p.Field != "" && plainName(p.Heading) == "ten" && before.Field == "" && strings.HasPrefix(strings.ToLower(before.Heading)+" ", "họ ") {
			before.Field, before.By = p.Field, ByName
		}
	}
}

// guess proposes a field that has no column yet for the only unassigned column that passes fits, if there is just one.
func (v *converter) guess(field string, fits func(Proposal) bool) {
	var found []*Proposal
	for i, p := range v.proposed {
		if p.Field == field {
			return
		}
		added := []string{RecordColumn, CommuneColumn.VI, CommuneColumn.EN, HamletTodayColumn.VI, HamletTodayColumn.EN}
		ours := i == v.table.marks || slices.Contains(added, p.Heading) || rowversion.IsReference(p.Heading)
		if p.Field == "" && !p.serial && !ours && fits(p) {
			found = append(found, &v.proposed[i])
		}
	}
	if len(found) == 1 {
		found[0].Field, found[0].By = field, ByContent
	}
}

// hasWords reports whether a heading contains a label of at least two words.
func hasWords(heading, label string) bool {
	words := fold.Words(label)
	return len(words) > 1 && strings.Contains(" "+strings.Join(fold.Words(heading), " ")+" ", " "+strings.Join(words, " ")+" ")
}

func (v *converter) suits(f *schema.Field, samples []sheet.Cell) bool {
	c := v.newCell(f)
	return mostly(samples, func(text string) bool {
		value, _ := v.value(c, sheet.Cell{Text: text}, false)
		return value != nil && (!f.Person || !hasDigit(text)) && (c.dates != nil || f.Type.IsNumber() || !dataLike.MatchString(text))
	})
}
