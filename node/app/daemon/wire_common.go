package daemon

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/remotepage"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
	"github.com/vungxa/vungxa/node/machine/audit/auditlog"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/discovery"
	"github.com/vungxa/vungxa/node/peers/stucklogs"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
	"github.com/vungxa/vungxa/sync/replica"
)

// This file wires the parts that every kind of node has.

// peerStates returns the sync state of each peer. Parts use it because they are constructed before the replica exists.
func (d *Daemon) peerStates() []replica.State { return d.replica.Peers() }

func (d *Daemon) newMaintenance() *maintenance.Service {
	var serverScopes []crdt.Scope
	if d.self.Claims.Role == identity.RoleHub {
		serverScopes = d.self.Config.Scopes
	}
	return maintenance.New(maintenance.Config{
		Env: d.env(), Dir: d.dir, Store: d.store, Attachments: d.attachments, ServerScopes: serverScopes,
		ReturnMemory: d.limitsMemory(), Writable: d.writeLater,
	})
}

// openHealth reads the stored heartbeats of this machine and of others.
func (d *Daemon) openHealth() (err error) {
	d.health, err = heartbeat.Open(heartbeat.KeeperConfig{
		Own: d.self.Claims.Device, Store: d.store, Sign: d.sign, Claims: d.self.Directory.ByDevice,
		Boot: heartbeat.BootID(), Now: d.opts.Now, Clock: d.opts.clock, Log: d.opts.Log,
		Revoked: func(c identity.Claims) bool { return d.checkpoints != nil && d.checkpoints.RevokedAtMS(c) != 0 },
		Relay:   func() { d.replica.Speak() }, Remeasure: func() { d.heartbeats.SendNow() },
	})
	if err != nil {
		return err
	}
	d.onClose(d.health.Flush)
	var ready func(context.Context) (bool, trouble.Items, error)
	if d.kind() == route.Office && !d.isUplink {
		ready = func(ctx context.Context) (bool, trouble.Items, error) { return d.protector.Ready(ctx) }
	}
	d.heartbeats = heartbeat.New(heartbeat.Config{
		Env: d.env(), Device: d.self.Claims.Device, Version: d.opts.Program, Dir: d.dir, Store: d.store,
		Keeper: d.health, LastBackup: d.backups().LastTime, Peers: d.peerStates,
		Announce:     func() { d.replica.Speak() },
		LostFiles:    func() (int, error) { return d.lostFiles().Count() },
		BacksUpDaily: func() (bool, error) { return d.dailyBackups().IsSetUp() },
		FilesWait:    func() bool { return d.routing.meter.IsLow() },
		MainLocked:   func() bool { return d.routing.caller.ReportsLocked() },
		Protected:    d.self.Config.Protected,
		Troubles:     d.troubles,
		Ready:        ready,
		Boot:         heartbeat.BootID(),
		Uptime:       d.opts.Uptime,
	})
	d.attendance = d.newAttendance()
	d.watch = d.newWatch()
	return nil
}

func (d *Daemon) serverHeartbeatsPart() part.Part {
	return d.heartbeats.ServerPart(func() (connected []crdt.Device) {
		for device, isConnected := range d.cluster.Connected() {
			if isConnected {
				connected = append(connected, device)
			}
		}
		return connected
	})
}

func (d *Daemon) newSignIn() *signin.Service {
	d.signIn = signin.New(signin.Config{
		Env: d.env(), Self: d.self, Previous: d.previousAuth, OrLater: d.orLater, Stored: d.accountsChanged,
		PageURL: d.linkURL, IsMember: d.cluster.InGroup, Notices: d.noticeBoard(), ConsoleUser: d.opts.Importer,
		IsMarked: func(device crdt.Device) bool { return d.vault.IsMarked(device) },
		Shares:   func() bool { return d.officeSheet != nil && d.officeSheet.Shares() },
		Revoked:  func() error { return d.revocation.Err() },
		Outdated: func() []string { return d.olderMachines(1) }, // They lack the role for figures.
	})
	return d.signIn
}

// olderMachines returns the names of an office's other machines whose heartbeats report less than a generation. A
// server returns none.
func (d *Daemon) olderMachines(generation uint64) (names []string) {
	if d.self.Config.Commune == nil || d.health == nil {
		return nil
	}
	beats := d.health.Machines()
	for _, c := range d.self.Directory.All() {
		last := beats[c.Device].Last
		isOther := c.Device != d.self.Claims.Device && c.Role != identity.RoleHub && !d.isLost(c)
		if isOther && last.Number > 0 && last.Generation < generation {
			names = append(names, c.Name)
		}
	}
	return names
}

// digitPart lets an office's machine number dossiers as soon as it is given a digit, or may renew its own.
func (d *Daemon) digitPart() part.Part {
	digit := d.digit()
	return part.Part{Name: "numbering", Loops: []loop.Loop{{
		Name: "numbers.follow", Every: time.Hour, Changed: []func() <-chan struct{}{d.engine.Changed},
		Backoff: loop.Backoff{Max: 5 * time.Second},
		Run:     func(ctx context.Context) error { return errors.Join(d.takeDigit(), digit.Renew(ctx)) },
	}}}
}

func (d *Daemon) newRemotePages() *remotepage.Service {
	d.remotePages = remotepage.New(remotepage.Config{
		Device: d.self.Claims.Device, Certificate: d.self.Certificate, Directory: d.self.Directory,
		Host: func() *link.Host { return d.host }, Peers: d.peerStates, DeviceName: d.DeviceName,
		API: d.apiConfig, Shutdown: d.shutDownServer, Summon: d.summon, Log: d.opts.Log,
	})
	return d.remotePages
}

func (d *Daemon) discoveryPart() part.Part {
	return discovery.Part(discovery.Config{
		Key: d.self.Claims.PeerKey, Off: d.self.Config.MDNSOff, Known: d.neighbours,
		Address: func() string { return d.host.Addr() },
		Found: func(key ed25519.PublicKey, address string) error {
			defer d.routing.caller.Found(key, address)
			return d.replica.Nearby(key, address)
		},
		Rand: d.opts.Rand, Log: d.opts.Log,

		Succession: discovery.Succession{
			Self: d.self, Trust: d.cluster.Trust, Rand: d.opts.Rand,
			OfficeCertificate: func() ([]byte, error) { return d.provinceJoiner().OfficeCertificate() },
		},
		OpenPort: d.inviter().OpenPort, Changed: d.engine.Changed,
	})
}

func (d *Daemon) stuckLogsPart() part.Part {
	return stucklogs.Part(stucklogs.Config{
		Env: d.env(), Device: d.self.Claims.Device, Scopes: d.self.Config.Scopes, Directory: d.self.Directory,
		Peers: d.peerStates, PeersChanged: d.Changed,
	})
}

func (d *Daemon) backups() backups.Service {
	return backups.Service{Node: d.careNode(), Version: d.opts.Program, Drives: usbdrive.Disks, CaughtUp: func() {
		if d.heartbeats != nil { // A command on a stopped node sends none.
			d.heartbeats.SendNow()
		}
	}, FoundDamage: d.recoverFiles, Unsaved: &d.backlog.backups}
}

// acts returns the audit log.
func (d *Daemon) acts() *audit.Log {
	return &audit.Log{Engine: auditEngine{d.engine, d}, Where: d.self.Claims.Name + ", " + d.self.Claims.Issuer}
}

// atConsole returns the name under which the command line's user appears in the audit log.
func (d *Daemon) atConsole() string {
	return cmp.Or(d.operator.Name, "console:"+strings.TrimPrefix(d.opts.Importer, "import:"))
}

func (d *Daemon) auditor() auditlog.Recorder {
	r := auditlog.Recorder{Store: d.store, Engine: d.engine, User: d.atConsole(), Now: d.opts.Now, Log: d.opts.Log}
	if d.engine != nil {
		r.Events = d.acts()
	}
	return r
}

func (d *Daemon) auditPart() part.Part {
	check := func(ctx context.Context, _ struct{}, send func(any) error) (auditlog.Result, error) {
		return d.Audit(ctx, func(event auditlog.Event) error { return send(event) })
	}
	return part.Part{
		Name: "audit log",
		Open: func() error { return d.orLater(func() error { return d.auditor().CatchUp(d.dir) }) },
		Jobs: []part.Job{part.NewStreamingJob("audit", check)},
	}
}

// keyCommandsPart records the commands that have handled a server's key, which don't open its store.
func (d *Daemon) keyCommandsPart() part.Part {
	return part.Part{Name: "key commands", Loops: []loop.Loop{auditlog.CollectLoop(d.dir, d.acts())}}
}

// dataPart returns the part with the jobs that hand records and figures to the command line.
func (d *Daemon) dataPart() part.Part {
	return part.Part{Name: "data", Jobs: []part.Job{
		part.NewStreamingJob("export", d.ExportList),
		part.NewStreamingJob("code-lists", d.codeLists),
		part.NewJob(RegistersJob, d.registerOverlays),
		part.NewStreamingJob("import-words", d.ImportWords),
		part.NewStreamingJob("dump", d.Dump),
		part.NewStreamingJob("kpi", d.Figures),
	}}
}
