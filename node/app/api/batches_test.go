package api

import (
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/batch"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// withOfficers returns an office whose list of officers follows its records, as a running node's does. Lan leads it,
// and Hoa and Hùng work there.
func withOfficers(t *testing.T) (o *office, lan *tab) {
	o = newOffice(t, func(cfg *options) {
		base := cfg.Pack()
		cfg.Pack = func() *schema.Pack {
			return base.WithItems(testkit.Must(workflow.Items(cfg.Office.Engine.(workflow.Engine), base, "2026-11-23")))
		}
	})
	lan = o.signIn("lan")
	lan.ask("PUT", staffRoute+"/hung", fieldValues{"name": "Trần Văn Hùng", "roles": []string{"mot-cua"}}).is(200)
	lan.ask("POST", staffRoute, hoa("chuyen-mon")).is(201)
	return o, lan
}

func (b *tab) letHoaGo() *answer {
	gone := hoa("chuyen-mon")
	gone["left"] = "2026-11-23"
	return b.ask("PUT", staffRoute+"/nong-thi-hoa", gone).is(200)
}

func (b *tab) reminded() (reasons map[string]string) {
	var got struct {
		Items []struct {
			Record        struct{ ID string }
			Reason, Level string
		}
	}
	b.ask("GET", "/api/v0/reminders", nil).is(200).read(&got)
	reasons = map[string]string{}
	for _, item := range got.Items {
		reasons[item.Record.ID] = item.Reason + " " + item.Level
	}
	return reasons
}

func TestBatchesDoNotRevealRestrictedRecords(t *testing.T) {
	o, lan := withOfficers(t)
	open := lan.put("tasks", fieldValues{"NoiDung": "Trực bão", "NguoiLam": "nong-thi-hoa"})
	secret := lan.put("tasks", fieldValues{"NoiDung": "Xác minh", "NguoiLam": "nong-thi-hoa", "HanChe": true})
	hung := o.signIn("hung")
	var got struct{ Rows []batch.BatchOutcome }
	hung.ask("GET", "/api/v0/assignees/nong-thi-hoa/work", nil).is(200).read(&got)
	if len(got.Rows) != 1 || got.Rows[0].ID != open.ID {
		t.Errorf("her work is %v", got.Rows)
	}
	both := fieldValues{"ids": []string{open.ID, secret.ID, lan.put("petitions", fieldValues{"NoiDung": "x"}).ID}}
	for b, want := range map[*tab]float64{hung: 1, lan: 2} {
		testkit.Equal(t, "selected", b.ask("POST", "/api/v0/collections/tasks/search", both).is(200).json["total"], want)
	}
	request := fieldValues{"action": "assign", "to": "hung", "rows": []batch.BatchRow{
		{Collection: "tasks", ID: secret.ID, Version: secret.Version},
		{Collection: "tasks", ID: strings.Repeat("0", len(secret.ID)), Version: secret.Version},
	}}
	got.Rows = nil
	hung.ask("POST", "/api/v0/batches", request).is(200).read(&got)
	testkit.Equal(t, "its name", got.Rows[0].Name, "")
	testkit.Equal(t, "like a record that doesn't exist", got.Rows[0].Refused, got.Rows[1].Refused)
	lan.fresh(secret).has(t, fieldValues{"NguoiLam": "nong-thi-hoa"})
	request["action"] = "sign"
	lan.ask("POST", "/api/v0/batches", request).problem(node.Invalid)
}

func TestWorkOfAnOfficerWhoLeftCountsAsUnassigned(t *testing.T) {
	o, lan := withOfficers(t)
	hoa := o.signIn("nong-thi-hoa")
	signedIn := float64(o.Now().UnixMilli())
	task := hoa.put("tasks", fieldValues{"NoiDung": "x", "NguoiLam": "nong-thi-hoa", "Han": "2026-11-30T10:00:00Z"})
	lan.put("tasks", fieldValues{"NoiDung": "x", "NguoiLam": "nong-thi-hoa", "TrangThai": "done"})
	lan.put("tasks", fieldValues{"NoiDung": "x", "NguoiLam": "hung"})
	testkit.Equal(t, "her last sign-in", lan.letHoaGo().json["last_seen_ms"], signedIn)

	var page struct {
		Items []struct{ Task map[string]any }
	}
	unassigned := fieldValues{"tasks": true, "filters": []route.Filter{{Field: "NguoiLam", Op: "empty"}}}
	lan.ask("POST", "/api/v0/collections/tasks/search", unassigned).is(200).read(&page)
	if len(page.Items) != 1 || page.Items[0].Task["holder"] != nil || page.Items[0].Task["holder_left"] != "Nông Thị Hoa" {
		t.Errorf("unassigned are %v", page.Items)
	}
	testkit.Equal(t, "the leader's reminder", lan.reminded()[task.ID], "nobody holder")

	lan.press(task, "assign", fieldValues{"NguoiLam": "hung"}).is(200)
	history := string(lan.ask("GET", task.path()+"/history", nil).is(200).raw)
	if !strings.Contains(history, `"handover":"left","from":"Nông Thị Hoa"`) {
		t.Errorf("the history is %s", history)
	}
}

func TestARemindersRecipientExists(t *testing.T) {
	o, lan := withOfficers(t)
	lan.put("departments", fieldValues{"Ten": "Kinh tế", "Truong": "nong-thi-hoa"})
	task := lan.put("tasks", fieldValues{
		"NoiDung": "x", "NguoiLam": "nong-thi-hoa", "NguoiGiao": "nong-thi-hoa", "Han": "2026-12-30T10:00:00Z",
	})
	task.has(t, fieldValues{"BoPhan": "Kinh tế"})
	lan.letHoaGo()
	testkit.Equal(t, "the leader, since the department is empty", lan.reminded()[task.ID], "nobody holder")
	testkit.Equal(t, "a colleague", o.signIn("hung").reminded()[task.ID], "")

	lan.ask("PUT", staffRoute+"/lan", fieldValues{"name": "Nguyễn Thị Lan", "roles": []string{"quan-tri"}}).is(200)
	o.pass(21 * 24 * time.Hour)
	testkit.Equal(t, "everybody, without a leader", o.signIn("hung").reminded()[task.ID], "nobody holder")
}
