package workflow

import (
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/conflicts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/schema"
)

var errUndecided = node.Errorf(node.Conflict,
	"Hai máy đã xử lý việc này khác nhau. Hãy mở ra và chọn giữ cách nào trước.",
	"two machines have handled this differently; open it, and first choose which decision stands")

// disputedSteps returns the dispute about a record's steps, or nil.
func disputedSteps(v *engine.View) *conflicts.Dispute {
	return conflicts.Of(v.Disputes, conflicts.Steps)
}

// awaitsChoice reports whether the officer has to settle a dispute before the record's next step. What was decided
// elsewhere is a fact, and doesn't wait.
func (o *Office) awaitsChoice(v *engine.View) bool { return !o.Relays && disputedSteps(v) != nil }

// Choose returns the change that settles a dispute in favour of one side, or why this officer may not do that.
//
// The change is complete, because it restores what that side had saved. It writes unchanged values too, so that it
// conflicts with another choice that is made meanwhile.
func (o *Office) Choose(v *engine.View, kind conflicts.Kind, side conflicts.Side) (engine.Change, error) {
	c := o.collection(v)
	change := engine.Change{
		Collection: c.ID, Record: &v.ID, Seen: v.Version, Values: maps.Clone(side.Values), Restate: true,
	}
	if v.Locked {
		return change, engine.ErrLocked
	}
	if kind == conflicts.Fee || kind == conflicts.Refunds {
		return change, nil
	}
	chosen := saving{Office: o, c: c, before: v.Values, said: change.Values}
	if c.Frozen != nil && c.ConsecutiveNumber(v.Values) != "" && c.ConsecutiveNumber(chosen.after()) == "" {
		return change, node.Errorf(node.Conflict,
			"Văn bản đã có số nên không sửa lại được. Hãy giữ bản đã ban hành, rồi thu hồi nếu cần.",
			"the document has its number, so it can't go back; keep it as issued, and withdraw it if need be")
	}
	if err := o.checkRightTo(c, v, side); err != nil {
		return change, err
	}
	return change, undo.Settle(c, v, change.Values, o.Me.Name, o.Desk.Now().UnixMilli())
}

// checkRightTo refuses a side that has a step which this officer couldn't have taken, or that drops a leader's dated
// step. Keeping an edit in place of a signature counts as sending the record back.
func (o *Office) checkRightTo(c *schema.Collection, v *engine.View, side conflicts.Side) error {
	approves, err := o.Approves(c, v.Values)
	if err != nil {
		return err
	}
	its := steps.Parse(side.Steps)
	for _, m := range c.Moves {
		taken := slices.ContainsFunc(its, func(s steps.Step) bool { return s.Move == m.ID })
		inForm := m.Approves && c.Closed(side.Values) && m.To == side.Values[c.StatusField]
		unsigns := m.Approves && c.IsFrozen(v.Values) && len(its) == 0 && side.Values[c.StatusField] != nil &&
			!c.IsFrozen(side.Values) && !c.IsFrozen(map[string]any{c.StatusField: m.To})
		switch {
		case !taken && m.ForLeader() && len(m.Sets) > 0 && !o.decides() && isDisputed(v, m):
			return node.Errorf(node.Forbidden,
				"Chọn cách này sẽ bỏ bước “%[1]s” của lãnh đạo, nên chỉ lãnh đạo mới chọn được.",
				"this would drop a leader's step “%[2]s”, so only a leader can choose it", m.Label.VI, m.Label.EN)
		case !taken && !inForm && !unsigns:
		case m.ForLeader() && !o.decides():
			return node.Errorf(node.Forbidden, "Bước “%[1]s” là của lãnh đạo, nên chỉ lãnh đạo mới chọn được.",
				"the step “%[2]s” is a leader's, so only a leader can choose it", m.Label.VI, m.Label.EN)
		case !m.ForLeader() && m.Approves && !approves:
			return node.Errorf(node.Forbidden, "Chỉ người có quyền làm bước “%[1]s” mới chọn được.",
				"only someone who may take the step “%[2]s” can choose it", m.Label.VI, m.Label.EN)
		}
	}
	return nil
}

// isDisputed reports whether any side of the dispute about a record's steps has taken a move.
func isDisputed(v *engine.View, m *schema.Move) bool {
	dispute := disputedSteps(v)
	return dispute != nil && slices.ContainsFunc(dispute.Sides, func(side conflicts.Side) bool {
		return slices.ContainsFunc(steps.Parse(side.Steps), func(s steps.Step) bool { return s.Move == m.ID })
	})
}

// chooseByStatus lets a save of nothing but one of the conflicting statuses settle the dispute, as programs have always
// done. It reports false for any other save.
func (s *saving) chooseByStatus() (change engine.Change, chosen bool, err error) {
	name := s.c.StatusField
	if s.id == nil || s.said[name] == nil || s.seen != "" && s.seen != s.view.Version {
		return change, false, nil
	}
	dispute := disputedSteps(s.view)
	if dispute == nil || s.byMove || !s.view.Cells[name].Conflict {
		return change, false, nil
	}
	for _, side := range dispute.Sides {
		if len(s.said) == 1 && side.Values[name] == s.said[name] {
			change, err = s.Choose(s.view, dispute.Kind, side)
			return change, true, err
		}
	}
	return change, false, nil
}

// guardDispute refuses a change of status that would go round an open dispute without settling it. Saving one
// of the conflicting statuses decides for its side, and so needs the same right as choosing that side.
func (s *saving) guardDispute(context.Context) error {
	if s.id == nil || !s.awaitsChoice(s.view) {
		return nil
	}
	name, sides := s.c.StatusField, disputedSteps(s.view).Sides
	picked := slices.IndexFunc(sides, func(side conflicts.Side) bool { return side.Values[name] == s.said[name] })
	switch differs := s.view.Cells[name].Conflict; {
	case !differs && s.changes(name):
		return errUndecided
	case differs && s.said[name] != nil && picked >= 0:
		return s.checkRightTo(s.c, s.view, sides[picked])
	}
	return nil
}

// clearDisputedEnd clears the date of a disputed ending when an open status is saved. The date is hidden only while the
// dispute lasts, and would otherwise return.
func (s *saving) clearDisputedEnd(context.Context) error {
	name, kpi := s.c.StatusField, s.c.KPI
	settles := s.said[name] != nil && slices.Contains(s.conflicts, name)
	if settles && kpi != nil && kpi.Resolved != "" && !s.c.Done(s.after()) {
		s.said[kpi.Resolved] = nil
	}
	return nil
}
