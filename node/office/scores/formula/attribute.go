package formula

import (
	"math"

	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/assignee"
)

// correctionMS is how long after an assignment a change of holder merely corrects or delegates it.
const correctionMS = 24 * 60 * 60 * 1000

// Work is the course of one piece of work. Times are Unix milliseconds, and 0 means that there is none.
type Work struct {
	Holders       []Holder // in order; the first has it from its receipt
	FirstDue, Due int64    // Due is later if the deadline was extended
	Extended      int64    // when that was first done
	Entered       int64    // when it was registered, which may be days after its receipt
	Ended         int64
	Dropped       bool // it ended without a result
	Unplanned     bool
	Parts         []Part
	Waits         assignee.Waits // for its approver
}

// Holder is an officer who has had a piece of work. Officer is empty while nobody had it.
type Holder struct {
	Officer  string
	Since    int64
	Handover bool // she got it because the one before her was away or had left
}

// Part is a percentage of some work that a head has given to an officer, for the month that begins at Month.
type Part struct {
	Officer string
	Month   int64
	Percent int
}

// Month is a month's first and last millisecond. While it runs, To is now.
type Month struct{ From, To int64 }

func (m Month) has(at int64) bool { return at != 0 && m.From <= at && at <= m.To }

// Outcome is what became of a piece of work in one officer's month.
type Outcome string

// The outcomes. The first three count towards a score, and so does work that was handed over late.
const (
	Finished   Outcome = "finished"
	Overdue    Outcome = "overdue"
	GivenBack  Outcome = "given_back"
	Running    Outcome = "running"     // it is open, and not due yet, just received overdue or with its approver
	HandedOver Outcome = "handed_over" // for leave, or as a correction
	Dropped    Outcome = "dropped"
)

// Counts reports whether work with this outcome is part of a score.
func (o Outcome) Counts() bool { return o == Finished || o == Overdue || o == GivenBack }

// Share is an officer's part in a piece of work during one month.
type Share struct {
	Officer  string
	Outcome  Outcome
	Percent  int
	Delays   int  // the deadlines that were missed while she had it
	Extra    bool // she took it over, or it was unplanned
	Received bool // she got it in this month
	// HandedLate is set if she handed it over when it was overdue, or after she had missed a deadline.
	HandedLate bool
}

// IsLate reports whether the officer has missed a deadline, or has left the work overdue.
func (s Share) IsLate() bool { return s.Delays > 0 || s.HandedLate || s.Outcome == Overdue }

// Shares returns what a piece of work means for each officer in a month, with at most one share for each.
func (w Work) Shares(m Month) (shares []Share) {
	w = w.asOf(m)
	for i, holder := range w.Holders {
		if share, ok := w.shareOf(i, m); ok && holder.Officer != "" {
			shares = append(without(shares, holder.Officer), share) // If it came back to her, that is what counts.
		}
	}
	for _, part := range w.Parts {
		if part.Month == m.From && part.Percent > 0 {
			shares = w.withPart(shares, part, m)
		}
	}
	return shares
}

// asOf returns the work without the extension and the parts that came after a month. Parts that were given on machines
// apart may exceed the whole, and are then reduced in proportion. Its deadlines are the holders' own.
func (w Work) asOf(m Month) Work {
	if w.Extended > m.To {
		w.Due = w.FirstDue
	}
	first := w.Waits.Deadline(w.FirstDue, 0)
	if w.Due > w.FirstDue {
		w.Due = max(first, w.Waits.Deadline(w.Due, w.Extended))
	} else {
		w.Due = w.Waits.Deadline(w.Due, 0)
	}
	w.FirstDue = first
	total := max(100, 100-w.unsplit())
	var parts []Part
	for _, part := range w.Parts {
		if part.Month <= m.From {
			part.Percent = part.Percent * 100 / total
			parts = append(parts, part)
		}
	}
	w.Parts = parts
	return w
}

func without(shares []Share, officer string) (others []Share) {
	for _, share := range shares {
		if share.Officer != officer {
			others = append(others, share)
		}
	}
	return others
}

// until returns when a holder ceased to have the work, and whether another one followed.
func (w Work) until(i int) (at int64, passed bool) {
	if i+1 < len(w.Holders) {
		return w.Holders[i+1].Since, true
	}
	if w.Ended != 0 {
		return w.Ended, false
	}
	return math.MaxInt64, false
}

func (w Work) shareOf(i int, m Month) (Share, bool) {
	holder := w.Holders[i]
	until, passed := w.until(i)
	if holder.Since > m.To || until < m.From {
		return Share{}, false
	}
	share := Share{
		Officer: holder.Officer, Percent: w.unsplit(), Received: m.has(holder.Since),
		Delays: w.missed(holder.Officer, until, m), Extra: w.Unplanned || w.tookOver(i),
	}
	cameLate := share.Received && share.Delays == 0 && w.Due < holder.Since && !w.beganOverdue(holder.Officer, m)
	switch {
	case until > m.To && w.Due != 0 && facts.Missed(w.Due, m.To) && !cameLate && !w.Waits.At(m.To):
		share.Outcome = Overdue
	case until > m.To:
		share.Outcome = Running
	case passed && (w.Holders[i+1].Handover || w.isCorrected(i)):
		share.Outcome = HandedOver
		share.HandedLate = share.Delays > 0 || w.Due != 0 && w.Due < until && !cameLate && !w.isCorrected(i) ||
			share.Received && w.beganOverdue(holder.Officer, m)
	case passed:
		share.Outcome = GivenBack
	case w.Dropped:
		share.Outcome = Dropped
	default:
		share.Outcome = Finished
	}
	return share, true
}

// beganOverdue reports whether an officer had the work overdue when a month began. Passing it to a colleague and back
// doesn't make it new to her.
func (w Work) beganOverdue(officer string, m Month) bool {
	for i, holder := range w.Holders {
		if until, _ := w.until(i); holder.Officer == officer && holder.Since < m.From && m.From <= until {
			return w.Due != 0 && w.Due < m.From
		}
	}
	return false
}

// missed counts the deadlines before a time, and up to a month's end, that passed while an officer had the work.
func (w Work) missed(officer string, before int64, m Month) (delays int) {
	deadlines := []int64{w.FirstDue}
	if w.Due > w.FirstDue {
		deadlines = append(deadlines, w.Due)
	}
	for i, holder := range w.Holders {
		until, _ := w.until(i)
		for _, due := range deadlines {
			hadIt := holder.Since <= due
			if holder.Officer == officer && due != 0 && hadIt && due < min(until, before) && facts.Missed(due, m.To) {
				delays++
			}
		}
	}
	return delays
}

// isCorrected reports whether a holder, who isn't the last, lost the work at once, and it didn't fall due with her.
func (w Work) isCorrected(i int) bool {
	until, _ := w.until(i)
	since := w.Holders[i].Since
	return until-max(since, w.Entered) < correctionMS &&
		(w.FirstDue == 0 || until <= w.FirstDue || i > 0 && w.FirstDue < since)
}

// tookOver reports whether the work was first another officer's.
func (w Work) tookOver(i int) bool {
	for j, earlier := range w.Holders[:i] {
		if earlier.Officer != "" && (w.Holders[j+1].Handover || !w.isCorrected(j)) {
			return earlier.Officer != w.Holders[i].Officer
		}
	}
	return false
}

// unsplit returns the percentage that is left to the holder.
func (w Work) unsplit() int {
	left := 100
	for _, part := range w.Parts {
		left -= part.Percent
	}
	return left
}

// withPart adds a part to a month's shares. A part of work that isn't due yet is a stage that was delivered. Otherwise
// it fares as the whole does.
func (w Work) withPart(shares []Share, part Part, m Month) []Share {
	own := Share{Officer: part.Officer, Outcome: Finished, Percent: part.Percent, Extra: w.Unplanned}
	if len(w.Holders) > 0 {
		if whole, ok := w.shareOf(len(w.Holders)-1, m); ok && whole.Outcome != Running {
			own.Outcome, own.Delays = whole.Outcome, whole.Delays
		}
	}
	for _, share := range shares {
		if share.Officer == part.Officer {
			own.Received, own.Extra = share.Received, share.Extra
			if share.Outcome.Counts() || share.HandedLate {
				own = share
				own.Percent += part.Percent
			}
		}
	}
	return append(without(shares, part.Officer), own)
}
