package change

import "math"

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

// Evidence returns, for each part that stands out, by how many standard deviations it has moved, and 0 for the others.
// A part stands out if it has moved beyond chance, allowing for the number of parts, and further than the rest has.
// Otherwise a general decline would be blamed on the largest part.
func Evidence(k Kind, parts []Pair) []float64 {
	evidence, all := make([]float64, len(parts)), Total(k, parts)
	if !k.fitting(all.Before, all.Now).Counted() || len(parts) < 2 {
		return evidence
	}
	for i, p := range parts {
		z := k.z(p.Before, p.Now)
		excess := math.Abs(p.Now.Events - p.Before.Rate()*p.Now.Cases)
		if math.Abs(z) > threshold(len(parts)) && excess >= minEvents && z*p.Contribution(all) > 0 &&
			p.leadsRest(k, all, side(z, 0, 0)) {
			evidence[i] = z
		}
	}
	return evidence
}

// leadsRest reports whether a part has clearly moved further in a direction than all the others together.
func (p Pair) leadsRest(k Kind, all Pair, direction int) bool {
	less := func(whole, part Point) Point { return whole.plus(Point{-part.Events, -part.Cases}) }
	rest := Total(k, []Pair{{less(all.Before, p.Before), less(all.Now, p.Now)}})
	limit := float64(sigmas)
	if side(k.z(rest.Before, rest.Now), -2, 2) != direction {
		// The rest seems to stand still, but beside a dominant part it may be too small to show the same change.
		dominant := p.Before.Cases > rest.Before.Cases
		if k == Count {
			dominant = p.Before.Events > max(rest.Before.Events, minCases)
		}
		if !dominant {
			return true
		}
		limit = 2
	}
	z := Share.z(Point{p.Before.Events, all.Before.Events}, Point{p.Now.Events, all.Now.Events})
	if k == Share {
		variance := func(whole, part, rest Point) float64 {
			return k.variance(whole.Rate(), part.Cases) + k.variance(whole.Rate(), rest.Cases)
		}
		gain := p.Now.Rate() - p.Before.Rate() - (rest.Now.Rate() - rest.Before.Rate())
		z = gain / math.Sqrt(variance(all.Before, p.Before, rest.Before)+variance(all.Now, p.Now, rest.Now))
	}
	return side(z, -limit, limit) == direction
}
