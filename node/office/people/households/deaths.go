package households

import (
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
)

// These match folded words.
const (
	relatives = `chong|vo|con|cha|bo|me|ong|ba|cu|anh|chi|em|chau|chu ho`
	herself   = `ban than|doi tuong|nguoi nay`
	honorific = `(?:cu (?:ong |cu )?|ong )?`
	leadIn    = `(?:(?:` + herself + `|hien nay|hien|nay|bao|giam|cat|xoa|dung|ngung|thoi|huong|tro cap|khau|ten|` +
		`ly do|do|vi|bi|da|moi|vua|ngay|thang|nam|t?\d+) )*`
	dies = `chet|qua doi|tu tran|tu vong`
	// Mất also means "lost", so it counts only alone, or with a time, a place or a cause.
	lostLife = `mat(?:$| (?:ngay|thang|nam|roi|do|vi|tu|vao|hoi|luc|o|tai (?:benh vien|bv|nha))\b|` +
		` t?\d\d? \d+(?: \d|$)| t\d\d?$| (?:t?\d\d? )?(?:19|20)\d\d\b)`
)

var (
	ownDeath = lazyregexp.New(`^` + honorific + leadIn + `(?:(?:` + dies + `|da khai tu)\b|` + lostLife + `)`)
	bereaved = lazyregexp.New(
		`\bchet (?:(?:\d{1,3}|mot|hai|het) )?(?:` + relatives + `|trau|lon|heo|ga|vit|cay|lua|ha|sao)\b`)
	aboutHerself  = lazyregexp.New(`^(?:` + herself + `)\b`)
	aboutRelative = lazyregexp.New(`(?:^|\b(?:cua|co|la|voi|nuoi) )(?:` + relatives + `)\b`)
	// ownTitle names a relative, but says who she is herself.
	ownTitle   = lazyregexp.New(`^(?:la )?(?:(?:vo|con|me) liet s[iy]|(?:cu )?me (?:vnah|viet nam)|chu ho$)`)
	aboutPaper = lazyregexp.New(`\b(?:the|giay|cccd|cmnd|can cuoc|bhyt|ho so|ho khau)\b`)
	saysDies   = lazyregexp.New(`\b(?:` + dies + `|khai tu|bao tu)\b`)
	saysLost   = lazyregexp.New(`\bmat\b`)
	otherLoss  = lazyregexp.New(`\bmat (?:\d+ )?(?:suc|nang luc|kha nang)\b`)
)

var (
	// unambiguous replaces the words that would be taken for others without their accents.
	unambiguous = strings.NewReplacer("mắt", "x", "mặt", "x", "mật", "x", "mát", "x", "mạt", "x", "chét", "x",
		"còn", "x", "chỉ", "x", "bỏ", "x", "bộ", "x", "vô", "x", "thể", "x", "tài", "x",
		"chi trả", "huong", "sổ", "giay", "mất tại", "mat o", "bà ", "cu ", "†", " chet ", "✝", " chet ")
	clauseEnd  = lazyregexp.New(`[,;\n]|\.\s| [-–] `)
	dateInNote = lazyregexp.New(`(?:(?:(\d\d?)(?:[/.-]| tháng ))?(\d\d?)(?:[/.-]| năm ))?((?:19|20)\d\d)\b`)
)

// MentionsDeath reports whether a text has a word that may tell of a death, whoever's it is.
func MentionsDeath(text string) bool {
	folded := fold.Text(text)
	has := func(stem string) bool { return strings.Contains(folded, stem) }
	if !slices.ContainsFunc([]string{"chet", "mat", "qua doi", "tu"}, has) && !strings.ContainsAny(text, "†✝") {
		return false
	}
	words := names.Folded(simplified(text))
	return saysDies.MatchString(words) || saysLost.MatchString(otherLoss.ReplaceAllString(words, ""))
}

// DeathIn reports whether a note says that its own person has died. "Chồng đã chết" and "mất sức" don't. when is as
// much of the date as the note gives: "2026-10-05", "2026-10", "2026" or nothing.
func DeathIn(note string) (died bool, when string) {
	if !MentionsDeath(note) {
		return false, ""
	}
	var s subject
	for _, clause := range clauseEnd.Split(simplified(note), -1) {
		before, remark, _ := strings.Cut(clause, "(")
		if s.read(before) {
			return true, dateIn(clause)
		}
		if s.read(remark) {
			return true, dateIn(remark)
		}
	}
	return false, ""
}

func simplified(text string) string {
	return unambiguous.Replace(strings.ToLower(norm.NFC.String(text)))
}

// subject is what a note has spoken of so far. A clause such as "đã mất" goes on about that.
type subject struct{ relative, paper bool }

// read takes in the next clause, and reports whether it tells of the person's own death.
func (s *subject) read(clause string) (died bool) {
	words := names.Folded(clause)
	if aboutHerself.MatchString(words) {
		*s = subject{}
	}
	if ownDeath.MatchString(words) && !bereaved.MatchString(words) {
		return !s.relative && (!s.paper || saysDies.MatchString(words)) // A paper is lost, and doesn't die.
	}
	s.relative = s.relative || aboutRelative.MatchString(words) && !ownTitle.MatchString(words)
	s.paper = s.paper || aboutPaper.MatchString(words)
	return false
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

// fromPovertyList ends the part of a resident's note that a poverty list wrote. That part stands first, so that no
// words about a relative come before the death.
const fromPovertyList = " (theo danh sách hộ nghèo)"

// SplitNote divides a resident's note into the death that a poverty list has reported, and the rest.
func SplitNote(note string) (reported, rest string) {
	reported, rest, found := strings.Cut(note, fromPovertyList)
	if !found {
		return "", note
	}
	return reported, strings.TrimPrefix(rest, "; ")
}

// JoinNote is the reverse of [SplitNote].
func JoinNote(reported, rest string) string {
	if reported == "" {
		return rest
	}
	return strings.TrimSuffix(reported+fromPovertyList+"; "+rest, "; ")
}
