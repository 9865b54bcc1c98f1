package api

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/overview/overviewapi"
	"github.com/vungxa/vungxa/node/records/engine"
)

func (o *office) counted(collection string, values map[string]any) {
	o.t.Helper()
	_, err := o.engine.Save(o.t.Context(), engine.Save{Officer: "thu", Class: crdt.ClassRecords, Changes: []engine.Change{{Collection: collection, Values: values}}})
	o.must(err)
	o.engine.Figures().Wait()
}

func TestFiguresOpenAsFarAsTheViewerMaySee(t *testing.T) {
	o := newOffice(t)
	for _, secret := range []bool{false, true} {
		o.counted("petitions", map[string]any{"NoiDung": "Đèn hỏng", "HanChe": secret, "NgayTiepNhan": o.Now().UnixMilli() - 9, "HanGiaiQuyet": o.Now().UnixMilli() - 1})
	}
	o.counted("petitions", map[string]any{"NoiDung": "Đèn hỏng", "NgayTiepNhan": o.Now().AddDate(0, -2, 0).UnixMilli()})
	o.counted("targets", map[string]any{"ChiSo": "all.overdue", "MucTieu": int64(3), "TuNgay": "2026-11-01"})
	for role, rows := range map[string]int{"mot-cua": 1, "lanh-dao": 2} {
		o.must(o.auth.Follow(o.staff(role)))
		b := o.signIn("thu")
		for period, want := range map[string]string{"2026-11": "2 3", "2026-10": "0 0"} {
			var e overview.Explanation
			b.ask("GET", "/api/v0/figures/all.overdue?period="+period, nil).is(200).read(&e)
			if got := fmt.Sprint(*e.Card.Now.Value, *e.Card.Target); got != want {
				t.Errorf("%s, %s: value and target are %s", role, period, got)
			}
		}
		for _, path := range []string{"/figures/all.overdue/rows", "/overview/overdue"} {
			if got := b.ask("GET", "/api/v0"+path, nil).is(200).json["rows"].([]any); len(got) != rows {
				t.Errorf("%s sees %d rows at %s", role, len(got), path)
			}
		}
	}
	o.must(o.auth.Follow(o.staff("tinh-xem")))
	b := o.signIn("thu")
	b.ask("GET", "/api/v0/overview/sets/qd766?period=0001..9999", nil).is(200)
	for query, code := range map[string]node.Code{"all.open?by=officer": node.Forbidden, "all.open?period=2026-13": node.Invalid, "all.open?key=x": node.Invalid, "all.open?commune=1": node.NotFound, "none": node.NotFound} {
		b.ask("GET", "/api/v0/figures/"+query, nil).problem(code)
	}
}

func TestADirectiveAndItsEffectAMonthLater(t *testing.T) {
	o := newOffice(t)
	work := func(inTimeOfFour map[string]int) {
		at := o.Now().AddDate(0, 0, -10).UnixMilli()
		for department, inTime := range inTimeOfFour {
			for i := range 4 {
				o.counted("petitions", map[string]any{"NoiDung": "Đèn hỏng", "BoPhan": department, "NgayTiepNhan": at - 9, "HanGiaiQuyet": at + int64(inTime-1-i), "NgayGiaiQuyet": at})
			}
		}
	}
	work(map[string]int{"east": 1, "west": 2, "north": 0})
	draft := func(unit string) directives.Draft {
		return directives.Draft{Text: "Trả lời đúng hạn", Owner: "Trưởng phòng", Deadline: "2026-12-31", By: "department", Units: []string{unit}, Aims: []directives.Aim{{Figure: "petitions.on_time", Target: 90}}}
	}
	o.must(o.auth.Follow(o.staff("mot-cua")))
	o.signIn("thu").ask("POST", "/api/v0/directives", draft("east")).problem(node.Forbidden)
	o.must(o.auth.Follow(o.staff("lanh-dao")))
	b := o.signIn("thu")
	for _, spoil := range []func(*directives.Draft){
		func(d *directives.Draft) { d.Owner = " " },
		func(d *directives.Draft) { d.Deadline = "2026-01-01" },
		func(d *directives.Draft) { d.Issued = "2026-12-01" },
		func(d *directives.Draft) { d.Units = []string{} },
		func(d *directives.Draft) { d.Aims[0].Target = 101 },
		func(d *directives.Draft) { d.Aims[0].Figure = "none" },
	} {
		bad := draft("east")
		spoil(&bad)
		b.ask("POST", "/api/v0/directives", bad).problem(node.Invalid)
	}
	var d directives.Directive
	b.ask("POST", "/api/v0/directives", draft("north")).is(200) // so north is no comparison
	if b.ask("POST", "/api/v0/directives", draft("east")).is(200).read(&d); !d.Early {
		t.Error("an effect is claimed on the first day")
	}
	b.ask("POST", "/api/v0/collections/tasks/records", map[string]any{"values": map[string]any{"TuChiDao": d.ID}}).is(201)
	work(map[string]int{"east": 3}) // entered late: before changes, the baseline doesn't

	o.pass(30 * 24 * time.Hour)
	work(map[string]int{"east": 4, "west": 3, "north": 0})
	o.signIn("thu").ask("PATCH", "/api/v0/directives/"+d.ID, fieldValues{"step": "withdraw"}).is(200).read(&d)
	e := d.Effects[0]
	got := fmt.Sprintln(d.Early, *e.Baseline, *e.Directed.Before.Value, *e.Directed.After.Value, e.Directed.Few, e.Others.Units, *e.Others.Before.Value, *e.Others.After.Value, d.Copies[0].Tasks, d.Copies[0].Done, d.Withdrawn)
	if want := "false 25 50 100 true 1 50 75 1 0 2026-12-23\n"; got != want {
		t.Errorf("got %swant %s", got, want)
	}
}

func TestADirectiveBecomesItsOwnersTask(t *testing.T) {
	o := newOffice(t)
	o.must(o.auth.Follow(o.staff("lanh-dao")))
	o.engine.Figures().Wait()
	b := o.signIn("thu")
	draft := directives.Draft{Text: "Trả lời đúng hạn", Owner: "Cán bộ thử", Deadline: "2026-12-31", Units: []string{}, Aims: []directives.Aim{{Figure: "petitions.on_time", Target: 90}}}
	var d directives.Directive
	b.ask("POST", "/api/v0/directives", draft).is(200).read(&d)
	mine := b.exported("tasks", "csv", fieldValues{"whose": "mine"}, "NoiDung", "Han")
	if d.Copies[0].Tasks != 1 || !strings.Contains(mine, draft.Text+",2026-12-31 23:59") {
		t.Errorf("%d linked tasks; the owner has %s", d.Copies[0].Tasks, mine)
	}
}

func TestCoverageIsNotCompleteUntilARollbackIsChecked(t *testing.T) {
	for _, rolledBack := range []bool{true, false} {
		o := newOffice(t, func(cfg *options) { cfg.RolledBack = func() bool { return rolledBack } })
		var answer overviewapi.KpisAnswer
		o.signIn("lan").ask("GET", "/api/v0/kpis", nil).is(200).read(&answer)
		if answer.Coverage.Complete == rolledBack {
			t.Errorf("rolled back: %v; complete: %v", rolledBack, answer.Coverage.Complete)
		}
	}
}
