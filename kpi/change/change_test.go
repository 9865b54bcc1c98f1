package change

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
)

func oneIf(b bool) int {
	if b {
		return 1
	}
	return 0
}

func points(cases float64, events ...float64) (all []Point) {
	for _, n := range events {
		all = append(all, Point{n, cases})
	}
	return all
}

func TestJudge(t *testing.T) {
	for name, c := range map[string]struct {
		kind      Kind
		points    []Point
		verdict   Verdict
		direction int
	}{
		"few cases":                {Share, points(10, 0, 0, 0, 9), Few, 0},
		"two earlier periods":      {Share, points(100, 5, 5, 60), Short, 0},
		"no earlier period":        {Count, points(1, 60), Short, 0},
		"steady but within chance": {Share, points(100, 10, 10, 10, 17), Usual, 0},
		"large but restless":       {Share, points(1e4, 1000, 2000, 1200, 2400), Usual, 0},
		"beyond both":              {Share, points(100, 10, 12, 9, 30), Outside, +1},
		"always perfect":           {Share, points(100, 0, 0, 0, 0), Usual, 0},
		"usually above 100%":       {Share, points(100, 110, 120, 105, 115, 110, 120, 112), Usual, 0},
		"far above 100%":           {Share, points(100, 110, 120, 105, 115, 110, 120, 190), Outside, +1},
		"a first event":            {Count, points(1, 0, 0, 0, 1), Usual, 0},
		"a fall":                   {Count, points(1, 50, 55, 48, 10), Outside, -1},
		"seven rising":             {Count, points(1, 900, 500, 900, 500, 600, 700, 750, 800, 850, 900), Run, +1},
		"an amount":                {Amount, points(1, 5, 6, 5, 6, 5, 6, 9), Outside, +1},
		"an amount that never was": {Amount, points(1, 0, 0, 0, 0, 0, 0, 1), Short, 0},
	} {
		last := len(c.points) - 1
		if j := Judge(c.kind, c.points[:last], c.points[last]); j.Verdict != c.verdict || j.Direction != c.direction {
			t.Errorf("%s: %+v", name, j)
		}
	}
}

func draw(r *rand.Rand, cases int, late float64) Point {
	p := Point{Cases: float64(cases)}
	for range cases {
		p.Events += float64(oneIf(r.Float64() < late))
	}
	return p
}

// twoMonths simulates 40 parts whose sizes follow Zipf's law. In the first month, 15 % of each are late.
func twoMonths(r *rand.Rand, dossiers int, lateNow func(part int) float64) []Pair {
	parts, sizes := make([]Pair, 40), rand.NewZipf(r, 1.0001, 1, 39)
	for range dossiers {
		i, j := sizes.Uint64(), sizes.Uint64()
		parts[i].Before = parts[i].Before.plus(draw(r, 1, 0.15))
		parts[j].Now = parts[j].Now.plus(draw(r, 1, lateNow(int(j))))
	}
	return parts
}

func TestPlantedFaultsAreFoundAsFarAsTheirSizeAllows(t *testing.T) {
	r := rand.New(rand.NewPCG(1, *seed))
	// These parts have about 200, 100, 65 and 20 of the 850 dossiers.
	for _, c := range []struct{ part, want int }{{0, 850}, {1, 850}, {2, 600}, {9, 50}} {
		found := 0
		for range 1000 {
			parts := twoMonths(r, 850, func(i int) float64 { return 0.15 + 0.3*float64(oneIf(i == c.part)) })
			evidence := twoPeriods(Share, parts)
			found += oneIf(evidence[c.part] > 0 && evidence[c.part] == slices.Max(evidence))
		}
		if t.Logf("part %d: %d of 1000 found", c.part+1, found); found < c.want {
			t.Errorf("want at least %d", c.want)
		}
	}
}

func TestAPartIsRarelyNamedIfAllMoveAlike(t *testing.T) {
	r := rand.New(rand.NewPCG(2, *seed))
	for _, late := range []float64{0.15, 0.25} {
		named := 0
		for range 1000 {
			evidence := twoPeriods(Share, twoMonths(r, 850, func(int) float64 { return late }))
			named += oneIf(slices.Max(evidence) > 0 || slices.Min(evidence) < 0)
		}
		if t.Logf("from 0.15 to %v late: %d of 1000 name a part", late, named); named > 70 {
			t.Error("want at most 70")
		}
	}
}

func TestADominantPartIsNotBlamedForAGeneralChange(t *testing.T) {
	pair := func(cases, before, now float64) Pair { return Pair{Point{before, cases}, Point{now, cases}} }
	for name, c := range map[string]struct {
		kind  Kind
		parts []Pair
		named bool
	}{
		"all shares double": {Share, []Pair{pair(800, 80, 160), pair(50, 5, 10)}, false},
		"all counts double": {Count, []Pair{pair(1, 80, 160), pair(1, 5, 10)}, false},
		"the only part":     {Count, []Pair{pair(1, 8, 160)}, false},
		"the rest is empty": {Share, []Pair{pair(800, 80, 160), {}}, false},
		"its own fault":     {Share, []Pair{pair(800, 80, 320), pair(50, 5, 5)}, true},
	} {
		if z := twoPeriods(c.kind, c.parts)[0]; z > 0 != c.named {
			t.Errorf("%s: the evidence is %v", name, z)
		}
	}
}

func TestContributionsAddUpAlthoughPartsComeAndGo(t *testing.T) {
	parts := twoMonths(rand.New(rand.NewPCG(3, 1)), 60, func(int) float64 { return 0.4 })
	all, sum := Total(Share, parts), 0.0
	for _, p := range parts {
		sum += p.Contribution(all)
	}
	if want := all.Now.Rate() - all.Before.Rate(); !(math.Abs(sum-want) < 1e-12) || !all.Sparse(Share) {
		t.Errorf("the parts of %+v add up to %v, want %v and too few cases", all, sum, want)
	}
}

func TestAnUnchangedProvinceRarelyHasAnythingNotable(t *testing.T) {
	const communes, months = 168, 100
	for drift, most := range map[float64]int{0: 7, 0.03: 20} {
		r := rand.New(rand.NewPCG(4, *seed))
		alarmed := map[int]bool{}
		for range communes {
			var history []Point
			for cases := 200 + r.IntN(1300); len(history) < 12+months; {
				history = append(history, draw(r, cases, 0.15+drift*r.NormFloat64()))
			}
			for i := range months {
				if Judge(Share, history[i:i+12], history[i+12]).Notable(3 * communes) {
					alarmed[i] = true
				}
			}
		}
		if t.Logf("drift %v: alarms in %d of %d months", drift, len(alarmed), months); len(alarmed) > most {
			t.Errorf("want at most %d", most)
		}
	}
}

// twoPeriods is like [Standouts] with one earlier period. That can't show how a part usually moves, so it suits only
// cases that are independent of each other.
func twoPeriods(k Kind, parts []Pair) []float64 {
	series := make([]Series, len(parts))
	for i, p := range parts {
		series[i] = Series{[]Point{p.Before, p.Now}, p.Before.Events}
	}
	return standouts(k, series, func(history []Point, now Point) Judgement {
		j := Judgement{Verdict: Outside}
		j.measure(k, history[0], []float64{history[0].Rate()}, now)
		return j
	})
}
