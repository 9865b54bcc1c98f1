package lists

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/imports"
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
	rolePhone           Role = "phone"
	roleEthnicity       Role = "ethnicity" // is stored only if the officer chooses that
	roleHamlet          Role = "hamlet"
	roleClass           Role = "class"
	rolePoor            Role = "poor" // a tick
	roleNearPoor        Role = "near_poor"
	roleKind            Role = "kind"
	roleAmount          Role = "amount"
	roleFrom            Role = "from"
	roleUntil           Role = "until"
	rolePayeeNumber     Role = "payee_number"
	roleNote            Role = "note"    // is stored with a resident, and may say that she has died or left
	roleStatus          Role = "status"  // may say that too, and isn't stored
	roleDied            Role = "died"    // the date of a death, or a tick
	roleLeft            Role = "left"    // when or where she has moved away, or a tick
	roleStopped         Role = "stopped" // when her payment was stopped, or a tick

	// These describe the household's head, in whichever member's row they stand.
	roleHeadNumber Role = "head_number"
	roleHeadBorn   Role = "head_born"
	roleHeadSex    Role = "head_sex"
	roleHeadPhone  Role = "head_phone"
	roleHeadStatus Role = "head_status"
)

// knownHeadings help to find the header, beside those that package imports knows.
var knownHeadings = []string{
	"STT hộ", "Mã hộ", "Quan hệ với chủ hộ", "Quan hệ", "Ngày, tháng, năm sinh", "Số định danh cá nhân", "CCCD",
	"Số định danh", "Số căn cước", "Thành viên", "Họ và tên thành viên", "Loại trợ cấp", "Số tiền", "Ký nhận",
}

// headingRule recognises a heading that has certain words, and beside them only words that don't change their meaning.
// So "Loại trợ cấp" is a kind of payment, and "Loại đất" is not.
type headingRule struct {
	role   Role
	words  *lazyregexp.Regexp // folded
	beside []string
}

// neutralWords may stand in any heading. They say whose value it is, as in "của thành viên trong hộ", or of when.
const neutralWords = "cua doi tuong nguoi duoc huong cac thanh vien nhan khau cong dan ca trong ho gia dinh gd chu " +
	"hien nay tai day du neu co va hoac ghi ro theo"

func rule(role Role, words, beside string) headingRule {
	return headingRule{role, lazyregexp.New(words), strings.Fields(neutralWords + " " + beside)}
}

func (h headingRule) matches(heading string) bool {
	changesMeaning := func(word string) bool { return word[0] > '9' && !slices.Contains(h.beside, word) }
	return h.words.MatchString(heading) &&
		!slices.ContainsFunc(strings.Fields(h.words.ReplaceAllString(heading, " ")), changesMeaning)
}

const (
	serialWords   = `^(stt|tt|so tt|(so )?thu tu)`
	relationWords = `^(moi |m )?(quan he|q ?he|m?q ?h)`
	deathWords    = `chet|qua doi|tu tran|tu vong|khai tu|bao tu`
	placeWords    = "thon xom ban ap buon to pho khu xa phuong tinh so nha noi o cu tru thuong dang ky chi tiet the moi"
	payWords      = "tro cap chi tra luong huu xa hoi bao btxh bhxh dang hang thang nam moi chinh sach"
)

// headingRules are tried in their order.
var headingRules = []headingRule{
	rule(roleNote, `^(ghi chu|chu thich|nhan xet)\b.*`, ""),
	rule(roleRelation, relationWords+`( voi| vs| v)? (chu ho|ch)\b.*|`+relationWords+`\b|^m?qh(vs?)?ch$`, "voi"),
	rule(roleHouseholdSerial, serialWords+` (ho|chu ho)\b|^ho so$|^ho$`, "ngheo can"),
	rule(roleSerial, serialWords+`\b`, "chung danh sach"),
	rule(roleHouseholdCode, `^ma (so |dinh danh )?ho\b|\b(so ho khau|shk|hshk)\b`, "so ma ngheo can"),
	rule(roleNumber, `\b(cccd|cmnd|cmtnd|cmt|can cuoc|dinh danh|s?ddcn|chung minh)\b`,
		"so ma the thu giay cc moi cu gan chip chieu"),
	rule(rolePhone, `\b(dien thoai|sdt|so dt|dtdd|so di dong)\b`, "so lien he lac di dong"),
	rule(roleEthnicity, `^(thanh phan |ten )?dan toc\b`, ""),
	rule(roleMonth, `^thang( sinh)?$`, ""),
	rule(roleBorn, `\b(ngay|nam) sinh\b|^sinh (ngay|nam)\b|^(ns|ntns)\b`, "ngay thang nam tuoi dd mm yyyy duong lich"),
	rule(roleDied, `\b(`+deathWords+`)\b|^(da|ngay|nam|thang|(ngay )?thang nam|thoi (gian|diem)) mat\b`,
		"da ngay thang nam thoi gian diem mat"),
	rule(roleLeft, `\b(chuyen (di|khau|noi khac)|(cat|xoa) (ho )?khau|xoa ((dang ky |dk )?thuong tru|dktt|hktt)|`+
		`di khoi)\b|^(ngay|da) (di|chuyen)$`, "da ngay thang nam thoi gian diem noi khac den dia phuong"),
	rule(roleStopped, `\b((thoi|cat|dung|ngung) (huong|tro cap|chi tra)|tam (dung|ngung)|cat giam)\b|`+
		`^(ngay|thang|da) (cat|dung|ngung)$`, "da ngay thoi gian diem tu "+payWords),
	rule(roleSex, `^(gioi( tinh)?|gt|nam nu)\b`, "nam nu la"),
	rule(roleName, `^(ho (va )?ten|ten) .*\b(thanh vien|nhan khau)\b|^(cac )?thanh vien\b`, "ngheo can"),
	rule(roleHead, `^((ho (va )?)?ten (cua )?|la |thong tin (ve )?)?chu ho\b`, "ngheo can"),
	rule(roleName, `^(ho (va )?(ten|dem|chu dem|lot)|ten (doi tuong|nguoi)|nguoi (duoc )?huong)\b`,
		"ten dem lot khai sinh cao tuoi khuyet tat thu "+payWords),
	rule(roleGivenName, `^ten$`, ""),
	rule(roleHamlet, hamletHeading.String(), ""),
	rule(roleHamlet, `^(dia chi|noi o|cho o|noi cu tru|(noi (dang ky )?|ho khau )?thuong tru)\b`, placeWords),
	rule(roleNearPoor, `^(ho )?can ngheo$`, ""),
	rule(rolePoor, `^(ho )?ngheo$`, ""),
	rule(roleClass, `^(phan loai|loai ho|(thuoc )?dien|xep loai|ket qua|ho ngheo (ho )?can ngheo)\b`,
		"ngheo can sau ra soat binh xet phan loai danh cuoi "+payWords),
	rule(rolePayeeNumber, `^(ma|so) (so )?(doi tuong|chi tra|bhxh|so)\b|^ma so$`, "linh tien "+payWords),
	rule(roleKind, `^(loai|nhom|che do|doi tuong)\b`, "che do hinh "+payWords),
	rule(roleAmount, `^(muc (huong|tro cap|luong)|so tien)\b`, "dong d vnd tien thuc linh mot ky "+payWords),
	rule(roleFrom, `\b(huong tu|tu thang|tu ngay|bat dau|(thang|ngay|thoi diem) huong)\b`,
		"ngay thoi gian diem tu "+payWords),
	rule(roleUntil, `\b(huong den|den thang|den ngay)\b`, "ngay thoi gian het "+payWords),
	rule(roleStatus, `^(tinh trang|trang thai|hien trang|bien dong|ly do|(hien )?con song)\b`,
		"hay khong cu tru song con da mat chet tang giam cat dung xoa bien dong "+payWords),
}

var (
	hamletHeading = lazyregexp.New(
		`^(ten )?(thon|xom|ban|ap|buon|to dan pho|tdp|khu dan cu)( (thon|xom|ban|to .*))*$`)
	// aboutOthers finds columns about somebody else, or about a card rather than its holder.
	aboutOthers = lazyregexp.New(`\b(nhan thay|linh thay|uy quyen|giam ho|cham soc|ngay cap|noi cap|truy linh)\b`)
	// aboutRelatives is for headings without their brackets, in which those of relations list relatives.
	aboutRelatives = lazyregexp.New(`\b(cha|bo|me|vo|chong|cua con|hon nhan|than nhan|nguoi than|liet s[iy])\b`)
	aboutHead      = lazyregexp.New(`\bchu ho\b`)
	aboutMembers   = lazyregexp.New(`\b(thanh vien|nhan khau)\b`)
	aliveHeading   = lazyregexp.New(`\bcon song( (hay )?khong)?$`)
	namePrefix     = lazyregexp.New(`^ho (va )?ten\b`)
	// othersName finds the names of officers, and of the relatives that aboutRelatives can't tell from other words.
	othersName = lazyregexp.New(`\bten (cua )?(con|chau|ong|ba|anh|chi|em)\b|\b(can bo|cb|cong chuc|nhan vien|` +
		`dieu tra|dtv|ra soat vien|cong tac vien|ctv|truong (thon|ban|xom|ap|buon)|(to|thon|xom) truong|` +
		`chu tich|bi thu|phu trach|dai dien|nuoi duong|` +
		`nguoi (lap|khai|ke khai|ky|bao|chi|phat|nhap|xac nhan|kiem tra|ra soat|lien he))\b`)
	brackets = lazyregexp.New(`\(.*?\)`)
)

// bareHeading returns a heading's folded words without the instructions in brackets or after a colon.
func bareHeading(heading string) string {
	heading, _, _ = strings.Cut(brackets.ReplaceAllString(heading, " "), ":")
	return names.Folded(heading)
}

func isAboutOthers(path []string) bool {
	return aboutOthers.MatchString(names.Folded(strings.Join(path, " "))) ||
		slices.ContainsFunc(path, func(heading string) bool { return aboutRelatives.MatchString(bareHeading(heading)) })
}

func isAboutHead(path []string) bool {
	words := names.Folded(strings.Join(path, " "))
	return aboutHead.MatchString(words) && !aboutMembers.MatchString(words)
}

// roleOfHeadings tries a column's own heading, and then each group above it.
func roleOfHeadings(path []string) Role {
	for _, heading := range slices.Backward(path) {
		words := bareHeading(heading)
		i := slices.IndexFunc(headingRules, func(h headingRule) bool { return h.matches(words) })
		switch {
		case i < 0:
		case headingRules[i].role != roleRelation && isAboutOthers(path):
			return ""
		case headingRules[i].role == roleName && len(path) > 1 && isAboutHead(path[:len(path)-1]):
			return roleHead
		default:
			return headingRules[i].role
		}
	}
	return ""
}

// headRoles replace the roles of the columns about the head, in a list that has the members' names too. The other
// columns that are listed here have no use then.
var headRoles = map[Role]Role{
	roleNumber: roleHeadNumber, roleBorn: roleHeadBorn, roleMale: roleHeadBorn, roleFemale: roleHeadBorn,
	roleSex: roleHeadSex, roleNote: roleHeadStatus, roleStatus: roleHeadStatus, rolePhone: roleHeadPhone,
	roleDay: "", roleMonth: "", roleDied: "", roleLeft: "", roleStopped: "",
	roleGivenName: "", roleEthnicity: "",
}

// repeatable are the roles that several columns may have.
var repeatable = []Role{
	roleBorn, roleNumber, roleNote, roleStatus, roleDied, roleLeft, roleStopped, roleHeadBorn, roleHeadNumber,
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
		case c.Joined && len(c.Headings) == 0 && hasName(roles[i-1:i]):
			roles[i] = roleGivenName
		case leaf(i) == "ho" && leaf(i+1) == "ten":
			roles[i] = roleName
		case isAboutOthers(c.Headings):
		case leaf(i) == "nu":
			roles[i] = roleFemale
		case leaf(i) == "nam" && (leaf(i+1) == "nu" || leaf(i-1) == "nu") && roles[max(0, i-1)] != roleMonth:
			roles[i] = roleMale // Without accents, "man" and "year" are one word.
		}
	}
	for month, role := range roles {
		if role != roleMonth {
			continue
		}
		if strings.HasPrefix(leaf(month-1), "ngay") && strings.HasPrefix(leaf(month+1), "nam") {
			roles[month-1], roles[month+1] = roleDay, roleBorn
		} else {
			roles[month] = ""
		}
	}
	proposeNameByPrefix(columns, roles)
	hasHamlet, hasMembers := false, slices.Contains(roles, roleName)
	for i, role := range roles {
		if ofHead, isPersonal := headRoles[role]; isPersonal && hasMembers && isAboutHead(columns[i].Headings) {
			roles[i] = ofHead
		}
		hasHamlet = hasHamlet || hamletHeading.MatchString(leaf(i))
	}
	for i, role := range roles {
		repeated := slices.Contains(roles[:i], role) && !slices.Contains(repeatable, role)
		if repeated || role == roleHamlet && hasHamlet && !hamletHeading.MatchString(leaf(i)) {
			roles[i] = ""
		}
	}
	if given := slices.Index(roles, roleGivenName); given >= 0 && !hasName(roles) {
		roles[given] = roleName
	}
	return roles
}

// proposeNameByPrefix finds the names under a heading such as "Họ và tên NCT", unless another column has them.
func proposeNameByPrefix(columns []imports.ListColumn, roles []Role) {
	for i, c := range columns {
		begins := func(heading string) bool { return namePrefix.MatchString(bareHeading(heading)) }
		if roles[i] != "" || c.Joined || slices.Contains(roles, roleName) || !slices.ContainsFunc(c.Headings, begins) ||
			isAboutOthers(c.Headings) || othersName.MatchString(names.Folded(strings.Join(c.Headings, " "))) {
			continue
		}
		if roles[i] = roleName; isAboutHead(c.Headings) {
			roles[i] = roleHead
		}
		if i+1 < len(columns) && columns[i+1].Joined {
			roles[i+1] = roleGivenName
		}
	}
}

func asksIfAlive(c imports.ListColumn) bool {
	return slices.ContainsFunc(c.Headings, func(heading string) bool {
		return aliveHeading.MatchString(bareHeading(heading))
	})
}

// mayTellOfDeath reports whether a column may say that a row's own person has died, although it isn't meant for that.
func mayTellOfDeath(c imports.ListColumn, role Role) bool {
	return !slices.Contains([]Role{roleName, roleGivenName, roleHead, roleRelation}, role) &&
		!isAboutOthers(c.Headings) && !isAboutHead(c.Headings)
}

func hasName(roles []Role) bool {
	return slices.Contains(roles, roleName) || slices.Contains(roles, roleHead)
}
