package signin

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/records/schema"
)

// StaffChecklist returns the [StaffItems] of this machine's office.
func (s *Service) StaffChecklist(context.Context) ([]protection.ChecklistItem, error) {
	return StaffItems(s.Office)
}

// StaffItems returns the checklist's items about the people whom an office needs: a leader and two administrators.
// There are none for a server, or before any officer's record has arrived.
func StaffItems(office *officers.Office) ([]protection.ChecklistItem, error) {
	all, err := office.List()
	if err != nil || len(all) == 0 || office.Province {
		return nil, err
	}
	leader := protection.ChecklistItem{
		ID: "leader", Lack: trouble.NoLeader, Optional: true, Page: "officers",
		Title:  node.Text{VI: "Một lãnh đạo", EN: "A leader"},
		Detail: node.Text{VI: "để giao việc và ký duyệt", EN: "to assign work and to sign"},
	}
	administrators := protection.ChecklistItem{
		ID: "administrators", Lack: trouble.SoleAdmin, Optional: true, Page: "officers",
		Title:  node.Text{VI: "Hai người quản trị", EN: "Two administrators"},
		Detail: node.Text{VI: "phòng khi một người vắng", EN: "in case one is away"},
	}
	pack, managing := office.Pack(), 0
	for _, o := range all {
		if !office.Works(o) {
			continue
		}
		leader.Done = leader.Done || notices.Leads(pack, o.Roles)
		if slices.Contains(pack.Rights(o.Roles), schema.Manage) {
			managing++
		}
	}
	if administrators.Done = managing >= 2; managing == 0 {
		administrators.Lack = trouble.NoAdmin
	}
	return []protection.ChecklistItem{leader, administrators}, nil
}
