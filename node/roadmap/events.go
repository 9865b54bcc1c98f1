package roadmap

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/rules"
	"github.com/vungxa/vungxa/node/waves"
)

// rollout is one with what it carries, if that is a rule.
type rollout struct {
	*waves.Rollout
	letter rules.Letter
}

// rollouts returns copies of all, the newest first. The caller holds p.busy.
func (p *Province) rollouts() (list []*rollout, err error) {
	if revision := p.Engine.Revision(eventsCollection); p.read == nil || revision != p.revision {
		if p.read, err = p.readRollouts(); err != nil {
			return nil, err
		}
		p.revision = revision
	}
	for _, r := range p.read {
		list = append(list, &rollout{r.Clone(), r.letter})
	}
	return list, nil
}

func (p *Province) readRollouts() ([]*rollout, error) {
	records, err := all(p.Engine, eventsCollection)
	if err != nil {
		return nil, err
	}
	slices.SortFunc(records, func(a, b engine.Placed) int {
		return cmp.Or(cmp.Compare(number(a, "So"), number(b, "So")), cmp.Compare(a.MadeMS, b.MadeMS))
	})
	list, byID := []*rollout{}, map[string]*rollout{}
	for _, record := range records {
		if record.Scope != p.Scope {
			continue
		}
		id := text(record, "Dot")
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
	for line := range strings.Lines(text(record, "Viec")) {
		var e waves.RolloutEvent
		if err := json.Unmarshal([]byte(line), &e); err != nil {
			return err
		}
		r.Apply(e)
	}
	if letter := text(record, "QuyDinh"); letter != "" {
		r.letter.Content = text(record, "NoiDung")
		return json.Unmarshal([]byte(letter), &r.letter)
	}
	return nil
}

// note commits events, and applies them.
func (p *Province) note(ctx context.Context, r *rollout, events ...waves.RolloutEvent) error {
	for some := range slices.Chunk(events, eventsInSave) {
		changes, err := r.records(some)
		if err != nil {
			return err
		}
		// The class gives these a log of their own: the server's other saves in its scope aren't
		// composed for raft, and would take the same place.
		if err := p.save(ctx, engine.Save{Officer: cmp.Or(some[0].By, keeper), Keeper: keeper, Class: crdt.ClassBulk, Scope: p.Scope, Changes: changes}); err != nil {
			return err
		}
		r.Apply(some...)
	}
	return nil
}

// eventsInSave has room for the plan of the largest province, which has to be written whole.
const eventsInSave = 180

// recordBytes is how much of them a record takes.
const recordBytes = 8000

// records packs events into as few records as hold them, a line of JSON for each.
func (r *rollout) records(events []waves.RolloutEvent) (changes []engine.Change, err error) {
	var values map[string]any
	for i, e := range events {
		line, err := json.Marshal(e)
		if err != nil {
			return nil, err
		}
		if lines, begun := values["Viec"].(string); begun && len(lines)+len(line) < recordBytes {
			values["Viec"] = lines + "\n" + string(line)
		} else {
			values = map[string]any{"Dot": r.ID, "So": int64(r.Events + i), "Viec": string(line)}
			changes = append(changes, engine.Change{Collection: eventsCollection, Values: values})
		}
		if e.Kind == Rule {
			letter, err := json.Marshal(r.letter)
			if err != nil {
				return nil, err
			}
			values["QuyDinh"], values["NoiDung"] = string(letter), r.letter.Content
		}
	}
	return changes, nil
}
