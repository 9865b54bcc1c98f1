package simtest

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/bundle"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// stick is a simulated USB drive: a directory that is carried between machines in random order. Its old contents may
// turn up again.
type stick struct {
	name string
	dir  string
	old  []map[string][]byte // what it held
}

// maxOld is how many earlier states of a drive are kept.
const maxOld = 4

func (w *World) newStick(name string) *stick {
	s := &stick{name: name, dir: filepath.Join(w.o.Dir, name)}
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		w.fail("%s: %w", name, err)
	}
	return s
}

// planSticks schedules a day's visits of USB drives, if Options.Dir is set.
func (w *World) planSticks(d int) {
	if w.o.Dir == "" {
		return
	}
	if w.sticks == nil {
		w.sticks = []*stick{w.newStick("stick A"), w.newStick("stick B")}
	}
	for range 4 + w.draw.IntN(5) {
		s := w.sticks[w.draw.IntN(len(w.sticks))]
		w.at(w.moment(d), func() { w.visit(s, w.any()) })
	}
}

// visit plugs a drive into a machine, which imports and exports bundles. The power may fail at any write to its disk.
func (w *World) visit(s *stick, m *Machine) {
	if m.down {
		return
	}
	w.Visits++
	w.wear(s)
	p := &power{Store: m.store, m: m, writes: -1}
	if m.draw.IntN(6) == 0 {
		p.writes = m.draw.IntN(12)
	}
	err := w.desk(s, p)
	if err != nil && !errors.Is(err, errPower) {
		w.fail("%s, at %s: %w", m, s.name, err)
		return
	}
	w.note("%s is at %s: %v", s.name, m, err)
	w.photograph(s, m)
	m.touch(nil)
	w.inspect(m)
	if p.gone {
		w.crash(m)
	}
}

// desk imports and exports the bundles on USB drive s at p's machine, with the same code as the real program.
func (w *World) desk(s *stick, p *power) (err error) {
	m := p.m
	self := p.Self()
	r, err := replica.New(replica.Config{
		Root: rootKey(), Certificate: self.Certificate, Directory: self.Directory, Scopes: m.scopes(),
		Log: p, Ingest: p.Ingest, Sign: p.Sign, Checkpoints: p.checkpoints(), Cut: m.ended, Hear: deaf{}, Notes: p, Incarnation: p.Incarnation, Now: m.clock, Rand: rand.NewChaCha8([32]byte{}), // for calls, of which there are none
	})
	if err != nil {
		return err
	}
	b, err := bundle.New(bundle.Config{
		Certificate: self.Certificate, Key: self.Opens, Sign: self.Sign, Directory: self.Directory, Exchange: r,
		Waiting: filepath.Join(w.o.Dir, "waiting at "+m.name),
	})
	if err != nil {
		return err
	}
	on, err := bundle.OpenStick(s.dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, on.Close()) }()
	if m.draw.IntN(2) == 0 {
		readers := w.readers(m, self)
		took, err := b.Swap(context.Background(), on, readers, m.draw.IntN(4) == 0)
		w.took(m, took.Imported)
		for _, d := range readers {
			err = errors.Join(err, took.Failed[d])
		}
		return err
	}
	took, err := b.Import(context.Background(), on)
	w.took(m, took)
	readers := w.readers(m, self) // only now, since the drive may have brought a revocation
	if err != nil || len(readers) == 0 {
		return err
	}
	_, err = b.Export(context.Background(), on, w.order(m, readers, took))
	if errors.Is(err, bundle.ErrFull) {
		return nil // parts too small for what is next
	}
	return err
}

// order returns a random export request: for one reader or several, in small parts or one.
func (w *World) order(m *Machine, readers []crdt.Device, took bundle.Imported) bundle.Order {
	m.draw.Shuffle(len(readers), func(i, j int) { readers[i], readers[j] = readers[j], readers[i] })
	o := bundle.Order{To: readers[:1+m.draw.IntN(len(readers))], After: m.draw.IntN(4) == 0, Heads: m.draw.IntN(3) == 0}
	o.Part = []int{0, 3000, 12000}[m.draw.IntN(3)]
	if len(o.To) == 1 {
		o.Answer = took.Answers[o.To[0]]
	}
	return o
}

// readers returns the known, unrevoked devices that share the same scopes with the machine as the first of them does.
func (w *World) readers(m *Machine, self Self) (to []crdt.Device) {
	var shared []crdt.Scope
	for _, c := range self.Directory.All() {
		both := slices.DeleteFunc(slices.Clone(m.scopes()), func(s crdt.Scope) bool { return !c.Covers(s) })
		_, cut := m.ended(crdt.LogID{Device: c.Device, Scope: communes[0], Class: crdt.ClassRecords})
		if cut || c.Device == m.id || c.HPKEKey == nil || len(both) == 0 || shared != nil && !slices.Equal(shared, both) {
			continue
		}
		shared, to = both, append(to, c.Device)
	}
	slices.SortFunc(to, func(a, b crdt.Device) int { return slices.Compare(a[:], b[:]) })
	return to
}

func (w *World) took(m *Machine, took bundle.Imported) {
	for _, f := range took.Files {
		w.note("%s: %s of %v is %s, %d entries, %v", m, f.Name, f.By, f.State, f.Took.Entries, f.Refusal)
		if f.State == bundle.Taken {
			w.Taken++
		}
	}
}

// wear mistreats a drive between visits: it may revert to old contents, and files may be damaged, truncated, removed or
// half written.
func (w *World) wear(s *stick) {
	if len(s.old) > 0 && w.draw.IntN(4) == 0 {
		w.replace(s, s.old[w.draw.IntN(len(s.old))])
	}
	files := w.held(s)
	for _, name := range sortedNames(files) {
		b, path := files[name], filepath.Join(s.dir, name)
		var err error
		switch w.draw.IntN(20) {
		case 0:
			b = slices.Clone(b)
			b[w.draw.IntN(len(b))] ^= 1 << w.draw.IntN(8)
			err = os.WriteFile(path, b, 0o600)
		case 1:
			err = os.Truncate(path, int64(w.draw.IntN(len(b))))
		case 2:
			err = os.Remove(path)
		case 3:
			err = os.Rename(path, path[:len(path)-len(".VXB")]+".TMP")
		}
		if err != nil {
			w.fail("%s: %w", s.name, err)
		}
	}
}

// photograph adds the drive's files to the history's hash, and keeps a copy of them.
func (w *World) photograph(s *stick, m *Machine) {
	files := w.held(s)
	for _, name := range sortedNames(files) {
		w.Carried += len(files[name])
		w.trace(m.name, s.name, files[name])
	}
	if s.old = append(s.old, files); len(s.old) > maxOld {
		s.old = slices.Delete(s.old, 0, 1)
	}
}

func sortedNames(files map[string][]byte) []string { return slices.Sorted(maps.Keys(files)) }

// held returns the non-empty bundles on a drive, by name.
func (w *World) held(s *stick) map[string][]byte {
	files := map[string][]byte{}
	names, err := fs.Glob(os.DirFS(s.dir), "*.VXB")
	for _, name := range names {
		b, err2 := os.ReadFile(filepath.Join(s.dir, name))
		if err = cmp.Or(err, err2); len(b) > 0 {
			files[name] = b
		}
	}
	if err != nil {
		w.fail("%s: %w", s.name, err)
	}
	return files
}

func (w *World) replace(s *stick, files map[string][]byte) {
	err := os.RemoveAll(s.dir)
	if err == nil {
		err = os.MkdirAll(s.dir, 0o700)
	}
	for _, name := range sortedNames(files) {
		err = cmp.Or(err, os.WriteFile(filepath.Join(s.dir, name), files[name], 0o600))
	}
	if err != nil {
		w.fail("%s: %w", s.name, err)
	}
}

// power is a store that loses power at a chosen write: earlier writes are durable, and later ones fail. As in package
// replica, a bundle doesn't change the memory of a connected peer.
type power struct {
	Store
	m      *Machine
	writes int // writes left; negative for no limit
	gone   bool
}

var errPower = errors.New("the power went")

func (p *power) write(do func() error) error {
	if p.gone = p.gone || p.writes == 0; p.gone {
		return errPower
	}
	p.writes--
	return do()
}

func (p *power) Ingest(ctx context.Context, segments []*wire.Segment) error {
	return p.write(func() error { return p.Store.Ingest(ctx, segments) })
}

func (p *power) StoreReceipt(r *identity.Receipt) error {
	return p.write(func() error { return p.Store.StoreReceipt(r) })
}

func (p *power) StoreCertificate(cert []byte) error {
	return p.write(func() error { return p.Store.StoreCertificate(cert) })
}

func (p *power) PutNote(peer crdt.Device, name string, value []byte) error {
	up := slices.ContainsFunc(p.m.ends, func(e *end) bool { return !e.closed && e.peer() == peer })
	if up && name == noteMemory {
		return nil
	}
	return p.write(func() error { return p.Store.PutNote(peer, name, value) })
}

// DeferNote declines, so that the power can fail at every note.
func (*power) DeferNote(crdt.Device, string, []byte) bool { return false }

// deaf is a replica.Hear that does nothing, since histories don't check times of contact.
type deaf struct{}

func (deaf) Heard(crdt.Device, int64) {}
