package lists

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// family is the rows of one household in a list. In a payment list, each row is a family of its own.
type family struct {
	rows  []*row
	head  *row
	code  string
	match *record // the stored household
	// isUnknown is set for the one row of somebody who has died or left, from a sheet that shows no households.
	isUnknown bool
}

// firstAccepted returns nil if all rows are refused.
func (f *family) firstAccepted() *row {
	if i := slices.IndexFunc(f.rows, func(r *row) bool { return r.refusal == nil }); i >= 0 {
		return f.rows[i]
	}
	return nil
}

func (f *family) refuse(why *node.Text) {
	for _, r := range f.rows {
		r.refuse(why)
	}
}

// marks are the cells of a row that may show where a household begins. Each is empty in a member's row, or repeats
// the one above.
type marks struct{ code, householdSerial, headName, serial string }

var wholeNumber = lazyregexp.New(`^\d+(?:\.0*)?$`)

func marksOf(t *table, raw rawRow) marks {
	m := marks{code: short(t.text(raw, roleHouseholdCode)), householdSerial: t.text(raw, roleHouseholdSerial)}
	if isEmpty(m.code) {
		m.code = ""
	}
	if head := t.text(raw, roleHead); !isTick(head) && !isEmpty(head) {
		m.headName = head
	}
	if serial := t.text(raw, roleSerial); wholeNumber.MatchString(serial) { // Members may have 1.1, a or a dash.
		m.serial = serial
	}
	return m
}

func (r *row) isHead() bool { return r.relation == households.RelationHead }

// boundary returns the mark that changes where a table's households begin, or nil if only relations or nothing do.
func boundary(rows []*row) func(*row) string {
	share := func(mark func(*row) string) (filled, changes int) {
		last := ""
		for _, r := range rows {
			if text := mark(r); text != "" {
				if filled++; text != last {
					changes++
				}
				last = text
			}
		}
		return filled, changes
	}
	for _, mark := range []func(*row) string{
		func(r *row) string { return r.marks.code },
		func(r *row) string { return r.marks.householdSerial },
		func(r *row) string { return r.marks.headKey() },
	} {
		if filled, _ := share(mark); filled > 0 {
			return mark
		}
	}
	// A serial with a few gaps counts rows. One that skips a quarter of them counts households.
	// But it can't where it numbers those who aren't heads, and only stops early.
	serial := func(r *row) string { return r.marks.serial }
	numbersMembers := func(r *row) bool { return r.marks.serial != "" && r.relation != "" && !r.isHead() }
	filled, changes := share(serial)
	if slices.ContainsFunc(rows, (*row).isHead) && changes == filled && 2*countFunc(rows, numbersMembers) > filled {
		return nil
	}
	if filled > 0 && 4*changes <= 3*len(rows) {
		return serial
	}
	return nil
}

func countFunc(rows []*row, is func(*row) bool) (n int) {
	for _, r := range rows {
		if is(r) {
			n++
		}
	}
	return n
}

// groupFamilies divides a table's rows into households. It returns false if nothing shows where they begin; each row
// is then a family.
func groupFamilies(rows []*row) (all []*family, marked bool) {
	mark := boundary(rows)
	marked = mark != nil || slices.ContainsFunc(rows, (*row).isHead)
	var current *family
	lastMark, lastHamlet, skipped := "", "", false
	byCode := map[[3]string]*family{}
	for _, r := range rows {
		text := ""
		if mark != nil {
			text = mark(r)
		}
		moves := r.startsNewSection ||
			r.hamletWord != "" && lastHamlet != "" && r.hamletWord != lastHamlet && text != ""
		// The same mark after rows without one is another household, such as that of a head's namesake next door.
		begins := current == nil || !marked || moves || text != "" && (text != lastMark || skipped) ||
			r.isHead() && (current.head != nil || text == "")
		if r.marks.code != "" {
			code := [3]string{r.marks.code, r.hamletWord, r.hamletAbove}
			if known := byCode[code]; known != nil {
				current = known
			} else if current == nil || current.code != r.marks.code || moves {
				current = &family{code: r.marks.code}
				all, byCode[code] = append(all, current), current
			}
		} else if begins {
			current = &family{}
			all = append(all, current)
		}
		current.rows, r.family = append(current.rows, r), current
		if current.head == nil && r.isHead() {
			current.head = r
		}
		lastMark, lastHamlet, skipped = cmp.Or(text, lastMark), cmp.Or(r.hamletWord, lastHamlet), text == ""
	}
	return all, marked
}

// chooseHead takes the row that the head's column names, or the first, where no relation says who the head is.
func (f *family) chooseHead() {
	if f.head != nil {
		return
	}
	named := slices.IndexFunc(f.rows, func(r *row) bool { return r.key == f.rows[0].marks.headKey() })
	if f.head = f.rows[max(0, named)]; f.head.relation == "" {
		f.head.relation = households.RelationHead
	}
}

var errNoHouseholds = node.Textf(
	"Không rõ ai thuộc hộ nào. Hãy chọn cột mã hộ, số thứ tự hộ, chủ hộ hoặc quan hệ với chủ hộ.",
	"Nothing shows who belongs to which household. Choose the column with the household's code or serial, its head, "+
		"or the relation to the head.")

// readFamilies returns the households of the whole list, or what keeps it from being read.
func (rd *reader) readFamilies() (all []*family, problem *node.Text) {
	for _, t := range rd.tables {
		rows := rd.readRows(t)
		var families []*family
		marked := true
		if rd.kind == households.PaymentList {
			for _, r := range rows {
				r.family = &family{rows: []*row{r}, head: r}
				families = append(families, r.family)
			}
		} else {
			families, marked = groupFamilies(rows)
		}
		switch {
		case marked, rd.kind != households.ResidentList:
		case !slices.ContainsFunc(rows, func(r *row) bool { return r.death == "" && !r.isListedAsAbsent() }):
			for _, f := range families {
				f.head, f.isUnknown = f.rows[0], true
			}
		case len(rows) > 1 && len(rd.tables) > 1:
			return nil, new(node.Textf("Trang “%s”: %s Nếu không cần trang này, hãy bỏ chọn.",
				"Sheet “%s”: %s If this sheet isn't needed, untick it.", t.sheet, errNoHouseholds))
		case len(rows) > 1:
			return nil, &errNoHouseholds
		}
		rd.place(families)
		all = append(all, families...)
	}
	refuseRepeats(all)
	shareFamilyDoubts(all)
	if rd.kind == households.ResidentList {
		applyAbsences(all)
	}
	return all, nil
}

// place gives each family its head, its hamlet and its group. Where most families name no hamlet, the last one that
// was named goes on.
func (rd *reader) place(families []*family) {
	own := func(f *family) (hamlet, group string) {
		for _, r := range append([]*row{f.head}, f.rows...) {
			hamlet, group = cmp.Or(hamlet, r.hamletWord), cmp.Or(group, r.groupWord)
		}
		return hamlet, group
	}
	named := 0
	for _, f := range families {
		f.chooseHead()
		rd.completeHead(f)
		if hamlet, _ := own(f); hamlet != "" {
			named++
		}
	}
	last := ""
	for _, f := range families {
		hamletWord, groupWord := own(f)
		if 2*named <= len(families) && !f.rows[0].startsNewSection {
			hamletWord = cmp.Or(hamletWord, last)
		}
		last, hamletWord = hamletWord, cmp.Or(hamletWord, f.head.hamletAbove)
		for _, r := range f.rows {
			if r.born == "" && r.number == "" && rd.kind == households.ResidentList {
				r.refuse(new(node.Textf("Không có năm sinh hay số định danh.",
					"There is neither a birth nor an identity number.")))
			}
			if r.refusal == nil {
				rd.placeRow(r, hamletWord, groupWord)
			}
		}
	}
}

func (rd *reader) placeRow(r *row, hamletWord, groupWord string) {
	needsHamlet := rd.kind == households.ResidentList
	if hamletWord != "" || needsHamlet {
		r.hamlet = rd.meaning(topicHamlet, hamletWord)
	}
	if r.hamlet == answerNone {
		r.hamlet = ""
	}
	if r.hamletToday = rd.successor(r.hamlet); r.hamlet == "" && needsHamlet {
		r.refuse(new(node.Textf("Chưa rõ thuộc thôn nào.", "The hamlet isn't known.")))
	}
	if topic := rd.topic(); topic != "" {
		if r.group = rd.meaning(topic, groupWord); r.group == "" || r.group == answerNone {
			r.refuse(new(node.Textf("Chưa rõ thuộc loại nào.", "The class or the kind of payment isn't known.")))
		}
	}
}

// refuseRepeats leaves out a row that says the same as one in its household or on another sheet, such as a sheet that
// sums up the others. Equal rows of two households on one sheet are namesakes.
func refuseRepeats(families []*family) {
	first, byNumber := map[string]*row{}, map[string]*row{}
	for _, f := range families {
		for _, r := range f.rows {
			if r.refusal != nil {
				continue
			}
			says := fmt.Sprint(r.name, r.born, r.number, r.hamletToday, r.group, f.head.name, f.head.born)
			if other := first[says]; other != nil && (other.family == f || other.sheet != r.sheet) {
				other.noteDeath(r.death)
				r.crossedOut = true
				r.refuse(new(node.Textf("Lặp lại dòng %s.", "It repeats row %s.", other.place(r))))
				continue
			}
			if other := byNumber[r.number]; other != nil && r.number != "" && other.group == r.group {
				r.remark(new(node.Textf("Trùng số định danh với dòng %s.",
					"Row %s has the same identity number.", other.place(r))))
			}
			first[says], byNumber[r.number] = r, r
		}
	}
}

// place names a row for the reader of another.
func (r *row) place(from *row) string {
	if r.sheet == from.sheet {
		return fmt.Sprint(r.line)
	}
	return fmt.Sprintf("%d (%s)", r.line, r.sheet)
}
