package hub

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/vungxa/vungxa/crdt/wire"
)

// The child of a crash test proposes the segments of a log, one by one from the
// first that the store lacks, and kills itself at the n-th step.
const (
	envDir   = "VUNGXA_HUB_TEST_DIR"
	envKill  = "VUNGXA_HUB_TEST_KILL" // 0: never
	segments = 3
)

func child() int {
	if err := runChild(os.Getenv(envDir), os.Getenv(envKill)); err != nil {
		fmt.Println("error", err)
		return 1
	}
	fmt.Println("done")
	return 0
}

func runChild(dir, kill string) error {
	at, err := strconv.Atoi(kill)
	if err != nil {
		return err
	}
	steps := 0
	step := func(name string) {
		if steps++; steps == at {
			fmt.Println("killed", name)
			self, err := os.FindProcess(os.Getpid())
			if err == nil {
				err = self.Kill()
			}
			panic(fmt.Sprint("still alive: ", err))
		}
	}
	store, err := openFileStore(filepath.Join(dir, "store"))
	if err != nil {
		return err
	}
	store.step = step
	c := config(dir, store)
	step("before the hub opens")
	h, err := Open(c)
	if err != nil {
		return err
	}
	step("after the hub has opened")
	ctx := context.Background()
	if err := h.Ready(ctx); err != nil {
		return err
	}
	held, _ := store.counted()
	fmt.Println("held", held)
	all := newTestLog(1).take(failing{}, segments)
	for i := held; i < segments; i++ {
		step("before a proposal")
		if _, err := h.Propose(ctx, []*wire.Segment{all[i]}); err != nil {
			return err
		}
		fmt.Println("acked", i+1)
		if i == 1 {
			step("before a snapshot")
			if err := h.Snapshot(); err != nil {
				return err
			}
		}
	}
	step("before closing")
	return h.Close()
}

// failing is a testing.TB for a process that is no test.
type failing struct{ testing.TB }

func (failing) Helper()           {}
func (failing) Fatal(args ...any) { panic(fmt.Sprint(args...)) }
