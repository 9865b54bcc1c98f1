//go:build campaign

package engine

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

// childDir is set in the process that TestKilledWhileIndexing kills.
const childDir = "VUNGXA_TEST_INDEX_DIR"

// A process is killed after each step of making the index anew. What it had saved
// is there, either index is whole, and the next process ends what this one began.
func TestKilledWhileIndexing(t *testing.T) {
	if dir := os.Getenv(childDir); dir != "" {
		indexUntilKilled(t, dir)
		return
	}
	if testing.Short() {
		t.Skip("kills processes: left out of short runs")
	}
	p := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	p.fill(0, 500)
	total := p.search(Query{}).Total
	for kill := 1; kill <= 9; kill += 2 {
		p.close()
		saved := killedAfter(t, childDir, p.dir, kill)
		p.openWith([]string{testPack, laterPack}[kill/2%2])
		p.sound()
		p.onlyRead()
		found := p.search(Query{}).Total
		if found < total+saved {
			t.Fatalf("killed after %d steps: %d records; %d were saved", kill, found, total+saved)
		}
		total = found
	}
}

// killedAfter runs a process on a store and kills it at a step; it says how many
// saves the process told of.
func killedAfter(t *testing.T, env, dir string, step int) (saved int) {
	t.Helper()
	cmd := exec.Command(os.Args[0], "-test.run", "^"+t.Name()+"$")
	// What the child makes for itself is taken away with the parent's.
	cmd.Env = append(os.Environ(), env+"="+dir, "TMPDIR="+t.TempDir())
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewScanner(out)
	for steps := 0; steps < step && lines.Scan(); {
		switch lines.Text() {
		case "step":
			steps++
		case "saved":
			saved++
		}
	}
	if err := cmd.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	for lines.Scan() {
		if lines.Text() == "saved" {
			saved++
		}
	}
	var exit *exec.ExitError
	if err := cmd.Wait(); !errors.As(err, &exit) {
		t.Fatalf("the process ended by itself: %v", err)
	}
	return saved
}

// indexUntilKilled makes a pack's index, whichever isn't there, and saves between
// the steps, without an end.
func indexUntilKilled(t *testing.T, dir string) {
	p := newPeer(t, "box", identity.RoleBox, dir, map[crdt.Device]identity.Role{})
	p.onStep = func(_ context.Context, name string) error {
		if name == "behind" {
			fmt.Println("step")
		}
		return nil
	}
	for n := 1; ; n++ {
		p.openWith([]string{testPack, laterPack}[n%2])
		p.create(map[string]any{"subject": "Giữa chừng"})
		fmt.Println("saved")
		p.settle()
		p.close()
	}
}

const childSnapshot = "VUNGXA_TEST_SNAPSHOT_DIR"

// A process is killed at each step of installing a snapshot. What the next process
// finds is the state before or the state after, whole, and what was saved is there.
func TestKilledWhileInstalling(t *testing.T) {
	if dir := os.Getenv(childSnapshot); dir != "" {
		installUntilKilled(t, dir)
		return
	}
	if testing.Short() {
		t.Skip("kills processes: left out of short runs")
	}
	for kill := 1; kill <= 15; kill += 2 {
		laptop := testEngine(t, "laptop", identity.RoleLaptop, map[crdt.Device]identity.Role{})
		for range 80 {
			laptop.create(map[string]any{"subject": "Chưa gửi"})
		}
		laptop.close()
		_ = killedAfter(t, childSnapshot, laptop.dir, kill)
		laptop.open()
		laptop.sound()
		laptop.onlyRead()
		switch n := laptop.search(Query{}).Total; n {
		case 80, 80 + 150:
		default:
			t.Errorf("killed after step %d: %d records; want 80 or 230", kill, n)
		}
		laptop.close()
	}
}

// installUntilKilled installs a snapshot that is made on the spot, and waits.
func installUntilKilled(t *testing.T, dir string) {
	others := map[crdt.Device]identity.Role{}
	box := testEngine(t, "box", identity.RoleBox, others)
	box.fill(0, 150)
	records, floor := box.snapshotOf()
	laptop := newPeer(t, "laptop", identity.RoleLaptop, dir, others)
	laptop.onStep = func(_ context.Context, name string) error {
		if name != "figures" {
			fmt.Println("step")
		}
		return nil
	}
	laptop.open()
	laptop.rebuild.idle()
	if err := laptop.InstallSnapshot(context.Background(), each(records), floor); err != nil {
		t.Fatal(err)
	}
	laptop.rebuild.idle()
	for {
		fmt.Println("step")
	}
}
