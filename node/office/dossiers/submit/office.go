package submit

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Office is an office's side of submitting dossiers. It works offline.
type Office struct {
	Records  Records
	Save     func(context.Context, engine.Save) ([]crdt.RecordID, error)
	Adapters Adapters
}

// Standing is the status of a dossier's submission, as an officer sees it.
type Standing struct {
	State     State
	On        bool        // the province takes submissions, as far as this machine has heard
	Code      string      // ours
	Number    string      // the authority's
	Reason    string      // of a refusal, in the authority's words
	Adapter   string      // of the last handover
	AtMS      int64       // of the last handover; 0: there was none
	Handovers int64       // how many were begun
	Lacks     []node.Text // why it can't be sent as it is
}

// Sendable reports whether an officer may request the submission now.
func (s *Standing) Sendable() bool { return s.On && len(s.Lacks) == 0 && s.atRest() }

func (s *Standing) atRest() bool {
	return s.State == Unsent || s.State == Held || s.State == Refused || s.State == Undecided
}

// Standing returns the status of a dossier's submission. It returns nil for other registers, for imported dossiers, for
// those whose code was entered by hand, and while submissions are off.
func (o Office) Standing(ctx context.Context, v *engine.View) (*Standing, error) {
	state := StateOf(v.Values)
	if v.Collection != Collection || v.Damaged || v.Edited || v.Imported || state == "" {
		return nil, nil
	}
	offered, err := offerIn(ctx, o.Records, v.Scope)
	if err != nil || offered == "" && state == Unsent {
		return nil, err
	}
	p := progressOf(v.Values)
	s := &Standing{
		State: state, On: offered != "", Code: Code(v), Number: p.official,
		Adapter: dossiers.Adapter.Get(v.Values), AtMS: p.atMS, Handovers: p.made,
	}
	if s.atRest() {
		s.Reason, s.Lacks = dossiers.Reason.Get(v.Values), lacks(v, o.Adapters.Find(offered))
	}
	return s, nil
}

// Prepare asks the province to submit dossiers, either all or none. It is idempotent. absent is the officer's statement
// that she has looked and the authority doesn't have them, which an undecided dossier requires.
func (o Office) Prepare(ctx context.Context, officer string, ids []crdt.RecordID, absent bool) error {
	save := dossiers.NewSave(officer)
	for _, id := range ids {
		v, err := o.Records.Get(ctx, Collection, id)
		if err != nil {
			return err
		}
		s, err := o.Standing(ctx, v)
		if err != nil {
			return err
		}
		if s != nil && s.State == Prepared {
			continue
		}
		if why, refused := s.refusal(absent); refused {
			return node.Errorf(node.Conflict, "Chưa gửi được hồ sơ %[1]s. %[2]s.", "dossier %[1]s can't be sent. %[3]s",
				dossiers.Number.Get(v.Values), why.VI, why.EN)
		}
		change := dossiers.Update(id, dossiers.Wanted.Set(s.Handovers+1))
		change.Seen = v.Version
		save.Changes = append(save.Changes, change)
	}
	_, err := o.Save(ctx, save)
	return err
}

func (s *Standing) refusal(absent bool) (why node.Text, refused bool) {
	switch {
	case s == nil || !s.On:
		why = node.Text{VI: "Tỉnh chưa bật liên thông, hoặc hồ sơ đã có trên Cổng", EN: "The province has submissions off, or the authority has the dossier already"}
	case !s.atRest():
		why = node.Text{VI: "Hồ sơ đã được gửi rồi", EN: "It has been sent already"}
	case len(s.Lacks) > 0:
		why = s.Lacks[0]
	case s.State == Undecided && !absent:
		why = node.Text{VI: "Không rõ hồ sơ đã tới chưa; hãy tìm trên Cổng trước khi gửi lại", EN: "It may have arrived; look for it on the portal before sending it again"}
	}
	return why, why.VI != ""
}
