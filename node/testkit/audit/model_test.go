//go:build integration

package audit

import (
	"cmp"
	"slices"
	"time"
)

// This file is the model. It imports nothing of the program.

var vietnam = time.FixedZone("ICT", 7*60*60)

const oneDay = 24 * time.Hour

func dayOf(t time.Time) time.Time {
	return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, vietnam)
}

// month is a month's first and last millisecond. While the month runs, last is now.
type month struct{ first, last time.Time }

func monthOf(t time.Time) month {
	first := time.Date(t.Year(), t.Month(), 1, 0, 0, 0, 0, vietnam)
	return month{first, first.AddDate(0, 1, 0).Add(-time.Millisecond)}
}

func (m month) has(t time.Time) bool { return !t.Before(m.first) && !t.After(m.last) }
func (m month) String() string       { return m.first.Format("2006-01") }

// endings has the statuses in which each register's work has ended, and drops those of them without a result.
var (
	endings = map[string][]string{
		"dossiers":  {refused, withdrawn, stopped, ready, handedOver},
		"petitions": {"refused", "forwarded", "resolved", "confirming", "closed", "published"},
		"tasks":     {"done", "passed"},
		"letters":   {"resolved", "passed", "kept"},
		"documents": {"done", "kept", "returned"},
	}
	drops = []string{refused, withdrawn, stopped, "returned"}
)

// Statuses of a dossier.
const (
	refused, inProgress, needsPapers = "3", "4", "5"
	withdrawn, stopped               = "7", "8"
	ready, handedOver                = "9", "10"
)

// online is the code of that channel.
const online = "2"

// state is how a record stood from a moment on. A zero time means that there is none.
type state struct {
	since                     time.Time
	status                    string
	received, reopened, ended time.Time
	firstDue, due             time.Time
	asked                     time.Time // for papers, the last time
	holder                    string
	finisher                  string // of work that nobody held
}

func (s state) isOpen() bool    { return !s.received.IsZero() && s.ended.IsZero() }
func (s state) isWaiting() bool { return s.status == needsPapers }

// isPast reports whether a deadline had passed at a moment. Time stands still during a wait.
func (s state) isPast(deadline, at time.Time) bool {
	if s.isWaiting() {
		at = s.asked
	}
	return !deadline.IsZero() && at.After(deadline)
}

func (s state) missed(at time.Time) bool { return s.isPast(s.firstDue, at) }

// over returns the moment by which a month's open work is judged. Once it is over, its last millisecond has passed too.
func (m month) over() time.Time {
	if m == monthOf(m.first) {
		return m.last.Add(time.Millisecond)
	}
	return m.last
}

// isOverdue reports whether an officer's lists call the work overdue at a moment.
func (s state) isOverdue(at time.Time) bool {
	return s.isOpen() && !s.isWaiting() && s.isPast(s.due, at)
}

// payment is money that was taken, or given back if the amount is negative.
type payment struct {
	at     time.Time
	amount int
}

// history is what was done with one record.
type history struct {
	register string
	channel  string
	states   []state
	payments []payment
}

func (h *history) latest() state { return h.states[len(h.states)-1] }

func (h *history) at(t time.Time) (found state) {
	for _, s := range h.states {
		if !s.since.After(t) {
			found = s
		}
	}
	return found
}

// promise has the deadlines in the answer to an action. The model decides which of them count.
type promise struct{ firstDue, due time.Time }

func (h *history) receive(at time.Time, status string, due time.Time) {
	h.states = append(h.states, state{since: at, status: status, received: at, firstDue: due, due: due})
}

func (h *history) extend(at, until time.Time) {
	s := h.latest()
	s.since, s.due = at, until
	h.states = append(h.states, s)
}

// step notes any other action, by the status that it leads to.
func (h *history) step(at time.Time, status string, p promise) {
	s := h.latest()
	paused := s.isWaiting() && !s.firstDue.IsZero() && !s.missed(at)
	switch ends := slices.Contains(endings[h.register], status); {
	case ends && paused:
		s.ended, s.firstDue = at, s.firstDue.Add(at.Sub(s.asked))
	case ends && s.ended.IsZero():
		s.ended = at
	case ends, status == s.status:
	case monthOf(at).has(s.ended): // Within a month, only the last ending counts.
		s.ended = time.Time{}
	case !s.ended.IsZero():
		s = state{received: s.received, reopened: at, holder: s.holder, firstDue: p.due, due: p.due}
	case status == needsPapers:
		s.asked = at
	case paused:
		s.firstDue, s.due = p.firstDue, p.due
	case s.isWaiting():
		s.due = p.due
	}
	s.since, s.status = at, status
	h.states = append(h.states, s)
}

// hand notes who holds the work from now on.
func (h *history) hand(at time.Time, holder string) {
	s := h.latest()
	if s.holder == "" && (h.register == "letters" || h.register == "documents") {
		s.status = "assigned" // Nobody hands it over, so it takes the register's own step.
	}
	s.since, s.holder = at, holder
	h.states = append(h.states, s)
}

// officer returns for whom the work counts in a month.
func (h *history) officer(m month) string {
	s := h.at(m.last)
	if s.ended.IsZero() {
		return s.holder
	}
	return cmp.Or(s.holder, s.finisher)
}

// list is a correction: a paper or the portal's newest list says how it has been. It doesn't say when a wait began.
func (h *history) list(status string, received, due, ended time.Time) {
	h.states = nil
	h.receive(received, inProgress, due)
	h.step(cmp.Or(ended, received), status, promise{})
}

// takeBack is a correction: the last step never happened.
func (h *history) takeBack() { h.states = h.states[:len(h.states)-1] }

// paid returns what the record has added to the cash from one moment to another.
func (h *history) paid(first, last time.Time) (sum int) {
	for _, p := range h.payments {
		if (month{first, last}).has(p.at) {
			sum += p.amount
		}
	}
	return sum
}

// facts returns what is true of the record in a month. Those that are figures too have the figures' names.
func (h *history) facts(m month) map[string]bool {
	s := h.at(m.last)
	ended := m.has(s.ended)
	late := ended && s.missed(s.ended)
	return map[string]bool{
		"carried":    h.at(m.first.Add(-time.Millisecond)).isOpen(),
		"received":   m.has(s.received),
		"online":     m.has(s.received) && h.channel == online,
		"no_channel": m.has(s.received) && h.channel == "" && h.register == "dossiers",
		"reopened":   m.has(s.reopened),
		"ended":      ended,
		"resolved":   ended && !slices.Contains(drops, s.status),
		"withdrawn":  ended && s.status == withdrawn,
		"refused":    ended && (s.status == refused || s.status == "refused"),
		"stopped":    ended && s.status == stopped,
		"forwarded":  ended && s.status == "forwarded",
		"early":      ended && dayOf(s.ended).Before(dayOf(s.firstDue)),
		"in_time":    ended && !late && !s.firstDue.IsZero(),
		"late":       late,
		"open":       s.isOpen(),
		"overdue":    s.isOpen() && s.missed(m.over()),
	}
}
