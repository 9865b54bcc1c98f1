package api

import (
	"testing"
)

func TestChairmanSignsFromHisListAndTakesItBack(t *testing.T) {
	o := staffed(t)
	clerk, chairman := o.signIn("clerk"), o.signIn("chairman")
	r := clerk.put("dossiers", fieldValues{"MaTTHC": "1.001193", "ChuHoSo": "Vàng Thị Thử"})
	clerk.press(r, "assign", fieldValues{"GiaoCho": "worker"}).is(200)
	worker := o.signIn("worker")
	if mine := worker.ask("GET", "/api/v0/today?heap=mine", nil).is(200).json; mine["total"] != 1.0 {
		t.Errorf("the holder has %v dossiers; want 1", mine["total"])
	}
	worker.press(r, "submit", nil).is(200)

	var waiting struct {
		Rows []struct {
			Task  struct{ Status label }
			Steps []struct{ ID string }
		}
	}
	chairman.ask("GET", "/api/v0/overview/approvals", nil).is(200).read(&waiting)
	if rows := waiting.Rows; len(rows) != 1 || rows[0].Task.Status.VI != "Chờ ký" || len(rows[0].Steps) != 2 {
		t.Fatalf("waiting for the chairman: %+v", rows)
	}
	var signed struct {
		TakeBack lastStep `json:"take_back"`
	}
	chairman.press(r, waiting.Rows[0].Steps[0].ID, nil).is(200).read(&signed)
	if offer := clerk.ask("GET", r.path(), nil).is(200).json["take_back"]; offer != nil {
		t.Errorf("the clerk is offered to take back %v", offer)
	}
	back := fieldValues{"step": signed.TakeBack.ID, "reason": "Ký nhầm"}
	clerk.ask("POST", r.path()+"/take-back", back).is(403)
	chairman.ask("POST", r.path()+"/take-back", back).is(200)
	chairman.fresh(r).has(t, fieldValues{"TrangThaiHoSo": "4", "NgayKetThucXuLy": nil})

	var history struct{ Saves []struct{ Step takenStep } }
	clerk.ask("GET", r.path()+"/history", nil).is(200).read(&history)
	if step := history.Saves[0].Step; !step.Back || step.Move != "sign" || step.Note != "Ký nhầm" {
		t.Errorf("the history begins with %+v", step)
	}
}

func TestFiguresTellDroppedDossiersFromResolvedOnes(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	for _, status := range []string{"3", "7", "7", "8", "10"} {
		b.received(fieldValues{"TrangThaiHoSo": status})
	}
	o.counts("2026-11", "dossiers.received=5 dossiers.resolved=1 dossiers.open=0")
	o.counts("2026-11", "dossiers.withdrawn=2 dossiers.refused=1 dossiers.stopped=1 dossiers.in_time=5")
}

func TestLaterDateFromThePortalNeedsNoApproval(t *testing.T) {
	clerk := staffed(t).signIn("clerk")
	r := clerk.put("dossiers", fieldValues{
		"MaTTHC": "1.001193", "ChuHoSo": "Vàng Thị Thử", "MaTrenCong": "H01.23-261123-0001",
		"NgayTiepNhan": "2026-11-23T02:00:00Z", "NgayHenTra": "2026-12-04T10:00:00Z",
	})
	later := fieldValues{"NgayHenTra": "2026-12-11T10:00:00Z"}
	clerk.edit(r, later).is(422)
	clerk.takeDueDate("H01.23-261123-0001", "11/12/2026 17:00")
	clerk.fresh(r).has(t, later)
}
