//go:build campaign

package hub

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// run starts a child and gives what it said.
func run(t *testing.T, dir string, kill int) (acked, held int, said string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), os.Args[0])
	cmd.Env = append(os.Environ(), envDir+"="+dir, envKill+"="+strconv.Itoa(kill))
	cmd.Stderr = os.Stderr
	out, _ := cmd.Output() // killed or not, is seen in what it said
	for scanner := bufio.NewScanner(strings.NewReader(string(out))); scanner.Scan(); {
		word, rest, _ := strings.Cut(scanner.Text(), " ")
		switch n, _ := strconv.Atoi(rest); word {
		case "acked":
			acked = n
		case "held":
			held = n
		default:
			said = scanner.Text()
		}
	}
	return acked, held, said
}

// Killed at any step, the hub has what it acknowledged, once, and goes on. Where
// the next start repeats a command, it is killed in that too.
func TestKilledAtEveryStep(t *testing.T) {
	const firstWrite = 3 // two steps of opening, then the repeated command's own
	for kill := 1; ; kill++ {
		dir := t.TempDir()
		acked, _, said := run(t, dir, kill)
		if said == "done" {
			if kill < 10 {
				t.Errorf("only %d steps: the test does too little", kill)
			}
			return
		}
		if !strings.HasPrefix(said, "killed") {
			t.Fatalf("step %d: %s", kill, said)
		}
		t.Logf("step %d: %s; %d acknowledged", kill, said, acked)
		if repeats := strings.Contains(said, "the write"); repeats {
			more, _, _ := run(t, dir, firstWrite)
			acked = max(acked, more)
		}
		if _, held, said := run(t, dir, 0); said != "done" || held < acked {
			t.Errorf("step %d: %d acknowledged, %d held after the next start; %s", kill, acked, held, said)
		}
		checkOnce(t, dir, kill)
	}
}

// checkOnce opens the store alone: all segments, each once and in order.
func checkOnce(t *testing.T, dir string, kill int) {
	t.Helper()
	store, err := openFileStore(filepath.Join(dir, "store"))
	if err != nil {
		t.Fatal(err)
	}
	defer store.file.Close()
	if len(store.kept) != segments {
		t.Errorf("step %d: %d segments; want %d", kill, len(store.kept), segments)
	}
	for i, s := range store.kept {
		if s.First != uint64(i+1) {
			t.Errorf("step %d: segment %d begins at seq %d", kill, i, s.First)
		}
	}
}
