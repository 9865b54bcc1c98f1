package lists

import (
	"regexp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/imports"
	"github.com/vungxa/vungxa/node/schema"
)

// Role is what a column means. A column without one isn't imported.
type Role string

const (
	roleSerial          Role = "serial"           // counts rows, or households if members' rows leave it empty
	roleHouseholdSerial Role = "household_serial" // counts households
	roleHouseholdCode   Role = "household_code"   // names a household, wherever its rows stand
	roleHead            Role = "head"             // the head's name, or a tick in the head's row
	roleName            Role = "name"
	roleGivenName       Role = "given_name" // the rest of a name that takes two columns
	roleRelation        Role = "relation"
	roleBorn            Role = "born" // a date or a year
	roleDay             Role = "day"
	roleMonth           Role = "month"
	roleMale            Role = "male" // a man's birth, or a tick
	roleFemale          Role = "female"
	roleSex             Role = "sex"
	roleNumber          Role = "number"
	roleHamlet          Role = "hamlet"
	roleClass           Role = "class"
	rolePoor            Role = "poor" // a tick
	roleNearPoor        Role = "near_poor"
	roleKind            Role = "kind"
	roleAmount          Role = "amount"
	roleFrom            Role = "from"
	roleUntil           Role = "until"
	rolePayeeNumber     Role = "payee_number"
	roleNote            Role = "note" // is never stored, but may say that somebody has died or left
)

// knownHeadings help to find the header, beside those that package imports knows.
var knownHeadings = []string{
	"STT hộ", "Mã hộ", "Quan hệ với chủ hộ", "Quan hệ", "Ngày, tháng, năm sinh", "Số định danh cá nhân", "CCCD",
	"Số định danh", "Số căn cước", "Thành viên", "Họ và tên thành viên", "Loại trợ cấp", "Số tiền", "Ký nhận",
}

// headingRules match a heading's folded words. The first that matches counts.
var headingRules = []struct {
	words *regexp.Regexp
	role  Role
}{
	{regexp.MustCompile(`\b(quan he|qh)\b`), roleRelation},
	{regexp.MustCompile(`^(stt|tt|so tt|so thu tu) (ho|chu ho)\b|^ho so$|^ho$`), roleHouseholdSerial},
	{regexp.MustCompile(`^(stt|tt|so tt|so thu tu)\b`), roleSerial},
	{regexp.MustCompile(`^ma (so )?ho( gia dinh| gd)?$|\b(so ho khau|shk|hshk)\b`), roleHouseholdCode},
	{regexp.MustCompile(`\b(cccd|cmnd|cmt|can cuoc|dinh danh|ddcn|chung minh)\b`), roleNumber},
	{regexp.MustCompile(`^thang( sinh)?$`), roleMonth},
	{regexp.MustCompile(`\b(ngay|nam) sinh\b|\bsinh (ngay|nam)\b|^(ns|ntns)$`), roleBorn},
	{regexp.MustCompile(`^(gioi( tinh)?|gt|nam nu)\b`), roleSex},
	{regexp.MustCompile(`^(ho (va )?ten|ten) .*\b(thanh vien|nhan khau)\b|^(cac )?thanh vien\b`), roleName},
	{regexp.MustCompile(`^((ho (va )?)?ten |la )?chu ho$`), roleHead},
	{regexp.MustCompile(`^(ho (va )?(ten|dem|chu dem|lot)|ten (doi tuong|nguoi)|nguoi (duoc )?huong)\b`), roleName},
	{regexp.MustCompile(`^ten$`), roleGivenName},
	{hamletHeading, roleHamlet},
	{regexp.MustCompile(`^(dia chi|noi o|cho o|noi cu tru|(noi |ho khau )?thuong tru)\b`), roleHamlet},
	{regexp.MustCompile(`^(ho )?can ngheo$`), roleNearPoor},
	{regexp.MustCompile(`^(ho )?ngheo$`), rolePoor},
	{regexp.MustCompile(`^(phan loai|loai ho|(thuoc )?dien|xep loai|ket qua|ho ngheo (ho )?can ngheo)\b`), roleClass},
	{regexp.MustCompile(`^(ma|so) (so )?(doi tuong|chi tra|bhxh|so)\b|^ma so$`), rolePayeeNumber},
	{regexp.MustCompile(`^(loai|nhom|che do|doi tuong)\b`), roleKind},
	{regexp.MustCompile(`^(muc (huong|tro cap|luong)|so tien)\b`), roleAmount},
	{regexp.MustCompile(`\b(huong tu|tu thang|tu ngay|bat dau|(thang|ngay|thoi diem) huong)\b`), roleFrom},
	{regexp.MustCompile(`\b(huong den|den thang|den ngay)\b`), roleUntil},
	{regexp.MustCompile(`^(ghi chu|tinh trang)\b`), roleNote},
}

var (
	hamletHeading = regexp.MustCompile(
		`^(ten )?(thon|xom|ban|ap|buon|to dan pho|tdp|khu dan cu)( (thon|xom|ban|to .*))*$`)
	// aboutOthers finds columns about somebody else, or about a card rather than its holder.
	aboutOthers = regexp.MustCompile(`\b(nhan thay|linh thay|uy quyen|giam ho|cham soc|ngay cap|noi cap|truy linh)\b|` +
		`\bten (cha|bo|me|vo|chong)\b`)
	brackets = regexp.MustCompile(`\(.*?\)`)
)

// folded returns a text's words without accents, case and signs.
func folded(text string) string { return strings.Join(schema.Words(text), " ") }

func bareHeading(heading string) string { return folded(brackets.ReplaceAllString(heading, " ")) }

// roleOfHeadings tries a column's own heading, and then each group above it.
func roleOfHeadings(path []string) Role {
	if aboutOthers.MatchString(folded(strings.Join(path, " "))) {
		return ""
	}
	for _, heading := range slices.Backward(path) {
		for _, rule := range headingRules {
			if rule.words.MatchString(bareHeading(heading)) {
				return rule.role
			}
		}
	}
	return ""
}

// proposeRoles gives each column the role that its heading and its neighbours suggest.
func proposeRoles(columns []imports.ListColumn) []Role {
	roles := make([]Role, len(columns))
	leaf := func(i int) string {
		if i < 0 || i >= len(columns) || len(columns[i].Headings) == 0 {
			return ""
		}
		return bareHeading(columns[i].Headings[len(columns[i].Headings)-1])
	}
	for i, c := range columns {
		roles[i] = roleOfHeadings(c.Headings)
		switch {
		case c.Joined && (roles[i] == roleName || roles[i] == roleHead):
			roles[i] = roleGivenName
		case leaf(i) == "ho" && leaf(i+1) == "ten":
			roles[i] = roleName
		case leaf(i) == "nu":
			roles[i] = roleFemale
		case leaf(i) == "nam" && (leaf(i+1) == "nu" || leaf(i-1) == "nu") && roles[max(0, i-1)] != roleMonth:
			roles[i] = roleMale // Without accents, "man" and "year" are one word.
		}
	}
	if month := slices.Index(roles, roleMonth); month > 0 && month+1 < len(roles) {
		if strings.HasPrefix(leaf(month-1), "ngay") && strings.HasPrefix(leaf(month+1), "nam") {
			roles[month-1], roles[month+1] = roleDay, roleBorn
		} else {
			roles[month] = ""
		}
	}
	hasHamlet := false
	for i := range roles {
		hasHamlet = hasHamlet || hamletHeading.MatchString(leaf(i))
	}
	for i, role := range roles {
		repeated := slices.Contains(roles[:i], role) && role != roleBorn && role != roleNumber
		if repeated || role == roleHamlet && hasHamlet && !hamletHeading.MatchString(leaf(i)) {
			roles[i] = ""
		}
	}
	if given := slices.Index(roles, roleGivenName); given >= 0 && !hasName(roles) {
		roles[given] = roleName
	}
	return roles
}

func hasName(roles []Role) bool {
	return slices.Contains(roles, roleName) || slices.Contains(roles, roleHead)
}
