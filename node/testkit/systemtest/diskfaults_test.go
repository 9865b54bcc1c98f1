//go:build linux && integration

package systemtest

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"hash/fnv"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/testkit"
)

var (
	diskShare = flag.Float64("disk.share", 0, "the share of the kinds of disk calls that fail; 0: that of the gate")
	diskOnly  = flag.String("disk.only", "", "only the disk calls that match this, such as 'province: sync .*wal'")
)

// diskFault is one failure: that of the nth call of a kind, counted from the beginning of a step.
type diskFault struct {
	diskCall
	step, nth int
	errno     unix.Errno
	// crash has the node killed after the step in which the call failed. Otherwise it goes on until the day's end.
	crash bool
}

// diskTrial plays a working day with one fault. Without one it only counts the calls.
type diskTrial struct {
	target, program string
	fault           diskFault

	mu       sync.Mutex // guards what follows
	step     int
	calls    map[diskCall][]int // how often each kind was called in each step
	failedIn string             // the step in which the fault struck
}

func (r *diskTrial) decide(call diskCall) unix.Errno {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.calls[call] == nil {
		r.calls[call] = make([]int, len(daysSteps))
	}
	r.calls[call][r.step]++
	if call != r.fault.diskCall || r.step < r.fault.step || r.failedIn != "" {
		return 0
	}
	if r.fault.nth--; r.fault.nth > 0 {
		return 0
	}
	r.failedIn = daysSteps[r.step].name
	return r.fault.errno
}

func (r *diskTrial) enter(step int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.step = step
}

func (r *diskTrial) hasFailed() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.failedIn != ""
}

// run returns whatever was lost, damaged or stuck.
func (r *diskTrial) run(t *testing.T) (err error) {
	r.calls = map[diskCall][]int{}
	day := newFaultyDay(t, r.target, r.program)
	if day.rowCount = 20; r.fault.file == "" || strings.Contains(r.fault.file, "/store") {
		day.rowCount = rowsOfALog // It takes half of the day's time, and adds only calls on the store's files.
	}
	disk, err := newRefusingDisk(day.disk(), r.decide)
	testkit.Check(t, err)
	day.target.wrap, day.hasFailed = disk.wrap(), r.hasFailed
	err = r.play(day)
	day.kill()
	testkit.Check(t, disk.close())
	said := tail(day.target.process.err.String(), 3<<10)
	if err == nil {
		err = day.check()
	}
	if err != nil {
		err = fmt.Errorf("%w\nthe node said: %s", err, said)
	}
	return errors.Join(err, os.RemoveAll(day.disk()))
}

func (r *diskTrial) play(day *faultyDay) error {
	for i, step := range daysSteps {
		r.enter(i)
		if err := step.do(day); err != nil {
			return fmt.Errorf("%s: %w", step.name, err)
		}
		if r.fault.crash && r.hasFailed() && i < len(daysSteps)-1 {
			return day.persist(day.noteReceipts)
		}
	}
	return nil
}

// seededFault chooses a step in which a kind of call occurs, and a call in it. It depends on no other kind's choice.
func seededFault(target string, call diskCall, counts []int) (fault diskFault, lot float64) {
	name := fnv.New64a()
	fmt.Fprint(name, target, call)
	rng := rand.New(rand.NewPCG(*seed, name.Sum64()))
	fault, lot = diskFault{diskCall: call, errno: unix.EIO, crash: rng.IntN(2) == 0}, rng.Float64()
	if rng.IntN(2) == 0 && call.needsSpace {
		fault.errno = unix.ENOSPC
	}
	for fault.nth == 0 {
		fault.step = rng.IntN(len(counts))
		fault.nth = rng.IntN(counts[fault.step] + 1)
	}
	return fault, lot
}

// TestDiskFaults fails one system call on a file while an office and its province work, at each of them in turn.
// It takes each kind of call on each kind of file, at a seeded moment. The node must not crash, the work must succeed
// when it is tried again, and after a restart everything acknowledged is there and `verify` finds nothing.
func TestDiskFaults(t *testing.T) {
	t.Parallel()
	t.Logf("seed %d (-seed replays)", *seed)
	share := cmp.Or(*diskShare, 0.2)
	if testing.Short() {
		share = cmp.Or(*diskShare, 0.02)
	}
	only, program := regexp.MustCompile(*diskOnly), testkit.Must(quickProgram())
	for _, target := range []string{"office", "province"} {
		rehearsal := &diskTrial{target: target, program: program}
		testkit.Check(t, rehearsal.run(t))
		kinds := slices.SortedFunc(maps.Keys(rehearsal.calls), func(a, b diskCall) int {
			return strings.Compare(a.String(), b.String())
		})
		t.Logf("%s: %d kinds of calls", target, len(kinds))
		for _, call := range kinds {
			fault, lot := seededFault(target, call, rehearsal.calls[call])
			name := target + ": " + call.String()
			if lot >= share || !only.MatchString(name) {
				continue
			}
			t.Run(strings.ReplaceAll(name, "/", "|"), func(t *testing.T) {
				t.Parallel()
				tryFault(t, target, program, fault)
			})
		}
	}
}

// tryFault takes the first call of its kind if the chosen moment doesn't come, since no two days are quite alike.
func tryFault(t *testing.T, target, program string, fault diskFault) {
	first := fault
	first.step, first.nth = 0, 1
	for _, fault := range []diskFault{fault, first} {
		trial := &diskTrial{target: target, program: program, fault: fault}
		err := trial.run(t)
		t.Logf("call %d from the step %s on: %v in the step %q; killed after it: %t",
			fault.nth, daysSteps[fault.step].name, fault.errno, trial.failedIn, fault.crash)
		testkit.Check(t, err)
		if trial.hasFailed() {
			return
		}
	}
	t.Skip("this call didn't occur again")
}

// refuseEachTable plays one day for each table that an office writes, with a disk that is full for that table. It
// returns what the first such day has lost.
func refuseEachTable(t *testing.T, program string) error {
	table := diskCall{call: "create", file: "office/store/gN/N.sst", needsSpace: true}
	for nth := 1; ; nth++ {
		fault := diskFault{diskCall: table, nth: nth, errno: unix.ENOSPC}
		trial := &diskTrial{target: "office", program: program, fault: fault}
		err := trial.run(t)
		if !trial.hasFailed() {
			testkit.Check(t, err)
			if nth < 3 {
				t.Errorf("the office wrote only %d tables", nth-1)
			}
			return nil
		}
		if err != nil {
			return fmt.Errorf("table %d, in the step %s: %w", nth, trial.failedIn, err)
		}
	}
}

func TestDiskFaultsOfEachTableLoseNothing(t *testing.T) {
	t.Parallel()
	testkit.Check(t, refuseEachTable(t, testkit.Must(quickProgram())))
}

func TestDiskFaultsAreNoticedInAProgramWithoutThePatch(t *testing.T) {
	testsize.FullOnly(t)
	testkit.Must(quickProgram()) // The province's program has the patch.
	patched := testkit.Must(buildQuick("9.0.0", nil))
	t.Setenv("GOWORK", "off")
	unpatched := testkit.Must(buildQuick("9.0.0", nil))

	dir := t.TempDir()
	told(t, passphrase+"\n", "update", "key", "--key", filepath.Join(dir, "key"), "--password-stdin")
	for program, refusal := range map[string]string{unpatched: "lacks the patches", patched: ""} {
		founding := testkit.Must(start(exec.Command(program, "new", "--lang", "en", "--commune", "01290",
			"--dir", filepath.Join(t.TempDir(), "office"), "--officer", "Hoa", "--password-stdin"), hoasPassword+"\n"))
		sign := testkit.Must(beginWith(passphrase+"\n", "update", "sign", "--lang", "en", "--password-stdin",
			"--key", filepath.Join(dir, "key"), "--version", "9.0.0", "--out", t.TempDir(), "linux/amd64="+program))
		for _, p := range []*process{founding, sign} {
			if code := p.code(t); (code == 0) != (refusal == "") || !strings.Contains(p.err.String(), refusal) {
				t.Errorf("%v ends with %d, want the refusal %q: %s", p.Args[1:3], code, refusal, p.err.String())
			}
		}
	}

	lost := refuseEachTable(t, unpatched)
	if lost == nil {
		t.Fatal("nothing was lost without the patch, so the test of disk faults would miss that fault")
	}
	t.Logf("without the patch: %.600s", lost)
	for name, fault := range sectorFaults {
		if lost = damageBeforeCompaction(t, unpatched, fault); lost == nil {
			t.Fatalf("%s did no harm without the patch, so the test of disk faults would miss that fault", name)
		}
		t.Logf("%s, without the patch: %.600s", name, lost)
	}
}
