package search

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
)

// indexTag rows say whose a record is and who may see it: a schema.Tag and 0.
const indexTag = 'g'

func tagKey(tag schema.Tag) []byte { return append(wordKey(string(tag)), 0) }

// tagged returns the sorted ids of the records that have any of the tags. It may leave out those that aren't among the
// search's candidates, so that a list of open work doesn't read all that an officer has ever held.
func (s *search) tagged(tags ...schema.Tag) (all []crdt.RecordID, err error) {
	for _, tag := range tags {
		rows := s.exact(indexTag, tagKey(tag))
		if err := s.current(rows.prefix); err != nil {
			return nil, err
		}
		ids, err := s.candidatesWith(rows)
		if err != nil {
			return nil, err
		}
		all = append(all, ids...)
	}
	return sorted(all), nil
}

// candidatesWith looks up a tag for each candidate, or returns all records with the tag if that is quicker.
func (s *search) candidatesWith(tag band) ([]crdt.RecordID, error) {
	if s.candidates == nil {
		return s.having(tag)
	}
	first := look(tag)
	if err := s.readOn(first, firstLook); err != nil || first.done {
		return first.ids, err
	}
	if !s.candidates.done {
		if err := s.readOn(s.candidates, manyRows); err != nil {
			return nil, err
		}
	}
	if !s.candidates.done {
		s.candidates = nil
		return s.having(tag)
	}
	if err := s.readOn(first, lookUp*len(s.candidates.ids)); err != nil || first.done {
		return first.ids, err
	}
	return s.withRow(s.candidates.ids, tag.prefix)
}

// candidatesIn returns the records in any of some unpacked bands, which are read when they are needed.
func candidatesIn(bands ...band) *found {
	f := &found{}
	for _, r := range bands {
		f.rows = append(f.rows, look(r).rows...)
	}
	return f
}

// queryCandidates returns the records that meet one condition of the query which old records seldom meet, or nil.
func (s *search) queryCandidates(within band) *found {
	switch {
	case len(s.q.IDs) > 0:
		return &found{ids: s.q.IDs, done: true}
	case s.q.Open || s.q.Overdue:
		return candidatesIn(s.band(indexOpen))
	case within.bounded():
		return candidatesIn(within)
	}
	return nil
}

// unseen returns the sorted ids of the restricted records that a viewer may not see. It is exact for the candidates.
func (s *search) unseen(v *schema.Viewer) ([]crdt.RecordID, error) {
	if v == nil || s.c.Secret == nil {
		return nil, nil
	}
	barred, err := s.tagged(v.Barred()...)
	if err != nil {
		return nil, err
	}
	linked, err := s.hiddenByLinks(v)
	if barred = sorted(append(barred, linked...)); err != nil || v.Cleared(s.c.Secret) {
		return barred, err
	}
	secret, err := s.tagged(schema.TagSecret)
	if err != nil || len(secret) == 0 {
		return barred, err
	}
	own, err := s.tagged(v.Named()...)
	return sorted(slices.Concat(barred, those(secret, own, false))), err
}

// setsFor returns the id sets and exclusions of search.sets, narrowed to the query's tags and what its viewer may see.
func (s *search) setsFor() (sets [][]crdt.RecordID, without []crdt.RecordID, err error) {
	if sets, without, err = s.sets(); err != nil {
		return nil, nil, err
	}
	if s.q.Tags != nil {
		ids, err := s.tagged(s.q.Tags...)
		if err != nil {
			return nil, nil, err
		}
		sets = append(sets, ids)
	}
	if tags, limited := s.q.Viewer.Within(s.c); limited {
		ids, err := s.tagged(tags...)
		if err != nil {
			return nil, nil, err
		}
		sets = append(sets, ids)
	}
	otherStatus, err := s.showingOtherStatus()
	if err != nil {
		return nil, nil, err
	}
	unseen, err := s.unseen(s.q.Viewer)
	return sets, sorted(slices.Concat(without, otherStatus, unseen)), err
}

// wanted returns a test for whether a record of a work queue has the query's tags and may be seen by its viewer.
func (s *search) wanted(w Work) (func(crdt.RecordID) bool, error) {
	s.candidates = candidatesIn(s.parts(w)...)
	unseen, err := s.unseen(w.Viewer)
	if err != nil {
		return nil, err
	}
	fieldTags, limited := w.Viewer.Within(s.c)
	inFields, err := s.tagged(fieldTags...)
	if err != nil {
		return nil, err
	}
	tagged, err := s.tagged(w.Tags...)
	return func(id crdt.RecordID) bool {
		return !holds(unseen, id) && (!limited || holds(inFields, id)) && (w.Tags == nil || holds(tagged, id))
	}, err
}
