package restore

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/office/mergers"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// Three communes that have joined, and one that hasn't.
const a, b, c, late = "01290", "01294", "01297", "01304"

// server is a province's server without Raft, with the offices of its communes.
type server struct {
	*testkit.Node
	*Service
	t        *testing.T
	world    *testkit.World
	boxes    map[string]*testkit.Node
	rollback *rollback.Service
	mergers  *mergers.Service
	audited  []string
}

func newServer(t *testing.T) *server {
	w := testkit.NewWorld(t)
	s := &server{t: t, world: w, boxes: map[string]*testkit.Node{a: w.Box(a), b: w.Box(b), c: w.Box(c)}}
	s.run(w.Province(a, b, c, late))
	return s
}

func (s *server) run(n *testkit.Node) {
	pack := testkit.Pack(s.t)
	s.Node, s.rollback = n, testkit.Must(rollback.Load(rollback.Config{
		Store: n.Store, Unfiltered: n.Engine, Device: n.ID, Server: true, Now: s.world.Now,
		RevokeTokens: func(context.Context, int64) error { return nil },
		Audit:        func(context.Context, string, string) error { return nil },
	}))
	s.Service = New(Config{
		Env: part.Env{
			Unfiltered: n.Engine, Scope: testkit.ProvinceScope,
			Pack: func() *schema.Pack { return pack },
			Now:  s.world.Now,
			Audit: func(_ context.Context, event audit.Act) error {
				s.audited = append(s.audited, event.By+": "+event.Why+": "+event.About)
				return nil
			},
		},
		Store: n.Store, Rollback: s.rollback, Members: singleMember{n}, Desk: desk{}, SaveIn: s.saveIn,
		IsServer: func(device crdt.Device) bool { return device == n.ID },
	})
	_, communes, _ := places.Members("04")
	s.mergers = mergers.New(mergers.Config{
		Env: part.Env{
			Unfiltered: n.Engine, Pack: s.cfg.Pack, Audit: (&audit.Log{Engine: n.Engine}).Note, Now: s.world.Now,
			Scope: testkit.ProvinceScope,
		},
		Province: &mergers.Province{Communes: communes, SaveIn: s.saveIn},
	})
	s.AddSource(mergers.PeriodCollection, s.mergers)
}

// backUp returns a function that puts the server back to its present state, an hour later.
func (s *server) backUp() (restore func()) {
	open, atMS := s.Backup(), s.world.Now().UnixMilli()
	s.run(s.Node)
	s.world.Advance(time.Minute)
	return func() {
		s.world.Advance(time.Hour)
		s.run(open())
		testkit.Check(s.t, s.rollback.Notice(rollback.Restored, atMS))
		s.follow()
	}
}

func (s *server) follow() { testkit.Check(s.t, s.Follow(downlink.Derived(s.t.Context()))) }

// saveIn does what the province's writer does.
func (s *server) saveIn(ctx context.Context, saves []engine.Save) (ids [][]crdt.RecordID, err error) {
	allowed := saves
	if downlink.IsDerived(ctx) {
		allowed = testkit.Must(s.Hold(saves))
	}
	if ids, err = s.Node.SaveIn(ctx, allowed); err == nil && len(allowed) < len(saves) {
		err = downlink.ErrHeld
	}
	return ids, err
}

// write saves the same record for some communes.
func (s *server) write(ctx context.Context, collection, key string, v values, communes ...string) error {
	s.world.Advance(time.Second)
	c, _ := s.cfg.Pack().Collection(collection)
	var saves []engine.Save
	for _, code := range communes {
		saves = append(saves, (&message{collection: c}).save("mau", downlink.ScopeOf(code),
			engine.Change{Collection: collection, Key: key, Values: v}))
	}
	_, err := s.saveIn(ctx, saves)
	return err
}

// send is a person's write.
func (s *server) send(collection, key string, v values, communes ...string) {
	s.t.Helper()
	testkit.Check(s.t, s.write(s.t.Context(), collection, key, v, communes...))
}

// derive is a loop's write.
func (s *server) derive(collection, key string, v values, communes ...string) error {
	return s.write(downlink.Derived(s.t.Context()), collection, key, v, communes...)
}

// contact syncs with some communes' offices.
func (s *server) contact(communes ...string) {
	for _, code := range communes {
		box, scope := s.boxes[code], downlink.ScopeOf(code)
		held := testkit.Must(s.Heads(scope))
		for log, head := range testkit.Must(box.Heads(scope)) {
			for seq := held[log].Seq; seq < head.Seq; {
				segment := testkit.Must(box.Segment(log, seq, head.Seq))
				testkit.Check(s.t, s.Service.Ingest(s.t.Context(), []*wire.Segment{segment}, s.Node.Ingest))
				seq = segment.Last()
			}
		}
		s.world.Sync(s.Node, box)
		s.follow()
	}
}

// listed describes each waiting decision in one line.
func (s *server) listed() string {
	codes := func(communes []HandBackCommune) (all []string) {
		for _, commune := range communes {
			all = append(all, commune.Code)
		}
		return all
	}
	var lines []string
	for _, d := range testkit.Must(s.List()).Decisions {
		lines = append(lines, fmt.Sprint(d.Change, " ", d.Title, " ", codes(d.Holders), codes(d.Lacking)))
	}
	return strings.Join(lines, "\n")
}

// decide answers about the oldest waiting decision.
func (s *server) decide(accept bool, communes ...string) {
	s.t.Helper()
	id := testkit.Must(s.List()).Decisions[0].ID
	testkit.Check(s.t, s.Decide(s.t.Context(), "mau", id, HandBackVerdict{Accept: accept, Communes: communes}))
}

// shown returns some fields of an office's records.
func (s *server) shown(commune, collection string, fields ...string) string {
	var parts []string
	for _, record := range s.boxes[commune].All(collection) {
		for _, field := range fields {
			parts = append(parts, fmt.Sprint(record.Values[field]))
		}
	}
	return strings.Join(parts, " ")
}

type singleMember struct{ *testkit.Node }

func (singleMember) CatchUp(context.Context) error { return nil }
func (singleMember) CheckKnown(string) error       { return nil }
func (m singleMember) Share(_ context.Context, kind, name string, value []byte) error {
	return m.StoreLocal(kind, name, value)
}

// desk lists the four communes. The daemon's tests take offices back at a real one.
type desk struct{ Desk }

func (desk) List() (all []invitations.Standing, err error) {
	for _, code := range []string{a, b, c, late} {
		standing := invitations.Standing{Commune: places.Commune{Code: code}}
		if code != late {
			standing.JoinedMS = 1
		}
		all = append(all, standing)
	}
	return all, nil
}

const asks, offers = "province_asks", "program_offers"

func question() values {
	return values{"Dot": "q1", "Loai": "question", "NoiDung": "Cầu?", "Han": "2027-01-01"}
}

func offer() values { return values{"PhienBan": "1.2.0", "BanKe": "m", "UyQuyen": "g", "DaRut": false} }
