package figures

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store"
)

// Among returns those of some records, given by collection, that any of the figures counts. It reads no others.
func (f *Figures) Among(q Query, records map[string][]crdt.RecordID, ids ...string) (in []crdt.RecordID, err error) {
	counts := map[string][]*schema.Figure{}
	for _, id := range ids {
		figure, err := f.Find(id)
		if err != nil {
			return nil, err
		}
		for _, count := range figure.Counts() {
			counts[count.Counted.ID] = append(counts[count.Counted.ID], count)
		}
	}
	clock, err := f.Clock()
	if err != nil || q.Range.From > clock.Today() {
		return nil, err
	}
	err = f.of.Store.View(func(tx *store.Tx) error {
		for collection, counts := range counts {
			for _, id := range records[collection] {
				hit, err := f.hit(tx, q, clock, counts[0], id)
				if err != nil {
					return err
				}
				if hit.Record == nil {
					continue
				}
				adds := func(count *schema.Figure) bool { return q.hitOf(hit.Record, hit.row, count, clock).Amount != 0 }
				if slices.ContainsFunc(counts, adds) {
					in = append(in, id)
				}
			}
		}
		return nil
	})
	return in, err
}
