package api

import (
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestTheChairmansListsSayThatLateWorkWaitsForHim(t *testing.T) {
	o := staffed(t)
	clerk := o.signIn("clerk")
	r := clerk.put("dossiers", fieldValues{
		"MaTTHC": "1.001193", "ChuHoSo": "Vàng Thị Thử", "NgayHenTra": o.Now().Add(time.Hour).Format(time.RFC3339),
	})
	clerk.press(r, "assign", fieldValues{"GiaoCho": "worker"}).is(200)
	o.signIn("worker").press(r, "submit", nil).is(200)
	submittedMS := o.Now().UnixMilli()
	o.pass(48 * time.Hour)

	chairman := o.signIn("chairman")
	approverIn := func(path string) workspace.TaskApprover {
		var list struct {
			Rows []struct {
				Task struct{ Approver *workspace.TaskApprover }
			}
		}
		chairman.ask("GET", "/api/v0/"+path, nil).is(200).read(&list)
		if len(list.Rows) != 1 || list.Rows[0].Task.Approver == nil {
			t.Fatalf("%s: want one row with an approver, got %+v", path, list.Rows)
		}
		return *list.Rows[0].Task.Approver
	}
	testkit.Equal(t, "overdue", approverIn("overview/overdue"),
		workspace.TaskApprover{Waiting: true, SinceMS: submittedMS})
	split := chairman.ask("GET", "/api/v0/figures/dossiers.overdue?by=officer", nil).is(200).raw
	testkit.Equal(t, "the figure names the leaders", strings.Contains(string(split), "Lãnh đạo (chờ ký duyệt)"), true)

	chairman.press(r, "sign", nil).is(200)
	testkit.Equal(t, "ended late", approverIn("figures/dossiers.late/rows"), workspace.TaskApprover{})
}
