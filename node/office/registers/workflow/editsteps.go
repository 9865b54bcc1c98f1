package workflow

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/fields"
)

// LogEdit adds its step to a change that is complete otherwise, if that changes the holder or the first deadline.
func (o *Office) LogEdit(ctx context.Context, v *engine.View, change map[string]any) error {
	c := o.collection(v)
	return (&saving{Office: o, c: c, w: c.Working(), id: &v.ID, view: v, before: v.Values, said: change}).logEdit(ctx)
}

// logEdit writes the step of a save that changes the holder or the first deadline without a move. A save adds at most
// one line, so a line that it has already is completed instead.
//
// What a list says is its source's fact and no step, so that machines which import it apart have nothing to settle.
func (s *saving) logEdit(context.Context) error {
	if s.id == nil || s.Listed || s.view.Locked || s.wouldPassOverDispute() {
		return nil
	}
	step, logged := undo.OfChange(s.c, s.said)
	if !logged {
		step = steps.Step{AtMS: s.Desk.Now().UnixMilli(), Officer: s.Me.Name, Move: s.impliedMove(), Edit: true}
	}
	changesHolder := s.noteHolder(&step)
	if changesHolder && s.passesOnOwnDelay() && !s.Relays {
		return refuse(s.c.AssignedField, "việc này bạn đã làm xong trễ hạn, nên vẫn tính cho bạn; nếu ghi nhầm người, "+
			"hãy nhờ lãnh đạo sửa", "you finished this late, so it counts for you; if that is a mistake, ask a leader")
	}
	if changesDeadline := s.noteFirstDeadline(&step); !changesHolder && !changesDeadline &&
		!s.endsAfterFutureHandover() {
		return nil
	}
	return undo.Append(s.c, s.view, s.said, step)
}

// wouldPassOverDispute reports whether a new line would join steps between which a person has yet to choose. Naming a
// holder does answer a question that is only about who gets the work.
func (s *saving) wouldPassOverDispute() bool {
	dispute := disputedSteps(s.view)
	if dispute == nil || len(s.view.Cells[s.stepsField()].Siblings) < 2 {
		return false
	}
	return !dispute.OnlyHolder || !s.changes(s.c.AssignedField)
}

// impliedMove returns the ID of the move that explains the save's change of status, or "".
func (s *saving) impliedMove() string {
	if !s.changes(s.c.StatusField) {
		return ""
	}
	was := fields.Text(s.c.StatusField).Get(s.before)
	for _, m := range s.c.Moves {
		if m.To == s.said[s.c.StatusField] && m.Requests == "" && m.Decides == "" && slices.Contains(m.From, was) {
			return m.ID
		}
	}
	return ""
}

// noteHolder adds a change of holder to a step that doesn't tell it yet, and reports whether it did.
func (s *saving) noteHolder(step *steps.Step) bool {
	if !IsWork(s.c) || !s.changes(s.c.AssignedField) || step.To != "" || step.From != "" || step.Taker != "" {
		return false
	}
	after := s.after()
	from, to := s.holderID(s.c, s.before), s.holderID(s.c, after)
	if m, known := s.c.Move(step.Move); known && m.Takes && from == "" && to == s.Me.ID {
		step.Taker = to
		return true
	}
	if from == to {
		return false
	}
	holder, _ := s.officer(to)
	step.To = cmp.Or(holder.Name, to)
	s.noteHandover(step, s.c, s.before, "")
	if to == "" {
		step.Handover = ""
	}
	switch ended := facts.Stored(s.c, after).Ended; {
	case s.c.Done(s.before) && s.c.Done(after):
		if !s.passesOnOwnDelay() {
			step.Move = cmp.Or(step.Move, steps.CorrectHolder)
		} else if ended != nil { // A clock that is behind mustn't move the delay either.
			step.AtMS = max(step.AtMS, *ended+1)
		}
	case ended != nil && step.Edit: // The work that the save ends is the new holder's.
		step.AtMS = min(step.AtMS, *ended)
	}
	step.Move = cmp.Or(step.Move, undo.Assign)
	return true
}

// passesOnOwnDelay reports whether the officer names somebody else for her own work, which has ended late.
func (s *saving) passesOnOwnDelay() bool {
	after := s.after()
	isHers := s.holderID(s.c, s.before) == s.Me.ID || s.wasMine()
	return s.c.Done(s.before) && s.c.Done(after) && isHers && s.holderID(s.c, after) != s.Me.ID && s.wasLate()
}

// wasMine reports whether finished work counted for the saving officer.
func (s *saving) wasMine() bool {
	return s.holderID(s.c, map[string]any{s.c.AssignedField: facts.Holder(s.c, s.before)}) == s.Me.ID
}

// endsAfterFutureHandover reports whether the save ends work whose last change of holder is dated in the future. Only
// a step can then tell that the change came first.
func (s *saving) endsAfterFutureHandover() bool {
	taken, now := facts.Steps(s.c, s.before), s.Desk.Now().UnixMilli()
	isFuture := func(step steps.Step) bool { return step.AtMS > now && (step.To != "" || step.From != "") }
	return !s.byMove && !s.c.Done(s.before) && s.c.Done(s.after()) && slices.ContainsFunc(taken, isFuture)
}

// noteFirstDeadline adds a change of the first deadline to a step that isn't a move's, and reports whether it did.
func (s *saving) noteFirstDeadline(step *steps.Step) bool {
	if s.byMove || !s.judgesDeadline() {
		return false
	}
	after, orZero := s.after(), func(ms *int64) int64 { return *cmp.Or(ms, new(int64)) }
	was, next := orZero(storedFirst(s.c, s.before)), orZero(storedFirst(s.c, after))
	if was == next && (s.changes(s.c.KPI.Waits) || s.changes(s.c.KPI.Complete)) && !s.changes(s.c.StatusField) {
		was, next = orZero(s.c.FirstDeadline(s.before)), orZero(s.c.FirstDeadline(after))
	}
	if was == next {
		return false
	}
	step.WasFirstMS, step.FirstMS = was, next
	step.Move, step.Note = cmp.Or(step.Move, steps.CorrectDeadline), cmp.Or(s.reason(), step.Note)
	return true
}
