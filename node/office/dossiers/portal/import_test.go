package portal_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/dedupe"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// The lists in these tests are model-written.
const (
	baoLam   = "01290"
	columns  = "Mã hồ sơ,Chủ hồ sơ,Thủ tục,Ngày tiếp nhận,Trạng thái,Hẹn trả,Ngày kết thúc,Ngày trả,Đơn vị\n"
	mau      = code + ",Nông Văn Mẫu,Đăng ký khai sinh,23/11/2026 09:00,"
	working  = mau + "Đang xử lý,25/11/2026"
	finished = mau + "Đã giải quyết,25/11/2026,24/11/2026 10:00"
	returned = mau + "Đã trả,25/11/2026,24/11/2026 10:00,25/11/2026 08:00"
	mai      = "H04.1-261126-0001,Lò Thị Mai,Đăng ký kết hôn,26/11/2026 08:00,Đã tiếp nhận,30/11/2026"
)

// machine is one of an office's machines, a week after the dossiers of these tests began to come.
type machine struct {
	office
	portal.Importer
}

func newMachines(t *testing.T) (box, laptop *machine, sync func()) {
	t.Parallel()
	w := testkit.NewWorld(t)
	w.Advance(7 * 24 * time.Hour)
	on := func(name string, n *testkit.Node) *machine {
		desk := &reception.Desk{Engine: n, Pack: func() *schema.Pack { return testkit.Pack(t) }, Now: w.Now}
		return &machine{office{n, t, desk}, portal.Importer{
			Desk: desk, Store: n, Officer: "Lan", Machine: name, Commune: baoLam,
			Sees: func(map[string]any) bool { return true },
			Save: func(_ context.Context, v *engine.View, values map[string]any) error {
				n.Edit(v.Collection, v.ID, values)
				return nil
			},
		}}
	}
	box, laptop = on("box", w.Box(baoLam)), on("laptop", w.Laptop(baoLam))
	return box, laptop, func() { w.Sync(box.Node, laptop.Node) }
}

func (m *machine) preview(ours map[string]bool, rows ...string) *portal.Plan {
	return testkit.Must(m.Plan(m.t.Context(), []byte(columns+strings.Join(rows, "\n")+"\n"), ours))
}

func (m *machine) apply(p *portal.Plan, choices []portal.Choice, separate ...int) string {
	m.t.Helper()
	added, updated, err := p.Apply(m.t.Context(), choices, separate)
	testkit.Check(m.t, err)
	return fmt.Sprintf("%d added, %d updated", added, updated)
}

func (m *machine) drop(rows ...string) string { return m.apply(m.preview(nil, rows...), nil) }

// column returns one field of all dossiers, sorted.
func (m *machine) column(field string) (all []string) {
	for _, r := range m.All("dossiers") {
		all = append(all, fmt.Sprint(r.Values[field]))
	}
	slices.Sort(all)
	return all
}

func (m *machine) only() *engine.View {
	m.t.Helper()
	all := m.All("dossiers")
	if len(all) != 1 {
		m.t.Fatalf("there are %d dossiers, want one", len(all))
	}
	return testkit.Must(m.Get(m.t.Context(), "dossiers", all[0].ID))
}

func (m *machine) remove() {
	m.Write(engine.Change{Collection: "dossiers", Record: &m.only().ID, Delete: true})
}

func (m *machine) erase() {
	c, _ := m.Desk.Pack().Collection("dossiers")
	rule := erasure.Rule{Number: "1/QĐ", Scope: "c/" + baoLam, Collection: c.ID, Record: m.only().ID}
	for _, f := range c.PersonalFields() {
		rule.Fields = append(rule.Fields, f.ID)
	}
	testkit.Check(m.t, m.EraseFields(rule))
}

func (m *machine) shown(ms any) string {
	return time.UnixMilli(ms.(int64)).In(m.Desk.Pack().Zone()).Format("02/01 15:04")
}

func (m *machine) reach() string {
	return m.shown(testkit.Must(portallists.Latest(m.Node))[crdt.Scope("c/"+baoLam)])
}

func TestAListAddsEachMissingDossierOnce(t *testing.T) {
	m, _, _ := newMachines(t)
	p := m.preview(nil, working, "h"+working[1:], finished)
	testkit.Equal(t, "new, repeated and contradicting rows", []int{len(p.Missing), p.Repeated, p.Rejected}, "[1 1 1]")
	testkit.Equal(t, "dossiers after the preview", len(m.All("dossiers")), 0)
	testkit.Equal(t, "the import", m.apply(p, nil), "1 added, 0 updated")
	v := m.only()
	testkit.Equal(t, "its codes", []any{v.Values["MaTrenCong"], v.Values["MaTTHC"]}, []any{code, "1.001193"})
	testkit.Equal(t, "its deadline", m.shown(v.Values["NgayHenTra"]), "25/11 23:59")
	before := m.Position()
	testkit.Equal(t, "the same list again", m.drop(working, "h"+working[1:], finished), "0 added, 0 updated")
	testkit.Equal(t, "the log's position", m.Position(), before)
}

func TestListsInAnyOrderEndWithTheNewestState(t *testing.T) {
	lists := []string{mau + "Mới đăng ký,25/11/2026", working, finished, returned}
	for _, order := range [][]int{{0, 1, 2, 3}, {3, 2, 1, 0}, {1, 3, 0, 2}, {2, 0, 3, 1}} {
		t.Run(fmt.Sprint(order), func(t *testing.T) {
			m, _, _ := newMachines(t)
			for n, i := range order {
				m.drop(lists[i])
				want := []string{"1", "4", "9", "10"}[slices.Max(order[:n+1])]
				testkit.Equal(t, "the status", m.only().Values["TrangThaiHoSo"], want)
			}
			testkit.Equal(t, "the ending", m.shown(m.only().Values["NgayKetThucXuLy"]), "24/11 10:00")
			testkit.Equal(t, "the lists' reach", m.reach(), "25/11 08:00")
		})
	}
}

func TestOnlyANewerListReplacesValuesAndNeverAnOfficersOwn(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(working)
	id := m.only().ID
	m.Edit("dossiers", id, map[string]any{"ChuHoSo": "Nông Văn Đúng"})
	testkit.Equal(t, "a newer list", m.drop(mau+"Chờ bổ sung,04/12/2026", mai), "1 added, 1 updated")
	older := m.preview(nil, working)
	testkit.Equal(t, "the first list is older", older.Older, true)
	testkit.Equal(t, "importing it", m.apply(older, nil), "0 added, 0 updated")
	v := testkit.Must(m.Get(t.Context(), "dossiers", id)).Values
	testkit.Equal(t, "the dossier", []any{v["ChuHoSo"], v["TrangThaiHoSo"], m.shown(v["NgayHenTra"])},
		"[Nông Văn Đúng 5 04/12 23:59]")
}

func TestNeitherATypingErrorNorAWrongClockDatesAList(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(mau + "Đã giải quyết,25/11/2026,24/12/2026")
	testkit.Equal(t, "with an ending in the future", m.reach(), "23/11 09:00")
	m.Desk.Now = func() time.Time { return testkit.Start.AddDate(1, 0, 0) }
	m.drop(mai)
	testkit.Equal(t, "with a clock that is ahead", m.reach(), "26/11 08:00")
}

func TestOnlyTheCommunesOwnRowsAreAdded(t *testing.T) {
	m, laptop, sync := newMachines(t)
	other := strings.Replace(mai, "H04.1", "H04.2", 1)
	testkit.Equal(t, "another commune's list", m.drop(other+",,,UBND xã Bảo Lạc"), "0 added, 0 updated")
	testkit.Equal(t, "two agencies and no answer", m.drop(working, other), "0 added, 0 updated")
	testkit.Equal(t, "lists that count", len(m.All("portal_lists")), 0)
	m.apply(m.preview(map[string]bool{"H04.1": true}, working, other), nil)
	testkit.Equal(t, "the reach of its own rows", m.reach(), "23/11 09:00")
	sync()
	laptop.drop(other)
	laptop.drop(other, mai)
	ministry := ",Vi Thị Lan,Đăng ký khai tử,26/11/2026,Đã tiếp nhận,,,,UBND xã "
	laptop.drop("G09.20-20261126-0000001"+ministry+"Bảo Lâm", "G09.20-20261126-0000002"+ministry+"Bảo Lạc")
	testkit.Equal(t, "dossiers", laptop.column("MaTrenCong"), "[G09.20-20261126-0000001 "+code+" H04.1-261126-0001]")
	m.apply(m.preview(map[string]bool{"H04.1": false}, mai), nil)
	testkit.Equal(t, "after the answer was taken back", m.drop(mai), "0 added, 0 updated")
}

func TestAPossibleOfflineReceptionWaitsForAnAnswer(t *testing.T) {
	same, different, _ := newMachines(t)
	for _, m := range []*machine{same, different} {
		m.receive(nil)
		testkit.Equal(t, "without an answer", m.drop(finished), "0 added, 0 updated")
	}
	p := same.preview(nil, finished)
	line := p.Lines[0]
	choice := portal.Choice{Row: 2, ID: line.Record.ID.String(), Version: line.Record.Version, Fields: line.Safe}
	testkit.Equal(t, "the same dossier", same.apply(p, []portal.Choice{choice}, 2), "0 added, 1 updated")
	testkit.Equal(t, "its status", same.column("TrangThaiHoSo"), "[9]")
	different.apply(different.preview(nil, finished), nil, 2)
	testkit.Equal(t, "another dossier", different.column("MaTrenCong"), "[<nil> "+code+"]")
}

func TestAChoiceDoesNotOverwriteWhatChangedAfterThePreview(t *testing.T) {
	m, _, _ := newMachines(t)
	m.receive(map[string]any{"MaTrenCong": code, "ChuHoSo": "Nông Văn Sai"})
	seen := m.only()
	m.Edit("dossiers", seen.ID, map[string]any{"ChuHoSo": "Nông Văn Đúng"})
	p := m.preview(nil, working)
	m.apply(p, []portal.Choice{{Row: 2, ID: seen.ID.String(), Version: seen.Version, Fields: []string{"ChuHoSo"}}})
	testkit.Equal(t, "the name and the refusals", []any{m.column("ChuHoSo"), p.Rejected}, "[[Nông Văn Đúng] 1]")
}

func TestDeletedAndErasedDossiersNeverReturn(t *testing.T) {
	origins := map[string]func(*machine){
		"imported":       func(m *machine) { m.drop(working) },
		"with its code":  func(m *machine) { m.receive(map[string]any{"MaTrenCong": code}) },
		"without a code": func(m *machine) { m.receive(nil) },
	}
	for origin, begin := range origins {
		for fate, end := range map[string]func(*machine){"deleted": (*machine).remove, "erased": (*machine).erase} {
			t.Run(origin+" and "+fate, func(t *testing.T) {
				m, _, _ := newMachines(t)
				begin(m)
				end(m)
				before, p := m.column("ChuHoSo"), m.preview(nil, finished)
				testkit.Equal(t, "it is asked about", len(p.Doubtful) == 1, origin == "without a code")
				if m.apply(p, nil); len(p.Doubtful) == 0 {
					m.apply(m.preview(nil, finished), nil, 2) // Even her word doesn't bring a known code back.
				}
				testkit.Equal(t, "names", m.column("ChuHoSo"), before)
				testkit.Equal(t, "refusals", p.Faults, "[]")
			})
		}
	}
}

func TestTwoMachinesThatImportOneListMakeTheSameDossier(t *testing.T) {
	box, laptop, sync := newMachines(t)
	box.drop(finished)
	laptop.drop(finished)
	sync()
	testkit.Equal(t, "conflicts", box.only().Conflicts, "[]")
	testkit.Equal(t, "disputes", len(box.only().Disputes), 0)
}

func TestAnOlderListOnAnotherMachineDoesNotSilentlyReopenADossier(t *testing.T) {
	box, laptop, sync := newMachines(t)
	box.drop(returned)
	laptop.drop(working)
	sync()
	v := laptop.only()
	t.Log(v.Values["TrangThaiHoSo"], v.Conflicts, len(v.Disputes))
	if v.Values["TrangThaiHoSo"] != "10" && len(v.Conflicts)+len(v.Disputes) == 0 {
		t.Errorf("the status is %v, and nobody is asked", v.Values["TrangThaiHoSo"])
	}
	testkit.Equal(t, "the lists' reach", laptop.reach(), "25/11 08:00")
	laptop.drop(returned)
	v = laptop.only()
	testkit.Equal(t, "after the next list", []any{v.Values["TrangThaiHoSo"], v.Conflicts}, "[10 []]")
}

func TestAnImportOnAnotherMachineDoesNotUndoADeletion(t *testing.T) {
	for _, knewIt := range []bool{true, false} {
		t.Run(fmt.Sprint("the laptop knew the dossier: ", knewIt), func(t *testing.T) {
			box, laptop, sync := newMachines(t)
			if box.drop(working); knewIt {
				sync()
			}
			box.remove()
			laptop.drop(finished)
			sync()
			testkit.Equal(t, "the next list", laptop.drop(returned), "0 added, 0 updated")
			testkit.Equal(t, "dossiers", len(box.All("dossiers"))+len(laptop.All("dossiers")), 0)
		})
	}
}

func TestAnImportOnAnotherMachineDoesNotUndoAnErasure(t *testing.T) {
	box, laptop, sync := newMachines(t)
	box.drop(working)
	box.erase()
	laptop.drop(finished)
	sync()
	testkit.Equal(t, "names", box.column("ChuHoSo"), "[<nil>]")
}

func TestRowsThatCannotBecomeDossiersAreNamed(t *testing.T) {
	m, _, _ := newMachines(t)
	m.Sees = func(values map[string]any) bool { return values["MaTTHC"] != "1.000894" }
	for row, want := range map[string]string{
		mai:          "may not see",
		mau + "Treo": "status is unknown",
		code + ",Vi Thị Lan,,23/11/2026,Đang xử lý":             "procedure is missing",
		"12,Vi Thị Lan,Đăng ký khai sinh,23/11/2026,Đang xử lý": "doesn't look like",
		code + ",,Đăng ký khai sinh,23/11/2026,Đang xử lý":      "name is missing",
	} {
		p := m.preview(nil, row)
		if len(p.Faults) != 1 || p.Faults[0].Row != 2 || !strings.Contains(p.Faults[0].Reason.EN, want) {
			t.Errorf("%s has the faults %+v, want %q", row, p.Faults, want)
		}
		testkit.Equal(t, row, m.apply(p, nil, 2), "0 added, 0 updated")
	}
	m.receive(map[string]any{"MaTTHC": "9.000001", "TenTTHC": "Việc lạ"})
	m.drop(code + ",Vi Thị Lan,Việc lạ,23/11/2026,Đang xử lý")
	testkit.Equal(t, "a procedure that the office has used", m.column("MaTTHC"), "[9.000001 9.000001]")
}

func TestARowOfAClosedYearDoesNotStopTheOthers(t *testing.T) {
	m, _, _ := newMachines(t)
	c, _ := m.Desk.Pack().Collection("dossiers")
	old := strings.NewReplacer("2026", "2025", "-26", "-25").Replace(returned)
	m.drop(old)
	testkit.Must(m.CloseBook(t.Context(), c, 2025))
	p := m.preview(nil, strings.Replace(old, "-0001", "-0002", 1), mai)
	testkit.Equal(t, "refusals in the preview", p.Rejected, 1)
	testkit.Equal(t, "the import", m.apply(p, nil), "1 added, 0 updated")
}

func TestAProceduresCodeThatASpreadsheetTookForANumberIsRestoredOrRefused(t *testing.T) {
	for written, want := range map[string]string{
		"1,001193": "[1.001193]", "1.11691": "[1.116910]", "1.001193E+00": "[]",
	} {
		t.Run(written, func(t *testing.T) {
			m, _, _ := newMachines(t)
			list := "Mã hồ sơ;Mã TTHC;Chủ hồ sơ\n" + code + ";" + written + ";Vi Thị Lan\n"
			p := testkit.Must(m.Plan(t.Context(), []byte(list), nil))
			m.apply(p, nil)
			testkit.Equal(t, "procedures", m.column("MaTTHC"), want)
			testkit.Equal(t, "the row is named", len(p.Faults) > 0, want == "[]")
		})
	}
}

func TestTheLongestRowsFitIntoTheirSaves(t *testing.T) {
	m, _, _ := newMachines(t)
	list, long := "Mã hồ sơ,Mã TTHC,Chủ hồ sơ,Thủ tục,Địa chỉ,Đơn vị,Ngày nhận\n", strings.Repeat("ễ", 100)
	for i := range 25 {
		list += fmt.Sprintf("H04.1-261123-%04d,1.001193.000.00.00.H14,%s,%s,%[3]s,%[3]s,23/11/2026\n",
			i, long+long, long+long+long)
	}
	p := testkit.Must(m.Plan(t.Context(), []byte(list), nil))
	testkit.Equal(t, "the import", m.apply(p, nil), "25 added, 0 updated")
	testkit.Equal(t, "procedures", slices.Compact(m.column("MaTTHC")), "[1.001193]")
}

func TestADeadlineThatIsNotProposedIsPointedOut(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(working)
	shortened := mau + "Đang xử lý,24/11/2026"
	notes := m.preview(nil, shortened).Notes
	if len(notes) != 1 || !strings.Contains(notes[0].EN, "another deadline in the list: 1.") {
		t.Errorf("a list without a later event has the notes %v", notes)
	}
	testkit.Equal(t, "notes of a newer list", m.preview(nil, shortened, mai).Notes, "[]")
	m.drop(shortened, mai)
	testkit.Equal(t, "notes of an older list", m.preview(nil, working).Notes, "[]")
}

func (m *machine) duplicates() []findings.Finding {
	return testkit.Must(dedupe.New(part.Env{Unfiltered: m.Engine, Pack: m.Desk.Pack}).Findings(m.t.Context()))
}

func TestARowImportedApartFromItsReceptionIsAskedAbout(t *testing.T) {
	daysBefore := func(n int) map[string]any {
		return map[string]any{"NgayTiepNhan": testkit.Start.AddDate(0, 0, -n).UnixMilli()}
	}
	for name, c := range map[string]struct {
		row, number string
		reception   map[string]any
		questions   int
	}{
		"open, without a number": {working, "", nil, 1},
		"open, with her number":  {working, "004090000001", nil, 1},
		"a row without a date":   {strings.Replace(working, "23/11/2026 09:00", "", 1), "", nil, 1},
		"in the next quarter":    {strings.Replace(working, "23/11", "01/10", 1), "", daysBefore(54), 1},
		"finished":               {returned, "004090000001", nil, 1},
		"without accents":        {returned, "", map[string]any{"ChuHoSo": "NONG VAN MAU"}, 1},
		"with its code":          {returned, "", map[string]any{"MaTrenCong": code}, 1},
		"typed 30 days later":    {returned, "", daysBefore(30), 1},
		"typed 31 days later":    {returned, "", daysBefore(31), 0},
		"received after the row": {returned, "", daysBefore(-1), 0},
		"a namesake":             {returned, "004090000002", nil, 0},
		"another code":           {returned, "", map[string]any{"MaTrenCong": "H04.1-261123-0777"}, 0},
		"another procedure":      {returned, "", map[string]any{"MaTTHC": "1.000894"}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			box, laptop, sync := newMachines(t)
			laptop.receive(c.reception)
			list := "Số định danh," + columns + c.number + "," + c.row + "\n"
			p := testkit.Must(box.Plan(t.Context(), []byte(list), nil))
			testkit.Equal(t, "the import", box.apply(p, nil), "1 added, 0 updated")
			sync()
			testkit.Equal(t, "questions on the box", len(box.duplicates()), c.questions)
			testkit.Equal(t, "questions on the laptop", len(laptop.duplicates()), c.questions)
		})
	}
}

func TestAReceptionThatIsKeptInsteadOfItsImportedCopyFollowsTheNextList(t *testing.T) {
	box, laptop, sync := newMachines(t)
	laptop.receive(map[string]any{"TrangThaiHoSo": "4"})
	kept := laptop.only().ID
	box.drop(working)
	sync()
	testkit.Check(t, box.keep(kept))
	sync()
	testkit.Equal(t, "the next list", laptop.drop(finished), "0 added, 1 updated")
	testkit.Equal(t, "the dossier", laptop.only().ID, kept)
	testkit.Equal(t, "questions", len(laptop.duplicates()), 0)
}

// keep answers the first question about two copies.
func (m *machine) keep(id crdt.RecordID) error {
	open, caller := m.duplicates(), route.Caller{Records: visibletest.All(m.Engine)}
	caller.Officer.Name, caller.Need = "Lan", func(context.Context, schema.Right) error { return nil }
	return findings.Settle(m.t.Context(), caller, open, open[0].ID(), id.String())
}

func TestAPaidReceptionCanBeKeptUnlessAnOfficerMovedItsCopyOn(t *testing.T) {
	for name, byHand := range map[string]bool{"moved by the list": false, "moved by an officer": true} {
		t.Run(name, func(t *testing.T) {
			box, laptop, sync := newMachines(t)
			laptop.receive(map[string]any{"Phi": int64(8000), "NgayThuPhi": testkit.Start.UnixMilli()})
			paid := laptop.only().ID
			if box.drop(working); byHand {
				box.Edit("dossiers", box.only().ID, map[string]any{"TrangThaiHoSo": "5"})
			}
			sync()
			testkit.Equal(t, "it is refused", box.keep(paid) != nil, byHand)
			testkit.Equal(t, "the copy stays", len(box.All("dossiers")) == 2, byHand)
		})
	}
}

func TestASeparateRowIsAskedAboutOnlyBesideAReceptionThatWasNotShown(t *testing.T) {
	box, laptop, sync := newMachines(t)
	laptop.receive(nil)
	shown := laptop.only().ID
	sync()
	laptop.receive(nil)
	box.drop(finished)
	testkit.Equal(t, "decisions without an answer", len(box.All("twin_decisions")), 0)
	testkit.Equal(t, "the import", box.apply(box.preview(nil, finished), nil, 2), "1 added, 0 updated")
	testkit.Equal(t, "questions", len(box.duplicates()), 0)
	sync()
	isShown := func(r findings.Record) bool { return r.ID == shown }
	if open := laptop.duplicates(); len(open) != 1 || slices.ContainsFunc(open[0].Records, isShown) {
		t.Errorf("got %d questions, want only one about the second reception", len(open))
	}
}

func TestEarlierNamesakesDoNotHideACopy(t *testing.T) {
	box, laptop, sync := newMachines(t)
	for month := range 20 {
		day := testkit.Start.AddDate(0, -month-2, 0).UnixMilli()
		laptop.receive(map[string]any{"NgayTiepNhan": day, "MaDoiTuong": fmt.Sprintf("0040900001%02d", month)})
	}
	sync()
	laptop.receive(nil)
	box.drop(returned)
	sync()
	testkit.Equal(t, "questions", []int{len(box.duplicates()), len(laptop.duplicates())}, "[1 1]")
}

func TestCorrectingAMisspeltNameAsksAboutTheCopy(t *testing.T) {
	box, laptop, sync := newMachines(t)
	laptop.receive(map[string]any{"ChuHoSo": "Nông Văn Mẫn"})
	id := laptop.only().ID
	box.drop(returned)
	sync()
	laptop.Edit("dossiers", id, map[string]any{"ChuHoSo": "Nông Văn Mẫu"})
	testkit.Equal(t, "decisions", len(laptop.All("twin_decisions")), 0)
	testkit.Equal(t, "questions", len(laptop.duplicates()), 1)
}

func TestListsOnMachinesThatAreApartLeaveNoOlderStatusUnasked(t *testing.T) {
	const received = mau + "Đã tiếp nhận,25/11/2026"
	for name, c := range map[string]struct{ before, older, newer, status string }{
		"new and open":   {"", received, working, "4"},
		"new and ended":  {"", finished, returned, "10"},
		"known and open": {received, working, finished, "9"},
		"known, ended":   {working, finished, returned, "10"},
	} {
		for _, olderIsLast := range []bool{true, false} {
			t.Run(fmt.Sprint(name, " ", olderIsLast), func(t *testing.T) {
				box, laptop, sync := newMachines(t)
				if c.before != "" {
					box.drop(c.before)
					sync()
				}
				lists := []string{c.older, c.newer}
				if olderIsLast {
					slices.Reverse(lists)
				}
				box.drop(lists[0])
				laptop.drop(lists[1])
				sync()
				if v := box.only(); v.Values["TrangThaiHoSo"] != c.status && len(v.Conflicts)+len(v.Disputes) == 0 {
					t.Errorf("the status is %v, and nobody is asked", v.Values["TrangThaiHoSo"])
				}
			})
		}
	}
}

func TestAnOldListWithAnEndingThatLaterOnesLackReplacesNoDeadline(t *testing.T) {
	m, _, _ := newMachines(t)
	const hers = "H04.1-261123-0002,Vi Thị Lan,Đăng ký kết hôn,23/11/2026 10:00,Đang xử lý,"
	m.click(m.preview(nil, working, hers+"28/11/2026", mai))
	m.click(m.read("Ngày xuất: 24/11/2026,,,,,,,,\n" + columns + finished + "\n" + hers + "27/11/2026\n"))
	want(t, "the deadlines", m.days("NgayHenTra"), []string{"25/11", "28/11", "30/11"})
}
