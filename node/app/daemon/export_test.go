//go:build integration

package daemon

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"net/http"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/app/remotepage"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/server/objectstore"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/server/requests"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// Misseal has what f seals sealed as by another device, as failing memory would. The node
// doesn't run yet.
func (d *Daemon) Misseal(f func()) {
	right := d.self.Keys.Seal
	d.self.Keys.Seal = ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	defer func() { d.self.Keys.Seal = right }()
	f()
}

// OnRotationStep sets what is told of every step of a change of the data key.
func OnRotationStep(f func(string)) { rotationStep = f }

// BackupFolder is where the page proposes to back up on a stick.
func (d *Daemon) BackupFolder(stick string) string { return d.backups().FolderOn(stick) }

// DeviceKeys are the node's keys in the clear.
func (d *Daemon) DeviceKeys() datadir.Keys { return d.self.Keys }

// Collect is what is done behind each reading of the store.
func (d *Daemon) Collect(ctx context.Context) error {
	return d.newMaintenance().CollectAttachments(ctx)
}

// Scans is a server's object store.
func (d *Daemon) Scans() *objectstore.Service { return d.scans }

// StoreOf is the node's store.
func (d *Daemon) StoreOf() *store.Store { return d.store }

// Asked is how this machine replies to its province.
func (d *Daemon) Asked() *requests.Office { return d.asks.Asks }

// RuleBook has the province's rules.
func (d *Daemon) RuleBook() *rules.Book { return d.rules }

// ReplicaConfig is what the node's lines are made with.
func (d *Daemon) ReplicaConfig(peers []replica.Peer, carrier replica.Carrier) replica.Config {
	if d.health == nil {
		if err := d.openHealth(); err != nil {
			panic(err) // the store of a test is whole
		}
	}
	return d.replicaConfig(peers, carrier)
}

// Peer is the node as another one's peer.
func (d *Daemon) Peer(address string) replica.Peer {
	return replica.Peer{Device: d.self.Claims.Device, PeerKey: d.self.Claims.PeerKey, Address: address}
}

// TakeIn takes segments in, as they come from a peer: on a hub through raft.
func (d *Daemon) TakeIn(ctx context.Context, segments []*wire.Segment) error {
	return d.commit(ctx, segments)
}

// WithRoom is what a node does four times a second, while there is room.
func (d *Daemon) WithRoom() error {
	if err := d.store.Tend(); err != nil {
		return err
	}
	d.engine.Resume()
	d.writeLater()
	return nil
}

// Ready waits until the hub leads.
func (d *Daemon) Ready(ctx context.Context) error { return d.hub.Ready(ctx) }

// ThinAddr is where the node's thin link listens.
func (d *Daemon) ThinAddr() string { return d.thin.Addr() }

// ClaimsOf are the node's own.
func (d *Daemon) ClaimsOf() identity.Claims { return d.self.Claims }

// Neighbours is of how many machines the node takes sign-in codes.
func (d *Daemon) Neighbours() int {
	return len(signin.New(signin.Config{
		Env: part.Env{Unfiltered: d.engine}, Self: d.self, IsMarked: d.vault.IsMarked,
	}).Pairs())
}

// Letter is what stands on a commune's letter of invitation.
func (d *Daemon) Letter(commune string) string {
	all, _ := d.desk.List()
	for _, s := range all {
		if s.Code == commune {
			return s.Newest.Typed(d.desk.JoinAddress())
		}
	}
	return ""
}

// Decide has a province sign what it holds of a scope.
func (d *Daemon) Decide(scope crdt.Scope) error { return d.signer.Sign(context.Background(), scope) }

// Checkpoints are those that follow one, as they travel.
func (d *Daemon) Checkpoints(scope crdt.Scope, after crdt.Hash) ([]byte, error) {
	c, err := d.checkpoints.Chain(scope, reconcile.Named{Hash: reconcile.Hash(after[:16])}, identity.MaxChain)
	if err != nil || c == nil {
		return nil, err
	}
	return c.Encode()
}

// AskProvince is what an office that waits for its province does every few minutes.
func (d *Daemon) AskProvince(ctx context.Context) error { return d.provinceJoiner().Retry(ctx) }

// Redial calls every disconnected peer now, without waiting for the backoff to end.
func (d *Daemon) Redial() { d.replica.Kick() }

// Decided says what a hub still lacks of checkpoints that its present group has signed.
func (d *Daemon) Decided() error {
	for _, scope := range d.self.Config.Scopes {
		if d.engine.Authority(scope) == nil || d.signer.SignedByFormerGroup(scope) {
			return fmt.Errorf("no checkpoint of %s yet", scope)
		}
	}
	return nil
}

// DataDir returns the node's data directory.
func (d *Daemon) DataDir() string { return d.dir }

// Page returns the handler of the node's routes, which works without Run.
func (d *Daemon) Page() http.Handler { return d.page }

// Loops returns the background work that Run would do.
func (d *Daemon) Loops() []loop.Loop { return d.loops() }

// DoDailyWork does at once what a running node's timers do in the course of a day: its backup, and a heartbeat.
func (d *Daemon) DoDailyWork(ctx context.Context) error {
	defer d.heartbeats.SendNow()
	if d.hub != nil {
		d.health.Touch(d.self.Claims.Device)
	}
	return d.dailyBackups().RunDue(ctx)
}

// MeasureNow has the machine make its heartbeat without waiting for the hour.
func (d *Daemon) MeasureNow() { d.heartbeats.SendNow() }

// UplinkNode returns the node by which a province has joined the centre.
func (d *Daemon) UplinkNode() *Daemon { return d.routing.uplink.Load() }

// Reload reopens the node as its own parts do.
func (d *Daemon) Reload(ctx context.Context, change func(dir string) error) error {
	return d.reload(ctx, change)
}

// WithPositionalIDs returns options with which new records get the ids of releases up to 1.0.0, if positional is set.
func (o Options) WithPositionalIDs(positional bool) Options {
	o.positionalIDs = positional
	return o
}

// DaysOff returns the days off by which machines are judged.
func (d *Daemon) DaysOff() (map[string]bool, error) {
	days, err := d.daysOff()
	return days.Of(""), err
}

// Visit opens a tunnel to the web page of the node that to names, and returns the local address that serves it.
func (d *Daemon) Visit(ctx context.Context, to string) (remotepage.Visited, error) {
	return d.remotePages.Visit(ctx, to)
}

// Office returns the status and history of one commune's office, as the province sees it.
func (d *Daemon) Office(commune string) (officestatus.OfficeHistory, error) {
	return d.watch.Office(commune)
}

// NoteJob records in the audit log that the command line is about to have this node do a job.
func (d *Daemon) NoteJob(ctx context.Context, job string) error {
	return d.auditor().RecordJob(ctx, job)
}

// Backups returns the latest backup and the possible destinations for the next.
func (d *Daemon) Backups() (backups.Backups, error) { return d.backups().Backups() }

// BackUp makes a backup that was requested on the web page.
func (d *Daemon) BackUp(ctx context.Context, o backups.BackupOrder) (backups.BackupMade, error) {
	return d.backups().BackUp(ctx, o)
}

// Joining returns the office's progress in joining its province.
func (d *Daemon) Joining() (provincejoin.JoiningState, error) { return d.provinceJoiner().Joining() }

// Join asks the province to admit this office, with the code from its invitation letter.
func (d *Daemon) Join(ctx context.Context, typed string) (provincejoin.JoiningState, error) {
	return d.provinceJoiner().Join(ctx, typed)
}

// Revoke revokes an office's machine for good. by is who asks for it.
func (d *Daemon) Revoke(ctx context.Context, by string, o province.RevokeOrder) (province.Revoked, error) {
	return d.revoker().Revoke(ctx, by, o)
}

// Machines lists the offices' machines, and says which are revoked.
func (d *Daemon) Machines() ([]province.ProvinceMachine, error) { return d.revoker().Machines() }

// Sticks returns the USB drives that are plugged in, and the devices that they can be written for.
func (d *Daemon) Sticks() (usbdrive.StickPlaces, error) { return d.usb.Sticks() }

// SwapStick imports what a USB drive has for this node, and exports what the recipients lack.
func (d *Daemon) SwapStick(ctx context.Context, o usbdrive.StickOrder) (usbdrive.StickSwapped, error) {
	return d.usb.SwapStick(ctx, o)
}

// Admin returns the service that adds and removes a province's members.
func (d *Daemon) Admin() *members.Admin { return d.admin }

// WriteKey seals a key into a file of the data directory.
func (d *Daemon) WriteKey(file string, key any) error {
	sealed, err := datadir.SealKey(d.ring.Keys(), file, key)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(d.dir, file), sealed, 0o600)
}
