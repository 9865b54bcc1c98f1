package numbering

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/constraints/claims"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// documents returns at least the office's documents in some subsets of a register, in the order of their ids.
func (s *Service) documents(c *schema.Collection, subsets ...subset.Subset) (all []document, err error) {
	ids, err := s.cfg.Unfiltered.Candidates(c, subsets...)
	if err != nil {
		return nil, fmt.Errorf("look up the numbers of %s: %w", c.ID, err)
	}
	for _, id := range ids {
		held, err := s.cfg.Unfiltered.GetHeld(c, id)
		if err != nil && node.CodeOf(err) != node.NotFound {
			return nil, fmt.Errorf("read a number of %s: %w", c.ID, err)
		}
		if err == nil && held.Scope == s.cfg.Scope {
			all = append(all, documentOf(c, held))
		}
	}
	return all, nil
}

// claimants returns the documents that have one of some claims, including the deleted ones.
func (s *Service) claimants(c *schema.Collection, wanted ...claims.Claim) ([]document, error) {
	var subsets []subset.Subset
	for _, claim := range wanted {
		subsets = append(subsets, subset.Claiming(claim))
	}
	found, err := s.documents(c, subsets...)
	isWanted := func(claim claims.Claim) bool { return slices.Contains(wanted, claim) }
	return slices.DeleteFunc(found, func(d document) bool { return !slices.ContainsFunc(d.claims, isWanted) }), err
}

// queue returns the documents that wait for a number, the longest wait first.
func (s *Service) queue(c *schema.Collection) ([]document, error) {
	found, err := s.documents(c, subset.Dated{Field: c.Numbering.Asked, FromMS: math.MinInt64, ToMS: math.MaxInt64})
	slices.SortStableFunc(found, func(a, b document) int { return cmp.Compare(a.askedMS, b.askedMS) })
	return slices.DeleteFunc(found, func(d document) bool { return d.askedMS == 0 }), err
}

// duplicates returns the groups of documents that share a number, unless all of a group are deleted.
func (s *Service) duplicates(c *schema.Collection) (groups []DuplicateNumber, err error) {
	found, err := s.documents(c, subset.Contested{})
	slices.SortStableFunc(found, func(a, b document) int { return cmp.Compare(a.number, b.number) })
	byClaim := map[claims.Claim][]NumberedDocument{}
	for _, d := range found {
		for _, claim := range d.claims {
			if claim.Year == d.year { // In a wrong year the number stays used, but no reader finds the document there.
				byClaim[claim] = append(byClaim[claim], NumberedDocument{d.id.String(), d.number, d.deleted})
			}
		}
	}
	reported := map[string]bool{} // Two documents may share both the printed number and the place.
	for _, claim := range slices.SortedFunc(maps.Keys(byClaim), func(a, b claims.Claim) int {
		return cmp.Or(cmp.Compare(a.Year, b.Year), cmp.Compare(a.What, b.What))
	}) {
		group, members := byClaim[claim], fmt.Sprint(byClaim[claim])
		inForce := slices.ContainsFunc(group, func(d NumberedDocument) bool { return !d.Deleted })
		if len(group) > 1 && inForce && !reported[members] {
			groups, reported[members] = append(groups, DuplicateNumber{c.ID, claim.Year, group}), true
		}
	}
	return groups, err
}
