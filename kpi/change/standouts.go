package change

import (
	"math"
	"slices"
)

// Series is one part of a figure, such as a sector or a commune. All parts of a figure have the same periods.
type Series struct {
	Points []Point // oldest first; the last is the one to judge
	Size   float64 // for a Count, how much work the part has, in any unit that all parts share
}

// Standouts returns, for each part that stands out, by how many standard deviations of sampling noise it lies above its
// past, and 0 for the others. A part stands out if it is notable by its own past, and would still be so had that past
// moved as the other parts have. So what moves all alike names none.
func Standouts(k Kind, parts []Series) []float64 {
	return standouts(k, parts, func(history []Point, now Point) Judgement { return Judge(k, history, now) })
}

// movement is how some parts have moved from their own levels.
type movement struct{ expected, seen, size float64 }

func (m movement) plus(n movement, weight float64) movement {
	return movement{m.expected + weight*n.expected, m.seen + weight*n.seen, m.size + weight*n.size}
}

func (s Series) movement(k Kind) movement {
	var past Point
	last := len(s.Points) - 1
	for _, p := range s.Points[:last] {
		past = past.plus(p)
	}
	if past.Cases <= 0 {
		return movement{}
	}
	now := s.Points[last]
	if k == Share {
		s.Size = now.Cases
	}
	return movement{past.Rate() * now.Cases, now.Events, s.Size}
}

func standouts(k Kind, parts []Series, judge func([]Point, Point) Judgement) []float64 {
	evidence := make([]float64, len(parts))
	if slices.ContainsFunc(parts, func(s Series) bool { return len(s.Points) == 0 || !k.Counted() }) {
		return evidence
	}
	var all movement
	for _, s := range parts {
		all = all.plus(s.movement(k), +1)
	}
	for i, s := range parts {
		last, own := len(s.Points)-1, s.movement(k)
		j, rest := judge(s.Points[:last], s.Points[last]), all.plus(own, -1)
		if k.fitting(s.Points...) == k && j.Notable(len(parts)) && j.leads(k, own, rest, len(parts)) {
			evidence[i] = j.z
		}
	}
	return evidence
}

// leads reports whether a part has clearly moved further than the rest. A common cause may add the same to each part or
// multiply each by the same, so the part gets the benefit of whichever explains more.
func (j Judgement) leads(k Kind, own, rest movement, among int) bool {
	if rest.size <= 0 {
		return false
	}
	cases, weight := 1.0, own.size/rest.size
	if k == Share {
		cases = own.size
	}
	added := own.expected + (rest.seen-rest.expected)*weight
	factor := (rest.seen + 1) / (rest.expected + 1)
	multiplied := own.expected * factor
	expected := min(max(own.expected, added, multiplied)/cases, k.ceiling())
	if j.z < 0 {
		expected = max(min(own.expected, added, multiplied)/cases, 0)
	}
	seen := own.seen / cases
	// Delays spread more at a higher rate, and what multiplies them multiplies their usual movement too.
	noise := k.variance((expected+seen)/2, cases)
	z := threshold(among)
	margin := max(j.past.Margin(z, noise), factor*j.past.Margin(z, j.noise))
	// Beside a dominant part, the rest may be too small to show the same change.
	unsure := 2 * math.Sqrt(noise*weight)
	return math.Copysign(1, j.z)*(seen-expected) > math.Hypot(margin, unsure)
}
