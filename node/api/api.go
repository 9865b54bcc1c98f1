// Package api serves version 0 of the HTTP API to the page, the command line and other programs. It makes no decisions
// about records: it parses requests, calls the engine and writes responses.
//
// Callers authenticate in one of these ways:
//
//   - The page has a session, which needs both a cookie and the header X-Vungxa-Session (package auth explains why).
//     The cookie's name contains the port and the session's tag, so that two nodes on one machine, or two tabs of one
//     browser, don't share a session.
//   - The command line sends a bearer secret, which the daemon writes to a file that only its user can read. Browsers
//     can't use this secret.
//   - Other programs send an API token, which allows only some operations (tokens.go).
//   - Before an office exists, the setup link that the program prints gives access to setup only (setup.go).
//
// Every request is checked in guard.go. Its Host must be one that this node listens on, which prevents DNS rebinding.
// Cross-site requests are refused. Body sizes, header sizes and durations are limited, and a panic becomes an error
// response without details. There is no CORS, so a page from another origin can't read a response.
//
// Errors are returned as problem details (RFC 9457), with a code from package node and a message in the requested
// language, Vietnamese by default. The log contains route templates and error codes, but never a path, a value or a
// name.
//
// Routes are declared with package route, here as in the features. This package has those of sessions, records and the
// node itself. [New] also serves the older features' routes from a [Config] (administration.go and dailywork.go).
//
// The OpenAPI document ([Spec]) is generated from the same registrations that serve requests, and the page's types are
// generated from that document.
package api

import (
	"context"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/alarms"
	"github.com/vungxa/vungxa/node/asks"
	"github.com/vungxa/vungxa/node/attach"
	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/access"
	"github.com/vungxa/vungxa/node/internal/base/clock"
	"github.com/vungxa/vungxa/node/internal/base/idempotency"
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/internal/feature/findings"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/feature/visible"
	"github.com/vungxa/vungxa/node/internal/joining/officejoin"
	"github.com/vungxa/vungxa/node/internal/joining/provincejoin"
	"github.com/vungxa/vungxa/node/internal/joining/setup"
	"github.com/vungxa/vungxa/node/internal/machine/attendance"
	"github.com/vungxa/vungxa/node/internal/machine/backups"
	"github.com/vungxa/vungxa/node/internal/machine/usbdrive"
	"github.com/vungxa/vungxa/node/internal/office/redating"
	"github.com/vungxa/vungxa/node/internal/office/workspace"
	"github.com/vungxa/vungxa/node/internal/peers/firewallports"
	"github.com/vungxa/vungxa/node/internal/people/duplicates"
	"github.com/vungxa/vungxa/node/internal/server/members"
	"github.com/vungxa/vungxa/node/internal/server/province"
	"github.com/vungxa/vungxa/node/internal/server/uplink"
	"github.com/vungxa/vungxa/node/internal/server/watch"
	"github.com/vungxa/vungxa/node/officers"
	"github.com/vungxa/vungxa/node/overview"
	"github.com/vungxa/vungxa/node/reception"
	"github.com/vungxa/vungxa/node/roadmap"
	"github.com/vungxa/vungxa/node/rules"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/submit"
	"github.com/vungxa/vungxa/node/tokens"
	"github.com/vungxa/vungxa/node/updates"
)

// Node is what this package needs of the node besides its records.
type Node interface {
	// Info returns the current state of the node and its peers.
	Info() Info
	// DeviceName returns a device's display name, or "" if the device is unknown.
	DeviceName(crdt.Device) string
	// Certified returns the devices with a certificate here, including this one, in any stable order.
	Certified() []Certified
	// AtProvince reports whether the province is known to hold an attachment.
	AtProvince(attach.Hash) (bool, error)
	// Changed returns a channel that is closed when Info may have changed.
	Changed() <-chan struct{}
}

// Lines lets the page disconnect and reconnect the demo's simulated connections.
type Lines interface {
	// Cut disconnects or reconnects a device. It returns node.NotFound if there is no connection to it.
	Cut(device string, cut bool) error
}

// Control configures the endpoint through which the command line reaches a running node.
type Control struct {
	Secret  string // the bearer token; if it is empty, the endpoint is closed
	Officer string // the author of imported entries: "import:" and a user name
	Jobs    map[string]route.Job
	// Authorize checks the grant that a command has sent for a job or for "import". It returns the job's context, and
	// who runs the command if that is known. If it is nil, the Secret is enough.
	Authorize func(ctx context.Context, job, grant string) (_ context.Context, name string, err error)
}

// Config configures the handler. Only Lines, Control, Done and KeepAlive may be left out.
//
// It gains no more fields. A new feature declares a part (see docs/architecture.md), whose routes arrive in Routes.
type Config struct {
	Hosts   []string     // all listening addresses, as host:port in a Host header
	Proxy   string       // the public name of a local HTTPS reverse proxy; "" if there is none
	Scopes  []crdt.Scope // the scopes in which a slip's look-up code is searched for
	Cookies string       // distinguishes cookie names from those of other pages on the host; "" uses the port
	UI      fs.FS        // the built page; if it is empty, a notice says so
	Engine  Engine
	Files   Files
	Pack    func() *schema.Pack // with the items that the office has imported
	Auth    *auth.Auth
	Office  *officers.Office
	Numbers *reception.Numbers
	Merges  *duplicates.Index // nil on a server
	Tokens  *tokens.Book
	Node    Node
	Lines   Lines           // nil except in the demo
	Sticks  usbdrive.Drives // nil if USB drives aren't supported
	Care    backups.Maker
	// BeforeBackup is told which officer asks for a backup, and an error refuses it. It may be nil.
	BeforeBackup func(ctx context.Context, officer string) error
	Joining      provincejoin.Joining
	Upwards      uplink.Upwards // nil except on a province's hub
	// Province is nil except on a province's hub.
	Province province.Invitations
	Members  members.MemberReporter // likewise
	Cutting  province.Revocations   // likewise
	Offices  watch.Offices          // likewise
	Communes downlink.Communes      // likewise
	Acts     *acts.Log              // the audit log; nil disables it
	Releases *updates.Province      // nil except at a province
	Updating *updates.Machine       // nil if no province sends updates

	// A province has Asking and an office has Asked; the other one is nil. Both have Rules.
	Asking *asks.Province
	Asked  *asks.Office
	Rules  *rules.Book
	// A province has Roadmap. An office that has Asked also has OnRoad.
	Roadmap *roadmap.Province
	OnRoad  *roadmap.Office
	// Writers lists the machines whose saves belong in the figures. It is nil if none is known.
	Writers func() ([]overview.Machine, error)
	// Attendance, unless nil, says which machines aren't in use, and which have joined and sent nothing.
	Attendance func() ([]attendance.Machine, error)
	// OlderMachines, unless nil, names the office's other machines whose heartbeats report less than a generation.
	OlderMachines func(generation uint64) []string
	// RolledBack reports whether this machine has gone back in time, and nobody has checked it yet. It may be nil.
	RolledBack func() bool
	// FileLoss returns [RecordFile.Loss] for an attachment that isn't here. It may be nil.
	FileLoss func(crdt.Scope, attach.Hash) (string, error)
	// FileWaits returns [RecordFile.Waits]. It may be nil.
	FileWaits func(scope crdt.Scope, here, atProvince bool) bool
	// UnsentFiles counts this machine's attachments that the province isn't known to have. It may be nil.
	UnsentFiles func() (int, error)
	// Watch and Alarms are nil except on a province's hub.
	Watch  watch.Watch
	Alarms *alarms.Sender
	// Adapters connect to the authorities' systems. Sender is nil except on a province's hub.
	Adapters submit.Adapters
	Sender   *submit.Sender
	// Inviting lets further machines into the office.
	Inviting officejoin.Inviting
	// Firewall is nil if the page doesn't offer to open ports.
	Firewall firewallports.Firewall
	// Revoked ends when this machine has verified its own revocation, with the reason as its cause. It may be nil.
	Revoked context.Context
	// Arriving returns the progress of a new machine's first sync, or nil if it has all the office's records.
	Arriving func() *officejoin.Arriving
	Control  Control
	Setup    *setup.FirstStart // nil once an office exists
	Locked   *Locked           // nil while the store is open
	Now      func() time.Time
	Clock    *clock.Clock // if it is nil, Now is taken as true
	Log      *slog.Logger
	Visit    func(ctx context.Context, to string) (Visited, error) // nil if viewed from another machine
	// Access receives the events of the access log. It must not block. If it is nil, nothing is logged.
	Access func(access.Event)
	// Kind is this node's kind. If it is zero, a route is refused only if its service is missing from the Config.
	Kind route.Nodes
	// Routes are served beside those that this package declares.
	Routes []route.Route
	// Findings are the features' rules about merged records.
	Findings []findings.Rule
	// Undecided, unless nil, returns the records that wait for a person's decision, by collection.
	Undecided func(context.Context) (map[string][]crdt.RecordID, error)
	// SaveTimes, unless nil, adds to a record's history what is known about wrong clocks.
	SaveTimes func(context.Context, crdt.RecordID, []engine.Saved) ([]redating.SaveTime, error)
	// EncryptedFiles may be nil. No attachment is then encrypted, or decrypted.
	EncryptedFiles EncryptedFiles
	// Done ends the event streams when it is closed, so that a shutdown need not
	// wait for them.
	Done <-chan struct{}
	// KeepAlive is the interval of keep-alive messages on event streams. Zero means 15 s.
	KeepAlive time.Duration
}

// Limits of bodies, in bytes.
const (
	maxBody   = route.MaxJSONBytes
	maxSignIn = route.MaxPublicBytes
)

// bodyTimeout limits the time for reading a request body. The handler's context ends then too.
const bodyTimeout = 30 * time.Second

const prefix = "/api/v0"

const description = "The HTTP interface of a node. " +
	"The routes that the manual names keep working, with their fields; later versions may add more. " +
	"They include all that a token can call. The others belong to the page, and any release may change them. " +
	"In the examples, $API is the node's address followed by /api/v0, and $TOKEN is a token from vungxa token new. " +
	"$ID, $VERSION and $HASH are a record's id and version, and the hash of one of its files."

type server struct {
	Config
	// Engine shadows the Config's field, so that a handler has to choose between Records and Unfiltered.
	Engine     struct{}
	Records    *visible.Records
	Unfiltered Engine
	status     nodeStatus
	// unfilteredByToken is like Records, but also searches the registers that a token doesn't cover.
	unfilteredByToken *visible.Records

	hosts   map[string]string // maps each allowed Host header to its page's origin
	mux     *http.ServeMux
	streams streams
	ws      *workspace.Workspace
	answers idempotency.Cache
	holders sessionHolders

	described huma.API // takes the routes in place of mux, if the server only writes the OpenAPI document
	pageFiles sync.Map // the UI's files that have been served, each a *pageFile by its name
}

// New returns the handler for everything that the node serves over HTTP.
func New(cfg Config) http.Handler {
	s := &server{Config: cfg, hosts: map[string]string{}, mux: http.NewServeMux()}
	for _, h := range cfg.Hosts {
		s.hosts[h] = "http://" + h
		if cfg.Cookies == "" {
			_, s.Cookies, _ = net.SplitHostPort(h)
		}
		if bare, ok := strings.CutSuffix(h, ":80"); ok {
			s.hosts[bare] = "http://" + bare // browsers leave the port of http out
		}
	}
	if cfg.Proxy != "" {
		s.hosts[cfg.Proxy] = "https://" + cfg.Proxy
	}
	if s.KeepAlive == 0 {
		s.KeepAlive = 15 * time.Second
	}
	s.streams.open = map[*auth.Session]int{}
	s.register()
	s.mux.HandleFunc("/", s.page)
	if s.Locked != nil {
		s.mux.HandleFunc("/api/", refuseLocked)
		s.mux.HandleFunc("/metrics", refuseLocked)
		return s
	}
	s.mux.HandleFunc("POST "+prefix+"/jobs/{job}", s.job)
	s.mux.HandleFunc("GET /metrics", s.metrics)
	s.mux.HandleFunc("/api/", s.noSuchRoute)
	return s
}

// register declares all routes that the node has in its present state.
func (s *server) register() {
	s.filterEngine()
	s.ws = s.newWorkspace()
	if s.Locked != nil {
		s.registerLocked()
		return
	}
	s.registerSetup()
	if s.Setup != nil {
		s.add(s.Routes...)
		return
	}
	s.registerSession()
	s.registerNode()
	s.registerRecords()
	s.registerPeople()
	s.registerPreview()
	s.registerMoves()
	s.registerBatches()
	s.registerFiles()
	s.registerLeadership()
	s.registerMachines()
	s.registerLimits()
	s.registerCommunes()
	s.registerChanges()
	s.registerVisits()
	s.registerEvents()
	s.registerDailyWork()
	s.registerAdministration()
	s.add(s.Routes...)
	s.registerSpec()
}

func (s *server) noSuchRoute(w http.ResponseWriter, r *http.Request) {
	writeProblem(w, r, node.Errorf(node.NotFound,
		"Máy này không có chức năng này.",
		"this machine doesn't offer that: it has no such address, or none with this method"))
}
