package damages

// This file has a number that isn't settled, together with the range in which the true one lies.
//
// How two counts combine depends on what is known of the sets behind them. Two communes that each have one dead give 2
// ([Span.Plus]). Two machines that each know of one give "1 to 2" ([Span.Union]), since it may be the same person.

// Span is a number and its range. Low <= Value <= High.
type Span struct {
	Value float64 `json:"value" doc:"The one number that counts until the range is settled."`
	Low   float64 `json:"low"`
	High  float64 `json:"high"`
}

// Exact returns a number that nobody doubts.
func Exact(n float64) Span { return Span{n, n, n} }

// IsRange reports whether more than one number may be true.
func (s Span) IsRange() bool { return s.Low < s.High }

// Plus returns the sum of two counts that have nothing in common.
func (s Span) Plus(o Span) Span { return Span{s.Value + o.Value, s.Low + o.Low, s.High + o.High} }

// Max returns the count of two sets of which one contains the other.
func (s Span) Max(o Span) Span {
	return Span{max(s.Value, o.Value), max(s.Low, o.Low), max(s.High, o.High)}
}

// Union returns the count of two sets that may have any part in common.
func (s Span) Union(o Span) Span {
	return Span{max(s.Value, o.Value), max(s.Low, o.Low), s.High + o.High}
}
