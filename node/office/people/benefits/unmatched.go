package benefits

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// While a row matches nobody, its household's elderly may be missing from the findings, or its payee may be offered a
// pension that she has. So the page lists these rows, and an officer gives each to a resident.

// unmatched returns the running payments that fit no resident, and the current poverty lists' rows without a household.
func (c *commune) unmatched() (all []rowFinding) {
	for _, r := range c.rows {
		if r.runsIn(c.summary.NextMonth) && len(r.owners)+len(r.candidates) == 0 {
			reason := Reason{"Được chi trả, nhưng không khớp với nhân khẩu nào", "Is paid, but matches no resident"}
			all = append(all, r.finding(UnmatchedPayment, reason, rowReason(r.Payment)))
		}
	}
	for _, r := range c.listed {
		if c.isUnplaced(r) && r.Year >= c.summary.Round {
			reason := say("Có trong danh sách hộ nghèo, nhưng chưa rõ là hộ nào",
				"Is on the poverty list, without a household")
			all = append(all, reviewFinding(UnmatchedReview, r, reason))
		}
	}
	return all
}

func (c *commune) isUnplaced(r households.Review) bool {
	_, placed := c.homes[r.Household]
	return !placed
}

// givenReviews returns the current poverty lists' rows that an officer has given to a household.
func (c *commune) givenReviews() (all []rowFinding) {
	for _, r := range c.listed {
		if home, placed := c.homes[r.Household]; placed && r.Year >= c.summary.Round {
			reason := say("Đã xác nhận dòng này là của hộ %s", "Confirmed as the row of the household of %s", home.Head)
			all = append(all, reviewFinding(Answered, r, reason))
		}
	}
	return all
}

func reviewFinding(kind Kind, r households.Review, reason Reason) rowFinding {
	class := cmp.Or(classNames[r.Class], Reason{"hộ không nghèo", "not poor"})
	return rowFinding{review: r, Finding: Finding{
		Kind: kind, Review: r.ID.String(), Name: r.Name, Year: r.Born.Year(), Hamlet: r.Hamlet,
		Reason: reason, Detail: say("%s theo đợt rà soát %d", "%s by the review of %d", class, r.Year),
	}}
}

// ReviewDecision is what an officer does about a poverty list's row for which no household was found.
type ReviewDecision struct {
	Action   string `json:"action" enum:"same,forget" doc:"same gives the row to a household, and forget takes that back."`
	Resident string `json:"resident,omitempty" maxLength:"64" doc:"For same: any member of that household."`
}

type reviewInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body ReviewDecision
}

func (s *Service) decideReview(ctx context.Context, caller route.Caller, in *reviewInput) (BenefitDecided, error) {
	if err := caller.Need(ctx, schema.SeeResidents); err != nil {
		return BenefitDecided{}, err
	}
	return BenefitDecided{}, s.DecideReview(ctx, caller.Officer.Name, in.ID, in.Body)
}

// DecideReview gives a poverty list's row to a household, or takes it away again.
func (s *Service) DecideReview(ctx context.Context, officer, review string, wanted ReviewDecision) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	survey, err := s.currentSurvey()
	if err != nil {
		return err
	}
	offered := survey.unmatched
	if wanted.Action == "forget" {
		offered = survey.rows
	}
	i := slices.IndexFunc(offered, func(f rowFinding) bool { return f.Review == review })
	if i < 0 || review == "" {
		return errChanged
	}
	before, after := offered[i].review, offered[i].review
	if wanted.Action == "forget" {
		after.Household = households.ID{}
		_, err = s.save(ctx, officer, households.Update(before, after))
		return err
	}
	resident, err := s.chosenResident(ctx, survey, wanted.Resident)
	if err != nil {
		return err
	}
	if after.Household = resident.Household; after.Household == (households.ID{}) {
		return node.Errorf(node.Invalid, "Người này chưa thuộc hộ nào. Hãy chọn một người khác trong hộ.",
			"this person belongs to no household; choose another member")
	}
	// Of a household's reviews in one year the newest record counts, so the row becomes a new one.
	_, err = s.save(ctx, officer,
		households.Create("", after), engine.Change{Collection: households.Reviews, Record: &before.ID, Delete: true})
	return err
}

// givePayment confirms whom a row is about that matches nobody. The caller holds s.mu.
func (s *Service) givePayment(ctx context.Context, officer string, survey *survey, payment, residentID string) error {
	i := slices.IndexFunc(survey.unmatched, func(f rowFinding) bool { return f.Payment == payment })
	if i < 0 || payment == "" {
		return errChanged
	}
	resident, err := s.chosenResident(ctx, survey, residentID)
	if err != nil {
		return err
	}
	before, after := survey.unmatched[i].payment, survey.unmatched[i].payment
	if households.NumbersDiffer(before.Number, resident.Number) {
		return node.Errorf(node.Invalid,
			"Dòng chi trả và người này có hai số định danh khác nhau. Nếu đúng là một người, hãy sửa số ghi sai trước.",
			"the row and this person have different identity numbers; if that is a mistake, correct it first")
	}
	after.Resident, after.NotResident = resident.ID, without(after.NotResident, resident.ID)
	_, err = s.save(ctx, officer, households.Update(before, after))
	return err
}

// chosenResident returns a resident, with the household that counts if her records were merged.
func (s *Service) chosenResident(
	ctx context.Context, survey *survey, chosen string,
) (r households.Resident, err error) {
	id, err := crdt.ParseRecordID(chosen)
	if err != nil {
		return r, node.Errorf(node.Invalid, "Hãy chọn một nhân khẩu.", "choose a resident")
	}
	own, err := s.cfg.Unfiltered.Get(ctx, households.Residents, id)
	if err != nil {
		return r, err
	}
	where, err := s.cfg.Unfiltered.Get(ctx, households.Residents, survey.version.merges.Whereabouts(id))
	if err != nil {
		return r, err
	}
	if r = households.ResidentOf(id, own.Values); r.Name == "" {
		return r, errChanged
	}
	return r.WithWhereabouts(households.ResidentOf(where.ID, where.Values)), nil
}
