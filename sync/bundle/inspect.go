package bundle

import (
	"bytes"
	"errors"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// State is the status of a file on a USB drive.
type State string

// The states of a file.
const (
	Ready     State = "ready"     // for this device, and not imported yet
	Taken     State = "taken"     // completely imported
	Waiting   State = "waiting"   // depends on a missing part, and is kept for later
	NoRoom    State = "no-room"   // like Waiting, but too much is kept already; bring it again
	Refused   State = "refused"   // not imported; Refusal says why
	Ours      State = "ours"      // written here, and in transit
	Arrived   State = "arrived"   // written here, has arrived, and was removed
	Foreign   State = "foreign"   // for others, or damaged
	Partial   State = "partial"   // left over from an interrupted write
	Short     State = "short"     // its end is missing
	Altered   State = "altered"   // damaged, or altered on the way
	Unknown   State = "unknown"   // no bundle, or of a later format
	Irregular State = "irregular" // a directory, a link, a device
	Stranger  State = "stranger"  // for this device, from one without a trusted certificate
	Unread    State = "unread"    // the drive returned an error
	Stuck     State = "stuck"     // a kept part that this device's own disk fails to read; it stays
)

// File describes a bundle on a USB drive.
type File struct {
	Found
	State   State
	By      crdt.Device   // who wrote it
	To      []crdt.Device // its recipients, if it was written here
	Readers int           // number of recipients
	Counter uint64        // numbers the writer's bundles
	Part    uint64        // from 0
	Last    bool          // no part follows
	Entries uint64        // number of entries, as the writer states it
	Scopes  []crdt.Scope
	Took    replica.Took // the result of importing it
	Refusal *reconcile.Refusal
}

// Inspect lists the bundles on a drive with their states, and changes nothing.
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

// recognise identifies by name which of the files that this device can't decrypt are its own. A file that decrypts is
// for this device whatever its name, because names have only 30 bits and can collide. To claim as few files as
// possible, it accepts only consecutive parts, which is how they are written and removed.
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

// audiences returns the sets of recipients that this device may have written for: each device and, if there are few,
// each pair and all together.
func (b *Bundles) audiences() (all [][]crdt.Device) {
	var devices []crdt.Device
	for _, c := range b.cfg.Directory.All() {
		if c.Device != b.own && c.HPKEKey != nil {
			devices = append(devices, c.Device)
		}
	}
	slices.SortFunc(devices, func(a, b crdt.Device) int { return bytes.Compare(a[:], b[:]) })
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

// look reads and decrypts a file on the drive and fills in f. It returns the content if the file is for this device.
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
