package overview

import (
	"context"
	"maps"
	"math"
	"slices"

	"github.com/vungxa/vungxa/kpi/change"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Usual compares a figure with its own past.
type Usual struct {
	Verdict   string        `json:"verdict" enum:"usual,outside,run,few,short,incomplete" doc:"outside: beyond the usual range. run: beyond chance, and the seventh period on one side of the mean or in one direction. few, short, incomplete: not judged, for lack of cases, history or data."`
	Direction int           `json:"direction" doc:"1 if it is unusually high, -1 if it is unusually low, and otherwise 0."`
	Low       *float64      `json:"low" doc:"With high, the range that chance or its usual movement explains; null if it wasn't judged."`
	High      *float64      `json:"high" doc:"The upper end of that range."`
	Points    []PeriodValue `json:"points" nullable:"false" doc:"The periods compared, ending with this one. Each has as many days as have passed of this one."`
	LeftOut   int           `json:"left_out" doc:"Communes, or at the centre provinces, that aren't in the points because their data are incomplete."`

	Back bool `json:"back,omitempty" doc:"The period before was unusual, and this one is back to usual."`

	judgement change.Judgement
}

// PeriodValue is a figure's value in a period.
type PeriodValue struct {
	Period
	Value float64 `json:"value" doc:"The figure's value."`
}

const (
	// pastPeriods is how many earlier periods are read: twelve to compare with, and one that shows who had begun by then.
	pastPeriods = 13
	// shortestPast is like pastPeriods, with the fewest that allow a verdict.
	shortestPast      = 4
	verdictIncomplete = "incomplete"
)

// past is one figure's history in each commune that uses its registers.
type past struct {
	*history
	figure *schema.Figure
	ratio  ratio
	intake terms            // the first count of each of its registers, which shows when that was in use
	counts []*schema.Figure // the figure's, and those of intake
	units  map[string]sums
}

func (h *history) pastOf(ctx context.Context, f *schema.Figure) (p past, err error) {
	p = past{history: h, figure: f, ratio: ratioOf(f), intake: terms{}}
	counts := f.Counts()
	for _, first := range h.Pack.Figures {
		inRegister := func(count *schema.Figure) bool { return count.Counted == first.Counted }
		if first.Counted != nil && first.Measure.Index == 0 && slices.ContainsFunc(counts, inRegister) {
			if p.intake[first] = 1; !slices.Contains(counts, first) {
				counts = append(counts, first)
			}
		}
	}
	p.counts = counts
	if h.isSplit() {
		if h, err = h.split(""); err != nil {
			return p, err
		}
	}
	p.units, err = h.grouped(ctx, counts, h.communeOf)
	return p, err
}

// complete returns the codes of the communes that may be judged, in order.
func (p past) complete() []string {
	apart := p.apart(p.figure)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(p.units)), func(code string) bool { return apart[code] })
}

// whole judges all complete communes together.
func (p past) whole() *Usual {
	apart, complete := p.apart(p.figure), p.complete()
	if len(complete) == 0 && len(apart) > 0 {
		return &Usual{Verdict: verdictIncomplete, Points: []PeriodValue{}}
	}
	u := p.judge(complete...)
	u.LeftOut = len(apart)
	return u
}

// compared returns the sums of some communes, and the periods in which they can be compared, ending with the last.
func (p past) compared(codes ...string) (all sums, periods []int) {
	all = sums{}
	for _, code := range codes {
		for count, values := range p.units[code] {
			all.add(count, values)
		}
	}
	last := len(p.periods) - 1
	for i := p.firstComparable(codes); i < last; i++ {
		if all.point(p.figure, p.ratio, i).Cases > 0 && all.total(p.intake, i) != 0 {
			periods = append(periods, i)
		}
	}
	return all, append(periods, last)
}

// judge compares some communes together with their past.
func (p past) judge(codes ...string) *Usual {
	all, periods := p.compared(codes...)
	var points []change.Point
	var shown []PeriodValue
	for _, i := range periods {
		point := all.point(p.figure, p.ratio, i)
		points = append(points, point)
		shown = append(shown, PeriodValue{PeriodOf(p.periods[i]), p.ratio.value(point.Rate())})
	}
	j := change.Judge(p.ratio.kind, points[:len(points)-1], points[len(points)-1])
	if p.underAWeek() {
		j = change.Judgement{Verdict: change.Few}
	}
	u := &Usual{Verdict: string(j.Verdict), Direction: j.Direction, Back: j.Back, Points: []PeriodValue{}, judgement: j}
	if j.Verdict == change.Few || j.Verdict == change.Short {
		return u
	}
	if p.ratio.kind == change.Count {
		j.Low, j.High = math.Ceil(j.Low), math.Floor(j.High)
	} else if !slices.ContainsFunc(points, func(p change.Point) bool { return p.Events < 0 }) {
		j.Low = max(j.Low, 0)
	}
	if u.Points, u.Low, u.High = shown, new(p.ratio.value(j.Low)), new(p.ratio.value(j.High)); p.ratio.scale < 0 {
		u.Low, u.High, u.Direction = u.High, u.Low, -u.Direction
	}
	return u
}

// firstComparable returns the first period before which nine in ten of the communes had begun to keep records.
// A figure that grows because offices take up the program, or because their lists begin, hasn't changed.
func (p past) firstComparable(codes []string) int {
	waiting, last, listed := slices.Clone(codes), len(p.periods)-1, isListed(p.figure)
	for i := range last {
		waiting = slices.DeleteFunc(waiting, func(code string) bool {
			return p.units[code].total(p.intake, i) != 0 && !(listed && p.shortUnits(p.periods[i+1])[code])
		})
		if len(waiting) <= len(codes)/10 {
			return i + 1
		}
	}
	return last
}

// canJudge is false for counts and sums at the centre, where they may have grown only because more communes joined.
func (d *Desk) canJudge(f *schema.Figure) bool {
	r := ratioOf(f)
	return !d.Figures.Summed() || r.events == nil || r.cases != nil
}

// addUsual judges each card. It doesn't where it would have to read a year of records.
func (d *Desk) addUsual(ctx context.Context, q figures.Query, cards []Card) error {
	if len(q.Keys) == 0 {
		q.By = ""
	} else if d.Figures.ReadsRecords(q) {
		return nil
	}
	h := d.history(q, pastPeriods)
	for i, card := range cards {
		if f, ok := d.Pack.Figure(card.ID); ok && card.Now.Value != nil && d.canJudge(f) {
			p, err := h.pastOf(ctx, f)
			if err != nil {
				return err
			}
			cards[i].Usual = p.whole()
		}
	}
	return nil
}
