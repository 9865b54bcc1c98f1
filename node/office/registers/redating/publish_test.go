package redating

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestEveryPackHasTheCollections(t *testing.T) {
	for _, office := range []string{"03646", "03646/front", "03646/party"} {
		pack := testkit.Must(packs.Of(office))
		check(t, spans.Check(pack))
		check(t, decisions.Check(pack))
	}
}

func TestNothingIsPublishedIfNoSaveWasMisdated(t *testing.T) {
	pc := newOffice(t).add(0)
	pc.receive(nil)
	pc.reboot(9*day, 0)
	for range 3 {
		pc.receive(nil)
		equal(t, "saves are watched", pc.savedUnderSuspicion() != nil, false)
		pc.reboot(day, noBattery.Sub(pc.Now()))
		equal(t, "saves are watched in doubt", pc.savedUnderSuspicion() != nil, true)
		pc.node.Create("hamlets", values{"Ten": pc.Now().String()})
		pc.answer(0)
	}
	equal(t, "spans", len(pc.node.All(spans.Name())), 0)
}

func TestImportsAreNotRead(t *testing.T) {
	pc := newOffice(t).add(-3 * day)
	row := values{"MaTTHC": birth, "ChuHoSo": "Thử", "NgayTiepNhan": pc.clock.Now().UnixMilli()}
	testkit.Must(pc.node.Upsert(t.Context(), "Hoa", "dossiers", []engine.Row{{Key: "H1", Values: row}}, false))
	pc.answer(0)
	equal(t, "dossiers and spans", []int{len(pc.node.All("dossiers")), len(pc.node.All(spans.Name()))}, "[1 0]")
}

func TestImportTakesNoReceiptOrDeadlineFromTheClock(t *testing.T) {
	pc := newOffice(t).add(year)
	rows := []engine.Row{
		{Key: "H1", Values: values{"MaTTHC": birth, "NgayTiepNhan": pc.Now().UnixMilli()}},
		{Key: "H2", Values: values{"MaTTHC": birth}},
	}
	check(t, pc.desk.AddDeadlines("dossiers", rows))
	c := pc.register("dossiers")
	equal(t, "deadline", pc.show(momentOf(c, c.KPI.Due, rows[0].Defaults))[:len(time.DateOnly)], "2026-11-23")
	equal(t, "defaults without a receipt", len(rows[1].Defaults), 0)
}

func TestSaveUnderAHeldTimeGetsItsProposalWithTheAnswer(t *testing.T) {
	pc := newOffice(t).add(0)
	pc.receive(nil)
	pc.reboot(day, noBattery.Sub(pc.Now()))
	v := pc.receive(nil)
	pc.expectListed(Doubted)
	equal(t, "refused without a proposal", len(testkit.Must(pc.try(DateDecision{}, pc.list()...)).Refused), 1)
	pc.decideAll(DateDecision{Keep: true})
	pc.answer(0)
	pc.receive(nil)
	pc.expectListed(Wrong)
	equal(t, "estimated", pc.list()[0].Estimated, false)
	pc.acceptAll()
	pc.expect(v, "NgayTiepNhan", "2026-11-24 09:30")
}

func TestSaveBeforeAnotherDowntimeIsAnEstimate(t *testing.T) {
	pc := newOffice(t).add(0)
	pc.reboot(day, noBattery.Sub(pc.Now()))
	pc.receive(nil)
	pc.reboot(day, noBattery.Sub(pc.Now()))
	pc.answer(0)
	equal(t, "estimated", pc.list()[0].Estimated, true)
}

func TestPeersDoubtListsOnlyItsOwnSavesUntilItEnds(t *testing.T) {
	pc := newOffice(t).add(0)
	pc.receive(nil)
	pc.hearProvince(year)
	pc.receive(nil)
	pc.reboot(time.Hour, 0)
	pc.expectListed(Doubted)
	pc.hearProvince(0)
	pc.expectListed()
}

func TestRunsBeforeASlowStartArePossiblyWrongBackToAWitness(t *testing.T) {
	pc := newOffice(t).add(0)
	pc.hearProvince(0)
	pc.receive(nil)
	pc.reboot(7*day, -3*day)
	pc.receive(nil)
	pc.reboot(day, -3*day)
	pc.receive(nil)
	pc.hearProvince(0)
	pc.answer(0)
	pc.expectListed(Possible, Wrong)
}

func TestSlowClockThatIsPutRightWhileOffStillListsItsWork(t *testing.T) {
	pc := newOffice(t).add(0)
	pc.reboot(7*day, -3*day)
	pc.receive(nil)
	pc.hearProvince(0)
	pc.reboot(time.Minute, 0)
	pc.hearProvince(0)
	pc.expectListed(Possible)
}

func TestWorkAfterASetbackIsShownAtTheLeadersMachine(t *testing.T) {
	o := newOffice(t)
	pc, leaders := o.add(0), o.add(0)
	v := pc.receive(nil)
	o.pass(2 * day)
	check(t, pc.clock.Set(o.Now().Add(-2*day+time.Hour)))
	pc.tellEngine()
	pc.move(v, "finish", nil) // before the loop has noticed
	pc.publish()
	pc.meet(leaders)
	leaders.expectListed(Possible, SetBack)
	equal(t, "it turns late", leaders.list()[1].TurnsLate, true)
	equal(t, "saved by", leaders.list()[1].SavedBy, []DateAuthor{{chairman.Name, pc.node.ID.String()}})
	pc.reboot(time.Hour, 0)
	pc.receive(nil)
	pc.expectListed(Possible, SetBack, SetBack)

	pc.answer(0)
	pc.meet(leaders)
	leaders.expectListed(Wrong, Wrong)
	leaders.acceptAll()
	leaders.expect(v, "NgayTiepNhan", "2026-11-23 09:30")
	leaders.expect(v, "NgayKetThucXuLy", "2026-11-25 09:30")
}

func TestSetbackOfMinutesIsListedAfterItIsUndone(t *testing.T) {
	pc := newOffice(t).add(0)
	pc.answer(-10 * time.Minute)
	pc.receive(nil)
	pc.hearProvince(0)
	pc.expectListed(SetBack)
	pc.answer(0)
	pc.expectListed(Wrong)
}

func TestSetbackThatAPeerBearsOutLeavesOnlyTheWrongDates(t *testing.T) {
	pc := newOffice(t).add(3 * day)
	pc.receive(nil)
	pc.answer(0)
	pc.receive(nil)
	pc.expectListed(Possible, SetBack)
	pc.hearProvince(0)
	pc.expectListed(Wrong)
}

func TestSetbackIsLeftOutOfEarlierProposalsUntilItIsBorneOut(t *testing.T) {
	pc := newOffice(t).add(0)
	pc.answer(year)
	pc.receive(nil)
	pc.answer(0)
	pc.reboot(time.Minute, 0)
	pc.answer(-3 * day)
	listed := pc.list()[0]
	equal(t, "proposal", pc.show(listed.Dates[0].ProposedMS), "2026-11-23 09:30")
	equal(t, "estimated", listed.Estimated, true)
	leaders := pc.add(0)
	pc.meet(leaders)
	leaders.acceptAll()
	pc.meet(leaders)
	pc.expectListed()
	pc.hearProvince(-3 * day)
	equal(t, "once borne out", pc.show(pc.list()[0].Dates[0].ProposedMS), "2026-11-20 09:30")
}

func TestProposalThatRestsOnALongSetbackIsAnEstimate(t *testing.T) {
	pc := newOffice(t).add(0)
	pc.receive(nil)
	pc.answer(-30 * day)
	equal(t, "estimated", pc.list()[0].Estimated, true)
	pc.hearProvince(-30 * day)
	equal(t, "estimated once borne out", pc.list()[0].Estimated, false)
}
