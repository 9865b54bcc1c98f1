package overview

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/vungxa/vungxa/kpi/change"
)

// This file judges whatever a province counts by the week: against a commune's own past, or against its peers while it
// has none. Package change gives the verdict. node/server/monitor/DESIGN.md has the reasons for the limits.

const (
	// WeeksRead is how many weeks, with the running one, [Departures] can use.
	WeeksRead = judgedWeeks + pastPeriods - 1

	judgedWeeks = 8 // so that a departure which is still shown keeps its first week
	shownWeeks  = 5
	workingWeek = 5 // days

	leastExcess    = 10 // records or events
	leastIncidents = 20 // more than usual, since they come in runs
	leastRise      = 2  // as a factor, of a count
	leastFall      = 3  // of a count; a share's odds must change as much either way
	leastCases     = 20 // for a share
	leastPeers     = 5  // to show that all have moved alike
	judgedAtOnce   = 100
)

// Nature says how a count is judged.
type Nature int

// The natures. Only a volume or a portion can be too low.
const (
	Volume   Nature = iota // the work that a register takes in or ends
	Portion                // some of the records of a volume
	Activity               // what is done with a register's records
	Backlog                // what is left at the end of a week
	Incident               // what any office may have, whichever registers it uses
)

// Count names something that is counted by the week.
type Count struct {
	Group  string // counts of one group, such as a register's, may have one cause
	ID     string
	Nature Nature
	Of     string // for a Portion, the ID of its volume
}

// Weekly is what is known of one commune. All communes have the same weeks, of which the last is running.
type Weekly struct {
	Counts map[Count][]int32
	Days   []int   // the working days of each week that its data cover
	Whole  int     // how many of the weeks they cover to the end
	Joined int     // the week in which it joined; before the first, it is -1
	Gaps   bool    // some of its saves are known to be missing
	Size   float64 // above 0, in a unit that all communes share

	begins map[string]int // by group, the first week after the one in which it was first counted
}

// Departure is a count that was far from usual in some weeks.
type Departure struct {
	Count
	From, To     int     // weeks, both included
	Value, Cases int     // Cases is 0 unless it was judged as a share
	Usual        float64 // the value that was to be expected
	ByPeers      bool
}

// Excess returns how far the value is from the usual one.
func (d Departure) Excess() float64 { return math.Abs(float64(d.Value) - d.Usual) }

// IsLow reports whether the value is below the usual one.
func (d Departure) IsLow() bool { return float64(d.Value) < d.Usual }

// weight orders the departures of one cause. A volume explains what moves with it, so it counts more.
func (d Departure) weight() float64 {
	weight := d.Excess() / math.Sqrt(d.Usual+leastExcess)
	if d.Nature == Volume {
		return 1.2 * weight
	}
	return weight
}

// Episode is the departures that may have one cause, the most telling first.
type Episode struct {
	Group       string
	First, Last int // the weeks in which it was first and last noticed
	Departures  []Departure
}

// window is a count in some weeks, and the side on which it is tested: +1 or -1.
type window struct {
	Count
	from, to, side int
	kind           change.Kind
}

func (w window) shifted(n int) window {
	weeks := n * (w.to - w.from + 1)
	w.from, w.to = w.from+weeks, w.to+weeks
	return w
}

// series is one count of a commune, with that of its volume if it is a portion.
type series struct {
	*Weekly
	events, cases []int32
	begins        int
}

func (u *Weekly) series(c Count) series {
	s := series{Weekly: u, events: u.Counts[c], begins: len(u.Days) + 1}
	if c.Nature == Portion {
		s.cases = u.Counts[Count{Group: c.Group, ID: c.Of}]
	}
	if week, begun := u.begins[c.Group]; begun {
		s.begins = week
	}
	if c.Nature == Incident { // Having had none is a past too.
		s.begins = min(s.begins, u.Joined+1)
	}
	return s
}

func sumIn[N int | int32](values []N, w window) (sum float64) {
	for i := max(w.from, 0); i <= min(w.to, len(values)-1); i++ {
		sum += float64(values[i])
	}
	return sum
}

// point returns a share, or else a count with its working days.
func (s series) point(w window) change.Point {
	p := change.Point{Events: sumIn(s.events, w), Cases: sumIn(s.Days, w)}
	if w.kind == change.Share {
		p.Cases = max(sumIn(s.cases, w), p.Events)
	} else if w.Nature == Backlog || w.Nature == Incident {
		p.Cases = float64(workingWeek * (w.to - w.from + 1))
	}
	return p
}

// now returns the point to judge, which has no cases if the commune's data can't show a departure to that side.
func (s series) now(w window) change.Point {
	switch p := s.point(w); {
	case w.Nature == Backlog && (s.Gaps || w.to >= s.Whole || w.from < w.to):
	case w.kind == change.Share:
		return p
	case w.side > 0: // Days off, and days still to come, must not make a count look high.
		return change.Point{Events: p.Events, Cases: max(p.Cases, float64(workingWeek*(w.to-w.from+1)))}
	case w.Nature == Volume && !s.Gaps && w.from >= s.begins && p.Cases >= workingWeek:
		return p
	}
	return change.Point{}
}

// past appends the points before a window, the oldest first.
func (s series) past(w window, points []change.Point) []change.Point {
	for n := min(pastPeriods-1, (w.from-s.begins)/(w.to-w.from+1)); n > 0; n-- {
		earlier := w.shifted(-n)
		p := s.point(earlier)
		if w.kind == change.Count && earlier.to >= s.Whole { // It may have more than the days that are sure to be covered.
			p.Cases = float64(workingWeek * (w.to - w.from + 1))
		}
		if p.Cases > 0 {
			points = append(points, p)
		}
	}
	return points
}

func pooled(points []change.Point) (sum change.Point) {
	for _, p := range points {
		sum.Events, sum.Cases = sum.Events+p.Events, sum.Cases+p.Cases
	}
	return sum
}

// factor returns by how much a rate, or a share's odds, has moved to the window's side.
func (w window) factor(usual, now change.Point) float64 {
	expected := usual.Rate() * now.Cases
	factor := (now.Events + 0.5) / (expected + 0.5)
	if w.kind == change.Share {
		factor *= (now.Cases - expected + 0.5) / (now.Cases - now.Events + 0.5)
	}
	return math.Pow(factor, float64(w.side))
}

// survey compares a province's communes, and remembers what it has found out about all of them.
type survey struct {
	units   map[string]*Weekly
	codes   []string
	common  map[window]float64
	peers   map[window][]change.Point // in the order of codes
	scratch []change.Point
}

// Departures returns each commune's episodes of the last weeks.
func Departures(units map[string]*Weekly) map[string][]Episode {
	s := survey{
		units: units, codes: slices.Sorted(maps.Keys(units)),
		common: map[window]float64{}, peers: map[window][]change.Point{},
	}
	for _, u := range units {
		u.begins = map[string]int{}
		for c, values := range u.Counts {
			first := slices.IndexFunc(values, func(n int32) bool { return n != 0 })
			showsUse := first >= 0 && (c.Nature == Volume || c.Nature == Incident)
			if known, has := u.begins[c.Group]; showsUse && (!has || first+1 < known) {
				u.begins[c.Group] = first + 1
			}
		}
	}
	all := map[string][]Episode{}
	for code, u := range units {
		all[code] = episodes(s.departures(code), len(u.Days)-shownWeeks)
	}
	return all
}

// departures judges single weeks, and also two and four together, which a small commune needs to show anything.
func (s *survey) departures(code string) (all []Departure) {
	u := s.units[code]
	for c := range u.Counts {
		own := u.series(c)
		for to := max(len(u.Days)-judgedWeeks, 0); to < len(u.Days); to++ {
			for _, weeks := range [...]int{1, 2, 4} {
				w := window{Count: c, from: to - weeks + 1, to: to, kind: change.Count}
				if sumIn(own.cases, w) >= leastCases {
					w.kind = change.Share
				}
				for _, w.side = range [...]int{+1, -1} {
					if d, found := s.judge(code, own, w); found {
						all = append(all, d)
					}
				}
			}
		}
	}
	return all
}

func (s *survey) judge(code string, own series, w window) (d Departure, found bool) {
	now := own.now(w)
	if now.Cases == 0 || w.side > 0 && now.Events < leastExcess {
		return d, false
	}
	s.scratch = own.past(w, s.scratch[:0])
	history := s.scratch
	if d.ByPeers = w.from-own.begins < shortestPast-1; d.ByPeers {
		// A commune may simply be busy for its size. A volume that is like its own first weeks is no news.
		if w.Nature == Volume && len(history) > 0 && w.factor(pooled(history), now) < 0.75*leastRise {
			return d, false
		}
		if w.to-own.begins >= shortestPast-1 { // Its last week has a past to be judged by.
			return d, false
		}
		history = history[:0]
		for i, p := range s.peerPoints(w) {
			if p.Cases > 0 && s.codes[i] != code {
				history = append(history, p)
			}
		}
		if s.scratch = history; w.kind == change.Count {
			now.Cases *= own.Size
		}
	}
	least, excess := float64(leastFall), float64(leastExcess)
	if w.Nature == Incident {
		excess = leastIncidents
	}
	if w.kind == change.Count && w.side > 0 {
		least = leastRise
	}
	isFar := func(usual change.Point, slack float64) bool {
		return float64(w.side)*(now.Events-usual.Rate()*now.Cases) >= excess*slack &&
			w.factor(usual, now) >= least*slack
	}
	if len(history) == 0 || !isFar(pooled(history), 0.6) { // Most end here, before the costly tests.
		return d, false
	}
	history = withoutExtremes(withoutExtremes(history, w.side), -w.side)
	usual := pooled(history)
	if w.kind == change.Count && w.side < 0 {
		// The range of all points may reach zero, which nothing can be below. So it must be far below the lowest third.
		slices.SortFunc(history, func(a, b change.Point) int { return cmp.Compare(a.Rate(), b.Rate()) })
		history = history[:min(len(history), max(len(history)/3, shortestPast-1))]
	}
	if !isFar(pooled(history), 1) || !change.Judge(w.kind, history, now).Notable(judgedAtOnce) ||
		!d.ByPeers && w.factor(usual, now) < least*s.commonFactor(w) {
		return d, false
	}
	d.Count, d.From, d.To, d.Value, d.Usual = w.Count, max(w.from, 0), w.to, int(now.Events), usual.Rate()*now.Cases
	if w.kind == change.Share {
		d.Cases = int(now.Cases)
	}
	return d, true
}

// withoutExtremes drops the tenth of the points that lies furthest to a side, so that no trouble hides the next.
func withoutExtremes(points []change.Point, side int) []change.Point {
	for range (len(points) + 4) / 10 {
		extreme := slices.MaxFunc(points, func(a, b change.Point) int { return side * cmp.Compare(a.Rate(), b.Rate()) })
		at := slices.Index(points, extreme)
		points = slices.Delete(points, at, at+1)
	}
	return points
}

// peerPoints returns each commune's point, for its size. One that can't serve as a peer has no cases.
func (s *survey) peerPoints(w window) []change.Point {
	if s.peers[w] == nil {
		for _, code := range s.codes {
			peer := s.units[code].series(w.Count)
			p := peer.now(w)
			// A peer may not have sent all of these weeks yet, so the higher of them and those before counts.
			if before := peer.now(w.shifted(-1)); w.side > 0 && w.kind == change.Count && before.Events > p.Events {
				p = before
			}
			if w.kind == change.Count {
				p.Cases *= peer.Size
			}
			if w.Nature != Incident && peer.begins > w.to+1 || peer.Whole < w.from-1 {
				p = change.Point{}
			}
			s.peers[w] = append(s.peers[w], p)
		}
	}
	return s.peers[w]
}

// commonFactor returns how far the middle commune has moved to the window's side, as around Tết. It is at least 1.
func (s *survey) commonFactor(w window) float64 {
	if s.common[w] == 0 {
		var factors []float64
		for _, u := range s.units {
			peer := u.series(w.Count)
			if usual, now := pooled(peer.past(w, nil)), peer.now(w); usual.Cases > 0 && now.Cases > 0 {
				factors = append(factors, w.factor(usual, now))
			}
		}
		slices.Sort(factors)
		if s.common[w] = 1; len(factors) >= leastPeers {
			s.common[w] = max(1, factors[len(factors)/2])
		}
	}
	return s.common[w]
}

// episodes joins the departures of a group that follow each other, and then the groups whose volumes moved together.
// It returns those that lasted until a week.
func episodes(all []Departure, since int) (joined []Episode) {
	slices.SortFunc(all, func(a, b Departure) int {
		return cmp.Or(cmp.Compare(a.Group, b.Group), a.To-b.To, b.From-a.From, cmp.Compare(a.ID, b.ID))
	})
	var each []Episode
	for _, d := range all {
		last := len(each) - 1
		if last < 0 || each[last].Group != d.Group || d.From > each[last].Last+1 {
			each = append(each, Episode{d.Group, d.To, d.To, []Departure{d}})
			continue
		}
		// A longer window that holds an earlier departure only repeats it.
		e := &each[last]
		if before := e.Departures[len(e.Departures)-1]; d.From > e.Last || d.From == before.From && d.To == before.To {
			e.Last, e.Departures = d.To, append(e.Departures, d)
		}
	}
	slices.SortStableFunc(each, func(a, b Episode) int { return a.First - b.First })
	byWeight := func(a, b Departure) int { return cmp.Compare(b.weight(), a.weight()) }
	for _, e := range each {
		slices.SortStableFunc(e.Departures, byWeight)
		at := slices.IndexFunc(joined, func(other Episode) bool {
			a, b := e.Departures[0], other.Departures[0]
			return a.Nature == Volume && b.Nature == Volume && a.IsLow() == b.IsLow() && a.From <= other.Last
		})
		if at < 0 {
			joined = append(joined, e)
			continue
		}
		joined[at].Last = max(joined[at].Last, e.Last)
		joined[at].Departures = slices.SortedStableFunc(
			slices.Values(slices.Concat(joined[at].Departures, e.Departures)), byWeight)
	}
	return slices.DeleteFunc(joined, func(e Episode) bool { return e.Last < since })
}
