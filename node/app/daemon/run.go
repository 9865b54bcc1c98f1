package daemon

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/node/app/doctor"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/sync/hub"
)

// Run serves the page, syncs and runs the background loops. It returns nil when ctx ends, or the error that the
// node can't go on after.
//
// After a reload, and when the store has stopped, it continues with a new Daemon for the same directory, which
// it closes itself.
func (d *Daemon) Run(ctx context.Context) error {
	change, err := d.run(ctx)
	goesOn := func(at *Daemon) bool { // Any loop may have failed over a stopped store.
		return err == nil && change != nil || at.storeHasStopped() && ctx.Err() == nil
	}
	if !goesOn(d) {
		return err
	}
	release := d.keepDirectory()
	for at := d; ; {
		if at, err = at.restart(ctx, change); at == nil {
			return errors.Join(err, release())
		}
		if change, err = at.run(ctx); !goesOn(at) {
			return errors.Join(err, at.Close(), release())
		}
	}
}

// shutdownTimeout is how long requests under way may take when the node stops.
const shutdownTimeout = 5 * time.Second

// run serves until ctx ends, a loop fails, a stopped store can be reopened, or reload is called, whose change it then
// returns.
func (d *Daemon) run(ctx context.Context) (change func(dir string) error, err error) {
	d.opts.Log.Info("the node has started", "version", d.opts.Program, "device", d.self.Claims.Device, "page", d.URL())
	defer d.opts.Log.Info("the node has stopped")
	ctx, stop := d.heartbeats.UntilGoodbye(doctor.WithStopRequest(ctx))
	defer stop()
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error {
		select {
		case <-ctx.Done():
		case change = <-d.reopen:
			stop()
		}
		return nil
	})
	group.Go(func() error { return d.runner.Run(downlink.Derived(ctx), d.loops()...) })
	group.Go(func() error { return d.watchStore(ctx) })
	d.front.serve()
	d.front.setHandler(d.page)
	group.Go(func() error {
		select {
		case <-d.front.stopped:
			return d.front.err
		case <-ctx.Done():
			return nil
		}
	})
	group.Go(func() error {
		<-ctx.Done()
		d.front.removeHandler()
		d.stopping.Do(func() { close(d.closing) }) // This ends the event streams.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), shutdownTimeout)
		defer cancel()
		d.front.drain(ctx)
		return nil
	})
	err = group.Wait()
	return change, err
}

// shutDownServer gives requests some time to finish, and then closes the remaining connections. A browser opens
// connections before it needs them, so that is no failure.
func (d *Daemon) shutDownServer(s *http.Server) error {
	ctx, cancel := context.WithTimeout(context.Background(), shutdownTimeout)
	defer cancel()
	err := s.Shutdown(ctx)
	if !errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	d.opts.Log.Debug("connections to the page were closed")
	return ignoreClosed(s.Close())
}

// watchHub ends the node when the hub fails. If only the disk has failed it, the node goes on as with a stopped store.
func (d *Daemon) watchHub(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case err := <-d.hub.Fatal():
		if errors.Is(err, hub.ErrDisk) {
			d.store.Stop(err)
			return nil
		}
		if d.cluster.Clustered() && errors.Is(err, hub.ErrCommand) {
			return members.ProgramTooOld(err)
		}
		return fmt.Errorf("the hub can't go on: %w", err)
	}
}

// runSync syncs with the peers. A server first applies what Raft has already committed.
func (d *Daemon) runSync(ctx context.Context) error {
	if d.hub != nil {
		if err := d.cluster.AwaitReady(ctx); err != nil {
			if ctx.Err() != nil || d.hub.Standing().Stuck { // watchHub has the node opened again.
				return nil
			}
			return fmt.Errorf("wait for raft: %w", err)
		}
	}
	return d.replica.Run(ctx)
}
