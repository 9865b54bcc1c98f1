package route

import (
	"net/http"

	"github.com/vungxa/vungxa/node/records/schema"
)

// Anyone is the right of a route that every signed-in officer may call.
const Anyone schema.Right = "anyone"

// The usual limits of a request's body.
const (
	MaxJSONBytes   = 1 << 20
	MaxPublicBytes = 8 << 10 // for a route that needs no session
)

// Operation describes a route. Make one with [Get] or its like, and then set what is unusual about it.
type Operation struct {
	Method  string
	Path    string       // below /api/v0, such as "/senders/{id}"
	Right   schema.Right // what the officer needs
	ID      string       // the operation's unique name in the OpenAPI document
	Summary string
	Tag     Tag // set by [Group]

	Policy

	Description string  // what the summary has no room for
	Example     Example // set by [Operation.WithExample]
	Hidden      bool    // it is left out of the OpenAPI document

	Public bool // it needs no session, so it must have a Guard, check a secret itself, or give nothing away
	Local  bool // it is refused through a reverse proxy
	Guard  Guard

	// Unavailable has the route refused as on another kind of node, because this node doesn't run its service.
	Unavailable bool

	// MaxFileBytes is the size of the file that a request may carry, as its body or in base64 within its JSON. The
	// body's limit follows from it, and a refusal names it.
	MaxFileBytes int64

	MaxBodyBytes int64 // of a request without a file; 0 means MaxJSONBytes, or MaxPublicBytes
	Upload       bool  // the request's body is a file
	Slow         bool  // the answer has no deadline
	Status       int   // of a success; 0 means 200, or 204 without a body
}

// WithFile returns the operation with a MaxFileBytes.
func (o Operation) WithFile(maxBytes int64) Operation {
	o.MaxFileBytes = maxBytes
	return o
}

// Example is a request that an integrator can try. $ID, $VERSION and $HASH stand for values from earlier answers.
type Example struct {
	Target string // the path and the query, below /api/v0
	Body   string // JSON, or @NAME for a file, or ""
}

// WithExample returns the operation with an example, which every route that admits tokens needs.
func (o Operation) WithExample(target, body string) Operation {
	o.Example = Example{target, body}
	return o
}

// Guard names other credentials than a session. Package api checks them before the body is read.
type Guard struct {
	Scheme string // [SetupScheme] or [ControlScheme]
	// OpenAfterSetup admits everybody to a [Setup] route once the node is founded. Otherwise nobody is admitted then.
	OpenAfterSetup bool
}

// Get describes a GET route for officers with a right.
func Get(path string, right schema.Right, id, summary string) Operation {
	return Operation{Method: http.MethodGet, Path: path, Right: right, ID: id, Summary: summary}
}

// Post describes a POST route for officers with a right.
func Post(path string, right schema.Right, id, summary string) Operation {
	return Operation{Method: http.MethodPost, Path: path, Right: right, ID: id, Summary: summary}
}

// Put describes a PUT route for officers with a right.
func Put(path string, right schema.Right, id, summary string) Operation {
	return Operation{Method: http.MethodPut, Path: path, Right: right, ID: id, Summary: summary}
}

// Patch describes a PATCH route for officers with a right.
func Patch(path string, right schema.Right, id, summary string) Operation {
	return Operation{Method: http.MethodPatch, Path: path, Right: right, ID: id, Summary: summary}
}

// Delete describes a DELETE route for officers with a right.
func Delete(path string, right schema.Right, id, summary string) Operation {
	return Operation{Method: http.MethodDelete, Path: path, Right: right, ID: id, Summary: summary}
}

// The credentials of a [Guard], by their names in the OpenAPI document.
const (
	SetupScheme   = "setup"   // the secret in the link that a machine without a node prints
	ControlScheme = "control" // the secret by which the command line reaches a running node
)

// Setup describes a route of the first start's wizard, which needs the secret of its link.
func Setup(method, path, id, summary string) Operation {
	op := Open(method, path, id, summary)
	op.Guard.Scheme, op.MaxBodyBytes = SetupScheme, MaxJSONBytes
	return op
}

// Open describes a public route. Its handler gets an empty Caller.
func Open(method, path, id, summary string) Operation {
	return Operation{Method: method, Path: path, ID: id, Summary: summary, Public: true}
}
