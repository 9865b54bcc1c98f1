// Package centre defines what a province sends to the centre, and how the centre reads it.
//
// No record of a commune's scope ever goes to the centre. Instead, a province runs an uplink (`envoy` in identifiers):
// a small separate node that has joined the centre the way an office joins a province. The centre receives whatever is
// saved on the uplink, by a [Post] or by a feature's registered sender. DESIGN.md gives the reasons.
package centre

import (
	"context"
	_ "embed"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// The collections besides figures.Sums, and their only writer.
const (
	covers  = "province_covers"
	Records = "province_records"
	keeper  = "centre"
)

// Refresh is how often a province sends its figures while nothing is saved, since they also change with time.
const Refresh = time.Hour

// Source is what a Post reads of its province's records.
type Source interface {
	overview.Records
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
	Revision(collection string) uint64
}

// Post copies figures and approved records from a province to its uplink, which syncs them to the centre.
type Post struct {
	Province places.Province
	Pack     func() *schema.Pack
	From     Source
	Machines func() ([]overview.Machine, error)
	Envoy    *engine.Engine
	Now      func() time.Time
	// Contacts, unless nil, lets the centre count complete communes as the province's own overview does.
	Contacts func() (map[string]overview.Contact, error)
	// Erase, unless nil, has the text of withdrawn copies erased from the centre's history.
	Erase func(ctx context.Context, copies []crdt.RecordID) error

	mu      sync.Mutex        // held while the uplink's records are compared and saved
	checked memo.Mark[uint64] // the revision at which nothing was left to withdraw
}

// statement is the record in which a province tells the centre what its daily sums cover.
type statement struct {
	overview.Cover
	Unsent      int    `json:"unsent"`      // saves that haven't reached the province
	Single      bool   `json:"single"`      // each of those changes at most one record
	Definitions string `json:"definitions"` // a digest of the figures' definitions

	// counts has that digest, and then the IDs of the counts that the province sends. It is stored in a field of its
	// own, so that it travels only when it changes.
	counts string
}

// firstCounts are those that release 1.0.0 sends, which doesn't name them.
//
//go:embed counts-1.0.0.txt
var firstCounts string

// lacks returns the IDs of a pack's counts that the province doesn't send.
func (s statement) lacks(pack *schema.Pack) []string {
	named, current := strings.CutPrefix(s.counts, s.Definitions+" ")
	if !current { // A province that has gone back to 1.0.0 leaves the field as it was.
		named = firstCounts
	}
	sent := strings.Fields(named)
	return slices.DeleteFunc(figures.CountIDs(pack), func(id string) bool { return slices.Contains(sent, id) })
}

// SendFigures saves the daily sums that differ from those already sent, and then a statement of what they cover.
func (p *Post) SendFigures(ctx context.Context) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	said, err := p.statement()
	if err != nil {
		return err
	}
	changes, err := p.changedDays()
	if err != nil {
		return err
	}
	sent, err := statements(p.Envoy)
	if err != nil {
		return err
	}
	last := sent[p.Province.Code]
	age := time.Duration(said.AsOfMS-last.AsOfMS) * time.Millisecond
	if last.AsOfMS = said.AsOfMS; len(changes) == 0 && last == said && age.Abs() < Refresh/2 {
		return nil
	}
	b, err := json.Marshal(said)
	if err != nil {
		return err
	}
	values := map[string]any{"Tinh": p.Province.Name, "NoiDung": string(b)}
	if last.counts != said.counts {
		values["CacChiSo"] = said.counts
	}
	return p.save(ctx, append(changes, engine.Change{Collection: covers, Key: p.Province.Code, Values: values}))
}

func (p *Post) statement() (s statement, err error) {
	machines, err := p.Machines()
	if err != nil {
		return s, err
	}
	desk, err := overview.Open(p.From, p.Pack(), machines)
	if err != nil {
		return s, err
	}
	if p.Contacts != nil {
		if desk.Contacts, err = p.Contacts(); err != nil {
			return s, err
		}
	}
	s.Cover, s.Unsent, s.Single = desk.Cover()
	s.Definitions = figures.Definitions(p.Pack())
	s.counts = s.Definitions + " " + strings.Join(figures.CountIDs(p.Pack()), " ")
	return s, nil
}

// changedDays returns the changes for the days whose sums differ. Records are keyed by day, so that an uplink that
// replaces a lost one counts nothing twice.
func (p *Post) changedDays() (changes []engine.Change, err error) {
	days, err := p.From.Figures().DailySums()
	if err != nil {
		return nil, err
	}
	err = p.Envoy.Each(figures.Sums, func(values map[string]any) error {
		day := fields.Text("Ngay").Get(values)
		if slices.Equal(fields.List("So").Get(values), days[day]) {
			delete(days, day)
		} else if days[day] == nil {
			days[day] = nil // its records have gone, and so do its sums
		}
		return nil
	})
	for _, day := range slices.Sorted(maps.Keys(days)) {
		values := map[string]any{"Ngay": day, "So": nil}
		if days[day] != nil {
			values["So"] = days[day]
		}
		changes = append(changes, engine.Change{Collection: figures.Sums, Key: day, Values: values})
	}
	return changes, err
}

// save saves changes in their order, as many at once as an entry has room for.
func (p *Post) save(ctx context.Context, changes []engine.Change) error {
	for n := 32; len(changes) > 0; {
		n = min(n, len(changes))
		_, err := p.Envoy.Save(ctx, engine.Save{Officer: keeper, Class: crdt.ClassBulk, Keeper: keeper, Changes: changes[:n]})
		switch {
		case err == nil:
			changes = changes[n:]
		case node.CodeOf(err) == node.TooLarge && n > 1:
			n /= 2
		default:
			return err
		}
	}
	return nil
}

// statements returns the provinces' statements by code, skipping unreadable ones.
func statements(in overview.Records) (map[string]statement, error) {
	all := map[string]statement{}
	return all, in.EachPlaced(covers, func(r engine.Placed) error {
		s := statement{counts: fields.Text("CacChiSo").Get(r.Values)}
		if text := fields.Text("NoiDung").Get(r.Values); json.Unmarshal([]byte(text), &s) == nil {
			all[codeOf(r.Scope)] = s
		}
		return nil
	})
}

func codeOf(scope crdt.Scope) string { return strings.TrimPrefix(string(scope), "c/") }

// Provinces returns the provinces that have joined, each as a machine for the centre's overview. connected says which
// are connected, by code.
func Provinces(in overview.Records, pack *schema.Pack, connected map[string]bool, now time.Time) (all []overview.Machine, err error) {
	said, err := statements(in)
	own := figures.Definitions(pack)
	for _, code := range slices.Sorted(maps.Keys(connected)) {
		name := overview.CommuneName(code)
		m := overview.Machine{Name: name, Commune: code, Office: name}
		if s, ok := said[code]; ok {
			s.AsOfMS, s.Provinces, s.Differs = min(s.AsOfMS, now.UnixMilli()), 1, s.Definitions != own
			if s.Differs {
				m.Lacks = strings.Join(s.lacks(pack), " ")
			}
			if s.Joined < s.Heard { // An earlier release doesn't say how many have joined.
				s.Outdated = 1
			}
			m.Cover, m.HeardMS, m.Unsent, m.Single = &s.Cover, &s.AsOfMS, new(max(s.Unsent, 0)), s.Single
			m.Connected = connected[code] && now.Sub(time.UnixMilli(s.AsOfMS)) < 2*Refresh
		}
		all = append(all, m)
	}
	return all, err
}
