package change

import (
	"flag"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
)

var seed = flag.Uint64("seed", 1, "the seed of the simulations")

func random(t *testing.T) *rand.Rand {
	t.Log("seed", *seed)
	return rand.New(rand.NewPCG(*seed, 5))
}

// office simulates 850 dossiers a month in 40 procedures, whose sizes follow Zipf's law. About 15 % are late, among
// them all of a day on which their procedure goes unsigned. In the last month, a faulty one has 45 % late.
func office(r *rand.Rand, months int, unsigned float64, faulty int) []Series {
	parts, sizes := make([]Series, 40), rand.NewZipf(r, 1.0001, 1, 39)
	for i := range parts {
		parts[i].Points = make([]Point, months)
	}
	for month := range months {
		var days [40][22]float64
		for range 850 {
			i, day, late := int(sizes.Uint64()), r.IntN(22), 0.15
			if days[i][day] == 0 {
				days[i][day] = r.Float64()
			}
			if days[i][day] < unsigned {
				late = 1
			} else if i == faulty && month == months-1 {
				late = 0.45
			}
			parts[i].Points[month] = parts[i].Points[month].plus(draw(r, 1, (late-unsigned)/(1-unsigned)))
		}
	}
	return parts
}

func anyNamed(evidence []float64) int {
	return oneIf(slices.Max(evidence) > 0 || slices.Min(evidence) < 0)
}

func lastTwo(parts []Series) (pairs []Pair) {
	for _, s := range parts {
		pairs = append(pairs, Pair{s.Points[len(s.Points)-2], s.Points[len(s.Points)-1]})
	}
	return pairs
}

func TestClusteredDelaysRarelyNameAPart(t *testing.T) {
	if testing.Short() {
		t.Skip("it needs its full size: make test-nightly")
	}
	r := random(t)
	for _, history := range []int{3, 6, 12} {
		var named, withoutPast int
		for range 500 {
			parts := office(r, history+1, 0.1, -1)
			named += anyNamed(Standouts(Share, parts))
			withoutPast += anyNamed(twoPeriods(Share, lastTwo(parts)))
		}
		t.Logf("%d earlier months: named in %d of 500; from two months alone, in %d", history, named, withoutPast)
		if named > 50 {
			t.Error("want at most 10 %")
		}
	}
}

func TestWhatTheCautionCostsInFaultsFound(t *testing.T) {
	if testing.Short() {
		t.Skip("it needs its full size: make test-nightly")
	}
	r := random(t)
	// These parts have about 200, 100, 65 and 20 dossiers.
	for _, c := range []struct {
		unsigned   float64
		part, want int
	}{{0, 0, 170}, {0, 1, 170}, {0, 2, 120}, {0, 9, 10}, {0.1, 0, 80}, {0.1, 1, 60}, {0.1, 2, 40}, {0.1, 9, 5}} {
		var found, withoutPast int
		for range 200 {
			parts := office(r, 13, c.unsigned, c.part)
			found += oneIf(Standouts(Share, parts)[c.part] > 0)
			withoutPast += oneIf(twoPeriods(Share, lastTwo(parts))[c.part] > 0)
		}
		if t.Logf("%+v: %d of 200 found; from two months alone, %d", c, found, withoutPast); found < c.want {
			t.Error("too few")
		}
	}
}

// february simulates 148 communes in a year and at Tết. The first commune then has a fault of so many points too.
func february(r *rand.Rand, k Kind, tet func(late float64) float64, fault float64) []Series {
	parts := make([]Series, 148)
	for i := range parts {
		cases, level := math.Round(850*math.Exp(r.NormFloat64()/2)), 0.04+0.2*r.Float64()
		for month := range 13 {
			late := level * (1 + 0.1*r.NormFloat64())
			if month == 12 {
				late = min(1, tet(late)+fault*float64(oneIf(i == 0)))
			}
			events := math.Round(cases*late + math.Sqrt(cases*late*(1-late))*r.NormFloat64())
			p := Point{min(cases, max(0, events)), cases}
			if k == Count {
				p.Cases = 1
			}
			parts[i] = Series{append(parts[i].Points, p), cases}
		}
	}
	return parts
}

func TestWhatMovesAllCommunesAlikeRarelyNamesOne(t *testing.T) {
	if testing.Short() {
		t.Skip("it needs its full size: make test-nightly")
	}
	// The aim is to name none. Over the seeds 101 to 200, the first Tết names one in 0.04 % of the years, and the second
	// in 3.7 %. All those seeds keep these bounds, but 31 of them name one in more than 5 of 100.
	for name, c := range map[string]struct {
		tet  func(late float64) float64
		most int
	}{
		"adds 15 points": {func(late float64) float64 { return late + 0.15 }, 2},
		"doubles delays": {func(late float64) float64 { return 2 * late }, 10},
	} {
		r := random(t)
		for _, k := range []Kind{Count, Share} {
			var named, found int
			for range 100 {
				named += anyNamed(Standouts(k, february(r, k, c.tet, 0)))
				found += oneIf(Standouts(k, february(r, k, c.tet, 0.3))[0] > 0)
			}
			t.Logf("Tết %s, kind %d: a commune is named in %d of 100, and a fault found in %d", name, k, named, found)
			if named > c.most || found < 60 {
				t.Errorf("want at most %d and at least 60", c.most)
			}
		}
	}
}

func TestAReturnIsBackToUsualAndNamesNoPart(t *testing.T) {
	own := points(1000, 100, 101, 100, 101, 100, 101, 600, 100)
	if j := Judge(Share, own[:7], own[7]); j.Verdict != Usual || !j.Back {
		t.Errorf("the return is %+v", j)
	}
	for months, want := range map[int]int{0: 0, 7: 1, 8: 0} {
		steady := slices.Repeat(own[:1], months)
		if got := Standouts(Share, []Series{{Points: own[:months]}, {Points: steady}}); anyNamed(got) != want {
			t.Errorf("after %d months: %v", months, got)
		}
	}
}
