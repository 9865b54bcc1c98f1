//go:build linux && integration && ondemand

package systemtest

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/loadgen"
)

var (
	jobSizes = flag.String("jobs.sizes", "2000,20000", "the numbers of records with which TestJobs runs each job")
	jobsOnly = flag.String("jobs.only", "", "a regular expression for the names of the jobs to time")
)

// job is something that the manual tells how to do. It fails unless it has had its effect.
type job struct {
	name   string
	traits jobTraits
	run    func()
}

type jobTraits int

const (
	fixed  jobTraits = 0 // Its input and its result are the same at each size.
	grows  jobTraits = 1 // Its input or its result grows with the size.
	needed jobTraits = 2 // Later jobs work on what it leaves, so -jobs.only doesn't skip it on the way to them.
)

// TestJobs is `make bench-jobs`. At each size it founds a protected office, and runs all jobs once, in their order.
//
// A job's time is the processor time of all the program's processes: the office, the commands, and any PC or province
// that takes part. It lasts until they are quiet again, so it includes what they do in the background.
func TestJobs(t *testing.T) {
	useShippedProgram(t)
	program = func() (string, error) { return filepath.Abs(filepath.Join(repositoryRoot, "bin", "vungxa")) }
	only := regexp.MustCompile(*jobsOnly)
	var sizes []int
	var jobs []job
	seconds := map[string][]float64{}
	for text := range strings.SplitSeq(*jobSizes, ",") {
		sizes = append(sizes, testkit.Must(strconv.Atoi(text)))
		t.Run(text, func(t *testing.T) {
			o := newJobsOffice(t, sizes[len(sizes)-1])
			for jobs = o.jobs(); len(jobs) > 0 && !only.MatchString(jobs[len(jobs)-1].name); {
				jobs = jobs[:len(jobs)-1]
			}
			if len(jobs) == 0 {
				t.Fatalf("no job matches %q", only)
			}
			for _, j := range jobs {
				if j.traits&needed == 0 && !only.MatchString(j.name) {
					continue
				}
				done := t.Run(j.name, func(t *testing.T) { seconds[j.name] = append(seconds[j.name], o.measure(t, j)) })
				if !done && j.traits&needed != 0 {
					return
				}
			}
		})
		if t.Failed() {
			return
		}
	}
	printJobs(jobs, sizes, seconds)
}

// printJobs marks a job that grows half again as much as its work, unless it is too short to tell.
func printJobs(jobs []job, sizes []int, seconds map[string][]float64) {
	const tolerance, noise = 1.5, 0.05
	fmt.Printf("Seed %d\n\n| Job |", *seed)
	for _, size := range sizes {
		fmt.Printf(" %d records |", size)
	}
	fmt.Printf(" Growth | Its work's |\n|---|%s---|---|\n", strings.Repeat("---|", len(sizes)))
	for _, j := range jobs {
		times, work, mark := seconds[j.name], 1.0, ""
		if times == nil {
			continue
		}
		if j.traits&grows != 0 {
			work = float64(sizes[len(sizes)-1]) / float64(sizes[0])
		}
		first, last := times[0], times[len(times)-1]
		if last > first*work*tolerance+noise {
			mark = ", **beyond its work**"
		}
		fmt.Printf("| %s |", j.name)
		for _, s := range times {
			fmt.Printf(" %.2f s |", s)
		}
		fmt.Printf(" %.1f%s | %.0f |\n", last/first, mark, work)
	}
}

// jobsOffice is an office with the machines that it syncs with, and the data that its officers enter.
type jobsOffice struct {
	*measuredOffice
	*jobsData
	whole     *testing.T // of this size, which outlasts each job's
	folder    string
	others    []*process // of the other machines
	server    *place
	centre    *place
	formsSent int
	slips     []string
	noted     map[string]string // what answers have named, for later requests
	began     time.Duration     // the processor time before the present job
}

func newJobsOffice(t *testing.T, size int) *jobsOffice {
	o := &jobsOffice{whole: t, folder: t.TempDir(), centre: &place{}, noted: map[string]string{}}
	o.jobsData = newJobsData(rand.New(rand.NewPCG(chance(t).Uint64(), uint64(size))), size)
	o.measuredOffice = newMeasuredOffice(t, o.folder, "--shared")
	o.flags, o.server = []string{"--network", testkit.Loopback()}, &place{dir: filepath.Join(o.folder, "province")}
	o.start()
	o.giveAllRoles()
	o.addOfficers()
	o.requests("GET node/status", `"device":"(?P<device>\w+)"`,
		"PUT restricted/machines/<device> "+asJSON(values{"marked": true, "password": hoasPassword}), anything)()
	return o
}

func (o *jobsOffice) measure(t *testing.T, j job) float64 {
	o.t = t
	o.call("POST", "session/activity", nil, nil)
	o.startTiming()
	j.run()
	seconds := (o.timeOnceQuiet() - o.began).Seconds()
	t.Logf("%s: %.2f s", j.name, seconds)
	return seconds
}

// startTiming leaves out what a job has done so far, which only prepared it.
func (o *jobsOffice) startTiming() { o.began = o.timeOnceQuiet() }

// timeOnceQuiet waits until the nodes rest, and returns the processor time of all processes, running or ended.
func (o *jobsOffice) timeOnceQuiet() time.Duration {
	for before := time.Duration(-1 << 62); ; <-time.After(300 * time.Millisecond) {
		var ended syscall.Rusage
		testkit.Check(o.t, syscall.Getrusage(syscall.RUSAGE_CHILDREN, &ended))
		used := time.Duration(ended.Utime.Nano() + ended.Stime.Nano())
		for _, p := range append(o.others, o.process) {
			if p.running() == nil {
				used += loadgen.ProcessorTime(p.Process.Pid)
			}
		}
		if used-before < 10*time.Millisecond {
			return used
		}
		before = used
	}
}

// ask makes a request such as `POST find {"q": "an"}`, and returns the answer. That must match a regular expression,
// whose named groups are noted. A later request has such a name in angle brackets.
func (o *jobsOffice) ask(at *place, request, want string) []byte {
	o.t.Helper()
	for name, value := range o.noted {
		request = strings.ReplaceAll(request, "<"+name+">", value)
	}
	method, rest, _ := strings.Cut(request, " ")
	path, text, _ := strings.Cut(rest, " ")
	var body any
	if text != "" {
		body = json.RawMessage(text)
	}
	response, err := at.page.http.Do(testkit.Must(at.page.request(method, path, body)))
	testkit.Check(o.t, err)
	answer, pattern := testkit.Must(io.ReadAll(response.Body)), regexp.MustCompile(want)
	testkit.Check(o.t, response.Body.Close())
	match := pattern.FindSubmatch(answer)
	if response.StatusCode >= 300 || match == nil {
		o.t.Fatalf("%s %s: %s; want %s in %.1500s", method, path, response.Status, want, answer)
	}
	for i, name := range pattern.SubexpNames() {
		if name != "" {
			o.noted[name] = string(match[i])
		}
	}
	return answer
}

// requests returns a job of requests to the office, each followed by what its answer must match.
func (o *jobsOffice) requests(pairs ...string) func() { return o.requestsAt(o.place, pairs...) }

func (o *jobsOffice) requestsAt(at *place, pairs ...string) func() {
	return func() {
		for i := 0; i < len(pairs); i += 2 {
			o.ask(at, pairs[i], pairs[i+1])
		}
	}
}

// command runs the program with the password as its input. It must succeed, and its output must match.
func (o *jobsOffice) command(want string, args ...string) { o.commandAs(hoasPassword, want, args...) }

func (o *jobsOffice) commandAs(password, want string, args ...string) {
	o.t.Helper()
	out := toolOutput(o.t, strings.Repeat(password+"\n", 2), testkit.Must(program()), append(args, "--lang=en")...)
	if !regexp.MustCompile(want).MatchString(out) {
		o.t.Fatalf("%v: want %s in %s", args, want, out)
	}
}

func repeated(times int, job func()) func() {
	return func() {
		for range times {
			job()
		}
	}
}
