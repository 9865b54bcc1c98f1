package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens/tokensapi"
	"github.com/vungxa/vungxa/node/machine/audit/auditlog"
	"github.com/vungxa/vungxa/node/machine/postgres"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/server/centre"
	"github.com/vungxa/vungxa/node/server/centre/uplink"
	"github.com/vungxa/vungxa/node/server/province"
)

// This file has what commands and demos ask of a node that they have opened themselves.

// SignIn returns a one-time link that signs an officer in without a password. Only the machine's console may get it.
func (d *Daemon) SignIn(officer string) (signin.Link, error) {
	return d.signIn.NewLink(context.Background(), officer)
}

// RunJob calls run, and records it and any failure in the audit log as the command line's job with the request order.
func (d *Daemon) RunJob(ctx context.Context, job string, order any, run func() error) error {
	d.noteExportJob(ctx, job)
	return d.auditor().RunJob(ctx, job, order, run)
}

// Audit sends each event of the audit log, the oldest first, and verifies the logs.
func (d *Daemon) Audit(ctx context.Context, send func(auditlog.Event) error) (auditlog.Result, error) {
	return d.auditor().Check(ctx, d.Pack(), send)
}

// JoinBy does the work of `vungxa join`. An office joins its province, and a province joins the centre.
func (d *Daemon) JoinBy(ctx context.Context, o provincejoin.Request) (provincejoin.JoiningState, error) {
	if d.uplink != nil {
		return d.uplink.Do(ctx, o)
	}
	return d.provinceJoiner().Do(ctx, o)
}

// Arriving returns how many of its office's entries a new machine has received, or nil if it has all.
func (d *Daemon) Arriving() *officejoin.Arriving { return d.enrolment.firstSync.Progress() }

// Province returns the service that invites offices. It returns node.NotFound unless the node is a province's server.
func (d *Daemon) Province() (*province.Desk, error) {
	if d.desk == nil {
		return nil, province.ErrNoProvince
	}
	return d.desk, nil
}

// Tokens creates, revokes or lists API tokens for `vungxa token`.
func (d *Daemon) Tokens(ctx context.Context, o tokensapi.TokenRequest, _ func(any) error) (tokensapi.TokenList, error) {
	return d.newTokens().ManageTokens(cmdguard.WithOperator(ctx, d.operator), o)
}

// DatabaseRows returns the next page of changed records, as rows for the export to PostgreSQL.
func (d *Daemon) DatabaseRows(ctx context.Context, o postgres.Order, _ func(any) error) (postgres.Page, error) {
	return d.newPostgres().DatabaseRows(ctx, o)
}

// ForCentre lists what a province sends to the centre, and the records that wait for approval.
func (d *Daemon) ForCentre() (centre.List, error) { return d.uplink.ForCentre() }

// SendFromConsole sends approved records to the centre for the command line.
func (d *Daemon) SendFromConsole(ctx context.Context, o uplink.SendOrder, _ func(any) error) (uplink.SentUp, error) {
	return d.uplink.SendToCentre(ctx, d.atConsole(), o)
}

// InspectStick lists what lies on a USB drive, and changes nothing.
func (d *Daemon) InspectStick(ctx context.Context, path string) (usbdrive.StickContents, error) {
	return d.usb.InspectStick(ctx, path)
}

// ExportStick writes to a USB drive what the recipients lack, for `vungxa bundle export`.
func (d *Daemon) ExportStick(ctx context.Context, o usbdrive.Request) (usbdrive.StickSwapped, error) {
	return d.usb.Export(ctx, o)
}

// ImportStick imports what a USB drive has for this node, for `vungxa bundle import`.
func (d *Daemon) ImportStick(ctx context.Context, o usbdrive.Request) (usbdrive.StickSwapped, error) {
	return d.usb.Import(ctx, o)
}
