package numbering

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/base/deadline"
)

const weekend = 72 * time.Hour

var friday = time.Date(2030, 12, 20, 16, 0, 0, 0, deadline.Vietnam)

// holderOnFriday returns a holder with a real clock, whose last numbers are 40, and a PC.
func holderOnFriday(t *testing.T) (box, pc *machine, hardware *clocktest.Machine) {
	o := newOffice(t)
	o.Advance(friday.Sub(o.Now()))
	box, pc, hardware = o.add("box"), o.add("pc"), clocktest.New(t, friday)
	box.cfg.Clock, box.cfg.Now = hardware.Clock, hardware.Now
	for _, register := range []string{incoming, outgoing} {
		box.appoint(register, box)
		box.confirm(register, 40)
	}
	box.meet(pc)
	return box, pc, hardware
}

// holderWithADeadBattery is like holderOnFriday, after the holder has been off for some time.
func holderWithADeadBattery(t *testing.T, off time.Duration) (box, pc *machine) {
	box, pc, hardware := holderOnFriday(t)
	box.Advance(off)
	hardware.Reboot(time.Date(2009, 1, 1, 0, 0, 0, 0, time.UTC))
	box.cfg.Clock, box.cfg.Now = hardware.Clock, hardware.Now
	box.node.Clock.Shift(-off)
	box.node.Clock.Doubt(true)
	return box, pc
}

func (m *machine) wantIssued(id crdt.RecordID, number, day any) {
	m.t.Helper()
	values := m.view(outgoing, id).Values
	equal(m.t, "the number and the date", []any{values["SoDi"], values["NgayBanHanh"]}, []any{number, day})
}

func (m *machine) answerClock(now time.Time) {
	check(m.t, m.cfg.Clock.Set(now))
	m.give()
}

func TestHolderInDoubtTakesTheIssuingMachinesDate(t *testing.T) {
	box, pc := holderWithADeadBattery(t, weekend)
	monday, arrived := pc.issue("QĐ"), pc.receive()
	pc.meet(box)
	pc.Advance(24 * time.Hour)
	tuesday := pc.issue("QĐ")
	pc.meet(box)
	pc.wantIssued(monday, "41/QĐ-UBND", "2030-12-23")
	pc.wantIssued(tuesday, "42/QĐ-UBND", "2030-12-24")
	equal(t, "the incoming number", pc.arrival(arrived), "41")
	equal(t, "the holder's own day", box.status().Today, "2030-12-20")
	equal(t, "its doubt", box.series(outgoing).Doubted, true)
}

func TestDocumentWaitsForAnAnswerIfBothMachinesDoubt(t *testing.T) {
	box, pc := holderWithADeadBattery(t, weekend)
	pc.node.Clock.Doubt(true)
	own, other := box.issue("QĐ"), pc.issue("QĐ")
	pc.meet(box)
	box.wantIssued(own, nil, nil)
	box.wantIssued(other, nil, nil)
	refused(t, "confirming in doubt", box.tryConfirm(outgoing, NumberConfirmation{Last: 40}), node.Conflict)
	box.answerClock(pc.Now())
	box.wantIssued(own, "41/QĐ-UBND", "2030-12-23")
	box.wantIssued(other, "42/QĐ-UBND", "2030-12-23")
}

func TestLateRequestGetsNoDateBeforeTheLastNumbers(t *testing.T) {
	box, pc := holderWithADeadBattery(t, weekend)
	laptop := box.add("laptop")
	late := laptop.issue("QĐ")
	pc.Advance(24 * time.Hour)
	pc.issue("QĐ")
	pc.meet(box)
	laptop.meet(box)
	box.wantIssued(late, nil, nil)
	box.answerClock(pc.Now())
	box.wantIssued(late, "42/QĐ-UBND", "2030-12-24")
}

func TestHolderInDoubtGivesNoNumberOfLastYearInJanuary(t *testing.T) {
	box, pc := holderWithADeadBattery(t, 13*24*time.Hour)
	id := pc.issue("QĐ")
	pc.meet(box)
	box.answerClock(pc.Now())
	box.wantIssued(id, nil, nil)
	check(t, box.tryConfirm(outgoing, NumberConfirmation{Today: "2031-01-02"}))
	box.wantIssued(id, "01/QĐ-UBND", "2031-01-02")
}

func TestContradictedHolderTakesNoOtherDayFromWorkDoneApart(t *testing.T) {
	box, pc, hardware := holderOnFriday(t)
	sameDay := pc.issue("QĐ")
	pc.Advance(weekend)
	apart := pc.issue("QĐ")
	pc.Advance(time.Hour)
	hardware.Hear(clock.Peer{Device: "pc", Time: pc.Now()})
	connected := pc.issue("QĐ")
	pc.meet(box)
	box.wantIssued(sameDay, "41/QĐ-UBND", "2030-12-20")
	box.wantIssued(apart, nil, nil)
	box.wantIssued(connected, "42/QĐ-UBND", "2030-12-23")
}

func TestHolderInDoubtTakesNoDayThatItsProvinceHasNotReached(t *testing.T) {
	box, pc := holderWithADeadBattery(t, weekend)
	box.cfg.Clock.Hear(clock.Peer{Device: "province", IsServer: true, Time: pc.Now()})
	pc.Advance(weekend)
	id := pc.issue("QĐ")
	pc.meet(box)
	box.wantIssued(id, nil, nil)
}
