package daemon

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/vungxa/vungxa/node/internal/readonly"
)

// orLater writes something that a start writes and nobody needs to look at records. On
// a disk that is full it is written when there is room.
func (d *Daemon) orLater(write func() error) error {
	err := write()
	if !readOnly(err) {
		return err
	}
	d.opts.Log.Warn("the disk is full: what this start has to write waits until there is room", "error", err)
	d.later = append(d.later, write)
	return nil
}

// writeLater writes what had to wait, now that there is room. It is called by one
// goroutine, once New has returned.
func (d *Daemon) writeLater() {
	for len(d.later) > 0 {
		err := d.later[0]()
		if readOnly(err) {
			return
		}
		if err != nil {
			d.opts.Log.Error("what the start had to write can't be written", "error", err)
		}
		d.later = d.later[1:]
	}
}

func readOnly(err error) bool { return readonly.Is(err) }

func unlessReadOnly(err error) error { return readonly.Ignore(err) }

// removed is os.Remove of a file that may never have been written.
func removed(name string) error {
	if err := os.Remove(name); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}

// serveLines keeps the lines, on a hub when it has applied what was committed before.
func (d *Daemon) serveLines(ctx context.Context) error {
	if d.hub != nil {
		if err := d.cluster.AwaitReady(ctx); err != nil {
			if ctx.Err() != nil {
				return nil
			}
			return fmt.Errorf("wait for raft: %w", err)
		}
	}
	return d.replica.Run(ctx)
}
