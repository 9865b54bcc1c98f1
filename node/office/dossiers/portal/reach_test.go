package portal_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// ministry is another system's list, with other columns.
const ministry = "Số hồ sơ;Người nộp;Tên thủ tục;Ngày nhận;Tình trạng\n" +
	"H04.1-261124-0900;Vi Thị Lan;Việc lạ;24/11/2026;Đang xử lý\n"

func (m *machine) systems() []portal.System { return testkit.Must(m.Systems(m.t.Context())) }

// reaches returns each system's last day, by its name.
func (m *machine) reaches() map[string]string {
	all := map[string]string{}
	for _, s := range m.systems() {
		all[s.Name] = s.Until
	}
	return all
}

func (m *machine) portalReach() string { return m.reaches()[portallists.PortalName] }

func TestTheDayOfAnExportIsProposedFromTheFile(t *testing.T) {
	m, _, _ := newMachines(t)
	for title, day := range map[string]string{
		"DANH SÁCH HỒ SƠ":                        "2026-11-24",
		"Từ ngày 01/11/2026 đến ngày 27/11/2026": "2026-11-24", // The file may be older than that day.
		"Ngày xuất: 28/11/2026":                  "2026-11-28",
		"Ngày xuất: 31/12/2026":                  "2026-11-24", // That day is still to come.
	} {
		want(t, title, m.read(title+",,,,,,,,\n"+columns+finished+"\n").Exported, day)
	}
	for _, day := range []string{"2026-12-24", "24/11", "0026-11-24"} {
		m.Exported = day
		_, err := m.Plan(t.Context(), []byte(columns+finished), nil)
		want(t, day, node.CodeOf(err), node.Invalid)
	}
}

func TestAListReachesOnlyTheDaysThatItHasWhole(t *testing.T) {
	for name, c := range map[string]struct{ title, exported, want string }{
		"its last event is at 08:00":  {"DANH SÁCH", "", "2026-11-24"},
		"asked for up to that day":    {"Đến ngày 25/11/2026", "", "2026-11-24"},
		"asked for up to a later day": {"Đến ngày 27/11/2026", "", "2026-11-24"},
		"exported at 10:00":           {"Ngày xuất: 26/11/2026 10:00", "", "2026-11-25"},
		"exported after closing":      {"Ngày xuất: 26/11/2026 18:05", "2026-11-26", "2026-11-26"},
		"exported on a day off":       {"Ngày xuất: 29/11/2026", "", "2026-11-29"},
		"exported after its last day": {"Đến ngày 25/11/2026", "2026-11-30", "2026-11-25"},
		"events after its last day":   {"Đến ngày 23/11/2026", "", "2026-11-23"},
	} {
		t.Run(name, func(t *testing.T) {
			m, _, _ := newMachines(t)
			m.Exported = c.exported
			m.click(m.read(c.title + ",,,,,,,,\n" + columns + returned + "\n"))
			want(t, "the reach", m.portalReach(), c.want)
		})
	}
}

func TestAReachBeginsWithTheEarliestListThatJoinsIt(t *testing.T) {
	box, laptop, sync := newMachines(t)
	box.click(box.preview(nil, mai))
	want(t, "the first list's beginning", box.systems()[0].From, "2026-11-26")
	sync()
	laptop.click(laptop.read("Từ ngày 23/11/2026 đến ngày 23/11/2026,,,,,,,,\n" + columns + finished + "\n"))
	want(t, "after a list that leaves a gap", laptop.systems()[0].From, "2026-11-26")
	laptop.click(laptop.preview(nil, finished, mai))
	sync()
	want(t, "after one from a Monday", box.systems()[0].From, "2026-11-21")

	corrected := box.systems()[0]
	corrected.From = "2026-01-01"
	testkit.Check(t, box.ChangeSystem(t.Context(), corrected))
	box.click(box.preview(nil, finished, mai))
	want(t, "after her correction and another list", box.systems()[0].From, "2026-01-01")
}

func TestAReachOfRelease130BeginsWithItsDossiers(t *testing.T) {
	m, _, _ := newMachines(t)
	m.click(m.preview(nil, finished, mai))
	stored := testkit.Must(portallists.Systems(m.Node))[0]
	stored.FromMS = 0
	testkit.Check(t, portallists.SaveSystem(t.Context(), m.Node, "Lan", stored))
	m.click(m.preview(nil, mai))
	want(t, "the beginning", m.systems()[0].From, "2026-11-21")
}

func TestARefusedRowIsNamed(t *testing.T) {
	m, _, _ := newMachines(t)
	c, _ := m.Desk.Pack().Collection("dossiers")
	testkit.Must(m.CloseBook(t.Context(), c, 2026))
	p := m.preview(nil, mai)
	if _, _, err := p.Apply(t.Context(), nil, nil); err != nil || len(p.Faults) != 1 {
		t.Fatalf("got %v and the faults %v, want one refused row", err, p.Faults)
	}
	want(t, "its applicant", p.Named(p.Faults[0].Row).Who, "Lò Thị Mai")
}

func TestAWrongClockMovesNoReach(t *testing.T) {
	for _, years := range []int{-17, 3} {
		t.Run(fmt.Sprint(years, " years"), func(t *testing.T) {
			m, _, _ := newMachines(t)
			m.Desk.Now = func() time.Time { return testkit.Start.AddDate(years, 0, 0) }
			m.click(m.preview(nil, working, mai))
			want(t, "the reach", m.portalReach(), "2026-11-25")
		})
	}
}

func TestTheNextListCorrectsAReachInTheFuture(t *testing.T) {
	m, _, _ := newMachines(t)
	now := m.Desk.Now
	m.Desk.Now, m.Exported = func() time.Time { return now().AddDate(1, 0, 0) }, "2027-11-26"
	m.click(m.preview(nil, working))
	m.Desk.Now = now
	m.click(m.preview(nil, working, mai))
	want(t, "the reach", m.portalReach(), "2026-11-25")
}

func TestAnIncompleteListTakesBackAReachInTheFuture(t *testing.T) {
	m, _, _ := newMachines(t)
	now := m.Desk.Now
	m.Desk.Now, m.Exported = func() time.Time { return now().AddDate(1, 0, 0) }, "2027-11-26"
	m.click(m.preview(nil, working))
	m.Desk.Now = now
	m.click(m.preview(nil, mai))
	want(t, "the reach", m.reaches(), map[string]string{portallists.PortalName: ""})
}

func TestTheDayToExportFromCoversAHiddenDossier(t *testing.T) {
	m, _, _ := newMachines(t)
	m.click(m.preview(nil, working, mai))
	m.Desk.Engine, m.Sees = seeingNothing{m.Desk.Engine}, func(map[string]any) bool { return false }
	want(t, "the day to export from", m.systems()[0].ExportFrom, "2026-11-23")
}

func TestAListThatLacksAnOpenDossierAdvancesNoReachUnlessThatIsGone(t *testing.T) {
	box, laptop, sync := newMachines(t)
	box.click(box.preview(nil, working))
	p := box.preview(nil, mai)
	if box.click(p); len(p.Lacking) != 1 || p.Lacking[0].Code != code {
		t.Fatalf("the list lacks %+v, want the first dossier", p.Lacking)
	}
	want(t, "dossiers", len(box.All("dossiers")), 2)
	want(t, "the reach", box.portalReach(), "2026-11-22")
	want(t, "an older list lacks", box.preview(nil, working).Lacking, nil)

	box.Gone, box.NoReceipts = []string{code}, true
	box.click(box.preview(nil, mai))
	sync()
	want(t, "the reach once it is gone", laptop.portalReach(), "2026-11-25")
	want(t, "the day to export from", laptop.systems()[0].ExportFrom, "2026-11-25")
	want(t, "it is still gone", laptop.preview(nil, mai).Lacking[0].Gone, true)

	laptop.Forget = []string{code}
	laptop.click(laptop.preview(nil, mai))
	want(t, "it is gone after she took that back", laptop.preview(nil, mai).Lacking[0].Gone, false)
	want(t, "the day to export from then", laptop.systems()[0].ExportFrom, "2026-11-23")
}

func TestAReceptionWithItsCodeIsLackingButOnlyForWhoeverSeesIt(t *testing.T) {
	m, _, _ := newMachines(t)
	m.receive(map[string]any{"MaTrenCong": code})
	m.Sees, m.Gone = func(values map[string]any) bool { return values["MaTrenCong"] != code }, []string{code}
	m.click(m.preview(nil, mai))
	want(t, "the reach", m.reaches(), map[string]string{portallists.PortalName: ""})
}

func TestMachinesThatAreApartKeepOneReachForEachSystem(t *testing.T) {
	box, laptop, sync := newMachines(t)
	box.click(box.preview(nil, working, mai))
	laptop.click(laptop.preview(nil, working))
	laptop.System = "Nội vụ"
	p := laptop.read(ministry)
	want(t, "the other system's list lacks", p.Lacking, nil)
	laptop.click(p)
	sync()
	want(t, "the reaches", box.reaches(),
		map[string]string{portallists.PortalName: "2026-11-25", "Nội vụ": "2026-11-24"})
	want(t, "the next list's system", box.read(ministry).System.Name, "Nội vụ")
	want(t, "the portal's next list lacks", box.preview(nil, working, mai).Lacking, nil)
	wider := box.read("Ghi chú," + columns + "," + working + "\n")
	want(t, "the system of a list with one more column", wider.System.Name, portallists.PortalName)

	other := box.systems()[1]
	other.Ended, other.Until = true, "2026-11-20"
	testkit.Check(t, box.ChangeSystem(t.Context(), other))
	sync()
	other.ExportFrom = "2026-11-20"
	want(t, "the corrected and ended system", laptop.systems()[1], other)
}

func TestAnImportOnAnotherMachineKeepsASystemsNewName(t *testing.T) {
	box, laptop, sync := newMachines(t)
	box.click(box.preview(nil, working))
	sync()
	renamed := box.systems()[0]
	renamed.Name = "Một cửa"
	testkit.Check(t, box.ChangeSystem(t.Context(), renamed))
	laptop.click(laptop.preview(nil, working, mai))
	sync()
	want(t, "the reaches", box.reaches(), map[string]string{"Một cửa": "2026-11-25"})
}

func TestTwoSystemsMayHaveOneLayout(t *testing.T) {
	m, _, _ := newMachines(t)
	m.click(m.preview(nil, working))
	m.System = "Nội vụ"
	m.click(m.preview(nil, mai))
	want(t, "the first one's next list", m.preview(nil, finished).System.Name, portallists.PortalName)
	want(t, "the second one's", m.preview(nil, mai).System.Name, "Nội vụ")
}

// importAsRelease120 stores what that release does: a dossier without a system, and the machine's latest event.
func (m *machine) importAsRelease120(code string, received time.Time) {
	row := engine.Row{Key: code, Values: map[string]any{"MaHoSo": code}, Defaults: map[string]any{
		"MaTTHC": "1.001193", "ChuHoSo": "Nông Văn Mẫu", "NgayTiepNhan": received.UnixMilli(), "TrangThaiHoSo": "4",
	}}
	testkit.Check(m.t, testkit.Must(m.Upsert(m.t.Context(), "Lan", "dossiers", []engine.Row{row}, false))[0].Err)
	testkit.Check(m.t, portallists.Note(m.t.Context(), m.Node, "Lan", m.Machine, received.UnixMilli()))
}

func TestWhatRelease120ImportedBelongsToThePortal(t *testing.T) {
	box, old, sync := newMachines(t)
	old.importAsRelease120(code, testkit.Start)
	sync()
	want(t, "the reach that it left", box.reaches(), map[string]string{portallists.PortalName: "2026-11-23"})

	box.click(box.read(strings.Replace(ministry, "H04.1", "G09.2", 1)))
	box.click(testkit.Must(box.Plan(t.Context(), []byte(strings.Replace(ministry, "H04.1", "G09.2", 1)),
		map[string]bool{"G09.2": true})))
	want(t, "the portal's reach after another system's list", box.portalReach(), "2026-11-23")

	p := box.preview(map[string]bool{"H04.1": true}, mai)
	want(t, "a week's receipts lack", len(p.Lacking), 1)
	box.click(box.preview(map[string]bool{"H04.1": true}, working, mai))
	want(t, "systems", len(box.systems()), 2)
	want(t, "the portal's reach after a whole list", box.portalReach(), "2026-11-25")

	old.importAsRelease120("H04.1-261125-0007", testkit.Start.AddDate(0, 0, 2))
	sync()
	want(t, "a list without its later dossier lacks", len(box.preview(nil, working, mai).Lacking), 1)
}

func TestAListThatSkipsDaysAdvancesNoReachUnlessTheyHadNoReceipts(t *testing.T) {
	const monday = "H04.1-261130-0001,Lò Thị Mai,Đăng ký kết hôn,30/11/2026 00:00,Đã tiếp nhận,03/12/2026"
	for name, c := range map[string]struct {
		reached, title, row string
		noReceipts          bool
		gapFrom, reach      string
	}{
		"a later first row":   {"2026-11-24", "", monday, false, "2026-11-25", "2026-11-24"},
		"her answer":          {"2026-11-24", "", monday, true, "", "2026-11-29"},
		"only a weekend":      {"2026-11-27", "", monday, false, "", "2026-11-29"},
		"the following day":   {"2026-11-25", "", mai, false, "", "2026-11-25"},
		"an earlier title":    {"2026-11-24", "Từ ngày 24/11/2026", monday, false, "", "2026-11-29"},
		"a title's later day": {"2026-11-27", "Từ ngày 30/11/2026", monday, false, "2026-11-28", "2026-11-27"},
	} {
		t.Run(name, func(t *testing.T) {
			m, _, _ := newMachines(t)
			evening := testkit.Must(time.Parse(time.DateOnly, c.reached)).Format("Ngày xuất: 02/01/2006") + " 18:00"
			m.click(m.read(evening + ",,,,,,,,\n" + columns + finished + "\n"))
			m.NoReceipts = c.noReceipts
			p := m.read("DANH SÁCH " + c.title + ",,,,,,,,\n" + columns + c.row + "\n")
			m.click(p)
			var gap portal.Days
			if c.gapFrom != "" {
				gap = portal.Days{From: c.gapFrom, Until: "2026-11-29"}
			}
			want(t, "the skipped days", p.Gap, gap)
			want(t, "the reach", m.portalReach(), c.reach)
		})
	}
}

func TestRowsOfAnUnansweredAgencyAreLeftOutUntilSheAnswers(t *testing.T) {
	other := func(row string) string { return strings.Replace(row, "H04.1", "G09.2", 1) }
	for name, c := range map[string]struct {
		ours    bool
		row     string
		leftOut int
	}{
		"it is ours":                        {true, other(mai), 0},
		"it is ours, and the row is lost":   {true, other(finished), 1},
		"it isn't ours":                     {false, other(mai), 0},
		"it isn't, in a list of other rows": {false, other(finished), 0},
	} {
		t.Run(name, func(t *testing.T) {
			box, laptop, sync := newMachines(t)
			box.click(box.preview(nil, finished))
			box.click(box.preview(nil, other(mai)))
			want(t, "left out without an answer", box.leftOut("2026-11"), 1)
			sync()
			laptop.click(laptop.preview(map[string]bool{"G09.2": c.ours}, c.row))
			want(t, "left out after it", laptop.leftOut("2026-11"), c.leftOut)
		})
	}
}

func TestTheEndingOfAHiddenDossierIsLeftOutUntilAColleagueImportsIt(t *testing.T) {
	m, _, _ := newMachines(t)
	m.click(m.preview(nil, working))
	all, sees := m.Desk.Engine, m.Sees
	m.Desk.Engine, m.Sees = seeingNothing{all}, func(map[string]any) bool { return false }
	m.click(m.preview(nil, working))
	want(t, "left out while it is open there too", m.leftOut("2026-11"), 0)
	m.click(m.preview(nil, finished))
	want(t, "left out once it has ended there", m.leftOut("2026-11"), 1)
	m.Desk.Engine, m.Sees = all, sees
	m.click(m.preview(nil, finished))
	want(t, "left out after the colleague's import", m.leftOut("2026-11"), 0)
}

// seeingNothing is the engine of an officer whose searches find no record.
type seeingNothing struct{ reception.Engine }

func (seeingNothing) Search(context.Context, engine.Query) (engine.Page, error) {
	return engine.Page{}, nil
}

func TestTheDayToExportFromReachesBackToARowThatIsLeftOut(t *testing.T) {
	m, _, _ := newMachines(t)
	m.click(m.preview(nil, mau+"Đã giải quyết,31/02/2026,24/11/2026 10:00", mai))
	want(t, "rows left out", m.leftOut("2026-11"), 1)
	want(t, "the day to export from", m.systems()[0].ExportFrom, "2026-11-23")
	m.click(m.preview(nil, finished, mai))
	want(t, "the day once the row is in", m.systems()[0].ExportFrom, "2026-11-25")
}

func TestATitleOfAMonthFirstListIsReadInTheOrderThatFitsItsRows(t *testing.T) {
	m, _, _ := newMachines(t)
	for title, day := range map[string]string{
		"Ngày xuất: 11/06/2026": "2026-11-06",
		"Ngày xuất: 11/16/2026": "2026-11-16",
		"Ngày xuất: 06/11/2026": "2026-11-06", // A spreadsheet turns the cells round, and leaves the title as it is.
		"Ngày xuất: 16/11/2026": "2026-11-16",
	} {
		p := m.read(title + ",,,,,,,,\n" + columns + receivedOn("1026", "10/26/2026", "10/27/2026") + "\n")
		want(t, title, p.Exported, day)
	}
}

// busyDays returns eight finished rows for each of some days of November.
func busyDays(days ...int) (rows []string) {
	for _, day := range days {
		for i := range 8 {
			rows = append(rows, fmt.Sprintf("H04.1-2611%02[1]d-%04[2]d,Vi Thị Lan,Đăng ký khai sinh,"+
				"%02[1]d/11/2026 08:00,Đã giải quyết,30/11/2026,%02[1]d/11/2026 09:00", day, i+1))
		}
	}
	return rows
}

func TestDaysThatAListSkipsInItsMiddleAreNotReached(t *testing.T) {
	m, _, _ := newMachines(t)
	holed := busyDays(2, 3, 4, 5, 6, 9, 13, 16, 17)
	m.click(m.preview(nil, busyDays(2, 3, 4)...))
	p := m.preview(nil, holed...)
	want(t, "the skipped days", p.Gap, portal.Days{From: "2026-11-10", Until: "2026-11-12"})
	m.click(p)
	want(t, "the reach", m.portalReach(), "2026-11-03")
	m.NoReceipts = true
	m.click(m.preview(nil, holed...))
	want(t, "the reach after her answer", m.portalReach(), "2026-11-16")
	m.NoReceipts = false
	want(t, "skipped days after her answer", m.preview(nil, holed...).Gap, portal.Days{})
	want(t, "skipped days in a quiet office", m.preview(nil, finished, mai, holed[len(holed)-1]).Gap, portal.Days{})
}

func TestAFirstListBeginsAfterTheDaysThatItSkips(t *testing.T) {
	m, _, _ := newMachines(t)
	m.click(m.preview(nil, busyDays(2, 3, 4, 5, 6, 9, 13, 16, 17)...))
	want(t, "the reach", []string{m.systems()[0].From, m.portalReach()}, []string{"2026-11-13", "2026-11-16"})
}

func TestTheDaysBetweenTwoMachinesFirstListsAreNotReached(t *testing.T) {
	box, laptop, sync := newMachines(t)
	laptop.click(laptop.preview(nil, busyDays(17, 18)...))
	box.click(box.preview(nil, busyDays(3, 4)...))
	sync()
	want(t, "the reach", []string{box.systems()[0].From, box.portalReach()}, []string{"2026-11-17", "2026-11-17"})
}

// stillOpen is a dossier of 12 October, which a list of later days has because it isn't finished.
const stillOpen = "H04.1-261012-0001,Vi Thị Lan,Đăng ký khai sinh,12/10/2026 08:00,Đang xử lý,30/11/2026"

func TestAWeeksListWithAnOldOpenDossierSkipsNoWeekend(t *testing.T) {
	m, _, _ := newMachines(t)
	m.click(m.read("Ngày xuất: 13/11/2026 18:00,,,,,,,,\n" + columns +
		strings.Join(append(busyDays(9, 10, 11, 12, 13), stillOpen), "\n") + "\n"))
	want(t, "the reach", []string{m.systems()[0].From, m.portalReach()}, []string{"2026-11-07", "2026-11-13"})
	p := m.preview(nil, append(busyDays(16, 17, 18, 19, 20), stillOpen)...)
	want(t, "the skipped days", p.Gap, portal.Days{})
}

func TestOldOpenDossiersDoNotMoveAListsStatedBeginning(t *testing.T) {
	m, _, _ := newMachines(t)
	later := strings.NewReplacer("261012", "261105", "12/10", "05/11").Replace(stillOpen)
	m.click(m.read("Từ ngày 09/11/2026,,,,,,,,\n" + columns +
		strings.Join(append(busyDays(9, 10, 11, 12, 13), stillOpen, later), "\n") + "\n"))
	want(t, "the beginning", m.systems()[0].From, "2026-11-09")
}
