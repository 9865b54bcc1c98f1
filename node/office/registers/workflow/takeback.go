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

// CheckTakeBack returns a [node.Forbidden] error unless this officer may take back a record's last step. A leader may
// take back any, and another officer her own, unless that would count the time since as a wait for papers.
func (o *Office) CheckTakeBack(v *engine.View, last *undo.Reversal) error {
	if !same(last.Step.Officer, o.Me.Name) && (o.Relays || !o.decides()) {
		return node.Errorf(node.Forbidden, "Chỉ người đã làm bước này hoặc lãnh đạo mới thu hồi được.",
			"only the officer who took this step, or a leader, can take it back")
	}
	if gains, err := o.prolongsWait(v, last.Values); err != nil || !gains || o.decides() {
		return err
	}
	return node.Errorf(node.Forbidden,
		"Thời hạn đã chạy tiếp, nên chỉ lãnh đạo mới thu hồi được. Nếu vẫn thiếu giấy tờ, hãy yêu cầu bổ sung lần nữa.",
		"the term has run on since, so only a leader can take this back; if papers are missing, ask for them again")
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
	if last == nil || last.ID != id {
		return change, node.Errorf(node.Conflict,
			"Bước này không còn là bước cuối cùng, nên không thu hồi được. Hãy xem lịch sử.",
			"this is no longer the last step, so it can't be taken back; look at the history")
	}
	if err := o.CheckTakeBack(v, last); err != nil {
		return change, err
	}
	if reason == "" || utf8.RuneCountInString(reason) > undo.MaxNote {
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
