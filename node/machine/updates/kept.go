package updates

import (
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Papers calls f with each metadata file on a province's shelf of releases: the grant and the manifests.
func Papers(shelf *update.Shelf, f func(name string, b []byte) error) error {
	names, err := shelf.Names()
	for _, name := range names {
		if name != grantFile && !strings.HasPrefix(name, releasePrefix) {
			continue
		}
		b, err := shelf.Get(name)
		if err == nil {
			err = f(name, b)
		}
		if err != nil {
			return err
		}
	}
	return err
}

// Kept lists the parts of all releases on a member's shelf. Members fetch them from each other, offered or not, so that
// an office finds them at any member.
type Kept struct {
	mu    sync.Mutex // guards parts
	parts []update.Part
}

// Read reloads the manifests, and returns their parts.
func (k *Kept) Read(shelf *update.Shelf) (parts []update.Part, err error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if err = eachAdded(shelf, func(m *update.Manifest, _ []byte) { parts = append(parts, m.Parts()...) }); err == nil {
		k.parts = parts
	}
	return parts, err
}

func (k *Kept) all() []update.Part {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.parts
}

// Part returns the part with a hash.
func (k *Kept) Part(hash [32]byte) (update.Part, bool) {
	all := k.all()
	if i := slices.IndexFunc(all, func(p update.Part) bool { return p.Hash == hash }); i >= 0 {
		return all[i], true
	}
	return update.Part{}, false
}

// Lacks returns a part that isn't on the shelf yet and isn't in except, or nil if there is none.
func (k *Kept) Lacks(shelf *update.Shelf, except map[[32]byte]bool) (*reconcile.Content, error) {
	all := k.all()
	if len(all) == 0 {
		return nil, nil
	}
	names, err := shelf.Names()
	if err != nil {
		return nil, err
	}
	return firstLacked(shelf, slices.DeleteFunc(slices.Clone(all), func(p update.Part) bool { return slices.Contains(names, p.Hash.String()) }), except)
}
