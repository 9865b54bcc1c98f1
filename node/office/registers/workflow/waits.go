package workflow

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/records/engine"
)

// This file keeps a wait for papers from adding more to a term than the time that it took.

// slipTime is how long an officer has for noticing that she has ended a wait by mistake, in a term of hours.
const slipTime = 15 * time.Minute

// overstatesWait returns the field through which the save gives a wait time from before the work began, or time that an
// earlier wait has already added to the term, or "". It refuses a wait that ends on a day which hasn't come.
func (s *saving) overstatesWait(ctx context.Context) (string, error) {
	dates, after, now := s.c.KPI, s.after(), s.Desk.Now().UnixMilli()
	came := s.c.Moment(dates.Complete, after)
	if came != nil && s.changes(dates.Complete) && *came > now && !s.isToday(*came) {
		return "", refuse(dates.Complete, "không được sau hôm nay", "can't be after today")
	}
	since, touched := s.c.Moment(dates.Waits, after), []string{s.c.StatusField, dates.Waits, dates.Complete}
	if since == nil || !s.c.Awaits(after) || !slices.ContainsFunc(touched, s.changes) ||
		s.c.Waiting(s.before) && *since >= *s.c.Moment(dates.Waits, s.before) {
		return "", nil
	}
	_, reopened := s.c.ReopeningFields()
	starts, err := s.datesEver(ctx, dates.Received, reopened, dates.Complete)
	// A form gives no seconds, and a start that a fast clock has dated mustn't stop her from asking now.
	if len(starts) > 0 && *since+time.Minute.Milliseconds() <= min(now, slices.Max(starts)) {
		return dates.Waits, err
	}
	return "", err
}

// prolongsWait reports whether a record would gain time if the step that ended its wait were taken back, which restores
// the given values, and were taken again.
func (o *Office) prolongsWait(v *engine.View, restored map[string]any) (bool, error) {
	c, waiting := o.collection(v), maps.Clone(v.Values)
	maps.Copy(waiting, restored)
	if c.Waiting(v.Values) || !c.Waiting(waiting) {
		return false, nil
	}
	again, err := o.Desk.Follow(c, waiting, map[string]any{
		c.StatusField: v.Values[c.StatusField], c.KPI.Complete: o.Desk.Now().Add(-slipTime).UnixMilli(),
	})
	maps.Copy(waiting, again)
	return isLater(storedFirst(c, waiting), storedFirst(c, v.Values)), err
}
