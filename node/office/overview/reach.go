package overview

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/sync/fleet"
)

// Machine is an office's machine whose saves belong in the figures.
type Machine struct {
	Name      string `json:"name" doc:"The machine's name."`
	Commune   string `json:"commune" doc:"Its commune's code."`
	Office    string `json:"office" doc:"The commune's name."`
	Connected bool   `json:"connected" doc:"It is connected now."`
	HeardMS   *int64 `json:"heard_ms" doc:"When it was last heard from; null: never."`
	Unsent    *int   `json:"unsent" doc:"Saves that it declared and that aren't here; null: it has declared nothing."`
	Single    bool   `json:"-"` // each of those changes at most one counted record
	Cover     *Cover `json:"-"` // at the centre, where it stands for a province; nil: that has sent nothing
	Laptop    bool   `json:"-"`
	// CompleteMS is the moment before which all of its saves are here, as far as anyone can tell; 0 if there is none.
	CompleteMS int64 `json:"-"`
	// Lacks has, at the centre, the IDs of the counts that a province doesn't send, with spaces between them.
	Lacks string `json:"-"`
}

// Reach describes how complete the data behind some figures is: which machines and saves are missing.
type Reach struct {
	AsOfMS   int64     `json:"as_of_ms" doc:"The moment of the answer, in Unix milliseconds."`
	Machines int       `json:"machines" doc:"How many machines' saves belong in the figures."`
	Missing  []Machine `json:"missing" nullable:"false" doc:"Out of touch, or with saves that aren't here; the longest silent first."`
	Unsent   int       `json:"unsent" doc:"Declared saves that aren't here. Nobody knows what was saved after the declarations."`
	Unread   uint64    `json:"unread" doc:"Damaged records, which are in no figure."`
	Cover    *Cover    `json:"cover,omitempty" doc:"Only at the centre, where the machines are provinces."`
	Coverage *Coverage `json:"coverage,omitempty" doc:"Only at a province, where communes are counted."`

	Mergers []node.Text `json:"mergers,omitempty" doc:"Mergers by which the figures are grouped, in earlier periods too."`

	Undecided int `json:"undecided,omitempty" doc:"Counted records that wait for a decision; in a set or one figure."`

	NoChannel    int    `json:"no_channel,omitempty" doc:"Dossiers without a channel, which the share online leaves out."`
	RecordsBegin string `json:"records_begin,omitempty" doc:"The period is unknown before this day of the first record."`

	PortalListMS int64 `json:"portal_list_ms,omitempty" doc:"A moment of the last day that all lists reach."`

	ShortSources []portallists.ShortSource `json:"short_sources,omitempty" doc:"Their lists miss a part of the period."`
}

// ReachOf is like [Desk.Reach], and adds how far the lists reach if one of some figures counts dossiers.
func (d *Desk) ReachOf(q figures.Query, ids ...string) Reach {
	var asked []*schema.Figure
	for _, id := range ids {
		if f, known := d.Pack.Figure(id); known {
			asked = append(asked, f)
		}
	}
	r, lists, period := d.Reach(q), d.lists.OfFigures(q.Scopes, asked...), PeriodOf(q.Range)
	r.PortalListMS, r.ShortSources = lists.UntilMS(), lists.Short(period.From, period.To)
	return r
}

// Reach returns which machines a query's figures cover. A missing save may correct any period.
func (d *Desk) Reach(q figures.Query) Reach {
	machines := d.machinesOf(q)
	r := Reach{AsOfMS: d.Clock.AsOf(q.Range), Machines: len(machines), Missing: []Machine{}, Unread: d.unread, Cover: d.coverOf(q, machines)}
	for _, m := range machines {
		if r.Unsent += orZero(m.Unsent); !m.Connected || orZero(m.Unsent) > 0 {
			r.Missing = append(r.Missing, m)
		}
	}
	slices.SortStableFunc(r.Missing, func(a, b Machine) int { return cmp.Compare(orZero(a.HeardMS), orZero(b.HeardMS)) })
	r.Coverage, r.Mergers = d.coverageOf(machines), d.mergersIn(q)
	return r
}

// HideMachineNames makes the desk call each machine by its office's name.
func (d *Desk) HideMachineNames() {
	d.machines = slices.Clone(d.machines)
	for i, m := range d.machines {
		d.machines[i].Name = m.Office
	}
}

func (d *Desk) machinesOf(q figures.Query) (machines []Machine) {
	for _, m := range d.machines {
		if q.Scopes == nil || slices.Contains(q.Scopes, scopePrefix+m.Commune) {
			machines = append(machines, m)
		}
	}
	return machines
}

// Unheard reports whether nothing at all has come from the machines. Their figures are then
// unknown, not zero.
func (r Reach) Unheard() bool { return r.SilentSince(0) }

// SilentSince reports whether none of the machines has been heard from after a moment.
func (r Reach) SilentSince(ms int64) bool {
	return r.Machines > 0 && len(r.Missing) == r.Machines && !slices.ContainsFunc(r.Missing, func(m Machine) bool { return m.Connected || orZero(m.HeardMS) > ms })
}

func orZero[T any](p *T) (v T) {
	if p != nil {
		v = *p
	}
	return v
}

// Communes returns the codes of the communes whose machines are known here, in order.
func (d *Desk) Communes() (codes []string) {
	for _, m := range d.machines {
		codes = append(codes, m.Commune)
	}
	slices.Sort(codes)
	return slices.Compact(codes)
}

// Hear updates m from the entries held of that machine and from its heartbeats.
func (m *Machine) Hear(held engine.Device, beats fleet.Machine, now time.Time) {
	last := beats.Last
	if last.Number > 0 {
		m.Unsent = new(int(min(last.Saves-min(last.Saves, held.Entries), math.MaxInt32)))
		m.Single = last.Single == 1
	}
	if heardMS := roster.LastHeard(held, beats, now); heardMS > 0 {
		m.HeardMS = &heardMS
	}
	m.CompleteMS = roster.CompleteUntil(held, last, m.Connected, now)
}

// justHeard is how long a machine counts as connected after another machine has relayed news of it.
const justHeard = 5 * time.Minute

// ConnectRelayed is for a province, which hears of a laptop only through its office's box. A
// machine counts as connected if it has just been heard from and its office is connected.
func ConnectRelayed(all []Machine, now time.Time) {
	online := map[string]bool{}
	for _, m := range all {
		online[m.Commune] = online[m.Commune] || m.Connected
	}
	for i, m := range all {
		all[i].Connected = m.Connected || online[m.Commune] && orZero(m.HeardMS) > now.Add(-justHeard).UnixMilli()
	}
}

// AddRevoked adds, for each commune that has only revoked machines, the one that was heard from last. Its records still
// count, so it must show as incomplete. An office that has closed after a merger leaves no such gap.
func AddRevoked(working, revoked []Machine, successor func(commune string) string) []Machine {
	present := map[string]bool{}
	for _, m := range working {
		present[successor(m.Commune)] = true
	}
	slices.SortStableFunc(revoked, func(a, b Machine) int { return cmp.Compare(orZero(b.HeardMS), orZero(a.HeardMS)) })
	for _, m := range revoked {
		if !present[successor(m.Commune)] {
			present[successor(m.Commune)], m.Connected = true, false
			working = append(working, m)
		}
	}
	return working
}
