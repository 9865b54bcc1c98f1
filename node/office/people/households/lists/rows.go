package lists

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// row is a person as a list describes her.
type row struct {
	person
	sheet            string
	line, position   int
	relation         string
	phone, ethnicity string
	group            string // a poverty class or a kind of payment
	amount           int64
	from, until      string
	payeeNumber      string
	hamletWord       string // of its own cell
	hamletAbove      string // of the heading row, the sheet or the title
	groupWord        string
	note             string
	death, diedOn    string // the list's words for her death, and as much of its date as they give
	mention          string // a cell that has a word for death, whoever's it is
	isNotedAsHead    bool
	marks            marks
	ofHead           headCells
	family           *family
	refusal          *node.Text
	doubt            *node.Text // why she may have died or left; an officer decides whether the row counts
	familyDoubt      *node.Text // its note says that the whole household has left
	absence          *node.Text // the sheet, title or section by which she has died or left, or may have
	crossedOut       bool       // the list itself says that she no longer belongs to it
	unmatched        bool       // it is in a poverty list, and no household was found for it
	remarks          []node.Text
	match            *record
	startsNewSection bool
}

func (r *row) refuse(why *node.Text) { r.refusal = cmp.Or(r.refusal, why) }

func (r *row) remark(what *node.Text) {
	if what != nil {
		r.remarks = append(r.remarks, *what)
	}
}

// reader turns a file's rows into people.
type reader struct {
	*file
	*vocabulary
	kind  households.CopyKind
	today time.Time

	ethnicities map[string]string // codes by the letters of their names; nil unless the officer keeps ethnicity
}

// topic is what the groups of the list are, or "" for a list of residents.
func (rd *reader) topic() string {
	switch rd.kind {
	case households.PovertyList:
		return topicClass
	case households.PaymentList:
		return topicKind
	}
	return ""
}

// section is what heading rows say about the rows below them.
type section struct{ hamlet, group string }

// firstSection returns what a sheet's name and title say.
func (rd *reader) firstSection(t *table) (s section) {
	for _, line := range t.above {
		if m := hamletInTitle.FindStringSubmatch(line); m != nil && rd.knownHamlet(s.hamlet) == "" {
			s.hamlet = rd.hamletIn(m[1])
		}
		if s.group == "" && rd.guess(rd.topic(), line) != "" {
			s.group = short(line)
		}
	}
	name, ofResidents := short(tidy(t.sheet)), rd.kind == households.ResidentList
	if a := listrows.AbsenceIn(name); a.Causes&^listrows.Retired != 0 && rd.knownHamlet(name) == "" {
		return s
	}
	switch {
	case rd.knownHamlet(name) != "", s.hamlet == "" && ofResidents && len(rd.tables) > 1:
		s.hamlet = name
	case !ofResidents && rd.knownHamlet(s.hamlet) == "":
		s.hamlet = ""
	}
	if rd.guess(rd.topic(), name) != "" || s.group == "" && s.hamlet != name && len(rd.tables) > 1 {
		s.group = name
	}
	return s
}

var (
	sectionMark = lazyregexp.New(`^(?:([IVXL]+|[A-H])|\d\d?)(?:[./)]\s*|\s+[-–]\s+|$)`)
	countCell   = lazyregexp.New(`^[\d.,]+(?: \p{L}+){0,2}$`)
)

// readHeading reports whether a row is no person. If it heads a hamlet or a group, it changes the section.
func (rd *reader) readHeading(t *table, raw rawRow, s *section) bool {
	// A person who was left out stays in her place, or her household's members would join the one above.
	isFrame := raw.kind.IsFrame() && raw.kind != listrows.Left
	if raw.label == nil || raw.kind == listrows.Total || raw.isChosen && raw.kind == listrows.Data {
		return isFrame
	}
	texts := slices.Clone(raw.label)
	mark := sectionMark.FindStringSubmatch(texts[0])
	if mark != nil {
		if texts[0] = texts[0][len(mark[0]):]; texts[0] == "" {
			texts = texts[1:]
		}
	}
	isNoCount := func(text string) bool { return !countCell.MatchString(text) }
	if len(texts) == 0 || slices.ContainsFunc(texts[1:], isNoCount) {
		return isFrame || len(texts) == 0
	}
	if born, _ := readBorn(rd.bornCell(t, raw), &rd.days, rd.today); born != "" && !isFrame {
		return false
	}
	text, lettered := tidy(texts[0]), mark != nil && mark[1] != ""
	needsGroups := rd.topic() != "" && !t.has(roleKind) && !t.has(roleClass) && !t.has(rolePoor)
	switch {
	case isFrame && listrows.AbsenceIn(text).Causes&^listrows.Retired != 0 && !hamletPrefix.MatchString(text):
		// It says that they have died or left, and not where they lived.
	case hamletPrefix.MatchString(text), rd.knownHamlet(rd.hamletIn(text)) != "":
		s.hamlet = rd.hamletIn(text)
	case rd.guess(rd.topic(), text) != "", lettered && needsGroups:
		s.group = short(text)
	case lettered:
		s.hamlet = rd.hamletIn(text)
	default:
		return isFrame
	}
	return true
}

// readRows returns the people in a table.
func (rd *reader) readRows(t *table) (rows []*row) {
	current := rd.firstSection(t)
	previous := current
	sexHasZero := slices.ContainsFunc(t.rows, func(raw rawRow) bool { return t.text(raw, roleSex) == "0" })
	account := rd.account.Sheet(t.sheet)
	for _, raw := range t.rows {
		if rd.readHeading(t, raw, &current) {
			if !raw.kind.IsFrame() {
				account.PassOver(raw.number)
			}
			continue
		}
		r := &row{sheet: t.sheet, line: raw.number, position: raw.position, hamletAbove: current.hamlet}
		r.startsNewSection, previous = current != previous, current
		r.sex = readSex(t.text(raw, roleSex), sexHasZero)
		rd.readPerson(t, raw, r)
		r.groupWord = cmp.Or(rd.groupWord(t, raw), current.group)
		switch rd.kind {
		case households.PaymentList:
			if rd.readPayment(t, raw, r); len(t.amountColumns) == 1 {
				account.Store(raw.number, t.amountColumns[0], float64(r.amount)/t.moneyUnit)
			}
		case households.ResidentList:
			rd.readDetails(t, raw, r)
		}
		rows = append(rows, r)
	}
	return rows
}

func (rd *reader) bornCell(t *table, raw rawRow) sheet.Cell {
	born := t.cell(raw, roleBorn)
	for _, role := range []Role{roleMale, roleFemale} {
		if c := t.cell(raw, role); !isTick(c.Text) && !isEmpty(c.Text) && born.Text == "" {
			born = c
		}
	}
	if day, month := t.text(raw, roleDay), t.text(raw, roleMonth); !isEmpty(day) && !isEmpty(month) {
		if m := yearAlone.FindStringSubmatch(born.Text); m != nil {
			return sheet.Cell{Text: grouping.Replace(m[1]) + "-" + month + "-" + day}
		}
	}
	return born
}

func (rd *reader) readPerson(t *table, raw rawRow, r *row) {
	name := t.text(raw, roleName)
	r.marks, r.ofHead = marksOf(t, raw), headCellsOf(t, raw)
	inHeadsColumn := name == "" && r.marks.headName != "" && !t.cell(raw, roleHead).Repeated
	if inHeadsColumn {
		name = r.marks.headName
	}
	name, remark := splitRemark(name + " " + t.text(raw, roleGivenName))
	relation, relationRemark := splitRemark(t.text(raw, roleRelation))
	if raw.kind == listrows.Left {
		r.refuse(new(node.Textf("Bạn đã bỏ chọn dòng này.", "You have unticked this row.")))
	}
	if raw.kind == listrows.Shifted {
		r.refuse(new(node.Textf("Dòng này thừa ô, thiếu ô hoặc thuộc bảng khác, nên các giá trị bị lệch cột.",
			"The row has too many or too few values, or belongs to another table, so they aren't under their "+
				"headings.")))
	}
	rd.readNotes(t, raw, r, remark, relationRemark)
	var fault *node.Text
	r.name, fault = readName(name)
	r.refuse(fault)
	r.born, fault = readBorn(rd.bornCell(t, raw), &rd.days, rd.today)
	r.refuse(fault)
	r.number, fault = readNumber(t.text(raw, roleNumber), r.born)
	r.remark(fault)
	r.key = names.Key(r.name)
	if male, female := !isEmpty(t.text(raw, roleMale)), !isEmpty(t.text(raw, roleFemale)); male != female {
		if r.sex = households.Male; female {
			r.sex = households.Female
		}
	}
	r.relation = readRelation(relation, rd.pack.CodeLists["QuanHeChuHo"])
	if r.relation == "" && (inHeadsColumn || r.isNotedAsHead || isTick(t.text(raw, roleHead))) {
		r.relation = households.RelationHead
	}
	if text := t.text(raw, roleHamlet); !isEmpty(text) {
		r.hamletWord = rd.hamletIn(text)
	}
}

func (rd *reader) groupWord(t *table, raw rawRow) string {
	if rd.kind == households.PaymentList {
		return short(cmp.Or(t.text(raw, roleKind), t.text(raw, roleClass)))
	}
	switch poor, nearPoor := !isEmpty(t.text(raw, rolePoor)), !isEmpty(t.text(raw, roleNearPoor)); {
	case poor && !nearPoor:
		return "Hộ nghèo"
	case nearPoor && !poor:
		return "Hộ cận nghèo"
	case poor && t.text(raw, roleClass) == "": // The officer is asked about each such row.
		return fmt.Sprint("Đánh dấu cả nghèo và cận nghèo ở dòng ", raw.number)
	}
	return short(cmp.Or(t.text(raw, roleClass), t.text(raw, roleKind)))
}

func (rd *reader) readPayment(t *table, raw rawRow, r *row) {
	var fault *node.Text
	r.payeeNumber = short(t.text(raw, rolePayeeNumber))
	written := t.cell(raw, roleAmount)
	amount := withUnit(written, t.moneyUnit)
	r.amount, fault = readAmount(amount)
	r.remark(fault)
	if r.amount > 0 && t.moneyUnit > 1 && amount == written.Text {
		r.remark(new(node.Textf("“%s” được hiểu là đồng, dù danh sách ghi đơn vị lớn hơn.",
			"“%s” is taken as đồng, although the list has a larger unit.", short(amount))))
	}
	r.from, fault = readMonth(t.cell(raw, roleFrom), &rd.days, rd.today)
	r.remark(fault)
	r.until, fault = readMonth(t.cell(raw, roleUntil), &rd.days, rd.today)
	r.remark(fault)
}
