package redating

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/testkit"
)

// image copies a machine's disk, and returns a function that starts the machine from that copy with a right clock.
func (m *machine) image() (putBack func()) {
	openStore, putClockBack := m.node.Image(), m.clock.Image()
	return func() {
		putClockBack(m.Now())
		m.startOn(openStore())
	}
}

func (m *machine) startOn(store *testkit.Node) {
	m.node, m.desk.Engine, m.desk.Now = store, store, store.Clock.Now
	m.start()
}

func TestRollbackListsNoneOfTheRightDatesThatComeBack(t *testing.T) {
	o := newOffice(t)
	pc, leaders := o.add(0), o.add(0)
	pc.receive(nil)
	putBack := pc.image()
	pc.receive(nil)
	pc.meet(leaders)
	o.pass(90 * day)
	putBack()
	equal(t, "the clock is in doubt", pc.clock.Doubted(), true)
	pc.meet(leaders)
	pc.expectListed()

	misdated := pc.receive(nil)
	pc.answer(0)
	pc.expectListed(Wrong)
	equal(t, "the listed record", pc.list()[0].ID, misdated.ID.String())
}

func TestRollbackKeepsTheWrongDatesThatWereListed(t *testing.T) {
	for name, off := range map[string]time.Duration{"unnoticed": day, "with a doubt": 90 * day} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t)
			pc, leaders := o.add(0), o.add(0)
			pc.receive(nil)
			putBack := pc.image()
			pc.reboot(day, noBattery.Sub(pc.Now()))
			misdated := pc.receive(nil)
			pc.answer(0)
			pc.meet(leaders)
			o.pass(off)
			putBack()
			pc.answer(0)
			pc.meet(leaders)
			pc.expectListed(Wrong)
			pc.acceptAll()
			pc.expect(misdated, "NgayTiepNhan", "2026-11-24 09:30")
		})
	}
}

func TestWrongDateThatLosesAForkStaysListed(t *testing.T) {
	o := newOffice(t)
	pc, leaders := o.add(0), o.add(0)
	pc.receive(nil)
	putBack, log := pc.image(), pc.node.Log()
	forkAt := pc.heads()[log].Seq
	pc.receive(nil)
	pc.meet(leaders)
	o.pass(90 * day)
	putBack()
	pc.receive(nil)
	pc.answer(0)
	pc.receive(nil)

	check(t, pc.node.GiveWay(testkit.Must(leaders.node.Segment(log, forkAt, 0))))
	pc.meet(leaders)
	pc.expectListed(Wrong)
	equal(t, "the proposal", o.show(pc.list()[0].Dates[0].ProposedMS), "2027-02-21 09:30")
}

func TestCopyFromTheMiddleOfAWrongPeriodListsThatWholePeriodAndNoMore(t *testing.T) {
	for name, keepsClock := range map[string]bool{"a backup": false, "a copy of the folder": true} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t)
			pc, leaders := o.add(0), o.add(0)
			pc.reboot(day, noBattery.Sub(pc.Now()))
			pc.receive(nil)
			pc.publish()
			openStore, putClockBack := pc.node.Backup(), pc.clock.Image()
			pc.start()
			o.pass(time.Hour)
			pc.receive(nil)
			pc.answer(0)
			pc.receive(nil)
			pc.meet(leaders)

			o.pass(day)
			if keepsClock {
				putClockBack(o.Now())
			} else {
				pc.clock = clocktest.New(t, o.Now())
			}
			pc.startOn(openStore())
			pc.answer(0)
			pc.meet(leaders)
			pc.expectListed(Wrong, Wrong)
		})
	}
}

func TestCorrectionOnACopyLeavesOutWhatTheOriginalSavedLater(t *testing.T) {
	o := newOffice(t)
	pc, leaders := o.add(0), o.add(0)
	pc.answer(year)
	pc.receive(nil)
	openStore, putClockBack := pc.node.Backup(), pc.clock.Image()
	check(t, pc.clock.Set(o.Now()))
	pc.tellEngine()
	pc.receive(nil)
	pc.meet(leaders)

	o.pass(day)
	putClockBack(o.Now())
	pc.startOn(openStore())
	pc.meet(leaders)
	pc.answer(0)
	pc.expectListed(Wrong)
}

func TestSpanInAnEarlierLogIsStillRevised(t *testing.T) {
	pc := newOffice(t).add(0)
	pc.reboot(day, noBattery.Sub(pc.Now()))
	pc.receive(nil)
	pc.expectListed(Doubted)
	begun, err := pc.node.GoOnElsewhere(pc.node.Log())
	check(t, err)
	equal(t, "a new log has begun", begun, true)
	pc.expectListed(Doubted)
	pc.answer(0)
	pc.expectListed(Wrong)
}
