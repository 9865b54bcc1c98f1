package staff

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/records/schema"
)

// These patterns match the folded words of a post.
var (
	chair          = lazyregexp.New(`^(?:(?:pho|p|quyen|q) )?(?:chu tich|ct|pct)\b`)
	committeeChair = lazyregexp.New(`\b(?:chu tich|ct|pct) (?:thuong truc |tt )?(?:ubnd|uy ban nhan dan)\b`)
	// otherBody also has the short names of associations, such as CCB for the veterans'.
	otherBody = lazyregexp.New(`\b(?:hdnd|hoi|mttq\w*|ubmttq\w*|mat tran|doan|ccb|nct|h?lhpn|hpn|hnd|ctd|htx|` +
		`hdqt|clb|phu nu|nong dan|cuu chien binh|cao tuoi|chu thap do|khuyen hoc|hop tac xa|cau lac bo|` +
		`to chuc chinh tri)\b`)
	// bareChair has nothing after the title but the commune, or a duty. Any other word may be a body's short name.
	bareChair = lazyregexp.New(`^(?:(?:pho|p|quyen|q) )?(?:chu tich|ct|pct)(?: thuong truc| tt)?` +
		`(?:$| (?:xa|phuong|dac khu|phu trach|kiem)\b)`)
	notInOffice = lazyregexp.New(`^(?:nguyen|cuu|co) (?:la |pho |chu tich|ct|pct|truong|van thu|cong chuc|can bo|` +
		`chuyen vien|ke toan|bi thu)|\b(?:giup viec|thu ky|tro ly|nghi huu|lai xe|tap vu)\b|\bbao ve$`)
	// notChairHere matches a former or a future chair, and one of another level.
	notChairHere = lazyregexp.New(`\b(?:(?:nguyen|cuu)(?: la)? (?:pho |p )?(?:chu tich|ct|pct)|du kien|quy hoach|` +
		`ung cu|de cu|truoc (?:day|sap|khi)|(?:ubnd|nhan dan) (?:huyen|tinh|thanh pho|tp))\b|\b(?:cu|nguyen)$|` +
		`\b(?:nhiem ky|nk) \d{4} (?:19\d\d|20[01]\d|202[0-5])\b`)
	// planned matches a title or a section whose people don't hold their posts yet.
	planned    = lazyregexp.New(`\b(?:quy hoach|du kien|ung cu|de cu)\b`)
	counter    = lazyregexp.New(`\b(?:mot cua|1 cua|tiep nhan|van thu|hanh chinh cong|(?:tt)?(?:pv)?hcc)\b`)
	specialist = lazyregexp.New(`\b(?:cong chuc|cc|chuyen vien|cv|can su|(?:truong|pho) phong|chanh van phong|` +
		`van phong|thong ke|tu phap|ho tich|dia chinh|ke toan|tai chinh|van hoa|vh ?xh|kinh te|nong nghiep|xay dung)\b`)
)

// proposeRoles returns the roles that a list's own column names, or else the one that a post suggests, or none.
// A post never suggests an administrator, and only the chairs of the People's Committee are proposed as leaders,
// since leaders see restricted records. under has the title and the sections, which may say whose chair somebody is.
func proposeRoles(pack *schema.Pack, named, post, department string, under []string) (roles []string) {
	known := pack.RolesAt(false)
	for _, role := range known {
		if names.Mentions(named, role.Label.VI) || names.Mentions(named, role.Label.EN) {
			roles = append(roles, role.ID)
		}
	}
	suggested := kindOfPost(names.Folded(post), names.Folded(post+" "+department))
	if suggested == leaderPost && !committeeChair.MatchString(names.Folded(post+" "+department)) &&
		slices.ContainsFunc(under, namesOtherBody) {
		suggested = ""
	}
	if suggested == leaderPost && planned.MatchString(names.Folded(strings.Join(under, " "))) {
		suggested = ""
	}
	// The patterns are a People's Committee's posts, and its chair doesn't lead the Party's or the Front's office.
	_, isCommittee := pack.Collection("dossiers")
	for _, role := range known {
		fits := suggested == leaderPost && role.Oversees && isCommittee || suggested != "" && role.Desk == suggested
		if fits && len(roles) == 0 {
			roles = append(roles, role.ID)
		}
	}
	return roles
}

// namesOtherBody ignores the words for society, which stand in every letterhead.
func namesOtherBody(heading string) bool {
	return otherBody.MatchString(strings.ReplaceAll(names.Folded(heading), "xa hoi", ""))
}

// leaderPost is the kind of a chair's post.
const leaderPost = "leader"

// kindOfPost returns leaderPost, a desk, or "".
func kindOfPost(post, withDepartment string) string {
	switch {
	case notInOffice.MatchString(post), notChairHere.MatchString(post):
		return ""
	case committeeChair.MatchString(withDepartment):
		return leaderPost
	case bareChair.MatchString(post) && !otherBody.MatchString(withDepartment):
		return leaderPost
	case chair.MatchString(post):
		return ""
	case counter.MatchString(withDepartment):
		return schema.DeskCounter
	case specialist.MatchString(withDepartment):
		return schema.DeskSpecialist
	}
	return ""
}
