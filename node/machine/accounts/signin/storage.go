package signin

import (
	"sync"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/storage/store"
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
	stored loop.Signal // notified after each write; may be nil

	mu       sync.Mutex // guards the fields below
	starting bool
	pending  []byte // what the start couldn't write, or nil
}

func (s *storage) LoadOfficers() ([]byte, error) { return s.engine.Local(itemKind, itemName) }

func (s *storage) StoreOfficers(list []byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	err := s.write(list)
	if s.starting && store.IsReadOnly(err) {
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
		s.stored.Notify()
	}
	return err
}

// storeItems implements localItems for a node of which only the store is open.
type storeItems struct{ store *store.Store }

func (s storeItems) Local(kind, name string) (value []byte, err error) {
	err = s.store.View(func(tx *store.Tx) (err error) {
		value, err = tx.Local(kind, name)
		return err
	})
	return value, err
}

func (s storeItems) StoreLocal(kind, name string, value []byte) error {
	return s.store.Update(func(tx *store.Tx) error { return tx.PutLocal(kind, name, value) })
}

// noAccounts is an auth.Storage that is always empty.
type noAccounts struct{}

func (noAccounts) LoadOfficers() ([]byte, error) { return nil, nil }
func (noAccounts) StoreOfficers([]byte) error    { return nil }
