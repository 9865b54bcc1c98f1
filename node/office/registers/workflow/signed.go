package workflow

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file applies the pack's key signed: a change to what was signed sends the record back for signature.

// ErrSigned is wrapped by the error that refuses such a change under [Office.KeepSignature].
var ErrSigned = errors.New("the change needs a new signature")

// signs reports whether the save is the one that signs the record.
func (s *saving) signs() bool {
	if !s.c.InSignedState(s.after()) {
		return false
	}
	m, byMove := s.c.Move(s.c.Signed.Move)
	if !byMove {
		return s.changes(s.c.Signed.While.Field)
	}
	if m.Approves { // Its status is reserved for those who approve, also in the form.
		return s.id != nil && !s.c.InSignedState(s.before)
	}
	step, _ := undo.OfChange(s.c, s.said)
	return step.Move == m.ID
}

// unsigned returns the fields to which the save gives other values than the signed ones. It includes a field that
// differed already if the save repeats it, which is how an officer accepts a change that has arrived by sync.
func (s *saving) unsigned(fingerprint string) []*schema.Field {
	after := s.c.WithChange(s.before, s.said)
	changed := s.c.Differing(s.c.Fingerprint(s.before), after)
	return slices.DeleteFunc(s.c.Differing(fingerprint, after), func(f *schema.Field) bool {
		_, given := s.said[f.Name]
		return !given && !slices.Contains(changed, f)
	})
}

// sendBack has a record signed again if the save changes what was signed. If it is too late for that, the record is
// only flagged.
func (s *saving) sendBack(context.Context) error {
	fingerprint, after := s.c.SignedFingerprint(s.before), s.after()
	if fingerprint == "" || !s.c.InSignedState(after) || s.signs() {
		return nil
	}
	changed := s.unsigned(fingerprint)
	if len(changed) == 0 {
		return nil
	}
	labels := schema.Labels(changed)
	if s.KeepSignature {
		return s.changesSigned(labels, s.c.IsFinal(after))
	}
	if s.c.IsFinal(after) {
		s.said[s.c.SignatureField()] = fingerprint // An earlier release has stored none.
		return nil
	}
	again, byMove := s.c.Move(s.c.Signed.Again)
	if !byMove {
		s.said[s.c.Signed.While.Field] = nil
		return nil
	}
	sign, _ := s.c.Move(s.c.Signed.Move)
	for _, name := range sign.Sets {
		s.said[name] = nil
	}
	now := s.Desk.Now().UnixMilli()
	s.said[s.c.StatusField] = again.To
	s.fill(again.Requests, now)
	step := steps.Step{AtMS: now, Move: again.ID, Officer: s.Me.Name, Note: "sửa sau khi ký (" + labels.VI + ")"}
	return undo.Append(s.c, s.view, s.said, step)
}

func (s *saving) changesSigned(labels node.Text, isFinal bool) error {
	then := node.Text{VI: "Lưu xong thì phải ký duyệt lại.", EN: "Once saved, it has to be signed again."}
	if isFinal {
		then = node.Text{
			VI: "Kết quả đã trả, nên hồ sơ sẽ được đánh dấu là khác với bản đã ký.",
			EN: "The result has been handed over, so the record will be marked as differing from what was signed.",
		}
	} else if counts, ok := facts.DescribeReopening(s.c, s.before, s.Desk.Now().UnixMilli()); ok {
		then = node.Textf("%s %s", "%s %s", then, counts)
	}
	text := node.Textf("Bạn đang sửa phần đã ký duyệt: %s. %s", "You are changing what was signed: %s. %s",
		labels, then)
	return &node.Error{Code: node.Invalid, Err: ErrSigned, Message: text}
}

// keepFingerprint stores the fingerprint with a signature, and removes it when the signature ends.
func (s *saving) keepFingerprint(ctx context.Context) error {
	field := s.c.SignatureField()
	if field == "" {
		return nil
	}
	stored := fields.Text(field).Get(s.before)
	stands := s.c.InSignedState(s.before) && s.c.InSignedState(s.after())
	switch {
	case s.signs():
		s.said[field] = s.c.Fingerprint(s.c.WithChange(s.before, s.said))
		return s.refuseUnseen(ctx)
	case stored != "" && !stands:
		s.said[field] = nil
	}
	return nil
}

// refuseUnseen keeps an officer from signing values that have arrived since she looked at the record.
func (s *saving) refuseUnseen(ctx context.Context) error {
	if s.id == nil || s.seen == "" || s.seen == s.view.Version || s.History == nil {
		return nil
	}
	seen, err := engine.ParseVersion(s.seen)
	if err != nil {
		return err
	}
	history, err := s.History(ctx, s.c.ID, *s.id, "", engine.MaxPage)
	for _, save := range history.Saves {
		if slices.ContainsFunc(seen, func(p crdt.Pos) bool { return p.Log == save.At.Log && p.Seq >= save.At.Seq }) {
			continue
		}
		if slices.ContainsFunc(save.Wrote, func(w engine.Wrote) bool { return s.c.SignatureCovers(w.Field) }) {
			return node.Errorf(node.Conflict, "Nội dung cần ký vừa thay đổi. Hãy xem lại rồi ký duyệt.",
				"what is to be signed has just changed; look at it again, and then sign")
		}
	}
	return err
}
