package daemon

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/store/durable"
)

// Reopen makes Run close the node, call change to write to its directory, and open it again behind the same page.
// Requests under way are answered first, new ones wait, and officers stay signed in. Reopen returns when the
// closing begins.
//
// If the change fails, or the node doesn't open with it, node.json is put back and the node goes on as before. The
// log says why.
func (d *Daemon) Reopen(ctx context.Context, change func(dir string) error) error {
	ctx, stop := context.WithTimeout(ctx, shutdownTimeout)
	defer stop()
	select {
	case d.reopen <- change:
		return nil
	case <-ctx.Done():
		return node.Errorf(node.Unavailable, "Chương trình đang dừng hoặc khởi động lại. Hãy thử lại sau vài giây.",
			"the program is stopping or restarting; try again in some seconds")
	}
}

// restart closes the node, applies the change, and opens its successor.
func (d *Daemon) restart(change func(dir string) error) (next *Daemon, err error) {
	d.keepsFront = true
	defer func() {
		if err != nil {
			err = errors.Join(err, d.front.close())
		}
	}()
	if err := d.Close(); err != nil {
		return nil, err
	}
	before, err := os.ReadFile(filepath.Join(d.dir, home.FileConfig))
	if err != nil {
		return nil, err
	}
	if err = change(d.dir); err == nil {
		if next, err = d.successor(); err == nil {
			return next, nil
		}
	}
	d.opts.Log.Error("the node goes on as it was: it can't be changed as asked", "error", err)
	if err := durable.WriteFile(filepath.Join(d.dir, home.FileConfig), before); err != nil {
		return nil, err
	}
	return d.successor()
}

// reopenLockWait is how long a successor waits for a command that found the directory free in the moment between.
const reopenLockWait = time.Minute

func (d *Daemon) successor() (*Daemon, error) {
	next := unopened(d.dir, d.opts)
	next.front, next.previousAuth, next.reopen = d.front, d.signIn.Auth, d.reopen
	next.keepsFront = true // The front must also survive a failure to open.
	next.control, next.keepsControl = d.control, d.keepsControl
	next.opts.AwaitLock = max(next.opts.AwaitLock, reopenLockWait)
	if _, err := next.openAll(); err != nil {
		if next.signIn != nil && next.signIn.Auth != nil {
			d.signIn.Auth = next.signIn.Auth // The sessions have already moved there.
		}
		return nil, err
	}
	next.keepsFront, next.keepsControl = false, false
	return next, nil
}

// closePage closes the front, unless a successor takes it over.
func (d *Daemon) closePage() error {
	if d.keepsFront {
		return nil
	}
	return d.front.close()
}
