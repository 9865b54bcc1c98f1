package daemon

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/peers/discovery"
	"github.com/vungxa/vungxa/node/peers/joining/refound"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// Locked serves the page of a protected node that has no secret yet, and then opens the node at the same address.
type Locked struct {
	standIn *Daemon // holds the directory, the page's address and control.json, and nothing else
	gate    *protection.Gate
}

// NewLocked reserves the directory and listens where the node will.
func NewLocked(dir string, opts Options) (*Locked, error) {
	d := unopened(dir, opts)
	gate := protection.NewGate(dir, d.opts.clock.Steady)
	listen := func() error {
		self, err := datadir.ReadPublic(dir)
		if err != nil {
			return err
		}
		l, err := d.listenPage(self.Config.HTTP)
		if err != nil {
			return err
		}
		d.front = newFront(l, opts.Log)
		d.onClose(d.closePage)
		d.page = api.New(api.Config{
			Hosts: hosts(l), Proxy: self.Config.ProxyHost(), UI: opts.UI, Now: opts.Now, Log: opts.Log,
			Routes:   append(gate.Routes(), refound.Locked{Dir: dir, Self: self, Unlock: gate.Unlock}.Routes()...),
			Locked:   &api.Locked{Machine: self.Claims.Name, Office: self.Claims.Issuer},
			Practice: self.Config.IsPractice(),
		})
		if stop, err := discovery.ShowLocked(self, opts.Rand, opts.Log); err == nil {
			d.onClose(stop)
		} else { // Unlocking must stay possible.
			opts.Log.Warn("the office's PCs can't be shown that this machine is locked", "error", err)
		}
		return nil
	}
	if _, err := d.open(d.lock, listen, d.writeControl); err != nil {
		return nil, err
	}
	return &Locked{standIn: d, gate: gate}, nil
}

// URL returns the address of the page.
func (l *Locked) URL() string { return l.standIn.URL() }

// Close gives up the directory and the address without Run.
func (l *Locked) Close() error { return l.standIn.Close() }

// Run serves the page until someone unlocks the node, and then opens it. It returns nil if ctx ends first.
func (l *Locked) Run(ctx context.Context) (*Daemon, error) {
	d, opts := l.standIn, l.standIn.opts
	d.front.serve()
	d.front.setHandler(d.page)
	looking, stopLooking := context.WithCancel(ctx)
	defer stopLooking()
	select {
	case <-d.front.stopped:
		return nil, errors.Join(d.front.err, d.Close())
	case <-ctx.Done():
		return nil, d.Close()
	case opts.unlockedBy = <-l.gate.Opened():
	case found := <-awaitBoxKey(looking, d.dir):
		opts.Secrets = slices.Concat(opts.Secrets, found)
	}
	ending, cancel := context.WithTimeout(ctx, shutdownTimeout)
	defer cancel()
	d.front.drain(ending)
	d.keepsFront = true
	if err := d.Close(); err != nil {
		return nil, errors.Join(err, d.front.close())
	}
	opts.AwaitLock = max(opts.AwaitLock, shutdownTimeout) // A command may look at the directory just now.
	opened, err := newAt(d.dir, opts, d.front)
	if err == nil {
		opened.heartbeats.SendNow() // The province may have been told of the lock.
	}
	return opened, err
}
