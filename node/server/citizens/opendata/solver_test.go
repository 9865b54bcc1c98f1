package opendata

import (
	"maps"
	"slices"
)

// solver searches for whole numbers that meet linear constraints. It knows nothing about how counts are hidden.
type solver struct {
	constraints []constraint
	guess       []int64 // where the search starts for each variable, which only makes it quicker
}

// sum is a linear expression: a factor for each variable.
type sum map[int]int64

// constraint says that the sum of its terms is at most the limit.
type constraint struct {
	variables []int
	factors   []int64
	limit     int64
}

const largest = 10_000

func (s *solver) variable(guess int64) sum {
	s.guess = append(s.guess, guess)
	return sum{len(s.guess) - 1: 1}
}

// plus returns a + factor·b.
func (a sum) plus(factor int64, b sum) sum {
	out := sum{}
	maps.Copy(out, a)
	for variable, n := range b {
		if out[variable] += factor * n; out[variable] == 0 {
			delete(out, variable)
		}
	}
	return out
}

func (a sum) of(values []int64) (total int64) {
	for variable, factor := range a {
		total += factor * values[variable]
	}
	return total
}

func (s *solver) atMost(a sum, limit int64) {
	c := constraint{variables: slices.Sorted(maps.Keys(a)), limit: limit}
	for _, variable := range c.variables {
		c.factors = append(c.factors, a[variable])
	}
	s.constraints = append(s.constraints, c)
}

func (s *solver) atLeast(a sum, limit int64) { s.atMost(sum{}.plus(-1, a), -limit) }

func (s *solver) equal(a sum, n int64) {
	s.atMost(a, n)
	s.atLeast(a, n)
}

// allows reports whether a solution exists in which a sum has a value.
func (s solver) allows(a sum, value int64) bool {
	s.constraints = slices.Clip(s.constraints)
	s.equal(a, value)
	return s.search(make([]int64, len(s.guess)), slices.Repeat([]int64{largest}, len(s.guess)))
}

// search tries the guess, and otherwise branches on a variable of a constraint that the guess breaks.
func (s *solver) search(low, high []int64) bool {
	if !s.narrow(low, high) {
		return false
	}
	value := func(v int) int64 { return min(max(s.guess[v], low[v]), high[v]) }
	for _, c := range s.constraints {
		var total int64
		for i, v := range c.variables {
			total += c.factors[i] * value(v)
		}
		if total <= c.limit {
			continue
		}
		for i, v := range c.variables {
			// The two halves are the values that ease the constraint, and the others.
			halves := [2][2]int64{{low[v], value(v) - 1}, {value(v), high[v]}}
			if c.factors[i] < 0 {
				halves = [2][2]int64{{value(v) + 1, high[v]}, {low[v], value(v)}}
			}
			if halves[0][0] > halves[0][1] {
				continue
			}
			return slices.ContainsFunc(halves[:], func(half [2]int64) bool {
				low, high := slices.Clone(low), slices.Clone(high)
				low[v], high[v] = half[0], half[1]
				return s.search(low, high)
			})
		}
		return false
	}
	return true
}

// narrow tightens the variables' bounds as far as each constraint alone can, and reports whether any values are left.
func (s *solver) narrow(low, high []int64) bool {
	for changed := true; changed; {
		changed = false
		for _, c := range s.constraints {
			slack := c.limit
			for i, v := range c.variables {
				slack -= min(c.factors[i]*low[v], c.factors[i]*high[v])
			}
			if slack < 0 {
				return false
			}
			for i, v := range c.variables {
				if factor := c.factors[i]; factor > 0 && low[v]+slack/factor < high[v] {
					high[v], changed = low[v]+slack/factor, true
				} else if factor < 0 && high[v]+slack/factor > low[v] {
					low[v], changed = high[v]+slack/factor, true
				}
			}
		}
	}
	return true
}
