//go:build integration

package audit

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

var (
	firstSeed = flag.Uint64("audit.seed", 1, "the seed of the first office")
	seeds     = flag.Uint64("audit.seeds", 1, "how many offices to audit")
	shown     = flag.Int("audit.show", 8, "how many differences to print for each reader")
)

func TestEveryReaderAgreesWithWhatWasDone(t *testing.T) {
	testkit.QuickPasswords()
	maintenance.ShareProcess()
	debug.SetGCPercent(400)
	for seed := *firstSeed; seed < *firstSeed+*seeds; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Logf("`make audit SEED=%d SEEDS=1` plays this office again", seed)
			o := newOffice(t, seed)
			o.play()
			t.Run("coverage", o.checkCoverage)
			for _, r := range readers {
				t.Run(r.name, o.results[r.name].report)
			}
		})
	}
}

// The office works from March to May.
var (
	march      = monthOf(time.Date(2027, time.March, 1, 0, 0, 0, 0, vietnam))
	april, may = monthOf(march.first.AddDate(0, 1, 0)), monthOf(march.first.AddDate(0, 2, 0))
)

// office is the generated office, with its plan and what it has done.
type office struct {
	*network
	pack          *schema.Pack
	rand          *rand.Rand
	leader, clerk string
	colleague     string // who takes work over from the clerk
	publicURL     string

	agenda  []event // in the order of time
	records []*record
	portal  []*portalRow
	done    map[string]int // how often each move was taken, and each fact was true
	results map[string]*result
}

type event struct {
	at time.Time
	do func()
}

func newOffice(t *testing.T, seed uint64) *office {
	o := &office{
		network: newNetwork(t, march.first.Add(6*time.Hour)), rand: rand.New(rand.NewPCG(seed, 0)),
		done: map[string]int{}, results: map[string]*result{},
	}
	for _, r := range readers {
		o.results[r.name] = &result{seen: map[string]bool{}, earlier: map[string]string{}}
	}
	main := o.office[0]
	o.pack = main.Pack()
	hire := func(officer object) string {
		officer["withheld"] = []string{}
		return main.do(admin, "POST", "office/officers", officer).text("officer.id")
	}
	o.leader = hire(object{
		"name": "Lý Thị Huệ", "roles": []string{"lanh-dao", "quan-tri", "mot-cua"}, "sees_residents": true,
	})
	o.clerk = hire(object{"name": "Hà Văn Dũng", "roles": []string{"chuyen-mon"}, "fields": []string{"Hộ tịch"}})
	o.colleague = hire(object{"name": "Vi Văn Khang", "roles": []string{"chuyen-mon"}})
	main.do(o.leader, "POST", "collections/departments/records", object{"values": object{"Ten": department}})
	main.do(o.leader, "POST", "collections/hamlets/records", object{"values": object{"Ten": hamlet}})
	main.do(o.leader, "POST", "scoring/catalogue", object{
		"from": "2027-01-01", "basis": "Quy chế",
		"content": testbook.OfRows("Mã|Tên|Hệ số\nA|Hồ sơ|1\nB|Công văn|1\nC|Kế hoạch|2"),
	})
	choices := object{"officer:" + o.clerk: "officer"}
	for register := range endings {
		choices[register] = "A"
	}
	main.do(o.leader, "PUT", "scoring", object{"choices": choices})
	await(t, "the address for citizens", func() bool {
		side := o.province.do(admin, "PUT", "province/public", object{"address": "tracuu.example.org"})
		o.publicURL = "http://" + side.text("port.listen")
		return side.text("port.serving") == "true" && strings.Contains(side.text("communes"), "answered")
	})
	o.office[1].catchUp(main)
	return o
}

// plan puts something on the agenda, behind whatever is planned for the same moment.
func (o *office) plan(at time.Time, do func()) {
	i := len(o.agenda)
	for i > 0 && o.agenda[i-1].at.After(at) {
		i--
	}
	o.agenda = slices.Insert(o.agenda, i, event{at, do})
}

func (o *office) play() {
	for _, m := range []month{march, april, may} {
		o.planMonth(m)
		o.plan(m.last.Add(7*time.Hour), o.audit)
	}
	o.planCases()
	o.planHolders()
	o.planEdits()
	o.planPortal()
	o.planCompleteness()
	o.plan(dayOf(march.last).Add(14*time.Hour), o.audit)
	o.plan(april.first.Add(15*oneDay+10*time.Hour), o.audit)
	for len(o.agenda) > 0 && o.agenda[0].at.Before(may.last.Add(8*time.Hour)) {
		next := o.agenda[0]
		o.agenda = o.agenda[1:]
		o.nowMS.Store(next.at.UnixMilli())
		next.do()
	}
}

// audit waits until all work has arrived everywhere, and asks every reader about every month so far.
func (o *office) audit() {
	o.certify("copies") // The centre has today's sums once it counts this entry.
	for _, m := range []*machine{o.office[0], o.office[1], o.province} {
		m.catchUp(o.office[:]...)
	}
	var months []month
	for m := march; !m.has(o.now()); m = monthOf(m.last.Add(oneDay)) {
		months = append(months, m)
	}
	current := month{monthOf(o.now()).first, o.now()}
	await(o.t, "the sums at the centre", func() bool {
		figure := o.centre.do(admin, "GET", "figures/copies.received", nil)
		return figure.number("card.now.value") == len(o.having("copies", current, "received"))
	})
	for _, r := range readers {
		for _, m := range append(months, current) {
			if m == current || r.monthly {
				r.read(&reading{o, o.results[r.name], m, o.office[o.done["audits"]%2]})
			}
		}
	}
	o.done["audits"]++
}

// checkCoverage fails if the office has left out a move of the pack, or a fact was never true.
func (o *office) checkCoverage(t *testing.T) {
	t.Logf("%d records, %d actions", len(o.records), o.done["actions"])
	for _, c := range o.pack.Collections {
		if len(c.Moves) > 0 && c.KPI != nil && endings[c.ID] == nil {
			t.Errorf("the model doesn't know when the work of %s ends", c.ID)
		}
		for _, m := range c.Moves {
			if o.done[c.ID+" "+m.ID] == 0 {
				t.Errorf("the move %s of %s was never taken", m.ID, c.ID)
			}
		}
	}
	for fact := range new(history).facts(march) {
		isTrue := func(m month) bool { return len(o.having(allWork, m, fact)) > 0 }
		if !slices.ContainsFunc([]month{march, april, may}, isTrue) {
			t.Errorf("no work was ever %s", fact)
		}
	}
}

// result is what the audit has found of one reader.
type result struct {
	compared    int
	differences []string
	seen        map[string]bool   // the differences, without the day on which they were found
	earlier     map[string]string // answers that must stay as they are
}

func (r *result) report(t *testing.T) {
	t.Logf("%d of %d answers differ", len(r.differences), r.compared)
	if r.compared == 0 || len(r.differences) > 0 {
		t.Error("\n" + strings.Join(r.differences[:min(len(r.differences), *shown)], "\n"))
	}
}
