package scores

import (
	"strconv"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAskingForPapersOnOverdueWorkRaisesNoScore(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(2)
	id := m.node.Create("dossiers", values{
		"MaTTHC": "1.001193", "ChuHoSo": "Thử", "NgayTiepNhan": day(2), "NgayHenTra": day(4), "TrangThaiHoSo": "4",
		"GiaoCho": "son",
	})
	m.goTo(35)
	m.step("son", "dossiers", id, values{"TrangThaiHoSo": "5", "NgayYeuCauBoSung": day(35)},
		steps.Step{Move: "papers-missing"})
	for _, month := range []string{december, "2027-01"} {
		testkit.Equal(t, month, string(m.sheetIn(month, "son").Lines[0].Outcome), "overdue")
	}
}

func TestReopenedWorkStaysWithTheOfficerWhoEndedIt(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(4)
	id := m.task("lan", "DC.05", 1, 5, 4)
	m.goTo(35)
	c, _ := m.Pack().Collection("tasks")
	change := values{"TrangThai": "doing", "NgayXong": nil, "Han": day(40)}
	testkit.Check(t, facts.Reopen(c, testkit.Must(m.node.Get(t.Context(), c.ID, id)).Values, change, day(35)))
	m.step("chair", c.ID, id, change, steps.Step{Move: "return"})
	m.step("chair", c.ID, id, values{"NguoiLam": "son"}, steps.Step{Move: "assign", To: "son"})
	m.goTo(45)
	testkit.Equal(t, "December", counts(m.table("head", december)), "[head 0 0 0 0][lan 1 1 0 0][son 0 0 0 0]")
	testkit.Equal(t, "January", string(m.sheetIn("2027-01", "son").Lines[0].Outcome), "overdue")
	testkit.Equal(t, "received again", m.table("lan", "2027-01").Rows[0].Received, 0)
}

func TestEachEndingOfUnassignedWorkIsItsOwnOfficersAndIsNotMarkedAsSelfSet(t *testing.T) {
	for _, second := range []string{"lan", "son"} {
		m := newScoringOffice(t)
		m.goTo(2)
		c, _ := m.Pack().Collection("dossiers")
		id := m.node.Create(c.ID, values{
			"MaTTHC": "1.001193", "ChuHoSo": "Thử", "NgayTiepNhan": day(2), "NgayHenTra": day(4), "TrangThaiHoSo": "4",
		})
		m.step("lan", c.ID, id, values{"TrangThaiHoSo": "9", "NgayKetThucXuLy": day(2)}, steps.Step{Move: "finish"})
		m.goTo(35)
		change := values{"TrangThaiHoSo": "4", "NgayKetThucXuLy": nil, "NgayHenTra": day(40)}
		testkit.Check(t, facts.Reopen(c, testkit.Must(m.node.Get(t.Context(), c.ID, id)).Values, change, day(35)))
		m.step("lan", c.ID, id, change, steps.Step{Move: "submit"})
		m.goTo(36)
		m.step(second, c.ID, id, values{"TrangThaiHoSo": "9", "NgayKetThucXuLy": day(36)}, steps.Step{Move: "finish"})
		m.goTo(37)
		for month, officer := range map[string]string{december: "lan", "2027-01": second} {
			handled := 0
			for _, line := range m.sheetIn(month, officer).Lines {
				if *line.Kind == c.Label {
					handled++
				}
				testkit.Equal(t, "the fields that "+officer+" set in "+month, len(line.SelfSet), 0)
			}
			testkit.Equal(t, "the dossiers of "+officer+" in "+month, handled, 1)
		}
	}
}

func TestFinishingReopenedWorkDoesNotTakeOverItsEarlierEnding(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(2)
	c, _ := m.Pack().Collection("dossiers")
	before := values{
		"MaTTHC": "1.001193", "ChuHoSo": "Thử", "NgayTiepNhan": day(2), "NgayKetThucXuLy": day(2), "TrangThaiHoSo": "9",
	}
	id := m.node.Create(c.ID, before)
	m.goTo(35)
	change := values{"TrangThaiHoSo": "4", "NgayKetThucXuLy": nil}
	testkit.Check(t, facts.Reopen(c, before, change, day(35)))
	m.step("son", c.ID, id, change, steps.Step{Move: "submit"})
	m.step("son", c.ID, id, values{"TrangThaiHoSo": "9", "NgayKetThucXuLy": day(35)}, steps.Step{Move: "finish"})
	testkit.Equal(t, "his lines in December", len(m.sheetIn(december, "son").Lines), 0)
}

func TestTheTableMarksAMonthBeforeTheFirstRecord(t *testing.T) {
	m := newOffice(t)
	m.goTo(45)
	m.task("lan", "", 3, 5, 4)
	m.node.Figures().Wait()
	testkit.Equal(t, "November", m.table("chair", "2026-11").RecordsBegin, "2026-12-03")
	testkit.Equal(t, "a quiet January", m.table("chair", "2027-01").RecordsBegin, "")
}

func TestWorkThatNobodyHeldCountsInNoMonthBeforeItWasTakenOrFinished(t *testing.T) {
	for move, change := range map[string]values{
		"finish":  {"TrangThaiHoSo": "9", "NgayKetThucXuLy": day(35)},
		"process": {"TrangThaiHoSo": "4", "GiaoCho": "son"},
	} {
		m := newScoringOffice(t)
		m.goTo(2)
		id := m.node.Create("dossiers", values{
			"MaTTHC": "1.001193", "ChuHoSo": "Thử", "NgayTiepNhan": day(2), "NgayHenTra": day(4), "TrangThaiHoSo": "2",
		})
		m.goTo(35)
		m.step("son", "dossiers", id, change, steps.Step{Move: move})
		if before, now := m.sheet("son").Lines, m.sheetIn("2027-01", "son").Lines; len(before) != 0 || len(now) != 1 {
			t.Errorf("after %s he has %d lines in December and %d in January, want 0 and 1", move, len(before), len(now))
		}
	}
}

func TestUnheldWorkCountsInTheMonthOfItsEndingOnlyForWhoEndedIt(t *testing.T) {
	for name, want := range map[string]int{"finish": 1, "hand-over": 0, "finish after reopening": 0} {
		m := newScoringOffice(t)
		m.goTo(2)
		c, _ := m.Pack().Collection("dossiers")
		id := m.node.Create(c.ID, values{
			"MaTTHC": "1.001193", "ChuHoSo": "Thử", "NgayTiepNhan": day(2), "NgayHenTra": day(4), "TrangThaiHoSo": "2",
		})
		ending := values{"TrangThaiHoSo": "9", "NgayKetThucXuLy": day(3)}
		m.goTo(35)
		switch name {
		case "finish":
			m.step("son", c.ID, id, ending, steps.Step{Move: name})
		case "hand-over":
			m.node.Edit(c.ID, id, ending)
			m.step("son", c.ID, id, values{"TrangThaiHoSo": "10"}, steps.Step{Move: name})
		default:
			m.node.Edit(c.ID, id, ending)
			change := values{"TrangThaiHoSo": "4", "NgayKetThucXuLy": nil, "NgayHenTra": day(40)}
			testkit.Check(t, facts.Reopen(c, testkit.Must(m.node.Get(t.Context(), c.ID, id)).Values, change, day(35)))
			m.node.Edit(c.ID, id, change)
			m.goTo(36)
			m.step("son", c.ID, id, values{"TrangThaiHoSo": "9", "NgayKetThucXuLy": day(36)}, steps.Step{Move: "finish"})
		}
		testkit.Equal(t, "his lines in December after "+name, len(m.sheet("son").Lines), want)
		if want > 0 {
			testkit.Equal(t, "his lines in January", len(m.sheetIn("2027-01", "son").Lines), 0)
		}
	}
}

func TestADeadlineThatEndsAMonthIsMissedInThatMonth(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(2)
	m.task("lan", "DC.01", 2, 31, 0, values{"Han": day(31) - 10*time.Hour.Milliseconds()})
	m.goTo(35)
	if line := m.sheet("lan").Lines[0]; line.Outcome != "overdue" || line.Delays != 1 {
		t.Errorf("in December it is %s with %d delays, want overdue with 1", line.Outcome, line.Delays)
	}
}

func TestAListsOfficerGetsOnlyWorkThatNobodyHereHasAndNoConfirmedSheetChanges(t *testing.T) {
	m := newScoringOffice(t)
	m.choose(map[string]string{"dossiers": "DC.01"})
	m.goTo(33)
	m.task("lan", "DC.05", 1, 5, 4)
	m.settle(december, "lan")
	confirmed := describe(m.sheet("lan").Lines)
	for i, c := range []struct{ listed, assigned string }{{"lan", ""}, {"son", ""}, {"son", "head"}} {
		dossier := values{
			"MaTTHC": "1.001193", "ChuHoSo": "Thử", "NgayTiepNhan": day(2), "NgayHenTra": day(4), "TrangThaiHoSo": "9",
			"NgayKetThucXuLy":   day(3),
			"CanBoTheoDanhSach": []string{facts.Listing{SinceMS: day(2), Officer: c.listed}.String()},
		}
		if c.assigned != "" {
			dossier["GiaoCho"] = c.assigned
		}
		rows := []engine.Row{{Key: strconv.Itoa(i), Values: dossier}}
		testkit.Check(t, testkit.Must(m.node.Upsert(t.Context(), "Lan", "dossiers", rows, false))[0].Err)
	}
	for _, officer := range []string{"son", "head"} {
		if lines := m.sheet(officer).Lines; len(lines) != 1 || lines[0].Outcome != "finished" {
			t.Errorf("December's sheet of %s has %s, want one finished dossier", officer, describe(lines))
		}
	}
	if lines := m.sheetIn("2027-01", "son").Lines; len(lines) != 0 {
		t.Errorf("the month of the import has %s", describe(lines))
	}
	if sheet := m.sheet("lan"); describe(sheet.Lines) != confirmed || len(sheet.Later) != 1 {
		t.Errorf("the confirmed sheet has %s, and beside it %s", describe(sheet.Lines), describe(sheet.Later))
	}
}

func TestAListsOfficerGivesNothingBackWhenTheWorkIsAssignedHere(t *testing.T) {
	m := newScoringOffice(t)
	m.choose(map[string]string{"dossiers": "DC.01"})
	m.goTo(2)
	rows := []engine.Row{{Key: "1", Values: values{
		"MaTTHC": "1.001193", "ChuHoSo": "Thử", "NgayTiepNhan": day(2), "NgayHenTra": day(20), "TrangThaiHoSo": "4",
		"CanBoTheoDanhSach": []string{facts.Listing{SinceMS: day(2), Officer: "son"}.String()},
	}}}
	added := testkit.Must(m.node.Upsert(t.Context(), "Lan", "dossiers", rows, false))[0]
	testkit.Check(t, added.Err)
	m.goTo(10)
	m.step("head", "dossiers", added.Record, values{"GiaoCho": "lan"}, steps.Step{To: "lan"})
	m.goTo(12)
	if lines := m.sheet("lan").Lines; len(lines) != 1 {
		t.Errorf("the assigned officer's sheet has %s, want the dossier", describe(lines))
	}
	if lines := m.sheet("son").Lines; len(lines) != 0 {
		t.Errorf("the listed officer's sheet has %s, want nothing", describe(lines))
	}
}
