package privacy

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/office/people/duplicates"
)

// withMerged adds the records of everybody whom an officer has merged with a person. Her own records are the hits with
// the given match, and those that are added are at most as surely hers.
func (s *Service) withMerged(ctx context.Context, all *directory, hits []hit, hers string) ([]hit, error) {
	groups, err := s.cfg.Merges.Groups()
	if err != nil {
		return nil, err
	}
	done := map[duplicates.Ref]bool{}
	for {
		member, found := nextMember(groups, hits, hers, done)
		if !found {
			slices.SortStableFunc(hits, surerFirst)
			return hits, nil
		}
		done[member] = true
		more, err := s.recordsOfMember(ctx, all, member)
		if err != nil {
			return nil, err
		}
		for _, h := range more {
			if h.match == matchSame {
				h.match = hers
			}
			switch i := slices.IndexFunc(hits, func(known hit) bool { return known.ref() == h.ref() }); {
			case i < 0:
				hits = append(hits, h)
			case surerFirst(h, hits[i]) < 0:
				hits[i] = h
			}
		}
	}
}

// nextMember returns a record that was merged with one of the person's, and hasn't been followed yet.
func nextMember(
	groups *duplicates.Groups, hits []hit, hers string, done map[duplicates.Ref]bool,
) (duplicates.Ref, bool) {
	for _, h := range hits {
		for _, m := range groups.Members(duplicates.Ref{Collection: h.c.ID, ID: h.ID}) {
			if h.match == hers && h.isSubject() && !done[m.Ref] {
				return m.Ref, true
			}
		}
	}
	return duplicates.Ref{}, false
}

func (s *Service) recordsOfMember(ctx context.Context, all *directory, member duplicates.Ref) ([]hit, error) {
	r, err := s.get(member.String())
	if err != nil {
		return nil, err
	}
	fields := r.c.People()[0]
	hits, err := s.recordsOf(ctx, all, r.person(fields))
	if err != nil {
		return nil, err
	}
	hits = slices.DeleteFunc(hits, func(h hit) bool { return h.ref() == r.ref() })
	return s.withDocuments(ctx, r.person(fields), append(hits, hit{record: r, match: matchSame, as: fields}))
}
