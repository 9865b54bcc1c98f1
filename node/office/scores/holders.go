package scores

import (
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/office/scores/formula"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
)

// This file says from when each of the holders that package facts names answers for work in a month's score.

// noticeMS is how long before an officer leaves her work may be handed over for that reason.
const noticeMS = 31 * 24 * 60 * 60 * 1000

// readTenures sets the tenures of the round that a month belongs to, with sign-in names, and nextRoundMS.
func (p *piece) readTenures(s staff, whole *engine.View, month formula.Month) {
	c, stored := p.register, facts.Stored(p.register, p.record.Values)
	for _, round := range slices.Backward(facts.Rounds(c, whole.Values)) {
		if began := orZero(facts.Stored(c, round).Reopened); began > month.To {
			p.nextRoundMS = began
		}
	}
	for _, t := range facts.Tenures(c, whole.Values) {
		t.Officer, t.By = s.idOf(t.Officer), s.idOf(t.By)
		followsDelay := t.Basis == facts.Listed && p.FirstDue != 0 && p.FirstDue < t.SinceMS &&
			(p.Ended == 0 || t.SinceMS <= p.Ended)
		switch last := len(p.tenures) - 1; {
		case p.isLater(t.SinceMS), t.Basis != facts.Assigned && t.SinceMS > month.To:
		case stored.Reopened != nil && t.SinceMS < *stored.Reopened:
			p.tenures = []facts.Tenure{t}
		case last >= 0 && t.Basis != facts.Assigned && p.tenures[last].Basis != facts.Assigned &&
			(!followsDelay || p.tenures[last].Officer == ""):
			// A list doesn't tell on which day the work changed hands, so its last officer answers for all of it, but
			// for a deadline that was missed while the lists named another.
			p.tenures[last].Officer, p.tenures[last].Basis = t.Officer, t.Basis
		default:
			p.tenures = append(p.tenures, t)
		}
	}
}

// holdersOf returns who answers for a piece of work from when, as far as it matters in a month.
func holdersOf(s staff, p piece, month formula.Month) []formula.Holder {
	c, v := p.register, p.record
	holders := []formula.Holder{{Officer: p.tenures[0].Officer, Since: receivedAt(c, v)}}
	if len(c.Moves) == 0 && c.StatusField == "" && !v.Imported && v.Values[c.AssignedField] == nil {
		holders[0].Officer = s.idOf(enteredBy(v, facts.EndField(c))) // An entry in a book is finished by entering it.
	}
	for i, t := range p.tenures[1:] {
		last, before := &holders[len(holders)-1], p.tenures[i]
		next := formula.Holder{Officer: t.Officer, Since: t.SinceMS, Handover: t.Handover != "" && !s.isUntrue(before, t)}
		if before.Basis != facts.Assigned && last.Officer != "" && t.Officer != last.Officer {
			// She wasn't given it here, so she gives nothing back. But she keeps her earlier months, and her delay.
			if next.Handover = true; t.SinceMS <= month.To && (p.FirstDue == 0 || t.SinceMS <= p.FirstDue) {
				last.Officer, next.Handover = "", false
			}
		}
		// Who takes work that nobody has, answers for it from its receipt, but in no earlier month.
		takes := last.Officer == "" && t.By == t.Officer && t.SinceMS <= max(month.To, v.CreatedMS)
		if t.Officer == last.Officer || takes {
			last.Officer = t.Officer
			continue
		}
		if left, ok := s.leftAt(last.Officer); ok && last.Since < left && left < t.SinceMS {
			holders = append(holders, formula.Holder{Since: left, Handover: true}) // Nobody had it in between.
		}
		holders = append(holders, next)
	}
	return holders
}

// isLater reports whether a moment belongs to a later round of the work.
func (p piece) isLater(ms int64) bool { return p.nextRoundMS != 0 && ms >= p.nextRoundMS }

// isUntrue reports whether a handover says that the officer before has left, while the list of officers doesn't.
func (s staff) isUntrue(before, t facts.Tenure) bool {
	left, ok := s.leftAt(before.Officer)
	return t.Handover == steps.Left && (!ok || left-noticeMS > t.SinceMS)
}

// leftAt returns an officer's last millisecond at the office, if she has left or will.
func (s staff) leftAt(id string) (int64, bool) {
	officer, _ := s.officer(id)
	day, err := time.ParseInLocation(time.DateOnly, officer.Left, s.pack.Zone())
	return day.UnixMilli() - 1, err == nil
}

// ScoreHandover is a change by which work went from a sheet's officer to another.
type ScoreHandover struct {
	AtMS   int64  `json:"at_ms"`
	To     string `json:"to" doc:"A name; empty if it went to nobody."`
	Own    bool   `json:"own,omitempty" doc:"She made the change herself."`
	Untrue bool   `json:"untrue,omitempty" doc:"It says that she has left, and she hasn't."`
}

// handoversFrom returns each time that a piece went from an officer to another until the period's end.
func (r *reading) handoversFrom(p piece, officer string) (all []ScoreHandover) {
	for i := 1; i < len(p.tenures); i++ {
		before, t := p.tenures[i-1], p.tenures[i]
		if before.Officer == officer && t.Officer != officer && t.SinceMS <= r.span.To {
			to, _ := r.officer(t.Officer)
			all = append(all, ScoreHandover{t.SinceMS, to.Name, t.By == officer, r.isUntrue(before, t)})
		}
	}
	return all
}
