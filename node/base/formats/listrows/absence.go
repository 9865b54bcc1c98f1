package listrows

import (
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/names"
)

// Cause is a set of reasons why an entry may no longer belong to its list. Each importer asks only for those that
// concern it: somebody who has retired has left an office, but is still a resident and may well be paid.
type Cause uint8

// The causes.
const (
	Died Cause = 1 << iota
	Moved
	Stopped // no longer paid
	Retired // or otherwise out of office
	Void

	AnyCause = Died | Moved | Stopped | Retired | Void
)

// Absence is what a sheet's name, a title or a section says of the entries below it.
type Absence struct {
	Causes Cause // none if it says no such thing
	// IsPlain is set if it says nothing else. Otherwise it only mentions a cause, and may mean something different.
	IsPlain bool
	Text    string
}

// Is reports whether the text leaves no doubt that the entries are absent for that one cause.
func (a Absence) Is(cause Cause) bool { return a.IsPlain && a.Causes == cause }

// Context has what is said above a row, the outermost first.
type Context []Absence

// Absence returns the nearest statement about any of some causes, or the zero Absence.
func (c Context) Absence(causes Cause) Absence {
	for i := len(c) - 1; i >= 0; i-- {
		if c[i].Causes&causes != 0 {
			return c[i]
		}
	}
	return Absence{}
}

// These match folded words.
const (
	diedWords  = `(?:da |bi )?(?:chet|qua doi|tu tran|tu vong)|da (?:mat|khai tu|bao tu)|nguoi mat`
	movedWords = `(?:da )?(?:chuyen (?:di|khau|ho khau|noi khac)(?: noi khac)?|(?:cat|xoa) (?:ho )?khau|` +
		`xoa (?:(?:dang ky |dk )?thuong tru|dktt|hktt)|di khoi dia phuong)`
	stoppedWords = `(?:da |bi )?(?:(?:thoi|cat|ngung|tam dung|tam ngung) (?:huong|tro cap|chi tra|che do)|` +
		`dung (?:huong|tro cap|chi tra)|cat giam)(?: tro cap)?`
	retiredWords = `(?:da |bi )?(?:nghi (?:huu|viec|cong tac|che do)|ve huu|thoi (?:viec|giu chuc vu|cong tac)|` +
		`chuyen cong tac|(?:mien|bai) nhiem|cach chuc)`
	voidWords = `(?:da |bi )?(?:huy(?: bo)?|thu hoi|bai bo)|da xoa`
	anyWords  = diedWords + `|` + movedWords + `|` + stoppedWords + `|` + retiredWords + `|` + voidWords
	listWords = `danh sach|ds|bang|tong hop|theo doi|bao cao|so|cac|nhung|nhan khau|nguoi|cong dan|doi tuong|ho|` +
		`truong hop|can bo|cong chuc|vien chuc|cbcc|cao tuoi|huong|tro cap|btxh|bao tro xa hoi|bao giam|giam|do|vi`
	// tailWords give a period or a place.
	tailWords = `(?: (?:t?\d.*|(?:nam|thang|quy|trong|tu|den|tai|cua|tren|theo|thon|xom|ban|xa|phuong) .*))?$`
)

// causes has the words of each cause: those that state it, and those that only hint at it.
var causes = []struct {
	Cause
	states, hints *lazyregexp.Regexp
}{
	{Died, words(diedWords), words(`khai tu|bao tu|mai tang|^mat$|^(?:ds |danh sach )?mat (?:nam |thang )?t?\d+`)},
	{Moved, words(movedWords), words(`chuyen (?:sang|ve|vao|ra|len|xuong|(?:den|toi) (?:xa|phuong|tinh|tp|thanh pho|` +
		`noi khac))|da chuyen$|di lay chong|lay chong (?:o|xa|ve|noi khac)|bo di|di khoi|mat tich|xuat canh|` +
		`dinh cu (?:o |tai )?nuoc ngoai|khong (?:con (?:o|cu tru|sinh song)|(?:co \w+|o) (?:tai )?dia phuong)`)},
	{Stopped, words(stoppedWords), words(`tam (?:dung|ngung|hoan)|^(?:da |de nghi )?(?:cat|ngung)(?:$| tu| t?\d+| ` +
		`thang)|` +
		`^(?:da )?dung (?:tu|t?\d+|thang)|da dung$|het (?:han )?huong|khong con huong|cham dut`)},
	{Retired, words(retiredWords), words(`da (?:nghi|thoi|chuyen)|^nghi(?:$| tu| t?\d+| theo)|thoi (?:giu|chuc)|` +
		`dinh chi|dieu dong|luan chuyen|biet phai|tinh gian|cham dut|het nhiem ky|khong con (?:cong tac|lam)|` +
		`nguyen (?:lanh dao|can bo)|(?:^|can bo )huu(?: tri)?$|het hop dong|cho (?:phe chuan|bo nhiem)`)},
	{Void, lazyregexp.New(`^(?:` + voidWords + `)$`), lazyregexp.New(`^(?:(?:ds|danh sach) cu|ban nhap|cu)$`)},
}

func words(pattern string) *lazyregexp.Regexp { return lazyregexp.New(`\b(?:` + pattern + `)\b`) }

var (
	// plainHeading has nothing but causes, and the words for a list, its people, its place and its period.
	plainHeading = lazyregexp.New(`^(?:(?:` + listWords + `) )*((?:` + anyWords + `)(?: (?:va |hoac |do )?(?:` +
		anyWords + `))*)` + tailWords)
	decrease = lazyregexp.New(`^(?:(?:` + listWords + `|bao|bien dong) )*giam` + tailWords)
	// notAboutThem matches what excludes people from a list, speaks of their relatives, or of a change of group.
	notAboutThem = lazyregexp.New(`\b(?:khong (?:bao )?gom|khong (?:tinh|ke)|(?:ngoai|da) tru|^tru|da loai|` +
		`than nhan|tuat|(?:con|vo|chong|cha|me) cua|mo coi)\b.*|` +
		`^(?:co )?(?:vo|chong|con(?: trai| gai)?|cha|bo|me) (?:da|chuyen|di lay)\b.*|` +
		`\bchuyen (?:sang|ve|len|xuong|vao) (?:ho |can ngheo|huong|nhom|muc|the|tai khoan|tk|dien|nhan|chi)\b.*|` +
		`\b(?:moi|khac) chuyen ve\b|\bchuyen ve tu\b|\bchua (?:chuyen di|nghi huu)\b`)
	// lookalikes are the words that would be taken for a cause without their accents. Huy and Chét are names.
	lookalikes = lazyregexp.New(`(?i)^huy(?: |$)|chét|m[ắặậáạ]t|c[áạ]t|dũng|đúng|dùng|thời|giám`)
	// joined finds where the words of a sheet's name run together, as in "DSChet", "DaChet" or "Chết2025".
	joined = lazyregexp.New(`(\p{Ll}|DS)(\p{Lu})|(\pL\pL)(\d)`)
)

func fold(text string) string {
	apart := joined.ReplaceAllString(clean(text), "$1$3 $2$4")
	return names.Folded(lookalikes.ReplaceAllString(apart, " x "))
}

// Mentioned returns the causes that a note or a heading mentions, unless it plainly speaks of somebody else.
func Mentioned(text string) (found Cause) {
	if len(text) < 3 {
		return 0
	}
	for clause := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune(";(\n", r) }) {
		folded := strings.TrimSpace(notAboutThem.ReplaceAllString(fold(clause), ""))
		for _, c := range causes {
			if c.states.MatchString(folded) || c.hints.MatchString(folded) {
				found |= c.Cause
			}
		}
	}
	return found
}

// AbsenceIn returns what a sheet's name, a title or a section's heading says of the entries below it.
func AbsenceIn(text string) Absence {
	if len(text) > maxHeading {
		return Absence{}
	}
	a, folded := Absence{Text: clean(text)}, fold(text)
	switch m := plainHeading.FindStringSubmatchIndex(folded); {
	case m != nil:
		a.Causes, a.IsPlain = Mentioned(folded[m[3]:]), !strings.Contains(text, "?")
		for _, c := range causes {
			if c.states.MatchString(folded[m[2]:m[3]]) {
				a.Causes |= c.Cause
			}
		}
	case decrease.MatchString(folded):
		a.Causes = AnyCause &^ Void
	default:
		a.Causes = Mentioned(text)
	}
	if a.Causes == 0 {
		return Absence{}
	}
	return a
}
