package benefits

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The kinds of decision about a row. The ground of a stop is its first month without payment, a comma, and the day
// until which the row was paid before. The ground of keeping a row is that of the finding.
const (
	stoppedGone  = "stopped_gone"
	stoppedTwice = "stopped_twice"
	keptPaying   = "kept"
)

// listedMonths is how long a stop stays on the page. After that, the row's own form can still undo it.
const listedMonths = 12

// rowFinding is a finding about a row, with what a decision on it needs.
type rowFinding struct {
	Finding
	payment  households.Payment
	decision decision
	review   households.Review // instead of the payment, if the row is a poverty list's
	ground   string            // what a decision to keep paying rests on
	earliest string            // the first month from which the row may be stopped; empty if any
}

func (c *commune) rowFindings() (all []rowFinding) {
	alike := map[string][]*row{} // the rows that go on, by person and benefit
	for _, r := range c.rows {
		if key := r.benefitKey(); key != "" && r.runsIn(c.summary.NextMonth) {
			alike[key] = append(alike[key], r)
		}
	}
	for _, r := range c.rows {
		if r.runsIn(c.summary.NextMonth) {
			all = append(all, c.checkRunning(r, alike[r.benefitKey()])...)
		} else if from, _, ok := stopOf(r.Payment, r.decision); ok {
			all = append(all, c.checkStopped(r, from, alike[r.benefitKey()])...)
		}
		if (r.Resident != (households.ID{}) || len(r.NotResident) > 0) && !isContradicted(r.Payment) {
			all = append(all, r.finding(Answered, answeredReason(r), rowReason(r.Payment)))
		}
	}
	return all
}

// benefit is what the row pays. Of the social pension and a social allowance only the higher is paid, so the two count
// as one thing.
func (r *row) benefit() households.PaymentKind {
	if r.Kind == households.SocialAllowance {
		return households.SocialPension
	}
	return r.Kind
}

// benefitKey is the same for rows that pay one person the same thing. It is empty if that can't be known.
func (r *row) benefitKey() string {
	kind := r.benefit()
	switch number := schema.Number(r.Number); {
	case kind == households.OtherPayment:
		return ""
	case len(r.owners) > 0:
		return string(kind) + " " + r.owners[0].ID.String()
	case number != "":
		return string(kind) + " " + number + " " + names.Key(r.Name)
	}
	return ""
}

// goneOwner returns the row's person if it is certainly hers, and she seems to have died or left.
func (r *row) goneOwner() *person {
	if len(r.owners) == 0 || slices.ContainsFunc(r.owners, func(p *person) bool { return !p.seemsGone() }) {
		return nil
	}
	return r.owners[0]
}

func (r *row) finding(kind Kind, reason, detail Reason) rowFinding {
	f := rowFinding{payment: r.Payment, decision: r.decision, Finding: Finding{
		Kind: kind, Payment: r.ID.String(), Name: r.Name, Year: r.Born.Year(), Hamlet: r.Hamlet,
		Reason: reason, Detail: detail,
	}}
	if len(r.owners) > 0 {
		f.about(r.owners[0])
	}
	return f
}

func (f *rowFinding) about(p *person) {
	f.Resident, f.Name, f.Head, f.Note = p.ID.String(), p.Name, p.head, p.Note
	f.Year, f.Hamlet = cmp.Or(p.Born.Year(), f.Year), cmp.Or(p.Hamlet, f.Hamlet)
}

// checkRunning looks at a row that goes on next month. alike has the row itself, and those that pay the same again.
func (c *commune) checkRunning(r *row, alike []*row) []rowFinding {
	next := c.summary.NextMonth
	if p := r.goneOwner(); p != nil {
		f := r.finding(Gone, goneReason(p, next), r.ownerReason(p))
		since := p.Since
		if p.Status == households.Present { // The day of that status isn't the day of her death.
			since = ""
		}
		f.ground = string(p.Status) + "," + since
		f.StopFrom = min(cmp.Or(addMonths(monthOf(since), 1), next), next)
		if p.Status == households.Unlisted || since == "" { // Only her note may say since when she has been gone.
			f.StopFrom = min(cmp.Or(monthAfterDeathIn(p.Note), next), next)
		}
		if since != "" {
			f.earliest = f.StopFrom
		}
		return []rowFinding{f.unlessKept(r.decision)}
	}
	if r.notesDeath() {
		f := r.finding(Gone, notedDeathReason(next), rowReason(r.Payment).and(verbatim(r.Note)))
		f.ground, f.StopFrom = "noted", min(cmp.Or(monthAfterDeathIn(r.Note), next), next)
		return []rowFinding{f.unlessKept(r.decision)}
	}
	questions := c.questions(r)
	if len(alike) < 2 {
		return questions
	}
	f := r.finding(Twice, twiceReason(len(alike), next), rowReason(r.Payment))
	f.ground, f.StopFrom, f.earliest = fmt.Sprint("rows,", len(alike)), next, min(monthOf(r.From), next)
	if i := slices.IndexFunc(alike, func(other *row) bool { return other.decision.keeps(f.ground) }); i >= 0 {
		if alike[i] != r {
			return questions // The decision is shown once, with the row that has it.
		}
		f = f.unlessKept(r.decision)
	}
	return append(questions, f)
}

// notesDeath reports whether the payment list itself says that the row's person has died.
func (r *row) notesDeath() bool {
	died, _ := households.DeathIn(r.Note)
	return died
}

// monthAfterDeathIn returns "" unless a note tells of a death and its month.
func monthAfterDeathIn(note string) string {
	_, when := households.DeathIn(note)
	return addMonths(monthOf(when), 1)
}

func (d decision) keeps(ground string) bool { return d.kind == keptPaying && d.ground == ground }

func (f rowFinding) unlessKept(d decision) rowFinding {
	if d.keeps(f.ground) {
		f.Kind, f.Detail, f.StopFrom = Kept, d.reason(), ""
	}
	return f
}

// questions asks about each person who is gone, and whom the row may be about.
func (c *commune) questions(r *row) (all []rowFinding) {
	possible := slices.Concat(r.candidates, r.owners)
	living := len(slices.DeleteFunc(slices.Clone(possible), (*person).seemsGone))
	for _, p := range possible {
		// One identity number that has left a household and is present in another has only moved within the commune.
		if p.seemsGone() && (len(r.owners) == 0 || p.Status == households.Died) && !c.isLeftToANamesake(r, p) {
			f := r.finding(MaybeGone, maybeGoneReason(p), candidateReason(r.Payment, living))
			f.about(p)
			all = append(all, f)
		}
	}
	return all
}

// isLeftToANamesake reports whether a row needn't be asked about for somebody who is gone: he had his own row of that
// kind when he went, and this one fits a living namesake who has none. A row with his number is always asked about.
func (c *commune) isLeftToANamesake(r *row, gone *person) bool {
	hasOwn := func(p *person, month string) bool {
		isAlike := func(own *row) bool { return own.benefit() == r.benefit() && own.runsIn(month) }
		return slices.ContainsFunc(c.owned[p], isAlike)
	}
	if r.Kind == households.OtherPayment || slices.Contains(gone.numbers, schema.Number(r.Number)) {
		return false
	}
	lacksOne := func(p *person) bool { return !p.seemsGone() && !hasOwn(p, c.summary.NextMonth) }
	return hasOwn(gone, monthOf(gone.Since)) && slices.ContainsFunc(r.candidates, lacksOne)
}

// stopOf returns the first month without payment, and the row's last day before it was stopped. ok is false unless the
// row still ends as an officer's stop made it.
func stopOf(p households.Payment, d decision) (from, before string, ok bool) {
	from, before, _ = strings.Cut(d.ground, ",")
	isStop := d.kind == stoppedGone || d.kind == stoppedTwice
	return from, before, isStop && addMonths(monthOf(p.Until), 1) == from
}

// checkStopped warns if a stop has lost its reason: the death was a mistake, or each of two machines has stopped
// another one of a person's two rows. running are the rows like it that go on.
func (c *commune) checkStopped(r *row, from string, running []*row) []rowFinding {
	if r.goneOwner() == nil && !r.notesDeath() {
		possible := slices.Concat(r.owners, r.candidates)
		living := slices.ContainsFunc(possible, func(p *person) bool { return !p.seemsGone() })
		if r.decision.kind == stoppedGone && living || r.decision.kind == stoppedTwice && len(running) == 0 {
			return []rowFinding{r.finding(Unfounded, unfoundedReason(r.decision, from), r.decision.reason())}
		}
	}
	if addMonths(monthOf(r.decision.day), listedMonths) < c.summary.NextMonth {
		return nil
	}
	return []rowFinding{r.finding(Stopped, stoppedReason(r.Kind, from), r.decision.reason())}
}
