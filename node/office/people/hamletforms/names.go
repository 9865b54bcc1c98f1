package hamletforms

import (
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// place is a hamlet, by its code in its commune's scope.
type place struct {
	scope  crdt.Scope
	hamlet string
}

// hamletNames reads the communes' own records, because a province's pack has no list of hamlets.
type hamletNames struct {
	mu     sync.Mutex // guards listed
	listed memo.Cache[uint64, map[place]string]
}

// of returns today's name of a hamlet, or of the one that it was merged into.
func (h *hamletNames) of(env part.Env, at place) (string, error) {
	pack := env.Pack()
	c, _ := pack.Collection(pack.CodeLists[schema.HamletList].Records)
	h.mu.Lock()
	defer h.mu.Unlock()
	names, err := h.listed.Get(env.Unfiltered.Revision(c.ID), func() (map[place]string, error) {
		names := map[place]string{}
		return names, env.Unfiltered.EachPlaced(c.ID, func(record engine.Placed) error {
			item := workflow.ItemOf(c, record.Values)
			names[place{record.Scope, item.Code}] = item.Label.VI
			return nil
		})
	})
	changes := pack.Successors.HamletsIn(downlink.CommuneOf(at.scope))
	code := changes.Successor(at.hamlet)
	name := changes.OwnName(code, code) // A hamlet's code is its first name.
	if listed := names[place{at.scope, code}]; listed != "" && name == code {
		name = listed
	}
	return name, err
}
