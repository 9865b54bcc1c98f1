package restore

import (
	"cmp"
	"context"
	"maps"
	"reflect"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// message is one decision that has come back, with all of its copies.
type message struct {
	kind
	collection *schema.Collection
	source     Source // nil for most
	name       string // its key, or empty if its kind has none

	returned []engine.Placed // the copies that wait for a person, the most recently written first
	others   []engine.Placed
	marks    map[string]mark // of all records, by ID
}

func (m *message) id() string { return downlink.Digest([]byte(m.collection.ID + "/" + m.name)) }

func (m *message) markOf(record engine.Placed) mark { return m.marks[record.ID.String()] }

// messages returns the decisions that wait for a person, the oldest first.
func (s *Service) messages() (all []*message, err error) {
	marks, err := readItems[mark](s, kindReturned)
	if err != nil {
		return nil, err
	}
	waiting := map[string]bool{}
	for id, m := range marks {
		if m.Settled {
			continue
		}
		_, committed, err := s.cfg.Unfiltered.HashAt(m.Last.Log, m.Last.Seq)
		if err != nil {
			return nil, err
		}
		if !committed { // Its record doesn't yet show what has come back.
			delete(marks, id)
		}
		waiting[m.Collection] = true
	}
	for _, c := range s.cfg.Pack().Collections {
		if waiting[c.ID] {
			found, err := s.messagesIn(c, marks)
			if err != nil {
				return nil, err
			}
			all = append(all, found...)
		}
	}
	slices.SortStableFunc(all, func(a, b *message) int {
		return cmp.Compare(a.markOf(a.returned[0]).AtMS, b.markOf(b.returned[0]).AtMS)
	})
	return all, nil
}

func (s *Service) messagesIn(c *schema.Collection, marks map[string]mark) (found []*message, err error) {
	kind, byName := kinds[c.ID], map[string]*message{}
	err = s.cfg.Unfiltered.EachPlaced(c.ID, func(record engine.Placed) error {
		if record.Forged || record.Scope == s.cfg.Scope {
			return nil
		}
		name := ""
		if kind.key != nil {
			name = kind.key(record.Values)
		}
		if byName[name] == nil {
			byName[name] = &message{kind: kind, collection: c, source: s.sources[c.ID], name: name, marks: marks}
		}
		m := byName[name]
		if mark, marked := marks[record.ID.String()]; marked && !mark.Settled {
			m.returned = append(m.returned, record)
		} else if kind.key != nil {
			m.others = append(m.others, record)
		}
		return nil
	})
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		if m := byName[name]; len(m.returned) > 0 {
			slices.SortStableFunc(m.returned, func(a, b engine.Placed) int { return cmp.Compare(m.markOf(b).AtMS, m.markOf(a).AtMS) })
			found = append(found, m)
		}
	}
	return found, err
}

// written returns what the province has written in a copy. Empty values are left out, so that a new copy can't undo a
// withdrawal that its commune has yet to hand back.
func (m *message) written(record engine.Placed) values {
	written := values{}
	for _, field := range m.collection.Fields {
		value := record.Values[field.Name]
		if value != nil && value != false && m.collection.FieldBy(field, schema.FromProvince) {
			written[field.Name] = value
		}
	}
	return written
}

// amendments returns the values that came back in one copy, and that another copy lacks.
func (m *message) amendments(from, to engine.Placed) values {
	lacking, newer, older := values{}, m.written(from), m.written(to)
	for _, field := range m.markOf(from).Amended {
		if !slices.Contains(m.own, field) && !reflect.DeepEqual(newer[field], older[field]) {
			lacking[field] = from.Values[field]
		}
	}
	return lacking
}

func (m *message) copyIn(scope crdt.Scope) (engine.Placed, bool) {
	for _, copies := range [][]engine.Placed{m.returned, m.others} {
		if i := slices.IndexFunc(copies, func(record engine.Placed) bool { return record.Scope == scope }); i >= 0 {
			return copies[i], true
		}
	}
	return engine.Placed{}, false
}

// lacks reports whether a commune could be meant by a decision, and doesn't have it as it now stands.
func (m *message) lacks(commune string) bool {
	if m.key == nil || m.source != nil {
		return false
	}
	if held, ok := m.copyIn(downlink.ScopeOf(commune)); ok {
		return len(m.amendments(m.returned[0], held)) > 0
	}
	return m.markOf(m.returned[0]).Created && !m.isWithdrawn()
}

// lacking returns the communes that have joined, and that lack a decision.
func (m *message) lacking(communes []invitations.Standing) []invitations.Standing {
	return slices.DeleteFunc(slices.Clone(communes), func(c invitations.Standing) bool {
		return c.JoinedMS == 0 || !m.lacks(c.Code)
	})
}

func (m *message) isWithdrawn() bool {
	newest := m.returned[0]
	if m.source != nil {
		return len(m.written(newest)) == 0
	}
	if m.withdrawal == nil || m.key == nil {
		return false
	}
	for field, want := range m.withdrawal(newest.Values, "") {
		if got := newest.Values[field]; got == nil || want != "" && got != want { // Any day of withdrawal will do.
			return false
		}
	}
	return true
}

// settleKnown settles the copies that tell the server nothing new. The first commune's copy of a decision is listed,
// and once that is confirmed, the same from a hundred others isn't.
func (s *Service) settleKnown(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	all, err := s.messages()
	if err != nil {
		return err
	}
	for _, m := range all {
		for _, record := range m.returned {
			known, err := s.isKnown(m, record)
			if err == nil && known {
				err = s.settle(ctx, m, record)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *Service) isKnown(m *message, record engine.Placed) (bool, error) {
	latest := s.cfg.Rollback.Latest()
	if latest != nil && latest.Recovery != nil && m.markOf(record).AtMS <= latest.Recovery.ThroughMS {
		return true, nil // The office was only quicker than the journal.
	}
	if m.source != nil {
		return m.source.Explains(record)
	}
	if known := s.known[m.collection.ID]; known != nil {
		if is, err := known(record); is || err != nil {
			return is, err
		}
	}
	isBehind := func(other engine.Placed) bool { return len(m.amendments(record, other)) > 0 }
	// A copy that was merely passed on doesn't count, because that confirmation may have been interrupted.
	isConfirmed := func(other engine.Placed) bool {
		a, b := m.written(record), m.written(other)
		for _, field := range m.own {
			a[field], b[field] = nil, nil
		}
		return m.markOf(other).Settled && reflect.DeepEqual(a, b)
	}
	return slices.ContainsFunc(m.others, isConfirmed) && !slices.ContainsFunc(m.others, isBehind), nil
}

// settle takes a copy off the list. A Source, or a journal, knows the decision behind it, and may change it again.
func (s *Service) settle(ctx context.Context, m *message, record engine.Placed) error {
	settled := m.markOf(record)
	if settled.Settled = true; m.source != nil || s.gapMS() == 0 {
		settled.Amended = nil
	}
	return s.writeItem(ctx, kindReturned, record.ID.String(), settled)
}
