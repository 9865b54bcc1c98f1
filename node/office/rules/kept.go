package rules

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// Rules pile up with the years, and no index tells which of them still matter. So this file keeps the little that is
// needed of each, and reads a record again only when it has changed.

// tableOf returns what reduce keeps of the records in some collections.
func tableOf[T any](
	b *Book, key string, collections []string, reduce func(collection string, p engine.Placed) (T, bool),
) (map[crdt.RecordID]T, error) {
	read := func(only []crdt.RecordID, add func(crdt.RecordID, T)) error {
		var records fields.Records = b.Engine
		if only != nil {
			records = fields.Candidates{Of: b.Engine, Subsets: []subset.Subset{subset.Named{IDs: only}}}
		}
		for _, collection := range collections {
			err := records.EachPlaced(collection, func(p engine.Placed) error {
				if value, wanted := reduce(collection, p); wanted && !p.Forged {
					add(p.ID, value)
				}
				return nil
			})
			if err != nil {
				return err
			}
		}
		return nil
	}
	return derived.Table(derived.Of(b.Engine), key, collections, read)
}

// version is what [Versions] keeps of a [Word].
type version[T any] struct {
	Said   string
	Rank   int // among those of one day: 1 for an office's own, and otherwise 0
	MadeMS int64
	Value  T
}

// Versions is like [Words], but returns what reduce makes of each, and reads only the settings that have changed since
// the last call. All callers for a collection must pass the same function, and nobody may change its results.
func Versions[T any](records Records, pack *schema.Pack, collection string, reduce func(Word) T) ([]T, error) {
	cache := derived.Of(records)
	if cache == nil { // Such records, as those of a preview, need not have IDs.
		words, err := Words(records, pack, collection)
		values := make([]T, len(words))
		for i, w := range words {
			values[i] = reduce(w)
		}
		return values, err
	}
	versionOf := func(w Word) version[T] {
		v := version[T]{Said: w.said, MadeMS: w.madeMS, Value: reduce(w)}
		if !w.Province && w.Record != (crdt.RecordID{}) {
			v.Rank = 1
		}
		return v
	}
	read := func(only []crdt.RecordID, add func(crdt.RecordID, version[T])) error {
		rules, own := rulesOf(collection), []subset.Subset(nil)
		if only != nil {
			own = []subset.Subset{subset.Named{IDs: only}}
			rules = own
		}
		words, err := wordsAmong(records, pack, collection, rules, own)
		for _, w := range words {
			if !w.isWithdrawn() && w.Record != (crdt.RecordID{}) {
				add(w.Record, versionOf(w))
			}
		}
		return err
	}
	table, err := derived.Table(cache, "versions of "+collection, []string{Collection, collection}, read)
	if err != nil {
		return nil, err
	}
	var all []version[T]
	for _, w := range defaultWords(pack, collection) {
		all = append(all, versionOf(w))
	}
	for _, id := range derived.InOrder(table) {
		all = append(all, table[id])
	}
	slices.SortStableFunc(all, func(a, b version[T]) int {
		return cmp.Or(cmp.Compare(a.Said, b.Said), a.Rank-b.Rank, cmp.Compare(a.MadeMS, b.MadeMS))
	})
	values := make([]T, len(all))
	for i, v := range all {
		values[i] = v.Value
	}
	return values, nil
}
