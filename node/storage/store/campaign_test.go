//go:build campaign

package store

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// TestFlippedBits flips one bit after the other, in every kind of file, of a store
// that was closed and of one that wasn't. Each answer is right then, or damage is
// told of.
func TestFlippedBits(t *testing.T) {
	t.Logf("seed %d (-seed), %d bits (-bits)", *seed, *bits)
	rng := rand.New(rand.NewPCG(*seed, 2))
	dir := t.TempDir()
	closed, cut, victim := filepath.Join(dir, "closed"), filepath.Join(dir, "cut"), filepath.Join(dir, "victim")
	atRest := fillStore(t, closed)
	copyDir(t, closed, filepath.Join(dir, "work"))
	working := &model{items: maps.Clone(atRest.items), logs: maps.Clone(atRest.logs)}
	crashed(t, working, filepath.Join(dir, "work"), cut)
	told := map[string][2]int{}
	for n := range *bits {
		m, from := atRest, closed
		if n%2 == 1 {
			m, from = working, cut
		}
		kinds := storeFiles(t, from)
		names := slices.Sorted(maps.Keys(kinds))
		kind := names[n/2%len(names)]
		name := kinds[kind][rng.IntN(len(kinds[kind]))]
		copyDir(t, from, victim)
		at := flip(t, rng, filepath.Join(victim, name))
		said, wrong := m.verdict(victim, testOptions())
		for _, w := range wrong {
			if len(said) == 0 {
				t.Errorf("flip %d: bit %d of %s: in silence: %s", n, at, name, w)
			}
		}
		c := told[kind]
		c[0]++
		if len(said) > 0 {
			c[1]++
		}
		told[kind] = c
	}
	for _, kind := range slices.Sorted(maps.Keys(told)) {
		t.Logf("%-12s %4d flips, %4d told of, the rest without effect", kind, told[kind][0], told[kind][1])
	}
}

// flip flips a bit of a file, and says which: one where the file has contents, if
// it has any.
func flip(t *testing.T, rng *rand.Rand, name string) int64 {
	t.Helper()
	b, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	end := len(b)
	for end > 1 && b[end-1] == 0 {
		end--
	}
	if end = min(len(b), end+64); end == 0 {
		return -1
	}
	at := rng.Int64N(int64(end) * 8)
	b[at/8] ^= 1 << (at % 8)
	if err := os.WriteFile(name, b, 0o600); err != nil {
		t.Fatal(err)
	}
	return at
}

const killedStep = "VUNGXA_STORE_KILLED_AT"

// TestKilledWhileMigrating is run by itself in a process that kills itself at a step
// of the way from format 1 to 3; then a new process has to find everything.
func TestKilledWhileMigrating(t *testing.T) {
	if at := os.Getenv(killedStep); at != "" {
		migrateAndDie(t, os.Getenv("VUNGXA_STORE_DIR"), at)
		return
	}
	const n = 2000
	pristine := filepath.Join(t.TempDir(), "store")
	oldStore(t, pristine, n)
	var names []string
	for at, whole := 1, false; !whole; at++ {
		dir := filepath.Join(t.TempDir(), "store")
		if err := os.CopyFS(dir, os.DirFS(pristine)); err != nil {
			t.Fatal(err)
		}
		name, killed := runKilled(t, dir, at)
		names = append(names, name)
		if whole = !killed; !whole && at%2 == 0 {
			again, _ := runKilled(t, dir, 1) // and again at once
			names = append(names, again)
		}
		withLaterFormats(t)
		wantMigrated(t, dir, n)
		newest, migrations = Format, nil
	}
	slices.Sort(names)
	for _, step := range []string{
		"before the new store", "some items are written", "the new store is built", "the new store is ready",
		"the old store is aside", "the new store is in its place",
	} {
		if _, found := slices.BinarySearch(names, step); !found {
			t.Errorf("no process was killed at %q", step)
		}
	}
	t.Logf("killed %d times", len(names)-1)
}

func migrateAndDie(t *testing.T, dir, at string) {
	laterFormats()
	last, err := strconv.Atoi(at)
	if err != nil {
		t.Fatal(err)
	}
	n := 0
	step = func(name string) {
		if n++; n == last {
			fmt.Fprintf(os.Stderr, "step: %s\n", name)
			self, err := os.FindProcess(os.Getpid())
			if err = errors.Join(err, self.Kill()); err != nil {
				t.Error(err)
			}
			select {} // until it is dead
		}
	}
	s, err := Open(dir, testOptions())
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
}

// runKilled migrates a store in a process that kills itself at a step, if there are
// so many, and says which it was.
func runKilled(t *testing.T, dir string, at int) (name string, killed bool) {
	t.Helper()
	cmd := exec.Command(os.Args[0], "-test.run", "^TestKilledWhileMigrating$")
	cmd.Env = append(os.Environ(), fmt.Sprintf("%s=%d", killedStep, at), "VUNGXA_STORE_DIR="+dir)
	out, err := cmd.CombinedOutput()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		t.Fatal(err)
	}
	if err == nil {
		return "", false
	}
	_, rest, ok := strings.Cut(string(out), "step: ")
	if !ok {
		t.Fatalf("the process failed by itself: %v\n%s", err, out)
	}
	name, _, _ = strings.Cut(rest, "\n")
	return name, true
}

// TestSpoiledFiles truncates, deletes, swaps and rolls back each file of a store,
// closed and cut. Each answer is right then, or damage is told of.
func TestSpoiledFiles(t *testing.T) {
	t.Logf("seed %d (-seed)", *seed)
	rng := rand.New(rand.NewPCG(*seed, 3))
	dir := t.TempDir()
	stores := makeTimes(t, dir)
	victim := filepath.Join(dir, "victim")
	for _, way := range slices.Sorted(maps.Keys(otherwise)) {
		done, said := 0, 0
		for _, s := range stores {
			for _, kind := range storeFiles(t, s.dir) {
				for _, name := range kind {
					copyDir(t, s.dir, victim)
					did, err := otherwise[way](rng, victim, s.earlier, name, kind)
					if err != nil {
						t.Fatal(err)
					}
					if !did {
						continue
					}
					told, wrong := s.m.verdict(victim, testOptions())
					if len(told) == 0 && len(wrong) > 0 {
						t.Errorf("%s %s in silence: %v", way, name, wrong[0])
					}
					if done++; len(told) > 0 {
						said++
					}
				}
			}
		}
		t.Logf("%-12s %3d files, %3d told of, the rest without effect", way, done, said)
	}
}
