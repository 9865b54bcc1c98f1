package restore

import (
	"context"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// probes has one record for each commune and rollback. Offices only sign for it, so older programs will do.
var probes = fields.Declare[struct {
	fields.Collection
	Rollback fields.Text `field:"Ma"` // when it was noticed, in milliseconds
}]("restore_probes", "handback")

// Hold returns some derived saves without those that could replace a newer decision at an office.
func (s *Service) Hold(saves []engine.Save) (allowed []engine.Save, err error) {
	unheard, err := s.unheard()
	if err != nil {
		return nil, err
	}
	marks, err := readItems[mark](s, kindReturned)
	return slices.DeleteFunc(slices.Clone(saves), func(save engine.Save) bool {
		return slices.ContainsFunc(save.Changes, func(change engine.Change) bool {
			id := crdt.RefByKey(save.Scope, change.Collection, change.Key).ID()
			switch {
			case change.Record != nil:
				id = *change.Record
			case change.Key == "" || change.Collection == probes.Name():
				return false // A new record replaces nothing.
			}
			m, marked := marks[id.String()]
			return unheard[save.Scope] || marked && m.spares(change)
		})
	}), err
}

// spares reports whether a derived change must be left out. Even a confirmed amendment stays as it is, or a rollout that
// the server believes to be running would offer a withdrawn release again.
func (m mark) spares(change engine.Change) bool {
	return !m.Settled || slices.ContainsFunc(m.Amended, func(field string) bool {
		_, writes := change.Values[field]
		return writes
	})
}

// gapMS returns when a rollback was noticed whose losses only the offices can make good, or zero.
func (s *Service) gapMS() int64 {
	if latest := s.cfg.Rollback.Latest(); latest != nil && latest.Recovery == nil && !latest.OnlyMoved {
		return latest.NoticedMS
	}
	return 0
}

// unheard returns the scopes whose offices may know more than the server. The probes say so on every member.
func (s *Service) unheard() (map[crdt.Scope]bool, error) {
	unheard := map[crdt.Scope]bool{}
	if s.cfg.Rollback.Latest() != nil && s.gapMS() == 0 {
		return unheard, nil
	}
	unprobed, err := s.unprobed()
	if err != nil {
		return nil, err
	}
	for _, scope := range unprobed {
		unheard[scope] = true
	}
	all, err := probes.List(s.cfg.Unfiltered)
	for _, probe := range all {
		unheard[probe.Scope] = unheard[probe.Scope] || !probe.Arrived
	}
	return unheard, err
}

// unprobed returns the scopes of the communes that have joined, and lack the probe of the latest rollback.
func (s *Service) unprobed() (scopes []crdt.Scope, err error) {
	noticedMS := s.gapMS()
	if noticedMS == 0 {
		return nil, nil
	}
	communes, err := s.cfg.Desk.List()
	if err != nil {
		return nil, err
	}
	key := fmt.Sprint(noticedMS)
	sent, err := probes.Where(s.cfg.Unfiltered, func(p engine.Placed) bool {
		return probes.Rollback.Get(p.Values) == key
	})
	for _, commune := range communes {
		scope := downlink.ScopeOf(commune.Code)
		if commune.JoinedMS != 0 && !slices.ContainsFunc(sent, func(p engine.Placed) bool { return p.Scope == scope }) {
			scopes = append(scopes, scope)
		}
	}
	return scopes, err
}

func (s *Service) sendProbes(ctx context.Context) error {
	key := fmt.Sprint(s.gapMS())
	scopes, err := s.unprobed()
	if err != nil || len(scopes) == 0 {
		return err
	}
	out := downlink.NewOutbox(probes, "")
	for _, scope := range scopes {
		out.Add(scope, probes.Put(key, probes.Rollback.Set(key)))
	}
	return out.Send(ctx, s.cfg.SaveIn)
}
