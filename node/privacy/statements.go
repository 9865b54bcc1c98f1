package privacy

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/scores"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file finds a person in the work that officers have added to their score sheets. Those are the only restricted
// records that a request lists. It doesn't say whose sheet it is, and shows the words only to whoever may see them.

var statementLabel = node.Text{VI: "Việc tự khai", EN: "Added work"}

func (r record) isStatement() bool {
	return r.c.ID == scores.StepsCollection && scores.IsStatement(r.Values)
}

// personalFields returns the fields that an erasure removes from the record.
func (r record) personalFields() []*schema.Field {
	if f, ok := r.c.Field(scores.ContentField); ok && r.isStatement() {
		return []*schema.Field{f}
	}
	if f, ok := r.c.Field(erasures.BookReason); ok && r.isBookReason() {
		return []*schema.Field{f}
	}
	if f, ok := r.c.Field(reports.AnswerCells); ok && r.phrase != nil {
		return []*schema.Field{f}
	}
	if r.isHamletForm() {
		isKept := func(f *schema.Field) bool { return !slices.Contains(hamletforms.PersonalFields(), f.Name) }
		return slices.DeleteFunc(slices.Clone(r.c.Fields), isKept)
	}
	return r.c.PersonalFields()
}

// readStatement adds a statement's words to its record, or marks it as locked. It only reads this machine's store.
func (s *Service) readStatement(r record) (_ record, err error) {
	r.statement, err = scores.StatementText(context.Background(), s.cfg.Unfiltered, r.ID)
	if r.locked = errors.Is(err, engine.ErrLocked); r.locked {
		return r, nil
	}
	return r, err
}

// statements returns the office's statements that aren't erased.
func (s *Service) statements() (all []record, err error) {
	c, has := s.cfg.Pack().Collection(scores.StepsCollection)
	if !has {
		return nil, nil
	}
	err = s.cfg.Unfiltered.EachHeld(c, s.cfg.OfficeScope, func(held engine.Held) {
		if r := (record{Held: held, c: c}); r.isStatement() && !r.erased() {
			all = append(all, r)
		}
	})
	for i := 0; i < len(all) && err == nil; i++ {
		all[i], err = s.readStatement(all[i])
	}
	return all, err
}

// inStatements returns the statements that have a person's name or number.
func (s *Service) inStatements(clues []clue) (hits []hit, err error) {
	all, err := s.statements()
	for _, r := range all {
		h := hit{record: r}
		for _, line := range r.statement {
			h.note(clues, statementLabel, line)
		}
		if h.match != "" {
			hits = append(hits, h)
		}
	}
	return hits, err
}

// unsearched returns what a search for a person can't look into on this machine.
func (s *Service) unsearched(ctx context.Context) (notes []node.Text, err error) {
	all, err := s.statements()
	if slices.ContainsFunc(all, func(r record) bool { return r.locked }) {
		notes = append(notes, node.Text{
			VI: "Máy này không đọc được các phiếu đánh giá đã mã hóa. Hãy tìm thêm ở một máy được đánh dấu.",
			EN: "This machine can't read the encrypted score sheets. Search on a marked machine too.",
		})
	}
	unread, unreadErr := s.unreadDocuments(ctx)
	if unread > 0 {
		notes = append(notes, node.Textf(
			"Có %d văn bản đến mà máy này chưa đọc hết tệp, nên danh sách có thể còn thiếu.",
			"This machine hasn't read all files of the incoming documents, so the list may lack some. Documents: %d.",
			unread))
	}
	return notes, errors.Join(err, unreadErr)
}
