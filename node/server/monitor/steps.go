package monitor

import (
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/sync/fleet"
)

// NextSteps says how far the communes are with setting up their offices.
type NextSteps struct {
	Done     int                     `json:"done" doc:"How many communes have taken every step."`
	Communes jsontype.List[NextStep] `json:"communes" doc:"All others."`
}

// NextStep is the first step that a commune is known to lack. It is unknown if none is, but not all are known as taken.
type NextStep struct {
	Code     string                `json:"code"`
	Name     string                `json:"name"`
	Step     string                `json:"step" enum:"join,protect,backup,sign_in,checklist,unknown"`
	Machines jsontype.List[string] `json:"machines" doc:"Those that aren't protected or ready, or haven't said so."`
}

// Steps works out the communes' next steps, from their heartbeats and the digests of their access logs.
type Steps struct {
	Unfiltered fields.Records
	Pack       func() *schema.Pack
	Monitor    interface{ Facts() (Facts, error) }
	// EachSignIn is accesslog.Log.EachSignIn.
	EachSignIn func(context.Context, crdt.Scope, func(officer string) bool) (bool, error)
	// Practice is set at a practice province, whose offices need no protection.
	Practice bool

	inUse sync.Map // the scopes in which an officer has signed in, whose digests needn't be read again
}

// Routes returns the routes.
func (s *Steps) Routes() []route.Route {
	op := route.Get("/province/next-steps", schema.Manage, "next-steps",
		"The next missing step of each commune that isn't fully set up.")
	return route.Group(route.TagFleet, route.Province,
		route.New(op, func(ctx context.Context, _ route.Caller, _ *struct{}) (NextSteps, error) {
			return s.List(ctx)
		}),
	)
}

// List returns the next steps. It leaves out the communes that weren't invited, or were merged into others.
func (s *Steps) List(ctx context.Context) (all NextSteps, err error) {
	facts, errFacts := s.Monitor.Facts()
	staff, errStaff := staffByScope(s.Unfiltered)
	if err := errors.Join(errFacts, errStaff); err != nil {
		return all, err
	}
	changes := s.Pack().Successors.Communes
	for _, c := range facts.Communes {
		if c.Uninvited || changes.IsMerged(c.Code) {
			continue
		}
		next, err := s.nextOf(ctx, c, staff[downlink.ScopeOf(c.Code)])
		if err != nil {
			return all, err
		}
		if next.Code, next.Name = c.Code, changes.Name(c.Code, c.Name); next.Step == "" {
			all.Done++
		} else {
			all.Communes = append(all.Communes, next)
		}
	}
	return all, nil
}

// staffByScope returns the records of each commune's officers.
func staffByScope(records fields.Records) (map[crdt.Scope][]engine.Placed, error) {
	byScope := map[crdt.Scope][]engine.Placed{}
	return byScope, records.EachPlaced(officers.Collection, func(record engine.Placed) error {
		byScope[record.Scope] = append(byScope[record.Scope], record)
		return nil
	})
}

// nextOf returns a commune's next step, which is empty if it has taken all.
func (s *Steps) nextOf(ctx context.Context, c Commune, staff []engine.Placed) (NextStep, error) {
	if c.JoinedMS == 0 {
		return NextStep{Step: "join"}, nil
	}
	var unheard, unprotected []string
	heard, hasBackup := 0, false
	for _, m := range c.Machines {
		switch {
		case m.CutMS != 0:
		case m.Last.Number == 0 || m.Last.Keys == fleet.KeysUnknown:
			unheard = append(unheard, m.Name)
		default:
			heard, hasBackup = heard+1, hasBackup || m.Last.BackupDay > 0
			if !m.Last.Keys.Protected() && !s.Practice {
				unprotected = append(unprotected, m.Name)
			}
		}
	}
	slices.Sort(unheard)
	slices.Sort(unprotected)
	unknown := NextStep{Step: "unknown", Machines: unheard}
	switch {
	case heard == 0:
		return unknown, nil
	case unprotected != nil:
		return NextStep{Step: "protect", Machines: unprotected}, nil
	case !hasBackup && unheard == nil:
		return NextStep{Step: "backup"}, nil
	}
	signedIn, known, err := s.hasSignIn(ctx, downlink.ScopeOf(c.Code), staff)
	unready, unsaid := readiness(c)
	switch {
	case known && !signedIn && (unheard == nil || len(staff) == 1):
		return NextStep{Step: "sign_in"}, err
	case unready != nil:
		return NextStep{Step: "checklist", Machines: unready}, err
	case !known || unheard != nil:
		return unknown, err
	case unsaid != nil:
		return NextStep{Step: "unknown", Machines: unsaid}, err
	}
	return NextStep{}, err
}

// readiness returns the names of the machines in use whose checklist for real data is open, and of those that haven't
// said, as release 1.0.0 never does.
func readiness(c Commune) (unready, unsaid []string) {
	for _, m := range c.Machines {
		switch {
		case m.CutMS != 0 || m.NotInUse || m.Last.Readiness == fleet.Ready:
		case m.Last.Readiness == fleet.Unready:
			unready = append(unready, m.Name)
		default:
			unsaid = append(unsaid, m.Name)
		}
	}
	slices.Sort(unready)
	slices.Sort(unsaid)
	return unready, unsaid
}

// hasSignIn reports whether anyone but an office's founder has signed in, and whether that is known. The founder has
// the oldest record. If several records are as old, any two of those officers will do.
func (s *Steps) hasSignIn(ctx context.Context, scope crdt.Scope, staff []engine.Placed) (yes, known bool, err error) {
	if _, seen := s.inUse.Load(scope); seen || len(staff) < 2 {
		return seen, seen || len(staff) == 1, nil
	}
	foundedMS, madeMS := staff[0].Stamp.Millis(), map[string]int64{}
	for _, record := range staff {
		ms := record.Stamp.Millis()
		foundedMS, madeMS[fields.Text("TenDangNhap").Get(record.Values)] = min(foundedMS, ms), ms
	}
	founder := ""
	known, err = s.EachSignIn(ctx, scope, func(officer string) bool {
		if made, isOfficer := madeMS[officer]; isOfficer {
			yes, founder = made > foundedMS || founder != "" && founder != officer, officer
		}
		return !yes
	})
	if yes {
		s.inUse.Store(scope, true)
	}
	return yes, known, err
}
