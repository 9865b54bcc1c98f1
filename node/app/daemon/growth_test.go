//go:build integration

package daemon_test

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"maps"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/vungxa/vungxa/node/app/demo/sample"
)

var (
	growthFull = flag.Bool("growth.full", false, "ask about every register and figure, in offices with more work")
	growthOnly = flag.String("growth.only", "", "measure only the routes that match this regular expression")
)

// What a row of an answer may cost, and the reads below which growth doesn't matter.
const (
	itemsPerRow, bytesPerRow = 10, 4 << 10 // A province looks up the officer of each row.
	fewItems, fewBytes       = 50, 32 << 10
)

// readCost is what a node read from its store for one request.
type readCost struct {
	items, bytes int            // without what stillGrows lists
	byReader     map[string]int // those items
	rows         int            // in the answer
	refusal      string
}

type callStack [48]uintptr

// storeReader is the code that has made a read.
type storeReader struct {
	calls  string // the innermost first
	listed bool   // in stillGrows
}

var (
	storeReaders = map[callStack]storeReader{}
	readerName   = regexp.MustCompile(`vungxa/node/(?:\w+/)*(\w+)\.(?:\(?\*?\w+\)?\.)?([a-zA-Z]+)$`)
)

func currentReader() storeReader {
	var stack callStack
	depth := runtime.Callers(4, stack[:])
	reader, known := storeReaders[stack]
	if known {
		return reader
	}
	var calls []string
	for frames, more := runtime.CallersFrames(slices.Clone(stack[:depth])), true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if name := readerName.FindStringSubmatch(frame.Function); name != nil && name[1] != "store" {
			calls = append(calls, name[1]+"."+name[2])
		}
	}
	chain := " " + strings.Join(calls, " < ") + " "
	for listed := range stillGrows {
		reader.listed = reader.listed || strings.Contains(chain, " "+listed+" ")
	}
	reader.calls = strings.Join(calls[:min(len(calls), 10)], " < ")
	storeReaders[stack] = reader
	return reader
}

// measure makes a request. Its caller leaves after so many reads, unless that is 0.
func (o *agedOffice) measure(n *stillNode, r growthRequest, leaveAfter int) readCost {
	ctx, leave := context.WithCancel(o.t.Context())
	defer leave()
	var mu sync.Mutex // guards cost and storeReaders
	cost := readCost{byReader: map[string]int{}}
	n.Store().OnRead(func(bytes int) {
		mu.Lock()
		defer mu.Unlock()
		if reader := currentReader(); !reader.listed {
			cost.byReader[reader.calls]++
			if cost.items, cost.bytes = cost.items+1, cost.bytes+bytes; cost.items == leaveAfter {
				leave()
			}
		}
	})
	method, _, _ := strings.Cut(r.route, " ")
	answer := n.serve(n.request(method, o.fillIn(r.path), o.fillIn(r.body)).WithContext(ctx))
	n.Store().OnRead(func(int) {})
	mu.Lock()
	defer mu.Unlock()
	cost.rows = countRows(decodeAnswer(answer.Body.String()))
	if answer.Code >= 300 || answer.Code == 200 && answer.Body.Len() == 0 {
		cost.refusal = fmt.Sprintf("%d %.250s", answer.Code, strings.TrimSpace(answer.Body.String()))
	}
	return cost
}

// countRows counts the items of an answer's lists, but not those of a row's lists of plain values.
func countRows(value any) (rows int) {
	switch value := value.(type) {
	case object:
		for _, inner := range value {
			rows += countRows(inner)
		}
	case []any:
		for _, item := range value {
			switch item.(type) {
			case object, []any:
				rows += 1 + countRows(item)
			}
		}
	}
	return rows
}

// shareOfLimit is above 1 if a cost is more than twice another, beyond the further rows that were returned.
func (c readCost) shareOfLimit(small readCost) float64 {
	rows := max(0, c.rows-small.rows)
	return max(float64(c.items)/float64(2*max(small.items, fewItems)+rows*itemsPerRow),
		float64(c.bytes)/float64(2*max(small.bytes, fewBytes)+rows*bytesPerRow))
}

// readers names the code that has read the most.
func (c readCost) readers() (text string) {
	for _, calls := range slices.Sorted(maps.Keys(c.byReader)) {
		if c.byReader[calls] > c.items/12 {
			text += fmt.Sprintf("\n\t%d by %s", c.byReader[calls], calls)
		}
	}
	return text
}

// sweep is the cost of each request, in their order.
type sweep []readCost

func (o *agedOffice) sweep(n *stillNode, requests []growthRequest) (costs sweep) {
	for _, r := range requests {
		costs = append(costs, o.measure(n, r, 0))
	}
	return costs
}

// compareSweeps reports the requests that have grown too much, and returns those that may.
func compareSweeps(
	t *testing.T, requests []growthRequest, small sweep, large *agedOffice, n *stillNode,
) (jobs []growthRequest) {
	for i, r := range requests {
		if r.isJob() {
			jobs = append(jobs, r)
			continue
		}
		switch a, b := small[i], large.measure(n, r, 0); {
		case (a.refusal == "") != (b.refusal == ""):
			t.Errorf("%s is refused at only one size: %s", r, a.refusal+b.refusal)
		case b.shareOfLimit(a) <= 0.8:
		case b.shareOfLimit(a) <= 1:
			t.Logf("%s is at %.2f of its limit%s", r, b.shareOfLimit(a), b.readers())
		default:
			t.Errorf("%s: %d items, %d KB and %d rows become %d, %d and %d; read only a period or a page%s",
				r, a.items, a.bytes>>10, a.rows, b.items, b.bytes>>10, b.rows, b.readers())
		}
	}
	return jobs
}

// checkAnswered fails for a route, or one of its listed inputs, that only ever got a refusal.
func checkAnswered(t *testing.T, kind string, requests []growthRequest, costs sweep) {
	answered, refusals := map[[2]string]bool{}, map[[2]string]string{}
	for i, r := range requests {
		key := [2]string{r.route, r.input}
		answered[key], refusals[key] = answered[key] || costs[i].refusal == "", cmp.Or(refusals[key], costs[i].refusal)
	}
	for key, ok := range answered {
		if excuse := cmp.Or(neverAnswered[key[0]], neverAnswered[kind+": "+key[0]]); ok && excuse != "" {
			t.Errorf("%s is answered, so take it out of neverAnswered", key)
		} else if !ok && excuse == "" {
			t.Errorf("%s needs valid parameters in growthInputs: %s", key, refusals[key])
		}
	}
}

// Two offices have done the same in the last two years, and one of them for eighteen years before. All years but the
// present are closed. What a node reads once and then keeps is charged to the first request that needs it.
func TestTenTimesTheYearsCostARequestAtMostTwiceTheReads(t *testing.T) {
	t.Parallel()
	young, old := newAgedOffice(t, 2), newAgedOffice(t, 20)
	pairs := [][2]*stillNode{{young.office, old.office}, {young.province, old.province}}
	excused := map[*stillNode][]growthRequest{}
	for _, when := range []string{"start", "save"} {
		for _, o := range []*agedOffice{young, old} {
			if when == "start" {
				o.office.restart()
				o.province.restart()
			} else {
				o.saveInEachRegister()
				o.sendRules()
			}
		}
		for _, n := range pairs {
			requests := young.requests(n[0])
			if when == "save" {
				requests = slices.DeleteFunc(requests, growthRequest.isJob)
			}
			small := young.sweep(n[0], requests)
			t.Run(n[0].kind+" after a "+when, func(t *testing.T) {
				t.Logf("%d requests", len(requests))
				if jobs := compareSweeps(t, requests, small, old, n[1]); when == "start" {
					excused[n[1]] = jobs
					checkAnswered(t, n[0].kind, requests, small)
				}
			})
		}
	}
	t.Run("jobs that read everything stop when the caller leaves", func(t *testing.T) {
		old.checkJobsStop(t, excused)
	})
	t.Run("province with ten times the records of a month", func(t *testing.T) {
		n := young.province
		requests := slices.DeleteFunc(young.requests(n), func(r growthRequest) bool { return !r.spansProvince })
		n.restart()
		small := young.sweep(n, requests)
		young.multiplyThisYear()
		n.restart()
		compareSweeps(t, requests, small, young, n)
	})
	t.Run("ten times the open pairs", young.checkOpenPairs)
}

// checkOpenPairs compares a figure's reads after a start and after a save, once the pairs have been counted. The
// number of open dossiers stays the same.
func (o *agedOffice) checkOpenPairs(t *testing.T) {
	figure := growthRequest{route: "GET figures/{id}", path: "figures/dossiers.received"}
	nodes := []*stillNode{o.office, o.province}
	measure := func() (costs sweep) {
		o.checkUndecided(t)
		for _, n := range nodes {
			n.restart()
			costs = append(costs, o.measure(n, figure, 0))
		}
		o.register(fmt.Sprint("among", o.others.pairs), []sample.Record{{
			Collection: "dossiers", Officer: "Huệ", Values: object{"ChuHoSo": "Một Người", "MaTTHC": "1.001193"},
		}})
		for _, n := range nodes {
			costs = append(costs, o.measure(n, figure, 0))
		}
		o.checkUndecided(t)
		return costs
	}
	makePairs := o.receiveTwice(9 * o.others.pairs)
	few := measure()
	makePairs()
	for i, many := range measure() {
		if many.items > few[i].items+fewItems/2 {
			t.Errorf("at the %s after a %s, %d reads become %d%s",
				nodes[i%2].kind, []string{"start", "save"}[i/2], few[i].items, many.items, many.readers())
		}
	}
}

func (n *stillNode) restart() {
	n.start()
	n.signIn()
}

func (o *agedOffice) checkJobsStop(t *testing.T, jobs map[*stillNode][]growthRequest) {
	const leaveAfter, stopWithin = 500, 50
	unneeded := maps.Clone(readsEverything)
	for n, requests := range jobs {
		for _, r := range requests {
			cost := o.measure(n, r, leaveAfter)
			if cost.items >= leaveAfter {
				delete(unneeded, r.route)
			}
			if cost.items > leaveAfter+stopWithin {
				t.Errorf("%s: %s reads %d items after its caller has left%s",
					n.kind, r, cost.items-leaveAfter, cost.readers())
			}
		}
	}
	if len(unneeded) > 0 && *growthOnly == "" {
		t.Errorf("take these out of readsEverything: %q", slices.Sorted(maps.Keys(unneeded)))
	}
}
