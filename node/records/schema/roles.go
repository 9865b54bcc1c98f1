package schema

import "slices"

// The values of Role.Desk.
const (
	DeskCounter    = "counter"
	DeskSpecialist = "specialist"
)

// Desk returns the desk at which someone with these roles works, or "" if there is none. The counter comes first.
func (p *Pack) Desk(roles []string) string {
	for _, desk := range []string{DeskCounter, DeskSpecialist} {
		if slices.ContainsFunc(p.Roles, func(r *Role) bool { return r.Desk == desk && slices.Contains(roles, r.ID) }) {
			return desk
		}
	}
	return ""
}

// ClearedRoles returns the ids of the roles that read a province's restricted registers.
func (p *Pack) ClearedRoles() (ids []string) {
	for _, r := range p.Roles {
		if r.Cleared {
			ids = append(ids, r.ID)
		}
	}
	return ids
}

// completeReleasedRoles fills in Desk and Cleared for a pack that was written for release 1.2.0, which had neither key
// and knew those roles by their ids.
func (p *Pack) completeReleasedRoles() {
	if slices.ContainsFunc(p.Roles, func(r *Role) bool { return r.Desk != "" || r.Cleared }) {
		return
	}
	hasLeader := slices.ContainsFunc(p.Roles, func(r *Role) bool { return r.ID == "lanh-dao" })
	for _, r := range p.Roles {
		r.Desk = map[string]string{"mot-cua": DeskCounter, "chuyen-mon": DeskSpecialist}[r.ID]
		r.Cleared = hasLeader && (r.ID == "lanh-dao" || r.ID == "tinh-giam-sat")
	}
}
