//go:build linux && integration && ondemand

package systemtest

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/testkit"
)

// smallBoxMiB is what the system of a box with 512 MB leaves for the node and its cached files.
const smallBoxMiB = 400

// smallBox returns a command that runs another on one core, under a memory limit that the kernel enforces.
func smallBox(t *testing.T) []string {
	// The node would choose this limit for its heap on such a box.
	oneCore := []string{"taskset", "-c", "0", "env", "GOMEMLIMIT=120MiB"}
	own := regexp.MustCompile(`:memory:(.*)`).FindSubmatch(testkit.Must(os.ReadFile("/proc/self/cgroup")))
	if own == nil { // Control groups of version 2 are systemd's to make.
		return append(oneCore, "systemd-run", "--scope", "--quiet",
			"-p", fmt.Sprintf("MemoryMax=%dM", smallBoxMiB), "-p", "MemorySwapMax=0")
	}
	group := testkit.Must(os.MkdirTemp(filepath.Join("/sys/fs/cgroup/memory", string(own[1])), "vungxa-"))
	t.Cleanup(func() { testkit.Check(t, os.Remove(group)) })
	testkit.Check(t, os.WriteFile(filepath.Join(group, "memory.limit_in_bytes"), fmt.Append(nil, smallBoxMiB<<20), 0))
	testkit.Check(t, os.WriteFile(filepath.Join(group, "memory.swappiness"), []byte("0"), 0))
	return append(oneCore, "sh", "-c", `echo $$ >"$0/cgroup.procs" && exec "$@"`, group)
}

func measureSmallBox(t *testing.T) {
	wrapper := smallBox(t)
	o := largeOffice(t, "office", 100_000)
	// Files that another process has brought into the cache wouldn't count towards the limit.
	toolOutput(t, "", "find", o.dir, "-type", "f", "-exec", "dd", "if={}", "iflag=nocache", "count=0", ";")
	o.start(wrapper...)
	o.measureJob("importing 3,000 further households", func() {
		o.importHouseholds(sample.Options{Seed: 2, Households: 3000})
	})
	o.measureJob("a year's report", func() {
		o.call("GET", fmt.Sprintf("reports/dossiers_%[1]d-01-01_%[1]d-12-31/workbook", time.Now().Year()-1), nil, nil)
	})
	o.measureJob("a backup", func() { o.call("POST", "office/backup", values{"to": t.TempDir()}, nil) })
	o.measureJob("an erasure", o.eraseADossier)
	o.measureJob("a first sync", o.joinAProvince)
}

// measureJob reports the node's peak memory during a job, while an officer saves a record every second.
func (o *measuredOffice) measureJob(name string, job func()) {
	o.signIn()
	counter := pageAt(o.page.url)
	testkit.Check(o.t, counter.enter(values{"officer": hoa, "password": hoasPassword}))
	working, done := context.WithCancel(o.t.Context())
	defer done()
	var saving errgroup.Group
	var longest time.Duration
	saving.Go(func() (err error) {
		for tick := time.Tick(time.Second); err == nil && working.Err() == nil; <-tick {
			took := timed(func() { _, err = counter.create("petitions", values{"NoiDung": "Đèn hỏng"}) })
			longest = max(longest, took)
		}
		return err
	})
	peak := o.watchMemory()
	took := timed(job)
	done()
	testkit.Check(o.t, saving.Wait())
	budget{"A small box's peak memory: " + name, smallBoxMiB, "MiB"}.report(o.t, float64(peak()>>20),
		fmt.Sprintf("%.0f s; a save meanwhile %.1f s", took.Seconds(), longest.Seconds()))
}

func (o *measuredOffice) eraseADossier() {
	byDate := values{"field": "NgayTiepNhan", "desc": false}
	oldest := testkit.Must(o.page.search("dossiers", values{"limit": 1, "sort": byDate}))
	order := values{"records": []string{"dossiers/" + oldest.Items[0].ID}}
	var plan struct{ Mark any }
	o.call("POST", "erasures/plan", order, &plan)
	order["mark"], order["reason"], order["password"] = plan.Mark, "hết thời hạn lưu", hoasPassword
	o.call("POST", "erasures", order, nil)
	o.await(func() bool {
		var overview struct{ Orders []struct{ Waiting []values } }
		o.call("GET", "erasures", nil, &overview)
		return len(overview.Orders[0].Waiting) == 0
	})
}

// joinAProvince founds a province, and waits until it has signed for the office's dossiers and residents.
func (o *measuredOffice) joinAProvince() {
	t := o.t
	server := &place{name: "province", dir: filepath.Join(t.TempDir(), "province")}
	told(t, hoasPassword+"\n"+passphrase+"\n", "province", "new", "--practice", "--dir", server.dir, "--province", "04",
		"--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", "127.0.0.1:0")
	server.begun(t)
	told(t, passphrase+"\n", "province", "certify", "--dir", server.dir, "--password-stdin")
	given(t, hoasPassword+"\n", "join", server.invited(t, "01290"), "--yes", "--dir", o.dir).says(t, 0, "has joined")
	o.await(func() bool { return testkit.Must(server.page.total("dossiers", values{"limit": 1})) == 100_000 })
	o.await(func() bool { return testkit.Must(o.page.status()).Unsent.Count <= 1 })
}

// await looks every two seconds whether a long job has ended, which is too seldom to slow it down.
func (o *measuredOffice) await(ended func() bool) {
	o.t.Helper()
	for tick, began := time.Tick(2*time.Second), time.Now(); !ended(); <-tick {
		if time.Since(began) > budgetPatience {
			o.t.Fatalf("the job hasn't ended within %v", budgetPatience)
		}
	}
}
