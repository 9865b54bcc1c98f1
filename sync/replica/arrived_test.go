package replica_test

import (
	"crypto/sha256"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// minded is a shelf that knows what the province holds.
type minded struct {
	replica.NoFiles
	province bool

	mu    sync.Mutex // guards what follows
	shelf *shelf
	at    map[[32]byte]bool
	asked int // by peers
}

func (m *minded) Lacks(scopes []crdt.Scope, except map[[32]byte]bool) (*reconcile.Content, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.shelf.Lacks(scopes, except)
}

func (m *minded) Piece(scopes []crdt.Scope, hash [32]byte, offset uint64, most int) ([]byte, uint64, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.shelf.Piece(scopes, hash, offset, most)
}

func (m *minded) Append(hash [32]byte, offset, total uint64, b []byte) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.shelf.Append(hash, offset, total, b)
}

func (m *minded) Unsure([]crdt.Scope, int) (all [][32]byte, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for h := range m.shelf.held {
		if !m.province && !m.at[h] {
			all = append(all, h)
		}
	}
	return all, nil
}

func (m *minded) There(_ []crdt.Scope, hashes [][32]byte) (there [][32]byte, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.asked += len(hashes)
	for _, h := range hashes {
		if m.at[h] || m.province && m.shelf.held[h] != nil {
			there = append(there, h)
		}
	}
	return there, nil
}

func (m *minded) Arrived(hashes [][32]byte) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, h := range hashes {
		m.at[h] = true
	}
	return nil
}

// stands says whether an attachment is held, whether the province is known to hold it, and how
// often peers have asked.
func (m *minded) stands(hash [32]byte) (held, there bool, asked int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.shelf.held[hash] != nil, m.at[hash], m.asked
}

// A laptop that never calls the province learns through the box when that has its attachment,
// and not before. Nobody asks for what is known.
func TestWhereAttachmentsAre(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, laptop, box, hub := office(t)
		content := string(make([]byte, 50_000))
		hash := sha256.Sum256([]byte(content))
		for _, s := range []*station{laptop, box, hub} {
			files := newShelf()
			files.wanted = [][32]byte{hash}
			s.minded = &minded{shelf: files, province: s == hub, at: map[[32]byte]bool{}}
		}
		laptop.minded.shelf.held[hash] = []byte(content)
		laptop.save(1)
		start(laptop, box)
		time.Sleep(time.Minute)
		_, told, _ := laptop.minded.stands(hash)
		if held, there, _ := box.minded.stands(hash); !held || there || told {
			t.Errorf("before the province has it: the box holds it (%v) and says so (%v), the laptop too (%v)", held, there, told)
		}
		start(hub)
		time.Sleep(5 * time.Minute)
		for _, s := range []*station{laptop, box} {
			if _, there, _ := s.minded.stands(hash); !there {
				t.Errorf("the province has it, and the %s doesn't know", s.name)
			}
		}
		_, _, asked := box.minded.stands(hash)
		time.Sleep(time.Hour)
		if _, _, now := box.minded.stands(hash); now != asked {
			t.Errorf("it is still asked for: %d times, then %d", asked, now)
		}
		halt(laptop, box, hub)
	})
}

// By stick it takes a way there and back.
func TestWhereCarriedAttachmentsAre(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		office, province := unlinked(t)
		halt(office, province)
		content := "một tệp"
		hash := sha256.Sum256([]byte(content))
		for _, s := range []*station{office, province} {
			s.minded = &minded{shelf: newShelf(content), province: s == province, at: map[[32]byte]bool{}}
		}
		start(office, province)
		defer halt(office, province)
		office.save(1)
		took := province.take(office.write(replica.Order{}, province), office)
		if _, there, _ := office.minded.stands(hash); there || len(took.Answer.Unsure) != 1 {
			t.Errorf("on the way there it is known (%v), and asked for: %x", there, took.Answer.Unsure)
		}
		office.take(province.write(replica.Order{Answer: took.Answer}, office), province)
		if _, there, _ := office.minded.stands(hash); !there {
			t.Error("back, the office doesn't know that the province has it")
		}
		if again := province.take(office.write(replica.Order{}, province), office); len(again.Answer.Unsure) != 0 {
			t.Error("it is asked for again")
		}
	})
}
