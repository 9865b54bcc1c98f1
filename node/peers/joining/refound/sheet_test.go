package refound

import (
	"context"
	"crypto/rand"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

// stranded is a protected PC that takes the office's sheet, and on which no administrator can sign in.
type stranded struct {
	*Service
	sheet             string
	marked, connected map[crdt.Device]bool
	told              []notices.Notice
	main              crdt.Device
}

func newCode() string { return testkit.Must(keyring.NewSheet(rand.Reader)) }

func newStranded(t *testing.T) *stranded {
	pc := newSurvivor(t)
	s := &stranded{
		sheet: newCode(), marked: map[crdt.Device]bool{}, connected: map[crdt.Device]bool{},
		main: pc.main.Claims.Device,
	}
	self, ring := testkit.SelfIn(pc.dir), testkit.Ring(pc.dir)
	key := testkit.Must(keyring.OfficeKeyOf(testkit.Must(keyring.SheetSecret(s.sheet))))
	slot := key.For(protection.SubjectOf(self.Claims.Device))
	testkit.Check(t, ring.Swap(slot, "2026-03-01", func(keyring.Slot) bool { return true }))
	self.Config.Protected = true
	s.Service = New(Config{
		Env: part.Env{
			Now:   func() time.Time { return testkit.Start },
			Rand:  rand.Reader,
			Audit: func(context.Context, audit.Act) error { return nil },
		},
		Dir: pc.dir, Self: self, Ring: ring,
		Connected:   func(device crdt.Device) bool { return s.connected[device] },
		IsMarked:    func(device crdt.Device) bool { return s.marked[device] },
		OfficeSheet: func() (keyring.OfficeKey, string, bool) { return key, "2026-03-01", true },
		Reopen:      func(_ context.Context, change func(string) error) error { return change(pc.dir) },
		Administrator: func(_ context.Context, handle string) (auth.Officer, error) {
			if handle != "" {
				return auth.Officer{}, node.Errorf(node.NotFound, "", "no such officer")
			}
			return auth.Officer{ID: "hoa", Name: "Hoa"}, nil
		},
		Notify: func(_ context.Context, n notices.Notice) error {
			s.told = append(s.told, n)
			return nil
		},
	})
	return s
}

func (s *stranded) request() SheetRefoundRequest {
	code := newCode()
	return SheetRefoundRequest{SheetUnlock: SheetUnlock{s.sheet}, Sheet: protection.RecoverySheet{Code: code, Typed: code}}
}

func (s *stranded) send(ctx context.Context, r SheetRefoundRequest) error {
	_, err := s.refoundBySheet(ctx, route.Caller{}, &struct{ Body SheetRefoundRequest }{r})
	return err
}

func TestARefusedSheetChangesNothing(t *testing.T) {
	type change func(*stranded, *SheetRefoundRequest)
	for want, spoil := range map[string]change{
		"sheet of 01/03/2026": func(_ *stranded, r *SheetRefoundRequest) { r.OfficeSheet = newCode() },
		"a new recovery sheet": func(s *stranded, r *SheetRefoundRequest) {
			r.Sheet.Code, r.Sheet.Typed = s.sheet, s.sheet
		},
		"of another sheet":  func(_ *stranded, r *SheetRefoundRequest) { r.Sheet.Typed = newCode() },
		"no such officer":   func(_ *stranded, r *SheetRefoundRequest) { r.Officer = "lan" },
		"it isn't lost":     func(s *stranded, _ *SheetRefoundRequest) { s.connected[s.main] = true },
		"accept their loss": func(s *stranded, _ *SheetRefoundRequest) { s.marked[s.main] = true },
		"doesn't take":      func(s *stranded, _ *SheetRefoundRequest) { s.cfg.Self.Config.Protected = false },
	} {
		s := newStranded(t)
		r := s.request()
		spoil(s, &r)
		if err := s.send(t.Context(), r); err == nil || !strings.Contains(node.Reason(err).EN, want) {
			t.Errorf("got %v; want %q", err, want)
		}
		if len(s.told) > 0 || datadir.IsThere(s.cfg.Dir, filePlan) {
			t.Errorf("%s: the founding has begun", want)
		}
	}
}

func TestAnotherMachinesPageNeitherTakesTheSheetNorLearnsAnything(t *testing.T) {
	s, visit := newStranded(t), route.WithVisit(t.Context())
	testkit.Equal(t, "the refusal", node.CodeOf(s.send(visit, s.request())), node.Forbidden)
	if got := testkit.Must(s.describeBySheet(visit)); got.Obstacle == nil || got.SheetDay != "" {
		t.Errorf("it is told %+v", got)
	}
}

func TestTheSheetFoundsAgainAndTheLeadersAreToldWhatIsLost(t *testing.T) {
	s := newStranded(t)
	r := s.request()
	s.marked[s.main], r.LoseRestricted = true, true
	testkit.Check(t, s.send(t.Context(), r))
	testkit.Check(t, Finish(s.cfg.Dir))
	testkit.Equal(t, "its role", testkit.Must(datadir.ReadPublic(s.cfg.Dir)).Claims.Role, identity.RoleBox)
	testkit.Equal(t, "the new sheet recovers it", protection.IsRecoveryCode(s.cfg.Dir, r.Sheet.Code), true)
	testkit.Equal(t, "its request for the old sheet", testkit.Must(keyring.OfficeRequest(s.cfg.Dir)), "")
	if len(s.told) != 1 || !s.told[0].Leaders || !strings.Contains(s.told[0].Text.EN, "earlier restricted records") {
		t.Errorf("the notices are %+v", s.told)
	}
}

func TestTheSheetUnlocksALockedPCAndTheLeadersAreToldOnce(t *testing.T) {
	s := newStranded(t)
	gate := protection.NewGate(s.cfg.Dir, s.cfg.Now)
	locked := Locked{Dir: s.cfg.Dir, Self: testkit.Must(datadir.ReadPublic(s.cfg.Dir)), Unlock: gate.Unlock}
	testkit.Equal(t, "a wrong sheet", node.CodeOf(locked.unlock(t.Context(), newCode())), node.Unauthenticated)
	testkit.Check(t, s.announceUnlocking(t.Context()))
	testkit.Equal(t, "openings and notices after it", len(gate.Opened())+len(s.told), 0)

	testkit.Check(t, locked.unlock(t.Context(), s.sheet))
	testkit.Equal(t, "openings", len(gate.Opened()), 1)
	testkit.Check(t, s.announceUnlocking(t.Context()))
	testkit.Check(t, s.trySheet(t.Context(), s.sheet))
	testkit.Equal(t, "notices", len(s.told), 1)
	testkit.Check(t, New(s.cfg).announceUnlocking(t.Context()))
	testkit.Equal(t, "notices after a restart", len(s.told), 1)
}

func TestAnOpenPCChecksTheSheetAndTellsTheLeadersThatItHasSeenIt(t *testing.T) {
	s := newStranded(t)
	testkit.Refused(t, "a wrong sheet", s.trySheet(t.Context(), newCode()), node.Unauthenticated)
	testkit.Refused(t, "a visit", s.trySheet(route.WithVisit(t.Context()), s.sheet), node.Forbidden)
	testkit.Equal(t, "notices", len(s.told), 0)
	testkit.Check(t, s.trySheet(t.Context(), s.sheet))
	testkit.Equal(t, "notices", len(s.told), 1)
}
