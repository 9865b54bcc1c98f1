package signin

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/sync/identity"
)

// ListJob is the job that lists the officers.
const ListJob = "officers"

// ListedOfficer is an officer as the command line lists her.
type ListedOfficer struct {
	ID    string   `json:"id"` // the name with which she signs in
	Name  string   `json:"name"`
	Roles []string `json:"roles"`
	Works bool     `json:"works"`
	Left  string   `json:"left,omitempty"` // the day from which she doesn't work here
}

// List returns the officers, also those who have left. It only reads records, so the part needn't be open.
func (s *Service) List(context.Context, struct{}) ([]ListedOfficer, error) {
	office := s.newOffice()
	all, err := office.List()
	listed := make([]ListedOfficer, len(all))
	for i, o := range all {
		listed[i] = ListedOfficer{o.ID, o.Name, append([]string{}, o.Roles...), office.Works(o), o.Left}
	}
	return listed, err
}

func (s *Service) newOffice() *officers.Office {
	office := &officers.Office{
		Engine: s.cfg.Unfiltered, Pack: s.cfg.Pack, Auth: s.Auth, Now: s.cfg.Now,
		Province: s.cfg.Self.Claims.Role == identity.RoleHub, Pair: s.pairTo, Protected: s.protected,
	}
	if office.Province || s.cfg.Self.Claims.Role == identity.RoleBox {
		office.AddedOnMain = s.addedHere
	} else {
		office.WhereAdded = s.whereAdded
		office.Shares = func() bool { return s.cfg.Shares != nil && s.cfg.Shares() }
	}
	office.NamedLimits.SeesResidents = s.cfg.Self.Config.Demo && !office.Province
	if s.hasOwnScope() {
		office.OwnRecords = func(f func(crdt.RecordID, int64, map[string]any) error) error {
			return s.eachOwnRecord(officers.Collection, f)
		}
	}
	for _, o := range s.cfg.Self.Config.Officers {
		office.Named = append(office.Named, auth.Officer{ID: o.ID, Name: o.Name})
	}
	return office
}
