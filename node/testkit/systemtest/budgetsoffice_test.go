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

	"github.com/vungxa/vungxa/node/testkit"
)

func measureOffice(t *testing.T) {
	o := largeOffice(t, "office", 100_000)
	t.Logf("a start takes %.0f ms of processor time, up to the first page", medianMS(5, o.startCost))
	o.start()
	o.useSuggestions()
	o.awaitQuiet()
	o.measureAnswers("Lists, filters and searches", listRequests())
	o.measureAnswers("Words in the search bar", searchBarRequests())
	o.measureAnswers("The records behind a figure", figureRequests(t))
	budget{"A save, p50", 100, "ms"}.report(t, medianMS(900, func() time.Duration {
		return timed(func() { o.dossier(t, "Nông Văn Mẫu") })
	}))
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

// medianMS repeats a job, and returns the median of its times in milliseconds.
func medianMS(rounds int, job func() time.Duration) float64 {
	var times []time.Duration
	for range rounds {
		times = append(times, job())
	}
	return percentileMS(times, 50)
}

// startCost returns the processor time up to the first page, without the check of the password.
func (o *measuredOffice) startCost() time.Duration {
	used := o.start()
	defer o.stop()
	return used + time.Duration(o.processorSeconds(func() { o.call("GET", "today", nil, nil) })*float64(time.Second))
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

func (o *measuredOffice) measureAnswers(what string, requests map[string]measuredRequest) {
	o.signIn() // These requests don't keep a session alive.
	ms := map[string]float64{}
	for _, name := range slices.Sorted(maps.Keys(requests)) {
		r := requests[name]
		ms[name] = medianMS(31, func() time.Duration { return timed(func() { o.call(r.method, r.path, r.body, nil) }) })
	}
	budget{what + ", p50", 100, "ms"}.reportSlowest(o.t, ms)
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
