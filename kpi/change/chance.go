// Package change judges whether a figure has moved by more than usual, and splits a change into its parts.
//
// A value is unusual only if two tests agree: one against sampling noise, which protects small units, and one against
// the unit's own movement between periods, which protects large ones. kpi/DESIGN.md has the reasons and the measured
// error rates. The package is pure.
package change

import "math"

// Kind is how a figure is made of its records, which decides how it varies by chance.
type Kind int

// The kinds of figure.
const (
	Amount Kind = iota // any number, such as a sum of fees; its sampling noise is unknown
	Mean               // an amount divided by its cases; its sampling noise is unknown too
	Count              // a number of events, taken as Poisson
	Share              // events among cases, taken as binomial
)

// Counted reports whether the kind's sampling noise is known.
func (k Kind) Counted() bool { return k == Count || k == Share }

// Divided reports whether the kind's cases are records, and not periods.
func (k Kind) Divided() bool { return k == Mean || k == Share }

// fitting returns Mean for a share that lies outside 0 to 100% in any point, since its events aren't among its cases.
func (k Kind) fitting(points ...Point) Kind {
	for _, p := range points {
		if k == Share && (p.Events < 0 || p.Events > p.Cases) {
			return Mean
		}
	}
	return k
}

// Point is a figure in one period. For a Count or an Amount, Cases is 1. Without cases it has no value.
type Point struct{ Events, Cases float64 }

// Rate returns the point's value.
func (p Point) Rate() float64 { return p.Events / p.Cases }

func (p Point) plus(q Point) Point { return Point{p.Events + q.Events, p.Cases + q.Cases} }

// sigmas is how many standard deviations count as strong evidence in a single test.
const sigmas = 3

// threshold returns the z that any of n tests exceeds by chance once in twenty times (Bonferroni), or sigmas if larger.
func threshold(n int) float64 { return max(sigmas, math.Sqrt2*math.Erfcinv(0.05/float64(max(n, 1)))) }

// z returns by how many standard deviations now lies above before. It is the signed root of the likelihood ratio
// statistic, because the usual normal approximation raises false alarms on rare events.
func (k Kind) z(before, now Point) float64 {
	if before.Cases <= 0 || now.Cases <= 0 {
		return 0
	}
	term := func(seen, expected float64) float64 {
		if seen <= 0 || expected <= 0 {
			return 0
		}
		return 2 * seen * math.Log(seen/expected)
	}
	rate, g := before.plus(now).Rate(), 0.0
	for _, p := range []Point{before, now} {
		if g += term(p.Events, rate*p.Cases); k == Share {
			g += term(p.Cases-p.Events, (1-rate)*p.Cases)
		}
	}
	return math.Copysign(math.Sqrt(max(g, 0)), now.Rate()-before.Rate())
}

// variance returns the sampling variance of a rate that is measured on some cases.
func (k Kind) variance(rate, cases float64) float64 {
	if k == Share {
		return rate * (1 - rate) / cases
	}
	return rate / cases
}

// ceiling returns a rate that the kind can't exceed.
func (k Kind) ceiling() float64 {
	if k == Share {
		return 1
	}
	return 1e12
}

// chanceLimit returns how far towards end the rate of some cases can lie from the past's by chance.
func (k Kind) chanceLimit(past Point, cases, end float64) float64 {
	within := past.Rate()
	for range 64 {
		if middle := (within + end) / 2; math.Abs(k.z(past, Point{middle * cases, cases})) > sigmas {
			end = middle
		} else {
			within = middle
		}
	}
	return end
}
