package benefits

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// BenefitDecided is the answer to a decision.
type BenefitDecided struct {
	Dossier string `json:"dossier,omitempty" doc:"The id of the dossier with her request."`
	Existed bool   `json:"existed,omitempty" doc:"That dossier was open already, so none was made."`
}

// PensionDecision is what an officer does about a resident who is old enough.
type PensionDecision struct {
	Action string `json:"action" enum:"prepare,declined,ineligible,undo" doc:"undo takes back declined or ineligible."`
	Reason string `json:"reason,omitempty" maxLength:"2000" doc:"Needed for declined and ineligible."`
}

// PaymentDecision is what an officer does about a row of the payment list.
type PaymentDecision struct {
	Action   string `json:"action" enum:"same,different,forget,stop,keep,undo" doc:"same and different answer a question, and forget takes the answers back. undo takes back stop or keep."`
	Resident string `json:"resident,omitempty" maxLength:"64" doc:"Whom the question was about, or whom a row that matches nobody is given to."`
	From     string `json:"from,omitempty" maxLength:"16" doc:"For stop: the first month without payment, as 2027-01."`
	Reason   string `json:"reason,omitempty" maxLength:"2000" doc:"Needed for keep."`
}

type pensionInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body PensionDecision
}

type paymentInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body PaymentDecision
}

func (s *Service) decidePension(ctx context.Context, caller route.Caller, in *pensionInput) (BenefitDecided, error) {
	if err := caller.Need(ctx, schema.SeeResidents); err != nil {
		return BenefitDecided{}, err
	}
	return s.DecidePension(ctx, caller.Officer.Name, in.ID, in.Body)
}

func (s *Service) decidePayment(ctx context.Context, caller route.Caller, in *paymentInput) (BenefitDecided, error) {
	if err := caller.Need(ctx, schema.SeeResidents); err != nil {
		return BenefitDecided{}, err
	}
	return BenefitDecided{}, s.DecidePayment(ctx, caller.Officer.Name, in.ID, in.Body)
}

// DecidePension acts on the finding about a resident. It refuses a resident who has none.
func (s *Service) DecidePension(
	ctx context.Context, officer, resident string, wanted PensionDecision,
) (BenefitDecided, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	survey, requests, err := s.read(ctx)
	if err != nil {
		return BenefitDecided{}, err
	}
	i := slices.IndexFunc(survey.entitled, func(e entitled) bool { return e.ID.String() == resident })
	if i < 0 {
		return BenefitDecided{}, errChanged
	}
	e := survey.entitled[i]
	found := e.findings(requests, &survey.summary, noneHidden)
	switch state := found[len(found)-1]; {
	case wanted.Action == "prepare" && (state.Kind == InHand || state.Kind == DoubleRequest):
		return BenefitDecided{Dossier: state.Dossiers[0].ID, Existed: true}, nil
	case wanted.Action == "prepare" && state.Kind == Due:
		return s.prepare(ctx, officer, e)
	case wanted.Action == "undo":
		return BenefitDecided{}, s.note(ctx, officer, e.person, decision{})
	case state.Kind == Due && (Kind(wanted.Action) == Declined || Kind(wanted.Action) == Ineligible):
		d := decision{kind: wanted.Action, by: officer, day: e.today, ground: e.ground()}
		if d.why, err = s.parseReason(wanted.Reason); err != nil {
			return BenefitDecided{}, err
		}
		return BenefitDecided{}, s.note(ctx, officer, e.person, d)
	}
	return BenefitDecided{}, errChanged
}

func (s *Service) prepare(ctx context.Context, officer string, e entitled) (BenefitDecided, error) {
	change, err := s.newRequest(ctx, e)
	if err != nil {
		return BenefitDecided{}, err
	}
	ids, err := s.save(ctx, officer, change)
	if err != nil {
		return BenefitDecided{}, err
	}
	return BenefitDecided{Dossier: ids[0].String()}, nil
}

// note writes a decision in the record that stands for a person, and clears any in the others. Should her records be
// taken apart again, a namesake then isn't left with a refusal that she never made.
func (s *Service) note(ctx context.Context, officer string, p *person, d decision) error {
	changes := []engine.Change{residentDecisions.Update(p.ID, residentDecisions.values(d)...)}
	for _, id := range p.records {
		if id != p.ID {
			changes = append(changes, residentDecisions.Update(id, residentDecisions.values(decision{})...))
		}
	}
	_, err := s.save(ctx, officer, changes...)
	return err
}

// paymentActions are the kinds of finding that each action answers.
var paymentActions = map[string][]Kind{
	"same": {MaybeGone}, "different": {MaybeGone}, "forget": {Answered},
	"stop": {Gone, Twice}, "keep": {Gone, Twice}, "undo": {Stopped, Unfounded, Kept},
}

// DecidePayment acts on a finding about a row of the payment list. It refuses an action that no finding offers, so a
// row can't be stopped for the death of somebody who is only likely to be its person.
func (s *Service) DecidePayment(ctx context.Context, officer, payment string, wanted PaymentDecision) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	survey, err := s.currentSurvey()
	if err != nil {
		return err
	}
	f, ok := survey.answeredBy(payment, wanted)
	if !ok && wanted.Action == "same" {
		return s.givePayment(ctx, officer, survey, payment, wanted.Resident)
	} else if !ok {
		return errChanged
	}
	after, d := f.payment, f.decision
	resident, _ := crdt.ParseRecordID(f.Resident) // Only questions use it, and they name a resident.
	switch wanted.Action {
	case "same":
		after.Resident, after.NotResident = resident, without(after.NotResident, resident)
	case "different":
		after = deniedFor(after, resident)
	case "forget":
		after.Resident, after.NotResident = households.ID{}, nil
	case "stop":
		d = decision{kind: stoppedGone, by: officer, day: survey.summary.Today, ground: wanted.From + "," + after.Until}
		if f.Kind == Twice {
			d.kind = stoppedTwice
		}
		after.Until, err = f.lastDayBefore(wanted.From, survey.summary.NextMonth)
	case "keep":
		d = decision{kind: keptPaying, by: officer, day: survey.summary.Today, ground: f.ground}
		d.why, err = s.parseReason(wanted.Reason)
	case "undo":
		if _, before, stopped := stopOf(f.payment, d); stopped {
			after.Until = before
		}
		d = decision{}
	}
	if err != nil {
		return err
	}
	change := households.Update(f.payment, after)
	if d != f.decision {
		maps.Copy(change.Values, fields.Values(paymentDecisions.values(d)...))
	}
	if wanted.Action == "stop" {
		lists, err := households.NewestListsPaying(s.cfg.Unfiltered, after.ID)
		if err != nil {
			return err
		}
		maps.Copy(change.Values, fields.Values(knownList.Set(lists[after.ID].Date)))
	}
	_, err = s.save(ctx, officer, change)
	return err
}

// deniedFor returns a row with the answer that it isn't a resident's.
func deniedFor(p households.Payment, resident households.ID) households.Payment {
	p.NotResident = append(without(p.NotResident, resident), resident)
	if p.Resident == resident {
		p.Resident = households.ID{}
	}
	return p
}

func without(ids []households.ID, unwanted households.ID) []households.ID {
	return slices.DeleteFunc(slices.Clone(ids), func(id households.ID) bool { return id == unwanted })
}

// answeredBy returns the finding about a row that a decision answers.
func (sv *survey) answeredBy(payment string, wanted PaymentDecision) (rowFinding, bool) {
	for _, f := range sv.rows {
		offered := slices.Contains(paymentActions[wanted.Action], f.Kind)
		if offered && f.Payment == payment && (f.Kind != MaybeGone || f.Resident == wanted.Resident) {
			return f, true
		}
	}
	if wanted.Action != "same" && wanted.Action != "different" {
		return rowFinding{}, false
	}
	for _, e := range sv.entitled {
		for _, p := range e.maybe {
			if p.ID.String() == payment && e.ID.String() == wanted.Resident {
				return rowFinding{Finding: Finding{Resident: wanted.Resident}, payment: p}, true
			}
		}
	}
	return rowFinding{}, false
}

// lastDayBefore checks the first month without payment, and returns the day before it.
func (f rowFinding) lastDayBefore(from, nextMonth string) (string, error) {
	first, err := time.Parse(monthLayout, from)
	earliest := cmp.Or(f.earliest, addMonths(nextMonth, -listedMonths))
	if err != nil || from < earliest || from > nextMonth {
		return "", node.Errorf(node.Invalid, "Hãy chọn một tháng từ %s đến %s.", "choose a month from %s to %s",
			showMonth(earliest), showMonth(nextMonth))
	}
	return first.AddDate(0, 0, -1).Format(time.DateOnly), nil
}

func (s *Service) parseReason(typed string) (string, error) {
	values, err := residentDecisions.Parse(s.cfg.Pack(), residentDecisions.Why.Set(typed))
	why := residentDecisions.Why.Get(fields.Values(values...))
	if err == nil && why == "" {
		err = node.Errorf(node.Invalid, "Hãy ghi lý do.", "give a reason")
	}
	return why, err
}

func (s *Service) save(ctx context.Context, officer string, changes ...engine.Change) ([]crdt.RecordID, error) {
	defer s.decided.Notify()
	return s.cfg.Unfiltered.Save(ctx, engine.Save{
		Officer: officer, Class: crdt.ClassRecords, Keeper: keeper, Changes: changes,
	})
}
