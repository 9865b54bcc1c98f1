package formula

import "math"

// State distinguishes a known value from an unknown or inapplicable one.
type State uint8

// The states. The number zero is a Known value.
const (
	Unknown       State = iota // a field is empty, a period hasn't begun, or nobody records it
	Known                      // there is a value
	NotApplicable              // there is nothing to measure, as in a share of no records
)

func (s State) String() string { return [...]string{"unknown", "known", "not_applicable"}[s] }

// Value is a field of a record, a figure, or the result of a formula. The zero Value is unknown.
type Value struct {
	State State
	// Erased marks a text that was given and is gone. It matches every pattern, or none if it was Malformed.
	Erased, Malformed bool

	N float64 // a number, a moment in Unix milliseconds, or 1 and 0 for true and false
	// Low and High bound what N may really be. They are infinite where nothing bounds it.
	Low, High float64
	Text      string
}

// Exactly returns a known number whose bounds both equal n.
func Exactly(n float64) Value { return Between(n, n, n) }

// Between returns a number whose true value lies between two bounds.
func Between(n, low, high float64) Value {
	if math.IsNaN(n) || math.IsInf(n, 0) {
		return Value{}
	}
	if math.IsNaN(low) || math.IsNaN(high) {
		return Unbounded(n)
	}
	return Value{State: Known, N: n, Low: low, High: high}
}

// Unbounded returns a number whose true value may be anything.
func Unbounded(n float64) Value { return Between(n, math.Inf(-1), math.Inf(1)) }

// Saying returns a Value that holds a text.
func Saying(text string) Value { return Value{State: Known, Text: text} }

// Whether returns a Value that holds a boolean.
func Whether(b bool) Value {
	if b {
		return Value{State: Known, N: 1}
	}
	return Value{State: Known}
}

// Holds reports whether a condition is true. An unknown one is not.
func (v Value) Holds() bool { return v.State == Known && v.N != 0 }

// Bounded reports whether both bounds are finite.
func (v Value) Bounded() bool { return !math.IsInf(v.Low, 0) && !math.IsInf(v.High, 0) }

// inapplicable returns a NotApplicable value. Unless certain, it is unbounded: missing records could give it a value.
func inapplicable(certain bool) Value {
	if certain {
		return Value{State: NotApplicable}
	}
	return Value{State: NotApplicable, Low: math.Inf(-1), High: math.Inf(1)}
}

// strict wraps a binary operation so that an unknown or inapplicable operand makes the result unknown or inapplicable.
func strict(op func(a, b Value) Value) func(a, b Value) Value {
	return func(a, b Value) Value {
		switch {
		case a.State == Unknown || b.State == Unknown:
			return Value{}
		case a.State == NotApplicable:
			return a
		case b.State == NotApplicable:
			return b
		}
		return op(a, b)
	}
}

func add(a, b Value) Value      { return Between(a.N+b.N, a.Low+b.Low, a.High+b.High) }
func subtract(a, b Value) Value { return Between(a.N-b.N, a.Low-b.High, a.High-b.Low) }
func least(a, b Value) Value    { return Between(min(a.N, b.N), min(a.Low, b.Low), min(a.High, b.High)) }
func most(a, b Value) Value     { return Between(max(a.N, b.N), max(a.Low, b.Low), max(a.High, b.High)) }

func corners(n, p, q, r, s float64) Value { return Between(n, min(p, q, r, s), max(p, q, r, s)) }

func multiply(a, b Value) Value {
	return corners(a.N*b.N, a.Low*b.Low, a.Low*b.High, a.High*b.Low, a.High*b.High)
}

func divide(a, b Value) Value {
	switch {
	case b.N == 0:
		return inapplicable(b.Low == b.High)
	case b.Low <= 0 && b.High >= 0:
		return Unbounded(a.N / b.N)
	}
	return corners(a.N/b.N, a.Low/b.Low, a.Low/b.High, a.High/b.Low, a.High/b.High)
}

// share returns part as a percentage of whole. A record moves a share most by changing sides, not by joining or leaving
// the whole, so the part's bounds alone bound the result.
func share(part, whole Value) Value {
	if whole.N == 0 {
		return inapplicable(whole.Low == whole.High)
	}
	n := 100 * part.N / whole.N
	return Between(n, min(n, max(0, 100*part.Low/whole.N)), max(n, min(100, 100*part.High/whole.N)))
}
