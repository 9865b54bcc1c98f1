package lookup

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/downlink"
	"github.com/vungxa/vungxa/node/internal/lookup/slipcode"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

// contactsFor is how long the times of last contact are reused. An answer is thus never dated too late.
const contactsFor = 20 * time.Second

// Records is the part of a province's engine that a [Finder] reads.
type Records interface {
	downlink.Getter
	downlink.Records
	Revision(collection string) uint64
}

// Finder answers from a province's records.
type Finder struct {
	Records Records
	Pack    func() *schema.Pack
	Scopes  []crdt.Scope
	// Contacts returns up to when the province has news of each commune. See [LastNews].
	Contacts func() map[crdt.Scope]time.Time
	Now      func() time.Time

	mu         sync.Mutex // guards the caches below
	offices    map[crdt.Scope]Office
	officesOf  settingsVersion
	contacts   map[crdt.Scope]time.Time
	contactsAt time.Time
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
	answer := progressOf(c, dossier, now)
	f.mu.Lock()
	defer f.mu.Unlock()
	if answer.Office, err = f.office(pack, dossier.Scope, now); err != nil {
		return nil, err
	}
	if now.Sub(f.contactsAt).Abs() > contactsFor {
		f.contacts, f.contactsAt = f.Contacts(), now
	}
	answer.AsOf = f.contacts[dossier.Scope].In(pack.Zone())
	answer.Stale = now.Sub(answer.AsOf) > 24*time.Hour
	return &answer, nil
}

// progressOf leaves out a status or a date about which two machines disagree, so that nobody walks for it in vain.
func progressOf(c *schema.Collection, dossier *engine.View, now time.Time) (answer Answer) {
	if !slices.Contains(dossier.Conflicts, c.StatusField) {
		answer.State = states[dossier.Values[c.StatusField]]
	}
	_, _, dueMS := c.Fact(dossier.Values)
	isOpen := answer.State == InProgress || answer.State == NeedsPayment
	if dueMS != nil && isOpen && !slices.Contains(dossier.Conflicts, c.KPI.Due) {
		answer.Due = time.UnixMilli(*dueMS).In(now.Location())
		answer.AllDay = dossier.Values[c.KPI.Due] != *dueMS // Fact has moved it to the day's end.
		answer.Overdue = now.After(answer.Due)
	}
	return answer
}

// LastNews returns, for each commune, the latest time of which one of its machines has brought news.
func LastNews(certified []identity.Claims, machines map[crdt.Device]fleet.Machine) map[crdt.Scope]time.Time {
	news := map[crdt.Scope]time.Time{}
	for _, claims := range certified {
		machine := machines[claims.Device]
		if claims.Role == identity.RoleHub || machine.TouchMS == 0 {
			continue
		}
		at, beat := time.UnixMilli(machine.TouchMS), machine.Last
		// A USB drive counts as a contact when it is read, but it may have been on its way for days.
		if beat.Number > 0 && !beat.Direct && at.Before(minute(beat.GotMin+2)) && minute(beat.AtMin).Before(at) {
			at = minute(beat.AtMin)
		}
		for _, scope := range claims.Scopes {
			if at.After(news[scope]) {
				news[scope] = at
			}
		}
	}
	return news
}

func minute(since1970 uint64) time.Time { return time.Unix(int64(since1970)*60, 0) }
