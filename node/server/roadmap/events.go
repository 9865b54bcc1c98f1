package roadmap

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/server/roadmap/waves"
)

// rollout is a waves.Rollout with its rule, if it carries one.
type rollout struct {
	*waves.Rollout
	letter rules.Letter
}

// rollouts returns copies of all rollouts, the newest first. The caller holds p.busy.
func (p *Province) rollouts() (list []*rollout, err error) {
	all, err := p.read.Get(p.Engine.Revision(eventsCollection), p.readRollouts)
	if err != nil {
		return nil, err
	}
	for _, r := range all {
		list = append(list, &rollout{r.Clone(), r.letter})
	}
	return list, nil
}

func (p *Province) readRollouts() ([]*rollout, error) {
	records, err := eventRecords.List(p.Engine)
	if err != nil {
		return nil, err
	}
	slices.SortFunc(records, func(a, b engine.Placed) int {
		first := eventRecords.First
		return cmp.Or(cmp.Compare(first.Get(a.Values), first.Get(b.Values)), cmp.Compare(a.Stamp, b.Stamp))
	})
	list, byID := []*rollout{}, map[string]*rollout{}
	for _, record := range records {
		if record.Scope != p.Scope {
			continue
		}
		id := eventRecords.Rollout.Get(record.Values)
		if byID[id] == nil {
			byID[id] = &rollout{Rollout: &waves.Rollout{ID: id}}
			list = append(list, byID[id])
		}
		if err := byID[id].take(record); err != nil {
			return nil, fmt.Errorf("read an event of the rollout %s: %w", id, err)
		}
	}
	slices.Reverse(list)
	return slices.DeleteFunc(list, func(r *rollout) bool { return p.cargo(r.Kind) == nil }), nil // those wait for a newer program
}

func (r *rollout) take(record engine.Placed) error {
	for line := range strings.Lines(eventRecords.Events.Get(record.Values)) {
		var e waves.RolloutEvent
		if err := json.Unmarshal([]byte(line), &e); err != nil {
			return err
		}
		r.Apply(e)
	}
	if letter := eventRecords.Letter.Get(record.Values); letter != "" {
		r.letter.Content = eventRecords.Content.Get(record.Values)
		return json.Unmarshal([]byte(letter), &r.letter)
	}
	return nil
}

// note stores events in a rollout's history, and applies them to r.
func (p *Province) note(ctx context.Context, r *rollout, events ...waves.RolloutEvent) error {
	for some := range slices.Chunk(events, eventsInSave) {
		changes, err := r.records(some)
		if err != nil {
			return err
		}
		out := downlink.NewOutbox(eventRecords, cmp.Or(some[0].By, keeper))
		// The class gives these a log of their own. The server's other saves in its scope aren't composed for Raft,
		// and would take the same place.
		out.Class = crdt.ClassBulk
		out.Add(p.Scope, changes...)
		if err := out.Send(ctx, p.SaveIn); err != nil {
			return err
		}
		r.Apply(some...)
	}
	return nil
}

// eventsInSave has room for the plan of the largest province, which has to be written whole.
const eventsInSave = 180

// recordBytes is the maximum size of the events in one record.
const recordBytes = 8000

// records packs events into as few records as hold them, a line of JSON for each.
func (r *rollout) records(events []waves.RolloutEvent) (changes []engine.Change, err error) {
	f := eventRecords
	var last map[string]any // the values of the record that is being filled
	for i, e := range events {
		line, err := json.Marshal(e)
		if err != nil {
			return nil, err
		}
		if lines := f.Events.Get(last); last != nil && len(lines)+len(line) < recordBytes {
			maps.Copy(last, fields.Values(f.Events.Set(lines+"\n"+string(line))))
		} else {
			record := f.Create(f.Rollout.Set(r.ID), f.First.Set(int64(r.Events+i)), f.Events.Set(string(line)))
			changes, last = append(changes, record), record.Values
		}
		if e.Kind == Rule {
			letter, err := json.Marshal(r.letter)
			if err != nil {
				return nil, err
			}
			maps.Copy(last, fields.Values(f.Letter.Set(string(letter)), f.Content.Set(r.letter.Content)))
		}
	}
	return changes, nil
}
