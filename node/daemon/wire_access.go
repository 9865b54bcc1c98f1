package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/access"
	"github.com/vungxa/vungxa/node/internal/accesslog"
)

// accessLog returns the access log. A running node makes it with its parts, and a command when it first needs it.
func (d *Daemon) accessLog() *accesslog.Log {
	if d.access == nil {
		d.access = accesslog.New(accesslog.Config{
			Store: d.store, Engine: d.engine, Self: d.self, Pack: d.Pack, Now: d.opts.Now,
		})
	}
	return d.access
}

// noteExportJob adds a command that hands out records to the access log.
func (d *Daemon) noteExportJob(job, user string) error {
	if job != "export" && job != "dump" {
		return nil
	}
	d.accessLog().Note(access.Event{Kind: access.Export, Officer: user, Operation: "vungxa " + job})
	return d.accessLog().Flush()
}

// AuditAccess sends the lines of the access log's last days, or all lines if days is 0, and checks the whole log.
func (d *Daemon) AuditAccess(ctx context.Context, days int, send func(any) error) (accesslog.Result, error) {
	return d.accessLog().Print(ctx, accesslog.Request{Days: days}, send)
}
