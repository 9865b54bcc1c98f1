package privacy

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/people/handouts"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// withHandouts adds the entries of hand-outs that refer to a person's records, and the signed sheets that she is on.
// Those name her neighbours too, so somebody has to choose them.
func (s *Service) withHandouts(ctx context.Context, hits []hit) ([]hit, error) {
	matches, found := map[string]string{}, map[string]bool{}
	rowOf := func(r record) string { return r.text(handouts.FieldHandout) + r.text(handouts.FieldRow) }
	for _, h := range hits {
		found[h.ref()] = true
		named := []string{households.Residents, households.Households, damages.Collection}
		if h.isSubject() && !h.former && slices.Contains(named, h.c.ID) {
			matches[h.ID.String()] = h.match
		} else if h.isSubject() && h.c.ID == handouts.Entries && handouts.NamesItsRecipient(h.Values) {
			matches[rowOf(h.record)] = h.match
		}
	}
	sheets := map[string]bool{}
	sheetOf := func(r record) string {
		return r.text(handouts.FieldHandout) + s.cfg.Pack().Successors.Hamlets.Successor(r.text(handouts.FieldHamlet))
	}
	err := s.each(ctx, s.cfg.OfficeScope, only(handouts.Entries), func(r record) {
		match := matches[rowOf(r)]
		for _, field := range []string{handouts.FieldResident, handouts.FieldDamage, handouts.FieldHousehold} {
			if r.text(field) != "" { // The first one gives the row its name.
				match = matches[r.text(field)]
				break
			}
		}
		if match != "" || found[r.ref()] || matches[r.text(handouts.FieldProxy)] != "" {
			sheets[sheetOf(r)] = true
		}
		if match != "" && !found[r.ref()] {
			hits = append(hits, hit{record: r, match: match})
		}
	})
	if err != nil || len(sheets) == 0 {
		return hits, err
	}
	err = s.each(ctx, s.cfg.OfficeScope, only(handouts.Sheets), func(r record) {
		if sheets[sheetOf(r)] {
			hits = append(hits, hit{record: r, match: matchMentioned})
		}
	})
	return hits, err
}
