package redating

import (
	"testing"
	"time"
)

// image copies a machine's disk, and returns a function that starts the machine from that copy with a right clock.
func (m *machine) image() (putBack func()) {
	openStore, putClockBack := m.node.Image(), m.clock.Image()
	return func() {
		m.node = openStore()
		m.desk.Engine, m.desk.Now = m.node, m.node.Clock.Now
		putClockBack(m.Now())
		m.start()
	}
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
