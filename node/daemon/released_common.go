package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/base/officestatus"
	"github.com/vungxa/vungxa/node/internal/machine/auditlog"
	"github.com/vungxa/vungxa/node/internal/machine/backups"
	"github.com/vungxa/vungxa/node/internal/machine/signin"
	"github.com/vungxa/vungxa/node/internal/peers/remotepage"
)

type (
	// SignInOrder is a request for an officer's sign-in link.
	SignInOrder = signin.Request
	// SignInLink signs an officer in once.
	SignInLink = signin.Link
	// MachineCode signs an officer in once, at another machine of the office.
	MachineCode = signin.MachineCode
	// Noted is an event of the audit log.
	Noted = auditlog.Event
	// Audited is the result of verifying the audit log.
	Audited = auditlog.Result
	// VisitOrder asks for another node's page.
	VisitOrder = remotepage.Request
)

// SignIn returns a one-time link that signs an officer in without a password. Only the machine's console may get it.
func (d *Daemon) SignIn(officer string) (SignInLink, error) {
	return d.signIn.NewLink(context.Background(), officer)
}

// Visit opens a tunnel to the web page of the node that to names, and returns the local address that serves it.
func (d *Daemon) Visit(ctx context.Context, to string) (api.Visited, error) {
	return d.remotePages.Visit(ctx, to)
}

// Offices returns the status of all offices that have joined the province.
func (d *Daemon) Offices() (officestatus.ProvinceOffices, error) { return d.watch.Offices() }

// Office returns the status and history of one commune's office, as the province sees it.
func (d *Daemon) Office(commune string) (officestatus.OfficeHistory, error) {
	return d.watch.Office(commune)
}

// Expect sets when a commune's office is expected to contact the province, on behalf of the officer by.
func (d *Daemon) Expect(by, commune string, e officestatus.Expected) error {
	return d.watch.Expect(by, commune, e)
}

// NoteJob records in the audit log that the command line is about to have this node do a job.
func (d *Daemon) NoteJob(ctx context.Context, job string) error {
	return d.auditor().RecordJob(ctx, job)
}

// RunJob calls run, and records it and any failure in the audit log as the command line's job with the request order.
func (d *Daemon) RunJob(ctx context.Context, job string, order any, run func() error) error {
	d.noteExportJob(ctx, job)
	return d.auditor().RunJob(ctx, job, order, run)
}

// Audit sends each event of the audit log, the oldest first, and verifies the logs.
func (d *Daemon) Audit(ctx context.Context, send func(Noted) error) (Audited, error) {
	return d.auditor().Check(ctx, d.Pack(), send)
}

// KeySlots lists the ways to open the encrypted store, such as passwords and the recovery sheet.
func (d *Daemon) KeySlots() ([]backups.KeySlot, error) { return d.backups().KeySlots() }

// Backups returns the latest backup and the possible destinations for the next.
func (d *Daemon) Backups() (backups.Backups, error) { return d.backups().Backups() }

// BackUp makes a backup that was requested on the web page.
func (d *Daemon) BackUp(ctx context.Context, o backups.BackupOrder) (backups.BackupMade, error) {
	return d.backups().BackUp(ctx, o)
}
