package workflow

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/constraints/corrections"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file decides who may put off the deadline by which work is judged.

// storedFirst returns the first deadline as it is written down, which it is also while the clock stands still.
func storedFirst(c *schema.Collection, values map[string]any) *int64 {
	return cmp.Or(c.Moment(c.FirstDueField(), values), c.Moment(c.KPI.Due, values))
}

// isLater reports whether a deadline gives more time than another. Having none gives the most.
func isLater(next, was *int64) bool { return was != nil && (next == nil || *next > *was) }

// judgesDeadline reports whether the save is about a stored record's present term, in a register that keeps its first
// deadline. Reopening work begins another term, and so does registering a document that another office has sent.
func (s *saving) judgesDeadline() bool {
	if s.id == nil || s.c.KPI == nil || s.c.FirstDueField() == "" {
		return false
	}
	_, reopened := s.c.ReopeningFields()
	return !s.changes(reopened) && (s.c.Numbering == nil || !s.changes(s.c.Numbering.Entered))
}

func (s *saving) wasLate() bool { return facts.Now(s.c, s.before, s.Desk.Now().UnixMilli()).Late }

// guardFirst leaves it to a leader, who gives a reason, to put off a first deadline by hand. Where the later date only
// follows from another officer's correction, her save succeeds and the work keeps its first deadline.
func (s *saving) guardFirst(ctx context.Context) error {
	if !s.judgesDeadline() || s.Relays {
		return nil
	}
	field, err := s.overstatesWait(ctx)
	if err == nil && field == "" {
		field, err = s.putsOffFirst()
	}
	if err != nil || field == "" {
		return err
	}
	if free, err := s.anybodyMayPutOff(ctx); free || err != nil {
		return err
	}
	switch {
	case s.decides():
		return s.requireReason()
	case s.timed() && field == s.c.KPI.Due:
		s.said[s.w.First] = s.before[field]
		return s.noteExtension(ctx)
	case field == s.c.KPI.Waits || field == s.c.KPI.Complete:
		return refuse(field, "ngày này làm lùi hạn ban đầu, nên chỉ lãnh đạo mới ghi được",
			"this date puts off the first deadline, so only a leader can enter it")
	}
	return refuse(field, "qua ngày tiếp nhận, chỉ lãnh đạo mới lùi được hạn ban đầu; nếu cần thêm thời gian, hãy xin gia hạn",
		"after the day of receipt only a leader can put off the first deadline; if you need more time, ask for an extension")
}

// putsOffFirst returns the field through which the save puts off the first deadline, or "". What a wait for papers adds
// doesn't count, unless the wait is dated back to before a deadline that was missed.
func (s *saving) putsOffFirst() (string, error) {
	dates, first, after := s.c.KPI, s.c.FirstDueField(), s.after()
	pausesOrResumes := s.changes(s.c.StatusField) && s.c.Waiting(s.before) != s.c.Waiting(after)
	switch {
	case s.changes(dates.Waits) && s.wasLate() && isLater(s.c.FirstDeadline(after), s.c.FirstDeadline(s.before)):
		return dates.Waits, nil
	case s.byMove:
		return "", nil
	}
	was := s.before
	if pausesOrResumes {
		var err error
		if was, err = s.afterWaitAlone(); err != nil {
			return "", err
		}
	}
	if isLater(storedFirst(s.c, after), storedFirst(s.c, was)) {
		if s.changes(first) {
			return first, nil
		}
		return dates.Due, nil
	}
	for _, name := range []string{dates.Waits, dates.Complete} {
		if !pausesOrResumes && s.changes(name) &&
			isLater(s.c.FirstDeadline(withValue(s.before, name, after[name])), s.c.FirstDeadline(s.before)) {
			return name, nil
		}
	}
	return "", nil
}

// afterWaitAlone returns the record as it would stand if the save only began or ended its wait for papers.
func (s *saving) afterWaitAlone() (map[string]any, error) {
	said := map[string]any{}
	for _, name := range []string{s.c.StatusField, s.c.KPI.Waits, s.c.KPI.Complete} {
		if s.changes(name) {
			said[name] = s.said[name]
		}
	}
	followed, err := s.Desk.Follow(s.c, s.before, said)
	values := maps.Clone(s.before)
	maps.Copy(values, followed)
	return values, err
}

// keepFirstAfterWait makes an extension of the time that an officer adds to the computed deadline as a wait ends.
func (s *saving) keepFirstAfterWait(ctx context.Context) error {
	if !s.judgesDeadline() || s.c.Clock == nil || s.Relays || !s.changes(s.c.StatusField) {
		return nil
	}
	dates, after := s.c.KPI, s.after()
	if !s.c.Waiting(s.before) || s.c.Waiting(after) || s.c.Done(after) || after[s.c.Clock.First] != nil {
		return nil
	}
	computed, err := s.afterWaitAlone()
	if err != nil || !isLater(s.c.Moment(dates.Due, after), s.c.Moment(dates.Due, computed)) {
		return err
	}
	received, err := s.earliestReceipt(ctx)
	if received != nil && !s.isToday(*received) {
		s.said[s.c.Clock.First] = computed[dates.Due]
	}
	return err
}

// anybodyMayPutOff reports whether the save's later first deadline needs no leader. That is so on the day of receipt,
// for an impossible date, for a choice in a conflict, when she undoes her own change of today, when she corrects the
// receipt of what she has entered today, and when work that isn't late gets another term from its earliest receipt.
func (s *saving) anybodyMayPutOff(ctx context.Context) (bool, error) {
	was, next := storedFirst(s.c, s.before), storedFirst(s.c, s.after())
	received, err := s.earliestReceipt(ctx)
	switch {
	case err != nil:
		return false, err
	case received == nil || s.isToday(*received):
		return true, nil
	case was != nil && *was < *received:
		return !isLater(next, s.lastPossibleFirst(*received)), nil
	case !isLater(next, was): // The dates of a wait have put it off.
		return false, nil
	case s.choosesDeadline(next) || s.undoesOwnChange(next):
		return true, nil
	case s.timed() && !s.givesDeadline:
		if own, err := s.correctsOwnEntry(ctx); own || err != nil || s.wasLate() {
			return own, err
		}
		byTerm, err := Deadline(s.Desk, s.c, withValue(s.after(), s.c.KPI.Received, *received))
		return !isLater(next, &byTerm), err
	case s.wasLate() || s.timed() || !s.correctsProcedure():
		return false, nil
	}
	corrected := withValue(s.before, s.c.Clock.Procedure, s.said[s.c.Clock.Procedure])
	computed, err := s.Desk.Recompute(s.c, withValue(corrected, s.c.KPI.Received, *received))
	byTerm := s.c.Moment(s.c.KPI.Due, computed)
	return byTerm != nil && !isLater(next, byTerm), err
}

// correctsOwnEntry reports whether the officer changes the receipt of a record that she has typed in today, when she
// could have given it any dates.
func (s *saving) correctsOwnEntry(ctx context.Context) (bool, error) {
	if s.History == nil || s.view.Imported || !s.isToday(s.view.CreatedMS) || !s.changes(s.c.KPI.Received) {
		return false, nil
	}
	history, err := s.History(ctx, s.c.ID, *s.id, "", engine.MaxPage)
	n := len(history.Saves)
	return n > 0 && history.Next == "" && history.Saves[n-1].Officer == s.Me.Name, err
}

// lastPossibleFirst returns the last first deadline not before the receipt that a step has replaced, or nil. Typing an
// impossible date therefore gains no time.
func (s *saving) lastPossibleFirst(receivedMS int64) *int64 {
	for _, step := range slices.Backward(undo.Standing(s.c, s.view)) {
		if step.WasFirstMS >= receivedMS {
			return &step.WasFirstMS
		}
	}
	return nil
}

// earliestReceipt returns the earliest receipt that the record has ever had, or nil if it never had one.
// Moving or emptying the receipt therefore neither brings its day back nor makes a missed deadline impossible.
func (s *saving) earliestReceipt(ctx context.Context) (*int64, error) {
	receipts, err := s.datesEver(ctx, s.c.KPI.Received)
	if len(receipts) == 0 {
		return nil, err
	}
	return new(slices.Min(receipts)), err
}

// datesEver returns the times that some fields hold or have held, apart from those whose step was taken back.
func (s *saving) datesEver(ctx context.Context, names ...string) (all []int64, err error) {
	var history engine.History
	if s.History != nil {
		if history, err = s.History(ctx, s.c.ID, *s.id, "", engine.MaxPage); err != nil {
			return nil, err
		}
	}
	for _, name := range names {
		values := []any{s.before[name]}
		for _, save := range history.Saves {
			if step, _ := undo.OfSave(s.c, save); !step.Back {
				values = append(values, replaced(save, name))
			}
		}
		for _, value := range values {
			if ms := s.c.Moment(name, map[string]any{name: value}); ms != nil {
				all = append(all, *ms)
			}
		}
	}
	return all, nil
}

// choosesDeadline reports whether two machines have set different due dates, and one of them is no earlier than next.
func (s *saving) choosesDeadline(next *int64) bool {
	name := s.c.KPI.Due
	covers := func(w engine.Sibling) bool { return !isLater(next, s.c.Moment(name, map[string]any{name: w.Value})) }
	return slices.Contains(s.conflicts, name) && s.before[s.c.FirstDueField()] == nil &&
		slices.ContainsFunc(s.view.Cells[name].Siblings, covers)
}

// undoesOwnChange reports whether the officer has herself replaced a first deadline today that is no earlier than next.
func (s *saving) undoesOwnChange(next *int64) bool {
	for _, step := range undo.Standing(s.c, s.view) {
		if step.Officer == s.Me.Name && s.isToday(step.AtMS) && !isLater(next, &step.WasFirstMS) {
			return true
		}
	}
	return false
}

// reason returns why the officer makes her change, or "". A dossier's own reason counts if she writes it with the save.
func (s *saving) reason() string {
	return strings.Join(strings.Fields(cmp.Or(s.Reason, fields.Text(s.c.Slips["reason"]).Get(s.said))), " ")
}

// requireReason asks a leader why she puts off the first deadline, unless she has said it.
func (s *saving) requireReason() error {
	if s.reason() != "" && utf8.RuneCountInString(s.Reason) <= undo.MaxNote {
		return nil
	}
	question := node.Text{
		VI: "Bạn đang lùi hạn ban đầu, là hạn dùng để tính đúng hạn hay trễ hạn. Hãy ghi lý do.",
		EN: "You are putting off the first deadline, by which the work is on time or late. Give a reason.",
	}
	if was, next := storedFirst(s.c, s.before), storedFirst(s.c, s.after()); next != nil && isLater(next, was) {
		show := func(ms int64) string {
			return strings.TrimPrefix(time.UnixMilli(ms).In(s.c.Zone()).Format("15:04 02/01/2006"), "23:59 ")
		}
		question = node.Textf(
			"Hạn ban đầu lùi từ %s đến %s. Đúng hạn hay trễ hạn sẽ tính theo hạn mới, kể cả ở các tháng trước. "+
				"Hãy ghi lý do.",
			"The first deadline moves from %s to %s. The work is then judged by the new one, in earlier months too. "+
				"Give a reason.", show(*was), show(*next))
	}
	return &node.Error{Code: node.Invalid, Err: corrections.ErrNoReason, Message: question}
}

// joinDeadlines makes a first deadline that is put off to the due date or beyond the only deadline. The dossier then
// stands as if it had never been extended.
func (s *saving) joinDeadlines(context.Context) error {
	if !s.judgesDeadline() || s.c.Clock == nil || s.byMove || s.Listed {
		return nil
	}
	clock, due, after := s.c.Clock, s.c.KPI.Due, s.after()
	first := s.c.Moment(clock.First, s.said)
	if first == nil || !isLater(first, storedFirst(s.c, s.before)) || isLater(s.c.Moment(due, after), first) {
		return nil
	}
	s.said[due], s.said[clock.First] = s.said[clock.First], nil
	if extended, ok := s.c.Kept(schema.KeeperExtensions); ok {
		s.said[extended.Name] = nil
	}
	computed, err := s.Desk.Recompute(s.c, after)
	if computed[due] == s.said[due] {
		maps.Copy(s.said, computed)
		delete(s.said, "") // A pack needn't have fields for the term and its explanation.
	}
	return err
}

// FirstDueByTerm returns the first deadline to which this officer may correct a late dossier, because the term of its
// procedure gives more time than it was promised. It returns nil for any other record or officer.
func (o *Office) FirstDueByTerm(v *engine.View) (*int64, error) {
	c := o.collection(v)
	if c.Clock == nil || c.Clock.First == "" || !o.decides() || !facts.Now(c, v.Values, o.Desk.Now().UnixMilli()).Late {
		return nil, nil
	}
	computed, err := o.Desk.Recompute(c, v.Values)
	if byTerm := c.Moment(c.KPI.Due, computed); isLater(byTerm, storedFirst(c, v.Values)) {
		return byTerm, err
	}
	return nil, err
}
