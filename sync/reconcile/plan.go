package reconcile

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

// plan is what the peer lacks. Two members of a province share hundreds of scopes, and a save concerns one of them, so
// a plan keeps track of the scopes that are worth looking at.
type plan struct {
	scopes   []crdt.Scope // sorted; the peer lacks nothing in the others
	outdated bool         // it has to be worked out again, for those scopes

	logs     [Lanes][]crdt.LogID // the most urgent first
	groups   []crdt.Scope        // whose hub's group the peer doesn't know
	chains   []crdt.Scope        // of which it lacks checkpoints
	devices  []crdt.Device       // whose certificate the peer has in an older form
	receipts []*identity.Receipt
	weighed  bool // receipts is up to date
}

// planned returns the plan of what the peer lacks, most urgent first, and recomputes it if it is outdated. Within a
// lane, an unfinished segment comes first, and logs that were refused before come last.
func (s *Session) planned() *plan {
	p := &plan{scopes: s.scopes}
	if old := s.out.plan; old != nil && !old.outdated {
		return old
	} else if old != nil {
		p.scopes = old.scopes
	}
	for _, scope := range p.scopes {
		if s.lacksGroup(scope) {
			p.groups = append(p.groups, scope)
		}
		if s.lacksCheckpoint(scope) {
			p.chains = append(p.chains, scope)
		}
		for log := range s.view[scope].Heads {
			if s.lacks(log) {
				lane := log.Class & 3
				p.logs[lane] = append(p.logs[lane], log)
			}
		}
		for _, d := range s.devices(scope) {
			told, ok := s.out.told[d]
			if ok && told != s.certificate(d) && s.certificate(d) != (Hash{}) && !slices.Contains(p.devices, d) {
				p.devices = append(p.devices, d)
			}
		}
	}
	for lane := range p.logs {
		begun := s.out.unfinished[uint8(lane)].Log
		waits := func(log crdt.LogID) (turn int) {
			if _, again := s.again[log]; again {
				turn = 2
			}
			return turn - int(flag(log == begun))
		}
		slices.SortFunc(p.logs[lane], func(a, b crdt.LogID) int {
			return cmp.Or(cmp.Compare(waits(a), waits(b)), a.Compare(b))
		})
	}
	s.out.plan = p
	return p
}

// empty reports whether the plan has no logs, checkpoints or certificates to send. It ignores receipts.
func (p *plan) empty() bool {
	hasLogs := slices.ContainsFunc(p.logs[:], func(logs []crdt.LogID) bool { return len(logs) > 0 })
	return !hasLogs && len(p.groups)+len(p.chains)+len(p.devices) == 0
}

// reconsider has the plan worked out again after something has changed in one shared scope.
func (s *Session) reconsider(scope crdt.Scope) {
	p := s.out.plan
	if p == nil {
		return
	}
	p.outdated = true
	if at, found := slices.BinarySearch(p.scopes, scope); !found && s.lanes[scope] != nil {
		p.scopes = slices.Insert(slices.Clone(p.scopes), at, scope)
	}
}

// reconsiderChanged reconsiders the scopes whose heads or receipts differ from an earlier view's. Any other change,
// such as a revocation or a renewed certificate, may concern all scopes.
func (s *Session) reconsiderChanged(before View) {
	explained := false
	for _, scope := range s.scopes {
		was, now := before[scope], s.view[scope]
		if was.Checkpoint != now.Checkpoint || !bytes.Equal(was.Group, now.Group) {
			s.out.plan = nil
			return
		}
		if !maps.Equal(was.Heads, now.Heads) || !slices.Equal(was.Receipts, now.Receipts) {
			s.reconsider(scope)
			explained = true
		}
	}
	if !explained {
		s.out.plan = nil
	}
}
