package stafflist

import (
	"regexp"

	"github.com/vungxa/vungxa/node/internal/base/names"
	"github.com/vungxa/vungxa/node/schema"
)

// These patterns match the folded words of a post.
var (
	chair          = regexp.MustCompile(`^(?:(?:pho|p|quyen|q) )?(?:chu tich|ct|pct)\b`)
	committeeChair = regexp.MustCompile(`\b(?:chu tich|ct|pct) (?:thuong truc |tt )?(?:ubnd|uy ban nhan dan)\b`)
	otherBody      = regexp.MustCompile(`\b(?:hdnd|hoi|mttq\w*|ubmttq\w*|mat tran|doan)\b`)
	// bareChair has nothing after the title but the commune, or a duty. Any other word may be a body's short name.
	bareChair = regexp.MustCompile(`^(?:(?:pho|p|quyen|q) )?(?:chu tich|ct|pct)(?: thuong truc| tt)?` +
		`(?:$| (?:xa|phuong|dac khu|phu trach|kiem)\b)`)
	hasGone = regexp.MustCompile(`\b(?:nghi (?:huu|viec|che do|cong tac)|ve huu|da (?:nghi|chuyen|mat|chet|thoi)|` +
		`chuyen (?:cong tac|di|sang)|thoi (?:viec|giu|chuc)|(?:mien|bai) nhiem|cach chuc|dinh chi|tu tran|qua doi|` +
		`dieu dong (?:di|sang))\b`)
	notInOffice = regexp.MustCompile(`^nguyen\b|\b(?:giup viec|thu ky|nghi huu|lai xe|tap vu)\b|\bbao ve$`)
	counter     = regexp.MustCompile(`\b(?:mot cua|1 cua|tiep nhan|van thu|hanh chinh cong|(?:tt)?(?:pv)?hcc)\b`)
	specialist  = regexp.MustCompile(`\b(?:cong chuc|cc|chuyen vien|cv|can su|(?:truong|pho) phong|chanh van phong|` +
		`van phong|thong ke|tu phap|ho tich|dia chinh|ke toan|tai chinh|van hoa|vh ?xh|kinh te|nong nghiep|xay dung)\b`)
)

// proposeRoles returns the roles that a list's own column names, or else the one that a post suggests, or none.
// A post never suggests an administrator, and only the chairs of the People's Committee are proposed as leaders,
// since leaders see restricted records.
func proposeRoles(pack *schema.Pack, named, post, department string) (roles []string) {
	known := pack.RolesAt(false)
	for _, role := range known {
		if names.Mentions(named, role.Label.VI) || names.Mentions(named, role.Label.EN) {
			roles = append(roles, role.ID)
		}
	}
	suggested := roleOfPost(names.Folded(post), names.Folded(post+" "+department))
	for _, role := range known {
		if role.ID == suggested && len(roles) == 0 {
			roles = append(roles, role.ID)
		}
	}
	return roles
}

func roleOfPost(post, withDepartment string) string {
	switch {
	case notInOffice.MatchString(post):
		return ""
	case committeeChair.MatchString(withDepartment):
		return "lanh-dao"
	case bareChair.MatchString(post) && !otherBody.MatchString(withDepartment):
		return "lanh-dao"
	case chair.MatchString(post):
		return ""
	case counter.MatchString(withDepartment):
		return "mot-cua"
	case specialist.MatchString(withDepartment):
		return "chuyen-mon"
	}
	return ""
}
