//go:build linux && integration && ondemand

package systemtest

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/internal/testkit"
)

func measureOffice(t *testing.T) {
	o := largeOffice(t, "office", 100_000)
	o.measureStart()
	o.start()
	o.useSuggestions()
	o.awaitQuiet()
	o.measureAnswers("The slowest list, filter or search", listRequests())
	o.measureAnswers("The slowest words in the search bar", searchBarRequests())
	o.measureAnswers("The records behind the slowest figure", figureRequests(t))
	o.measureSaves()
	o.measureIdleMinute()
	budget{"Memory at rest, after that work", 64, "MiB"}.report(t, float64(o.process.anonymous())/(1<<20))
}

func measureMillion(t *testing.T) {
	o := largeOffice(t, "million", 1_000_000)
	o.start()
	o.useSuggestions()
	o.awaitQuiet()
	budget{"Memory at rest with 1,000,000 records", 96, "MiB"}.report(t, float64(o.restingMemory())/(1<<20))
}

func (o *measuredOffice) measureStart() {
	var starts []time.Duration
	for range 5 {
		ready := o.start()
		starts = append(starts, ready+timed(func() { o.call("GET", "today", nil, nil) }))
		o.stop()
	}
	budget{"From the start to the first page, without checking the password; median of 5", 1000, "ms"}.report(o.t,
		percentileMS(starts, 50), fmt.Sprintf("at worst %.0f", percentileMS(starts, 100)))
}

// useSuggestions has the node load its models, and what it keeps of the residents.
func (o *measuredOffice) useSuggestions() {
	open := testkit.Must(o.page.search("dossiers", values{"open": true, "limit": 1})).Items[0]
	o.call("POST", "suggestions/late", values{"records": []values{{"collection": "dossiers", "id": open.ID}}}, nil)
	o.call("POST", "suggestions/accents", values{"text": "duong vao thon bi sat lo sau mua"}, nil)
	o.call("POST", "suggestions/petition", values{"values": values{"NoiDung": "Đường vào thôn bị sạt lở"}}, nil)
	o.call("POST", "procedures/search", values{"q": "làm giấy cho con mới sinh"}, nil)
	o.call("GET", "benefits/counts", nil, nil)
}

// measuredRequest is a request that the page makes.
type measuredRequest struct {
	method, path string
	body         any
}

func listRequests() map[string]measuredRequest {
	filter := func(field, op string, value any) values { return values{"field": field, "op": op, "value": value} }
	yearAgo, byName := time.Now().AddDate(-1, 0, 0), values{"field": "ChuHoSo", "desc": false}
	since := filter("NgayTiepNhan", "from", yearAgo.Format(time.RFC3339))
	until := filter("NgayTiepNhan", "to", yearAgo.AddDate(0, 0, 7).Format(time.RFC3339))
	handedOver, atTheCounter := filter("TrangThaiHoSo", "eq", "10"), filter("KenhThucHien", "eq", "1")
	requests := map[string]measuredRequest{
		"the first page": {"GET", "today", nil},
		"residents":      {"POST", "residents/search", values{"text": "thi"}},
	}
	for name, query := range map[string]values{
		"all":                    {},
		"all by name":            {"sort": byName},
		"a week by name":         {"filters": []values{since, until}, "sort": byName},
		"until a date":           {"filters": []values{until}},
		"a status and a channel": {"filters": []values{handedOver, atTheCounter}},
		"one letter":             {"text": "t"},
		"a name":                 {"text": "nguyen van"},
		"a common word by name":  {"text": "thi ", "sort": byName},
		"several common words":   {"text": "dang ky khai sinh"},
		"a telephone":            {"text": "0900004999"},
		"a missing word":         {"text": "thi xyzzy"},
		"open":                   {"open": true},
		"overdue":                {"overdue": true},
		"unsent":                 {"tick": "here"},
	} {
		query["limit"] = 50
		requests[name] = measuredRequest{"POST", "collections/dossiers/search", query}
	}
	return requests
}

func searchBarRequests() map[string]measuredRequest {
	requests := map[string]measuredRequest{}
	for _, words := range []string{"n", "t", "h", "ng", "nguyen", "nguyen v", "dang ky khai sinh", "0", "09", "0912"} {
		requests[`"`+words+`"`] = measuredRequest{"POST", "find", values{"q": words}}
	}
	return requests
}

// figureRequests asks for the first records behind each count of last year's dossiers.
func figureRequests(t *testing.T) map[string]measuredRequest {
	requests := map[string]measuredRequest{}
	for _, figure := range testkit.Pack(t).Figures {
		if figure.Counted != nil && figure.Counted.ID == "dossiers" {
			path := fmt.Sprintf("figures/%s/rows?limit=50&period=%d", figure.ID, time.Now().Year()-1)
			requests["`"+figure.ID+"`"] = measuredRequest{"GET", path, nil}
		}
	}
	return requests
}

// measureAnswers makes each request 100 times, or for five seconds, and reports the one with the highest p99.
func (o *measuredOffice) measureAnswers(what string, requests map[string]measuredRequest) {
	const limitMS = 50
	slowest, slowestMS, over := "", 0.0, 0
	for _, name := range slices.Sorted(maps.Keys(requests)) {
		r := requests[name]
		var took []time.Duration
		used := o.processorSeconds(func() {
			for began := time.Now(); len(took) < 100 && time.Since(began) < 5*time.Second; {
				took = append(took, timed(func() { o.call(r.method, r.path, r.body, nil) }))
			}
		})
		ms := percentileMS(took, 99)
		if ms > limitMS {
			over++
			o.t.Logf("%s: p99 %.0f ms, mean processor time %.0f ms", name, ms, used*1000/float64(len(took)))
		}
		if ms > slowestMS {
			slowest, slowestMS = name, ms
		}
	}
	budget{what + ", p99", limitMS, "ms"}.report(o.t, slowestMS, slowest,
		fmt.Sprintf("%d of %d are over", over, len(requests)))
}

// measureSaves alternates saves with an fsync of 4 KiB on the same disk.
func (o *measuredOffice) measureSaves() {
	file := testkit.Must(os.Create(filepath.Join(o.t.TempDir(), "fsync")))
	defer file.Close()
	var saves, syncs []time.Duration
	for range 900 {
		saves = append(saves, timed(func() { o.dossier(o.t, "Nông Văn Mẫu") }))
		syncs = append(syncs, timed(func() {
			testkit.Must(file.Write(make([]byte, 4096)))
			testkit.Check(o.t, file.Sync())
		}))
	}
	budget{"A save, p99", 10, "ms"}.report(o.t, percentileMS(saves, 99),
		fmt.Sprintf("p50 %.1f", percentileMS(saves, 50)),
		fmt.Sprintf("an fsync's p50 %.1f and p99 %.1f", percentileMS(syncs, 50), percentileMS(syncs, 99)))
}

func (o *measuredOffice) measureIdleMinute() {
	wakeUps := func() (sum float64) {
		threads := fmt.Sprintf("/proc/%d/task/*/status", o.process.Process.Pid)
		for _, thread := range testkit.Must(filepath.Glob(threads)) {
			sum += numberIn(o.t, string(testkit.Must(os.ReadFile(thread))), `\nvoluntary_ctxt_switches:\s+#`)
		}
		return sum
	}
	<-time.After(2 * time.Minute) // The node first returns its memory, and lets its store rest.
	before := wakeUps()
	used := o.processorSeconds(func() { <-time.After(time.Minute) })
	budget{"An idle node's processor time in a minute", 0.1, "s"}.report(o.t, used)
	budget{"Its wake-ups in that minute", 600, ""}.report(o.t, wakeUps()-before)
}
