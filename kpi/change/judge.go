package change

import (
	"math"

	"github.com/vungxa/vungxa/kpi/internal/yardstick"
)

// Verdict is the result of comparing a value with its past.
type Verdict string

// The verdicts.
const (
	Few     Verdict = "few"     // there are too few cases to tell
	Short   Verdict = "short"   // the history is too short to tell
	Usual   Verdict = "usual"   // chance or the usual movement can explain it
	Outside Verdict = "outside" // it lies outside the usual range
	Run     Verdict = "run"     // it is beyond chance, and the seventh on one side of the mean or in one direction
)

const (
	minCases   = 20 // for a share or a mean
	minHistory = 3  // periods
	minEvents  = 5  // more or fewer than expected, to be worth a leader's time
)

// Judgement compares a value with its past. Unless the verdict is Few or Short, it has a usual range.
type Judgement struct {
	Verdict   Verdict
	Direction int     // +1 above the usual, -1 below it, or 0
	Low, High float64 // the rates that chance or the usual movement can explain
	Periods   int     // how many earlier periods had a value
	Excess    float64 // how many more events there are than the past suggests
	Back      bool    // the period before was outside the usual range, and this one is within it again

	z        float64 // against sampling noise
	distance float64 // from the centre line
	noise    float64 // the sampling variance
	past     yardstick.Past
}

// Judge compares now with the periods before it, which are given oldest first.
func Judge(k Kind, history []Point, now Point) Judgement {
	// An unusual period shifts the centre line, and a mere return would then look like a change.
	if last := len(history) - 1; last >= 0 && judge(k, history[:last], history[last]).Verdict == Outside {
		if j := judge(k, history[:last], now); j.Verdict == Usual {
			j.Back = true
			return j
		}
	}
	return judge(k, history, now)
}

func judge(k Kind, history []Point, now Point) Judgement {
	k = k.fitting(history...).fitting(now)
	var past Point
	var rates []float64
	for _, p := range history {
		if p.Cases > 0 {
			past, rates = past.plus(p), append(rates, p.Rate())
		}
	}
	j := Judgement{Verdict: Usual, Periods: len(rates)}
	centre, width := xmr(rates)
	switch {
	case now.Cases <= 0 || k.Divided() && now.Cases < minCases:
		return Judgement{Verdict: Few}
	case j.Periods < minHistory, !k.Counted() && (j.Periods < 2*minHistory || width == 0):
		return Judgement{Verdict: Short}
	}
	j.Low, j.High = centre-width, centre+width
	if k.Counted() {
		j.Low = max(0, min(j.Low, k.chanceLimit(past, now.Cases, 0)))
		j.High = min(k.ceiling(), max(j.High, k.chanceLimit(past, now.Cases, k.ceiling())))
		j.measure(k, past, rates, now)
	}
	shift, trend := runs(append(rates, now.Rate()), centre)
	if j.Direction = side(now.Rate(), j.Low, j.High); j.Direction != 0 {
		j.Verdict = Outside
	} else if beyond := side(j.z, -sigmas, sigmas); beyond != 0 && (beyond == shift || beyond == trend) {
		j.Verdict, j.Direction = Run, beyond
	}
	return j
}

// measure compares now with the rates of earlier periods, whose sum is past.
func (j *Judgement) measure(k Kind, past Point, rates []float64, now Point) {
	j.past = yardstick.Of(rates, k.variance(past.Rate(), past.Cases/float64(len(rates))))
	j.z, j.Excess = k.z(past, now), now.Events-past.Rate()*now.Cases
	j.distance, j.noise = math.Abs(now.Rate()-j.past.Level), k.variance(past.Rate(), now.Cases)
}

// Notable reports whether a count or a share is worth a leader's time, if it was picked from so many judgements.
// Among hundreds, some lie outside their range every month.
func (j Judgement) Notable(among int) bool {
	z := threshold(among)
	return j.Verdict == Outside && math.Abs(j.Excess) >= minEvents && math.Abs(j.z) > z &&
		j.distance > j.past.Margin(z, j.noise)
}
