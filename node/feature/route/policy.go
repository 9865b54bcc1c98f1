package route

import (
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Policy holds the rules that package api applies to a route, apart from its right. Set it with [Operation.With]. Its
// zero values are the strict ones: no tokens, no unfinished sign-ins, and every read of records is logged.
type Policy struct {
	// On is the kinds of node that serve the route. [Group] sets it unless the route has its own.
	On Nodes
	// Also lists the separate rights that the caller needs too, such as [schema.Export].
	Also []schema.Right
	// Tokens admits programs with an API token. The handler must use only the collection that its path names as {c},
	// check the token itself, or name no record.
	Tokens bool
	// Steps lists the steps of an unfinished sign-in during which the route may be called.
	Steps []auth.Step
	// Access is the kind of the access log's event, where it doesn't follow from the path and the right.
	Access access.Kind
	// Impersonal keeps a route out of the access log, because it needs the right to read but shows no citizen's data.
	Impersonal bool
	// Idempotency is set for a route that creates something at each call.
	Idempotency Idempotency
}

// With returns the operation with a policy.
func (o Operation) With(p Policy) Operation {
	o.Policy = p
	return o
}

// Idempotency says whether a route takes the header Idempotency-Key, and who remembers the keys.
type Idempotency int

const (
	// NoKey is for a route that does no harm when it is repeated.
	NoKey Idempotency = iota
	// CachedKey has package api answer a repeated request from its memory.
	CachedKey
	// StoredKey leaves the key to the handler, which stores it with what it creates.
	StoredKey
)

// Nodes is a set of kinds of node.
type Nodes uint8

// The kinds of node, and their usual sets.
const (
	Office   Nodes = 1 << iota // an office's box or PC
	Province                   // a province's server
	Centre                     // the centre's server
	Hub                        // a hub that belongs to no province

	Servers    = Province | Centre
	Everywhere = Office | Servers | Hub
)

// Names returns the names of the kinds in the set.
func (n Nodes) Names() (names []string) {
	for i, name := range []string{"office", "province", "centre", "hub"} {
		if n&(1<<i) != 0 {
			names = append(names, name)
		}
	}
	return names
}

// ErrServerOnly refuses what only the server of a province or of the centre can do.
var ErrServerOnly = node.Errorf(node.NotFound,
	"Việc này làm ở máy chủ của tỉnh. Hãy gọi cho quản trị viên của tỉnh.",
	"this is done at the province's server; call its administrator")

// ErrNoRight refuses an officer whose roles lack a right.
var ErrNoRight = node.Errorf(node.Forbidden,
	"Vai trò của bạn không có quyền làm việc này. Hãy hỏi người quản trị của văn phòng.",
	"your role has no right to do this; ask the office's administrator")

// Refusal returns the error that says where to go for a route that only these kinds of node serve.
func (n Nodes) Refusal() error {
	switch {
	case n&Province != 0:
		return ErrServerOnly
	case n == Centre:
		return node.Errorf(node.NotFound, "Việc này làm ở máy chủ trung ương.", "this is done at the centre's server")
	}
	return node.Errorf(node.NotFound, "Việc này chỉ làm ở máy của xã.", "this is done at an office's machine")
}

// AuditRule has a route's successes recorded in the audit log. Make one with [Audit].
type AuditRule[In, Out any] struct {
	kind  string
	about func(in, result any) string
}

// Audit returns the rule to pass to [New] or [Raw]. kind is one of the kinds of package audit. about returns the
// event's subject from the request and the answer, or "" if nothing was done, and then nothing is recorded.
//
// A feature that a command can also run records the event in its own code instead, so that both ways are covered.
func Audit[In, Out any](kind string, about func(*In, Out) string) AuditRule[In, Out] {
	return AuditRule[In, Out]{kind, func(in, result any) string {
		out, _ := result.(Out)
		return about(in.(*In), out)
	}}
}

// Group returns a feature's routes under a tag. Those that don't say which nodes serve them are served on these.
func Group(tag Tag, on Nodes, routes ...Route) []Route {
	routes = slices.Clone(routes)
	for i := range routes {
		routes[i].Tag = tag
		if routes[i].On == 0 {
			routes[i].On = on
		}
	}
	return routes
}

// Check returns an error if the route's policy is incomplete or contradicts itself.
func (r Route) Check() error {
	needsSession := len(r.Also) > 0 || len(r.Steps) > 0 || r.Tokens || r.Idempotency != NoKey || r.AuditKind != ""
	switch {
	case r.Tag == "" || r.On == 0:
		return errors.New("it has no tag or no kind of node; pass it to route.Group")
	case !r.Public && r.Right == "":
		return errors.New("it names no right; route.Anyone admits everyone who is signed in")
	case r.Public && (r.Right != "" || needsSession):
		return errors.New("it is public, but has rules that need a session")
	case r.Tokens && r.Example.Target == "":
		return errors.New("it admits tokens, but has no example for an integrator")
	case r.Impersonal && r.Access != "":
		return errors.New("it is impersonal, but has an event in the access log")
	}
	return nil
}
