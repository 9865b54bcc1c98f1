package scores

import (
	"testing"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestNamingAHolderInTheFormMovesOnlyWhatTheManualSays(t *testing.T) {
	for name, c := range map[string]struct {
		by       string
		finished bool
		lan, son string
	}{
		"overdue work":           {"head", false, "47.5", "-"},
		"finished work":          {"head", true, "100", "94.17"},
		"her own, finished late": {"lan", true, "95.63", "-"},
	} {
		m, id := withOpenTask(t, 8)
		if c.finished {
			m.finish(id)
		}
		m.goTo(10)
		m.edit(c.by, "tasks", id, values{"NguoiLam": "son"})
		lan, son := show(m.sheet("lan").Score.Total), show(m.sheet("son").Score.Total)
		if lan != c.lan || son != c.son {
			t.Errorf("%s: the scores are %s and %s, want %s and %s", name, lan, son, c.lan, c.son)
		}
	}
}

func TestAConfirmedSheetKeepsItsScoreAfterACorrectingStep(t *testing.T) {
	m, id := withOpenTask(t, 8)
	m.finish(id)
	m.goTo(33)
	m.settle(december, "lan")
	m.edit("head", "tasks", id, values{"NguoiLam": "son"})
	m.wantTotal("her month", "lan", 95.63)
	if len(m.sheet("lan").Later) == 0 {
		t.Error("the sheet doesn't say what has changed since")
	}
}

func TestAnOfficerCannotMoveUnassignedWorkThatSheFinishedLate(t *testing.T) {
	for by, want := range map[string]string{"hoa": "hoa", "head": "son"} {
		m := newScoringOffice(t)
		m.goTo(2)
		id := m.node.Create("dossiers", values{
			"MaTTHC": "1.001193", "ChuHoSo": "Thử", "NgayTiepNhan": day(2), "NgayHenTra": day(4), "TrangThaiHoSo": "2",
		})
		m.goTo(7)
		m.step("hoa", "dossiers", id, values{"TrangThaiHoSo": "9", "NgayKetThucXuLy": day(7)}, steps.Step{Move: "finish"})
		m.goTo(9)
		m.edit(by, "dossiers", id, values{"GiaoCho": "son"})
		for _, officer := range []string{"hoa", "son"} {
			if lines := m.sheet(officer).Lines; (len(lines) == 1) != (officer == want) {
				t.Errorf("after %s has named son, %s has the lines %s", by, officer, describe(lines))
			}
		}
	}
}

func TestUnassignedLateWorkStaysWithItsFinisherWhenHerColleaguePassesItOn(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(2)
	id := m.node.Create("dossiers", values{
		"MaTTHC": "1.001193", "ChuHoSo": "Thử", "NgayTiepNhan": day(2), "NgayHenTra": day(4), "TrangThaiHoSo": "2",
	})
	m.goTo(7)
	m.step("hoa", "dossiers", id, values{"TrangThaiHoSo": "9", "NgayKetThucXuLy": day(7)}, steps.Step{Move: "finish"})
	for i, edit := range []struct{ by, to string }{{"hoa", "son"}, {"son", "head"}} {
		m.goTo(9 + i)
		m.edit(edit.by, "dossiers", id, values{"GiaoCho": edit.to})
	}
	for _, officer := range []string{"hoa", "son", "head"} {
		if lines := m.sheet(officer).Lines; (len(lines) == 1) != (officer == "hoa") {
			t.Errorf("%s has the lines %q", officer, describe(lines))
		}
	}
}

func TestAListsOfficerKeepsAnOverdueMonthWhenSheNamesAColleagueAfterFinishing(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(2)
	rows := []engine.Row{{Key: "1", Values: values{
		"MaTTHC": "1.001193", "ChuHoSo": "Thử", "NgayTiepNhan": day(2), "NgayHenTra": day(4), "TrangThaiHoSo": "4",
		"CanBoTheoDanhSach": []string{facts.Listing{SinceMS: day(2), Officer: "hoa"}.String()},
	}}}
	added := testkit.Must(m.node.Upsert(t.Context(), "Lan", "dossiers", rows, false))[0]
	testkit.Check(t, added.Err)
	m.goTo(36)
	finished := values{"TrangThaiHoSo": "9", "NgayKetThucXuLy": day(36)}
	m.step("hoa", "dossiers", added.Record, finished, steps.Step{Move: "finish"})
	before := m.sheet("hoa").Lines
	m.goTo(38)
	m.edit("hoa", "dossiers", added.Record, values{"GiaoCho": "son"})
	if after := m.sheet("hoa").Lines; len(before) != 1 || describe(after) != describe(before) {
		t.Errorf("her sheet for December had %s, and now has %s", describe(before), describe(after))
	}
}

func TestLateWorkStaysWithTheFiguresOfficerWhenItsSecondHolderPassesItOn(t *testing.T) {
	for first, want := range map[string]string{"lan": "lan", "head": "son"} {
		m := newScoringOffice(t)
		m.goTo(1)
		id := m.task("lan", "DC.05", 1, 5, 0)
		m.goTo(7)
		m.finish(id)
		for i, edit := range []struct{ by, to string }{{first, "son"}, {"son", "hoa"}} {
			m.goTo(9 + i)
			m.edit(edit.by, "tasks", id, values{"NguoiLam": edit.to})
		}
		c, _ := m.Pack().Collection("tasks")
		inFigures := facts.Holder(c, testkit.Must(m.node.Get(t.Context(), "tasks", id)).Values)
		if inFigures != want {
			t.Errorf("after %s has named son, the figures count it for %s, want %s", first, inFigures, want)
		}
		for _, officer := range []string{"lan", "son", "hoa"} {
			if lines := m.sheet(officer).Lines; (len(lines) == 1) != (officer == want) {
				t.Errorf("after %s has named son, %s has the lines %q", first, officer, describe(lines))
			}
		}
	}
}

func TestAListsOfficerKeepsHerDelayWhenTheWorkIsAssignedHere(t *testing.T) {
	m := newScoringOffice(t)
	m.choose(map[string]string{"dossiers": "DC.01"})
	m.goTo(2)
	rows := []engine.Row{{Key: "1", Values: values{
		"MaTTHC": "1.001193", "ChuHoSo": "Thử", "NgayTiepNhan": day(2), "NgayHenTra": day(4), "TrangThaiHoSo": "4",
		"CanBoTheoDanhSach": []string{facts.Listing{SinceMS: day(2), Written: "x", Officer: "son"}.String()},
	}}}
	added := testkit.Must(m.node.Upsert(t.Context(), "Lan", "dossiers", rows, false))[0]
	testkit.Check(t, added.Err)
	m.goTo(10)
	m.edit("son", "dossiers", added.Record, values{"GiaoCho": "lan"})
	for officer, want := range map[string]int{"son": 1, "lan": 0} {
		if lines := m.sheet(officer).Lines; len(lines) != 1 || lines[0].Delays != want {
			t.Errorf("%s has %s, want the dossier with %d delays", officer, describe(lines), want)
		}
	}
}

func TestANewerListMovesWorkButNoDelayThatItsOfficerHad(t *testing.T) {
	for due, want := range map[int]map[string][]int{4: {"son": {1}, "lan": {0}}, 20: {"son": nil, "lan": {0}}} {
		m := newScoringOffice(t)
		m.choose(map[string]string{"dossiers": "DC.01"})
		m.goTo(10)
		rows := []engine.Row{{Key: "1", Values: values{
			"MaTTHC": "1.001193", "ChuHoSo": "Thử", "NgayTiepNhan": day(2), "NgayHenTra": day(due), "TrangThaiHoSo": "4",
			"CanBoTheoDanhSach": []string{
				facts.Listing{SinceMS: day(2), Written: "x", Officer: "son"}.String(),
				facts.Listing{SinceMS: day(9), Written: "y", Officer: "lan"}.String(),
			},
		}}}
		testkit.Check(t, testkit.Must(m.node.Upsert(t.Context(), "Lan", "dossiers", rows, false))[0].Err)
		for officer, delays := range want {
			if lines := m.sheet(officer).Lines; len(lines) != len(delays) || delays != nil && lines[0].Delays != delays[0] {
				t.Errorf("due on day %d, %s has %s, want lines with the delays %v", due, officer, describe(lines), delays)
			}
		}
	}
}
