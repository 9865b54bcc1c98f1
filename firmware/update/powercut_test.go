//go:build campaign

package update

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/firmware/update/delta"
)

var (
	cuts = flag.Int("cuts", 500, "how often the power is cut")
	seed = flag.Uint64("seed", 1, "of the moments, and of what they leave")
)

var errCut = errors.New("the power is gone")

// frail is a disk that keeps only what was synced. Of the rest, any change of a name may have
// happened or not, and any stretch of a file may be old, new or noise.
type frail struct {
	draw           *rand.Rand
	names, durable map[string]*inode
	changes        []func(map[string]*inode) // of names, since the last Sync
	left           int                       // operations until the cut
	lies           string                    // "files" or "names": that Sync does nothing
}

type inode struct {
	disk         *frail
	now, durable []byte
}

func (d *frail) spend() error {
	if d.left--; d.left < 0 {
		return errCut
	}
	return nil
}

func (d *frail) name(change func(map[string]*inode)) error {
	if err := d.spend(); err != nil {
		return err
	}
	change(d.names)
	d.changes = append(d.changes, change)
	return nil
}

func (d *frail) Open(name string) (file, error) {
	if d.names[name] == nil {
		return nil, fs.ErrNotExist
	}
	return d.names[name], nil
}

func (d *frail) Create(name string) (file, error) {
	if f := d.names[name]; f != nil {
		return f, nil
	}
	f := &inode{disk: d}
	return f, d.name(func(names map[string]*inode) { names[name] = f })
}

func (d *frail) Rename(from, to string) error {
	f := d.names[from]
	return d.name(func(names map[string]*inode) { delete(names, from); names[to] = f })
}

func (d *frail) Remove(name string) error {
	if d.names[name] == nil {
		return fs.ErrNotExist
	}
	return d.name(func(names map[string]*inode) { delete(names, name) })
}

func (d *frail) Names() ([]string, error) { return slices.Sorted(maps.Keys(d.names)), nil }

func (d *frail) Sync() error {
	err := d.spend()
	if err == nil && d.lies != "names" {
		d.durable, d.changes = maps.Clone(d.names), nil
	}
	return err
}

func (f *inode) ReadAt(b []byte, at int64) (int, error) { return bytes.NewReader(f.now).ReadAt(b, at) }
func (f *inode) Close() error                           { return nil }

func (f *inode) WriteAt(b []byte, at int64) (int, error) {
	if err := f.disk.spend(); err != nil {
		return 0, err
	}
	f.now = append(f.now, make([]byte, max(0, int(at)+len(b)-len(f.now)))...)
	return copy(f.now[at:], b), nil
}

func (f *inode) Sync() error {
	err := f.disk.spend()
	if err == nil && f.disk.lies != "files" {
		f.durable = slices.Clone(f.now)
	}
	return err
}

// cut leaves what the next start finds.
func (d *frail) cut() {
	for _, change := range d.changes {
		if d.draw.IntN(2) == 0 {
			change(d.durable)
		}
	}
	d.names, d.changes = maps.Clone(d.durable), nil
	for _, name := range slices.Sorted(maps.Keys(d.names)) {
		f := d.names[name]
		f.now = f.now[:len(f.durable)+d.draw.IntN(len(f.now)-len(f.durable)+1)]
		for i := range f.now {
			if (i >= len(f.durable) || f.now[i] != f.durable[i]) && d.draw.IntN(64) == 0 {
				f.now[i] = byte(d.draw.Uint32())
			}
		}
		f.durable = slices.Clone(f.now)
	}
}

// campaign is a machine that goes round some releases, up and back, for as long as it has power.
type campaign struct {
	disk     *frail
	launcher *Launcher
	programs [][]byte   // by version; the first is installed
	deltas   [][][]byte // from, to
	may      []int      // which of them may be running
	switches int
}

func newCampaign(t *testing.T, lies string) *campaign {
	d := &frail{draw: rand.New(rand.NewPCG(*seed, 0)), names: map[string]*inode{}, durable: map[string]*inode{}, lies: lies}
	c := &campaign{disk: d, may: []int{0}}
	c.launcher = &Launcher{Shelf: &Shelf{disk: d, now: func() time.Time { return time.Time{} }}, Version: "1.0.0", Format: func() uint32 { return 1 }}
	chance, program := rand.NewChaCha8([32]byte{}), make([]byte, 1000)
	for range 5 {
		program = slices.Clone(program)
		_, _ = chance.Read(program[d.draw.IntN(500):][:400])
		c.programs = append(c.programs, program)
	}
	for i, from := range c.programs {
		c.deltas = append(c.deltas, make([][]byte, len(c.programs)))
		for k := i + 1; k < len(c.programs); k++ {
			var err error
			if c.deltas[i][k], err = delta.Make(from, c.programs[k]); err != nil {
				t.Fatal(err)
			}
		}
	}
	return c
}

func (c *campaign) program(i int) Program {
	return Program{Version: fmt.Sprintf("1.%d.0", i), Hash: sha256.Sum256(c.programs[i]), Reads: []uint32{1}}
}

func (c *campaign) number(p *Program) int {
	return max(0, slices.IndexFunc(c.programs, func(b []byte) bool { return p != nil && sha256.Sum256(b) == p.Hash }))
}

// start is the first thing after a cut. Falling back on the installed program would always give the
// machine one, so more is asked: no switch that was done is lost, and all three files are whole.
func (c *campaign) start() error {
	state, _ := c.launcher.Shelf.State()
	for _, p := range []*Program{state.Former, state.Running, state.Next} {
		if p != nil && c.launcher.Shelf.holds(p.name(), p.Hash) != nil {
			return fmt.Errorf("the file of %s isn't whole", p.Version)
		}
	}
	p, trial := c.launcher.choose(false)
	if trial || !slices.Contains(c.may, c.number(p)) {
		return fmt.Errorf("version %d is started (on trial: %v); want one of %v", c.number(p), trial, c.may)
	}
	c.may = []int{c.number(p)}
	return nil
}

func (c *campaign) change(to int, by func() error) error {
	c.may = append(c.may, to)
	if err := by(); err != nil {
		return err
	}
	c.may = []int{to}
	c.switches++
	return c.launcher.Shelf.Sweep(nil)
}

func (c *campaign) step() error {
	s, running := c.launcher.Shelf, c.may[0]
	state, _ := s.State()
	switch {
	case state.Trial:
		return s.Fail(*state.Next, Interrupted, "")
	case running == len(c.programs)-1 || running > 0 && c.disk.draw.IntN(6) == 0:
		return c.change(c.number(state.Former), func() error { return s.Back(1, "", "") })
	}
	next, b := c.program(running+1), c.deltas[running][running+1]
	part := Part{Size: int64(len(b)), Hash: sha256.Sum256(b)}
	for at, _ := s.Have(part); at < part.Size; at += 200 {
		if _, err := s.Append(part, at, b[at:min(at+200, part.Size)]); err != nil {
			return err
		}
	}
	if err := s.Stage(next, File{Size: 1000, Hash: next.Hash}, part, bytes.NewReader(c.programs[running])); err != nil {
		return err
	}
	if err := s.Begin(c.program(running), false, false); err != nil {
		return err
	}
	if p, trial := c.launcher.choose(true); !trial || p.Hash != next.Hash {
		return errors.New("the next program isn't tried")
	}
	if c.disk.draw.IntN(5) == 0 {
		return s.Fail(next, Start, "")
	}
	return c.change(running+1, s.Prove)
}

func (c *campaign) run(cuts int) error {
	for n := range cuts {
		c.disk.left = c.disk.draw.IntN(90)
		err := c.start()
		for err == nil {
			err = c.step()
		}
		if !errors.Is(err, errCut) {
			return fmt.Errorf("after cut %d: %w", n, err)
		}
		c.disk.cut()
	}
	return nil
}

func TestPowerCuts(t *testing.T) {
	c := newCampaign(t, "")
	err := c.run(*cuts)
	t.Logf("seed %d (-seed replays): %d cuts, %d switches", *seed, *cuts, c.switches)
	if err != nil || c.switches < *cuts/2 {
		t.Fatalf("%v, after %d switches", err, c.switches)
	}
	for _, lies := range []string{"files", "names"} {
		if newCampaign(t, lies).run(500) == nil {
			t.Errorf("the campaign doesn't notice a disk that doesn't sync %s", lies)
		}
	}
}
