// Package doctor says how a node is, and what to do about it.
//
// One model, the [Diagnosis], serves the commands status and doctor, their JSON and the page "This machine". It has
// facts, and a list of checks, each with a finding and advice. [Service.Status] only looks at what the node knows.
// [Service.Doctor] also tries the network, but contacts nothing except the node's own peers and proxies.
//
// Each warning or failure of the status is a trouble, which package trouble declares. This package finds it, and words
// its particulars.
//
// How much can be said depends on how far the node is open. Its public files are always readable. [Stored] needs the
// store's key, and [Live] a running node. What can't be known is left out, and never reported as healthy.
//
// The package also writes the log's lines about connections, since it has the words for their states.
package doctor

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// The jobs of the command line.
const (
	StatusJob = "status"
	DoctorJob = "doctor"
)

// Config is what a Service looks at.
type Config struct {
	Dir      string
	Self     *datadir.Self
	Province func() string // that the node serves or has joined, or ""
	Version  string
	Room     func() (store.Room, error)
	// Networks returns the node's own network, and at a province also that of its uplink to the centre.
	Networks func() []Network
	// Firewall returns a state of package firewall. It may be nil.
	Firewall func() string
	// Resolve looks a name up in DNS. Only a server needs it.
	Resolve func(ctx context.Context, host string) ([]string, error)
	// DialWeb tries a server's own https:// address. It may be nil.
	DialWeb func(ctx context.Context, address string) error
	// Rights returns those of an officer's roles. Only the routes need it.
	Rights func(roles []string) []schema.Right

	// State is Running, Locked or Stopped.
	State string
	// LockedPage is the address of the page on which a locked node is unlocked.
	LockedPage string
	// Stored is nil if the store isn't open, and Unopened may then say why.
	Stored   *Stored
	Unopened error
	// Live is nil unless this process runs the node.
	Live *Live

	// Clock returns how far the node trusts its time. It may be nil.
	Clock func() clock.Status
	// IsBoxImage is set on the box's image, whose node sets the system's clock.
	IsBoxImage bool
	// Zone is the operating system's time zone, or nil if nobody reads this machine's clock.
	Zone *time.Location
	Now  func() time.Time
	Log  *slog.Logger
}

// Network is how a node reaches its peers.
type Network struct {
	Peers func() []PeerStatus
	// Ways lists the addresses that the node calls, and Probe tries one.
	Ways  func() ([]connections.Way, error)
	Probe func(context.Context, connections.Way) (connections.Findings, error)
	// Clocks returns how far this machine's clock is ahead of each connected peer's. It is nil on a stopped node.
	Clocks func(context.Context) map[crdt.Device]time.Duration
	Name   func(crdt.Device) string
}

// Stored is what an open store knows.
type Stored struct {
	RevokedAtMS func() int64 // of this machine; zero if it isn't revoked
	Unsent      func() (count int, oldestMS *int64, err error)
	Conflicts   func() (int, error)
	Damage      func() recovery.Damage
	Joining     func() (provincejoin.JoiningState, error)
	LastBackup  func() (time.Time, bool)
	Daily       func() (backups.DailyBackups, error)
	Machines    func() ([]MachineFacts, error)
	Rollback    func(context.Context) (rollback.RollbackReport, error)
	Files       *Files // may be nil
	// RecoversOften reports whether the store has had to recover repeatedly of late. It may be nil.
	RecoversOften func() (bool, error)
	// Unheard returns the names of the office's machines that haven't been heard for longer than usual. It may be nil.
	Unheard func() ([]string, error)
	// OfficeName returns the name that the province has given the commune since the office was founded, or "".
	OfficeName func() string
	// PublicAddresses returns those that a server has announced. It is nil in an office.
	PublicAddresses func() ([]string, error)
}

// Live is what only a running node knows.
type Live struct {
	Page  func() string
	Loops func() []loop.Status
	// Members is nil except on a server of a province or the centre.
	Members func(context.Context) (members.ProvinceMembers, error)
	// Communes says how far each has come in joining. It is nil in an office.
	Communes func() (province.ProvinceCommunes, error)
	// Journal returns the state of the journal of decisions in the backups. It is nil except on a server.
	Journal func() backups.JournalState
	// ColleaguesBackup returns the newest backup of another machine with the same records, or the zero time.
	ColleaguesBackup func() time.Time
	// Update returns what this machine reports of the newest version that it was offered.
	Update func() (updates.Standing, error)
	// FilesWait reports whether attachments and updates wait for a data allowance. It may be nil.
	FilesWait func() bool
	// Others returns the troubles that other parts have found. It may be nil.
	Others func() ([]trouble.Code, error)
	// Outages returns what is wrong with the database and the object store. It may be nil.
	Outages func() ([]trouble.Outage, error)
	// ReadSelf and ReadKeyFile read again what the node has read at its start. They may be nil.
	ReadSelf    func() (*datadir.Self, error)
	ReadKeyFile func() (keyring.Protection, error)
	// Identity spares most calls of ReadSelf. It may be nil.
	Identity *IdentityCache
	// OtherMembers lists the rest of the cluster without calling it. It is nil in an office.
	OtherMembers func() []identity.Claims
	// IsBackedUp reports whether a member of the cluster has a recent daily backup.
	IsBackedUp func(crdt.Device) (bool, error)
}

// Service diagnoses one node.
type Service struct {
	cfg     Config
	probing sync.Mutex // held by Doctor, so that impatient clicks don't multiply connections
}

// New returns a Service.
func New(cfg Config) *Service { return &Service{cfg: cfg} }

// Part returns what diagnostics add to a running node.
func (s *Service) Part() part.Part {
	job := func(name string, run func(context.Context) Diagnosis) part.Job {
		return part.NewJob(name, func(ctx context.Context, _ struct{}) (Diagnosis, error) { return run(ctx), nil })
	}
	return part.Part{
		Name: "diagnostics",
		Jobs: []part.Job{job(StatusJob, s.Status), job(DoctorJob, s.Doctor), part.NewJob(MachinesJob, s.Machines)},
	}
}

// Routes returns the feature's routes. Any officer may use them, because it is she who has to tell an administrator on
// the telephone what is wrong. Only a province's viewers of figures may not.
func (s *Service) Routes() []route.Route {
	serve := func(
		run func(context.Context) Diagnosis,
	) func(context.Context, route.Caller, *struct{}) (Diagnosis, error) {
		return func(ctx context.Context, caller route.Caller, _ *struct{}) (Diagnosis, error) {
			rights := s.cfg.Rights(caller.Officer.Roles)
			manages := slices.Contains(rights, schema.Manage)
			if s.cfg.Self.Config.Province != nil && !manages && !slices.Contains(rights, schema.Read) {
				return Diagnosis{}, node.Errorf(node.Forbidden, "Vai trò của bạn chỉ xem được số liệu.",
					"your role may see only figures")
			}
			diagnosis := run(ctx)
			if !manages {
				for i := range diagnosis.Checks {
					diagnosis.Checks[i].Detail = ""
				}
			}
			return diagnosis, nil
		}
	}
	return route.Group(route.TagMachine, route.Everywhere,
		route.New(route.Get("/node/status", route.Anyone, "node-status",
			"Who this node is, whom it reaches, and the checks that need no network."), serve(s.Status)),
		route.New(route.Post("/node/doctor", route.Anyone, "node-doctor",
			"The status, after trying each address of the node's peers and comparing clocks with them."),
			serve(s.Doctor)),
	)
}

// Status returns the facts, and the checks that need no network.
func (s *Service) Status(ctx context.Context) Diagnosis {
	d := s.facts()
	d.Checks = s.localChecks(ctx, &d)
	s.adviseBox(&d)
	d.Troubles = s.troublesOf(&d)
	return d
}

// Doctor returns the status with all checks. It takes up to 20 seconds if an address doesn't answer.
func (s *Service) Doctor(ctx context.Context) Diagnosis {
	s.probing.Lock()
	defer s.probing.Unlock()
	if live := s.cfg.Live; live != nil && live.Identity != nil {
		live.Identity.whole.Store(nil)
	}
	seen := s.survey(ctx)
	unsearched := s.searchFiles(ctx)
	d := s.facts() // after the survey, during which a connection may have come back
	d.Checks = s.localChecks(ctx, &d)
	d.add(unsearched...)
	d.add(s.checkWays(&d, seen)...)
	d.add(s.checkOwnNames(ctx)...)
	d.add(s.checkListening()...)
	d.add(s.checkClock(&d, seen)...)
	d.add(s.checkZone()...)
	s.adviseBox(&d)
	d.Troubles = s.troublesOf(&d)
	return d
}
