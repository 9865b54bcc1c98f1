package numbering

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/constraints/claims"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Give numbers the documents that wait in the series which this machine holds, in the order in which they asked. It
// also gives up the series that were taken from it.
func (s *Service) Give(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.registers()) == 0 {
		return nil
	}
	if err := s.release(ctx); err != nil {
		return err
	}
	all, err := s.allSeries()
	today := s.today()
	for _, sr := range all {
		if err == nil && s.stateOf(sr, today) == Ready {
			err = s.giveIn(ctx, all, sr)
		}
	}
	return err
}

func (s *Service) giveIn(ctx context.Context, all []series, sr series) error {
	c := sr.register
	queue, err := s.queue(c)
	if err != nil || len(queue) == 0 {
		return err
	}
	counts, err := s.counts()
	if err != nil {
		return err
	}
	for _, d := range queue {
		if seriesOf(all, c, d.kind) != sr.id {
			continue
		}
		// A number can't be taken back, so it waits until a person has decided what becomes of the document.
		v, unread := s.cfg.Unfiltered.Get(ctx, c.ID, d.id)
		if unread != nil || len(v.Disputes) > 0 {
			err = errors.Join(err, unread)
			continue
		}
		today, dated := s.dayFor(sr, v)
		year, known := yearFor(sr, d, counts, today)
		if !dated || !known {
			continue
		}
		values := map[string]any{c.Numbering.Asked: nil}
		if c.Numbering.Waits != "" {
			values[c.StatusField] = c.Numbering.Then
		}
		changes := []engine.Change{{Collection: c.ID, Record: &d.id, Seen: d.version, Values: values}}
		run := sr.run(year)
		next, unread := s.freeNumber(sr, year, d.symbol, counts[run].last()+1)
		if unread != nil {
			return errors.Join(err, unread)
		}
		if d.number == "" {
			values[c.Numbering.Number], values[c.Numbering.Series] = s.format(next, d.symbol), run
			if c.Numbering.Waits != "" {
				values[c.Numbering.Date] = today
			}
			changes = append(changes, countChange(run, map[string]any{fieldGiven: next}),
				sr.change(map[string]any{fieldDay: today}))
		}
		// A document that can't be saved mustn't hold up those behind it.
		failed := s.save(ctx, program, changes...)
		if err = errors.Join(err, failed); failed == nil && d.number == "" {
			counts[run] = count{given: next, confirmation: counts[run].confirmation}
		}
	}
	return err
}

// freeNumber returns the first number from next on that no document has. One may have been typed, or given before the
// last number was corrected.
func (s *Service) freeNumber(sr series, year, symbol string, next int64) (int64, error) {
	for ; ; next++ {
		printed := claims.Printed(year, s.format(next, symbol))
		if taken, err := s.claimants(sr.register, printed, claims.Place(sr.run(year), next)); len(taken) == 0 {
			return next, err
		}
	}
}

// yearFor returns the year in which a document is numbered, and whether this machine knows that year's last number. An
// outgoing document is dated as it is numbered. An incoming one belongs to the year of its arrival, even if it reaches
// the holder in January. It has to wait if that year hasn't begun, or if the holder was appointed or restored since it
// ended, and so may lack its last numbers.
func yearFor(sr series, d document, counts map[string]count, today string) (year string, known bool) {
	if sr.register.Numbering.Waits != "" || d.year == yearOf(today) {
		return yearOf(today), true
	}
	return d.year, d.year < yearOf(today) && counts[sr.run(d.year)].confirmation == sr.confirmed
}

// Renumber gives a document the typed number, or with "" lets it wait for the next one of its series. That is for a
// document without a number, one that shares its number, and one whose number was typed. The old number stays used.
func (s *Service) Renumber(ctx context.Context, officer string, v *engine.View, seen, typed string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, ok := s.cfg.Pack().Collection(v.Collection)
	if !ok || c.Numbering == nil {
		return node.Errorf(node.NotFound, "Sổ này không có số liên tục.", "this register has no consecutive numbers")
	}
	duplicates, err := s.duplicates(c)
	if err != nil {
		return err
	}
	d := documentOf(c, engine.Held{ID: v.ID, MadeMS: v.CreatedMS, Values: v.Values})
	shared := slices.ContainsFunc(duplicates, func(group DuplicateNumber) bool {
		return slices.ContainsFunc(group.Documents, func(o NumberedDocument) bool { return o.ID == d.id.String() })
	})
	switch {
	case seen != v.Version:
		return node.Errorf(node.Conflict, "Văn bản vừa thay đổi. Hãy xem lại rồi thử lại.",
			"the document has just changed; look at it, and try again")
	case d.number == "" && c.Numbering.Waits != "":
		return node.Errorf(node.Conflict, "Văn bản đi chỉ có số khi được ban hành.", "it gets its number when it is issued")
	case d.number != "" && d.run != "" && !shared:
		return node.Errorf(node.Conflict, "Số này đã cấp và không trùng với văn bản nào, nên không đổi được.",
			"this number was given and no other document has it, so it can't be changed")
	}
	values, err := s.renumbering(c, v, d, typed)
	if err != nil {
		return err
	}
	return s.save(ctx, officer, engine.Change{Collection: c.ID, Record: &v.ID, Seen: v.Version, Values: values})
}

// renumbering returns the values that Renumber saves.
func (s *Service) renumbering(c *schema.Collection, v *engine.View, d document, typed string) (map[string]any, error) {
	n := c.Numbering
	field, _ := c.Field(n.Number)
	number, fault := field.Parse(typed)
	typed, _ = number.(string)
	values := map[string]any{n.Number: number, n.Series: nil, n.Asked: nil}
	isOther := func(other document) bool { return other.id != d.id }
	holders, err := s.claimants(c, claims.Printed(d.year, typed))
	switch {
	case err != nil:
		return nil, err
	case fault != nil || typed != "" && !schema.BeginsWithNumber(typed):
		return nil, node.Errorf(node.Invalid, "Hãy ghi số trước, ví dụ 125a, rồi mới đến ký hiệu.",
			"begin with the number, such as 125a, and put any symbol after it")
	case typed != "" && slices.ContainsFunc(holders, isOther):
		return nil, node.Errorf(node.Conflict, "Một văn bản khác của năm đó đã mang số này.",
			"another document of that year has this number")
	case typed != "" && claims.Printed(d.year, typed) == claims.Printed(d.year, d.number):
		return nil, node.Errorf(node.Invalid, "Văn bản đang mang chính số này.", "the document has this very number")
	case typed != "":
		return values, nil
	case n.Waits != "" && v.Values[c.StatusField] != n.Then:
		return nil, node.Errorf(node.Conflict, "Văn bản này không còn hiệu lực để cấp số mới. Hãy tự ghi số, ví dụ 125a.",
			"this document isn't in force, so it gets no new number; type one, such as 125a")
	case n.Waits != "":
		values[c.StatusField] = n.Waits
	}
	values[n.Asked] = s.cfg.Now().UnixMilli()
	return values, nil
}
