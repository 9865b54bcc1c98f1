package daemon

import (
	"context"
	"errors"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/store/durable"
)

// Run serves the page and keeps the lines until ctx ends, which is no error, or something
// fails that the node can't go on with.
//
// After Reopen it goes on with another Daemon of the same directory, which it closes itself.
func (d *Daemon) Run(ctx context.Context) error {
	change, err := d.run(ctx)
	for at := d; err == nil && change != nil; {
		if at, err = at.anew(change); err == nil {
			change, err = at.run(ctx)
			if change == nil || err != nil {
				err = errors.Join(err, at.Close())
			}
		}
	}
	return err
}

// Reopen has Run close the node, lets change write to its directory, and has it opened again on
// the same page: what is being asked there is answered first, who calls meanwhile waits, and
// officers stay signed in. It returns when the closing begins.
//
// Where the change fails, or the node doesn't open with it, node.json is put back and the node
// goes on as it was; the log says why.
func (d *Daemon) Reopen(ctx context.Context, change func(dir string) error) error {
	ctx, stop := context.WithTimeout(ctx, shutdown)
	defer stop()
	select {
	case d.reopen <- change:
		return nil
	case <-ctx.Done():
		return node.Errorf(node.Unavailable, "Chương trình đang dừng hoặc khởi động lại. Hãy thử lại sau vài giây.", "the program is stopping or being opened anew; try again in some seconds")
	}
}

// anew closes the node and opens its successor.
func (d *Daemon) anew(change func(dir string) error) (next *Daemon, err error) {
	d.staying = true
	defer func() {
		if err != nil {
			err = errors.Join(err, d.front.end())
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

func (d *Daemon) successor() (*Daemon, error) {
	next := unopened(d.dir, d.opts)
	next.front, next.before, next.reopen = d.front, d.signIn.Auth, d.reopen
	next.staying = true // also where it doesn't open
	if _, err := next.openAll(); err != nil {
		if next.signIn != nil && next.signIn.Auth != nil {
			d.signIn.Auth = next.signIn.Auth // who is signed in has gone there already
		}
		return nil, err
	}
	next.staying = false
	return next, nil
}

// closePage ends the page, unless another node goes on with it.
func (d *Daemon) closePage() error {
	if d.staying {
		return nil
	}
	return d.front.end()
}
