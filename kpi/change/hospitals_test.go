package change

import (
	"encoding/csv"
	"math"
	"os"
	"strconv"
	"strings"
	"testing"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func rowsOf(path string) [][]string {
	return must(csv.NewReader(strings.NewReader(string(must(os.ReadFile(path))))).ReadAll())[1:]
}

func number(text string) float64 { return must(strconv.ParseFloat(text, 64)) }

// hospitals returns the monthly late cases of English emergency departments, from April 2016 to March 2019. The data
// are NHS England's, as published in nhs-r-community/NHSRdatasets (CC0).
func hospitals() map[string][]Point {
	all := map[string][]Point{}
	for _, row := range rowsOf("../testdata/nhs-ae-type1.csv") {
		all[row[1]] = append(all[row[1]], Point{number(row[3]), number(row[2])})
	}
	return all
}

func TestLimitsAndSignalsAgreeWithNHSRplotthedots(t *testing.T) {
	all, charts := hospitals(), rowsOf("testdata/plotthedots.csv")
	var signals [3]int
	for _, row := range charts {
		points := all[row[0]][int(number(row[1]))-13:][:13]
		var rates []float64
		for _, p := range points {
			rates = append(rates, p.Rate())
		}
		centre, width := xmr(rates[:12])
		if math.Abs(centre-width-number(row[2])) > 1e-9 || math.Abs(centre+width-number(row[3])) > 1e-9 {
			t.Errorf("%v: the limits are %v ± %v", row, centre, width)
		}
		shift, trend := runs(rates, centre)
		got := [3]int{side(rates[12], centre-width, centre+width), shift, trend}
		for i, signal := range got {
			if signals[i] += signal * signal; signal != int(number(row[4+i])) {
				t.Errorf("%v: the signals are %v", row, got)
			}
		}
		j := judge(Share, points[:12], points[12])
		if want := got != [3]int{} && math.Abs(j.z) > sigmas; (j.Direction != 0) != want {
			t.Errorf("%v: the judgement is %+v", row, j)
		}
	}
	if t.Logf("%d charts; outside, shifts, trends: %v", len(charts), signals); signals[0]*signals[1]*signals[2] == 0 {
		t.Error("one of the rules was never compared")
	}
}

func TestTheUsualMovementExplainsMostOfWhatChanceDoesNot(t *testing.T) {
	var months, beyondChance, unusual, notable int
	for _, points := range hospitals() {
		for i := 12; i < len(points); i++ {
			j := Judge(Share, points[i-12:i], points[i])
			months++
			beyondChance += oneIf(math.Abs(j.z) > sigmas)
			unusual += oneIf(j.Direction != 0)
			notable += oneIf(j.Notable(3 * 168))
		}
	}
	t.Logf("of %d months, %d are beyond chance, %d unusual and %d notable", months, beyondChance, unusual, notable)
	if unusual > beyondChance/3 || notable > months/25 || notable == 0 {
		t.Error("want at most a third of those beyond chance unusual, and up to 4 % notable")
	}
}
