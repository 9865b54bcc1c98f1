package monitor

import (
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/sync/fleet"
)

var (
	provinces = flag.Int("provinces", 6, "how many are simulated")
	seed      = flag.Uint64("seed", 1, "of the simulation")
)

// Feeders and lines cut across each other.
func feederOf(i int) int { return i / 8 }
func lineOf(i int) int   { return (i + 3) / 6 }

// mixedProvince has offices of all habits. The table lacks one in ten.
func mixedProvince(t testing.TB, n int, draw *rand.Rand) *province {
	kinds := []habit{always, always, always, workdays, workdays, workdays, workdays, fridays, generator, market}
	var habits []habit
	table := []string{"Code,Feeder,Line"}
	for i := range n {
		habits = append(habits, kinds[draw.IntN(len(kinds))])
		if draw.IntN(10) > 0 {
			table = append(table, fmt.Sprintf("%s,F%d,L%d", code(i), feederOf(i), lineOf(i)))
		}
	}
	p := newProvince(t, habits...)
	_, err := p.ImportSites([]byte(strings.Join(table, "\n")))
	p.must(err)
	return p
}

// strike makes offices fail for a cause ("": a fault of their own), and returns them.
// One in ten has a generator or a second line.
func (p *province) strike(cause fleet.Cause, draw *rand.Rand) (hit []int) {
	at := draw.IntN(len(p.habits))
	storm := officestatus.Notice{Kind: "storm", FromMS: p.Now.UnixMilli(), UntilMS: p.Now.UnixMilli() + 14*dayMS}
	for i := range p.habits {
		shares := map[fleet.Cause]bool{fleet.CausePower: feederOf(i) == feederOf(at), fleet.CauseLine: lineOf(i) == lineOf(at), fleet.CauseNotice: i/5 == at/5}
		if !p.down[i] && (i == at || shares[cause] && draw.IntN(10) > 0) {
			hit, storm.Communes = append(hit, i), append(storm.Communes, code(i))
		}
	}
	if cause == fleet.CauseNotice && hit != nil {
		p.must(p.Announce(storm))
	}
	if cause == fleet.CauseBye && hit != nil && p.habits[at](p.Now) { // else nobody hears it
		p.say(at, fleet.Beat{Bye: 1, Version: "v1.0.0"})
	}
	p.fail(hit...)
	return hit
}

// Outages with known causes overlap within a week. A day after the last one, each office that the
// page shows as missed is held against the truth.
func TestSilencesAreExplainedRightly(t *testing.T) {
	draw := rand.New(rand.NewPCG(*seed, 0))
	var right, unexplained, wrong, lone, hidden float64
	for range *provinces {
		p, truth := mixedProvince(t, 120, draw), map[int]fleet.Cause{}
		causes := []fleet.Cause{fleet.CausePower, fleet.CausePower, fleet.CauseLine, fleet.CauseNotice, fleet.CauseBye, "", "", "", ""}
		for _, n := range draw.Perm(len(causes)) {
			for range draw.IntN(30) {
				p.hour()
			}
			p.pass(1)
			for _, i := range p.strike(causes[n], draw) {
				truth[i] = causes[n]
			}
		}
		for range 24 {
			p.hour()
		}
		s, err := p.survey()
		p.must(err)
		for i, o := range s.offices {
			switch said := o.reason.Cause; {
			case o.is(fleet.Well) || o.is(fleet.Due):
				continue
			case said == truth[i]:
				right++
			case said == "":
				unexplained++
			default:
				wrong++
			}
			if truth[i] == "" {
				if lone++; o.is(fleet.Explained) {
					hidden++
				}
			}
		}
	}
	all := right + unexplained + wrong
	t.Logf("seed %d: of %.0f silences %.1f %% right, %.1f %% left without their reason, %.1f %% with a wrong one; %.0f of %.0f lone faults excused",
		*seed, all, 100*right/all, 100*unexplained/all, 100*wrong/all, hidden, lone)
	// Of the seeds 101 to 200, one misses a bound, with 12.9 % wrong. On average 86 % are right, and 2 % wrong.
	if right < 0.7*all || wrong > 0.12*all {
		t.Error("want at least 70 % right and at most 12 % wrong")
	}
}

// BenchmarkOffices judges a province and encodes the answer. No province has 3,321 communes: that is the country.
func BenchmarkOffices(b *testing.B) {
	for _, n := range []int{120, 3321} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			draw := rand.New(rand.NewPCG(*seed, 0))
			p := mixedProvince(b, n, draw)
			for range n / 60 {
				p.strike(fleet.CausePower, draw)
				p.hour()
			}
			p.pass(3)
			var took []time.Duration
			for b.Loop() {
				began := time.Now()
				_, err := json.Marshal(p.page())
				p.must(err)
				took = append(took, time.Since(began))
			}
			slices.Sort(took)
			b.ReportMetric(took[0].Seconds()*1000, "best-ms")
			b.ReportMetric(took[(len(took)-1)*99/100].Seconds()*1000, "p99-ms")
		})
	}
}
