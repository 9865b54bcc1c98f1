package change

// Pair is a figure, or a part of it, in two periods.
type Pair struct{ Before, Now Point }

// Total adds up parts.
func Total(k Kind, parts []Pair) (all Pair) {
	for _, p := range parts {
		all = Pair{all.Before.plus(p.Before), all.Now.plus(p.Now)}
	}
	if !k.Divided() {
		all.Before.Cases, all.Now.Cases = 1, 1
	}
	return all
}

// Contribution returns how much of the change in all's rate falls to a part. The contributions add up to that change.
func (p Pair) Contribution(all Pair) float64 {
	return p.Now.Events/all.Now.Cases - p.Before.Events/all.Before.Cases
}

// Sparse reports whether there are so few cases that a fault in one part would probably be missed.
func (p Pair) Sparse(k Kind) bool {
	const enoughCases = 400
	if k.Divided() {
		return min(p.Before.Cases, p.Now.Cases) < enoughCases
	}
	return max(p.Before.Events, p.Now.Events) < minCases
}
