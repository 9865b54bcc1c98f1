package extract

import (
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// Labels of no field: one ends the value before it, the other begins a part about another person.
const (
	other   = "other"
	another = "another"
)

// spellings are the labels of each field, without accents. One that ends in a colon counts only
// with it, since it is also an ordinary word.
var spellings = map[string]string{
	Name: "ho va ten|ho ten|ho chu dem ten|ho chu dem va ten|ho chu dem va ten khai sinh|ho chu dem ten nguoi yeu cau|ho va ten khai sinh|ho va ten nguoi yeu cau|ho va ten nguoi nop|" +
		"ho ten nguoi nop|ho ten nguoi yeu cau|full name|toi ten la|ten toi la|toi ten|toi la|em ten la|ten em la|em ten|ten la|ten:|nguoi yeu cau:|nguoi nop:|nguoi nop ho so:|nguoi lam don:|nguoi gui:|chu ho so:|ong ba:|ong:|ba:|ten chu dau tu:",
	Number: "so dinh danh ca nhan|so dinh danh|ma dinh danh|dinh danh ca nhan|personal identification number|can cuoc cong dan|can cuoc|cccd|cmnd|cmt|chung minh nhan dan|chung minh thu|" +
		"giay to tuy than|ho chieu|so no|no:|so:",
	Born: "ngay thang nam sinh|ngay sinh|sinh ngay|date of birth|sinh nam|nam sinh|ns:|sn:|sinh:",
	Address: "noi thuong tru|noi cu tru|noi dang ky thuong tru|noi dang ky ho khau thuong tru|ho khau thuong tru|dia chi thuong tru|thuong tru tai|thuong tru o|thuong tru:|hktt|noi dkhk thuong tru|place of residence|" +
		"dia chi|dia chi lien he|cho o hien nay|cho o hien tai|noi o hien nay|noi o hien tai|cu tru tai|tru tai|ngu tai|song tai|song o:|hien o:|hien o tai|nha o:|dc:|d c:",
	Phone: "so dien thoai|so dien thoai lien he|dien thoai|dien thoai lien he|sdt|dt:|tel:|phone:",
	other: "gioi tinh|nam nu:|sex:|quoc tich|nationality|dan toc|ton giao|que quan|place of origin|noi sinh|noi dang ky khai sinh|ngay cap|cap ngay|noi cap|co gia tri den|date of expiry|nghe nghiep|email|thu dien tu|" +
		"quan he voi|ghi bang chu|noi dung|ly do|kinh gui|toi cam doan|de nghi|xin lam|xin cap|xin dang ky|muon lam|muon xin|muon dang ky|can lam|nay toi|toi lam don|toi viet don|thu tuc|dac diem nhan dang",
	another: "cho nguoi duoi day|cho nguoi co ten|nguoi duoc khai sinh:|nguoi me:|nguoi cha:|ho ten me|ho ten cha|ho ten con|ho va ten cha:|ho va ten me:|ben duoc uy quyen|nguoi duoc uy quyen|ho va ten chu ho|con toi|cho con|cho chau",
}

type spelling struct {
	field string
	words []string
	colon bool
}

// known lists the spellings, the longest first.
var known = sync.OnceValue(func() (all []spelling) {
	for _, field := range []string{Name, Number, Born, Address, Phone, other, another} {
		for s := range strings.SplitSeq(spellings[field], "|") {
			bare, colon := strings.CutSuffix(s, ":")
			all = append(all, spelling{field, strings.Fields(bare), colon})
		}
	}
	slices.SortStableFunc(all, func(a, b spelling) int { return len(b.words) - len(a.words) })
	return all
})

var (
	word  = lazyregexp.New(`[a-z][a-z0-9]*`)
	colon = lazyregexp.New(`^(?:[ \t.)]|\([^)\n]{0,40}\))*:`)
	// beforeDate announces a date of birth as a colon does.
	beforeDate = lazyregexp.New(`^ \d\d?[/.-]\d\d?[/.-]\d{4}`)
	// advice tells how to fill in a field, and has no labels.
	advice = lazyregexp.New(`\((?:ghi|viet|ten) [^)\n]{0,40}\)`)
	// between is what may stand between the words of a label.
	between = lazyregexp.New(`^[ ,./'-]{1,3}$`)
)

// label is a field's caption, such as "Họ và tên", that was found in the text, with its position and a score.
type label struct {
	field    string
	from, to int
	score    float64
}

func (r *reader) labels() (found []label) {
	words := word.FindAllStringIndex(advice.ReplaceAllStringFunc(r.plain, func(s string) string { return strings.Repeat(" ", len(s)) }), -1)
	for i := 0; i < len(words); i++ {
		for _, s := range known() {
			if slips, fits := r.fits(words[i:], s); fits && !(s.field == Name && r.addressed(words[i][0])) {
				found = append(found, label{s.field, words[i][0], words[i+len(s.words)-1][1], 0.9 - 0.2*float64(slips)})
				i += len(s.words) - 1
				break
			}
		}
	}
	return found
}

// addressed reports whether a title at this place is that of whom the letter is sent to.
func (r *reader) addressed(at int) bool {
	return title.MatchString(r.plain[at:]) && strings.HasSuffix(strings.TrimRight(r.plain[:at], " \t\n:-"), "kinh gui")
}

// fits reports whether the words at these offsets begin with label s, and counts the misread letters (slips). One is
// allowed in a label of at least two words and seven letters, if a colon or a date of birth follows.
func (r *reader) fits(words [][]int, s spelling) (slips int, fits bool) {
	if len(words) < len(s.words) {
		return 0, false
	}
	for i, want := range s.words {
		got := r.plain[words[i][0]:words[i][1]]
		if len(got) != len(want) || i > 0 && !between.MatchString(r.plain[words[i-1][1]:words[i][0]]) {
			return 0, false
		}
		for at := range len(want) {
			if got[at] != want[at] {
				slips++
			}
		}
		if slips > 1 {
			return 0, false
		}
	}
	after := r.plain[words[len(s.words)-1][1]:]
	announced := colon.MatchString(after) || s.field == Born && beforeDate.MatchString(after)
	return slips, (announced || !s.colon) && (slips == 0 || announced && len(s.words) >= 2 && len(strings.Join(s.words, "")) >= 7)
}
