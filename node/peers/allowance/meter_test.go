package allowance

import (
	"errors"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

var check, equal = testkit.Check, testkit.Equal

// box is a main machine with an allowance of 100 MB, on a real store whose writes are counted and can fail.
type box struct {
	*Meter
	Items
	t                *testing.T
	self, pc, server *datadir.Self
	now              time.Time
	writes, changes  int
	diskError        error
}

func (b *box) StoreLocal(kind, name string, value []byte) error {
	if b.writes++; b.diskError != nil {
		return b.diskError
	}
	return b.Items.StoreLocal(kind, name, value)
}

func newBox(t *testing.T) *box {
	a := testkit.NewAuthority(t)
	b := &box{
		t: t, server: a.Certify("server", identity.RoleHub, testkit.ProvinceScope, testkit.CommuneScope),
		pc:   a.Certify("pc", identity.RoleLaptop, testkit.CommuneScope),
		self: a.Certify("main", identity.RoleBox, testkit.CommuneScope),
	}
	b.Items = testkit.EngineOf(t, b.self)
	b.start()
	b.at("2026-12-20 09:00")
	check(t, b.set(AllowanceChange{LimitMB: 100, RenewalDay: 1}))
	b.writes, b.changes = 0, 0
	return b
}

// start opens the meter without closing the one before, as after a power cut.
func (b *box) start() {
	b.Meter = Open(Config{
		Items: b, Directory: b.self.Directory, Log: testkit.Log,
		Now: func() time.Time { return b.now }, Changed: func() { b.changes++ },
	})
}

func (b *box) at(moment string) {
	b.now = testkit.Must(time.Parse("2006-01-02 15:04Z07", moment+"+07"))
}

// use counts traffic with the province, and runs the loop if that wakes it.
func (b *box) use(bytes int) {
	b.Count(b.server.Claims.PeerKey, bytes)
	select {
	case <-b.wake:
		check(b.t, b.review(b.t.Context()))
	default:
	}
}

func (b *box) want(usedMB int, low bool) {
	b.t.Helper()
	equal(b.t, "the megabytes used", b.snapshot().Month.UsedBytes/megabyte, usedMB)
	equal(b.t, "files wait", b.IsLow(), low)
}

func TestFilesWaitFromNineTenthsUntilTheOfficesMidnight(t *testing.T) {
	b := newBox(t)
	b.use(90*megabyte - 1)
	b.want(89, false)
	b.use(1)
	equal(t, "announcements", b.changes, 1)
	b.at("2026-12-31 23:59")
	b.use(30 * megabyte)
	b.want(120, true)
	b.at("2027-01-01 00:00")
	b.use(1)
	b.want(0, false)
	equal(t, "announcements", b.changes, 2)
}

func TestTheOfficesOwnTrafficIsFree(t *testing.T) {
	b := newBox(t)
	b.Count(b.pc.Claims.PeerKey, 500*megabyte)
	b.want(0, false)
}

func TestAMachineWithoutAnAllowanceCountsAndWritesNothing(t *testing.T) {
	b := newBox(t)
	b.use(95 * megabyte)
	check(t, b.set(AllowanceChange{RenewalDay: 1}))
	b.start()
	b.writes = 0
	b.use(500 * megabyte)
	check(t, b.flush())
	b.want(0, false)
	equal(t, "writes", b.writes, 0)
}

func TestAPowerCutForgetsLessThanAMegabyteAndAStopNothing(t *testing.T) {
	b := newBox(t)
	b.use(0)
	for range 10*1024 + 1000 {
		b.use(1024)
	}
	equal(t, "writes", b.writes, 10)
	b.start()
	b.use(7)
	check(t, (&Service{Meter: b.Meter}).Part().Close())
	b.start()
	equal(t, "the bytes used", b.snapshot().Month.UsedBytes, 10*megabyte+7)
}

func TestAJumpingClockGainsNoMonthTwice(t *testing.T) {
	b := newBox(t)
	b.use(95 * megabyte)
	b.at("2035-06-01 12:00")
	b.use(95 * megabyte)
	for range 2 * monthsKept {
		for _, moment := range []string{"2026-12-21 09:00", "2001-01-01 00:00", "2035-06-02 12:00"} {
			b.at(moment)
			b.use(1)
			check(t, b.flush())
			b.start()
			b.want(95, true)
		}
	}
	b.at("2026-12-22 09:00")
	b.want(95, true)
	b.at("2027-01-01 09:00")
	b.want(0, false)
}

func TestAMonthThatTheClockEnteredEarlyRenewsWhenItReallyBegins(t *testing.T) {
	for _, switchedOn := range []string{"2027-01-01 00:00", "2027-01-04 07:30"} {
		b := newBox(t)
		b.at("2027-01-20 09:00")
		b.use(95 * megabyte)
		for _, moment := range []string{"2026-12-21 09:00", "2027-01-21 10:00", "2026-12-22 09:00"} {
			b.at(moment)
			b.want(95, true)
		}
		b.use(megabyte)
		b.start()
		b.at(switchedOn)
		b.want(0, false)
	}
}

func TestAClockThatStaysYearsBehindStillRenewsEveryMonth(t *testing.T) {
	b := newBox(t)
	b.at("2001-01-10 00:00")
	for range 2 * monthsKept {
		b.use(95 * megabyte)
		b.want(95, true)
		b.now = b.now.AddDate(0, 1, 0)
	}
	equal(t, "the months kept", len(b.snapshot().Others), monthsKept)
}

func TestAChangeKeepsTheCountUnlessItCorrectsIt(t *testing.T) {
	b := newBox(t)
	b.use(95 * megabyte)
	check(t, b.set(AllowanceChange{LimitMB: 200, RenewalDay: 15}))
	b.want(95, false)
	check(t, b.set(AllowanceChange{LimitMB: 200, RenewalDay: 15, UsedMB: new(190)}))
	b.start()
	b.at("2027-01-14 23:59")
	b.want(190, true)
	b.at("2027-01-15 00:00")
	b.want(0, false)
}

func TestAFailingDiskRefusesAChangeButStillPausesFiles(t *testing.T) {
	b := newBox(t)
	b.diskError = errors.New("broken")
	equal(t, "the error", b.set(AllowanceChange{LimitMB: 500, RenewalDay: 1}), b.diskError)
	b.Count(b.server.Claims.PeerKey, 95*megabyte)
	equal(t, "the error", b.review(t.Context()), b.diskError)
	b.want(95, true)
	equal(t, "announcements", b.changes, 1)
}

func TestADamagedAccountCountsAsNone(t *testing.T) {
	b := newBox(t)
	check(t, b.StoreLocal(itemKind, itemName, []byte(`{"limit_mb": 5, "month": 1}`)))
	b.start()
	equal(t, "the allowance", b.LimitMB(), 0)
}
