package attach

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node"
)

// rotten is a store with one attachment, in whose file a bit has flipped.
type rotten struct {
	*Store
	t              *testing.T
	hash           Hash
	file           string
	sound, flipped []byte
}

const rottenText = "một bản quét"

func newRotten(t *testing.T) *rotten {
	r := &rotten{Store: open(t, t.TempDir()), t: t}
	r.hash = put(t, r.Store, []byte(rottenText))
	r.file = r.path(r.name(r.hash))
	_, _, err := r.Piece(r.hash, 0, 1) // It now counts as verified.
	r.must(err)
	r.sound, err = os.ReadFile(r.file)
	r.must(err)
	r.flipped = bytes.Clone(r.sound)
	r.flipped[len(r.flipped)-1] ^= 1
	r.must(os.WriteFile(r.file, r.flipped, 0o600))
	return r
}

func (r *rotten) must(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

// want checks the attachment's state, now and after a restart.
func (r *rotten) want(held, damaged bool) {
	r.t.Helper()
	for _, s := range []*Store{r.Store, open(r.t, r.dir)} {
		if has, err := s.Has(r.hash); err != nil || has != held || s.IsDamaged(r.hash) != damaged {
			r.t.Errorf("held %t, damaged %t, %v; want %t, %t", has, s.IsDamaged(r.hash), err, held, damaged)
		}
	}
}

func TestEveryReadMakesADamagedFileAbsentAndKeepsItsBytes(t *testing.T) {
	for name, finds := range map[string]func(*rotten) bool{
		"open":   func(r *rotten) bool { return node.CodeOf(r.check(r.hash)) == node.Damaged },
		"verify": func(r *rotten) bool { return slices.Equal(findings(r.t, r.Store, r.hash), []Kind{Damaged}) },
		"send": func(r *rotten) bool {
			_, _, err := r.Piece(r.hash, 0, 1)
			return node.CodeOf(err) == node.Damaged
		},
		"back up": func(r *rotten) (found bool) {
			r.must(r.Each(t.Context(), func(Hash) error { return nil }, func(Finding) { found = true }))
			return found
		},
	} {
		t.Run(name, func(t *testing.T) {
			r, told := newRotten(t), 0
			r.OnDamage(func() { told++ })
			for range 2 {
				if !finds(r) || told != 1 {
					t.Errorf("the damage wasn't found, or was told %d times", told)
				}
			}
			r.must(r.RereadDamaged(t.Context()))
			r.want(false, true)
			if open(t, r.dir).OnDamage(func() { told++ }); told != 2 {
				t.Error("the next start isn't told")
			}
			if kept, err := os.ReadFile(r.file); err != nil || !bytes.Equal(kept, r.flipped) {
				t.Errorf("the damaged bytes are gone: %v", err)
			}
		})
	}
}

// soundRemote holds the content of the rotten attachment.
type soundRemote struct{}

func (soundRemote) Holds(Hash) (bool, error) { return true, nil }

func (soundRemote) Fetch(_ Hash, keep func(io.Reader) error) error {
	return keep(bytes.NewReader([]byte(rottenText)))
}

func TestASoundCopyOrAnErasureEndsTheDamage(t *testing.T) {
	for name, mend := range map[string]func(*rotten){
		"put": func(r *rotten) { put(r.t, r.Store, []byte(rottenText)) },
		"peer": func(r *rotten) {
			_, err := r.Append(r.hash, 0, uint64(len(rottenText)), []byte(rottenText))
			r.must(err)
		},
		"by hand": func(r *rotten) {
			r.must(os.WriteFile(r.file, r.sound, 0o600))
			r.must(r.RereadDamaged(t.Context()))
		},
		"remote": func(r *rotten) {
			r.SetRemote(soundRemote{})
			r.must(r.check(r.hash))
		},
		"erased": func(r *rotten) { r.must(r.Erase(r.hash)) },
	} {
		t.Run(name, func(t *testing.T) {
			r := newRotten(t)
			findings(t, r.Store)
			r.want(false, true)
			mend(r)
			r.want(name != "erased", false)
		})
	}
}

func TestDamageCountsEvenIfItsMarkerCannotBeWritten(t *testing.T) {
	r := newRotten(t)
	r.must(os.WriteFile(filepath.Join(r.dir, dirDamaged), nil, 0o600))
	if err := r.check(r.hash); node.CodeOf(err) != node.Damaged || !r.IsDamaged(r.hash) {
		t.Errorf("%v; want damage", err)
	}
}
