package benefits

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file asks in the inbox about an open request that was prepared for somebody who has died, left, declined or been
// found ineligible, or is paid already. The households' page wouldn't have offered to prepare it.

// stopReason is what the dossier says. More officers see a dossier than a resident, so it gives no details.
const stopReason = "Không còn thuộc diện đề nghị trợ cấp hưu trí xã hội"

// obstacle is what a resident's record says against her request.
type obstacle struct {
	resident *engine.View
	fields   []string
	reason   Reason
	lifted   map[string]any // the fields' values without it
	liftText Reason
}

// preparedInVain is the rule. After a save of any other dossier, it reads only that dossier.
func (s *Service) preparedInVain(ctx context.Context) ([]findings.Finding, error) {
	s.asking.Lock()
	defer s.asking.Unlock()
	pack, before := s.cfg.Pack(), s.prepared.all
	requests, err := s.prepared.current(ctx, s.cfg.Unfiltered, pack)
	if !slices.Equal(requests, before) {
		s.obstructed.Reset()
	}
	if err != nil || len(requests) == 0 {
		return nil, err
	}
	merges, err := s.cfg.Duplicates.Groups()
	if err != nil {
		return nil, err
	}
	day := s.cfg.Now().In(pack.Zone()).Format(time.DateOnly)
	current := version{day, memo.Revision(s.cfg.Unfiltered, surveyed...), merges, pack}
	return s.obstructed.Get(current, func() (all []findings.Finding, err error) {
		for _, r := range requests {
			found, err := s.askAboutRequest(ctx, r, merges)
			if err != nil && node.CodeOf(err) != node.Damaged { // The node's health reports damage.
				return nil, err
			}
			all = append(all, found...)
		}
		return all, nil
	})
}

func (s *Service) askAboutRequest(
	ctx context.Context, r request, merges *duplicates.Groups,
) ([]findings.Finding, error) {
	dossier, errDossier := crdt.ParseRecordID(r.ID)
	resident, errResident := crdt.ParseRecordID(r.preparedFor)
	if errDossier != nil || errResident != nil { // An import may have written any text there.
		return nil, nil
	}
	o, err := s.obstacleFor(ctx, resident, merges)
	if o == nil && err == nil && r.received == "" { // Once it is received, the payment may be its result.
		return s.askAboutPayment(ctx, dossier, merges.Kept(duplicates.Resident(resident)).ID)
	}
	if o == nil || err != nil {
		return nil, err
	}
	stop := s.choice("stop", Reason{
		"Đúng vậy: không tiếp nhận hồ sơ, hoặc dừng xử lý nếu đã tiếp nhận",
		"That is right: refuse the dossier, or stop it if it has been received",
	}, rewrite(o.resident, o.fields, o.resident.Values))
	confirm := stop.Apply
	stop.Apply = func(ctx context.Context, caller route.Caller) error {
		if err := stopDossier(ctx, caller, dossier); err != nil || o.fields == nil {
			return err
		}
		return confirm(ctx, caller)
	}
	lift := s.choice("go_on", o.liftText, rewrite(o.resident, o.fields, o.lifted))
	if o.fields == nil {
		lift = s.restoreChoice(o)
	}
	return []findings.Finding{{
		Kind: "pension_request",
		Records: []findings.Record{
			{Collection: dossierCollection, ID: dossier}, {Collection: households.Residents, ID: o.resident.ID},
		},
		Question: node.Text(say("Hồ sơ trợ cấp hưu trí xã hội này còn mở, nhưng sổ nhân khẩu ghi: %s.",
			"This request for the social pension is open, but the register of residents says: %s.", o.reason)),
		Choices: []findings.Choice{stop, lift},
	}}, nil
}

// askAboutPayment asks about a prepared request if the payment list has a row that stands for her pension.
func (s *Service) askAboutPayment(ctx context.Context, dossier, resident crdt.RecordID) ([]findings.Finding, error) {
	s.mu.Lock()
	survey, err := s.currentSurvey()
	s.mu.Unlock()
	if err != nil {
		return nil, err
	}
	id, isServed := survey.served[resident]
	if !isServed {
		return nil, nil
	}
	v, err := s.cfg.Unfiltered.Get(ctx, households.Payments, id)
	if err != nil {
		return nil, err
	}
	payment := households.PaymentOf(v.ID, v.Values)
	denial := households.Update(payment, deniedFor(payment, resident))
	denial.Seen = v.Version
	lift := s.choice("go_on", Reason{
		"Dòng đó là của người khác, tiếp tục hồ sơ", "That row is somebody else's: go on with the dossier",
	}, denial)
	stop := findings.Choice{
		ID: "stop", Text: node.Text{VI: "Đúng vậy: không tiếp nhận hồ sơ", EN: "That is right: refuse the dossier"},
		Check: lift.Check,
		Apply: func(ctx context.Context, caller route.Caller) error { return stopDossier(ctx, caller, dossier) },
	}
	return []findings.Finding{{
		Kind: "pension_request",
		Records: []findings.Record{
			{Collection: dossierCollection, ID: dossier}, {Collection: households.Residents, ID: resident},
			{Collection: households.Payments, ID: id},
		},
		Question: node.Text(say("Hồ sơ trợ cấp hưu trí xã hội này còn mở, nhưng danh sách chi trả đã có %s.",
			"This request for the social pension is open, but the payment list already has %s.", payee(payment))),
		Choices: []findings.Choice{stop, lift},
	}}, nil
}

func (s *Service) restoreChoice(o *obstacle) findings.Choice {
	choice := s.choice("go_on", o.liftText, engine.Change{
		Collection: households.Residents, Record: new(o.resident.ID), Seen: o.resident.Version, Restore: true,
	})
	choice.Check = func(ctx context.Context, caller route.Caller) error {
		for _, right := range []schema.Right{schema.SeeResidents, schema.Delete, schema.SeeDeleted} {
			if err := caller.Need(ctx, right); err != nil {
				return err
			}
		}
		return nil
	}
	return choice
}

// obstacleFor returns nil if nothing speaks against a resident's request, or if the inbox still asks what her record
// should say. The obstacle of a deleted record has no fields.
func (s *Service) obstacleFor(ctx context.Context, id households.ID, merges *duplicates.Groups) (*obstacle, error) {
	v, err := s.cfg.Unfiltered.Get(ctx, households.Residents, merges.Whereabouts(id))
	if node.CodeOf(err) == node.NotFound {
		return s.deletionOf(ctx, id)
	}
	if err != nil || v.Edited || isDisputed(v, presenceFields) {
		return nil, err
	}
	if households.ResidentOf(v.ID, v.Values).Status != households.Present {
		return &obstacle{
			resident: v, fields: presenceFields, reason: describePresence(v.Values),
			lifted:   map[string]any{households.FieldStatus: string(households.Present)},
			liftText: Reason{"Ghi nhầm: người này vẫn đang ở xã", "That is a mistake: this person still lives here"},
		}, nil
	}
	if kept := merges.Kept(duplicates.Resident(v.ID)).ID; kept != v.ID {
		if v, err = s.cfg.Unfiltered.Get(ctx, households.Residents, kept); err != nil {
			return nil, err
		}
	}
	d := residentDecisions.read(v.Values)
	if d.kind == "" || isDisputed(v, pensionFields) {
		return nil, nil
	}
	if lapsed, err := s.hasLapsed(v.ID, d); lapsed || err != nil {
		return nil, err
	}
	return &obstacle{
		resident: v, fields: pensionFields, reason: d.reason(),
		liftText: Reason{"Thu hồi quyết định đó, tiếp tục hồ sơ", "Take that decision back, and go on with the dossier"},
	}, nil
}

func (s *Service) deletionOf(ctx context.Context, id households.ID) (*obstacle, error) {
	deleted, err := s.cfg.Unfiltered.DeletedRecord(ctx, households.Residents, id)
	if node.CodeOf(err) == node.NotFound { // Her list hasn't arrived yet.
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return &obstacle{
		resident: &deleted.View, reason: say("%s đã xóa người này", "%s has deleted this person", deleted.Officer),
		liftText: Reason{"Xóa nhầm: khôi phục người này", "That is a mistake: restore this person"},
	}, nil
}

// hasLapsed reports whether a resident was found ineligible under other circumstances.
func (s *Service) hasLapsed(id households.ID, d decision) (bool, error) {
	if Kind(d.kind) != Ineligible {
		return false, nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	survey, err := s.currentSurvey()
	if err != nil {
		return false, err
	}
	return !slices.ContainsFunc(survey.entitled, func(e entitled) bool { return e.ID == id && !e.hasLapsed() }), nil
}

// stopDossier takes the step that ends a dossier without a result.
func stopDossier(ctx context.Context, caller route.Caller, id crdt.RecordID) error {
	v, err := caller.Records.Get(ctx, dossierCollection, id)
	if err != nil {
		return err
	}
	move := "stop"
	if dossiers.Status.Get(v.Values) == newlyRegistered {
		move = "refuse"
	}
	return caller.Move(ctx, v, move, map[string]any{"LyDo": stopReason})
}
