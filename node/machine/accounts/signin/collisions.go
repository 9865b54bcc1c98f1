package signin

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

// NameCollision is a sign-in name that several machines gave while they were apart.
type NameCollision struct {
	ID        string            `json:"id" doc:"The sign-in name."`
	Undecided bool              `json:"undecided" doc:"It has only the rights that all of its people have."`
	Retired   bool              `json:"retired" doc:"It has been separated, and has no rights."`
	People    []CollidedOfficer `json:"people" nullable:"false" doc:"The oldest first. Only for administrators."`
}

// CollidedOfficer is an officer as one of the machines added her.
type CollidedOfficer struct {
	Fingerprint string   `json:"fingerprint"`
	Name        string   `json:"name"`
	Post        string   `json:"post,omitempty"`
	Roles       []string `json:"roles" nullable:"false"`
	Left        string   `json:"left,omitempty"`
}

// NameCollisions are those that the caller may know of.
type NameCollisions struct {
	Collisions []NameCollision `json:"collisions" nullable:"false"`
}

// CollisionDecision says whether the people of a collision are one.
type CollisionDecision struct {
	Seen     []string `json:"seen" maxItems:"64" nullable:"false" doc:"The people's fingerprints, in their order."`
	Separate bool     `json:"separate" doc:"Each gets a new account. Otherwise the oldest record counts."`
	Self     string   `json:"self,omitempty" maxLength:"64" doc:"The caller's fingerprint, if the account is hers."`
}

// SettledCollision has the accounts that result from a decision.
type SettledCollision struct {
	Officers []string `json:"officers" nullable:"false" doc:"Their sign-in names, in the people's order."`
	Code     string   `json:"code,omitempty" doc:"It signs in a caller who has separated her own account."`
}

type settleInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body CollisionDecision
}

func (s *Service) collisions(_ context.Context, caller route.Caller, _ *struct{}) (NameCollisions, error) {
	all, err := s.Office.List()
	manages := slices.Contains(s.cfg.Pack().Rights(caller.Officer.Roles), schema.Manage)
	found := []NameCollision{}
	for _, account := range all {
		if len(account.People) == 0 && !account.Retired || !manages && account.ID != caller.Officer.ID {
			continue
		}
		c := NameCollision{account.ID, account.Undecided, account.Retired, []CollidedOfficer{}}
		if manages {
			for _, f := range account.People {
				roles := append([]string{}, f.Roles...)
				c.People = append(c.People, CollidedOfficer{f.Fingerprint(), f.Name, f.Post, roles, f.Left})
			}
		}
		found = append(found, c)
	}
	return NameCollisions{found}, err
}

func (s *Service) settle(ctx context.Context, caller route.Caller, in *settleInput) (out SettledCollision, err error) {
	decision := officers.Settlement{ID: in.ID, Seen: in.Body.Seen, Separate: in.Body.Separate, Self: in.Body.Self}
	accounts, err := s.Office.Settle(ctx, caller.Officer, decision)
	if err != nil {
		return out, err
	}
	for _, f := range accounts {
		out.Officers = append(out.Officers, f.ID)
	}
	event := audit.Act{Kind: audit.Officer, By: caller.Officer.Name, About: "Cùng một người “" + in.ID + "”"}
	if decision.Separate {
		event.About = "Tách “" + in.ID + "” thành " + strings.Join(out.Officers, ", ")
	}
	err = s.cfg.Audit(context.WithoutCancel(ctx), event)
	if err == nil && decision.Separate && caller.Officer.ID == in.ID {
		self := accounts[slices.Index(decision.Seen, decision.Self)]
		out.Code, err = s.Auth.NewCodeBy(auth.Issuer{ID: self.ID, Name: self.Name}, self.ID)
	}
	return out, err
}

// Collided reports whether an account is undecided, retired or in review, or whether the officers can't be read.
func (s *Service) Collided(handle string) bool {
	account, err := s.Office.Find(handle)
	return err != nil || account.Undecided || account.Retired || account.Review != nil
}

// addedHere reports whether this machine made the first save of an officer's record.
func (s *Service) addedHere(id crdt.RecordID) (bool, error) {
	here, _, err := s.whereAdded(id)
	return here, err
}

// whereAdded also reports whether the main machine made that save.
func (s *Service) whereAdded(id crdt.RecordID) (here, onMain bool, err error) {
	var page engine.History
	for more := true; more; more = err == nil && page.Next != "" {
		page, err = s.cfg.Unfiltered.History(context.Background(), officers.Collection, id, page.Next, engine.MaxPage)
		if n := len(page.Saves); n > 0 {
			device := page.Saves[n-1].At.Log.Device
			machine, known := s.cfg.Self.Directory.ByDevice(device)
			here, onMain = device == s.cfg.Self.Claims.Device, known && machine.Role == identity.RoleBox
		}
	}
	return here, onMain, err
}
