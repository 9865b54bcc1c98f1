package workflow_test

import (
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/conflicts"
	"github.com/vungxa/vungxa/node/testkit"
)

var deputy = auth.Officer{ID: "lan", Name: "Lan", Roles: []string{"lanh-dao"}}

// elsewhere returns the record on a further machine, which has all that this one has.
func (r *record) elsewhere() *record {
	other := *r
	other.node = r.world.Laptop("03646")
	r.world.Sync(r.node, other.node)
	return &other
}

// meet syncs two machines, and checks that they have the same questions and values.
func (r *record) meet(other *record) {
	r.t.Helper()
	r.world.Sync(r.node, other.node)
	r.world.Advance(time.Minute)
	testkit.Equal(r.t, "the other machine's disputes", other.view().Disputes, r.view().Disputes)
	testkit.Equal(r.t, "the other machine's values", other.view().Values, r.view().Values)
}

// asks checks whether the record waits in the inbox.
func (r *record) asks(want bool) {
	r.t.Helper()
	page := testkit.Must(r.node.Search(r.t.Context(), engine.Query{Collection: r.c.ID, Conflicted: true, Limit: 1}))
	if v := r.view(); (page.Total > 0) != want || (len(v.Conflicts) > 0) != want {
		r.t.Fatalf("%d in the inbox, with the conflicts %v; want a question: %v", page.Total, v.Conflicts, want)
	}
}

// choose settles the record's first dispute in favour of an officer's side.
func (r *record) choose(me, author auth.Officer) error {
	r.t.Helper()
	r.asks(true)
	v := r.view()
	d := v.Disputes[0]
	side := d.Sides[slices.IndexFunc(d.Sides, func(s conflicts.Side) bool { return s.Officer == author.Name })]
	change, err := r.office(me).Choose(v, d.Kind, side)
	if err != nil {
		return err
	}
	return r.store(me, change)
}

type action func(*record, auth.Officer)

func step(move string, said values) action {
	return func(r *record, me auth.Officer) { r.take(me, move, said) }
}

func form(said values) action {
	return func(r *record, me auth.Officer) { testkit.Check(r.t, r.edit(me, said)) }
}

func both(first, second action) action {
	return func(r *record, me auth.Officer) { first(r, me); second(r, me) }
}

func dossierAfter(start action) func(*testing.T) *record {
	return func(t *testing.T) *record {
		r := newDossier(t, clerk, specialist, chairman, deputy)
		start(r, clerk)
		return r
	}
}

func draft(t *testing.T) *record {
	said := values{"Loai": "TB", "TrichYeu": "Đã ký", "NguoiKy": "Páo", "TrangThai": "submitted"}
	return newRecord(t, "outgoing", said, clerk, chairman, deputy)
}

func signedDocument(t *testing.T) *record {
	r := draft(t)
	r.take(chairman, "sign", nil)
	return r
}

var (
	held      = dossierAfter(step("process", nil))
	submitted = dossierAfter(step("submit", nil))
	requested = dossierAfter(step("request-extension", values{"NgayHenTra": in(6 * day), "LyDo": "Mưa lũ"}))
	unpaid    = dossierAfter(form(values{"Phi": int64(8000)}))

	sign     = step("sign", nil)
	finish   = step("finish", nil)
	sendBack = step("send-back", values{"YKien": "Thiếu giấy"})
	reassign = step("assign", values{"GiaoCho": "son"})
	withdraw = step("withdraw", values{"LyDo": "Đổi ý"})
	extend   = step("extend", values{"NgayHenTra": in(5 * day), "LyDo": "Mất điện"})
	pay      = form(values{"NgayThuPhi": in(0), "NguoiThuPhi": "Páo"})
	exempt   = form(values{"Phi": int64(0), "LyDoMienPhi": "Hộ nghèo"})
	reword   = form(values{"TrichYeu": "Chưa ký", "NoiDung": "Thêm"})
	rework   = both(step("return", values{"LyDo": "Sai"}), reword)
	issue    = step("record", values{"SoDi": "7/TB-UBND", "NgayBanHanh": "2026-11-23"})
)

// apart lets the chairman act on one machine and, later, the deputy on another. It returns what each then saw.
func apart(a *record, first, second action) (b *record, sawA, sawB values) {
	a.t.Helper()
	b = a.elsewhere()
	a.world.Advance(time.Minute)
	first(a, chairman)
	a.world.Advance(time.Minute)
	second(b, deputy)
	sawA, sawB = a.decided(), b.decided()
	a.meet(b)
	return b, sawA, sawB
}

// decided returns the record's values without its steps and its slips, which a choice doesn't undo.
func (r *record) decided() values {
	all := r.view().Values
	delete(all, "CacBuoc")
	delete(all, "PhieuDaIn")
	return all
}

func TestAChoiceLeavesWhatTheChosenMachineHad(t *testing.T) {
	for name, c := range map[string]struct {
		start         func(*testing.T) *record
		first, second action
		meanwhile     values
	}{
		"sign and send back":   {submitted, sign, sendBack, nil},
		"finish and send back": {submitted, finish, sendBack, nil},
		"approve and decline an extension": {
			requested, step("approve-extension", nil), step("decline-extension", values{"YKien": "Không"}), nil,
		},
		"finish and reassign": {held, finish, reassign, values{"GiaoCho": "hoa"}},
		"hand over and reassign in the form": {
			held, both(finish, step("hand-over", nil)), form(values{"GiaoCho": "son"}), values{"GiaoCho": "hoa"},
		},
		"finish and assign for the first time": {unpaid, finish, reassign, nil},
		"two assignments":                      {held, reassign, step("assign", values{"GiaoCho": "lan"}), nil},
		"two steps and a withdrawal":           {held, both(extend, finish), withdraw, nil},
		"a step and a status in the form":      {held, finish, form(values{"TrangThaiHoSo": "6"}), nil},
		"take back and sign":                   {submitted, (*record).undo, sign, nil},
		"both register a document":             {delivered, step("register", nil), step("register", nil), nil},
		"take a fee and exempt":                {unpaid, pay, exempt, values{"Phi": 8000}},
		"sign and edit a document":             {draft, sign, reword, values{"TrichYeu": "Đã ký", "NoiDung": nil}},
		"ask for a number and rework":          {signedDocument, step("issue", nil), rework, nil},
	} {
		for _, last := range []auth.Officer{chairman, deputy} {
			t.Run(name+"/"+last.ID, func(t *testing.T) {
				a := c.start(t)
				b, sawA, sawB := apart(a, c.first, c.second)
				a.has(c.meanwhile)

				// Each keeps the other's decision, while they are apart again.
				testkit.Check(t, a.choose(chairman, deputy))
				testkit.Check(t, b.choose(deputy, chairman))
				a.asks(false)
				b.asks(false)
				testkit.Equal(t, "after the chairman's choice", a.decided(), sawB)
				testkit.Equal(t, "after the deputy's choice", b.decided(), sawA)
				a.meet(b)

				// Now they agree, which raises no further question.
				testkit.Check(t, a.choose(chairman, last))
				testkit.Check(t, b.choose(deputy, last))
				a.meet(b)
				a.asks(false)
				testkit.Equal(t, "in the end", a.decided(), map[string]values{"pao": sawB, "lan": sawA}[last.ID])
			})
		}
	}
}

func TestStepsThatOneMachineWouldAcceptRaiseNoQuestion(t *testing.T) {
	for name, pair := range map[string][2]action{
		"extend and reassign":   {extend, reassign},
		"finish and extend":     {finish, extend},
		"withdraw and reassign": {withdraw, reassign},
		"the same assignment":   {both(reassign, finish), reassign},
		"both submit":           {step("submit", nil), step("submit", nil)},
		"finish and take a fee": {finish, pay},
	} {
		t.Run(name, func(t *testing.T) {
			a := held(t)
			apart(a, pair[0], pair[1])
			a.asks(false)
		})
	}
}

func TestADisputeHoldsUpStepsAndNeedsTheStepsRight(t *testing.T) {
	a := submitted(t)
	b, _, _ := apart(a, sign, sendBack)
	a.nextIs("- - - -")
	testkit.Refused(t, "handing over", a.try(clerk, "hand-over", nil), node.Conflict)
	testkit.Refused(t, "the same in the form", a.edit(clerk, values{"TrangThaiHoSo": "10"}), node.Conflict)
	testkit.Refused(t, "the clerk's choice", a.choose(clerk, chairman), node.Forbidden)
	testkit.Check(t, a.choose(chairman, chairman))
	testkit.Check(t, b.choose(deputy, deputy))
	a.meet(b)
	testkit.Refused(t, "her choice between two choices", a.choose(clerk, chairman), node.Forbidden)
	testkit.Check(t, a.choose(deputy, chairman))
	a.stepsAre("submit sign")
	a.undo(chairman) // A wrong choice is mended like a wrong step.
	a.stepsAre("submit")
	a.take(deputy, "send-back", values{"YKien": "Thiếu giấy"})
}

func TestAThirdMachinesIndependentStepSurvivesAChoice(t *testing.T) {
	a := submitted(t)
	third := a.elsewhere()
	extend(third, chairman)
	apart(a, sign, sendBack)
	a.meet(third)
	testkit.Equal(t, "sides", len(a.view().Disputes[0].Sides), 2)
	testkit.Check(t, a.choose(chairman, deputy))
	a.asks(false)
	a.has(values{"NgayHenTra": in(5 * day), "TrangThaiHoSo": "4"})
	a.stepsAre("submit extend send-back")
}

func TestSavingOneOfTheStatusesSettlesItsDatesToo(t *testing.T) {
	a := held(t)
	_, sawA, _ := apart(a, finish, withdraw)
	testkit.Check(t, a.edit(clerk, values{"TrangThaiHoSo": "9"}))
	a.asks(false)
	testkit.Equal(t, "the dossier", a.decided(), sawA)
}

func TestFieldsThatAnOlderProgramHasSettledStaySettled(t *testing.T) {
	a := held(t)
	b, _, sawB := apart(a, finish, withdraw)
	b.node.Edit(b.c.ID, b.id, values{"TrangThaiHoSo": "7", "NgayKetThucXuLy": sawB["NgayKetThucXuLy"]})
	a.meet(b)
	a.asks(false)
}

func TestAnIssuedDocumentShowsTheTextThatWasSigned(t *testing.T) {
	issued := values{"TrangThai": "issued", "SoDi": "7/TB-UBND", "TrichYeu": "Đã ký", "NoiDung": nil}
	for name, other := range map[string]action{"reworked": rework, "signed again": both(rework, sign)} {
		t.Run(name, func(t *testing.T) {
			a := signedDocument(t)
			apart(a, issue, other)
			a.has(issued)
			testkit.Refused(t, "unissuing it", a.choose(chairman, deputy), node.Conflict)
			testkit.Refused(t, "editing it", a.edit(chairman, values{"TrichYeu": "Chưa ký"}), node.Conflict)
			testkit.Check(t, a.choose(clerk, chairman))
			a.asks(false)
			a.has(issued)
			a.take(chairman, "withdraw", values{"LyDo": "Sai"})
		})
	}
	for _, status := range []string{"issued", "draft"} {
		t.Run("an older program keeps "+status, func(t *testing.T) {
			a := signedDocument(t)
			apart(a, issue, rework)
			a.node.Edit(a.c.ID, a.id, values{"TrangThai": status})
			a.asks(false)
			a.has(issued)
			a.take(chairman, "withdraw", values{"LyDo": "Sai"})
			a.has(values{"TrangThai": "withdrawn", "TrichYeu": "Đã ký"})
		})
	}
}

func TestPapersThatEachMachineReceivedAreMerged(t *testing.T) {
	a := dossierAfter(form(values{"GiayToDaNhan": []string{"a", "x"}, "GiayToConThieu": []string{"b", "c", "d"}}))(t)
	apart(a, form(values{"GiayToDaNhan": []string{"a", "x", "b"}}), form(values{"GiayToDaNhan": []string{"a", "c"}}))
	a.asks(false)
	a.has(values{"GiayToDaNhan": "[a b c]", "GiayToConThieu": "[d]"})
}

func TestMergedValuesThatBreakARuleWaitUntilTheyAreCorrected(t *testing.T) {
	hours := newRecord(t, "office_hours", values{
		"TuNgay": "2026-01-01", "Thu": []string{"2"},
		"SangTu": "07:00", "SangDen": "11:00", "ChieuTu": "13:00", "ChieuDen": "17:00",
	})
	apart(hours, form(values{"SangTu": "10:00"}), form(values{"SangDen": "09:00"}))
	hours.asks(true)
	testkit.Check(t, hours.edit(clerk, values{"SangDen": "11:30"}))
	hours.asks(false)

	dossier, rename := submitted(t), form(values{"ChuHoSo": "Vàng Thị Khác"})
	apart(dossier, sign, rename)
	dossier.asks(true)
	rename(dossier, clerk)
	dossier.asks(false)
	dossier.stepsAre("submit sign submit")
}

// delivered returns a document that the province has sent, and that nobody has registered.
func delivered(t *testing.T) *record {
	r := draft(t)
	r.c, _ = testkit.Pack(t).Collection("documents")
	server := r.world.Province("03646")
	said := values{"TrichYeu": "Thử", "NoiGui": "04", "TrangThai": "new", "NgayDen": in(0)}
	r.id = testkit.Must(server.SaveIn(t.Context(), []engine.Save{{
		Keeper: engine.KeeperDelivery, Class: crdt.ClassRecords, Scope: "c/03646",
		Changes: []engine.Change{{Collection: r.c.ID, Key: "1", Values: said}},
	}}))[0][0]
	r.world.Sync(server, r.node)
	return r
}

func TestADocumentThatIsRegisteredAndReturnedKeepsItsNumber(t *testing.T) {
	a := delivered(t)
	_, registered, _ := apart(a, step("register", nil), step("return", values{"LyDo": "Nhầm nơi nhận"}))
	testkit.Check(t, a.choose(clerk, deputy))
	a.asks(false)
	a.has(values{"TrangThai": "returned", "VaoSoLuc": nil, "So": registered["So"]})
}

func remove(r *record, me auth.Officer) {
	testkit.Check(r.t, r.store(me, engine.Change{Collection: r.c.ID, Record: &r.id, Delete: true}))
}

func TestAChoiceDoesNotSilentlyUndoADeletion(t *testing.T) {
	a := held(t)
	b, _, _ := apart(a, finish, withdraw)
	testkit.Check(t, a.choose(chairman, chairman))
	remove(b, deputy)
	a.meet(b)
	testkit.Equal(t, "it waits as edited after its deletion", a.view().Edited, true)
}

func TestADeletedHamletIsRestoredUnlessItsNameIsTaken(t *testing.T) {
	r := newRecord(t, "hamlets", values{"Ten": "Nà Mạt"})
	r.node.Create(r.c.ID, values{"Ten": "Bản Phố"})
	restore := engine.Change{Collection: r.c.ID, Record: &r.id, Restore: true}
	remove(r, clerk)
	testkit.Check(t, r.store(clerk, restore))
	remove(r, clerk)
	r.node.Create(r.c.ID, values{"Ten": "nà mạt"})
	testkit.Refused(t, "restoring a namesake", r.store(clerk, restore), node.Invalid)
}

func TestSavingAStatusWithAnotherFieldNeedsTheStepsRightToo(t *testing.T) {
	a := draft(t)
	apart(a, step("return", values{"LyDo": "Sai"}), sign)
	said := values{"TrangThai": "signed", "GhiChu": "Gấp"}
	testkit.Refused(t, "the clerk's save", a.edit(clerk, said), node.Forbidden)
	testkit.Check(t, a.edit(clerk, values{"GhiChu": "Gấp"}))
	testkit.Check(t, a.edit(chairman, said))
}

func TestDroppingASignatureNeedsTheRightToSendBack(t *testing.T) {
	a := draft(t)
	a.node.Edit(a.c.ID, a.id, values{"NguoiSoan": deputy.ID})
	apart(a, sign, reword)
	testkit.Refused(t, "the clerk's choice", a.choose(clerk, deputy), node.Forbidden)
}

func TestTwoHoldersAreAskedAboutWhileTheWorkIsOpen(t *testing.T) {
	a := unpaid(t)
	apart(a, step("process", nil), step("process", nil))
	a.asks(true)
	withdraw(a, clerk)
	a.asks(false)
}

func TestALeaderIsAskedIfWorkWentOnOverADispute(t *testing.T) {
	a := submitted(t)
	b, _, _ := apart(a, sign, sendBack)
	program := b.office(clerk)
	program.Relays = true // Like an older program, it doesn't wait for a choice.
	b.node.Edit(b.c.ID, b.id, testkit.Must(program.Move(b.view(), b.view().Version, "hand-over", nil)))
	a.meet(b)
	author := auth.Officer{Name: a.view().UpdatedBy}
	testkit.Refused(t, "the clerk's check", a.choose(clerk, author), node.Forbidden)
	testkit.Check(t, a.choose(deputy, author))
	a.asks(false)
	a.stepsAre("submit sign send-back hand-over")
}

func TestPapersThatEachMachineAskedForSurviveAChoice(t *testing.T) {
	askFor := func(paper string) action {
		return step("papers-missing", values{"GiayToConThieu": []string{paper}, "LyDo": "Thiếu " + paper})
	}
	a := held(t)
	apart(a, askFor("a"), askFor("b"))
	testkit.Check(t, a.choose(clerk, chairman))
	a.asks(false)
	a.has(values{"GiayToConThieu": "[a b]"})
}
