package engine

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

// holdsOwnSettings reports whether a collection has the few settings that this office's people enter.
func (e *Engine) holdsOwnSettings(collection string) bool {
	c, ok := e.cfg.Pack.Collection(collection)
	return ok && c.Place == schema.PlaceSettings && c.KeptBy == "" && e.cfg.Role != identity.RoleHub
}

type setting struct {
	id     crdt.RecordID
	log    crdt.LogID
	stamp  crdt.Stamp
	made   savetime.Time
	values map[string]any
}

// eachSetting is EachRecord for settings. The latest of them counts, so one from a clock that ran ahead is dated just
// before the next that its machine has made.
func (e *Engine) eachSetting(collection string, f func(crdt.RecordID, int64, map[string]any) error) error {
	var all []*setting
	err := e.eachShown(collection, func(r *crdt.Record, values map[string]any) error {
		w := creation(r)
		all = append(all, &setting{r.Ref.ID(), w.Dot.Log, w.Stamp, savetime.OfWrite(w), values})
		return nil
	})
	if slices.ContainsFunc(all, func(s *setting) bool { return s.made.Carried }) {
		dateInOrder(all)
	}
	for _, s := range all {
		if err == nil {
			err = f(s.id, s.made.MS, s.values)
		}
	}
	return err
}

// dateInOrder moves times back until they agree with the order of each log. A doubted time moves no other.
func dateInOrder(all []*setting) {
	newestFirst := func(a, b *setting) int { return cmp.Compare(b.stamp, a.stamp) }
	next := map[crdt.LogID]*setting{}
	for _, s := range slices.SortedFunc(slices.Values(all), newestFirst) {
		if later := next[s.log]; later != nil && later.stamp == s.stamp { // One save has made both.
			s.made.MS = later.made.MS
		} else if later != nil {
			s.made.MS = min(s.made.MS, later.made.MS-1)
		}
		if !s.made.Doubted {
			next[s.log] = s
		}
	}
}
