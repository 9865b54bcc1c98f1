package scores

import (
	"cmp"
	"fmt"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/testkit"
)

func counts(table ScoreTable) (text string) {
	for _, r := range table.Rows {
		text += fmt.Sprintf("[%s %d %d %d %d]", r.Officer, r.Received, r.Finished, r.Late, r.Open)
	}
	return text
}

func TestTableNeedsNoCatalogueAndHasARowForEverybody(t *testing.T) {
	m := newOffice(t)
	m.goTo(45)
	m.task("lan", "", 1, 5, 4)
	m.task("Lò Thị Lan", "", 1, 5, 8) // as an import names her
	m.task("lan", "", -10, 5, 0)
	m.task("lan", "", 20, 40, 38)
	m.task("lan", "", -20, -10, -12)
	m.task("son", "", 2, 9, 3, values{"TrangThai": "passed"})
	m.people = append(m.people, Officer{ID: "gone", Name: "Đã Nghỉ", Left: "2026-11-30"})
	table := m.table("chair", december)
	testkit.Equal(t, "received, finished, late and open", counts(table),
		"[chair 0 0 0 0][head 0 0 0 0][lan 3 2 2 2][son 1 0 0 0][hoa 0 0 0 0]")
	testkit.Equal(t, "a score", table.Rows[2].Score, nil)
	testkit.Equal(t, "a head's table", counts(m.table("head", december)), "[head 0 0 0 0][lan 3 2 2 2][son 1 0 0 0]")
	testkit.Equal(t, "an officer's", counts(m.table("son", december)), "[son 1 0 0 0]")
	testkit.Equal(t, "a program's", counts(m.table("program:x", december)), "")
	for _, bad := range []string{"2026-13", "12/2026", "", "2027-02"} {
		_, err := m.Table(t.Context(), m.as("chair"), &PeriodPath{bad})
		testkit.Refused(t, bad, err, node.Invalid)
	}
}

func TestEachRegisterGivesItsWorkToTheOfficerWhoDidIt(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(2)
	dossier := func() crdt.RecordID {
		return m.save("hoa", engine.Change{Collection: "dossiers", Values: values{
			"MaTTHC": "1.001193", "ChuHoSo": "Thử", "NgayTiepNhan": day(2), "NgayHenTra": day(4), "TrangThaiHoSo": "2",
		}})
	}
	unassigned, taken, withdrawn := dossier(), dossier(), dossier()
	m.acceptProposals()
	m.step("hoa", "dossiers", withdrawn, values{"GiaoCho": "son", "TrangThaiHoSo": "7", "NgayKetThucXuLy": day(2)},
		steps.Step{Move: "withdraw"})
	m.goTo(6)
	done := func() values { return values{"TrangThaiHoSo": "9", "NgayKetThucXuLy": day(6)} }
	m.step("lan", "dossiers", unassigned, done(), steps.Step{Move: "finish"})
	m.step("son", "dossiers", taken, values{"GiaoCho": "son"}, steps.Step{Move: "submit"})
	m.step("chair", "dossiers", taken, done(), steps.Step{Move: "sign"})
	m.node.Create("copies", values{
		"NguoiYeuCau": "Thử", "GiayTo": "Học bạ", "SoBan": int64(3), "NgayChungThuc": day(3), "NguoiThu": "Cà Thị Hoa",
	})
	m.node.Create("documents", values{
		"TrichYeu": "Thử", "NguoiLam": "lan", "NgayDen": day(3), "NgayXong": day(4), "TrangThai": "kept",
	})
	m.task("lan", "DC.05", 4, 9, 5, values{"SoSanPham": int64(2), "DotXuat": true})
	m.task("lan", "", 5, 9, 5)

	testkit.Equal(t, "the receptionist", describe(m.sheet("hoa").Lines),
		"[HCC.04 3 finished][HCC.04 3 finished][HCC.04 3 finished][VP.39 1.6 finished]")
	testkit.Equal(t, "who finished it", describe(m.sheet("lan").Lines),
		"[VP.34 7 finished late][DC.15 6 dropped][DC.05 24 finished extra][ 0 finished]")
	m.wantResult("who took it late", "son", 64.17)
	testkit.Equal(t, "who signed it", len(m.sheet("chair").Lines), 0)
}

func TestChangesOfHolderFollowArticle18(t *testing.T) {
	assign := func(handover steps.Handover) func(*machine, crdt.RecordID) {
		return func(m *machine, id crdt.RecordID) {
			step := steps.Step{Move: undo.Assign, To: "Quàng Văn Sơn", Handover: handover}
			if handover != "" {
				step.From = "lan"
			}
			m.step("chair", "tasks", id, values{"NguoiLam": "son"}, step)
		}
	}
	inForm := func(m *machine, id crdt.RecordID) { m.edit("head", "tasks", id, values{"NguoiLam": "son"}) }
	takenBack := func(m *machine, id crdt.RecordID) {
		assign("")(m, id)
		m.goTo(11)
		m.step("chair", "tasks", id, values{"NguoiLam": "lan"}, steps.Step{Move: undo.Assign, Back: true, Of: 1})
	}
	for name, c := range map[string]struct {
		change   func(*machine, crdt.RecordID)
		lan, son string
	}{
		"given back":      {assign(""), "[DC.05 12 given_back late]", "[DC.05 12 finished extra]"},
		"in the form":     {inForm, "[DC.05 12 given_back late]", "[DC.05 12 finished extra]"},
		"for leave":       {assign(steps.Away), "[DC.05 12 handed_over late]", "[DC.05 12 finished extra]"},
		"step taken back": {takenBack, "[DC.05 12 finished late]", ""},
	} {
		m := newScoringOffice(t)
		m.goTo(1)
		id := m.task("lan", "DC.05", 1, 5, 0)
		m.goTo(8)
		c.change(m, id)
		m.goTo(12)
		m.finish(id)
		testkit.Equal(t, name+", the first holder", describe(m.sheet("lan").Lines), c.lan)
		testkit.Equal(t, name+", the next", describe(m.sheet("son").Lines), c.son)
	}
}

func TestCorrectingTheHolderOfFinishedWorkMovesItWhole(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(4)
	id := m.task("lan", "DC.05", 1, 5, 4)
	m.goTo(9)
	m.edit("head", "tasks", id, values{"NguoiLam": "son"})
	testkit.Equal(t, "lines", describe(m.sheet("lan").Lines)+"|"+describe(m.sheet("son").Lines), "|[DC.05 12 finished]")
}

func TestAnOfficerCannotMoveHerLateFinishedWorkToAColleague(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(7)
	id := m.task("lan", "DC.05", 1, 5, 7)
	m.goTo(9)
	m.edit("lan", "tasks", id, values{"NguoiLam": "son"})
	m.wantResult("she keeps it", "lan", 64.17)
	m.wantResult("her colleague", "son", "-")
	m.goTo(10)
	m.edit("head", "tasks", id, values{"NguoiLam": "hoa"})
	m.wantResult("whom her head names", "hoa", 64.17)
}

func TestSendingBackIsNoMajorError(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(2)
	id := m.task("lan", "DC.05", 1, 5, 0)
	m.step("chair", "tasks", id, values{"LyDo": "Sửa chính tả"}, steps.Step{Move: "return"})
	m.finish(id)
	m.wantResult("the result", "lan", 70)
}

func TestARestrictedRecordCountsButIsNamedOnlyToItsReaders(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(9)
	id := m.task("lan", "DC.05", 1, 5, 4, values{"HanChe": true})
	testkit.Equal(t, "to its holder", m.sheet("lan").Lines[0].Record, id)
	testkit.Equal(t, "its subject", m.sheet("lan").Lines[0].Subject, "")
	line := testkit.Must(m.Sheet(t.Context(), m.as("head"), path(december, "lan"))).Lines[0]
	testkit.Equal(t, "to her head", fmt.Sprintf("%q %q %v", line.Record, line.Title, line.Weight), `"" "" 12`)
}

func TestSheetNamesTheMachinesThatWereNotHeard(t *testing.T) {
	m := newScoringOffice(t)
	m.others = []roster.Colleague{{Name: "never"}, {Name: "mid-month", HeardMS: day(15)}}
	m.goTo(15)
	testkit.Equal(t, "in the month", len(m.sheet("lan").Unheard), 1)
	m.goTo(50)
	m.others = append(m.others, roster.Colleague{Name: "afterwards", HeardMS: day(33)})
	testkit.Equal(t, "after it", m.sheet("lan").Unheard, []ScoreMachine{{Name: "never"}, ScoreMachine(m.others[1])})
}

func TestALaterFormulaAppliesFromItsDate(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(45)
	m.task("lan", "DC.01", 1, 2, 3)
	m.task("lan", "DC.01", 33, 34, 35)
	m.node.Create("score_rules", values{
		"TuNgay": "2027-01-01", "DiemChung": "4 4 4 4 4 4 4 4 4 4", "TruMoiLan": int64(50), "MucThap": int64(50),
		"DiemDat": int64(50), "CanCu": "Nghị định sửa đổi",
	})
	m.wantResult("December", "lan", 64.17)
	january := m.sheetIn("2027-01", "lan")
	testkit.Equal(t, "January", show(january.Score.Result, january.Score.Total)+" "+january.Basis,
		"50 90 Nghị định sửa đổi")
}

func TestALineNamesTheScoredFieldsThatItsOfficerSetHerself(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(1)
	id := m.task("lan", "DC.01", 1, 5, 0)
	for i, c := range []struct {
		by     string
		change values
		want   string
	}{
		{"lan", values{"KetQua": "Đang viết"}, ""},
		{"lan", values{"MaSanPham": "DC.05", "SoSanPham": int64(9)}, "Counts in the catalogue as;Units that count;"},
		{"head", values{"MaSanPham": "DC.15", "SoSanPham": int64(2)}, ""},
		{"lan", values{"MaSanPham": nil}, "Counts in the catalogue as;"},
		{"head", values{"MaSanPham": "DC.01"}, ""},
		{"lan", values{"Han": day(25), "DotXuat": true}, "Due;Unplanned;"},
		{"lan", values{"TrangThai": "done", "NgayXong": day(8)}, "Due;Unplanned;"},
		{"lan", values{"NgayXong": day(4)}, "Due;Done;Unplanned;"},
	} {
		m.goTo(2 + i)
		m.save(c.by, engine.Change{Collection: "tasks", Record: &id, Values: c.change})
		var named string
		for _, label := range m.sheet("lan").Lines[0].SelfSet {
			named += label.EN + ";"
		}
		testkit.Equal(t, fmt.Sprint(c.by, c.change), named, c.want)
	}
}

func TestADocumentAndHerTaskFromItCountOnce(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(45)
	from := values{"TuVanBan": m.node.Create("documents", values{
		"TrichYeu": "Thử", "NguoiLam": "lan", "NgayDen": day(3), "NgayXong": day(35), "TrangThai": "done",
	}).String()}
	assigned := func() []float64 {
		return []float64{m.sheet("lan").Score.Assigned, m.sheetIn("2027-01", "lan").Score.Assigned}
	}
	m.task("son", "DC.05", 4, 9, 5, from)
	m.task("lan", "", 4, 9, 5, from)
	m.task("lan", "DC.05", 4, 9, 5, from, values{"TrangThai": "passed"})
	testkit.Equal(t, "with tasks that don't count for her", assigned(), "[0 6]")
	m.task("lan", "DC.05", 4, 9, 5, from)
	testkit.Equal(t, "with one that does", assigned(), "[12 0]")
}

func TestALaterExtensionOrSplitLeavesAnEarlierMonthAlone(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(35)
	id := m.task("lan", "DC.05", 1, 5, 0)
	m.node.Edit("tasks", id, values{"HanDau": day(5), "Han": day(50), "GiaHanLuc": day(35)})
	request := ScoreRequest{Kind: split, Line: keyOf("tasks", id), To: "son", Percent: 50, Reason: "Làm giúp"}
	testkit.Check(t, m.try("head", "2027-01", "lan", request))
	testkit.Equal(t, "December", describe(m.sheet("lan").Lines), "[DC.05 12 overdue late]")
}

func TestCorrectingAnAssignmentCountsFromWhenItWasEntered(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(4)
	id := m.task("lan", "DC.05", 1, 20, 0)
	m.world.Advance(time.Minute)
	m.edit("head", "tasks", id, values{"NguoiLam": "son"})
	testkit.Equal(t, "the wrong holder", describe(m.sheet("lan").Lines), "[DC.05 12 handed_over]")
}

func TestACopyThatNamesNobodyIsTheWorkOfWhoEnteredIt(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(5)
	entry := values{"NguoiYeuCau": "Thử", "GiayTo": "Học bạ", "SoBan": int64(1), "NgayChungThuc": day(3)}
	id := m.save("hoa", engine.Change{Collection: "copies", Values: entry})
	m.save("lan", engine.Change{Collection: "copies", Record: &id, Values: values{"NgayChungThuc": day(4)}})
	testkit.Equal(t, "who entered it", describe(m.sheet("hoa").Lines), "[VP.39 1.6 finished]")
	testkit.Equal(t, "who corrected its date", describe(m.sheet("lan").Lines), "")
}

func TestADeadlineBeforeTheAssignmentIsNoDelay(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(9)
	m.task("lan", "DC.05", 9, 5, 0)
	testkit.Equal(t, "her line", describe(m.sheet("lan").Lines), "[DC.05 12 running]")
	testkit.Equal(t, "what she set herself", len(m.sheet("lan").Lines[0].SelfSet), 0)

	late := m.task("son", "DC.05", 1, 5, 0)
	m.save("son", engine.Change{Collection: "tasks", Record: &late, Values: values{"NgayGiao": day(9)}})
	testkit.Equal(t, "a date that he moved himself", len(m.sheet("son").Lines[0].SelfSet), 1)
}

func TestRegisteringAndIssuingDocumentsCountForTheClerk(t *testing.T) {
	m := newScoringOffice(t)
	m.choose(map[string]string{"documents:reception": "DC.01", "outgoing:issue": "HCC.04"})
	m.goTo(2)
	in := m.node.Create("documents", values{"TrichYeu": "Chống rét", "NgayDen": day(2), "NguoiVaoSo": "hoa"})
	out := m.node.Create("outgoing", values{
		"Loai": m.Pack().CodeLists["LoaiVanBanDi"].Items[0].Code, "TrichYeu": "Lịch trực", "NguoiSoan": "lan",
	})
	m.goTo(4)
	m.step("hoa", "outgoing", out, values{"TrangThai": "numbering"}, steps.Step{Move: "issue"})
	testkit.Equal(t, "before it has a number", describe(m.sheet("hoa").Lines), "[DC.01 1 finished]")
	m.node.Edit("outgoing", out, values{"TrangThai": "issued", "SoDi": "05/TB-UBND", "NgayBanHanh": "2026-12-04"})
	m.goTo(40)
	var named []string
	for _, line := range m.sheet("hoa").Lines {
		named = append(named, fmt.Sprintf("%s %s %v", line.Subject, dayOf(line.DayMS, m.Pack().Zone()), line.Weight))
	}
	testkit.Equal(t, "the clerk", named, "[Chống rét 2026-12-02 1 Lịch trực 2026-12-04 3]")
	testkit.Equal(t, "her next month", describe(m.sheetIn("2027-01", "hoa").Lines), "")
	testkit.Equal(t, "the drafter", describe(m.sheet("lan").Lines), "[DC.01 1 finished]")
	m.save("son", engine.Change{Collection: "documents", Record: &in, Values: values{"NguoiVaoSo": "son"}})
	testkit.Equal(t, "who names himself as the clerk", m.sheet("son").Lines[0].SelfSet[0].EN, "Entered by")
}

func TestEveryRegisterHasASubjectThatIsNoCitizensName(t *testing.T) {
	for _, c := range registersOf(testkit.Pack(t)) {
		if f, ok := c.Field(cmp.Or(subjectFields[c.ID], c.TitleField)); !ok || f.Person {
			t.Errorf("%s has none", c.ID)
		}
	}
}

func TestATasksTitleHasItsText(t *testing.T) {
	m, id := withOpenTask(t, 2)
	c, _ := m.Pack().Collection("tasks")
	code := c.ShownCode(testkit.Must(m.node.Get(t.Context(), c.ID, id)).Values)
	testkit.Equal(t, "its title", m.sheet("lan").Lines[1].Title, code+" Việc thử")
}
