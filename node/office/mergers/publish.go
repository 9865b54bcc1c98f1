package mergers

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// period is a range of days in which a commune has one successor and one name. The last one has no end.
type period struct{ from, until, successor, name string }

func (p period) values() []fields.Value {
	return []fields.Value{
		periods.From.Set(p.from), periods.Until.Set(p.until),
		periods.Successor.Set(p.successor), periods.Name.Set(p.name),
	}
}

// periodsOf returns the periods of each commune that the changes affect, beginning with its first change.
func periodsOf(changes []succession.Change) map[string][]period {
	var days, communes []string
	for _, change := range changes {
		days, communes = append(days, change.From), append(append(communes, change.Into), change.Merged...)
	}
	slices.Sort(days)
	slices.Sort(communes)
	communes = slices.Compact(communes)
	all := map[string][]period{}
	for _, day := range slices.Compact(days) {
		m := succession.On(day, changes, overview.CommuneName)
		for _, code := range communes {
			last := &period{successor: code, name: overview.CommuneName(code)}
			next := period{from: day, successor: m.Successor(code), name: m.Name(code, last.name)}
			if n := len(all[code]); n > 0 {
				last = &all[code][n-1]
			}
			if next.successor != last.successor || next.name != last.name {
				last.until = dayBefore(day)
				all[code] = append(all[code], next)
			}
		}
	}
	return all
}

func dayBefore(day string) string {
	parsed, _ := time.Parse(time.DateOnly, day) // The pack has checked it.
	return parsed.AddDate(0, 0, -1).Format(time.DateOnly)
}

// Publish brings the periods in the communes' scopes up to date with the province's decisions. It writes only what
// differs, so running it again finishes an interrupted attempt.
func (s *Service) Publish(ctx context.Context) error {
	s.publishing.Lock()
	defer s.publishing.Unlock()
	decisions, err := communeChanges.read(s.cfg.Unfiltered)
	if err != nil {
		return err
	}
	published, err := periods.List(s.cfg.Unfiltered)
	if err != nil {
		return err
	}
	unused := map[crdt.RecordID]engine.Placed{}
	for _, record := range published {
		unused[record.ID] = record
	}
	writes := map[crdt.Scope][]engine.Change{}
	for code, wanted := range periodsOf(communeChanges.standing(decisions)) {
		scope := downlink.ScopeOf(code)
		for _, p := range wanted {
			id := periods.IDOf(scope, p.from)
			if slices.ContainsFunc(p.values(), func(v fields.Value) bool { return !v.In(unused[id].Values) }) {
				writes[scope] = append(writes[scope], periods.Put(p.from, p.values()...))
			}
			delete(unused, id)
		}
	}
	for _, record := range unused {
		if periods.From.Has(record.Values) {
			writes[record.Scope] = append(writes[record.Scope], periods.Update(record.ID, period{}.values()...))
		}
	}
	out := downlink.NewOutbox(periods, keeper)
	for _, scope := range slices.Sorted(maps.Keys(writes)) {
		out.Add(scope, writes[scope]...)
	}
	if out.Empty() {
		return nil
	}
	return out.Send(ctx, s.cfg.Province.SaveIn)
}
