package daemon

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// reload makes Run close the node, call change to write to its directory, and open it again behind the same page.
// Requests under way are answered first, new ones wait, and officers stay signed in. The directory stays locked, so
// commands wait too. reload returns when the closing begins.
//
// If the change fails, or the node doesn't open with it, node.json is put back and the node goes on as before. The
// log says why.
func (d *Daemon) reload(ctx context.Context, change func(dir string) error) error {
	if err := d.checkReopen(); err != nil {
		return err
	}
	ctx, stop := context.WithTimeout(ctx, shutdownTimeout)
	defer stop()
	select {
	case d.reopen <- change:
		<-d.closing // Otherwise the caller's next request could still reach this node.
		return nil
	case <-ctx.Done():
		return node.Errorf(node.Unavailable, "Chương trình đang dừng hoặc khởi động lại. Hãy thử lại sau vài giây.",
			"the program is stopping or restarting; try again in some seconds")
	}
}

// restart closes the node, applies the change, and opens its successor. It returns no node if ctx ends first.
func (d *Daemon) restart(ctx context.Context, change func(dir string) error) (next *Daemon, err error) {
	d.keepsFront = true
	defer func() {
		if next == nil {
			err = errors.Join(err, d.front.close())
		}
	}()
	if err := d.closeToRestart(); d.storeHasStopped() {
		d.noteRecovery()
		d.opts.Log.Warn("the node opens again, because its store has stopped", "closing", err)
	} else if err != nil {
		return nil, err
	}
	if change == nil {
		return d.awaitSuccessor(ctx)
	}
	before, err := os.ReadFile(filepath.Join(d.dir, datadir.FileConfig))
	if err != nil {
		return nil, err
	}
	if err = change(d.dir); err == nil {
		if next, err = d.successor(); err == nil {
			return next, nil
		}
	}
	d.opts.Log.Error("the node goes on as it was: it can't be changed as asked", "error", err)
	if err := atomicfile.WriteFile(filepath.Join(d.dir, datadir.FileConfig), before); err != nil {
		return nil, err
	}
	return d.awaitSuccessor(ctx)
}

// closeToRestart closes the node. A disk that has just passed its trial may fail again, and Badger then waits for it.
// Requests get the reason meanwhile.
func (d *Daemon) closeToRestart() error {
	if d.storeHasStopped() {
		defer time.AfterFunc(shutdownTimeout, func() { d.front.setHandler(api.Refusing(errStoreStopped)) }).Stop()
	}
	return d.Close()
}

// noteRecovery returns no error, because the node has to recover even if that can't be counted.
func (d *Daemon) noteRecovery() {
	if err := maintenance.NoteRecovery(d.dir, d.opts.Now()); err != nil {
		d.opts.Log.Warn("this recovery of the store isn't counted", "error", err)
	}
}

// watchStore returns errStoreStopped when the store has stopped and can be reopened, or nil when ctx ends. Until then
// the node goes on showing its records.
func (d *Daemon) watchStore(ctx context.Context) error {
	select {
	case <-d.store.Stopped():
	case <-ctx.Done():
	}
	for pause := firstPause; ctx.Err() == nil; pause = min(2*pause, longestTrialPause) {
		if d.checkReopen() == nil {
			return errStoreStopped
		}
		loop.Sleep(ctx, pause)
	}
	return nil
}

// checkReopen returns an error if the disk wouldn't let the node close and open again.
func (d *Daemon) checkReopen() error {
	if err := d.store.CheckReopen(); err != nil || d.hub == nil {
		return err
	}
	return members.Explain(d.hub.CheckReopen())
}

func (d *Daemon) storeHasStopped() bool {
	select {
	case <-d.store.Stopped():
		return true
	default:
		return false
	}
}

var errStoreStopped = node.Errorf(node.Unavailable,
	"Máy chưa mở lại được kho dữ liệu và đang tự thử lại. Nếu vài phút nữa vẫn vậy, hãy báo người quản trị.",
	"the machine hasn't been able to reopen its store, and keeps trying; "+
		"if this lasts more than a few minutes, tell the administrator")

// The pause before each attempt to open a node doubles from firstPause to longestPause. Badger's errors don't tell
// damage from a file that is in use, so damage is believed only after several minutes.
const (
	firstPause     = 250 * time.Millisecond
	longestPause   = 30 * time.Second
	damagedRetries = 20

	longestTrialPause = 5 * time.Second // between two trials of a disk that refuses writes
)

// awaitSuccessor tries to open the node until that works or ctx ends. A virus scanner may hold its files for a while,
// and ending the program would lose a protected node's key. Lasting damage ends it as it would a normal start, which
// frees the directory for a repair.
func (d *Daemon) awaitSuccessor(ctx context.Context) (*Daemon, error) {
	for pause, damaged := firstPause, 0; ; pause = min(2*pause, longestPause) {
		select {
		case <-ctx.Done():
			return nil, nil
		case <-time.After(pause):
		}
		d.front.removeHandler()
		next, err := d.successor()
		if node.CodeOf(err) == node.Damaged {
			damaged++
		}
		if err == nil || damaged > damagedRetries {
			return next, err
		}
		d.opts.Log.Error("the node can't be opened yet, and will try again", "error", err)
		d.front.setHandler(api.Refusing(errStoreStopped))
	}
}

// keepDirectory takes the directory's lock and control.json over from the node, so that they outlast it and its
// successors until release is called. A command must never find a reopening node stopped, or without its address.
func (d *Daemon) keepDirectory() (release func() error) {
	d.opts.keptDir = d.dir
	return func() error { return errors.Join(d.removeControl(), d.unlock()) }
}

// isDirectoryKept compares directories, because an uplink has its server's options and a lock of its own.
func (d *Daemon) isDirectoryKept() bool { return d.opts.keptDir != "" && d.opts.keptDir == d.dir }

// onRelease is like onClose, but leaves f out if the directory is kept.
func (d *Daemon) onRelease(f func() error) {
	d.onClose(func() error {
		if d.isDirectoryKept() {
			return nil
		}
		return f()
	})
}

func (d *Daemon) successor() (*Daemon, error) {
	next := unopened(d.dir, d.opts)
	next.front, next.previousAuth, next.reopen = d.front, d.signIn.Auth, d.reopen
	next.keepsFront = true // The front must also survive a failure to open.
	next.control, next.backlog = d.control, d.backlog
	if _, err := next.openAll(); err != nil {
		if next.signIn != nil && next.signIn.Auth != nil {
			d.signIn.Auth = next.signIn.Auth // The sessions have already moved there.
		}
		return nil, err
	}
	next.keepsFront = false
	next.heartbeats.NoteReopened()
	next.guard.TakeGrants(d.guard)
	next.accessLog().TakePending(d.accessLog())
	return next, nil
}

// closePage closes the front, unless a successor takes it over.
func (d *Daemon) closePage() error {
	if d.keepsFront {
		return nil
	}
	return d.front.close()
}
