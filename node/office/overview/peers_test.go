package overview

import (
	"fmt"
	"reflect"
	"slices"
	"testing"
)

var receptions = Count{Group: "dossiers", ID: "received", Nature: Volume}

// evenWeeks returns a commune whose data cover eight weeks, and end with some receptions.
func evenWeeks(size float64, last ...int32) *Weekly {
	counts := append(make([]int32, 8-len(last)), last...)
	return &Weekly{Counts: map[Count][]int32{receptions: counts}, Days: slices.Repeat([]int{5}, 8), Whole: 8, Size: size}
}

func TestDeparturesComparesACommuneWithItsPastOrElseWithItsPeers(t *testing.T) {
	departure := func(value int, usual float64, byPeers bool) []Episode {
		d := Departure{Count: receptions, From: 7, To: 7, Value: value, Usual: usual, ByPeers: byPeers}
		return []Episode{{"dossiers", 7, 7, []Departure{d}}}
	}
	for name, c := range map[string]struct {
		commune *Weekly
		others  int32 // in the last week, after 40 in each before
		want    []Episode
	}{
		"it triples":                {evenWeeks(3, 20, 20, 20, 20, 20, 60), 40, departure(60, 20, false)},
		"it stops":                  {evenWeeks(3, 30, 30, 30, 30, 30, 0), 40, departure(0, 30, false)},
		"all triple":                {evenWeeks(3, 20, 20, 20, 20, 20, 60), 120, nil},
		"all stop":                  {evenWeeks(3, 30, 30, 30, 30, 30, 0), 0, nil},
		"it is new, small and busy": {evenWeeks(4, 120), 40, departure(120, 40, true)},
		"it is new and large":       {evenWeeks(12, 120), 40, nil},
	} {
		units := map[string]*Weekly{"own": c.commune}
		for i := range 6 {
			units[fmt.Sprint(i)] = evenWeeks(4, 40, 40, 40, 40, 40, 40, 40, c.others)
		}
		if got := Departures(units)["own"]; len(got)+len(c.want) > 0 && !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}
