package lookup

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/conflicts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// newsFor is how long the times of the last news are reused. An answer is thus dated too early, and never too late.
const newsFor = 20 * time.Second

// Records is the part of a province's engine that a [Finder] reads.
type Records interface {
	downlink.Getter
	fields.Records
	Revision(collection string) uint64
}

// Finder answers from a province's records.
type Finder struct {
	Records  Records
	Pack     func() *schema.Pack
	Scopes   []crdt.Scope
	Machines func() ([]overview.Machine, error)
	Now      func() time.Time

	mu      sync.Mutex // guards the caches below
	offices memo.Cache[memo.Daily, map[crdt.Scope]Office]
	news    map[crdt.Scope]time.Time
	newsAt  time.Time
}

// states translates the national list of statuses. Any other status is [InProgress].
var states = map[any]State{
	"3": Stopped, "5": NeedsPapers, "6": NeedsPayment, "7": Stopped, "8": Stopped, "9": Ready, "10": HandedOver,
}

// Find is a [Find].
func (f *Finder) Find(ctx context.Context, code slipcode.Code) (*Answer, error) {
	pack := f.Pack()
	dossier, err := slipcode.Find(ctx, f.Records, pack, f.Scopes, code)
	if dossier == nil {
		return nil, err
	}
	now := f.Now().In(pack.Zone())
	c, _ := pack.Collection(slipcode.Dossiers)
	answer := ProgressOf(c, dossier, now)
	f.mu.Lock()
	defer f.mu.Unlock()
	if answer.Office, err = f.office(pack, dossier.Scope, now); err != nil {
		return nil, err
	}
	if !answer.Due.IsZero() && answer.Office.isDayOff(answer.Due) {
		answer.Due, answer.Closed = time.Time{}, true
	}
	news, err := f.newsOf(dossier.Scope, now)
	if err != nil {
		return nil, err
	}
	answer.AsOf = news.In(pack.Zone())
	answer.Stale = now.Sub(answer.AsOf) > 24*time.Hour
	return &answer, nil
}

// NewsOf returns up to when the province has all that a commune's office has saved, or the zero time.
func (f *Finder) NewsOf(scope crdt.Scope) (time.Time, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.newsOf(scope, f.Now())
}

// newsOf is NewsOf for a caller that holds f.mu.
func (f *Finder) newsOf(scope crdt.Scope, now time.Time) (time.Time, error) {
	if now.Sub(f.newsAt).Abs() > newsFor {
		machines, err := f.Machines()
		if err != nil {
			return time.Time{}, err
		}
		f.news, f.newsAt = lastNews(machines), now
	}
	return f.news[scope], nil
}

// OfficeOf returns what a commune's office shows on its door.
func (f *Finder) OfficeOf(scope crdt.Scope) (Office, error) {
	pack := f.Pack()
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.office(pack, scope, f.Now().In(pack.Zone()))
}

// sidesShareStatus reports whether a disputed dossier keeps its status and its signed text, whichever side is chosen.
func sidesShareStatus(c *schema.Collection, dossier *engine.View) bool {
	dispute := conflicts.Of(dossier.Disputes, conflicts.Steps)
	if dispute == nil || len(dispute.Sides) == 0 {
		return false
	}
	return !slices.ContainsFunc(dispute.Sides, func(side conflicts.Side) bool {
		status, changes := side.Values[c.StatusField]
		signed := fields.Text(c.SignatureField()).Get(side.Values)
		otherText := signed != "" && len(c.Differing(signed, dossier.Values)) > 0
		return changes && status != dossier.Values[c.StatusField] || otherText && !c.IsFinal(dossier.Values)
	})
}

// ProgressOf leaves out a status or a date about which two machines disagree, so that nobody walks for it in vain.
func ProgressOf(c *schema.Collection, dossier *engine.View, now time.Time) (answer Answer) {
	if slices.Contains(dossier.Conflicts, c.StatusField) && !sidesShareStatus(c, dossier) {
		return answer
	}
	answer.State = states[dossier.Values[c.StatusField]]
	if answer.State == Ready && slices.ContainsFunc(dossier.Conflicts, c.SignatureCovers) {
		return Answer{}
	}
	state := facts.Now(c, dossier.Values, now.UnixMilli())
	dueMS := state.RunningDue()
	isOpen := answer.State == InProgress || answer.State == NeedsPayment
	if dueMS != nil && isOpen && !slices.Contains(dossier.Conflicts, c.KPI.Due) {
		answer.Due = time.UnixMilli(*dueMS).In(now.Location())
		answer.AllDay = answer.Due.Add(time.Millisecond).Day() != answer.Due.Day() // It ends with its day.
		answer.Overdue = state.Overdue
	}
	return answer
}

// lastNews returns, for each commune, up to when the province has all that its box knew. A laptop counts only in an
// office without a box, because one that connects from town knows nothing of what was done at the office since it left.
func lastNews(machines []overview.Machine) map[crdt.Scope]time.Time {
	hasBox := map[string]bool{}
	for _, m := range machines {
		hasBox[m.Commune] = hasBox[m.Commune] || !m.Laptop
	}
	news := map[crdt.Scope]time.Time{}
	for _, m := range machines {
		if m.CompleteMS == 0 || m.Laptop && hasBox[m.Commune] {
			continue
		}
		if scope, at := downlink.ScopeOf(m.Commune), time.UnixMilli(m.CompleteMS); at.After(news[scope]) {
			news[scope] = at
		}
	}
	return news
}
