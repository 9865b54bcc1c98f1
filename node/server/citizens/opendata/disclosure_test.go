package opendata

import (
	"bytes"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	. "github.com/vungxa/vungxa/node/testkit"
)

var seeds = flag.Int("seeds", 12, "how many random provinces the solver attacks")

var (
	attackedOffices = []string{"00001", "00002", "00003"}
	attackedMonths  = []string{"2026-09", "2026-10"}
)

// The shares that the attacker understands, each as its part and the rest of its whole.
var attackedShares = map[string][2]string{
	"dossiers.on_time":          {"dossiers.in_time", "dossiers.late"},
	"dossiers.online_share":     {"dossiers.online", "not online"},
	"dossiers.supplement_share": {"dossiers.supplemented", "not supplemented"},
	"documents.on_time":         {"documents.in_time", "documents.late"},
}

// attack is a random province, and what an attacker has learned of it. She is told more than the public knows: that
// every record has a deadline and a channel, and none is withdrawn, so that resolved is exactly in time plus late.
type attack struct {
	solver
	random *rand.Rand
	// quantities has everything that she would like to know, by version of the data, office, month and name.
	quantities map[quantity]sum
}

type quantity struct {
	version             int
	office, month, name string
}

// small returns a count that is often below a threshold, or at the edge of a range.
func (a *attack) small() int64 {
	return []int64{0, 1, 4, 4, 5, 9, 19, a.random.Int64N(10), a.random.Int64N(60)}[a.random.IntN(9)]
}

// newAttack makes up two versions of the data. The second has a few records that arrived late, or none.
func newAttack(seed int) *attack {
	a := &attack{random: rand.New(rand.NewPCG(uint64(seed), 1)), quantities: map[quantity]sum{}}
	for _, office := range attackedOffices {
		for _, month := range attackedMonths {
			set := func(name string, both [2]sum) {
				for version, q := range both {
					a.quantities[quantity{version, office, month, name}] = q
				}
			}
			add := func(x [2]sum, factor int64, y [2]sum) [2]sum {
				return [2]sum{x[0].plus(factor, y[0]), x[1].plus(factor, y[1])}
			}
			free := func(name string, n int64) [2]sum {
				before, arrived := a.variable(n), sum{}
				if seed%2 == 1 { // For the other seeds she knows that nothing has changed.
					arrived = a.variable(a.random.Int64N(2))
					a.quantities[quantity{1, office, month, name + ", since the first publication"}] = arrived
				}
				both := [2]sum{before, before.plus(1, arrived)}
				set(name, both)
				return both
			}
			online := free("dossiers.online", a.small())
			received := add(online, 1, free("not online", a.small()))
			set("dossiers.received", received)
			set("dossiers.with_channel", received)
			supplemented := a.variable(min(a.small(), received[0].of(a.guess)))
			set("dossiers.supplemented", [2]sum{supplemented, supplemented})
			set("not supplemented", add(received, -1, [2]sum{supplemented, supplemented}))
			a.atLeast(received[0].plus(-1, supplemented), 0)
			free("copies.received", a.small())
			for register, in := range [][2]sum{received, free("documents.received", a.small())} {
				name := []string{"dossiers", "documents"}[register]
				resolved := add(free(name+".in_time", a.small()), 1, free(name+".late", a.small()))
				set(name+".resolved", resolved)
				set(name+", change of the backlog", add(in, -1, resolved))
			}
		}
	}
	return a
}

// publish returns the CSV files of a publication with random choices. Two offices may have been merged.
func (a *attack) publish(t *testing.T, version int) (figures, communes []map[string]string) {
	choice := FigureChoice{everyFigure(Pack(t)), attackedMonths[0], attackedMonths[1], thresholds[a.random.IntN(5)%3]}
	if a.random.IntN(3) == 0 {
		a.random.Shuffle(len(choice.Figures), func(i, j int) {
			choice.Figures[i], choice.Figures[j] = choice.Figures[j], choice.Figures[i]
		})
		choice.Figures = choice.Figures[:1+a.random.IntN(len(choice.Figures))]
	}
	places := []commune{reporting("A", "00001"), reporting("B", "00002"), reporting("C", "00003")}
	if a.random.IntN(2) == 0 {
		places = []commune{reporting("A", "00001", "00002"), reporting("C", "00003")}
	}
	files := Must(editionOf(Pack(t), choice, places, a.counter(version)).dataPackage())
	return readCSV(files[0].content), readCSV(files[1].content)
}

func (a *attack) counter(version int) func(office, month, figure string) int64 {
	return func(office, month, figure string) int64 {
		if month < attackedMonths[0] {
			return 100 // The registers have long been in use.
		}
		return a.quantities[quantity{version, office, month, figure}].of(a.guess)
	}
}

// read turns every published number into a constraint.
func (a *attack) read(t *testing.T, version int, figures, communes []map[string]string) {
	offices := map[string][]string{}
	for _, row := range communes {
		offices[row["commune_code"]] = strings.Fields(row["commune_code"] + " " + row["merged_codes"])
	}
	for _, row := range figures {
		total := func(name string) (all sum) {
			for _, office := range offices[row["commune_code"]] {
				q, known := a.quantities[quantity{version, office, row["month"], name}]
				if !known {
					t.Fatalf("%s can be published, so teach this test how it relates to the other figures", name)
				}
				all = all.plus(1, q)
			}
			return all
		}
		for _, column := range slices.Sorted(maps.Keys(row)) {
			name, isBound := strings.CutSuffix(column, "_min")
			if !isBound || row[column] == "" {
				continue
			}
			low, high := Must(strconv.ParseInt(row[column], 10, 64)), Must(strconv.ParseInt(row[name+"_max"], 10, 64))
			id := strings.Replace(name, "_", ".", 1)
			if share, isShare := attackedShares[id]; isShare {
				hundredfold, whole := sum{}.plus(100, total(share[0])), total(share[0]).plus(1, total(share[1]))
				a.atLeast(hundredfold.plus(-low, whole), 0)
				a.atMost(hundredfold.plus(-high, whole), 0)
			} else {
				a.atLeast(total(id), low)
				a.atMost(total(id), high)
			}
		}
	}
}

// pinned returns the small quantities that have only one possible value. For a count that can be published, two
// possible values are too few as well.
func (a *attack) pinned(t *testing.T) (found []string, tried int) {
	for _, c := range a.constraints {
		var total int64
		for i, v := range c.variables {
			total += c.factors[i] * a.guess[v]
		}
		if total > c.limit {
			t.Fatal("a published range doesn't contain the true value")
		}
	}
	published := everyFigure(Pack(t))
	for key, q := range a.quantities {
		truth, others := q.of(a.guess), 1
		if truth <= -5 || truth >= 5 {
			continue
		}
		if slices.Contains(published, key.name) {
			others = 2
		}
		for _, step := range []int64{1, -1, 2, -2, 3, -3, 4, -4} {
			if others > 0 && a.allows(q, truth+step) {
				others--
			}
		}
		if tried++; others > 0 {
			found = append(found, fmt.Sprint(key, " = ", truth))
		}
	}
	return found, tried
}

func TestSolverPinsDownNoSmallCountFromTwoPublications(t *testing.T) {
	var total int
	for seed := range *seeds {
		a := newAttack(seed)
		for version := range 2 {
			figures, communes := a.publish(t, version)
			a.read(t, version, figures, communes)
		}
		found, tried := a.pinned(t)
		if total += tried; len(found) > 0 {
			t.Errorf("seed %d: pinned down %q", seed, found)
		}
	}
	t.Logf("%d small quantities were attacked", total)
}

// The usual way to hide small counts leaves the others exact. The solver must be able to break that.
func TestSolverBreaksPlainSuppression(t *testing.T) {
	a, published := newAttack(0), everyFigure(Pack(t))
	for key, q := range a.quantities {
		if truth := q.of(a.guess); slices.Contains(published, key.name) && truth >= 5 {
			a.equal(q, truth)
		} else if slices.Contains(published, key.name) {
			a.atMost(q, 4)
		}
	}
	found, _ := a.pinned(t)
	contains(t, "what the solver found", fmt.Sprint(found), ".in_time}", "not supplemented}", "change of the backlog}")
}

// This is the whole argument, and it covers the pages too: the bytes depend on the ranges alone.
func TestCountsInTheSameRangesGiveTheSameBytes(t *testing.T) {
	for seed, threshold := range thresholds {
		a := newAttack(seed)
		choice := FigureChoice{everyFigure(Pack(t)), attackedMonths[0], attackedMonths[1], threshold}
		communes := []commune{reporting("A", "00001", "00002"), reporting("C", "00003")}
		original, width := a.counter(0), int64(threshold)
		shuffled := func(office, month, figure string) int64 {
			return original(office, month, figure)/width*width + a.random.Int64N(width)
		}
		first := Must(editionOf(Pack(t), choice, communes, original).zip())
		if !bytes.Equal(first, Must(editionOf(Pack(t), choice, communes, shuffled).zip())) {
			t.Errorf("with the threshold %d, the files show more than the ranges", threshold)
		}
		if seed > 0 && threshold%thresholds[seed-1] != 0 {
			t.Errorf("the ranges of %d cut through those of %d", threshold, thresholds[seed-1])
		}
	}
}
