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
// node itself. Those of the features arrive in [Config.Routes].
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
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/registers/redating"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/engine/idempotency"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// Node is what this package needs of the node besides its records.
type Node interface {
	// Info returns the current state of the node and its peers.
	Info() Info
	// DeviceName returns a device's display name, or "" if the device is unknown.
	DeviceName(crdt.Device) string
	// BasicInfo returns only what the node is: its name, role and commune, and whether it is read-only. Lists ask for
	// those at each row, where all of Info would take a third of their time.
	BasicInfo() Info
	// Arriving returns the progress of a new machine's first sync, or nil if it has all the office's records.
	Arriving() *officejoin.Arriving
	// AtProvince reports whether the province is known to hold an attachment.
	AtProvince(attach.Hash) (bool, error)
	// Changed returns a channel that is closed when Info may have changed.
	Changed() <-chan struct{}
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

// Attachments gives access to the files of records. Only Store is required.
type Attachments struct {
	Store Files
	// Encrypted keeps the files of restricted records. Without it, none is encrypted or decrypted.
	Encrypted EncryptedFiles
	// Loss returns [RecordFile.Loss] for a file that isn't here.
	Loss func(crdt.Scope, attach.Hash) (string, error)
	// Waits returns [RecordFile.Waits].
	Waits func(scope crdt.Scope, here, atProvince bool) bool
	// Unsent counts this machine's files that the province isn't known to have.
	Unsent func() (int, error)
}

// Config has what all routes share. A feature is a part (see docs/architecture.md), whose routes arrive in Routes.
type Config struct {
	// What is served, and where.
	Hosts   []string      // all listening addresses, as host:port in a Host header
	Proxy   string        // the public name of a local HTTPS reverse proxy; "" if there is none
	Cookies string        // distinguishes cookie names from those of other pages on the host; "" uses the port
	UI      fs.FS         // the built page; if it is empty, a notice says so
	Routes  []route.Route // are served beside those that this package declares
	Kind    route.Nodes   // this node's kind; if it is zero, the routes of all kinds are served
	// Metrics returns the text for Prometheus, if the token is right. It is nil except on a server.
	Metrics func(token string) ([]byte, error)

	// With one of these, only the page and the Routes are served, and only Hosts, UI, Now and Log are needed.
	SetupSecret string  // that of the setup link; "" once there is a node
	Locked      *Locked // nil while the store is open

	// Practice has every page say that the node, or the one that is about to be founded, holds no real data.
	Practice bool

	// Who may call, and what is noted of that.
	Auth    *auth.Auth
	Office  *officers.Office
	Tokens  *tokens.Book
	Control Control
	// Revoked ends when this machine has verified its own revocation, with the reason as its cause. It may be nil.
	Revoked context.Context
	Acts    *audit.Log // the audit log; nil disables it
	// Access receives the events of the access log. It must not block. If it is nil, nothing is logged.
	Access func(access.Event)

	// The records, and what is needed to show and save them.
	Node     Node
	Engine   Engine
	Pack     func() *schema.Pack // with the items that the office has imported
	Scopes   []crdt.Scope        // the scopes in which a slip's look-up code is searched for
	Files    Attachments
	Merges   *duplicates.Index                // nil on a server
	Roll     func() (*households.Roll, error) // nil on a server
	Communes downlink.Communes                // nil except on a server
	Adapters submit.Adapters                  // connect to the authorities' systems
	// OlderMachines, unless nil, names the office's other machines whose heartbeats report less than a generation.
	OlderMachines func(generation uint64) []string
	// SaveTimes, unless nil, adds to a record's history what is known about wrong clocks.
	SaveTimes func(context.Context, crdt.RecordID, []engine.Saved) ([]redating.SaveTime, error)

	Now   func() time.Time
	Clock *clock.Clock // if it is nil, Now is taken as true
	Log   *slog.Logger
	// Done ends the event streams when it is closed, so that a shutdown need not wait for them.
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

func newServer(cfg Config) *server {
	s := &server{Config: cfg, hosts: map[string]string{}, mux: http.NewServeMux()}
	s.filterEngine()
	s.ws = s.newWorkspace()
	return s
}

// New returns the handler for everything that the node serves over HTTP.
func New(cfg Config) http.Handler {
	s := newServer(cfg)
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
	if s.Locked != nil {
		s.registerLocked()
		return
	}
	s.registerSetup()
	if s.SetupSecret != "" {
		s.add(s.Routes...)
		return
	}
	s.registerSession()
	s.registerNode()
	s.registerRecords()
	s.registerMoves()
	s.registerFiles()
	s.registerChanges()
	s.registerEvents()
	s.registerReads()
	s.add(s.Routes...)
	s.registerSpec()
}

func (s *server) noSuchRoute(w http.ResponseWriter, r *http.Request) {
	writeProblem(w, r, node.Errorf(node.NotFound,
		"Máy này không có chức năng này.",
		"this machine doesn't offer that: it has no such address, or none with this method"))
}
