package daemon

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/audit/accesslog"
)

// accessLog returns the access log. A running node makes it with its parts, and a command when it first needs it.
func (d *Daemon) accessLog() *accesslog.Log {
	if d.access == nil {
		d.access = accesslog.New(accesslog.Config{Env: d.env(), Store: d.store, Self: d.self})
	}
	return d.access
}

// noteExportJob adds a command that hands out records to the access log.
func (d *Daemon) noteExportJob(ctx context.Context, job string) {
	if !slices.Contains([]string{"export", "dump", "rescue", "backup", "backup-daily"}, job) {
		return
	}
	operator := cmp.Or(cmdguard.OperatorOf(ctx), d.operator)
	d.accessLog().Note(access.Event{
		Kind: access.Export, Officer: cmp.Or(operator.ID, d.atConsole()), Name: operator.Name, Operation: "vungxa " + job,
	})
	if err := d.accessLog().Flush(); err != nil { // The command may be the rescue of a damaged store.
		d.opts.Log.Warn("the access log lacks a command", "job", job, "error", err)
	}
}

// AuditAccess calls send with each access log line of the last days, or of all if days is 0, and verifies the log.
func (d *Daemon) AuditAccess(ctx context.Context, days int, send func(any) error) (accesslog.Result, error) {
	return d.accessLog().Print(ctx, accesslog.Request{Days: days}, send)
}
