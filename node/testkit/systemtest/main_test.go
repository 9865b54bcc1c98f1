//go:build linux && integration

package systemtest

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/testkit"
)

var seed = flag.Uint64("seed", 1, "of what is left to chance: moments, targets, values")

// TestMain lets the test binary be the writer whose power is cut, the copy that tries a suspect store, a node with
// an injected clock, or the launcher of a program whose disk fails. It removes the programs that tests have built.
func TestMain(m *testing.M) {
	if code, asked := playRole(); asked {
		os.Exit(code)
	}
	if len(os.Args) > 3 && os.Args[1] == asRefused {
		fmt.Fprintln(os.Stderr, execRefused(os.Args[2], os.Args[3:]))
		os.Exit(1)
	}
	if len(os.Args) > 1 && os.Args[1] == "run" {
		if err := runWithClock(os.Args[2:]); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		return
	}
	for _, name := range []string{"GOGC", "GOMEMLIMIT"} { // the program under test keeps its own limits
		if err := os.Unsetenv(name); err != nil {
			panic(err)
		}
	}
	testkit.QuickPasswords()
	maintenance.ShareProcess() // Tests open offices here, whose memory limit would apply to the whole process.
	os.Exit(test(m))
}

// test runs the tests with a directory for the programs, and takes that away.
func test(m *testing.M) int {
	var err error
	if programDir, err = os.MkdirTemp("", "vungxa-systemtest-"); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	code := m.Run()
	if err := os.RemoveAll(programDir); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return code
}

// chance is a generator for one test; the log says how to have it again.
func chance(t *testing.T) *rand.Rand {
	t.Helper()
	t.Logf("seed %d (-seed replays)", *seed)
	return rand.New(rand.NewPCG(*seed, 0))
}

// patience is how long anything of a test may take that is no measurement. A
// busy machine needs some of it.
const patience = 3 * time.Minute

// eventually asks until holds says nothing more against it, and fails with what
// it said last.
func eventually(t *testing.T, what string, holds func() error) {
	t.Helper()
	if err := within(patience, holds); err != nil {
		t.Fatalf("%s: not within %v: %v", what, patience, err)
	}
}

// inTheEnd is eventually for what takes as long as there is to do: it fails when
// for all the patience holds has said the same against it.
func inTheEnd(t *testing.T, what string, holds func() error) {
	t.Helper()
	for before := ""; ; {
		err := within(patience, holds)
		if err == nil {
			return
		}
		if err.Error() == before {
			t.Fatalf("%s: nothing moves for %v: %v", what, patience, err)
		}
		before = err.Error()
		t.Logf("%s: not within %v: %v", what, patience, err)
	}
}

func within(limit time.Duration, holds func() error) error {
	again := time.NewTicker(30 * time.Millisecond)
	defer again.Stop()
	late := time.After(limit)
	for {
		err := holds()
		if err == nil {
			return nil
		}
		select {
		case <-again.C:
		case <-late:
			return err
		}
	}
}
