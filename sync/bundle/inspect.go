package bundle

import (
	"bytes"
	"errors"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/order"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// State is what a file on a stick is.
type State string

// The states.
const (
	Ready     State = "ready"     // for this device, and not looked into yet
	Taken     State = "taken"     // all that it has is held here
	Waiting   State = "waiting"   // some of it rests on a part that hasn't come; it is kept
	NoRoom    State = "no-room"   // the same, and too much waits already: it is to be brought again
	Refused   State = "refused"   // not taken; Refusal says why
	Ours      State = "ours"      // written here, and under way
	Arrived   State = "arrived"   // written here, has arrived, and was removed
	Foreign   State = "foreign"   // for others, or damaged
	Partial   State = "partial"   // what was left when a stick was pulled
	Short     State = "short"     // its end is missing
	Altered   State = "altered"   // damaged, or altered on the way
	Unknown   State = "unknown"   // no bundle, or of a later format
	Irregular State = "irregular" // a directory, a link, a device
	Stranger  State = "stranger"  // for this device, by one that this authority hasn't certified
	Unread    State = "unread"    // the stick gives an error
	Stuck     State = "stuck"     // not on the stick: it waits here, and this device's disk gives an error; it is kept
)

// File is a bundle on a stick, and what is known of it.
type File struct {
	Found
	State   State
	By      crdt.Device   // who wrote it
	To      []crdt.Device // for whom, of one that was written here
	Readers int           // how many
	Counter uint64
	Part    uint64
	Last    bool
	Entries uint64 // that it carries, by the writer's word
	Scopes  []crdt.Scope
	Took    replica.Took // what came of it
	Refusal *reconcile.Refusal
}

// Inspect looks at what is on a stick, and changes nothing.
func (b *Bundles) Inspect(s *Stick) ([]File, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.inspect(s)
}

func (b *Bundles) inspect(s *Stick) ([]File, error) {
	found, err := s.List()
	if err != nil {
		return nil, err
	}
	files := make([]File, len(found))
	for i, f := range found {
		files[i] = File{Found: f}
		b.look(s, &files[i])
	}
	b.recognise(files)
	return files, nil
}

// recognise finds, among the files that this device can't open, those that it wrote
// itself, by their names. What opens is for this device, whatever its name: a name has
// only 30 bits, so another device may use the same. To claim as few files as possible, it
// takes only parts that follow each other, which is how they are written and removed.
func (b *Bundles) recognise(files []File) {
	if !slices.ContainsFunc(files, unopened) {
		return
	}
	named := map[string]*File{}
	for i := range files {
		named[strings.ToUpper(files[i].Name)] = &files[i]
	}
	for _, to := range b.audiences() {
		for part := uint64(0); ; part++ {
			f := named[b.name.name(to, part)]
			if f == nil {
				break
			}
			if unopened(*f) {
				f.State, f.To, f.Readers, f.Part = Ours, to, len(to), part
			}
		}
	}
}

func unopened(f File) bool { return f.State == Foreign || f.State == Short || f.State == Unknown }

// audiences are the groups of readers for whom this device may have written: each reader,
// all of them, and where they are few, any two.
func (b *Bundles) audiences() (all [][]crdt.Device) {
	var devices []crdt.Device
	for _, c := range b.cfg.Directory.All() {
		if c.Device != b.own && c.HPKEKey != nil {
			devices = append(devices, c.Device)
		}
	}
	order.Sort(devices, func(a, b crdt.Device) int { return bytes.Compare(a[:], b[:]) })
	for i, d := range devices {
		all = append(all, devices[i:i+1])
		if len(devices) > MaxReaders {
			continue
		}
		for _, e := range devices[i+1:] {
			all = append(all, []crdt.Device{d, e})
		}
	}
	if n := len(devices); n > 2 && n <= MaxReaders {
		all = append(all, devices)
	}
	return all
}

// look finds out what a file is, and returns its content if it is for this device.
func (b *Bundles) look(s *Stick, f *File) *Content {
	switch {
	case f.Irregular:
		f.State = Irregular
		return nil
	case f.Partial:
		f.State = Partial
		return nil
	}
	raw, err := s.Read(f.Name)
	if err != nil {
		f.State = Unread
		if errors.Is(err, ErrFormat) {
			f.State = Unknown
		} else if errors.Is(err, errIrregular) {
			f.State = Irregular
		}
		return nil
	}
	sealed, err := Parse(raw)
	if err == nil {
		f.Readers = sealed.Readers
		if b.cfg.Key == nil {
			f.State = Foreign
			return nil
		}
		var c *Content
		if c, err = sealed.Open(b.cfg.Key, b.cfg.Directory); err == nil {
			f.State, f.By, f.Counter, f.Part, f.Last, f.Entries, f.Scopes = Ready, c.By, c.Counter, c.Part, c.Last, c.Entries, c.Scopes
			return c
		}
	}
	f.State = stateOf(err)
	return nil
}

func stateOf(err error) State {
	switch {
	case errors.Is(err, ErrShort):
		return Short
	case errors.Is(err, ErrForeign):
		return Foreign
	case errors.Is(err, ErrAltered):
		return Altered
	case errors.Is(err, identity.ErrCertificate):
		return Stranger
	}
	return Unknown
}
