package workflow_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

const day = 24 * time.Hour

var (
	clerk      = auth.Officer{ID: "hoa", Name: "Hoa", Roles: []string{"mot-cua"}}
	specialist = auth.Officer{ID: "son", Name: "Sơn", Roles: []string{"chuyen-mon"}}
	chairman   = auth.Officer{ID: "pao", Name: "Páo", Roles: []string{"lanh-dao"}}
)

// record is one record on one machine of an office.
type record struct {
	t     *testing.T
	world *testkit.World
	node  *testkit.Node
	staff []auth.Officer
	c     *schema.Collection
	id    crdt.RecordID
}

func newRecord(t *testing.T, collection string, said values, staff ...auth.Officer) *record {
	r := &record{t: t, world: testkit.NewWorld(t), staff: staff}
	r.node = r.world.Box("03646")
	r.c, _ = testkit.Pack(t).Collection(collection)
	r.id = r.node.Create(collection, said)
	return r
}

// newDossier returns a dossier of civil status, received now and due in three days.
func newDossier(t *testing.T, staff ...auth.Officer) *record {
	return newRecord(t, "dossiers", values{
		"MaTTHC": "1.001193", "ChuHoSo": "Vàng Thị Thử", "TrangThaiHoSo": "2",
		"NgayTiepNhan": testkit.Start.UnixMilli(), "NgayHenTra": in(3 * day),
	}, staff...)
}

func in(d time.Duration) int64 { return testkit.Start.Add(d).UnixMilli() }

func (r *record) giveField(to auth.Officer, field string) {
	_, err := r.node.Save(r.t.Context(), engine.Save{
		Officer: "admin", Class: crdt.ClassRecords, Keeper: "officers", Changes: []engine.Change{{
			Collection: "officers", Values: values{"TenDangNhap": to.ID, "HoTen": to.Name, "LinhVuc": []string{field}},
		}},
	})
	testkit.Check(r.t, err)
}

func (r *record) office(me auth.Officer) *workflow.Office {
	desk := &reception.Desk{Engine: r.node, Pack: func() *schema.Pack { return testkit.Pack(r.t) }, Now: r.node.Clock.Now}
	return &workflow.Office{
		Engine: r.node, Whole: r.node, Desk: desk, Officers: r.staff, Me: me, History: r.node.History,
	}
}

func (r *record) view() *engine.View { return testkit.Must(r.node.Get(r.t.Context(), r.c.ID, r.id)) }

func (r *record) store(me auth.Officer, changes ...engine.Change) error {
	_, err := r.node.Save(r.t.Context(), engine.Save{Officer: me.Name, Class: crdt.ClassRecords, Changes: changes})
	return err
}

func (r *record) edit(me auth.Officer, said values) error {
	change := engine.Change{Collection: r.c.ID, Record: &r.id, Seen: r.view().Version, Values: said}
	changes, err := r.office(me).Complete(r.t.Context(), r.c, change)
	if err != nil {
		return err
	}
	return r.store(me, changes...)
}

func (r *record) try(me auth.Officer, move string, said values) error {
	writes, err := r.office(me).Move(r.view(), r.view().Version, move, said)
	if err != nil {
		return err
	}
	return r.edit(me, writes)
}

func (r *record) take(me auth.Officer, move string, said values) {
	r.t.Helper()
	testkit.Check(r.t, r.try(me, move, said))
}

func (r *record) saves() []engine.Saved {
	return testkit.Must(r.node.History(r.t.Context(), r.c.ID, r.id, "", 100)).Saves
}

func (r *record) last() *undo.Reversal { return undo.Last(r.c, r.view(), r.saves()) }

func (r *record) takeBack(me auth.Officer, id, reason string) error {
	change, err := r.office(me).TakeBack(r.t.Context(), r.view(), r.saves(), id, reason)
	if err != nil {
		return err
	}
	return r.store(me, change)
}

func (r *record) undo(me auth.Officer) {
	r.t.Helper()
	testkit.Check(r.t, r.takeBack(me, r.last().ID, "Bấm nhầm"))
}

// nextIs compares the next steps of all the staff, with "-" for none.
func (r *record) nextIs(want string) {
	r.t.Helper()
	var got []string
	for _, officer := range r.staff {
		_, next, err := r.office(officer).Steps(r.view())
		testkit.Check(r.t, err)
		if got = append(got, "-"); next != nil {
			got[len(got)-1] = next.ID
		}
	}
	testkit.Equal(r.t, "the next steps", strings.Join(got, " "), want)
}

func (r *record) has(want values) {
	r.t.Helper()
	for name, value := range want {
		testkit.Equal(r.t, name, r.view().Values[name], value)
	}
}

func (r *record) stepsAre(want string) {
	r.t.Helper()
	var got []string
	for _, step := range undo.Standing(r.c, r.view()) {
		got = append(got, step.Move)
	}
	testkit.Equal(r.t, "the steps", strings.Join(got, " "), want)
}

func (r *record) awaitingApproval() (n int) {
	for _, queue := range workflow.ApprovalQueues(r.c) {
		queue.Query.Limit = 1
		n += testkit.Must(r.node.Search(r.t.Context(), queue.Query)).Total
	}
	return n
}

func TestDossierGoesFromCounterToSignature(t *testing.T) {
	r := newDossier(t, clerk, specialist, chairman)
	r.giveField(specialist, "Tư pháp - Hộ tịch")
	r.nextIs("assign-by-field process assign-by-field")
	r.take(clerk, "assign-by-field", nil)
	r.has(values{"GiaoCho": "son", "TrangThaiHoSo": "2"})
	r.nextIs("- process -")
	r.take(specialist, "process", nil)
	r.nextIs("- submit -")
	r.take(specialist, "submit", nil)
	r.nextIs("- - sign")
	testkit.Equal(t, "approvals", r.awaitingApproval(), 1)
	testkit.Refused(t, "signing by the specialist", r.try(specialist, "sign", nil), node.Forbidden)

	r.take(chairman, "send-back", values{"YKien": "Sai tên mẹ"})
	testkit.Equal(t, "approvals", r.awaitingApproval(), 0)
	testkit.Refused(t, "signing what isn't submitted", r.try(chairman, "sign", nil), node.Conflict)
	r.nextIs("- submit -")
	r.take(specialist, "submit", nil)
	r.take(chairman, "sign", nil)
	r.has(values{"TrangThaiHoSo": "9", "TrinhKyLuc": nil, "NgayKetThucXuLy": in(0)})
	r.take(clerk, "hand-over", nil)
	r.has(values{"TrangThaiHoSo": "10", "NguoiTra": "Hoa"})
	r.stepsAre("assign-by-field process submit send-back submit sign hand-over")
}

func TestSmallOfficeSkipsSteps(t *testing.T) {
	r := newDossier(t, clerk)
	r.nextIs("finish")
	testkit.Refused(t, "submitting to nobody", r.try(clerk, "submit", nil), node.Conflict)
	testkit.Refused(t, "assigning to nobody", r.try(clerk, "assign-by-field", nil), node.Conflict)
	r.take(clerk, "extend", values{"NgayHenTra": in(9 * day), "LyDo": "Mưa lũ"})
	r.take(clerk, "hand-over", nil)
	r.has(values{"TrangThaiHoSo": "10"})

	newDossier(t, clerk, specialist).nextIs("finish finish")
}

func TestUnassignedDossierLeadsToTheLeadersSignature(t *testing.T) {
	r := newDossier(t, clerk, specialist, chairman)
	r.nextIs("submit submit finish")
	r.take(clerk, "submit", nil)
	r.nextIs("- - sign")

	registered := values{"MaTTHC": "1.001193", "ChuHoSo": "Vàng Thị Thử", "TrangThaiHoSo": "1"}
	r = newRecord(t, "dossiers", registered, clerk, chairman)
	r.nextIs("process finish")
	r.take(clerk, "process", nil)
	r.nextIs("submit -")
}

func TestExtensionWaitsForALeader(t *testing.T) {
	r := newDossier(t, clerk, chairman)
	r.world.Advance(5 * day)
	later := values{"NgayHenTra": in(9 * day), "LyDo": "Chờ xác minh"}
	r.nextIs("request-extension extend")
	testkit.Refused(t, "extending", r.try(clerk, "extend", later), node.Forbidden)
	testkit.Refused(t, "extending in the form", r.edit(clerk, values{"NgayHenTra": in(9 * day)}), node.Invalid)
	past := values{"NgayHenTra": in(4 * day), "LyDo": "Chờ xác minh"}
	testkit.Refused(t, "asking for a past date", r.try(clerk, "request-extension", past), node.Invalid)

	r.take(clerk, "request-extension", later)
	r.has(values{"NgayHenTra": in(3 * day), "HenTraLanDau": nil, "LyDo": nil})
	r.nextIs("submit approve-extension")
	r.take(chairman, "decline-extension", values{"YKien": "Làm xong trong hôm nay"})
	r.has(values{"NgayHenTra": in(3 * day), "HanDeNghi": nil})

	r.take(clerk, "request-extension", later)
	r.take(chairman, "approve-extension", nil)
	r.has(values{"NgayHenTra": in(9 * day), "HenTraLanDau": in(3 * day), "LyDo": "Chờ xác minh", "XinGiaHanLuc": nil})
	testkit.Equal(t, "the slip", reception.Printed(r.c, r.view())[0].Values["reason"], "Chờ xác minh")

	r.undo(chairman)
	r.has(values{"NgayHenTra": in(3 * day), "HenTraLanDau": nil, "GiaHanLuc": nil, "HanDeNghi": in(9 * day)})
}

func TestWithdrawalEndsRequestsAndIsNoResult(t *testing.T) {
	r := newDossier(t, clerk, chairman)
	r.take(clerk, "submit", nil)
	r.take(clerk, "withdraw", values{"LyDo": "Không còn nhu cầu"})
	r.has(values{"TrinhKyLuc": nil})
	desk := r.office(clerk).Desk
	testkit.Equal(t, "in a list", desk.Mark(r.c, r.view().Values).Says.VI, "Đã rút")
	testkit.Equal(t, "on its page", desk.Standing(r.c, r.view().Values).Says.VI, "Đã rút")
	r.undo(clerk)
	testkit.Equal(t, "approvals", r.awaitingApproval(), 1)
}

func TestStepsAreTakenBackOneByOne(t *testing.T) {
	r := newDossier(t, clerk, specialist, chairman)
	r.take(clerk, "process", nil)
	r.take(clerk, "hand-over", values{"NguoiNhan": "Lò Văn Thử"})
	testkit.Check(t, r.edit(clerk, values{"SoDienThoai": "0912000118"}))
	id := r.last().ID
	testkit.Refused(t, "a colleague", r.takeBack(specialist, id, "Nhầm"), node.Forbidden)
	testkit.Refused(t, "no reason", r.takeBack(clerk, id, " "), node.Invalid)
	testkit.Check(t, r.takeBack(clerk, id, "Nhầm người"))
	testkit.Refused(t, "a double click", r.takeBack(clerk, id, "Nhầm người"), node.Conflict)
	r.has(values{"TrangThaiHoSo": "4", "NgayTra": nil, "NgayKetThucXuLy": nil, "NguoiNhan": nil})
	r.has(values{"SoDienThoai": "0912000118"})
	r.stepsAre("process")
	line, _ := undo.OfSave(r.c, r.saves()[0])
	testkit.Equal(t, "the history", line, steps.Step{
		N: 3, AtMS: in(0), Move: "hand-over", Officer: "Hoa", Note: "Nhầm người", Back: true, Of: 2,
	})

	r.undo(chairman)
	r.has(values{"TrangThaiHoSo": "2", "GiaoCho": nil})
	testkit.Equal(t, "nothing is left to take back", r.last() == nil, true)
}

func TestStatusFromAnOlderProgramIsTakenBack(t *testing.T) {
	r := newDossier(t, clerk)
	r.node.Edit("dossiers", r.id, values{"TrangThaiHoSo": "10", "NgayTra": in(0), "ChuHoSo": "Vàng Thị Thư"})
	r.undo(clerk)
	r.has(values{"TrangThaiHoSo": "2", "NgayTra": nil, "ChuHoSo": "Vàng Thị Thư"})
	testkit.Equal(t, "nothing is left to take back", r.last() == nil, true)
}

func TestStepsOfTwoMachinesAreJoined(t *testing.T) {
	r := newDossier(t, clerk, specialist, chairman)
	laptop := *r
	laptop.node = r.world.Laptop("03646")
	r.world.Sync(r.node, laptop.node)
	r.take(clerk, "assign", values{"GiaoCho": "son"})
	r.world.Advance(time.Minute)
	laptop.take(clerk, "finish", nil)
	r.world.Sync(r.node, laptop.node)
	r.stepsAre("assign finish")
	r.undo(clerk)
	r.stepsAre("assign")
	r.has(values{"TrangThaiHoSo": "2", "GiaoCho": "son"})
}

func TestTaskOffersItsStepsToItsHolderAndTakesThemBack(t *testing.T) {
	r := newRecord(t, "tasks", values{
		"NoiDung": "Sửa cầu", "TrangThai": "new", "NguoiLam": "son", "NguoiGiao": "pao", "NgayGiao": in(0), "Han": in(day),
	}, clerk, specialist, chairman)
	r.nextIs("- accept -")
	r.take(specialist, "extend", values{"Han": in(9 * day), "LyDo": "Mưa"})
	r.undo(specialist)
	r.has(values{"Han": in(day), "HanDau": nil, "GiaHanLuc": nil, "LyDo": nil})
}

func TestEveryRegisterWithMovesKeepsItsSteps(t *testing.T) {
	for _, c := range testkit.Pack(t).Collections {
		if _, keeps := c.Kept(schema.KeeperSteps); len(c.Moves) > 0 && !keeps {
			t.Errorf("no step of %s can be taken back", c.ID)
		}
	}
}

func TestPaperThatCameIsNoLongerMissing(t *testing.T) {
	r := newDossier(t, clerk)
	r.take(clerk, "papers-missing", values{"GiayToConThieu": []string{"Tờ khai", "Giấy chứng sinh"}, "LyDo": "Thiếu"})
	testkit.Check(t, r.edit(clerk, values{"GiayToDaNhan": []string{"Tờ khai"}}))
	r.has(values{"GiayToConThieu": []string{"Giấy chứng sinh"}, "TrangThaiHoSo": "5"})
	r.take(clerk, "papers-came", nil)
	r.has(values{"GiayToConThieu": nil, "GiayToDaNhan": []string{"Tờ khai", "Giấy chứng sinh"}})
	r.undo(clerk)
	r.has(values{"GiayToConThieu": []string{"Giấy chứng sinh"}, "TrangThaiHoSo": "5", "NgayHenTra": in(3 * day)})
}

func TestCorrectedProcedureBringsItsTerm(t *testing.T) {
	const maritalStatus = "1.004873" // three working days; Tuesday is a day off
	closing := func(month time.Month, day int) int64 {
		return time.Date(2026, month, day, 10, 0, 0, 0, time.UTC).UnixMilli()
	}
	r := newDossier(t, clerk, chairman)
	r.world.Advance(2 * day)
	testkit.Check(t, r.edit(clerk, values{"MaTTHC": maritalStatus}))
	r.has(values{"NgayHenTra": closing(11, 27), "ThoiHan": "3 ngày làm việc", "HenTraLanDau": nil})
	testkit.Check(t, r.edit(clerk, values{"MaTTHC": "KHAC"}))
	r.has(values{"NgayHenTra": closing(11, 27), "ThoiHan": nil, "CachTinhHan": nil})

	r.take(clerk, "papers-missing", values{"GiayToConThieu": []string{"Tờ khai"}, "LyDo": "Thiếu"})
	r.world.Advance(7 * day)
	r.take(clerk, "papers-came", values{"NgayHenTra": closing(12, 3)})
	testkit.Check(t, r.edit(clerk, values{"MaTTHC": maritalStatus}))
	r.has(values{"NgayHenTra": closing(12, 7)})
}

func TestOnlyWhoDecidesNeedsToReadALeadersQueue(t *testing.T) {
	led, alone := newDossier(t, clerk, chairman), newDossier(t, clerk)
	signing := workflow.ApprovalQueues(led.c)[0]
	testkit.Equal(t, "a clerk", led.office(clerk).MayDecideIn(signing), false)
	testkit.Equal(t, "the chairman", led.office(chairman).MayDecideIn(signing), true)
	testkit.Equal(t, "a clerk without a leader", alone.office(clerk).MayDecideIn(signing), true)
	tasks, _ := testkit.Pack(t).Collection("tasks")
	testkit.Equal(t, "her own tasks", led.office(clerk).MayDecideIn(workflow.ApprovalQueues(tasks)[0]), true)
}

func TestStepsReadTheOfficersOnlyAfterOneHasChanged(t *testing.T) {
	r := newDossier(t, clerk, specialist, chairman)
	r.giveField(chairman, "other")
	v := r.view()
	assigns := false
	list := func() {
		mine, _, err := r.office(clerk).Steps(v)
		testkit.Check(t, err)
		assigns = slices.ContainsFunc(mine, func(s reception.Step) bool { return s.Assigns })
	}
	list()
	few := r.node.Reads(list)
	for i := range 10 {
		r.giveField(auth.Officer{ID: fmt.Sprint("officer", i), Name: "Mẫu"}, "other")
	}
	list()
	if many := r.node.Reads(list); many != few || assigns {
		t.Errorf("the steps take %d reads with 1 officer and %d with 11; assigning is offered: %v", few, many, assigns)
	}
	r.giveField(specialist, "Hộ tịch")
	if list(); !assigns {
		t.Error("the steps have missed an officer's new field of work")
	}
}
