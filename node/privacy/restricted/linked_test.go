package restricted

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/changes"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

func (m *machine) write(collection string, id *crdt.RecordID, v values) ([]crdt.RecordID, error) {
	change := engine.Change{Collection: collection, Record: id, Values: v}
	return m.engine.Save(m.w.t.Context(), engine.Save{Class: crdt.ClassRecords, Changes: []engine.Change{change}})
}

func (m *machine) create(collection string, v values) crdt.RecordID {
	return testkit.Must(m.write(collection, nil, v))[0]
}

func (m *machine) task(id crdt.RecordID) *engine.View {
	return testkit.Must(m.engine.Get(m.w.t.Context(), "tasks", id))
}

// openPetition returns a petition that all the machines have, and that nobody has restricted yet.
func (w *world) openPetition(all ...*machine) crdt.RecordID {
	id := all[0].create("petitions", values{"NoiDung": marker, "TrangThai": "received"})
	w.meet(all...)
	return id
}

// workOn makes a task, a subtask and a reply of a petition, and returns the task.
func (m *machine) workOn(petition crdt.RecordID, holder string) crdt.RecordID {
	task := m.create("tasks", values{"NoiDung": marker, "TuPhanAnh": petition.String(), "NguoiLam": holder})
	m.create("tasks", values{"NoiDung": marker, "ViecCha": task.String()})
	m.create("outgoing", values{"TrichYeu": marker, "Loai": "CV", "TuPhanAnh": petition.String()})
	return task
}

// wantCounted checks how many records of a register the leaders Minh and Hoa and the clerk Lan are told of.
func (m *machine) wantCounted(collection string, want ...int) {
	m.w.t.Helper()
	var got []int
	for _, viewer := range []*schema.Viewer{
		{Names: []string{"minh"}, Roles: []string{"lanh-dao"}}, {Names: []string{"hoa"}, Roles: []string{"lanh-dao"}},
		{Names: []string{"lan"}},
	} {
		query := engine.Query{Collection: collection, Viewer: viewer, Limit: 1}
		got = append(got, testkit.Must(m.engine.Search(m.w.t.Context(), query)).Total)
	}
	equal(m.w.t, collection+" on "+m.cfg.Self.Claims.Name, got, want)
}

func (m *machine) asks() []findings.Finding { return testkit.Must(m.Findings(m.w.t.Context())) }

func (m *machine) settleAll(role string) error {
	caller, open := route.Caller{Officer: auth.Officer{Name: "Hoa", Roles: []string{role}}}, m.asks()
	for _, f := range open {
		if err := findings.Settle(m.w.t.Context(), caller, open, f.ID(), f.Choices[0].ID); err != nil {
			return err
		}
	}
	return nil
}

func TestTaskOfAPetitionRestrictedElsewhereIsKeptFromTheAccused(t *testing.T) {
	w, a := newWorld(t)
	b, province := w.laptop("b"), w.province()
	petition := w.openPetition(a, b)
	a.edit(petition, values{"VeCanBo": "minh"})
	task := b.workOn(petition, "lan")
	b.wantCounted("tasks", 2, 2, 2)
	version := b.task(task).Version
	w.meet(a, b)
	a.push(province)
	for _, m := range []*machine{a, b, province} {
		m.wantCounted("tasks", 0, 2, 1)
		m.wantCounted("outgoing", 0, 1, 0)
		equal(t, "the task's version", m.task(task).Version, version)
		equal(t, "findings", len(m.asks()), 3)
	}
	_, err := b.write("tasks", &task, values{"HanChe": false})
	refused(t, "lifting what isn't stored", err, node.Conflict)

	check(t, a.settleAll("lanh-dao"))
	check(t, b.settleAll("chuyen-mon"))
	w.meet(a, b)
	equal(t, "findings and conflicts", len(a.asks())+len(a.task(task).Conflicts), 0)
	equal(t, "whom the task is about", a.task(task).Values["VeCanBo"], "minh")
	testkit.Must(a.write("tasks", &task, values{"HanChe": false, "VeCanBo": nil}))
	a.wantCounted("tasks", 1, 2, 1) // A person may still open one task.
}

func TestDeletedPetitionStillRestrictsItsTasks(t *testing.T) {
	w, a := newWorld(t)
	b := w.laptop("b")
	petition := w.openPetition(a, b)
	a.edit(petition, values{"VeCanBo": "minh"})
	testkit.Must(a.try(engine.Change{Record: &petition, Delete: true}))
	b.workOn(petition, "lan")
	w.meet(a, b)
	b.wantCounted("tasks", 0, 2, 1)
}

func TestCycleOfLinksIsRestrictedAsAWhole(t *testing.T) {
	_, a := newWorld(t)
	first := a.create("tasks", values{"NoiDung": marker})
	second := a.create("tasks", values{"NoiDung": marker, "ViecCha": first.String()})
	testkit.Must(a.write("tasks", &first, values{"ViecCha": second.String(), "VeCanBo": "minh"}))
	a.wantCounted("tasks", 0, 2, 0)
}

func TestChangeFeedFollowsTheRestrictionOfAnOrigin(t *testing.T) {
	w, a := newWorld(t)
	b := w.laptop("b")
	petition := w.openPetition(a, b)
	b.workOn(petition, "lan")
	tasks, _ := w.pack.Collection("tasks")
	query := changes.Query{Collections: []*schema.Collection{tasks}, Limit: 100}
	readable := func() (all []bool) {
		w.meet(a, b)
		page := testkit.Must(b.engine.Changes(t.Context(), query))
		query.Since = page.Position
		for _, change := range page.Changes {
			all = append(all, change.Values != nil)
		}
		return all
	}
	equal(t, "at first", readable(), []bool{true, true})
	a.edit(petition, values{"HanChe": true})
	equal(t, "once it is restricted", readable(), []bool{false, false})
	query.Since = ""
	equal(t, "for a new reader", len(readable()), 0)
	a.edit(petition, values{"HanChe": false})
	equal(t, "once that is lifted", readable(), []bool{true, true})
}

// twoMarked returns an office with two marked machines and a PC.
func twoMarked(t *testing.T) (w *world, a, b, pc *machine) {
	w, a = newWorld(t)
	b, pc = w.laptop("b"), w.laptop("pc")
	a.mark(a)
	a.mark(b)
	w.meet(a, b, pc)
	return w, a, b, pc
}

func TestSweepEncryptsLinkedRecordsAndALeaderTakesThemFromTheAccused(t *testing.T) {
	w, a, b, pc := twoMarked(t)
	petition := w.openPetition(a, b, pc)
	a.edit(petition, values{"VeCanBo": "minh"})
	task := pc.workOn(petition, "minh")
	a.push(pc)
	pc.wantCounted("tasks", 0, 0, 0) // It can't tell who is accused.
	w.meet(a, b, pc)
	equal(t, "a log has the text", a.holdsMarker() || b.holdsMarker() || pc.holdsMarker(), false)
	equal(t, "locked on the PC", pc.task(task).Locked, true)
	equal(t, "conflicts after two sweeps", len(a.task(task).Conflicts), 0)
	a.wantCounted("outgoing", 0, 1, 0)
	pc.wantCounted("tasks", 1, 0, 0) // Only its holder is named.

	equal(t, "findings", len(b.asks()), 1)
	tasks, _ := w.pack.Collection("tasks")
	accused := &schema.Viewer{Names: []string{"minh"}}
	equal(t, "the PC lists it for its holder", accused.Sees(tasks, pc.task(task).Values), true)
	equal(t, "the question says so", strings.Contains(b.asks()[0].Question.EN, stillListed.EN), true)
	refused(t, "a clerk's decision", b.settleAll("chuyen-mon"), node.Forbidden)
	check(t, b.settleAll("lanh-dao"))
	w.meet(a, b, pc)
	equal(t, "the PC lists it afterwards", accused.Sees(tasks, pc.task(task).Values), false)
	got := a.task(task).Values
	equal(t, "the task", []any{got["NoiDung"], got["NguoiLam"], len(a.asks())}, []any{marker, nil, 0})
}

func TestDifferingValuesReadAsRestricted(t *testing.T) {
	for name, c := range map[string]struct {
		first, second values
		want          []int
	}{
		"flag":        {values{"HanChe": true}, values{"HanChe": false}, []int{1, 1, 0}},
		"category":    {values{"LinhVuc": "conduct"}, values{"LinhVuc": "other"}, []int{1, 1, 0}},
		"two accused": {values{"VeCanBo": "minh"}, values{"VeCanBo": "hoa"}, []int{0, 0, 0}},
	} {
		t.Run(name, func(t *testing.T) {
			w, a := newWorld(t)
			b := w.laptop("b")
			one, other := w.openPetition(a, b), w.openPetition(a, b)
			a.edit(one, c.first)
			b.edit(one, c.second)
			a.edit(other, c.second) // So each value is the shown one once.
			b.edit(other, c.first)
			w.meet(a, b)
			a.wantCounted("petitions", 2*c.want[0], 2*c.want[1], 2*c.want[2])
			equal(t, "it asks", len(a.asks()) == 1, name == "category")
			check(t, a.settleAll("lanh-dao"))
			for _, id := range []crdt.RecordID{one, other} {
				lifted := values{"HanChe": false, "VeCanBo": nil}
				if a.get(id).Values["LinhVuc"] == "conduct" {
					lifted["LinhVuc"] = "other"
				}
				a.edit(id, lifted)
			}
			a.wantCounted("petitions", 2, 2, 2)
		})
	}
}

func TestSameChoiceOnTwoMarkedMachinesLeavesNoConflict(t *testing.T) {
	w, a, b, pc := twoMarked(t)
	id := a.complain("first")
	conflictsAfter := func(atA, atB string) int {
		w.meet(a, b, pc)
		a.edit(id, values{"NoiDung": atA})
		b.edit(id, values{"NoiDung": atB})
		w.meet(a, b, pc)
		return len(pc.get(id).Conflicts)
	}
	equal(t, "after two edits", conflictsAfter("one", "other"), 1)
	equal(t, "after different choices", conflictsAfter("other", "one"), 1)
	equal(t, "after the same choice", conflictsAfter("one", "one"), 0)
	equal(t, "text", b.text(id), "one")
}

func TestOpenedTaskStaysOpenOnAPCWhenItsPetitionIsEncrypted(t *testing.T) {
	w, a := newWorld(t)
	pc := w.laptop("pc")
	petition := w.openPetition(a, pc)
	a.edit(petition, values{"VeCanBo": "minh"})
	task := a.create("tasks", values{
		"NoiDung": "Sửa cầu", "TuPhanAnh": petition.String(), "HanChe": true, "VeCanBo": "minh",
	})
	testkit.Must(a.write("tasks", &task, values{"HanChe": false, "VeCanBo": nil}))
	a.mark(a)
	w.meet(a, pc)
	a.wantCounted("tasks", 1, 1, 1)
	pc.wantCounted("tasks", 1, 1, 1)
}

func TestRestrictingConflictsOnlyWhereOfficersDiffer(t *testing.T) {
	w, a, b, pc := twoMarked(t)
	once, twice, both := w.openPetition(a, b, pc), w.openPetition(a, b, pc), w.openPetition(a, b, pc)
	a.edit(twice, values{"NoiDung": "at a"})
	for _, id := range []crdt.RecordID{once, twice, both} {
		a.edit(id, values{"HanChe": true})
	}
	b.edit(once, values{"NoiDung": "draft"})
	b.edit(once, values{"NoiDung": "at b"})
	b.edit(twice, values{"NoiDung": "at b"})
	b.edit(both, values{"HanChe": true})
	w.meet(a)
	w.meet(b)
	w.meet(a, b, pc)
	equal(t, "after one edit", a.sortedTexts(once), "[at b]")
	equal(t, "after two edits", a.sortedTexts(twice), "[at a at b]")
	equal(t, "needless conflicts", len(pc.get(once).Conflicts)+len(pc.get(both).Conflicts), 0)
}
