package accesslog

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

const day = 24 * time.Hour

var chairman = route.Caller{Officer: auth.Officer{ID: "chu-tich", Roles: []string{"lanh-dao"}}}

// machine is a log with a clock that the test moves.
type machine struct {
	*Log
	t      *testing.T
	engine *engine.Bare
	now    time.Time
}

func newMachine(t *testing.T, a *testkit.Authority, name string, role identity.Role, scopes ...crdt.Scope) *machine {
	self := a.Certify(name, role, scopes...)
	m := &machine{t: t, engine: testkit.EngineOf(t, self), now: testkit.Now()}
	m.Log = New(Config{
		Env: part.Env{
			Unfiltered: m.engine.Engine,
			Pack:       func() *schema.Pack { return testkit.Pack(t) },
			Now:        func() time.Time { return m.now },
		},
		Store: m.engine.Store, Self: self,
	})
	return m
}

func newLaptop(t *testing.T) *machine {
	return newMachine(t, testkit.NewAuthority(t), "Máy một cửa", identity.RoleLaptop, testkit.CommuneScope)
}

func recordID() string {
	var id crdt.RecordID
	rand.Read(id[:])
	return id.String()
}

// signIns logs and stores n sign-ins, with a pause after each.
func (m *machine) signIns(n int, pause time.Duration) {
	for i := range n {
		m.Note(access.Event{Kind: access.SignIn, Officer: fmt.Sprint("officer-", i)})
		m.now = m.now.Add(pause)
	}
	testkit.Check(m.t, m.Flush())
}

func (m *machine) checked() (lines int, findings string) {
	result := testkit.Must(m.Check(m.t.Context()))
	for _, finding := range result.Findings {
		findings += finding.EN
	}
	return result.Lines, findings
}

func (m *machine) wantIntact(lines int) {
	m.t.Helper()
	if got, findings := m.checked(); got != lines || findings != "" {
		m.t.Errorf("the check found %d lines and %q, want %d intact lines", got, findings, lines)
	}
}

func (m *machine) lines(request listRequest) []AccessLine {
	return testkit.Must(m.list(m.t.Context(), chairman, &request)).Lines
}

func TestRepeatedReadsAreLoggedOnceAndRepeatedFailuresAreCounted(t *testing.T) {
	m, record := newLaptop(t), recordID()
	for _, pause := range []time.Duration{0, time.Second, 11 * time.Minute} {
		m.now = m.now.Add(pause)
		for _, operation := range []string{"record", "history"} {
			m.Note(access.Event{Kind: access.Open, Officer: "lan", Operation: operation, Record: record})
		}
	}
	for range 1000 {
		m.Note(access.Event{Kind: access.SignInFailed, Officer: "lan"})
	}
	m.wantIntact(0) // Nothing has touched the store yet.
	if lines := m.lines(listRequest{}); len(lines) != 3 || lines[0].Repeats != 999 {
		t.Errorf("got %+v, want two openings and one failure that stands for a thousand", lines)
	}
	testkit.Check(t, m.Flush())
	m.Note(access.Event{Kind: access.SignInFailed, Officer: "lan"})
	testkit.Check(t, m.Flush())
	m.wantIntact(4)
}

func TestEventsWaitInMemoryWhileTheStoreTakesNoWrites(t *testing.T) {
	m := newLaptop(t)
	m.engine.Store.First(func(*store.Tx) error { return node.Errorf(node.ReadOnly, "đĩa đầy", "the disk is full") })
	m.signIns(maxPending+5, 0)
	m.signIns(2, 0)
	m.wantIntact(0)
	if lost := m.lines(listRequest{})[0]; lost.Kind != access.Lost || lost.Repeats != 6 {
		t.Errorf("the newest line is %+v, want one that counts seven lost events", lost)
	}
	m.engine.Store.First(nil)
	testkit.Check(t, m.Flush())
	m.wantIntact(maxPending + 1)
}

func TestCheckFindsEveryKindOfTampering(t *testing.T) {
	edit := func(first uint64, change func([]byte) []byte) func(*store.Tx) error {
		return func(tx *store.Tx) error {
			return tx.PutLocal(kindBlock, blockName(first), change(testkit.Must(tx.Local(kindBlock, blockName(first)))))
		}
	}
	without := func(i int) func([]byte) []byte {
		return func(b []byte) []byte { return bytes.Replace(b, bytes.SplitAfter(b, []byte("\n"))[i], nil, 1) }
	}
	remove := func(kind, name string) func(*store.Tx) error {
		return func(tx *store.Tx) error { return tx.DeleteLocal(kind, name) }
	}
	rename := func(b []byte) []byte { return bytes.Replace(b, []byte(`officer-70"`), []byte(`other"`), 1) }
	for name, c := range map[string]struct {
		tamper func(*store.Tx) error
		want   string
	}{
		"a changed line":      {edit(65, rename), "Line 71 was changed"},
		"a removed line":      {edit(65, without(3)), "Line 68 was changed, or a line before it was removed"},
		"a removed last line": {edit(129, without(1)), "130"},
		"a removed block":     {remove(kindBlock, blockName(65)), "Lines 65 to 128 are missing"},
		"a removed start":     {remove(kindBlock, blockName(1)), "Lines 1 to 64 are missing"},
		"a removed end":       {remove(kindBlock, blockName(129)), "130"},
		"a removed signature": {remove(kindEnds, nameEnds), "signature"},
		"changed ends": {func(tx *store.Tx) error {
			b := testkit.Must(tx.Local(kindEnds, nameEnds))
			return tx.PutLocal(kindEnds, nameEnds, bytes.Replace(b, []byte(`"sent":0`), []byte(`"sent":130`), 1))
		}, "signature"},
	} {
		t.Run(name, func(t *testing.T) {
			m := newLaptop(t)
			m.signIns(130, time.Second)
			m.wantIntact(130)
			testkit.Check(t, m.engine.Store.Update(c.tamper))
			if _, findings := m.checked(); !strings.Contains(findings, c.want) {
				t.Errorf("the check found %q, want %q", findings, c.want)
			}
			m.signIns(1, 0)
			if _, findings := m.checked(); findings == "" {
				t.Error("a later line hid the tampering")
			}
		})
	}
}

func TestDigestsExposeALogThatWasRewrittenWithTheMachinesKey(t *testing.T) {
	m := newLaptop(t)
	m.signIns(3, digestAfter/2)
	testkit.Check(t, m.SendDigest(t.Context()))
	m.wantIntact(3)
	testkit.Check(t, m.engine.Store.Update(func(tx *store.Tx) error {
		testkit.Check(t, tx.DeleteLocal(kindEnds, nameEnds))
		return tx.DeleteLocal(kindBlock, blockName(1))
	}))
	m.signIns(5, time.Minute)
	if _, findings := m.checked(); !strings.Contains(findings, "doesn't match 1 of the digests") {
		t.Errorf("the check found %q", findings)
	}
}

func TestOldLinesExpireWithoutBreakingTheCheck(t *testing.T) {
	m := newLaptop(t)
	m.signIns(10, day)
	testkit.Check(t, m.SendDigest(t.Context()))
	m.signIns(240, day)
	testkit.Check(t, m.Expire())
	m.wantIntact(keepDays)
	m.signIns(1, 0)
	m.wantIntact(keepDays + 1)

	m.now = m.now.AddDate(30, 0, 0)
	testkit.Check(t, m.Expire())
	m.wantIntact(keepActiveDays) // A wrong clock leaves three months' working days.
}

// send hands the province a machine's logs, and returns the bytes of the segments.
func (m *machine) send(to *machine) (size int) {
	held := testkit.Must(to.engine.Heads(testkit.CommuneScope))
	for log, head := range testkit.Must(m.engine.Heads(testkit.CommuneScope)) {
		if log.Class != crdt.ClassBulk {
			m.t.Errorf("a digest is in a log of class %d, and would delay other data", log.Class)
		}
		for seq := held[log].Seq; seq < head.Seq; {
			segment := testkit.Must(m.engine.Segment(log, seq, head.Seq))
			testkit.Check(m.t, to.engine.Ingest(m.t.Context(), []*wire.Segment{segment}))
			size, seq = size+len(testkit.Must(wire.EncodeSegment(segment))), segment.Last()
		}
	}
	return size
}

// Twelve officers sign in five times each, because idle sessions end. Each machine pays for its own digests.
func TestAnOrdinaryDayReachesTheProvinceWithin2KB(t *testing.T) {
	for _, machines := range []int{1, 6} {
		t.Run(fmt.Sprint(machines, " machines"), func(t *testing.T) { sendOrdinaryDay(t, machines) })
	}
}

func sendOrdinaryDay(t *testing.T, machines int) {
	authority := testkit.NewAuthority(t)
	office := make([]*machine, machines)
	for i := range office {
		office[i] = newMachine(t, authority, "Máy một cửa", identity.RoleBox, testkit.CommuneScope)
	}
	province := newMachine(t, authority, "Tỉnh", identity.RoleHub, testkit.ProvinceScope, testkit.CommuneScope)
	officers := strings.Fields(`nguyen-thi-lan hoang-van-thang tran-van-hung nong-thi-mai ly-van-pao dam-thi-hue
		trieu-van-son be-thi-nga ma-van-tuan luc-thi-hoa vuong-van-dinh sung-thi-my`)
	size, sent := 0, 0
	note := func(event access.Event) {
		office[slices.Index(officers, event.Officer)%machines].Note(event)
		if event.ForProvince() {
			sent++
		}
	}
	for step := range 24 * 60 / 8 {
		if officer := officers[step*5%12]; step < 60 {
			note(access.Event{Kind: access.SignIn, Officer: officer})
			for range 8 {
				note(access.Event{Kind: access.Open, Officer: officer, Collection: "dossiers", Record: recordID()})
			}
			complaint := access.Event{Officer: officers[1], Collection: "petitions", Record: recordID(), Restricted: true}
			switch step % 20 {
			case 3:
				note(access.Event{Kind: access.SignInFailed, Officer: officer})
			case 7:
				note(access.Event{Kind: access.Export, Officer: officer, Collection: "dossiers"})
			case 11, 15:
				complaint.Kind = access.Open
				note(complaint)
			case 0, 1, 2, 4, 5:
				complaint.Kind = access.Listed
				note(complaint)
			}
		}
		for _, m := range office {
			m.now = m.now.Add(8 * time.Minute)
			testkit.Check(t, m.SendDigest(t.Context()))
			size += m.send(province)
		}
	}
	t.Logf("%d events took %d bytes", sent, size)
	if size == 0 || size > 2000 {
		t.Errorf("the day took %d bytes, want at most 2,000", size)
	}
	lines := province.lines(listRequest{Elsewhere: true, Commune: testkit.Commune})
	if len(lines) != sent {
		t.Fatalf("the province reads %d events, want %d", len(lines), sent)
	}
	export := province.lines(listRequest{Elsewhere: true, Only: "exports", From: "2026-11-23", To: "2026-11-23"})[2]
	testkit.Equal(t, "the first export", []any{export.Officer, export.About.EN, export.Machine, export.AtMS},
		[]any{officers[11], "Dossiers", "Máy một cửa, Test", testkit.Now().Add(56 * time.Minute).UnixMilli()})
	kept := 0
	for _, m := range office {
		lines, findings := m.checked()
		testkit.Equal(t, "the findings", findings, "")
		kept += lines
	}
	testkit.Equal(t, "the lines kept", kept, sent+60*8)
}

func TestABusyDayIsSplitIntoSeveralDigests(t *testing.T) {
	authority := testkit.NewAuthority(t)
	m := newMachine(t, authority, "Hộp", identity.RoleBox, testkit.CommuneScope)
	province := newMachine(t, authority, "Tỉnh", identity.RoleHub, testkit.ProvinceScope, testkit.CommuneScope)
	for range 400 {
		m.Note(access.Event{Kind: access.Open, Officer: "lan", Record: recordID(), Restricted: true})
	}
	m.now = m.now.Add(digestAfter)
	testkit.Check(t, m.SendDigest(t.Context()))
	m.send(province)
	testkit.Equal(t, "events at the province", len(province.lines(listRequest{Elsewhere: true})), 400)
	m.wantIntact(400)
}

func TestDaysAreVietnamsAndOnlyLeadersAndAdministratorsReadTheLog(t *testing.T) {
	m := newLaptop(t)
	m.now = time.Date(2026, 11, 23, 16, 30, 0, 0, time.UTC) // 23:30 in Vietnam
	m.signIns(2, time.Hour)
	if lines := m.lines(listRequest{From: "2026-11-24"}); len(lines) != 1 || lines[0].Officer != "officer-1" {
		t.Errorf("the second day has %+v", lines)
	}
	for role, allowed := range map[string]bool{"quan-tri": true, "mot-cua": false, "tinh-xem": false} {
		_, err := m.list(t.Context(), route.Caller{Officer: auth.Officer{Roles: []string{role}}}, &listRequest{})
		testkit.Equal(t, "whether "+role+" reads the log", err == nil, allowed)
	}
}

func TestFilterFindsAnOfficerWhoseNameIsEscapedInJSON(t *testing.T) {
	m := newLaptop(t)
	for _, officer := range []string{`console:UBND\lan`, "program:Thu & chi", "lan"} {
		m.Note(access.Event{Kind: access.Export, Officer: officer})
		testkit.Check(t, m.Flush())
		if got := m.lines(listRequest{Officer: officer}); len(got) != 1 {
			t.Errorf("%s has %d lines, want 1", officer, len(got))
		}
	}
}

func TestEachSignInReadsTheSuccessfulOnesFromDigests(t *testing.T) {
	m := newLaptop(t)
	signIns := func() string {
		var officers []string
		found := testkit.Must(m.EachSignIn(t.Context(), testkit.CommuneScope, func(officer string) bool {
			officers = append(officers, officer)
			return true
		}))
		return fmt.Sprint(found, officers)
	}
	m.Note(access.Event{Kind: access.SignInFailed, Officer: "lan"})
	m.signIns(2, day)
	testkit.Equal(t, "before a digest", signIns(), "false []")
	testkit.Check(t, m.SendDigest(t.Context()))
	testkit.Equal(t, "after it", signIns(), "true [officer-0 officer-1]")
}

func TestNeitherADoubtNorACorrectionExpiresLines(t *testing.T) {
	m := newLaptop(t)
	m.signIns(keepDays, day)
	pc := clocktest.New(t, m.now)
	m.cfg.Now, m.cfg.Clock = pc.Now, pc.Clock
	testkit.Check(t, pc.Set(m.now.AddDate(1, 0, 0)))
	testkit.Check(t, m.Expire())
	m.wantIntact(keepDays)
	pc.SetSystem(m.now.AddDate(-17, 0, 0))
	pc.Pass(30 * day)
	testkit.Check(t, m.Expire())
	m.wantIntact(keepDays)
}
