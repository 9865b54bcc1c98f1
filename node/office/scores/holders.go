package scores

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/scores/formula"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/schema"
)

const (
	dayMS = 24 * 60 * 60 * 1000
	// noticeMS is how long before an officer leaves her work may be handed over for that reason.
	noticeMS = 31 * dayMS
)

// holdersOf returns who has had a piece of work, from its changes of holder, as far as it matters in a month.
func holdersOf(s staff, p piece, month formula.Month) []formula.Holder {
	holders := []formula.Holder{{Since: receivedAt(p.register, p.record)}}
	for i, change := range p.changes {
		last := &holders[len(holders)-1]
		if last.Officer = cmp.Or(last.Officer, change.from); p.Ended != 0 && change.Since > endedBy(p.register, p.record) {
			wasLate, later := p.FirstDue != 0 && p.Ended > p.Waits.Deadline(p.FirstDue, 0), p.changes[i:]
			finisher, _ := finisherOf(s, p)
			passedOn := keeperOf(finisher, later, wasLate) == finisher || later[len(later)-1].by == finisher
			if last.Officer == "" && wasLate && finisher != "" && passedOn {
				if p.Ended <= month.To {
					last.Officer = finisher
				}
				return withListed(s, p, month, holders, true)
			}
			if keeper := keeperOf(last.Officer, later, wasLate); keeper != "" {
				last.Officer = keeper
				return holders
			}
			break // It corrects who did the work.
		}
		// Who takes work that nobody has, answers for it from its receipt, but in no earlier month.
		takes := last.Officer == "" && change.by == change.Officer && change.Since <= max(month.To, p.record.CreatedMS)
		if change.Officer == last.Officer || takes {
			last.Officer = change.Officer
			continue
		}
		if left, ok := s.leftAt(last.Officer); ok && last.Since < left && left < change.Since {
			holders = append(holders, formula.Holder{Since: left, Handover: true}) // Nobody had it in between.
		}
		change.Handover = change.why != "" && !change.isUntrue(s)
		holders = append(holders, change.Holder)
	}
	holders[len(holders)-1].Officer = holderOf(s, p, month)
	return withListed(s, p, month, holders, p.record.Values[p.register.AssignedField] == nil)
}

// keeperOf returns who keeps finished work in spite of the changes after its end, or "" if the last one corrects who
// did it. Nobody can rid herself of a delay by naming a colleague afterwards. Nor does a handover move finished work:
// its machine hadn't heard of the end.
func keeperOf(holder string, later []change, wasLate bool) (keeper string) {
	for _, c := range later {
		if holder != "" && (c.why != "" || wasLate && (c.by == holder || c.by != "" && c.by == c.from)) {
			keeper = holder
		} else {
			holder, keeper = c.Officer, ""
		}
	}
	return keeper
}

// withListed gives work that nobody had to a list's officer. She counts only in the months before an assignment here,
// or she would seem to have given it back.
func withListed(s staff, p piece, month formula.Month, holders []formula.Holder, unassigned bool) []formula.Holder {
	if holders[0].Officer == "" && (len(holders) == 1 && unassigned || len(holders) > 1 && holders[1].Since > month.To) {
		listings := facts.Listings(p.register, p.record.Values)
		holders[0].Officer = s.idOf(facts.ListedAt(listings, min(month.To, cmp.Or(p.Ended, month.To))))
	}
	return holders
}

// keepChangesOfRound leaves out the changes of holder in the other rounds of reopened work, and sets nextRoundMS.
func (p *piece) keepChangesOfRound(whole *engine.View, month formula.Month) {
	for _, round := range slices.Backward(facts.Rounds(p.register, whole.Values)) {
		began := facts.Stored(p.register, round).Reopened
		if began == nil {
			return
		}
		i := slices.IndexFunc(p.changes, func(c change) bool { return c.Since >= *began })
		if *began <= month.To {
			p.changes = slices.DeleteFunc(p.changes, func(c change) bool { return c.Since < *began })
			return
		}
		switch p.nextRoundMS = *began; {
		case i >= 0 && p.changes[i].from == "":
			p.record.Values[p.register.AssignedField], p.changes = nil, p.changes[:i]
		case i >= 0:
			p.record.Values[p.register.AssignedField], p.changes = p.changes[i].from, p.changes[:i]
		}
	}
}

// isLater reports whether a moment belongs to a later round of the work.
func (p piece) isLater(ms int64) bool { return p.nextRoundMS != 0 && ms >= p.nextRoundMS }

// isUntrue reports whether a handover says that its officer has left, while the list of officers doesn't.
func (c change) isUntrue(s staff) bool {
	left, ok := s.leftAt(c.from)
	return c.why == steps.Left && (!ok || left > c.Since+noticeMS)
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
	for _, c := range p.changes {
		if c.from == officer && c.Officer != officer && c.Since <= r.span.To {
			to, _ := r.officer(c.Officer)
			all = append(all, ScoreHandover{AtMS: c.Since, To: to.Name, Own: c.by == officer, Untrue: c.isUntrue(r.staff)})
		}
	}
	return all
}

// holderOf returns who has a record now. One that was never assigned is the work of whoever finished it, from the
// month of its ending on.
func holderOf(s staff, p piece, month formula.Month) string {
	c, v := p.register, p.record
	if name := v.Values[c.AssignedField]; name != nil {
		return s.idOf(name)
	}
	if len(c.Moves) == 0 && c.StatusField == "" && !v.Imported { // An entry in a book is finished by entering it.
		return s.idOf(enteredBy(v, endField(c).Name))
	}
	finisher, at := finisherOf(s, p)
	if cmp.Or(p.Ended, at) > month.To {
		return ""
	}
	return finisher
}

// finisherOf returns whose step finished a piece of work, or "", and when.
func finisherOf(s staff, p piece) (officer string, atMS int64) {
	c := p.register
	name, atMS := facts.Finisher(c, p.record.Values, endField(c).Name, cmp.Or(p.nextRoundMS, math.MaxInt64))
	return s.idOf(name), atMS
}

// change is a change of a record's holder.
type change struct {
	formula.Holder
	from, by string
	why      steps.Handover
}

// repeatsHolder reports whether a save only wrote the holder again, as finishing work or starting it in the form does.
// Such a save may also replace a holder who had already given way to this one.
func repeatsHolder(c *schema.Collection, save engine.Saved, holder engine.Wrote) bool {
	changesStatus := slices.ContainsFunc(save.Wrote, func(w engine.Wrote) bool { return w.Field == c.StatusField })
	for _, replaced := range holder.Replaced {
		if replaced.Value == holder.Value {
			return len(holder.Replaced) == 1 || changesStatus
		}
	}
	return false
}

// changesOfHolder reads a record's changes of holder, oldest first. Its history has them all, including those made in
// the form, until old entries are compacted. Its steps last, but say less.
func (o *Office) changesOfHolder(
	ctx context.Context, s staff, c *schema.Collection, v *engine.View,
) (changes []change, err error) {
	writes := decidingWrites(v, c.AssignedField)
	assignments := slices.DeleteFunc(standingSteps(c, v), func(step steps.Step) bool { return step.To == "" })
	if len(writes) == 0 || len(assignments) == 0 && len(writes[0].Replaced) == 0 && writes[0].AtMS <= v.CreatedMS {
		return nil, nil
	}
	standing := standingSteps(c, v)
	// A change whose time can't be true takes effect with the record's next save, and until then not at all.
	earliest, now := min(v.CreatedMS, receivedAt(c, v))-dayMS, o.nowMS()
	nextSave := now + 1
	saves, err := o.savesOf(ctx, c, v)
	if err != nil {
		return nil, err
	}
	for n, save := range saves {
		at, latest := timeOfSave(c, standing, save), min(now, nextSave)
		if at < earliest || at > latest {
			at = min(nextSave, cmp.Or(endedBy(c, v), nextSave))
		}
		nextSave = at
		i := slices.IndexFunc(save.Wrote, func(w engine.Wrote) bool { return w.Field == c.AssignedField })
		step, logged := undo.OfSave(c, save)
		place := slices.IndexFunc(standing, step.Is)
		if i < 0 || logged && place < 0 || save.Wrote[i].Why != crdt.Visible {
			continue
		}
		wrote := save.Wrote[i]
		if step.To == "" && repeatsHolder(c, save, wrote) {
			continue
		}
		next := change{formula.Holder{Officer: s.idOf(wrote.Value), Since: at}, "", s.idOf(save.Officer), step.Handover}
		if next.from = s.idOf(step.From); len(wrote.Replaced) > 0 {
			next.from = s.idOf(wrote.Replaced[0].Value)
		} else if save.AtMS <= v.CreatedMS {
			next.by = next.Officer // She has had it from its beginning.
		}
		if n+1 < len(saves) { // Nor does it take effect before the save that it follows.
			if previous := timeOfSave(c, standing, saves[n+1]); at < previous && previous <= latest {
				next.Since = previous
			}
		}
		if logged && standing[place].WasMS != 0 {
			next.Since = standing[place].AtMS
		}
		changes, nextSave = append(changes, next), next.Since
		assignments = slices.DeleteFunc(assignments, step.Is)
	}
	slices.Reverse(changes)
	for i := 1; i < len(changes); i++ {
		if before := changes[i-1]; changes[i].from == before.Officer && before.from != "" {
			changes[i].Since = max(changes[i].Since, before.Since) // Two machines' clocks may differ a little.
		}
	}
	for _, step := range assignments {
		holder := formula.Holder{Officer: s.idOf(step.To), Since: step.AtMS}
		changes = append(changes, change{holder, s.idOf(step.From), s.idOf(step.Officer), step.Handover})
	}
	slices.SortStableFunc(changes, func(a, b change) int { return cmp.Compare(a.Since, b.Since) })
	return changes, nil
}

// savesOf returns a record's saves, each before those that it saw.
func (o *Office) savesOf(ctx context.Context, c *schema.Collection, v *engine.View) (saves []engine.Saved, err error) {
	for cursor := ""; ; {
		history, err := o.Unfiltered.History(ctx, c.ID, v.ID, cursor, engine.MaxPage)
		if err != nil {
			return nil, err
		}
		if saves, cursor = append(saves, history.Saves...), history.Next; cursor == "" {
			restoreSteps(c, v, saves)
			return saves, nil
		}
	}
}

// timeOfSave returns when a save was made, or the time to which its step has been corrected.
func timeOfSave(c *schema.Collection, standing []steps.Step, save engine.Saved) int64 {
	step, logged := undo.OfSave(c, save)
	if i := slices.IndexFunc(standing, step.Is); logged && i >= 0 && standing[i].WasMS != 0 {
		return standing[i].AtMS
	}
	return cmp.Or(save.EffectiveMS, save.AtMS)
}

// decidingWrites returns the current writes of a field that is no list. One that only repeats a value, as finishing
// work does with its holder, has the author and the time of the write that it repeats.
func decidingWrites(v *engine.View, field string) []engine.Sibling {
	writes := slices.Clone(v.Cells[field].Siblings)
	for i, w := range writes {
		if len(w.Replaced) == 0 {
			continue
		}
		last := slices.MaxFunc(w.Replaced, func(a, b engine.Replaced) int { return cmp.Compare(a.AtMS, b.AtMS) })
		if last.Value == w.Value {
			writes[i] = engine.Sibling{Value: w.Value, Officer: last.Officer, AtMS: last.AtMS}
		}
	}
	return writes
}
