package dispatch

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/changes"
)

// relayState holds the dispatches that need attention. The engine's change feed adds to them.
type relayState struct {
	position string                   // in the change feed
	open     map[crdt.RecordID]bool   // the dispatches to look at in the next pass
	unjoined map[crdt.RecordID]string // the addressees of the dispatches that wait for a commune to join
	erasures uint64                   // one more than the revision of the orders that were applied last

	savedPosition string
	savedAt       time.Time
}

// The bookmark is a local item with a position in the feed and the IDs of the dispatches that waited then, separated by
// spaces. A start goes on from there. An old or lost bookmark only costs more reading.
const (
	bookmarkKind, bookmarkName = "dispatch", "bookmark"
	bookmarkEvery              = 10 * time.Minute
	maxBookmarked              = 10_000 // so that it fits into one value of the store
)

func (s *Service) loadBookmark() error {
	saved, err := s.Unfiltered.Local(bookmarkKind, bookmarkName)
	if err != nil && node.CodeOf(err) != node.Damaged {
		return err
	}
	position, waiting, _ := strings.Cut(string(saved), " ")
	s.relay = relayState{position: position, open: map[crdt.RecordID]bool{}, unjoined: map[crdt.RecordID]string{}}
	for id := range strings.FieldsSeq(waiting) {
		s.relay.open[idIn(id)] = true
	}
	return nil
}

func (s *Service) saveBookmark() error {
	r := &s.relay
	isRecent := r.position == r.savedPosition || s.Now().Sub(r.savedAt).Abs() < bookmarkEvery
	if isRecent || len(r.open)+len(r.unjoined) > maxBookmarked {
		return nil
	}
	words := []string{r.position}
	for _, id := range slices.AppendSeq(slices.Collect(maps.Keys(r.open)), maps.Keys(r.unjoined)) {
		words = append(words, id.String())
	}
	r.savedPosition, r.savedAt = r.position, s.Now()
	return s.Unfiltered.StoreLocal(bookmarkKind, bookmarkName, []byte(strings.Join(words, " ")))
}

// findChanged opens the dispatches that have changed since the last pass, or whose documents have. It opens all of
// them if the feed doesn't reach back that far, as after a restore.
func (s *Service) findChanged(ctx context.Context) error {
	if s.relay.open == nil {
		if err := s.loadBookmark(); err != nil {
			return err
		}
	}
	query := changes.Query{Limit: engine.MaxPage, SkipListing: true}
	for _, name := range []string{dispatches.Name(), outgoing.Name(), incoming.Name()} {
		if c, known := s.Pack().Collection(name); known {
			query.Collections = append(query.Collections, c)
		}
	}
	for more := true; more; {
		query.Since = s.relay.position
		page, err := s.Unfiltered.Changes(ctx, query)
		if err == nil && page.Anew {
			err = s.Unfiltered.EachPlaced(dispatches.Name(), func(record engine.Placed) error {
				s.relay.open[record.ID] = true
				return nil
			})
		}
		for i := 0; err == nil && i < len(page.Changes); i++ {
			err = s.openAffected(ctx, page.Changes[i])
		}
		if err != nil {
			return err
		}
		s.relay.position, more = page.Position, page.More
	}
	return nil
}

// openAffected opens the dispatches that depend on a record.
func (s *Service) openAffected(ctx context.Context, change changes.Change) error {
	switch change.Collection.ID {
	case dispatches.Name():
		s.relay.open[change.ID] = true
		return nil
	case incoming.Name():
		record, err := s.Unfiltered.GetHeld(change.Collection, change.ID) // The feed has no values of a deleted one.
		if d, delivered := deliveryOf(record.Scope, record.Values); delivered {
			s.relay.open[d.source] = true
		}
		if node.CodeOf(err) == node.NotFound || node.CodeOf(err) == node.Damaged { // A repair is a change too.
			return nil
		}
		return err
	}
	query := engine.Query{
		Collection: dispatches.Name(), Limit: engine.MaxPage,
		Filters: []engine.Filter{{Field: dispatches.Document.Name(), Op: engine.Equal, Value: change.ID.String()}},
	}
	for {
		page, err := s.Unfiltered.Search(ctx, query)
		for _, dispatch := range page.Items {
			s.relay.open[dispatch.ID] = true
		}
		if query.Cursor = page.Next; err != nil || page.Next == "" {
			return err
		}
	}
}

// reopen opens the dispatches whose addressees have joined by now.
func (r *relayState) reopen(joined []places.Commune) {
	for id, to := range r.unjoined {
		if has(joined, to) {
			r.open[id] = true
			delete(r.unjoined, id)
		}
	}
}
