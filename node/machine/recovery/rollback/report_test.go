package rollback_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) report() rollback.RollbackReport { return testkit.Must(m.Report(m.t.Context())) }

func (m *machine) token(name string) string {
	secret := testkit.Must(m.tokens.Make(m.t.Context(), "Mẫu", tokens.Scope{Name: name, Rights: []schema.Right{schema.Figures}}))
	m.world.Advance(time.Minute)
	return secret
}

func (m *machine) wantRefused(secret string) {
	m.t.Helper()
	_, err := m.tokens.Check(secret)
	testkit.Refused(m.t, "a token from before", err, node.Unauthenticated)
	wantWords(m.t, fmt.Sprint(err), "put back")
}

func TestAServerIsIncompleteUntilEveryCommuneWasHeard(t *testing.T) {
	w := newWorld(t)
	server := start(t, w, w.Province(testkit.Commune), asServer)
	server.AddChecks(func(context.Context) ([]rollback.Check, error) {
		return []rollback.Check{{Text: node.Text{EN: "A feature's own check."}}}, nil
	})
	server.unheard = []string{"A", "B", "C", "D", "E", "F"}
	if r := server.report(); r.Finding != nil || r.Incomplete || r.Checks != nil {
		t.Fatalf("without a rollback the report is %+v", r)
	}

	check(t, server.Notice(rollback.Restored, time.Date(2026, 11, 22, 19, 0, 0, 0, time.UTC).UnixMilli()))
	r := server.report()
	wantWords(t, r.Finding.EN, "2026-11-23 02:00", "restored from a backup")
	wantWords(t, r.Finding.VI, "02:00 23/11/2026")
	wantWords(t, fmt.Sprintf("%#v", r), "1 of 7 communes", "A, B, C, D, E, …", "Repeat the decisions", "feature's own")
	equal(t, "incomplete", r.Incomplete, true)

	server.unheard = nil
	check(t, server.Recovered(rollback.Recovery{ThroughMS: server.nowMS()}))
	r = server.report()
	wantWords(t, fmt.Sprintf("%#v", r.CameBack), "7 of 7 communes")
	wantWords(t, r.Finding.EN, "restored from a backup", "have come back from the backups")
	equal(t, "incomplete", r.Incomplete, false)
	wantWords(t, fmt.Sprintf("%#v", r.Checks), "Repeat any decisions made after", "admission", "releases", "tokens")
	wantWords(t, fmt.Sprintf("%#v", r.Checks), "mergers", "handed out")
}

func TestTheCentreCountsProvinces(t *testing.T) {
	w := newWorld(t)
	centre := start(t, w, w.Province(testkit.Commune), asServer, func(cfg *rollback.Config) { cfg.Level = level.Centre })
	check(t, centre.Notice(rollback.MemberRecovered, 0))
	wantWords(t, fmt.Sprintf("%#v", centre.report().CameBack), "7 of 7 provinces", "7 trên 7 tỉnh")
	wantWords(t, centre.report().Finding.EN, "an unknown moment", "went on alone")
}

func TestAnOfficeIsIncompleteUntilItHasSyncedOrIsClosed(t *testing.T) {
	laptop, box, _, toMS := forgetful(t, false)
	check(t, laptop.Notice(rollback.Restored, toMS))
	equal(t, "incomplete", laptop.report().Incomplete, true)
	laptop.save()
	laptop.world.Sync(laptop.Node, box)
	equal(t, "incomplete after a sync", laptop.report().Incomplete, false)
	check(t, laptop.settle(false))
	equal(t, "a finding after it was closed", laptop.report().Finding != nil, false)
}

func TestTokensAndSessionsFromBeforeEnd(t *testing.T) {
	w := newWorld(t)
	server := start(t, w, w.Province(testkit.Commune), asServer)
	old := server.token("accounts")
	check(t, server.EndCredentials(t.Context()))
	testkit.Must(server.tokens.Check(old))

	changed := server.Service.Changed()
	check(t, server.Notice(rollback.PeerKnowsMore, 5000))
	<-changed
	server.wantRefused(old) // at once, before it is revoked
	_, err := server.tokens.Check("vxt_made-up")
	wantWords(t, fmt.Sprint(err), "doesn't know the token") // A stranger learns nothing.
	check(t, server.EndCredentials(t.Context()))
	renewed := server.token("accounts") // The name is free again.
	check(t, server.EndCredentials(t.Context()))
	equal(t, "times that everybody was signed out", server.signOut, 1)

	testkit.Refused(t, "closing it as a move", server.settle(true), node.Conflict)
	wantWords(t, fmt.Sprint(server.settle(true)), "merely moved. This machine's data")
	check(t, server.settle(false))
	server.wantRefused(old)
	testkit.Must(server.tokens.Check(renewed))
}

func TestTokensWorkAgainOnlyIfTheCopyWasAMove(t *testing.T) {
	for _, onlyMoved := range []bool{true, false} {
		t.Run(fmt.Sprint("only moved: ", onlyMoved), func(t *testing.T) {
			w := newWorld(t)
			box := start(t, w, w.Box(testkit.Commune))
			old := box.token("accounts")
			check(t, box.Notice(rollback.Copied, 5000))
			check(t, box.EndCredentials(t.Context()))
			box.wantRefused(old)
			equal(t, "it may be moved", box.report().MayBeMoved, true)
			check(t, box.settle(onlyMoved))
			_, err := box.tokens.Check(old)
			equal(t, "the token works", err == nil, onlyMoved)
		})
	}
}

func TestAnOfficeIsToldOfANumberThatWasGivenTwice(t *testing.T) {
	w := newWorld(t)
	box, laptop := start(t, w, w.Box(testkit.Commune)), w.Laptop(testkit.Commune)
	check(t, box.Notice(rollback.Restored, 5000))
	pointsToInbox := func() bool {
		return slices.ContainsFunc(box.report().Checks, func(c rollback.Check) bool { return c.Page == "/inbox" })
	}
	dossier := map[string]any{"MaHoSo": "MV-261228-8002", "MaTTHC": "1.001193", "ChuHoSo": "Lò Thị Mẫu"}
	box.Create("dossiers", dossier)
	equal(t, "a check before the other dossier has come back", pointsToInbox(), false)
	laptop.Create("dossiers", dossier)
	w.Sync(laptop, box.Node)
	equal(t, "a check afterwards", pointsToInbox(), true)
}

func TestPrintedCodesAreMarkedOnceForEachRollbackButNotForAMove(t *testing.T) {
	w, marked := newWorld(t), 0
	m := start(t, w, w.Box(testkit.Commune), func(cfg *rollback.Config) {
		cfg.MarkCodesStale = func() error { marked++; return nil }
	})
	for _, step := range []struct {
		cause     rollback.Cause
		onlyMoved bool
		want      int
	}{{rollback.Copied, true, 0}, {rollback.Restored, false, 1}, {rollback.Copied, false, 2}} {
		w.Advance(time.Hour)
		check(t, m.Notice(step.cause, m.nowMS()-1))
		check(t, m.EndCredentials(t.Context()))
		check(t, m.EndCredentials(t.Context()))
		check(t, m.settle(step.onlyMoved))
		equal(t, "how often the codes were marked", marked, step.want)
	}
}
