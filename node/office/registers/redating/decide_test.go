package redating

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/feature/part/parttest"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

// lateDossier is received on Monday and finished on Thursday, by a clock that says Monday.
func lateDossier(t *testing.T) (pc, other *machine, v *engine.View) {
	o := newOffice(t)
	pc, other = o.add(0), o.add(0)
	pc.hearProvince(0)
	v = pc.receive(nil)
	pc.reboot(3*day+time.Hour, -3*day)
	pc.node.Edit("dossiers", v.ID, values{"Phi": int64(8000), "NgayThuPhi": pc.clock.Now().UnixMilli()})
	pc.move(v, "submit", nil)
	pc.move(v, "sign", nil)
	pc.answer(0)
	pc.meet(other)
	return pc, other, v
}

func (m *machine) steps(v *engine.View) (all []string) {
	for _, step := range undo.Standing(m.register(v.Collection), m.get(v)) {
		all = append(all, step.Move, m.show(step.AtMS))
	}
	return all
}

func TestLateDossierCountsAsLateAndStaysSigned(t *testing.T) {
	_, m, v := lateDossier(t)
	c := m.register("dossiers")
	equal(t, "turns late", m.list()[0].TurnsLate, true)
	m.acceptAll()
	m.expect(v, "NgayTiepNhan", "2026-11-23 09:30")
	m.expect(v, "NgayKetThucXuLy", "2026-11-26 10:30")
	m.expect(v, "NgayThuPhi", "2026-11-26 10:30")
	equal(t, "steps", m.steps(v), "[submit 2026-11-26 10:30 sign 2026-11-26 10:30]")
	now := m.get(v)
	equal(t, "late", facts.Stored(c, now.Values).Late, true)
	equal(t, "signed", c.SignedFingerprint(now.Values), c.Fingerprint(now.Values))
	equal(t, "number", now.Values["MaHoSo"], v.Values["MaHoSo"])

	back := undo.Last(c, now, testkit.Must(m.node.History(t.Context(), c.ID, v.ID, "", 50)).Saves)
	after := c.WithChange(now.Values, back.Values)
	equal(t, "taking the step back", []any{after["TrangThaiHoSo"], after["NgayKetThucXuLy"]}, []any{"4", nil})
}

func TestAcceptingTwiceOrApartShiftsOnce(t *testing.T) {
	pc, other, v := lateDossier(t)
	listed := pc.list()
	pc.acceptAll()
	heads := pc.heads()
	equal(t, "the second time", testkit.Must(pc.try(DateDecision{}, listed...)), DatesDecided{})
	equal(t, "logs", pc.heads(), heads)
	other.acceptAll()
	pc.meet(other)
	pc.expectListed()
	pc.expect(v, "NgayKetThucXuLy", "2026-11-26 10:30")
	equal(t, "conflicts", pc.get(v).Conflicts, "[]")
}

func TestMachineWithAnOlderPackRelaysSpansAndShowsCorrections(t *testing.T) {
	pc, _, v := lateDossier(t)
	leaders, dir := pc.add(0), t.TempDir()
	check(t, os.CopyFS(dir, os.DirFS("../../../packs/commune")))
	check(t, os.Remove(filepath.Join(dir, "86-clock.yaml")))
	older := pc.Box("03646")
	older.RestartWith(testkit.Must(schema.Load(os.DirFS(dir))))
	pc.Sync(pc.node, older)
	pc.Sync(older, leaders.node)
	leaders.acceptAll()
	pc.Sync(older, leaders.node)
	pc.Sync(pc.node, older)
	pc.expectListed()
	equal(t, "its record", testkit.Must(older.Get(t.Context(), "dossiers", v.ID)).Values, leaders.get(v).Values)
}

func TestStepTakenApartMergesWithTheCorrection(t *testing.T) {
	pc, other, v := lateDossier(t)
	other.acceptAll()
	pc.pass(time.Hour)
	pc.move(v, "hand-over", nil)
	pc.meet(other)
	equal(t, "conflicts", pc.get(v).Conflicts, "[]")
	equal(t, "steps", pc.steps(v), "[submit 2026-11-26 10:30 sign 2026-11-26 10:30 hand-over 2026-11-26 11:30]")
}

func TestCorrectionDoesNotSettleADispute(t *testing.T) {
	o := newOffice(t)
	pc, other := o.add(-3*day), o.add(0)
	v := pc.receive(nil)
	pc.meet(other)
	pc.move(v, "finish", nil)
	other.move(v, "withdraw", values{"LyDo": "Thử"})
	pc.answer(0)
	pc.meet(other)
	equal(t, "refused", len(testkit.Must(pc.try(DateDecision{}, pc.list()...)).Refused), 1)
	equal(t, "disputes", len(pc.get(v).Disputes), 1)
}

// Each record is made twice at the same moments, by a right clock and by a wrong one.
func TestCorrectedRecordsEqualThoseOfARightClock(t *testing.T) {
	waits := func(m *machine, v *engine.View) *engine.View {
		m.move(v, "papers-missing", values{"GiayToConThieu": []string{"Giấy chứng sinh"}, "LyDo": "Thiếu"})
		m.pass(2 * day)
		m.move(v, "papers-came", nil)
		return v
	}
	otherTerm := func(m *machine) *engine.View {
		term := deadline.Term{Amount: 7, Unit: deadline.WorkingDays}
		answer := testkit.Must(deadline.Compute(term, m.clock.Now(), testkit.Must(m.desk.Calendar())))
		return m.receive(reception.Due{Answer: answer, Term: &term}.Values(m.register("dossiers")))
	}
	nextYear := testkit.Start.Add(2 * year).UnixMilli()
	work := func(m *machine) []*engine.View {
		extended := m.receive(nil)
		m.move(extended, "extend", values{"NgayHenTra": nextYear, "LyDo": "Xác minh"})
		issued := m.create("outgoing", values{"Loai": "TB", "TrichYeu": "Thử", "NguoiKy": "pao"})
		today := m.show(m.clock.Now().UnixMilli())[:10]
		m.node.Edit("outgoing", issued.ID, values{"TrangThai": "issued", "SoDi": "01/TB", "NgayBanHanh": today})
		return []*engine.View{
			extended, issued, m.receive(nil), otherTerm(m), m.receive(values{"NgayHenTra": nextYear}),
			m.create("copies", values{"NguoiYeuCau": "Thử", "GiayTo": "Học bạ", "SoTrang": int64(1), "SoBan": int64(1)}),
			m.create("petitions", values{"NoiDung": "Đường hỏng"}),
			m.create("tasks", values{"NoiDung": "Sửa đường"}),
			m.create("documents", values{"TrichYeu": "Thử"}),
			waits(m, m.receive(nil)), waits(m, otherTerm(m)),
		}
	}
	right := newOffice(t).add(0)
	want := work(right)
	for _, ahead := range []time.Duration{-2*day - 5*time.Hour, year} {
		wrong := newOffice(t).add(ahead)
		got := work(wrong)
		wrong.hearProvince(0)
		wrong.answer(0)
		wrong.acceptAll()
		for i, v := range got {
			a, b := wrong.get(v).Values, right.get(want[i]).Values
			for _, f := range wrong.register(v.Collection).Fields {
				if f.Type == schema.Datetime || f.Type == schema.Date || i == 2 && f.Name == "CachTinhHan" {
					equal(t, v.Collection+" "+f.Name, a[f.Name], b[f.Name])
				}
			}
			equal(t, "steps", wrong.steps(v), right.steps(want[i]))
		}
	}
}

func TestTypedChangedAndDeletedDatesAreNotListed(t *testing.T) {
	pc := newOffice(t).add(-3 * day)
	typed := values{"NgayTiepNhan": pc.Now().Add(-5 * day).UnixMilli(), "NgaySinh": "2026-11-20"}
	pc.receive(typed)
	changed, deleted := pc.receive(nil), pc.receive(nil)
	pc.answer(0)
	pc.expectListed(Wrong, Wrong)
	pc.node.Edit("dossiers", changed.ID, typed)
	pc.node.Write(engine.Change{Collection: "dossiers", Record: &deleted.ID, Delete: true})
	pc.expectListed()
}

func TestAcceptedMistakeIsListedAgainWhenItIsUndone(t *testing.T) {
	o := newOffice(t)
	pc, other := o.add(0), o.add(0)
	accepted := pc.receive(nil)
	pc.move(accepted, "finish", nil)
	pc.receive(nil)
	pc.answer(year)
	during := pc.receive(nil)
	pc.meet(other)
	outdated := other.list()[0]
	equal(t, "refused by a right clock", len(testkit.Must(other.try(DateDecision{}, outdated)).Refused), 1)
	equal(t, "accepted by the wrong one", testkit.Must(pc.try(DateDecision{}, outdated)).Decided, 1)
	pc.answer(0)
	equal(t, "the outdated proposal is refused", len(testkit.Must(pc.try(DateDecision{}, outdated)).Refused), 1)
	pc.expectListed(Wrong, Wrong)
	pc.acceptAll()
	pc.expect(accepted, "NgayTiepNhan", "2026-11-23 09:30")
	pc.expect(during, "NgayTiepNhan", "2026-11-23 09:30")
	equal(t, "steps", pc.steps(accepted), "[finish 2026-11-23 09:30]")
	equal(t, "due", pc.get(accepted).Values["NgayHenTra"], accepted.Values["NgayHenTra"])
}

func TestAnotherDateMovesTheChosenRecordsAlikeAndStays(t *testing.T) {
	pc := newOffice(t).add(-5 * day)
	first := pc.receive(nil)
	pc.pass(time.Hour)
	second := pc.receive(nil)
	pc.answer(0)
	for _, at := range []time.Time{noBattery, pc.Now().Add(day)} {
		_, err := pc.try(DateDecision{AtMS: new(at.UnixMilli())}, pc.list()...)
		testkit.Refused(t, "an impossible date", err, node.Invalid)
	}
	pc.decideAll(DateDecision{AtMS: new(testkit.Start.Add(-3 * day).UnixMilli())})
	pc.expect(first, "NgayTiepNhan", "2026-11-20 09:30")
	pc.expect(second, "NgayTiepNhan", "2026-11-20 10:30")
	pc.answer(time.Hour)
	pc.expectListed()
}

func TestKeptDatesStayAndLeaveEveryMachinesList(t *testing.T) {
	pc, other, v := lateDossier(t)
	other.decideAll(DateDecision{Keep: true})
	pc.meet(other)
	pc.expectListed()
	pc.expect(v, "NgayKetThucXuLy", "2026-11-23 10:30")
}

// hidden answers as the API does for a record that the officer may not read.
type hidden struct{ visible.Source }

func (hidden) Get(context.Context, string, crdt.RecordID) (*engine.View, error) {
	return nil, node.Errorf(node.NotFound, "Không có.", "there is no such record")
}

func TestOnlyALeaderWhoMayReadARecordDecidesIt(t *testing.T) {
	pc := newOffice(t).add(-3 * day)
	pc.create("petitions", values{"NoiDung": "Thử", "HanChe": true})
	pc.answer(0)
	said := &struct{ Body DateDecision }{DateDecision{Keys: []string{pc.list()[0].Key, "nonsense"}}}
	accused, clerk := route.Caller{Officer: chairman, Records: visibletest.All(hidden{})}, pc.leader()
	clerk.Officer.Roles = []string{"mot-cua"}
	_, err := pc.Decide(t.Context(), clerk, said)
	testkit.Refused(t, "a clerk", err, node.Forbidden)
	equal(t, "listed", len(testkit.Must(pc.List(t.Context(), accused, nil)).Records), 0)
	equal(t, "told", testkit.Must(pc.Waiting(t.Context(), accused, nil)).Waiting, false)
	equal(t, "outcome", testkit.Must(pc.Decide(t.Context(), accused, said)), DatesDecided{})
	parttest.WantWaiting(t, pc.Part(), 1)
	pc.expectListed(Wrong)
}

func TestMachinesNumbersGoOnAfterAWrongYear(t *testing.T) {
	now := testkit.Start
	e := testkit.Engine(t, testkit.Key("pc"), engine.Config{
		Scopes: []crdt.Scope{"c/03646"}, Role: identity.RoleLaptop, Now: func() time.Time { return now },
		Series: func() (engine.Series, error) { return engine.Series{Letters: "BL", Digit: 1}, nil },
	})
	var numbers []any
	for _, ahead := range []time.Duration{0, year, 0, year} {
		now = testkit.Start.Add(ahead)
		both := engine.Save{Officer: "Hoa", Class: crdt.ClassRecords, Changes: []engine.Change{
			{Collection: "dossiers", Values: values{"MaTTHC": birth, "ChuHoSo": "Thử"}},
			{Collection: "tasks", Values: values{"NoiDung": "Thử"}},
		}}
		ids := testkit.Must(e.Save(t.Context(), both))
		numbers = append(numbers, testkit.Must(e.Get(t.Context(), "dossiers", ids[0])).Values["MaHoSo"],
			testkit.Must(e.Get(t.Context(), "tasks", ids[1])).Values["So"])
	}
	equal(t, "numbers", numbers,
		"[BL-261123-1001 1-1/2026 BL-271123-1001 1-1/2027 BL-261123-1002 2-1/2026 BL-271123-1002 2-1/2027]")
}

func TestLongListComesInParts(t *testing.T) {
	pc := newOffice(t).add(-3 * day)
	for range maxRows + 1 {
		pc.receive(nil)
	}
	pc.answer(0)
	list := testkit.Must(pc.List(t.Context(), pc.leader(), nil))
	equal(t, "more", list.More, true)
	equal(t, "decided", testkit.Must(pc.try(DateDecision{}, list.Records...)).Decided, maxRows)
	pc.expectListed(Wrong)
}

func TestHandoverUnderAWrongClockIsListedAndThenCountsFromItsTrueTime(t *testing.T) {
	for _, ahead := range []time.Duration{year, -year} {
		pc := newOffice(t).add(0)
		pc.hearProvince(0)
		v := pc.receive(values{"GiaoCho": chairman.ID})
		pc.reboot(day, ahead)
		pc.answer(ahead)
		c := pc.register("dossiers")
		testkit.Must(pc.saver().Assign(t.Context(), c, pc.get(v), deputy, steps.Away))
		pc.answer(0)
		pc.acceptAll()
		if all := facts.Tenures(c, pc.get(v).Values); pc.show(all[len(all)-1].SinceMS) != "2026-11-24 09:30" {
			t.Errorf("under a clock that is %v ahead, the holders are %+v", ahead, all)
		}
	}
}
