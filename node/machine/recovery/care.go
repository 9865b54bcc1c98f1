// Package recovery does maintenance on a node's stored data: it verifies, backs up, restores and repairs it, and
// rotates its data key. It knows nothing about connections or pages. The caller opens as much of a node as the task
// needs, and passes it in as a [Node]. Types whose names end in Order, such as [BackupOrder], are requests.
package recovery

import (
	"context"
	"io"
	"log/slog"
	"time"

	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Options configure all maintenance tasks.
type Options struct {
	Secrets    []keyring.Secret // open the key file
	Now        func() time.Time
	Clock      *clock.Clock // if it is nil, Now is taken as true
	Rand       io.Reader
	Log        *slog.Logger
	Busy       func() bool           // whether heavy writers should wait for memory
	Rest       func(context.Context) // unless nil, is called between pieces of a backup, and may wait
	OnRotation func(step string)     // called at each step of a key rotation
}

// Node holds the opened parts of a node for a maintenance task. The caller has locked its directory.
type Node struct {
	Options
	Dir      string
	Ring     *keyring.Ring
	Self     *datadir.Self  // all work but SettleRotation and MendCertificates needs it
	Attached *attach.Store  // for Backup, Verify and Repair
	Store    *store.Store   // for Backup and Verify; Repair and Rotate need it closed
	Engine   *engine.Engine // without it, Verify doesn't compare records with logs
}

func (n *Node) storeOptions() store.Options {
	return store.Options{Log: n.Log, Keys: n.Ring.Keys(), Now: n.Now, Busy: n.Busy}
}
