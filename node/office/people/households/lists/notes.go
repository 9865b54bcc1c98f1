package lists

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// This file reads what a list remarks about a person: her note, and that she has died or left.

// maxNote is how many letters of a note the registers hold.
const maxNote = 500

var (
	// moved matches a note about the person herself, and not "vợ đã chuyển đi".
	moved         = lazyregexp.New(`(?i)^(?:đã )?(?:chuyển đi|cắt khẩu)`)
	mayReturn     = lazyregexp.New(`(?i)\?|tạm|làm|học|về lại|quay|trở về|đã về|chưa|nhưng`)
	trailingDeath = lazyregexp.New(`(?i)(?:\s*[,–-]\s*(?:đã )?|\sđã )(?:chết|mất|qua đời|từ trần)(?:\s.*)?$`)
	answerNo      = lazyregexp.New(`^(?:khong|ko|k|0|false)(?: con(?: song)?)?$`)
	lostWord      = lazyregexp.New(`\bmat\b`)
)

// splitRemark divides a name or a relation from what is added to it, as in "Vợ (đã chết)" or "Vi Thị Lả - đã mất".
func splitRemark(text string) (rest, remark string) {
	remark = cmp.Or(brackets.FindString(text), trailingDeath.FindString(text))
	return tidy(strings.Replace(text, remark, " ", 1)), strings.Trim(remark, "(),–- ")
}

// strayDeath returns a cell that tells of a death although its column is meant for something else, or "". There
// "đã mất" may be a lost card, so it doesn't count.
func strayDeath(row sheet.Row, columns []int) string {
	for _, i := range columns {
		text := row.At(i).Text
		if died, _ := households.DeathIn(text); died && !lostWord.MatchString(names.Folded(text)) {
			return tidy(text)
		}
	}
	return ""
}

// mentionOfDeath returns the first of some cells that has a word for death, or "".
func mentionOfDeath(row sheet.Row, columns []int) string {
	for _, i := range columns {
		if text := row.At(i).Text; households.MentionsDeath(text) {
			return tidy(text)
		}
	}
	return ""
}

// deathByColumn words what a column of deaths holds: a date, a tick or a remark. It returns "" for the living.
func (rd *reader) deathByColumn(c sheet.Cell) string {
	if died, _ := households.DeathIn(c.Text); died {
		return c.Text
	}
	switch day, isDay, _ := rd.days.Read(c, rd.today.Year()); {
	case isTick(c.Text):
		return "Đã chết"
	case !strings.ContainsAny(c.Text, "123456789"):
		return ""
	case isDay && !yearAlone.MatchString(c.Text) && day.Year() > 1905:
		return "Đã chết " + day.Format("02/01/2006")
	}
	return "Đã chết " + short(c.Text)
}

// readNotes gives a row its note, and finds out whether the list says that she has died or left. The remarks are those
// beside her name and her relation.
func (rd *reader) readNotes(t *table, raw rawRow, r *row, remarks ...string) {
	notes := t.texts(raw, roleNote)
	r.isNotedAsHead = slices.ContainsFunc(slices.Concat(remarks, notes), namesTheHead)
	r.note = cut(strings.Join(slices.DeleteFunc(slices.Clone(notes), namesTheHead), "; "), maxNote)
	var deaths []string
	for i, role := range t.roles {
		if role == roleDied {
			deaths = append(deaths, rd.deathByColumn(raw.cells[i]))
		}
	}
	said := slices.Concat(notes, deaths, t.texts(raw, roleStatus), remarks, []string{raw.strayDeath})
	above := raw.context.Absence(rd.leaving() | listrows.Died | listrows.Void)
	if above.Causes&(listrows.Died|listrows.Moved) != 0 {
		r.absence = standsUnder(above)
	}
	if above.Is(listrows.Died) ||
		rd.kind == households.ResidentList && registeredDeaths.MatchString(names.Folded(above.Text)) {
		// The heading is a clause of its own, because a date in it is the list's and not the death's.
		said = append(said, "Đã chết; ghi dưới mục "+short(above.Text))
	}
	r.mention = raw.mention
	for _, text := range said {
		r.noteDeath(text)
	}
	r.noteFamilyDoubt(slices.Concat(said, raw.strayNotes, t.texts(raw, roleLeft)))
	switch left := slices.IndexFunc(said, hasMoved); {
	case r.death != "": // Such a row is often struck through as well.
	case raw.kind == listrows.Struck:
		r.crossedOut = true
		r.refuse(new(node.Textf("Dòng này bị gạch.", "The row is struck through.")))
	case left >= 0:
		r.crossedOut = true
		r.refuse(new(node.Textf("Danh sách ghi chú “%s”.", "The list notes “%s”.", short(said[left]))))
	case above.Is(listrows.Moved):
		r.crossedOut = true
		r.refuse(standsUnder(above))
	case above.Causes != 0:
		r.doubt = standsUnder(above)
	default:
		rd.noteDoubt(t, raw, r, slices.Concat(said, raw.strayNotes))
	}
}

func hasMoved(note string) bool { return moved.MatchString(note) && !mayReturn.MatchString(note) }

func standsUnder(above listrows.Absence) *node.Text {
	return new(node.Textf("Dòng này nằm dưới “%s”.", "The row stands under “%s”.", short(above.Text)))
}

// leaving are the causes, other than death, for which somebody drops out of a list.
const leaving = listrows.Moved | listrows.Stopped

// leaving returns those of them that concern this kind of list.
func (rd *reader) leaving() listrows.Cause {
	if rd.kind == households.PaymentList {
		return leaving
	}
	return listrows.Moved
}

// noteDoubt finds out whether a row's notes, its ticks or its formatting suggest that its person has dropped out.
func (rd *reader) noteDoubt(t *table, raw rawRow, r *row, notes []string) {
	causes := rd.leaving()
	if t.text(raw, roleUntil) != "" { // The row says exactly when the payment ends.
		causes &^= listrows.Stopped
	}
	isMarked := func(role Role) bool {
		return slices.ContainsFunc(t.texts(raw, role), func(text string) bool {
			return !answerNo.MatchString(names.Folded(text))
		})
	}
	noted := slices.IndexFunc(notes, func(note string) bool { return listrows.Mentioned(note)&causes != 0 })
	hidden := new(node.Textf("Dòng này đang bị ẩn hoặc bị lọc trong Excel.",
		"The row is hidden or filtered out in Excel."))
	switch {
	case noted >= 0:
		r.doubt = new(node.Textf("Danh sách ghi chú “%s”.", "The list notes “%s”.", short(notes[noted])))
	case isMarked(roleLeft):
		r.doubt = new(node.Textf("Danh sách ghi người này đã chuyển đi: “%s”.",
			"The list notes that this person has left: “%s”.", short(t.text(raw, roleLeft))))
	case isMarked(roleStopped) && causes&listrows.Stopped != 0:
		r.doubt = new(node.Textf("Danh sách ghi người này đã thôi hưởng: “%s”.",
			"The list notes that this payment has stopped: “%s”.", short(t.text(raw, roleStopped))))
	case raw.struck:
		r.doubt = new(node.Textf("Họ tên bị gạch.", "The name is struck through."))
	case raw.hidden && 2*t.hidden <= len(t.rows):
		r.doubt = hidden
	case raw.hidden: // Most rows are, so a filter was left on.
		r.remark(hidden)
	}
}

func namesTheHead(note string) bool { return names.Folded(note) == "chu ho" }

// noteDeath takes a text as the row's death if it tells of one, and more exactly than any before. The row's note then
// has it too, and not behind words about somebody else.
func (r *row) noteDeath(text string) {
	died, when := households.DeathIn(text)
	if !died && r.mention == "" && households.MentionsDeath(text) {
		r.mention = text
	}
	if !died || r.death != "" && len(when) <= len(r.diedOn) {
		return
	}
	r.death, r.diedOn = cut(text, maxNote), when
	if told, _ := households.DeathIn(r.note); !told || !strings.Contains(r.note, r.death) {
		r.note = cut(strings.TrimSuffix(text+"; "+r.note, "; "), maxNote)
	}
}
