package workflow

import (
	"context"
	"strings"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
)

// MayTakeBack reports whether this officer may take back a step of the named one: her own, or any if she leads.
func (o *Office) MayTakeBack(author string) bool {
	return same(author, o.Me.Name) || !o.Relays && o.decides()
}

// TakeBack returns the change that takes back a record's last step. saves is the record's history, newest first, and id
// names the step that the officer saw, so that a repeated request doesn't take back the one before it too.
//
// The change is complete. It restores an earlier state, so nothing else follows from it.
func (o *Office) TakeBack(
	ctx context.Context, v *engine.View, saves []engine.Saved, id, reason string,
) (change engine.Change, err error) {
	c := o.collection(v)
	last := undo.Last(c, v, saves)
	reason = strings.TrimSpace(reason)
	switch {
	case last == nil || last.ID != id:
		return change, node.Errorf(node.Conflict,
			"Bước này không còn là bước cuối cùng, nên không thu hồi được. Hãy xem lịch sử.",
			"this is no longer the last step, so it can't be taken back; look at the history")
	case !o.MayTakeBack(last.Step.Officer):
		return change, node.Errorf(node.Forbidden, "Chỉ người đã làm bước này hoặc lãnh đạo mới thu hồi được.",
			"only the officer who took this step, or a leader, can take it back")
	case reason == "" || utf8.RuneCountInString(reason) > undo.MaxNote:
		return change, refuse("reason", "hãy ghi lý do, tối đa 500 ký tự", "give a reason of at most 500 characters")
	}
	restored := saving{Office: o, c: c, before: v.Values, said: last.Values}
	if err := restored.refuseAccused(ctx); err != nil {
		return change, err
	}
	err = undo.Append(c, v, last.Values, steps.Step{
		AtMS: o.Desk.Now().UnixMilli(), Officer: o.Me.Name, Note: reason, Back: true, Move: last.Step.Move, Of: last.Step.N,
	})
	return engine.Change{Collection: c.ID, Record: &v.ID, Seen: v.Version, Values: last.Values}, err
}
