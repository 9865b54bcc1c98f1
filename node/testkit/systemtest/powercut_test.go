//go:build linux && integration

package systemtest

import (
	"bufio"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/testkit"
)

var powercuts = flag.Int("powercuts", 12, "how often the power is cut: a sixth of it that of a whole province, a sixth that of a laptop, the rest that of a store")

// cutsOfANode is how many of the power cuts a whole node gets.
func cutsOfANode() int { return *powercuts / 6 }

// cutsInARow is how often the power of one store is cut, before a new one is filled.
const cutsInARow = 5

// TestPowerCut stops a writer at a random moment, takes the disk as it is then
// (what the kernel still held in memory is gone), and looks for everything that
// had been acknowledged. Most disks are those of a store that has been through it
// before.
func TestPowerCut(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	needLoop(t)
	cuts := *powercuts - 2*cutsOfANode()
	t.Logf("seed %d (-seed replays), %d cuts (-powercuts)", *seed, cuts)
	rng := rand.New(rand.NewPCG(*seed, 0))
	for i := 0; i < cuts; i += cutsInARow {
		var moments []int
		for range min(cutsInARow, cuts-i) {
			moments = append(moments, 20+rng.IntN(120))
		}
		t.Run(fmt.Sprintf("%d/after %d acknowledgements", i, moments), func(t *testing.T) { cutInARow(t, moments) })
	}
}

// cutInARow lets writers fill a store, one after the other, each until it has
// acknowledged so much, and then looks for what all of them have acknowledged.
func cutInARow(t *testing.T, moments []int) {
	d := newDisk(t)
	var acknowledged []string
	for _, after := range moments {
		acknowledged = append(acknowledged, d.writeAndCut(filepath.Join(d.at, "store"), after)...)
		allThere(t, filepath.Join(d.at, "store"), acknowledged)
	}
	t.Logf("%d cuts, %d acknowledgements, all there", len(moments), len(acknowledged))
}

// allThere fails unless a store at rest has everything that was acknowledged. The program that
// wrote the store also recovers it.
func allThere(t *testing.T, dir string, acknowledged []string) {
	t.Helper()
	checker := storeProgram(asChecker, dir)
	checker.Stdin = strings.NewReader(strings.Join(acknowledged, "\n"))
	if out, err := checker.CombinedOutput(); err != nil {
		t.Fatalf("after the cut: %s(%v)", out, err)
	}
}

// storeProgram returns the command that plays a role on the store in dir: this test binary, or its
// Windows build under Wine.
func storeProgram(role, dir string) *exec.Cmd {
	cmd := exec.Command(os.Args[0])
	if *windowsBuild != "" {
		cmd, dir = exec.Command("wine", *windowsBuild), "Z:"+dir
	}
	cmd.Env = append(os.Environ(), role+"="+dir)
	return cmd
}

// writeAndCut runs a writer until it has acknowledged so much, and cuts its power.
func (d *disk) writeAndCut(dir string, after int) []string {
	d.Helper()
	p := &process{Cmd: storeProgram(asWriter, dir), ended: make(chan struct{})}
	p.Stderr = os.Stderr
	out, err := p.StdoutPipe()
	if err != nil {
		d.Fatal(err)
	}
	if err := p.Start(); err != nil {
		d.Fatal(err)
	}
	end := func() {
		close(p.ended)
		_ = p.Wait() // it was killed: that is no news
	}
	lines := bufio.NewScanner(out)
	var said []string
	for len(said) < after && lines.Scan() {
		said = append(said, lines.Text())
	}
	if len(said) < after {
		end()
		d.Fatalf("the writer ended after %d acknowledgements: %v", len(said), p.ProcessState)
	}
	d.cut(p, func() {
		err := p.Process.Kill()
		end()
		if err != nil && !errors.Is(err, os.ErrProcessDone) {
			d.Fatal(err)
		}
	})
	return said
}

func needLoop(t *testing.T) {
	t.Helper()
	if os.Geteuid() != 0 {
		t.Skip("SKIPPED power cuts: mounting a loop device needs root")
	}
	for _, tool := range []string{"mkfs.ext4", "mount", "umount"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skipf("SKIPPED power cuts: %s is missing (apt-get install e2fsprogs mount)", tool)
		}
	}
	dir := t.TempDir()
	image := filepath.Join(dir, "probe.img")
	run(t, "truncate", "-s", "8M", image)
	run(t, "mkfs.ext4", "-q", "-F", image)
	if out, err := exec.Command("mount", "-o", "loop", image, dir).CombinedOutput(); err != nil {
		t.Skipf("SKIPPED power cuts: this machine mounts no loop device: %s", out)
	}
	run(t, "umount", dir)
}

func mount(t *testing.T, image, at string) string {
	t.Helper()
	testkit.Check(t, os.Mkdir(at, 0o700))
	run(t, "mount", "-o", "loop", image, at)
	t.Cleanup(func() { run(t, "umount", at) })
	return at
}

func run(t *testing.T, name string, args ...string) {
	t.Helper()
	if out, err := exec.Command(name, args...).CombinedOutput(); err != nil {
		t.Fatalf("%s %s: %v\n%s", name, strings.Join(args, " "), err, out)
	}
}

var windowsBuild = flag.String("windows", "",
	"these tests built for Windows: power cuts then hit that program, under Wine")
