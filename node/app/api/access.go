package api

import (
	"context"
	"net/http"
	"slices"
	"sync"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file feeds the access log. Handlers don't take part: every request carries a trail, the checks of session and
// right and the filter of records leave their marks on it, and ServeHTTP turns it into events when the answer is
// written. So a new route is logged unless its policy says that it is impersonal.

// trail collects the facts about one request for the access log. Its methods may be called from several goroutines.
type trail struct {
	mu         sync.Mutex
	operation  string
	policy     route.Policy
	right      schema.Right       // the right that the operation needs
	collection *schema.Collection // the collection that the path names
	record     string             // the record ID that the path names
	officer    auth.Officer
	signingIn  bool // the request is an attempt to sign in
	err        error
	reason     string            // why the request was refused
	listed     bool              // the engine returned a list of a register's records
	restricted map[string]string // the collections of the restricted records that it returned, by record
	extent     access.Extent
	answer     any // what the handler returned
}

type trailKey struct{}

// trailOf returns a request's trail. Outside a request, it returns one that nobody reads.
func trailOf(ctx context.Context) *trail {
	if t, ok := ctx.Value(trailKey{}).(*trail); ok {
		return t
	}
	return &trail{}
}

func (t *trail) update(change func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	change()
}

// beginTrail returns an operation's first middleware. It keeps only those parts of the path that name a known
// collection or have the form of a record's id, because a caller can put any text there.
func (s *server) beginTrail(op route.Operation) middleware {
	return func(ctx huma.Context, next func(huma.Context)) {
		t := trailOf(ctx.Context())
		t.update(func() {
			t.operation, t.policy = op.ID, op.Policy
			if op.Public {
				return // It may be served before there is a pack.
			}
			t.collection, _ = s.Pack().Collection(ctx.Param("c"))
			if id, err := crdt.ParseRecordID(ctx.Param("id")); err == nil && t.collection != nil {
				t.record = id.String()
			}
		})
		next(ctx)
	}
}

func (t *trail) admitted(officer auth.Officer, right schema.Right) {
	t.update(func() { t.officer, t.right = officer, right })
}

func (t *trail) answered(answer any) { t.update(func() { t.answer = answer }) }

func (t *trail) failed(err error) { t.update(func() { t.err = err }) }

func (t *trail) refused(reason string) { t.update(func() { t.reason = reason }) }

// hid notes that a record was kept from the caller. That is a refusal only if the request asked for this very record.
func (t *trail) hid(id crdt.RecordID, reason string) {
	t.update(func() {
		if t.record == id.String() {
			t.reason = reason
		}
	})
}

// saw notes for the access log the records that are returned to the caller. inList is true if they are part of a list.
func (t *trail) saw(pack *schema.Pack, inList bool, views ...*engine.View) {
	t.update(func() {
		for _, v := range views {
			c, ok := pack.Collection(v.Collection)
			if !ok || c.Place == schema.PlaceSettings {
				continue
			}
			t.listed = t.listed || inList
			if c.IsSecret(v.Values) {
				t.addRestricted(c.ID, v.ID)
			}
		}
	})
}

func noteOpened(ctx context.Context, c *schema.Collection, id crdt.RecordID) {
	t := trailOf(ctx)
	t.update(func() { t.collection, t.record = c, id.String() })
}

// LogRestricted adds a restricted record to the access log of the request that ctx belongs to. It is for features that
// decide by rules of their own who may read a record.
func LogRestricted(ctx context.Context, collection string, id crdt.RecordID) {
	t := trailOf(ctx)
	t.update(func() { t.addRestricted(collection, id) })
}

func (t *trail) addRestricted(collection string, id crdt.RecordID) {
	if t.restricted == nil {
		t.restricted = map[string]string{}
	}
	t.restricted[id.String()] = collection
}

// events returns what the finished request adds to the access log.
func (t *trail) events(status int, header http.Header) (events []access.Event) {
	t.mu.Lock()
	defer t.mu.Unlock()
	main := access.Event{
		Kind: t.kind(status, header), Officer: t.officer.ID, Name: t.officer.Name, Operation: t.operation,
		Record: t.record, Restricted: t.restricted[t.record] != "",
	}
	if t.collection != nil {
		main.Collection = t.collection.ID
	}
	if main.Kind == access.Refused {
		main.Reason = t.reason
	}
	if main.Kind != "" {
		events = append(events, t.extent.Classify(main, t.answer))
	}
	for record, collection := range t.restricted {
		if record != t.record && status < http.StatusBadRequest && t.officer.ID != "" {
			events = append(events, access.Event{
				Kind: access.Listed, Officer: main.Officer, Name: main.Name, Operation: t.operation,
				Collection: collection, Record: record, Restricted: true,
			})
		}
	}
	return events
}

// kind returns the kind of the request's own event, or "" if it makes none.
func (t *trail) kind(status int, header http.Header) access.Kind {
	failed := status >= http.StatusBadRequest
	isReading := t.right == schema.Read || t.right == schema.SeeResidents
	switch {
	case t.signingIn && failed:
		return access.SignInFailed
	case t.signingIn:
		return access.SignIn
	case t.officer.ID == "":
		return ""
	case failed && (t.reason != "" || t.err != nil && node.CodeOf(t.err) == node.Forbidden):
		return access.Refused
	case failed:
		return ""
	case t.policy.Access != "":
		return t.policy.Access
	case header.Get("Content-Disposition") != "":
		return access.Download
	case t.collection != nil && t.collection.Place == schema.PlaceSettings:
		return ""
	case t.record != "":
		return access.Open
	case t.listed || isReading && !t.policy.Impersonal:
		return access.Search
	}
	return ""
}

// logAccess hands a finished request's events to the access log.
func (s *server) logAccess(t *trail, answer *recorder) {
	if s.Access == nil {
		return
	}
	for _, event := range t.events(answer.status, answer.Header()) {
		s.Access(event)
	}
}

// noteSignIn marks a request as an attempt to sign in. The session is nil if the attempt failed. What was typed as a
// sign-in name is kept only if an officer has that name, since people type their password there by mistake.
func (s *server) noteSignIn(ctx context.Context, typed string, session *auth.Session) {
	var officer auth.Officer
	if session != nil {
		officer = session.Officer
		s.holders.add(session)
	} else if s.Office != nil {
		all, _ := s.Office.List() // Without the list, the failure is logged without a name.
		typed = s.Auth.HandleOf(typed)
		for _, known := range all {
			if known.ID == typed {
				officer = auth.Officer{ID: known.ID, Name: known.Name}
			}
		}
	}
	t := trailOf(ctx)
	t.update(func() { t.signingIn, t.officer = true, officer })
}

// noteEndedSession logs the use of a session whose officer no longer works here. Sessions that merely timed out are
// presented by every page that was left open, and aren't logged.
func (s *server) noteEndedSession(ctx context.Context, tag string) {
	holder, known := s.holders.of(tag)
	if known && !slices.ContainsFunc(s.Auth.Officers(), func(o auth.Officer) bool { return o.ID == holder.ID }) {
		trailOf(ctx).admitted(holder, route.Anyone)
		trailOf(ctx).refused(access.ReasonEnded)
	}
}

// noteRefusedToken attributes a refused request to its program, if this machine has ever had the token.
func (s *server) noteRefusedToken(ctx context.Context, secret string, err error) {
	trailOf(ctx).admitted(auth.Officer{ID: s.Tokens.AuthorOf(secret)}, route.Anyone)
	if node.CodeOf(err) == node.Unauthenticated {
		trailOf(ctx).refused(access.ReasonEnded)
	}
}

// maxHolders is how many of the latest sessions can still be attributed after they have ended.
const maxHolders = 1024

// sessionHolders remembers whom the latest sessions were opened for.
type sessionHolders struct {
	mu     sync.Mutex
	latest []*auth.Session
}

func (h *sessionHolders) add(session *auth.Session) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.latest = append(h.latest[max(0, len(h.latest)-maxHolders+1):], session)
}

func (h *sessionHolders) of(tag string) (auth.Officer, bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	i := slices.IndexFunc(h.latest, func(s *auth.Session) bool { return s.Tag == tag })
	if i < 0 {
		return auth.Officer{}, false
	}
	return h.latest[i].Officer, true
}
