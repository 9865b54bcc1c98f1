package rollback_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/testkit"
)

const scope = crdt.Scope("c/" + testkit.Commune)

var check, equal = testkit.Check, testkit.Equal

// machine is a node with its rollback service and its tokens.
type machine struct {
	*testkit.Node
	*rollback.Service
	t       *testing.T
	world   *testkit.World
	tokens  *tokens.Book
	unheard []string
	signOut int // how often the sessions were ended
}

func newWorld(t *testing.T) *testkit.World {
	t.Parallel()
	return testkit.NewWorld(t)
}

func start(t *testing.T, w *testkit.World, n *testkit.Node, changes ...func(*rollback.Config)) *machine {
	m, log := &machine{Node: n, t: t, world: w}, &audit.Log{Engine: n.Engine}
	m.tokens = &tokens.Book{Store: n.Store, Pack: testkit.Pack(t), Acts: log, Now: w.Now, Rand: new(counter)}
	cfg := rollback.Config{
		Store: n.Store, Unfiltered: n.Engine, Device: n.ID, Scope: scope, Now: w.Now,
		Offices:      func() (int, []string, error) { return 7, m.unheard, nil },
		EndSessions:  func(time.Time, error) { m.signOut++ },
		RevokeTokens: m.tokens.RevokeBefore,
		Audit: func(ctx context.Context, officer, about string) error {
			return log.Note(ctx, audit.Act{Kind: audit.Restore, By: officer, About: about})
		},
	}
	for _, change := range changes {
		change(&cfg)
	}
	m.Service = testkit.Must(rollback.Load(cfg))
	return m
}

func asServer(cfg *rollback.Config) { cfg.Server = true }
func asMember(cfg *rollback.Config) { cfg.Server, cfg.Member = true, true }

// counter gives other bytes at each call.
type counter byte

func (c *counter) Read(p []byte) (int, error) {
	*c++
	clear(p)
	p[0] = byte(*c)
	return len(p), nil
}

func (m *machine) nowMS() int64 { return m.world.Now().UnixMilli() }

// save lets an hour pass and saves a petition.
func (m *machine) save() {
	m.world.Advance(time.Hour)
	m.Create("petitions", map[string]any{"NoiDung": "Rác thải"})
}

// receive takes a peer's whole copy of a log, as a sync session does.
func (m *machine) receive(from *testkit.Node, log crdt.LogID) {
	m.t.Helper()
	testkit.Must(from.Heads(log.Scope)) // It seals the log.
	segments := []*wire.Segment{testkit.Must(from.Segment(log, 0, 0))}
	check(m.t, m.Service.Ingest(segments, func() error { return m.Node.Ingest(m.t.Context(), segments) }))
}

func (m *machine) wantState(cause rollback.Cause, toMS int64) {
	m.t.Helper()
	if state := m.State(); state == nil || state.Cause != cause || state.ToMS != toMS {
		m.t.Fatalf("the rollback is %+v, want one to %d by %s", state, toMS, cause)
	}
}

func (m *machine) wantNone() {
	m.t.Helper()
	if state := m.State(); state != nil || m.Open() {
		m.t.Fatalf("there is a rollback: %+v", state)
	}
}

func (m *machine) settle(onlyMoved bool) error {
	return m.Service.Close(m.t.Context(), "Mẫu", onlyMoved)
}

func wantWords(t *testing.T, text string, words ...string) {
	t.Helper()
	for _, word := range words {
		if !strings.Contains(text, word) {
			t.Errorf("%q lacks %q", text, word)
		}
	}
}
