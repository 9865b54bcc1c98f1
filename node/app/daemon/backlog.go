package daemon

import (
	"context"
	"sync"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/machine/audit/auditlog"
	"github.com/vungxa/vungxa/node/storage/store"
)

const maxBacklog = 20_000

// backlog keeps in memory the traces of what was done while the store took no writes. It outlasts a reopening, so each
// write is given the node that runs by then.
type backlog struct {
	backups sync.Map // see backups.Service.Unsaved

	mu     sync.Mutex // guards writes
	writes []func(*Daemon) error
}

func (d *Daemon) addToBacklog(write func(*Daemon) error) {
	d.backlog.mu.Lock()
	defer d.backlog.mu.Unlock()
	if !d.forRunning || len(d.backlog.writes) >= maxBacklog {
		d.opts.Log.Warn("the store takes nothing now, so an audit event or a notice is lost")
		return
	}
	d.backlog.writes = append(d.backlog.writes, write)
}

func (d *Daemon) writeBacklog() {
	b := d.backlog
	b.mu.Lock()
	defer b.mu.Unlock()
	for ; len(b.writes) > 0; b.writes = b.writes[1:] {
		if err := b.writes[0](d); store.IsReadOnly(err) {
			return
		} else if err != nil {
			d.opts.Log.Error("an audit event or a notice that has waited for the disk can't be written", "error", err)
		}
	}
}

func (d *Daemon) notifyLater(ctx context.Context, notice notices.Notice) {
	d.addToBacklog(func(at *Daemon) error { return at.noticeBoard().Post(context.WithoutCancel(ctx), notice) })
}

// auditEngine adds auditlog.Postponer to the audit log's engine.
type auditEngine struct {
	audit.Engine
	d *Daemon
}

// Postpone puts the present time into the event's text, because its record will have a later one.
func (e auditEngine) Postpone(event audit.Act) {
	event.Why = auditlog.Postponed + e.d.opts.Now().In(deadline.Vietnam).Format("15:04 02/01/2006")
	e.d.addToBacklog(func(at *Daemon) error { return at.acts().Note(context.Background(), event) })
}
