package uplink

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"path/filepath"
	"sync"
	"sync/atomic"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/server/centre"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// openNode is a Node with the one thing that saves in it.
type openNode struct {
	Node
	post *centre.Post

	users sync.RWMutex    // read-locked by each user, and locked for good before the node is closed
	life  context.Context // ends before the node is closed
	stop  context.CancelFunc

	// ready is set while the node is connected, has caught up with the centre, and may speak for the province.
	ready   atomic.Bool
	adopted []byte // the shared credentials that it has taken; guarded by Uplink.changing
	failure error  // why it has stopped running; only runNode uses it
}

// acquire returns this member's node, which stays open until it is released. It returns nil if there is none.
func (u *Uplink) acquire() (*openNode, error) {
	u.opening.Lock()
	defer u.opening.Unlock()
	if u.closed {
		return nil, context.Canceled
	}
	if u.current.Load() == nil {
		if present, err := u.present(); err != nil || !present {
			return nil, err
		}
		if err := u.open(); err != nil {
			return nil, err
		}
	}
	n := u.current.Load()
	n.users.RLock()
	return n, nil
}

func (n *openNode) release() { n.users.RUnlock() }

// keptNode is like acquire for a caller that holds u.changing, which keeps the node from being replaced.
func (u *Uplink) keptNode() (*openNode, error) {
	n, err := u.acquire()
	if n != nil {
		n.release()
	}
	return n, err
}

// replace creates a node with an office key, or with a new one if key is nil, in place of any that is there. All that a
// node holds is computed again or comes back from the centre. The caller holds u.changing.
func (u *Uplink) replace(key ed25519.PrivateKey) (*openNode, error) {
	u.opening.Lock()
	defer u.opening.Unlock()
	if u.closed {
		return nil, context.Canceled
	}
	if err := u.closeNode(); err != nil {
		return nil, err
	}
	if datadir.IsNode(u.dir()) {
		if err := members.RemoveDir(u.dir()); err != nil {
			return nil, err
		}
	}
	secret, err := u.secret()
	if err != nil {
		return nil, err
	}
	office := founding.OfficeKey{Key: key, Commune: *u.cfg.Self.Config.Province, Practice: u.cfg.Self.Config.IsPractice()}
	if err := founding.Uplink(u.dir(), office, u.cfg.Self.Claims.Name, secret, u.cfg.Rand); err != nil {
		return nil, err
	}
	err = u.open()
	return u.current.Load(), err
}

// open opens the node in its directory. The caller holds u.opening.
func (u *Uplink) open() error {
	secret, err := u.secret()
	if err != nil {
		return err
	}
	inner, err := u.cfg.Open(u.dir(), secret)
	if err != nil {
		return errDamaged(err, u.dir())
	}
	own := u.cfg.Self.Config.Province
	n := &openNode{Node: inner, post: &centre.Post{
		Province: places.Province{Code: own.Code, Name: own.Name}, Pack: u.cfg.Pack,
		From: u.cfg.Unfiltered, Machines: u.cfg.Machines, Envoy: inner.Engine(), Now: u.cfg.Now,
		Erase: inner.Erasures().EraseCopies, Contacts: u.cfg.Contacts,
	}}
	n.life, n.stop = context.WithCancel(context.Background())
	u.current.Store(n)
	u.start.Notify()
	u.wakeShare.Notify()
	u.wakeSend.Notify()
	return nil
}

// ErrStoreStopped is what [Node.Run] returns if the node has to be opened again.
var ErrStoreStopped = errors.New("the uplink's store has stopped, and will be opened again")

// runNode runs the node, if there is one. Its failure doesn't stop the server, but lasts until the next start,
// unless the node only has to be opened again.
func (u *Uplink) runNode(ctx context.Context) error {
	n, err := u.acquire()
	if n == nil {
		return err
	}
	err = n.run(ctx)
	n.release()
	if !errors.Is(err, ErrStoreStopped) {
		return err
	}
	u.changing.Lock()
	defer u.changing.Unlock()
	u.opening.Lock()
	defer u.opening.Unlock()
	return errors.Join(ErrStoreStopped, u.closeNode()) // The next pass opens it.
}

func (n *openNode) run(ctx context.Context) error {
	if n.failure != nil {
		return n.failure
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(n.life, cancel)()
	if err := n.Run(ctx); err != nil {
		n.failure = fmt.Errorf("this member's uplink has stopped until the next start: %w", err)
	}
	n.ready.Store(false)
	return n.failure
}

// Close closes the node, if it is open.
func (u *Uplink) Close() error {
	if u == nil {
		return nil
	}
	u.opening.Lock()
	defer u.opening.Unlock()
	u.closed = true
	return u.closeNode()
}

func (u *Uplink) closeNode() error {
	n := u.current.Swap(nil)
	if n == nil {
		return nil
	}
	n.stop()
	n.users.Lock()
	return n.Close()
}

// onceOpen returns a loop's source of changes that is silent while there is no node. Opening one wakes the loops.
func (u *Uplink) onceOpen(changed func(Node) <-chan struct{}) func() <-chan struct{} {
	return func() <-chan struct{} {
		if n := u.current.Load(); n != nil {
			return changed(n)
		}
		return nil
	}
}

func (u *Uplink) dir() string { return filepath.Join(u.cfg.Dir, NodeDir) }

// present reports whether this server has a node and the key to its store. A member that was wiped has lost the key.
func (u *Uplink) present() (bool, error) {
	if !datadir.IsNode(u.dir()) {
		return false, nil
	}
	key, err := u.cfg.Unfiltered.Local(itemKind, itemKey)
	return len(key) > 0, err
}

// secret returns the key to the node's store, and generates it at first.
func (u *Uplink) secret() (keyring.Secret, error) {
	stored, err := u.cfg.Unfiltered.Local(itemKind, itemKey)
	text := string(stored)
	if err == nil && text == "" {
		if text, err = keyring.NewKeyText(u.cfg.Rand); err == nil {
			err = u.cfg.Unfiltered.StoreLocal(itemKind, itemKey, []byte(text))
		}
	}
	if err != nil {
		return keyring.Secret{}, err
	}
	return keyring.KeySecret(keyring.KeyFile, text)
}
