package waves

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"slices"
)

// Candidate is a commune to be assigned to a wave of a rollout.
type Candidate struct {
	Code   string // the commune's code
	Hard   bool   // its region, line, power or machines are poor
	Silent bool   // it hasn't been heard lately, so the first wave would learn nothing from it
	Traits []string
}

// Plan assigns communes to waves. Each wave has the same share of hard communes as the whole, and at least one hard and
// one easy one while enough are left. The seed sets the order, so that the same offices don't always take the risk.
func Plan(p Policy, seed string, all []Candidate) (placed []RolloutEvent) {
	draw := func(c Candidate) []byte { sum := sha256.Sum256([]byte(seed + c.Code)); return sum[:] }
	all = slices.SortedFunc(slices.Values(all), func(a, b Candidate) int { return bytes.Compare(draw(a), draw(b)) })
	for _, hard := range []bool{true, false} {
		sort := slices.DeleteFunc(slices.Clone(all), func(c Candidate) bool { return c.Hard != hard })
		sizes := p.sizes(len(sort))
		for wave, size := range sizes {
			for range size {
				at := 0
				if wave == 0 {
					at = max(0, slices.IndexFunc(sort, func(c Candidate) bool { return !c.Silent }))
				}
				placed = append(placed, RolloutEvent{What: Placed, Commune: sort[at].Code, Wave: wave + 1, Hard: hard, Traits: sort[at].Traits})
				sort = slices.Delete(sort, at, at+1)
			}
		}
	}
	slices.SortFunc(placed, func(a, b RolloutEvent) int {
		return cmp.Or(cmp.Compare(a.Wave, b.Wave), cmp.Compare(a.Commune, b.Commune))
	})
	return placed
}

// sizes splits n communes by the shares. Only the last waves can be empty.
func (p Policy) sizes(n int) (sizes []int) {
	left := n
	for _, share := range p.Shares {
		size := min(left, max(1, (n*share+50)/100))
		sizes, left = append(sizes, size), left-size
	}
	return append(sizes, left)
}
