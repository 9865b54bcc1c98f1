package sources

import (
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
)

// This file sorts records into the columns of a form. Package facts judges them. Official forms have fewer columns
// than there are cases, and so count some of them otherwise than the figures do. [Source.Options] names each of these.

// at returns how a record stood just before a moment. It remembers the answer, since most cells ask the same.
func (x *record) at(untilMS int64) facts.State {
	state, known := x.states[untilMS]
	if !known {
		state = facts.At(x.of, x.values, untilMS-1)
		if x.states == nil {
			x.states = map[int64]facts.State{}
		}
		x.states[untilMS] = state
	}
	return state
}

// atStage reports whether a record was at the source's stage, such as received or done, in the period. One that was
// closed on an unknown day is neither done nor open. One that was received on an unknown day is neither received nor
// carried over, but belongs to their sum.
func (c *counter) atStage(s *Source, x *record) bool {
	from, until := c.span(s)
	within := func(at *int64) bool { return at != nil && from <= *at && *at < until }
	switch s.stage {
	case received:
		return within(x.state.Received) && x.state.Reopened == nil
	case carried:
		return within(x.state.Reopened) || x.at(from).Open() && !slices.Contains(x.unknown, facts.Receipt)
	case load:
		return within(x.state.Began()) || x.at(from).Open()
	case done:
		return within(x.state.Ended)
	}
	return x.at(until).Open()
}

// timing returns whether a record was early, punctual or late at the period's end, or "" if its ending has no date.
func (c *counter) timing(s *Source, x *record) string {
	_, until := c.span(s)
	state, status := x.at(until), fields.Text(x.of.StatusField).Get(x.values)
	switch {
	case state.Phase == facts.Ended && state.Ended == nil:
		return ""
	case state.Phase == facts.Ended && slices.Contains(s.register.Punctual, status):
		return punctual
	case state.Late:
		return late
	case state.OnTime() && state.Timing(x.of.Zone()) == facts.Early:
		return early
	}
	return punctual
}

// hasAtEnd is like has, but for the status of waiting it asks whether the record was waiting at the period's end.
func (c *counter) hasAtEnd(s *Source, cond condition, x *record) bool {
	if s.stage == open && cond.field == x.of.StatusField && slices.Equal(cond.codes, x.of.Pausing()) {
		_, until := c.span(s)
		return x.at(until).Phase == facts.Waiting
	}
	return c.has(s.register, cond, x)
}

// Options names the ways in which a source counts otherwise than the figures do.
func (s *Source) Options() (all []node.Text) {
	if s == nil || s.register == nil {
		return nil
	}
	c := s.register.collection
	if endings, _ := c.ReopeningFields(); endings != "" && (s.stage == carried || s.stage == load) {
		all = append(all, node.Text{
			VI: "việc mở lại trong kỳ tính vào số từ kỳ trước",
			EN: "work reopened in the period counts as carried over",
		})
	}
	if slices.Contains(s.timing, punctual) {
		all = append(all, node.Text{
			VI: "việc không có hạn không tính là quá hạn", EN: "work without a deadline is never late",
		})
	}
	if s.timing != nil && s.stage == open && len(c.Pausing()) > 0 {
		all = append(all, node.Text{
			VI: "việc chờ bổ sung tính là trong hạn, trừ khi yêu cầu bổ sung lúc đã quá hạn",
			EN: "waiting work is in time, unless the papers were asked for late",
		})
	}
	if s.timing != nil && s.stage != open && s.register.Punctual != nil {
		all = append(all, s.register.PunctualNote)
	}
	return all
}
