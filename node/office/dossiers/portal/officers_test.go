package portal_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

var staff = map[string]string{"Bế Văn Sơn": "son", "Hà Thị Lan": "lan", "La Văn Tuấn": "tuan"}

// newStaffedMachines returns machines whose pack lists the staff.
func newStaffedMachines(t *testing.T) (box, laptop *machine, sync func()) {
	box, laptop, sync = newMachines(t)
	pack, officers := *testkit.Pack(t), &schema.CodeList{Open: true}
	for name, id := range staff {
		officers.Items = append(officers.Items, schema.Item{Code: id, Label: node.Text{VI: name, EN: name}})
	}
	pack.CodeLists = maps.Clone(pack.CodeLists)
	pack.CodeLists["CanBo"] = officers
	box.Desk.Pack = func() *schema.Pack { return &pack }
	laptop.Desk.Pack = box.Desk.Pack
	return box, laptop, sync
}

func (m *machine) naming(officer, row string) *portal.Plan {
	return m.read("Cán bộ xử lý hiện tại," + columns + officer + "," + row + "\n")
}

func (m *machine) confirmOfficers() {
	m.Choices.Columns, m.Officers = map[string]string{"A": "GiaoCho"}, staff
}

// holderAt returns for whom the figures count a dossier at a moment.
func (m *machine) holderAt(values map[string]any, at time.Time) (holder string) {
	c, _ := m.Desk.Pack().Collection("dossiers")
	for _, t := range facts.Tenures(c, values) {
		if t.SinceMS <= at.UnixMilli() {
			holder = t.Officer
		}
	}
	return holder
}

func (m *machine) holder() string { return m.holderAt(m.only().Values, m.Desk.Now()) }

func TestAListsOfficerCountsOnceHerColumnAndNameAreConfirmed(t *testing.T) {
	box, laptop, sync := newStaffedMachines(t)
	p := box.naming("Bế Văn Sơn", finished)
	want(t, "the column that is asked about", p.OfficerColumn, "A")
	box.click(p)
	want(t, "the holder without an answer", box.holder(), "")

	box.Choices.Columns = map[string]string{"A": "GiaoCho"}
	p = box.naming("Bế Văn Sơn", finished)
	want(t, "the names", p.Officers, []portal.OfficerName{{Text: "Bế Văn Sơn", Rows: 1, Proposed: "son"}})
	box.click(p)
	want(t, "the holder with only a proposal", box.holder(), "")

	box.Officers = map[string]string{"Bế Văn Sơn": "son"}
	want(t, "the import", box.apply(box.naming("Bế Văn Sơn", finished), nil), "0 added, 1 updated")
	sync()
	want(t, "the holder on the day of its ending",
		laptop.holderAt(laptop.only().Values, testkit.Start.AddDate(0, 0, 1)), "son")
	p = laptop.naming("BẾ VĂN SƠN", returned)
	want(t, "what is asked next", []any{p.OfficerColumn, p.Officers[0].Answered}, []any{"", true})

	laptop.Officers = map[string]string{"Bế Văn Sơn": "nobody"}
	_, err := laptop.Plan(t.Context(), []byte(columns+mai), nil)
	want(t, "an unknown officer", node.CodeOf(err), node.Invalid)
}

func TestAListsOfficerIsDatedByHerRow(t *testing.T) {
	m, _, _ := newStaffedMachines(t)
	m.confirmOfficers()
	m.click(m.naming("Bế Văn Sơn", working))
	m.Officers = staff
	m.click(m.naming("Hà Thị Lan", finished))
	m.Officers = staff
	m.click(m.naming("La Văn Tuấn", returned))
	m.click(m.naming("Bế Văn Sơn", working))
	want(t, "the holder before the ending", m.holderAt(m.only().Values, testkit.Start), "son")
	want(t, "after the hand-over and an older list", m.holder(), "lan")
}

func TestAListsOfficerNeverReplacesOneWhoWasAssignedHere(t *testing.T) {
	box, laptop, sync := newStaffedMachines(t)
	box.drop(working)
	sync()
	laptop.Edit("dossiers", laptop.only().ID, map[string]any{"GiaoCho": "lan"})
	box.confirmOfficers()
	box.click(box.naming("Bế Văn Sơn", finished))
	sync()
	want(t, "the holder, and conflicts", []any{box.holder(), len(box.only().Conflicts)}, []any{"lan", 0})
}

func TestAWrongAnswerAboutOfficersIsCorrectedWithItsDossiers(t *testing.T) {
	box, laptop, sync := newStaffedMachines(t)
	box.confirmOfficers()
	box.click(box.naming("Bế Văn Sơn", finished))
	id := box.only().ID
	holder := func() string {
		return box.holderAt(testkit.Must(box.Get(t.Context(), "dossiers", id)).Values, box.Desk.Now())
	}
	laptop.confirmOfficers()
	laptop.Officers = map[string]string{"Bế Văn Sơn": "lan"}
	laptop.click(laptop.naming("Bế Văn Sơn", finished))
	sync()
	want(t, "it is answered after two machines disagreed", box.naming("Bế Văn Sơn", mai).Officers[0].Answered, false)

	box.Officers = map[string]string{"Bế Văn Sơn": "tuan"}
	box.click(box.naming("Bế Văn Sơn", mai))
	want(t, "the holder of an earlier list's dossier", holder(), "tuan")

	box.Choices.Columns = map[string]string{"A": ""}
	box.click(box.naming("Bế Văn Sơn", finished))
	want(t, "the holder once the column isn't read", holder(), "")
	want(t, "the column that is asked about then", box.naming("Bế Văn Sơn", finished).OfficerColumn, "")
}

func TestWorkThatAnUnexplainedNameFinishedWaitsForTheAnswer(t *testing.T) {
	for _, c := range []struct{ answer, holder string }{{"lan", "lan"}, {"", "son"}} {
		t.Run(c.holder, func(t *testing.T) {
			m, _, _ := newStaffedMachines(t)
			m.confirmOfficers()
			m.click(m.naming("Bế Văn Sơn", working))
			m.click(m.naming("H. T. Lan", finished))
			want(t, "the holder without an answer", m.holder(), "")
			m.Officers = map[string]string{"H. T. Lan": c.answer}
			m.click(m.naming("H. T. Lan", finished))
			want(t, "the holder before the ending", m.holderAt(m.only().Values, testkit.Start), "son")
			want(t, "the holder after it", m.holder(), c.holder)
		})
	}
}

func TestGivingUpAColumnKeepsTheOfficersThatAnotherSourceNamed(t *testing.T) {
	m, _, _ := newStaffedMachines(t)
	m.confirmOfficers()
	m.click(m.naming("Bế Văn Sơn", working))
	other := "Cán bộ,Ghi chú," + columns + "Bế Văn Sơn,," + working + "\n"
	m.confirmOfficers()
	m.System = "Nội vụ"
	m.click(m.read(other))
	m.Choices.Columns = map[string]string{"A": ""}
	m.click(m.read(other))
	want(t, "the holder", m.holder(), "son")
}

func TestDossiersThatOnlyFollowAnAnswerAreCountedApart(t *testing.T) {
	m, _, _ := newStaffedMachines(t)
	const top = "Số hồ sơ;Người nộp;Tên thủ tục;Ngày nhận;Cán bộ xử lý\n"
	const lan = "H04.1-261124-0900;Vi Thị Lan;Việc lạ;24/11/2026;Cô Ba\n"
	ids := slices.Sorted(maps.Values(staff))
	m.Choices.Columns, m.Officers = map[string]string{"E": "GiaoCho"}, map[string]string{"Cô Ba": ids[0]}
	m.click(m.read(top + lan + "H04.1-261124-0901;Lò Thị Mai;Việc lạ;24/11/2026;Cô Ba\n"))
	m.Officers = map[string]string{"Cô Ba": ids[1]}
	p := m.read(top + lan)
	want(t, "announced rows", len(p.Credited), 1)
	want(t, "the import", m.apply(p, nil), "0 added, 2 updated")
	want(t, "dossiers that only followed", p.Followed, 1)
}

func TestTheFilterOfHoldersFindsAListsOfficerUntilSomebodyIsAssignedHere(t *testing.T) {
	m, _, _ := newStaffedMachines(t)
	wantGivenTo := func(when, holder string) {
		t.Helper()
		for _, officer := range staff {
			filters := []engine.Filter{{Field: "GiaoCho", Op: engine.Equal, Value: officer}}
			found := testkit.Must(m.Search(t.Context(), engine.Query{Collection: "dossiers", Filters: filters, Limit: 9}))
			if (found.Total == 1) != (officer == holder) {
				t.Errorf("%s: the filter finds %d dossiers of %s, and the holder is %s", when, found.Total, officer, holder)
			}
		}
	}
	m.confirmOfficers()
	m.click(m.naming("Bế Văn Sơn", working))
	wantGivenTo("after the first list", "son")
	m.Officers = staff
	m.click(m.naming("Hà Thị Lan", finished))
	wantGivenTo("after the second", "lan")
	m.Edit("dossiers", m.only().ID, map[string]any{"GiaoCho": "tuan"})
	wantGivenTo("after an assignment", "tuan")
}
