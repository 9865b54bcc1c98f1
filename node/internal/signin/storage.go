package signin

import (
	"sync"

	"github.com/vungxa/vungxa/node/internal/readonly"
)

// localItems is the part of the engine that keeps what belongs to this machine alone.
type localItems interface {
	Local(kind, name string) ([]byte, error)
	StoreLocal(kind, name string, value []byte) error
}

// The local item that holds the sign-in list.
const itemKind, itemName = "officers", "all"

// storage implements auth.Storage. During a start it tolerates a full disk, because the next start would compute the
// same list again.
type storage struct {
	engine localItems

	mu       sync.Mutex // guards the fields below
	starting bool
	pending  []byte // what the start couldn't write, or nil
}

func (s *storage) LoadOfficers() ([]byte, error) { return s.engine.Local(itemKind, itemName) }

func (s *storage) StoreOfficers(list []byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	err := s.write(list)
	if s.starting && readonly.Is(err) {
		s.pending = list
		return nil
	}
	return err
}

// finishStart writes what the start couldn't. From then on, a failed write is an error.
func (s *storage) finishStart() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.starting = false
	if s.pending == nil {
		return nil
	}
	return s.write(s.pending)
}

func (s *storage) write(list []byte) error {
	err := s.engine.StoreLocal(itemKind, itemName, list)
	if err == nil {
		s.pending = nil
	}
	return err
}
