package api

import (
	"encoding/csv"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/office/scores"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// In these tests the worker holds the office's only work, which is late, and the head must never seem to.
const workersName, headsName = "Cán bộ worker", "Cán bộ head"

func TestEveryReaderNamesTheSameHolderInEveryRegister(t *testing.T) {
	for _, c := range testkit.Pack(t).Collections {
		if !workflow.IsWork(c) || c.KPI == nil {
			continue
		}
		t.Run(c.ID+" assigned here, and not passed on after it ended late", func(t *testing.T) {
			o := officeWithNames(t)
			work := o.signIn("chairman").lateWork(c)
			o.wantWorkerEverywhere(c, work, true)
			o.signIn("chairman").edit(work, fieldValues{c.KPI.Resolved: o.Now(), c.StatusField: endingStatus(t, c)}).is(200)
			o.pass(time.Hour)
			o.signIn("worker").edit(work, fieldValues{c.AssignedField: "head"}).is(422)
			o.wantWorkerEverywhere(c, work, false)
		})
		if _, isListed := c.Kept(facts.KeeperListings); isListed {
			t.Run(c.ID+" named by a list", func(t *testing.T) {
				o := officeWithNames(t)
				o.wantWorkerEverywhere(c, o.signIn("chairman").listedWork(c), true)
			})
		}
	}
}

func TestAnEditedExportMovesNoDelayToAColleague(t *testing.T) {
	o := officeWithNames(t)
	c, _ := o.pack.Collection("dossiers")
	work := o.signIn("chairman").lateWork(c)
	o.signIn("worker").press(work, "finish", nil).is(200)
	o.pass(time.Hour)
	x := exportOf(t, o.signIn("worker"))
	x.take(x.open().set(1, "Giao cho", headsName).saved(), onPage, "0 new, 0 changed, 0 held, 1 rejected")
	o.wantWorkerEverywhere(c, work, false)

	x = exportOf(t, o.signIn("chairman"))
	x.take(x.open().set(1, "Giao cho", headsName).saved(), onPage, "0 new, 1 changed, 0 held, 0 rejected")
	if got := o.tenuresOf(c, work); len(got) != 1 || got[0].Officer != "head" {
		t.Errorf("after the chairman's correction it was held by %+v", got)
	}
}

func TestAnEditedExportLeavesAListsOfficerHerTime(t *testing.T) {
	o := officeWithNames(t)
	c, _ := o.pack.Collection("dossiers")
	work := o.signIn("chairman").listedWork(c)
	x := exportOf(t, o.signIn("worker"))
	x.take(x.open().set(1, "Giao cho", headsName).saved(), onPage, "0 new, 1 changed, 0 held, 0 rejected")
	if got := o.tenuresOf(c, work); len(got) != 2 || got[0].Officer != "worker" || got[1].Officer != "head" {
		t.Errorf("it was held by %+v", got)
	}
}

func (o *office) tenuresOf(c *schema.Collection, work entered) []facts.Tenure {
	v := testkit.Must(o.engine.Get(o.t.Context(), c.ID, testkit.Must(crdt.ParseRecordID(work.ID))))
	return facts.Tenures(c, v.Values)
}

// officeWithNames is staffed, with the officers in the pack's list as a running node has them.
func officeWithNames(t *testing.T) *office {
	o := staffed(t)
	pack, list := *o.pack, &schema.CodeList{Open: true}
	for _, officer := range o.auth.Officers() {
		list.Items = append(list.Items, schema.Item{Code: officer.ID, Label: node.Text{VI: officer.Name, EN: officer.Name}})
	}
	pack.CodeLists = maps.Clone(pack.CodeLists)
	pack.CodeLists["CanBo"] = list
	o.pack = &pack
	return o
}

// lateWork enters work for the worker, and lets its deadline pass.
func (b *tab) lateWork(c *schema.Collection) entered {
	values := fieldValues{c.TitleField: "Thử", c.AssignedField: "worker", c.KPI.Due: b.o.Now().Add(time.Hour)}
	for _, f := range c.Fields {
		switch list := b.o.pack.CodeLists[f.List]; {
		case !f.Required || f.Generated != "" || values[f.Name] != nil || f.Type == schema.Datetime:
		case list == nil:
			values[f.Name] = "Thử"
		case len(list.Items) > 0 && f.Name != c.StatusField:
			values[f.Name] = list.Items[0].Code
		}
	}
	if c.Clock != nil {
		values[c.Clock.Procedure] = "1.001193"
	}
	work := b.put(c.ID, values)
	b.o.pass(3 * time.Hour)
	return work
}

// listedWork imports a list whose only row is overdue, and names the worker.
func (b *tab) listedWork(c *schema.Collection) entered {
	const list = "Mã hồ sơ;Mã TTHC;Người nộp;Ngày tiếp nhận;Tình trạng;Ngày hẹn trả;Cán bộ xử lý hiện tại\n" +
		"H01.23-261123-0001;1.001193;Lò Thị Mai;23/11/2026 08:10;Đang xử lý;24/11/2026 15:00;Sơn\n"
	b.ask("POST", "/api/v0/portal/import", fieldValues{
		"content": []byte(list), "apply": true, "officers": fieldValues{"Sơn": "worker"},
		"reading": fieldValues{"columns": fieldValues{"G": c.AssignedField}},
	}).is(200)
	var page struct{ Items []entered }
	b.ask("POST", "/api/v0/collections/"+c.ID+"/search", fieldValues{}).is(200).read(&page)
	return page.Items[0]
}

// endingStatus returns a status in which work has ended with a result.
func endingStatus(t *testing.T, c *schema.Collection) string {
	for _, m := range c.Moves {
		after := fieldValues{c.StatusField: m.To}
		if _, dropped := c.Dropped(after); c.Closed(after) && !dropped && m.To != "passed" && m.To != "kept" {
			return m.To
		}
	}
	t.Fatalf("no move ends work in %s", c.ID)
	return ""
}

func (o *office) wantWorkerEverywhere(c *schema.Collection, work entered, isOpen bool) {
	o.t.Helper()
	o.engine.Figures().Wait()
	chairman := o.signIn("chairman")
	chairman.wantWorkerInRows(c, work, isOpen)
	chairman.wantWorkerInFigures(c, work)
	o.wantWorkerInFilters(c)
	o.wantWorkerInScores()

	lines := testkit.Must(csv.NewReader(strings.NewReader(
		strings.TrimPrefix(chairman.exported(c.ID, "csv", fieldValues{}), "\ufeff"))).ReadAll())
	i := slices.IndexFunc(lines[0], func(heading string) bool { return strings.Contains(heading, "Ai giữ") })
	if i < 0 || lines[1][i] != workersName {
		o.t.Errorf("the export doesn't name the worker as the holder: %q", lines)
	}
	if isOpen && len(holdersIn(o.signIn("worker").ask("GET", "/api/v0/reminders", nil).is(200).json, work)) != 1 {
		o.t.Error("the worker isn't reminded")
	}
}

// wantWorkerInRows reads the record, its list, and every route that needs no argument and answers with rows of work.
func (b *tab) wantWorkerInRows(c *schema.Collection, work entered, isOpen bool) {
	answers := map[string]any{
		"its page": b.ask("GET", work.path(), nil).is(200).json,
		"its list": b.ask("POST", "/api/v0/collections/"+c.ID+"/search", fieldValues{"tasks": true}).is(200).json,
	}
	for path, item := range b.o.doc.Paths {
		if item.Get == nil || strings.Contains(path, "{") || item.Get.Responses["200"] == nil {
			continue
		}
		if media := item.Get.Responses["200"].Content["application/json"]; media != nil && b.o.hasTasks(media.Schema, 6) {
			answers[path] = b.ask("GET", path, nil).json
		}
	}
	answers["the reminder sheet"] = b.ask("GET", "/api/v0/reminders?everyone=true", nil).is(200).json
	needed := []string{"its page", "its list"}
	if isOpen {
		needed = append(needed, "/api/v0/today", "/api/v0/overview/overdue", "the reminder sheet")
	}
	for reader, answer := range answers {
		if holders := holdersIn(answer, work); len(holders) > 0 {
			needed = slices.DeleteFunc(needed, func(name string) bool { return name == reader })
			if !slices.Equal(slices.Compact(holders), []any{workersName}) {
				b.o.t.Errorf("%s names %v", reader, holders)
			}
		}
	}
	if len(needed) > 0 {
		b.o.t.Errorf("it is missing in %q", needed)
	}
}

// hasTasks reports whether an answer can hold a row of work, down to some depth.
func (o *office) hasTasks(s *huma.Schema, depth int) bool {
	if s == nil || depth == 0 {
		return false
	}
	if s.Ref != "" {
		s = o.doc.Components.Schemas.SchemaFromRef(s.Ref)
	}
	inner := slices.Concat(slices.Collect(maps.Values(s.Properties)), s.OneOf, s.AnyOf, []*huma.Schema{s.Items})
	return s.Properties["holder_left"] != nil ||
		slices.ContainsFunc(inner, func(s *huma.Schema) bool { return o.hasTasks(s, depth-1) })
}

// holdersIn returns whom each of an answer's rows about the work names, or nil for a row that names nobody.
func holdersIn(answer any, work entered) (holders []any) {
	inner, _ := answer.([]any)
	if object, ok := answer.(map[string]any); ok {
		if object["id"] == work.ID && object["about"] != nil {
			return []any{object["holder"]}
		}
		inner = slices.Collect(maps.Values(object))
	}
	for _, value := range inner {
		holders = append(holders, holdersIn(value, work)...)
	}
	return holders
}

func (b *tab) wantWorkerInFigures(c *schema.Collection, work entered) {
	counted := false
	for _, f := range b.o.pack.Figures {
		if f.Counted == nil || f.Counted.Collection.ID != c.ID {
			continue
		}
		rows := "/api/v0/figures/" + f.ID + "/rows?period=2026-11"
		all := holdersIn(b.ask("GET", rows, nil).json, work)
		if len(all) == 0 {
			continue
		}
		counted = true
		hers := holdersIn(b.ask("GET", rows+"&by=officer&key=worker", nil).is(200).json, work)
		if len(hers) != len(all) || all[0] != workersName {
			b.o.t.Errorf("%s names %v, and among the worker's %v", f.ID, all, hers)
		}
	}
	if !counted {
		b.o.t.Error("no figure counts it")
	}
}

func (o *office) wantWorkerInFilters(c *schema.Collection) {
	filter := func(op string, value any) fieldValues {
		return fieldValues{"filters": []fieldValues{{"field": c.AssignedField, "op": op, "value": value}}}
	}
	for _, search := range []struct {
		by   string
		body fieldValues
		want int
	}{
		{"chairman", filter("eq", "worker"), 1}, {"chairman", filter("eq", "head"), 0},
		{"chairman", filter("empty", nil), 0},
		{"worker", fieldValues{"whose": "mine"}, 1}, {"head", fieldValues{"whose": "mine"}, 0},
	} {
		var page struct{ Total int }
		o.signIn(search.by).ask("POST", "/api/v0/collections/"+c.ID+"/search", search.body).is(200).read(&page)
		if page.Total != search.want {
			o.t.Errorf("%v finds %d for the %s, want %d", search.body, page.Total, search.by, search.want)
		}
	}
}

func (o *office) wantWorkerInScores() {
	var staff []scores.Officer
	for _, officer := range o.auth.Officers() {
		staff = append(staff, scores.Officer{ID: officer.ID, Name: officer.Name, Roles: officer.Roles})
	}
	office := scores.Office{
		Env:        part.Env{Unfiltered: o.engine, Pack: o.cfg.Pack, Now: o.Now},
		Officers:   func() ([]scores.Officer, error) { return staff, nil },
		Colleagues: func() ([]roster.Colleague, error) { return nil, nil },
	}
	chairman := route.Caller{Officer: auth.Officer{ID: "chairman"}}
	late := map[string]int{}
	for _, row := range testkit.Must(office.Table(o.t.Context(), chairman, &scores.PeriodPath{Period: "2026-11"})).Rows {
		if row.Late > 0 {
			late[row.Officer] = row.Late
		}
	}
	if !maps.Equal(late, map[string]int{"worker": 1}) {
		o.t.Errorf("the scores count as late %v, want one for the worker", late)
	}
}
