//go:build ondemand

package store

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

var diskTaken = flag.Int("taken", 6, "how often a disk is taken away in one moment")

// TestADiskThatIsTakenInOneMoment is what isn't promised: a neighbour takes the whole
// disk between two looks while Badger writes tables, and the kernel may end the writer
// (SIGBUS). Then too the store opens, on the full disk as it is or, where not even the
// ballast is left, once there is room, with all that was acknowledged and without damage.
//
// In some 1 of 100 rounds it fails: the kernel ends the writer within the first bytes of a new
// memory table, which is then told as damage.
func TestADiskThatIsTakenInOneMoment(t *testing.T) {
	disk := smallDisk(t, 300)
	dir := filepath.Join(disk, "store")
	rng := rand.New(rand.NewPCG(*seed, 4))
	t.Logf("seed %d (-seed replays)", *seed)
	saved, ended := 0, 0
	for range *diskTaken {
		w := newWriter(t, dir)
		w.until("open")
		w.saves(100 + rng.IntN(150))
		other := newNeighbour(t, disk)
		other.rest()
		if w.ends() {
			ended++
		}
		saved = max(saved, w.saved+1)
		w = newWriter(t, dir) // on the full disk
		said, opened := w.opens()
		if !opened {
			other.leave()
			w = newWriter(t, dir)
			said = w.until("open")
		}
		var held int
		if _, err := fmt.Sscan(said, &held); err != nil || held != saved && held != saved+1 {
			t.Fatalf("%d saves are there; %d were acknowledged: %v", held, saved, err)
		}
		saved = held
		if opened {
			w.until("full")
		}
		w.kill()
		if opened {
			other.leave()
		}
		s := open(t, dir)
		if len(s.Damage()) > 0 || s.Recovered().any() {
			t.Errorf("damage %v, recovered %+v", s.Damage(), s.Recovered())
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
	t.Logf("the kernel ended the writer in %d of %d rounds", ended, *diskTaken)
}

// opens waits until the writer has opened the store, and gives what it says then, or has
// refused to, because the neighbour took the ballast's blocks while Badger was opened.
func (w *writer) opens() (says string, opened bool) {
	w.Helper()
	for w.out.Scan() {
		if said, rest, _ := strings.Cut(w.out.Text(), " "); said == "open" {
			return rest, true
		}
	}
	if err := w.cmd.Wait(); !strings.Contains(w.died.String(), "without room even to open") {
		w.Errorf("opening on the full disk: %v, %.300s", err, w.died.String())
	}
	return "", false
}

// ends waits until the writer was ended by the kernel, has stopped because Badger found
// no block for opening anew, or says that the disk is full and is killed then. It says
// whether it was the first.
func (w *writer) ends() (byKernel bool) {
	w.Helper()
	for w.out.Scan() {
		said, rest, _ := strings.Cut(w.out.Text(), " ")
		switch said {
		case "saved":
			_, _ = fmt.Sscan(rest, &w.saved) // a line that was cut counts for nothing
		case "full":
			w.kill()
			return false
		}
	}
	err := w.cmd.Wait()
	byKernel = strings.Contains(w.died.String(), "SIGBUS")
	if !byKernel && !strings.Contains(w.died.String(), syscall.ENOSPC.Error()) {
		w.Errorf("the writer ended: %v, %.300s", err, w.died.String())
	}
	return byKernel
}
