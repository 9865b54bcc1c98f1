//go:build linux && integration && ondemand

package systemtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/loadgen"
)

const (
	budgetKeyVariable = "VUNGXA_BUDGETS_KEY"
	budgetPatience    = time.Hour // for one job on a large store
)

// measuredOffice is a protected office that starts without a person, as a box does.
type measuredOffice struct {
	*place
	t *testing.T
}

// newMeasuredOffice founds an office in a folder, and keeps its key there too.
func newMeasuredOffice(t *testing.T, folder string, protection ...string) *measuredOffice {
	dir := filepath.Join(folder, "office")
	told(t, hoasPassword+"\n", "new", "--practice", "--dir", dir, "--commune", "01290", "--officer", "Nông Thị Hoa",
		"--password-stdin")
	key := protectByCommand(t, dir, hoasPassword, append(protection, "--server")...).Key
	testkit.Check(t, os.WriteFile(filepath.Join(folder, "key"), []byte(key), 0o600))
	return measuredOfficeIn(t, folder)
}

func measuredOfficeIn(t *testing.T, folder string) *measuredOffice {
	t.Setenv(budgetKeyVariable, string(testkit.Must(os.ReadFile(filepath.Join(folder, "key")))))
	o := &measuredOffice{&place{name: "office", dir: filepath.Join(folder, "office")}, t}
	t.Cleanup(o.kill)
	return o
}

// largeOffice returns a stopped copy of an office with so many dossiers and 3,000 households. The original is built
// once, and kept for later runs.
func largeOffice(t *testing.T, name string, dossiers int) *measuredOffice {
	kept := filepath.Join(*budgetStores, name)
	if isAbsent(kept) {
		unfinished := kept + ".unfinished"
		testkit.Check(t, os.RemoveAll(unfinished))
		newMeasuredOffice(t, unfinished).fill(dossiers)
		testkit.Check(t, os.Rename(unfinished, kept))
	}
	folder := t.TempDir()
	toolOutput(t, "", "cp", "-aT", kept, folder)
	syscall.Sync()
	o := measuredOfficeIn(t, folder)
	o.start()
	o.call("POST", "node/rollback/close", values{"only_moved": true}, nil)
	o.awaitQuiet()
	o.stop()
	return o
}

func (o *measuredOffice) fill(dossiers int) {
	const rowsInFile = 100_000
	for first := 0; first < dossiers; first += rowsInFile {
		o.importFile(dossierFile(o.t, first, rowsInFile), rowsInFile)
	}
	o.start()
	o.giveAllRoles()
	o.importHouseholds(sample.Options{Seed: 1, Households: 3000})
	o.awaitQuiet()
	o.stop()
}

// start runs the node, under the command wrapper if there is one, and signs in. It returns the processor time until
// the node was ready, without the check of the password, which is slow on purpose.
func (o *measuredOffice) start(wrapper ...string) time.Duration {
	words := slices.Concat(wrapper, []string{testkit.Must(program()),
		"run", "--json", "--dir", o.dir, "--listen", "127.0.0.1:0", "--key-env", budgetKeyVariable}, o.flags)
	var ready struct{ URL string }
	o.process = testkit.Must(start(exec.Command(words[0], words[1:]...), ""))
	for range time.Tick(time.Millisecond) {
		if o.process.out.String() != "" || o.process.running() != nil {
			break
		}
	}
	took := loadgen.ProcessorTime(o.process.Process.Pid)
	testkit.Check(o.t, o.process.tell(&ready))
	o.page = pageAt(ready.URL)
	o.page.http.Timeout = budgetPatience
	o.signIn()
	return took
}

func (o *measuredOffice) signIn() {
	testkit.Check(o.t, o.page.enter(values{"officer": hoa, "password": hoasPassword}))
}

func (o *measuredOffice) stop() {
	o.page.close()
	testkit.Equal(o.t, "the node's exit code", o.process.stop(o.t, syscall.SIGTERM), 0)
}

// call makes a request that must succeed.
func (o *measuredOffice) call(method, path string, body, answer any) {
	o.t.Helper()
	if err := o.page.ask(method, path, body, answer); err != nil {
		o.t.Fatalf("%s %s: %v", method, path, err)
	}
}

func (o *measuredOffice) giveAllRoles() {
	o.call("PUT", "office/officers/"+hoa, values{
		"name": "Nông Thị Hoa", "roles": []string{"mot-cua", "lanh-dao", "quan-tri", "chuyen-mon"},
		"sees_residents": true,
	}, nil)
}

// awaitQuiet waits for the end of what a node does by itself after a start or an import: checks, counts, compactions.
func (o *measuredOffice) awaitQuiet() {
	o.await(func() bool { return o.processorSeconds(func() { <-time.After(3 * time.Second) }) < 0.05 })
}

// processorSeconds returns the processor time that the node uses during some work.
func (o *measuredOffice) processorSeconds(work func()) float64 {
	before := loadgen.ProcessorTime(o.process.Process.Pid)
	work()
	return (loadgen.ProcessorTime(o.process.Process.Pid) - before).Seconds()
}

func timed(work func()) time.Duration {
	began := time.Now()
	work()
	return time.Since(began)
}

// percentileMS returns the time in milliseconds that so many percent of the samples don't exceed.
func percentileMS(samples []time.Duration, percent int) float64 {
	return slices.Sorted(slices.Values(samples))[(len(samples)*percent+99)/100-1].Seconds() * 1000
}
