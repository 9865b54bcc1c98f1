package members

import (
	"bytes"
	"context"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
)

// kindAccount is the kind of the shared items with the officers' passwords and second factors, by handle.
const kindAccount = "account"

// Accounts is a member's own list of who may sign in.
type Accounts struct {
	// Merge takes what is newer in the shared items, and returns those that have to be replaced.
	Merge func(shared map[string][]byte) (newer map[string][]byte, err error)
	// Changed is notified when the list has been stored.
	Changed loop.Signal
}

// AccountsPart shares passwords and second factors between the members. Signing in never waits for it: what a member
// has changed without a majority is shared once there is one again. Two members may overwrite each other's item, and
// each then merges and writes again.
func (c *Cluster) AccountsPart(accounts Accounts) part.Part {
	apply := func(_ hub.Item, store func() error) error {
		defer accounts.Changed.Notify()
		return store()
	}
	p := part.Part{Name: "accounts", Items: []part.Item{{Kind: kindAccount, Apply: apply, Withheld: true}}}
	if !c.Clustered() {
		return p
	}
	done := false
	p.Loops = []loop.Loop{{
		Name: "cluster.accounts", Wake: accounts.Changed, Backoff: retryAtNextPoll,
		Run: func(ctx context.Context) (err error) {
			done, err = c.shareAccounts(ctx, accounts)
			return err
		},
		Next: func() time.Duration {
			if done {
				return time.Hour
			}
			return time.Second
		},
	}}
	return p
}

// shareAccounts reports false while it waits for a majority, or for a member with an older program to be updated.
func (c *Cluster) shareAccounts(ctx context.Context, accounts Accounts) (done bool, err error) {
	if c.cfg.Raft().Standing().Filling { // Its list of officers is still incomplete.
		return false, nil
	}
	shared := map[string][]byte{}
	err = c.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Locals(kindAccount, func(handle string, value []byte) error {
			shared[handle] = bytes.Clone(value)
			return nil
		})
	})
	if err != nil {
		return false, err
	}
	newer, err := accounts.Merge(shared)
	if err != nil || len(newer) > 0 && (!c.Serving() || c.CheckKnown(kindAccount) != nil) {
		return false, err
	}
	for handle, value := range newer {
		if err := c.Share(ctx, kindAccount, handle, value); err != nil {
			return false, err
		}
	}
	return true, nil
}
