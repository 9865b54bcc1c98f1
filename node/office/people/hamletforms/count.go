package hamletforms

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/people/damages"
)

// This file counts a hamlet's casualties from its forms, their corrections and the office's notes in them. It reads no
// name, and no time puts one form after another.

// toll has the dead, the missing and the injured.
type toll [3]damages.Span

const dead = 0 // its place in a toll

func (t toll) hasAnybody() bool { return t[0].High+t[1].High+t[2].High > 0 }

func (t toll) isWithin(other toll) bool {
	return t[0].High <= other[0].High && t[1].High <= other[1].High && t[2].High <= other[2].High
}

// or returns the range of two statements about one household, of which either may be the later.
func (t toll) or(other toll) toll {
	for i, n := range other {
		t[i] = between(min(t[i].Low, n.Low), max(t[i].High, n.High))
	}
	return t
}

func between(low, high float64) damages.Span { return damages.Span{Value: low, Low: low, High: high} }

// note is what an office's register says of the household that a form was entered under.
type note struct {
	Record    crdt.RecordID // the note is void once the form is entered as another
	Household crdt.RecordID // one of its entries
	Toll      toll
	Covered   bool // a disaster report has these casualties
}

func (n note) item() string {
	t := n.Toll
	return fmt.Sprintf("%s %s %v %v %v %v %v %v %t",
		n.Record, n.Household, t[0].Low, t[0].High, t[1].Low, t[1].High, t[2].Low, t[2].High, n.Covered)
}

// notesIn returns an entered form's notes. It has several while machines that were apart haven't met.
func notesIn(items []string, entered crdt.RecordID) (all []note) {
	for _, item := range items {
		var record, household string
		var t toll
		var covered bool
		_, err := fmt.Sscan(item,
			&record, &household, &t[0].Low, &t[0].High, &t[1].Low, &t[1].High, &t[2].Low, &t[2].High, &covered)
		if err == nil && idIn(record) == entered {
			all = append(all, note{entered, idIn(household), t.or(t), covered})
		}
	}
	return all
}

// stands returns the casualties of a form's household: the office's numbers, or else the head's.
func (r row) stands() toll {
	if len(r.Notes) == 0 && r.State == stateEntered && r.Unharmed { // 1.3.0 notes no more than this.
		return toll{}
	} else if len(r.Notes) == 0 {
		return r.Says
	}
	t := r.Notes[0].Toll
	for _, n := range r.Notes[1:] {
		t = t.or(n.Toll)
	}
	return t
}

// covers reports whether a form says that a report has some casualties. That holds for good, but not for more of them.
func (r row) covers(t toll) bool {
	if len(r.Notes) == 0 { // 1.3.0 writes only the flag.
		return r.Reported && t.isWithin(r.Says)
	}
	return slices.ContainsFunc(r.Notes, func(n note) bool { return n.Covered && t.isWithin(n.Toll) })
}

// isUnreported reports whether a form's household may have casualties that no report has.
func (r row) isUnreported() bool {
	lacks := func(n note) bool { return n.Toll.hasAnybody() && !r.covers(n.Toll) }
	if len(r.Notes) > 0 {
		return slices.ContainsFunc(r.Notes, lacks)
	}
	return lacks(note{Toll: r.stands()})
}

// digest identifies what is entered and noted in a hamlet's forms. A machine that writes it has seen them all, so the
// households that their notes tell apart are different ones.
func digest(hamlet []row) string {
	var text []byte
	for _, r := range hamlet {
		if r.State == stateEntered {
			text = append(append(text, r.ID[:]...), r.Record[:]...)
			text = append(append(text, strings.Join(r.Items, ",")...), '\n')
		}
	}
	return downlink.Digest(text)[:16]
}

// households groups the forms that are known to be about one household.
func (x index) households(hamlet []row) (groups [][]row) {
	joined := map[crdt.RecordID]crdt.RecordID{}
	find := func(id crdt.RecordID) crdt.RecordID {
		for next, ok := joined[id]; ok; next, ok = joined[id] {
			id = next
		}
		return id
	}
	join := func(a, b crdt.RecordID) {
		if a, b = find(a), find(b); a != b {
			joined[a] = b
		}
	}
	for _, r := range hamlet {
		if join(r.ID, x.keyOf(r).first); r.State == stateEntered {
			join(r.ID, r.Record)
		}
		for _, n := range r.Notes {
			join(r.ID, n.Household)
		}
	}
	at := map[crdt.RecordID]int{}
	for _, r := range hamlet {
		if _, known := at[find(r.ID)]; !known {
			at[find(r.ID)], groups = len(groups), append(groups, nil)
		}
		groups[at[find(r.ID)]] = append(groups[at[find(r.ID)]], r)
	}
	return groups
}

// claim is what the forms of one household say together.
type claim struct {
	toll       toll
	stated     bool // some form isn't returned
	entered    bool
	open       bool // a form waits, or the household's casualties aren't reported
	retracted  bool // a form has had more dead than there may be
	receivedMS int64
}

func (x index) claimOf(household []row) (c claim) {
	var everDead, unaccepted float64
	for _, r := range household {
		everDead, c.receivedMS = max(everDead, r.Says[dead].High), max(c.receivedMS, r.ReceivedMS)
		accepted, replaced := x.replaced[r.ID]
		if r.State == stateReturned || accepted {
			continue
		}
		t := r.stands()
		if entered, is := x.repeated(r); is {
			t = entered.stands()
		}
		c.entered = c.entered || r.State == stateEntered
		c.open = c.open || r.State == stateWaiting || r.isUnreported()
		unaccepted = max(unaccepted, t[dead].High)
		// A correction replaces what the head has said. It can't know what an officer or another form has added.
		if replaced && t == r.Says && x.isAnsweredAgain(r, household) {
			continue
		}
		if c.stated {
			t = t.or(c.toll)
		}
		c.toll, c.stated = t, true
	}
	c.toll[dead].High = unaccepted // Only an officer lowers the dead.
	c.retracted = everDead > c.toll[dead].Low
	return c
}

// isAnsweredAgain reports whether a correction of a form has casualties. One that has none claims nothing about them.
func (x index) isAnsweredAgain(r row, household []row) bool {
	return slices.ContainsFunc(household, func(later row) bool {
		return later.Answered && later.State != stateReturned && slices.Contains(x.ancestors(later.ID), r.ID)
	})
}

// count returns those casualties of a hamlet's forms that wait or aren't reported. The forms are in the order of their
// IDs. The numbers are exact once all forms are entered, and one machine has compared their households.
func (x index) count(hamlet []row) (sum toll) {
	all := digest(hamlet)
	compared := slices.ContainsFunc(hamlet, func(r row) bool { return r.Compared == all })
	var distinct, unsettled, closed []claim // An unsettled one may be about any other's household.
	var retracted bool
	for _, household := range x.households(hamlet) {
		c := x.claimOf(household)
		switch retracted = retracted || c.retracted; {
		case !c.stated:
		case !c.open:
			closed = append(closed, c)
		case c.entered && compared:
			distinct = append(distinct, c)
		default:
			unsettled = append(unsettled, c)
		}
	}
	// A form that waits may be outdated by one of the same weeks that needs no further report.
	closed = slices.DeleteFunc(closed, func(c claim) bool {
		return !slices.ContainsFunc(unsettled, func(u claim) bool {
			return (time.Duration(u.receivedMS-c.receivedMS) * time.Millisecond).Abs() <= disasterDays*24*time.Hour
		})
	})
	for i := range sum {
		var low, high float64
		for _, c := range slices.Concat(distinct, unsettled) {
			high += c.toll[i].High
		}
		lows, doubtful := lowsOf(distinct, i), lowsOf(unsettled, i)
		mayFall := len(doubtful) > 0 && (i != dead || retracted) // A further form doesn't take a death back.
		for n, own := range lows {
			if mayFall && n < len(doubtful) { // Each may be the latest news of one of the worst hit households.
				own = min(own, slices.Min(doubtful))
			}
			low += own
		}
		if mayFall && len(lows) == 0 {
			low = slices.Min(append(lowsOf(closed, i), doubtful...))
		} else if !mayFall && len(doubtful) > 0 {
			low = max(low, doubtful[0])
		}
		sum[i] = between(low, high)
	}
	return sum
}

// lowsOf returns the low ends of one of the three numbers, the greatest first.
func lowsOf(claims []claim, which int) (lows []float64) {
	for _, c := range claims {
		lows = append(lows, c.toll[which].Low)
	}
	slices.SortFunc(lows, func(a, b float64) int { return cmp.Compare(b, a) })
	return lows
}
