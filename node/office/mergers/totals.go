package mergers

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Reports add the numbers of merged hamlets to their successor's. This file asks whether those are in it already, since
// only the officer who has typed a number knows.

// hamletRow is a row of the register of hamlets.
type hamletRow struct {
	id     crdt.RecordID
	values map[string]any
}

// doubtfulTotals finds the successors with a typed number that is large enough to include those of the merged hamlets.
func (s *Service) doubtfulTotals(ctx context.Context) (all []findings.Finding, err error) {
	changed := s.cfg.Pack().Successors.Hamlets
	c, known := s.cfg.Pack().Collection("hamlets")
	if !known || changed.MergedCount() == 0 {
		return nil, nil
	}
	rows, merged := map[string]hamletRow{}, map[string][]hamletRow{}
	err = s.cfg.Unfiltered.EachRecord(c.ID, func(id crdt.RecordID, _ int64, values map[string]any) error {
		code := cmp.Or(fields.Text(c.CodeField).Get(values), fields.Text(c.TitleField).Get(values))
		if successor := changed.Successor(code); successor != code {
			merged[successor] = append(merged[successor], hamletRow{id, values})
		} else {
			rows[code] = hamletRow{id, values}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	for _, code := range slices.Sorted(maps.Keys(merged)) {
		for _, f := range c.Fields {
			number, old := fields.Number(f.Name), int64(0)
			for _, row := range merged[code] {
				old += number.Get(row.values)
			}
			successor := rows[code]
			if f.Type != schema.Integer || old <= 0 || number.Get(successor.values) < old {
				continue
			}
			if counted, err := s.isCounted(ctx, c, successor.id, f); err != nil {
				return nil, err
			} else if !counted {
				name := changed.Name(code, fields.Text(c.TitleField).Get(successor.values))
				all = append(all, s.askAboutTotal(c, f, name, old, append([]hamletRow{successor}, merged[code]...)))
			}
		}
	}
	return all, nil
}

// isCounted reports whether the program has counted a number from the residents, which it does for each part alone.
func (s *Service) isCounted(
	ctx context.Context, c *schema.Collection, id crdt.RecordID, f *schema.Field,
) (bool, error) {
	for cursor := ""; ; {
		history, err := s.cfg.Unfiltered.History(ctx, c.ID, id, cursor, 5)
		for _, save := range history.Saves {
			if slices.ContainsFunc(save.Wrote, func(w engine.Wrote) bool { return w.Field == f.Name && w.Stands }) {
				return save.Officer == engine.CopyAuthor, nil
			}
		}
		if cursor = history.Next; err != nil || cursor == "" {
			return false, err
		}
	}
}

// askAboutTotal takes the successor's row first. Either choice leaves the total there, and empties the other rows.
func (s *Service) askAboutTotal(
	c *schema.Collection, f *schema.Field, name string, old int64, rows []hamletRow,
) findings.Finding {
	typed := fields.Number(f.Name).Get(rows[0].values)
	found := findings.Finding{Kind: "hamlet_total", Question: node.Textf(
		"%[1]s của %[2]s đang ghi %[3]d. Số này đã gồm %[4]d của các thôn sáp nhập vào chưa? Báo cáo đang cộng cả hai.",
		"%[1]s of %[2]s: does %[3]d include the %[4]d of the hamlets that were merged into it? Reports add both.",
		f.Label, name, typed, old)}
	for _, row := range rows {
		found.Records = append(found.Records, findings.Record{Collection: c.ID, ID: row.id})
	}
	choice := func(id string, total int64, text node.Text) findings.Choice {
		return findings.Choice{ID: id, Text: text, Apply: func(ctx context.Context, caller route.Caller) error {
			save := engine.Save{Officer: caller.Officer.Name, Class: crdt.ClassRecords}
			for i, row := range rows {
				values := map[string]any{f.Name: nil}
				if i == 0 {
					values[f.Name] = total
				}
				save.Changes = append(save.Changes, engine.Change{Collection: c.ID, Record: &row.id, Values: values})
			}
			_, err := s.cfg.Unfiltered.Save(ctx, save)
			return err
		}}
	}
	found.Choices = []findings.Choice{
		choice("total", typed, node.Textf("Đã gồm: tổng là %d", "It does: the total is %d", typed)),
		choice("part", typed+old, node.Textf("Chưa gồm: tổng là %d", "It doesn't: the total is %d", typed+old)),
	}
	return found
}
