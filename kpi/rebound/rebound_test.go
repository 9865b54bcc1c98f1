package rebound

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
)

const months = 36

type month struct{ cases, late float64 }

// hospitals returns the hospitals that reported in all months. The series is from nhs-r-community/NHSRdatasets (CC0).
func hospitals(t *testing.T) map[string][]month {
	text, err := os.ReadFile("../testdata/nhs-ae-type1.csv")
	if err != nil {
		t.Fatal(err)
	}
	all := map[string][]month{}
	for _, line := range slices.Sorted(slices.Values(strings.Fields(string(text))[1:])) {
		var date, unit string
		var m month
		if _, err := fmt.Sscan(strings.ReplaceAll(line, ",", " "), &date, &unit, &m.cases, &m.late); err != nil {
			t.Fatal(err)
		}
		all[unit] = append(all[unit], m)
	}
	maps.DeleteFunc(all, func(_ string, series []month) bool { return len(series) < months })
	return all
}

// directWorstFive judges an imaginary directive at the end of a month, with some points planted in the next one.
func directWorstFive(all map[string][]month, last int, planted float64) Result {
	var directed []string
	value := Value(func(units []string, comparison int, after bool) (float64, bool) {
		at := last - comparison
		if after {
			at++
		}
		if at < 0 {
			return 0, false
		}
		var cases, late float64
		for _, unit := range units {
			m := all[unit][at]
			if at > last && slices.Contains(directed, unit) {
				m.late -= m.cases * planted / 100
			}
			cases, late = cases+m.cases, late+m.late
		}
		return 100 - 100*late/cases, cases > 0
	})
	ranked := value.rank(slices.Collect(maps.Keys(all)), 0)
	directed = ranked[:5]
	before, _ := value(directed, 0, false)
	after, _ := value(directed, 0, true)
	cases := 0.0
	for _, unit := range directed {
		cases += all[unit][last].cases
	}
	return Judge(directed, ranked[5:], ShareChance(before, after, cases), value)
}

func TestImaginaryDirectivesSeldomWorkAndPlantedOnesMostlyDo(t *testing.T) {
	all := hospitals(t)
	imaginary, planted, gained := map[Verdict]int{}, map[Verdict]int{}, 0
	for last := range months - 1 {
		result := directWorstFive(all, last, 0)
		if result.Gain > 0 {
			gained++
		}
		imaginary[result.Verdict]++
		planted[directWorstFive(all, last, 5).Verdict]++
	}
	t.Logf("the worst five gained in %d of %d months; imaginary: %v; planted: %v", gained, months-1, imaginary, planted)
	const judged = months - 1 - Placebos
	if imaginary[TooShort] != Placebos || 100*imaginary[Beyond] > 15*judged || 100*planted[Beyond] < 60*judged {
		t.Error("want six months without a verdict, and then at most 15 % of the imaginary and 60 % of the planted")
	}
}

func TestVerdictsWithoutAGain(t *testing.T) {
	flat := func([]string, int, bool) (float64, bool) { return 100, true }
	falling := func(units []string, comparison int, after bool) (float64, bool) {
		if units[0] == "a" && after {
			return 0.8 - float64(comparison), true
		}
		return 0, true
	}
	for _, c := range []struct {
		name   string
		others []string
		value  Value
		want   Verdict
	}{
		{"nothing moves", []string{"b"}, flat, Within},
		{"it beats the placebos by less than one case", []string{"b"}, falling, Within},
		{"all units were directed", nil, flat, Unknown},
	} {
		if got := Judge([]string{"a"}, c.others, ShareChance(98, 92, 55), c.value).Verdict; got != c.want {
			t.Errorf("%s: got %s; want %s", c.name, got, c.want)
		}
	}
}
