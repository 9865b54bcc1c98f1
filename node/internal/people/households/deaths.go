package households

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node/schema"
)

// These match folded words.
const (
	relatives = `chong|vo|con|cha|bo|me|ong|ba|anh|chi|em|chau|chu ho`
	leadIn    = `(?:(?:ban than|doi tuong|nguoi nay|hien nay|hien|nay|` +
		`bao|giam|cat|xoa|dung|ly do|do|vi|bi|da|moi|vua) )*`
	// Mất also means "lost", so it counts only alone, or with a time or a cause.
	lostLife = `mat(?:$| (?:ngay|thang|nam|nam ngoai|roi|do|vi|tu|vao|hoi|luc)\b| t?\d\d? \d+ \d| (?:t?\d\d? )?\d{4}\b)`
)

var (
	ownDeath = regexp.MustCompile(
		`^` + leadIn + `(?:(?:chet|qua doi|tu tran|tu vong|da khai tu)\b|` + lostLife + `)`)
	bereaved      = regexp.MustCompile(`\bchet (?:` + relatives + `)\b`)
	aboutRelative = regexp.MustCompile(`(?:^|\b(?:cua|co|la|voi) )(?:` + relatives + `)\b`)
)

var (
	// notLost replaces the words that are "mất" without their accents.
	notLost    = strings.NewReplacer("mắt", "x", "mặt", "x", "mật", "x", "mát", "x")
	clauseEnd  = regexp.MustCompile(`[,;\n]|\.\s| [-–] `)
	dateInNote = regexp.MustCompile(`(?:(?:(\d\d?)(?:[/.-]| tháng ))?(\d\d?)(?:[/.-]| năm ))?((?:19|20)\d\d)\b`)
)

// DeathIn reports whether a note says that its own person has died. "Chồng đã chết" and "mất sức" don't. when is as
// much of the date as the note gives: "2026-10-05", "2026-10", "2026" or nothing.
func DeathIn(note string) (died bool, when string) {
	folded := schema.Fold(note)
	has := func(stem string) bool { return strings.Contains(folded, stem) }
	if !slices.ContainsFunc([]string{"chet", "mat", "qua doi", "tu"}, has) {
		return false, ""
	}
	for _, clause := range clauseEnd.Split(notLost.Replace(strings.ToLower(norm.NFC.String(note))), -1) {
		before, remark, _ := strings.Cut(clause, "(")
		if saysOwnDeath(before) {
			return true, dateIn(clause)
		}
		if saysOwnDeath(remark) && !aboutRelative.MatchString(spaced(before)) {
			return true, dateIn(remark)
		}
	}
	return false, ""
}

func spaced(text string) string { return strings.Join(schema.Words(text), " ") }

func saysOwnDeath(clause string) bool {
	words := spaced(clause)
	return ownDeath.MatchString(words) && !bereaved.MatchString(words)
}

// dateIn returns the first day, month or year in a text, or "".
func dateIn(text string) string {
	m := dateInNote.FindStringSubmatch(text)
	if m == nil {
		return ""
	}
	if day, err := time.Parse("2/1/2006", m[1]+"/"+m[2]+"/"+m[3]); err == nil {
		return day.Format(time.DateOnly)
	}
	if month, err := time.Parse("1/2006", m[2]+"/"+m[3]); err == nil {
		return month.Format("2006-01")
	}
	return m[3]
}
