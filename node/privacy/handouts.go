package privacy

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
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
	err := s.each(ctx, s.cfg.OfficeScope, only(handouts.Entries), func(r record) {
		match := matches[rowOf(r)]
		for _, field := range []string{handouts.FieldResident, handouts.FieldDamage, handouts.FieldHousehold} {
			if r.text(field) != "" { // The first one gives the row its name.
				match = matches[r.text(field)]
				break
			}
		}
		if match != "" || found[r.ref()] || matches[r.text(handouts.FieldProxy)] != "" {
			sheets[s.sheetOf(r)] = true
		}
		if match != "" && !found[r.ref()] {
			hits = append(hits, hit{record: r, match: match})
		}
	})
	if err != nil || len(sheets) == 0 {
		return hits, err
	}
	err = s.each(ctx, s.cfg.OfficeScope, only(handouts.Sheets), func(r record) {
		if sheets[s.sheetOf(r)] {
			hits = append(hits, hit{record: r, match: matchMentioned})
		}
	})
	return hits, err
}

// sheetOf is the same for an entry and for the signed sheets that have its row.
func (s *Service) sheetOf(r record) string {
	return r.text(handouts.FieldHandout) + s.cfg.Pack().Successors.Hamlets.Successor(r.text(handouts.FieldHamlet))
}

var leftSheetQuestion = node.Text{
	VI: "Một người trong đợt cấp phát đã được xóa vĩnh viễn dữ liệu cá nhân, nhưng danh sách ký nhận này có thể vẫn " +
		"có tên người đó. Xóa danh sách thì mất cả chữ ký của những người khác.",
	EN: "A recipient's personal data were erased for good, but this signed sheet may still name her. " +
		"Erasing it takes the other people's signatures too.",
}

// leftSheets returns the signed sheets that have an erased entry's row, once for each order. The caller holds
// s.cache.mu.
func (s *Service) leftSheets() (missed []missedRecord, err error) {
	isOther := func(ref string) bool { return !strings.HasPrefix(ref, handouts.Entries+"/") }
	entries, err := s.readable(slices.DeleteFunc(slices.Sorted(maps.Keys(s.cache.erasedBy)), isOther))
	if err != nil || len(entries) == 0 {
		return nil, err
	}
	orders := map[string][]crdt.RecordID{}
	for _, r := range entries {
		sheet, order := s.sheetOf(r), s.cache.erasedBy[r.ref()]
		if r.text(handouts.FieldHandout) != "" && !slices.Contains(orders[sheet], order) {
			orders[sheet] = append(orders[sheet], order)
		}
	}
	key := fmt.Sprint(s.cfg.Unfiltered.Revision(handouts.Sheets), orders) // A tick has no sheet read again.
	sheets, err := s.cache.signed.Get(key, func() (found []record, err error) {
		err = s.each(context.Background(), s.cfg.OfficeScope, only(handouts.Sheets), func(r record) {
			if orders[s.sheetOf(r)] != nil {
				found = append(found, r)
			}
		})
		return found, err
	})
	for _, r := range sheets {
		left, failed := s.ifLeft(r.ref())
		if err = errors.Join(err, failed); left == nil {
			continue
		}
		for _, order := range orders[s.sheetOf(r)] {
			missed = append(missed, missedRecord{record: r, order: order})
		}
	}
	return missed, err
}
