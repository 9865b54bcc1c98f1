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
	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/access"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
	"github.com/vungxa/vungxa/node/internal/testkit/nodetest"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store"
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

func newMachine(t *testing.T, a *nodetest.Authority, name string, role identity.Role, scopes ...crdt.Scope) *machine {
	self := a.Certify(name, role, scopes...)
	m := &machine{t: t, engine: nodetest.Engine(t, self), now: nodetest.Now()}
	m.Log = New(Config{
		Store: m.engine.Store, Engine: m.engine.Engine, Self: self,
		Pack: func() *schema.Pack { return nodetest.Pack(t) }, Now: func() time.Time { return m.now },
	})
	return m
}

func newLaptop(t *testing.T) *machine {
	return newMachine(t, nodetest.NewAuthority(t), "Máy một cửa", identity.RoleLaptop, nodetest.CommuneScope)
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
	nodetest.Must(m.t, m.Flush())
}

func (m *machine) checked() (lines int, findings string) {
	result := enginetest.Must(m.Check(m.t.Context()))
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
	return enginetest.Must(m.list(m.t.Context(), chairman, &request)).Lines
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
	nodetest.Must(t, m.Flush())
	m.Note(access.Event{Kind: access.SignInFailed, Officer: "lan"})
	nodetest.Must(t, m.Flush())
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
	nodetest.Must(t, m.Flush())
	m.wantIntact(maxPending + 1)
}

func TestCheckFindsEveryKindOfTampering(t *testing.T) {
	edit := func(first uint64, change func([]byte) []byte) func(*store.Tx) error {
		return func(tx *store.Tx) error {
			return tx.PutLocal(kindBlock, blockName(first), change(enginetest.Must(tx.Local(kindBlock, blockName(first)))))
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
			b := enginetest.Must(tx.Local(kindEnds, nameEnds))
			return tx.PutLocal(kindEnds, nameEnds, bytes.Replace(b, []byte(`"sent":0`), []byte(`"sent":130`), 1))
		}, "signature"},
	} {
		t.Run(name, func(t *testing.T) {
			m := newLaptop(t)
			m.signIns(130, time.Second)
			m.wantIntact(130)
			nodetest.Must(t, m.engine.Store.Update(c.tamper))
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
	nodetest.Must(t, m.SendDigest(t.Context()))
	m.wantIntact(3)
	nodetest.Must(t, m.engine.Store.Update(func(tx *store.Tx) error {
		nodetest.Must(t, tx.DeleteLocal(kindEnds, nameEnds))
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
	nodetest.Must(t, m.SendDigest(t.Context()))
	m.signIns(240, day)
	nodetest.Must(t, m.Expire())
	m.wantIntact(keepDays)
	m.signIns(1, 0)
	m.wantIntact(keepDays + 1)

	m.now = m.now.AddDate(30, 0, 0)
	nodetest.Must(t, m.Expire())
	m.wantIntact(keepActiveDays) // A wrong clock leaves three months' working days.
}

// send hands the province a machine's logs, and returns the bytes of the segments.
func (m *machine) send(to *machine) (size int) {
	held := enginetest.Must(to.engine.Heads(nodetest.CommuneScope))
	for log, head := range enginetest.Must(m.engine.Heads(nodetest.CommuneScope)) {
		if log.Class != crdt.ClassBulk {
			m.t.Errorf("a digest is in a log of class %d, and would delay other data", log.Class)
		}
		for seq := held[log].Seq; seq < head.Seq; {
			segment := enginetest.Must(m.engine.Segment(log, seq, head.Seq))
			nodetest.Must(m.t, to.engine.Ingest(m.t.Context(), []*wire.Segment{segment}))
			size, seq = size+len(enginetest.Must(wire.EncodeSegment(segment))), segment.Last()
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
	authority := nodetest.NewAuthority(t)
	office := make([]*machine, machines)
	for i := range office {
		office[i] = newMachine(t, authority, "Máy một cửa", identity.RoleBox, nodetest.CommuneScope)
	}
	province := newMachine(t, authority, "Tỉnh", identity.RoleHub, nodetest.ProvinceScope, nodetest.CommuneScope)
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
			nodetest.Must(t, m.SendDigest(t.Context()))
			size += m.send(province)
		}
	}
	t.Logf("%d events took %d bytes", sent, size)
	if size == 0 || size > 2000 {
		t.Errorf("the day took %d bytes, want at most 2,000", size)
	}
	lines := province.lines(listRequest{Elsewhere: true, Commune: nodetest.Commune})
	if len(lines) != sent {
		t.Fatalf("the province reads %d events, want %d", len(lines), sent)
	}
	export := province.lines(listRequest{Elsewhere: true, Only: "exports", From: "2026-03-04", To: "2026-03-04"})[2]
	enginetest.Equal(t, "the first export", []any{export.Officer, export.About.EN, export.Machine, export.AtMS},
		[]any{officers[11], "Dossiers", "Máy một cửa, Test", nodetest.Now().Add(56 * time.Minute).UnixMilli()})
	kept := 0
	for _, m := range office {
		lines, findings := m.checked()
		enginetest.Equal(t, "the findings", findings, "")
		kept += lines
	}
	enginetest.Equal(t, "the lines kept", kept, sent+60*8)
}

func TestABusyDayIsSplitIntoSeveralDigests(t *testing.T) {
	authority := nodetest.NewAuthority(t)
	m := newMachine(t, authority, "Hộp", identity.RoleBox, nodetest.CommuneScope)
	province := newMachine(t, authority, "Tỉnh", identity.RoleHub, nodetest.ProvinceScope, nodetest.CommuneScope)
	for range 400 {
		m.Note(access.Event{Kind: access.Open, Officer: "lan", Record: recordID(), Restricted: true})
	}
	m.now = m.now.Add(digestAfter)
	nodetest.Must(t, m.SendDigest(t.Context()))
	m.send(province)
	enginetest.Equal(t, "events at the province", len(province.lines(listRequest{Elsewhere: true})), 400)
	m.wantIntact(400)
}

func TestDaysAreVietnamsAndOnlyLeadersAndAdministratorsReadTheLog(t *testing.T) {
	m := newLaptop(t)
	m.now = time.Date(2026, 3, 4, 16, 30, 0, 0, time.UTC) // 23:30 in Vietnam
	m.signIns(2, time.Hour)
	if lines := m.lines(listRequest{From: "2026-03-05"}); len(lines) != 1 || lines[0].Officer != "officer-1" {
		t.Errorf("the second day has %+v", lines)
	}
	for role, allowed := range map[string]bool{"quan-tri": true, "mot-cua": false, "tinh-xem": false} {
		_, err := m.list(t.Context(), route.Caller{Officer: auth.Officer{Roles: []string{role}}}, &listRequest{})
		enginetest.Equal(t, "whether "+role+" reads the log", err == nil, allowed)
	}
}

func TestFilterFindsAnOfficerWhoseNameIsEscapedInJSON(t *testing.T) {
	m := newLaptop(t)
	for _, officer := range []string{`console:UBND\lan`, "program:Thu & chi", "lan"} {
		m.Note(access.Event{Kind: access.Export, Officer: officer})
		nodetest.Must(t, m.Flush())
		if got := m.lines(listRequest{Officer: officer}); len(got) != 1 {
			t.Errorf("%s has %d lines, want 1", officer, len(got))
		}
	}
}
