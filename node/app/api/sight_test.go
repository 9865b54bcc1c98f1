package api

import (
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestNoRouteShowsTheAccusedATaskOfAPetitionRestrictedElsewhere(t *testing.T) {
	o := staffed(t)
	clerk, laptop := o.signIn("clerk"), o.laptop()
	p := clerk.put("petitions", fieldValues{"NoiDung": "BIMAT"})
	o.carry(o.engine, laptop)
	testkit.Must(laptop.Save(t.Context(), engine.Save{Class: crdt.ClassRecords, Changes: []engine.Change{{
		Collection: "petitions", Record: new(testkit.Must(crdt.ParseRecordID(p.ID))),
		Values: fieldValues{"VeCanBo": "deputy"},
	}}}))
	task := clerk.put("tasks", fieldValues{"TuPhanAnh": p.ID, "NguoiLam": "deputy"})
	subtask := clerk.put("tasks", fieldValues{"ViecCha": task.ID, "NoiDung": "BIMAT"})
	gone := clerk.put("tasks", fieldValues{"TuPhanAnh": p.ID})
	clerk.ask("POST", gone.path()+"/delete", fieldValues{"version": gone.Version}).is(200)
	for _, text := range []string{"BIMAT 1", "BIMAT 2"} { // They conflict.
		edit := fieldValues{"version": task.Version, "values": fieldValues{"NoiDung": text}}
		clerk.ask("PATCH", task.path(), edit).is(200)
	}
	var attached struct{ Files []struct{ Hash string } }
	clerk.ask("POST", task.path()+"/files?name=x.txt", strings.NewReader("BIMAT")).read(&attached)
	o.carry(laptop, o.engine)
	clerk.edit(subtask, fieldValues{"NguoiLam": "deputy"}).problem(node.Invalid)

	o.pass(30 * 24 * time.Hour)
	for who, sees := range map[string]bool{"chairman": true, "head": false, "deputy": false} {
		b := o.signIn(who)
		answers := map[string]string{
			"export": b.exported("tasks", "csv", fieldValues{}),
			"find":   string(b.ask("POST", "/api/v0/find", fieldValues{"q": "bimat"}).raw),
			"search": string(b.ask("POST", "/api/v0/collections/tasks/search", fieldValues{"text": "bimat"}).raw),
		}
		for _, path := range []string{
			task.path(), task.path() + "/history", task.path() + "/links",
			task.path() + "/files/" + attached.Files[0].Hash,
			subtask.path(), gone.path() + "/history", "/api/v0/collections/tasks/deleted",
			"/api/v0/today", "/api/v0/inbox", "/api/v0/reminders?everyone=true", "/api/v0/overview/overdue",
			"/api/v0/figures/tasks.received/rows?period=2026-11",
		} {
			answers[path] = string(b.ask("GET", path, nil).raw)
		}
		for route, answer := range answers {
			testkit.Equal(t, who+" reads it in "+route, strings.Contains(answer, "BIMAT"), sees)
		}
	}
}

func TestDecisionsOnCopiesDoNotTellWhoHasSentARestrictedPetition(t *testing.T) {
	o := staffed(t)
	accused, laptop := o.signIn("deputy"), o.laptop()
	testkit.Must(laptop.Save(t.Context(), engine.Save{Class: crdt.ClassRecords, Changes: []engine.Change{{
		Collection: "petitions", Values: fieldValues{"NguoiGui": "Người Mẫu", "NoiDung": "BIMAT", "VeCanBo": "deputy"},
	}}}))
	o.carry(laptop, o.engine)
	accused.put("petitions", fieldValues{"NguoiGui": "Người Mẫu", "NoiDung": "Đường hỏng"})
	accused.ask("POST", "/api/v0/collections/twin_decisions/search", fieldValues{}).problem(node.Forbidden)
}

func TestWorkspaceHandsOutNoUnfilteredEngine(t *testing.T) {
	s := New(newOffice(t).cfg).(*server)
	office := s.ws.Registers(t.Context())
	for name, records := range map[string]any{
		"the desk": s.ws.Desk().Engine, "the registers": office.Engine, "submissions": s.ws.Submitting().Records,
	} {
		if _, filters := records.(*visible.Records); !filters {
			t.Errorf("%s: got a %T", name, records)
		}
	}
	if _, err := s.ws.Records.Search(t.Context(), engine.Query{Collection: "petitions", Limit: 1}); err == nil {
		t.Error("a context without a caller can search")
	}
	if office.Whole != nil || office.History != nil || s.Config.Engine != nil {
		t.Error("the whole engine can be reached under another name than Unfiltered")
	}
}

func TestTokenGetsCountsAndMonthsOfRegistersThatItDoesNotCover(t *testing.T) {
	o := staffed(t)
	admin := o.signIn("chairman")
	petition := admin.put("petitions", fieldValues{"NoiDung": "Đèn hỏng"})
	admin.put("tasks", fieldValues{"TuPhanAnh": petition.ID})
	reader, board := admin.program("tong-dai", "read", "petitions"), admin.program("bang", "figures", "")
	found := reader.ask("POST", "/api/v0/collections/petitions/search", fieldValues{"progress": true}).is(200)
	if !strings.Contains(string(found.raw), `"progress":{"done":0,"total":1}`) {
		t.Errorf("the petition's task isn't counted: %s", found.raw)
	}
	o.pass(20 * 24 * time.Hour)
	months := board.ask("GET", "/api/v0/kpis", nil).is(200).json["months"]
	testkit.Equal(t, "months", months, []any{"2026-12", "2026-11"})
}
