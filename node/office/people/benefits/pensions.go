package benefits

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/node/office/people/benefits/pension"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// entitled is a resident who is old enough for the social pension, or will be soon, and isn't known to be served.
type entitled struct {
	*person
	pension.Entitlement
	today string
	class households.Class
	round int

	smaller []households.Payment // hers, and too small to exclude her
	maybe   []households.Payment // that would exclude her if they were hers
}

// entitled returns those people, with who reached the age first at the top. served has a row of the payment list for
// each of the others who is old enough.
func (c *commune) entitled() (all []entitled, served map[households.ID]households.ID) {
	served = map[households.ID]households.ID{}
	possible := c.possibleRows()
	for _, p := range c.people {
		review := c.reviews[p.Household]
		e := entitled{person: p, today: c.summary.Today, class: review.Class, round: review.Year}
		var ok bool
		if e.Entitlement, ok = c.outlook.Entitlement(birthOf(p.Born), e.class); !ok || p.seemsGone() {
			continue
		}
		var excluding []households.Payment
		if excluding, e.smaller = e.weigh(c.owned[p]); len(excluding) == 0 {
			e.maybe, _ = e.weigh(possible[p])
			all = append(all, e)
		} else {
			served[p.ID] = excluding[0].ID
		}
	}
	for i := range all { // In a loop of its own, so that the copies lie together.
		all[i].person = all[i].clone()
	}
	slices.SortStableFunc(all, func(a, b entitled) int { return cmp.Compare(a.Birthday, b.Birthday) })
	return all, served
}

// saidDead asks about each death that nobody has confirmed. The note may be wrong or misread, so she stays in sight,
// but she is owed nothing until that is settled. payments are the findings about the payment list.
func (c *commune) saidDead(payments []rowFinding) (all []rowFinding) {
	for _, p := range c.people {
		if p.isSaidDead() {
			f := rowFinding{Finding: Finding{Kind: SaidDead, Reason: saidDeadReason, Detail: saidDeadAdvice}}
			f.about(p)
			if slices.ContainsFunc(payments, func(row rowFinding) bool { return row.isPaidAfterGoing(f.Resident) }) {
				f.Reason = f.Reason.join("; ", stillPaidReason)
			}
			all = append(all, f)
		}
	}
	return all
}

func birthOf(born households.Born) pension.Birth {
	if born.IsDay() {
		return pension.Birth{Day: string(born)}
	}
	year, _ := strconv.Atoi(born.Year()) // 0 if it is unknown
	return pension.Birth{Year: year}
}

// weigh sorts the rows that run when she is entitled into those that stand for the social pension, and those that are
// known to be smaller. An allowance for merit, and the like, is neither.
func (e entitled) weigh(rows []*row) (excluding, smaller []households.Payment) {
	for _, r := range rows {
		switch {
		case !r.runsIn(monthOf(e.From)) || r.Kind == households.Merit || r.Kind == households.OtherPayment:
		case r.Kind != households.SocialPension && r.Amount > 0 && r.Amount < e.Rule.Amount:
			smaller = append(smaller, r.Payment)
		default:
			excluding = append(excluding, r.Payment)
		}
	}
	return excluding, smaller
}

// ground is what "not eligible" rests on: her age band, her class, and the parts of the rule that say who is eligible.
func (e entitled) ground() string {
	r := e.Rule
	return fmt.Sprint(e.Age, ",", e.class, ",", r.Age, ",", r.LowerAge, ",", r.Classes, ",", r.Amount, ",", r.YearOnly)
}

// hasLapsed reports whether she was found not eligible under other circumstances than today's.
func (e entitled) hasLapsed() bool {
	return Kind(e.decision.kind) == Ineligible && e.decision.ground != e.ground()
}

// findings returns a question for each row that may be hers, and then how her case stands. She isn't proposed while
// there is a question. Once her case is in hand or decided, only rows on which machines disagree are asked about.
func (e entitled) findings(requests []request, summary *Findings, hidden func(request) bool) []Finding {
	f := Finding{
		Kind: Due, Resident: e.ID.String(), Name: e.Name, Year: e.Born.Year(), Hamlet: e.Hamlet, From: e.From,
		Head: e.head, Note: e.Note, Reason: e.ageReason(),
	}
	var questions, disputed []Finding
	for _, payment := range e.maybe {
		question := f
		question.Kind, question.Payment, question.Detail = MaybePaid, payment.ID.String(), maybePaidReason(payment)
		questions = append(questions, question)
		if isContradicted(payment) && slices.Contains(e.records, payment.Resident) {
			disputed = append(disputed, question)
		}
	}
	hers := requestsOf(e.person, requests)
	switch decided := Kind(e.decision.kind); {
	case len(hers.open) > 1:
		f.Kind, f.Detail, f.Dossiers = DoubleRequest, openReason(hers.open), dossiersOf(hers.open)
	case len(hers.open) == 1:
		f.Kind, f.Detail, f.Dossiers = InHand, openReason(hers.open), dossiersOf(hers.open)
	case len(hers.finished) > 0 && !hers.finished[0].isMissedBy(summary.PaymentLatest):
		f.Kind, f.Dossiers = Granted, dossiersOf(hers.finished[:1])
		f.Detail = grantedReason(hers.finished[0], summary.HasPayments)
	case decided == Declined || decided == Ineligible && !e.hasLapsed():
		f.Kind, f.Detail = decided, e.decision.reason()
	case len(e.maybe) > 0:
		return questions
	default:
		hers.deaths = slices.DeleteFunc(hers.deaths, hidden)
		f.Detail = e.dueReason(hers, summary.HasPayments)
		f.Dossiers = dossiersOf(slices.Concat(hers.finished, hers.namesakes, hers.deaths))
	}
	return append(disputed, f)
}
