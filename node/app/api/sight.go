package api

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/machine/accounts/readers"
	"github.com/vungxa/vungxa/node/office/people/households/listing"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// viewer returns the officer behind a request. It is nil without a session, and the filter then refuses to read.
func (s *server) viewer(ctx context.Context) *schema.Viewer {
	session := sessionOf(ctx)
	if session == nil {
		return nil
	}
	if programOf(ctx) != nil {
		return &schema.Viewer{} // no record names it, so it sees no restricted one
	}
	me := s.Auth.Officer(session)
	if s.Node.BasicInfo().Role == "province" {
		return s.provinceViewer(me)
	}
	viewer := workflow.ViewerOf(me, s.Auth.Officers())
	viewer.Limit = limitsOf(ctx).Fields
	viewer.SeesResidents = slices.Contains(s.officerRights(me), schema.SeeResidents)
	if s.Office != nil {
		account, _ := s.Office.Find(me.ID) // If the officers can't be read, withLimits refuses the request.
		if account.Undecided || len(account.Former) > 0 {
			viewer.SharedNames = append([]string{me.ID, me.Name}, account.Former...)
		}
		if account.Undecided {
			viewer.Names = nil
			for _, person := range account.People {
				viewer.SharedNames = append(viewer.SharedNames, person.Name)
			}
		}
	}
	return viewer
}

// provinceViewer shows no restricted record while the list of their readers can't be read.
func (s *server) provinceViewer(me auth.Officer) *schema.Viewer {
	if s.Office == nil || len(s.Scopes) == 0 {
		return &schema.Viewer{Roles: me.Roles, NoSecrets: true}
	}
	list, listErr := readers.Load(s.Unfiltered, s.Scopes[0])
	account, err := s.Office.Find(me.ID)
	if listErr != nil || err != nil {
		return &schema.Viewer{Roles: me.Roles, NoSecrets: true}
	}
	account.Roles = me.Roles
	return list.Viewer(s.Pack(), account)
}

// nodeStatus is the part of the engine that returns nothing of a record.
type nodeStatus interface {
	Position() uint64
	Changed() <-chan struct{}
	Counters() engine.Counters
	Unsent() (n int, oldestMS *int64, err error)
	Loads() ([]engine.Load, error)
	Views() ([]engine.ViewState, error)
}

// filterEngine takes the engine out of the Config, and gives it to the handlers under names that say what they get.
func (s *server) filterEngine() {
	s.Unfiltered, s.status, s.Config.Engine = s.Config.Engine, s.Config.Engine, nil
	cfg := visible.Config{
		Unfiltered: s.Unfiltered, Search: s.listing().Search,
		Pack: s.Pack, Viewer: s.viewer, Limits: limitsOf, Need: need,
		BeyondToken: beyondToken, ResolveCode: s.resolveCode, CheckSave: s.checkSave,
		HasCaller: func(ctx context.Context) bool { return sessionOf(ctx) != nil },

		Saw: func(ctx context.Context, inList bool, v ...*engine.View) { trailOf(ctx).saw(s.Pack(), inList, v...) },
		Hid: func(ctx context.Context, id crdt.RecordID, reason string) { trailOf(ctx).hid(id, reason) },
	}
	s.Records = visible.New(cfg)
	cfg.SearchesBeyondToken = true
	s.unfilteredByToken = visible.New(cfg)
}

func (s *server) listing() listing.Searcher {
	return listing.Searcher{Index: s.Unfiltered, Pack: s.Pack, Roll: s.Roll}
}

// checkSave refuses changes to what is frozen, and to fees unless the caller may change them.
func (s *server) checkSave(ctx context.Context, changes []engine.Change) error {
	for _, change := range changes {
		if err := s.checkFrozen(ctx, change); err != nil {
			return err
		}
	}
	return s.feeGuard(ctx).CheckChanges(ctx, changes)
}
