package progress

import (
	"math"

	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/schema"
)

// gapFigure counts overdue work, as the ranking does. Its counts are among those of the main figures, so provinces with
// an earlier release send them too.
const gapFigure = "all.punctual"

// RegionGap is the verdict on whether region III is behind the other communes.
type RegionGap struct {
	Figure  SplitFigure `json:"figure" doc:"The share on time, counting overdue work."`
	Verdict string      `json:"verdict" enum:"incomplete,few,unclear,none,behind,closing,widening"`
}

// share is a percentage and the cases that it rests on.
type share struct{ percent, cases float64 }

// gap is by how many points region III is behind, and how many of them chance can give.
type gap struct{ points, chance float64 }

// gapBetween allows three standard errors, because delays come in clusters. ok is false with too few cases.
func gapBetween(hardest, rest share) (_ gap, ok bool) {
	if min(hardest.cases, rest.cases) < overview.MinCases {
		return gap{}, false
	}
	// Two more cases of each outcome keep a perfect share from seeming certain (Agresti and Coull).
	variance := func(s share) float64 {
		percent := (s.percent*s.cases + 200) / (s.cases + 4)
		return percent * (100 - percent) / (s.cases + 4)
	}
	return gap{rest.percent - hardest.percent, 3 * math.Sqrt(variance(hardest)+variance(rest))}, true
}

func gapVerdict(before, now [groups]share) string {
	const negligiblePoints = 2
	is, enough := gapBetween(now[regionIII], now[others])
	was, hasPast := gapBetween(before[regionIII], before[others])
	switch {
	case !enough:
		return "few"
	case is.points <= is.chance && is.points+is.chance <= negligiblePoints:
		return "none"
	case is.points <= is.chance:
		return "unclear"
	case !hasPast || math.Abs(is.points-was.points) <= math.Hypot(is.chance, was.chance):
		return "behind"
	case is.points < was.points:
		return "closing"
	}
	return "widening"
}

// regionGap judges some reports together. It returns nil if the pack lacks the figure.
func regionGap(pack *schema.Pack, reports ...*report) *RegionGap {
	figure, ok := pack.Figure(gapFigure)
	if !ok {
		return nil
	}
	g := &RegionGap{Figure: splitFigures([]*schema.Figure{figure}, reports...)[0], Verdict: "incomplete"}
	var before, now [groups]share
	for group, change := range [groups]FigureChange{regionIII: g.Figure.RegionIII, others: g.Figure.Others} {
		var well, joined int
		var casesBefore, casesNow float64
		for _, r := range reports {
			well, joined = well+r.counts.Groups[group].Well, joined+r.counts.Groups[group].Joined
			for _, count := range figure.Counts() { // Each case is in time, late or overdue.
				casesBefore += float64(r.sums[group].Before[count.ID])
				casesNow += float64(r.sums[group].Now[count.ID])
			}
		}
		if joined == 0 || !overview.Covered(well, joined) {
			return g
		}
		if percent := change.Before.Value; percent != nil {
			before[group] = share{*percent, casesBefore}
		}
		if percent := change.Now.Value; percent != nil {
			now[group] = share{*percent, casesNow}
		}
	}
	g.Verdict = gapVerdict(before, now)
	return g
}
