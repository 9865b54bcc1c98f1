package schema

import (
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node"
)

// The values of Move.By, which restricts who may take a move.
const (
	ByHolder = "holder" // offered to nobody else while the record is assigned
	ByLeader = "leader" // reserved for roles that oversee, where the office has such an officer
)

// The KeptBy values of the fields that corrections and refunds write.
const (
	KeeperCorrections = "corrections" // the reason for the last one; the record's history has the earlier reasons
	KeeperRefunds     = "refunds"     // the list of refunds, and the time of the last one
)

// The KeptBy values of the fields that moves write.
const (
	KeeperSteps    = "steps"    // the list of steps that were taken
	KeeperRequests = "requests" // since when a request has waited, and the values that it holds
)

// ForLeader reports whether a move is reserved for a leader.
func (m *Move) ForLeader() bool { return m.By == ByLeader || m.Decides != "" }

// Applies reports whether a record meets a move's conditions other than status: all of Move.If hold, the request that
// the move makes isn't pending yet, and the one that it decides is.
func (m *Move) Applies(values map[string]any) bool {
	if m.Requests != "" && values[m.Requests] != nil || m.Decides != "" && values[m.Decides] == nil {
		return false
	}
	return !slices.ContainsFunc(m.If, func(condition Condition) bool { return !condition.met(values) })
}

// IsPrepared reports whether the office has prepared a record for a citizen who hasn't handed it in. That includes one
// that was dropped before she did.
func (c *Collection) IsPrepared(values map[string]any) bool {
	return slices.ContainsFunc(c.Moves, func(m *Move) bool {
		if m.Clock != ClockStart || !m.Applies(values) {
			return false
		}
		status, _ := values[c.StatusField].(string)
		_, dropped := c.Dropped(values)
		return dropped || slices.Contains(m.From, status)
	})
}

// Move returns the collection's workflow transition with an id.
func (c *Collection) Move(id string) (*Move, bool) {
	if i := slices.IndexFunc(c.Moves, func(m *Move) bool { return m.ID == id }); i >= 0 {
		return c.Moves[i], true
	}
	return nil, false
}

// Pending returns the fields of the requests that wait for a leader. A record that is done, or waits for the citizen,
// has none, even if an import or an older program has left their fields filled.
func (c *Collection) Pending(values map[string]any) (requests []*Field) {
	for _, m := range c.Moves {
		if f, ok := c.Field(m.Requests); ok && values[f.Name] != nil && !c.Done(values) && !c.Awaits(values) {
			requests = append(requests, f)
		}
	}
	return requests
}

// Held returns the values that a pending request to a leader proposes, keyed by the fields that they are meant for.
// request names the request's field (Move.Requests), and values is the record.
func (c *Collection) Held(request string, values map[string]any) map[string]any {
	held := map[string]any{}
	for _, m := range c.Moves {
		for name, holder := range m.Holds {
			if m.Requests == request && values[holder] != nil {
				held[name] = values[holder]
			}
		}
	}
	return held
}

// Proposed returns the values of a record's pending request that move m, a leader's decision on it, saves by default.
func (c *Collection) Proposed(m *Move, values map[string]any) map[string]any {
	proposed := c.Held(m.Decides, values)
	for name := range proposed {
		if !slices.Contains(m.Offers, name) {
			delete(proposed, name)
		}
	}
	return proposed
}

// EndRequest closes a pending request to a leader: in change, it empties the field named request and the fields that
// hold the request's proposed values.
func (c *Collection) EndRequest(request string, change map[string]any) {
	change[request] = nil
	for _, m := range c.Moves {
		for _, holder := range m.Holds {
			if m.Requests == request {
				change[holder] = nil
			}
		}
	}
}

// Dropped reports whether a record ended without a result, and returns the word for how it ended.
func (c *Collection) Dropped(values map[string]any) (word node.Text, dropped bool) {
	if c.KPI != nil {
		status, _ := values[c.StatusField].(string)
		word, dropped = c.KPI.Dropped[status]
	}
	return word, dropped
}

// Completed reports whether a record's status is that of work which was finished with a result.
func (c *Collection) Completed(values map[string]any) bool {
	_, dropped := c.Dropped(values)
	return c.Closed(values) && !dropped
}

// handling checks the keys of a move that say who takes it, and those of requests.
func (v *verifier) handling(key string, c *Collection, m *Move, fields map[string]*Field) {
	v.want(slices.Contains([]string{"", ByHolder, ByLeader}, m.By), key+".by",
		"want %s, %s or nothing, not %q", ByHolder, ByLeader, m.By)
	v.want(c.AssignedField != "" || m.By != ByHolder && !m.Assigns && !m.Optional, key,
		"by: holder, assigns and optional need the register's key assigned")
	for i := range m.If {
		v.condition(fmt.Sprintf("%s.if[%d]", key, i), &m.If[i], fields)
	}
	for _, id := range m.Excludes {
		known := slices.ContainsFunc(c.Moves, func(o *Move) bool { return o != nil && o != m && o.ID == id })
		v.want(known, key+".excludes", "%q is no other move of this register", id)
	}
	v.optional(fields, m.Signs, key+".signs", Text)
	if m.Requests != "" {
		f := fields[m.Requests]
		v.want(f != nil && f.Type == Datetime && f.Sortable && f.KeptBy == KeeperRequests, key+".requests",
			"want a datetime field with sortable: true and kept_by: %s", KeeperRequests)
		v.want(c.KPI != nil, key+".requests", "a request needs the register's key kpi")
		decided := slices.ContainsFunc(c.Moves, func(o *Move) bool { return o != nil && o.Decides == m.Requests })
		v.want(decided, key+".requests", "nothing ends this request; add a move with decides: %s", m.Requests)
	}
	requested := slices.ContainsFunc(c.Moves, func(o *Move) bool { return o != nil && o.Requests == m.Decides })
	v.want(m.Decides == "" || requested, key+".decides", "no move has requests: %s", m.Decides)
	for name, holder := range m.Holds {
		f, held := fields[name], fields[holder]
		v.want(m.Requests != "" && slices.Contains(m.Asks, name), key+".holds",
			"only a request holds values, and only those that it asks for")
		v.want(f != nil && held != nil && held.Type == f.Type && held.KeptBy == KeeperRequests, key+".holds."+name,
			"want a field of the same type with kept_by: %s", KeeperRequests)
	}
}
