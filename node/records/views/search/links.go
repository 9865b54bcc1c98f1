package search

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// indexDisputed rows list the records that have views.Record.Disputed set.
const indexDisputed = 'h'

// MaybeRestricted returns the records that one of their own values restricts, and all deleted ones, because the index
// doesn't know which of those are restricted.
func (x *Index) MaybeRestricted(tx *store.Tx, registers []*schema.Collection) (hits []Hit, err error) {
	for _, c := range registers {
		s, err := x.search(tx, c)
		if err != nil {
			return nil, err
		}
		for _, rows := range s.maybeRestricted() {
			if hits, err = s.appendHits(hits, rows); err != nil {
				return nil, err
			}
		}
	}
	return hits, nil
}

func (s *search) maybeRestricted() []band {
	secret := s.exact(indexTag, tagKey(schema.TagSecret))
	return []band{secret, s.exact(indexDisputed), s.band(indexDeleted), s.band(byte(Edited))}
}

// Linking returns the records that aren't deleted, and name another one in a link.
func (x *Index) Linking(tx *store.Tx, link schema.Backlink, to crdt.RecordID) ([]Hit, error) {
	s, err := x.search(tx, link.Collection)
	if err != nil {
		return nil, err
	}
	return s.appendHits(nil, s.equalRows(link.Field, to.String()))
}

func (s *search) appendHits(hits []Hit, rows band) ([]Hit, error) {
	ids, err := s.having(rows)
	for _, id := range ids {
		hits = append(hits, Hit{s.c.ID, id})
	}
	return hits, err
}

// hiddenByLinks returns the records that Config.Hidden keeps from a viewer.
func (s *search) hiddenByLinks(v *schema.Viewer) ([]crdt.RecordID, error) {
	seesAll := v.Cleared(s.c.Secret) && len(v.Barred()) == 0 // as a supervisor at the province does
	if s.index.cfg.Hidden == nil || seesAll {
		return nil, nil
	}
	return s.index.cfg.Hidden(s.tx, s.c, v)
}
