package roadmap

import (
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
)

// The collections that offices get.
const (
	Phases = "roadmap_phases"
	News   = "rollout_news"
)

const (
	eventsCollection = "rollout_events"
	keeper           = "roadmap"
)

// Records are a province's or an office's.
type Records interface {
	EachPlaced(collection string, f func(engine.Placed) error) error
}

func all(r Records, collection string) (records []engine.Placed, err error) {
	err = r.EachPlaced(collection, func(p engine.Placed) error {
		records = append(records, p)
		return nil
	})
	return records, err
}

func saveFor(by, commune string, changes ...engine.Change) engine.Save {
	return engine.Save{Officer: by, Keeper: keeper, Class: crdt.ClassRecords, Scope: crdt.Scope("c/" + commune), Changes: changes}
}

// orNil is a text as a field has it.
func orNil(s string) any {
	if s == "" {
		return nil
	}
	return s
}

func communeOf(p engine.Placed) string          { return strings.TrimPrefix(string(p.Scope), "c/") }
func text(p engine.Placed, name string) string  { s, _ := p.Values[name].(string); return s }
func number(p engine.Placed, name string) int64 { n, _ := p.Values[name].(int64); return n }
