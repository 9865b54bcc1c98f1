package portal_test

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/testkit"
)

const wedding = "1.000894"

func (m *machine) background() *portal.Meanings {
	env := part.Env{Unfiltered: m.Node.Engine, Pack: m.Desk.Pack, Now: m.Desk.Now}
	return &portal.Meanings{Env: env, Importing: new(sync.Mutex)}
}

// settler returns a function that syncs two machines, lets both make a pass at once, and syncs again. It fails if a
// further pass would write anything.
func settler(t *testing.T, box, laptop *machine, exchange func()) func() {
	passes := []*portal.Meanings{box.background(), laptop.background()}
	round := func() {
		exchange()
		for _, pass := range passes {
			testkit.Check(t, pass.Follow(t.Context()))
		}
	}
	return func() {
		t.Helper()
		round()
		exchange()
		before := []any{box.Position(), laptop.Position()}
		round()
		want(t, "the positions after a further pass", []any{box.Position(), laptop.Position()}, before)
	}
}

// holders returns for whom the figures count each dossier, sorted.
func (m *machine) holders() (all []string) {
	for _, r := range m.All("dossiers") {
		all = append(all, m.holderAt(r.Values, m.Desk.Now()))
	}
	slices.Sort(all)
	return all
}

// importAsRelease130 stores what that release does: a dossier that doesn't say where its code or officer is from.
func (m *machine) importAsRelease130(code, procedure, name string, listings ...string) {
	row := engine.Row{Key: code, Values: map[string]any{"MaHoSo": code}, Defaults: map[string]any{
		"MaTTHC": procedure, "TenTTHC": name, "ChuHoSo": "Vi Thị Hoa", "TrangThaiHoSo": "4",
		"NgayTiepNhan": testkit.Start.UnixMilli(),
	}}
	if listings != nil {
		row.Defaults["CanBoTheoDanhSach"] = listings
	}
	testkit.Check(m.t, testkit.Must(m.Upsert(m.t.Context(), "Lan", "dossiers", []engine.Row{row}, false))[0].Err)
}

func (m *machine) decideBook(action closedbooks.Action, seq int64) {
	event := closedbooks.Event{
		Key: closedbooks.Key{Register: "dossiers", Year: 2026}, Action: action, Seq: seq, Leader: "Páo", Reason: "Sửa",
	}
	c, _ := m.Desk.Pack().Collection("dossiers")
	note := func(e closedbooks.Entry) { event.Seen = closedbooks.Union(event.Seen, e.Known()) }
	testkit.Check(m.t, m.EachBookEntry(c, note))
	testkit.Must(m.Node.Save(m.t.Context(), engine.Save{
		Officer: "Páo", Class: crdt.ClassRecords, Keeper: closedbooks.Keeper,
		Changes: []engine.Change{{Collection: closedbooks.Collection, Values: testkit.Must(event.Values())}},
	}))
}

func TestMeaningsReachWhatAnotherMachineImportedMeanwhile(t *testing.T) {
	box, laptop, exchange := newStaffedMachines(t)
	settle := settler(t, box, laptop, exchange)
	box.Choices.Columns = map[string]string{"A": "GiaoCho"}
	box.click(box.naming("Cô Ba", copyRow(1)))
	settle()
	box.Officers, box.Procedures = map[string]string{"Cô Ba": "lan"}, map[string]string{copyName: certifiedCopy}
	box.click(box.naming("Cô Ba", copyRow(1)))
	box.sayUsual(online)
	laptop.click(laptop.naming("Cô Ba", copyRow(2)))
	settle()
	for _, m := range []*machine{box, laptop} {
		m.wantCodes("after the sync", certifiedCopy, certifiedCopy)
		m.wantChannels("after the sync", online, online)
		want(t, "the holders", m.holders(), []string{"lan", "lan"})
	}
}

func TestAMeaningReachesManyDossiersAndALaterSaveCostsOnlyItsOwn(t *testing.T) {
	m, _, _ := newMachines(t)
	var rows []string
	for i := range 60 {
		rows = append(rows, copyRow(i))
	}
	m.mean(certifiedCopy, rows...)
	m.sayUsual(online)
	m.wantChannels("more dossiers than one save takes", slices.Repeat([]string{online}, len(rows))...)
	pass := m.background()
	follow := func() { testkit.Check(t, pass.Follow(t.Context())) }
	all := m.Reads(follow)
	m.Edit("dossiers", m.All("dossiers")[0].ID, map[string]any{"TenTre": "Lò Văn Bé"})
	if one := m.Reads(follow); all-one < len(rows)-1 {
		t.Errorf("a pass over all dossiers takes %d reads, and one after a save %d", all, one)
	}
}

func TestAMeaningReachesTheDossiersOfRelease130(t *testing.T) {
	box, old, exchange := newMachines(t)
	box.Procedures = map[string]string{"Đăng ký kết hôn": extract, copyName: certifiedCopy}
	box.drop(mai, copyRow(1))
	box.sayUsual(online)
	old.importAsRelease130("H04.1-261123-0011", other, copyName)
	old.importAsRelease130("H04.1-261123-0012", wedding, "ĐK kết hôn")
	old.importAsRelease130("H04.1-261123-0013", wedding, "Đăng ký kết hôn")
	old.importAsRelease130("H04.1-261123-0014", "1.001193", copyName) // Only its row can have had this code.
	exchange()
	testkit.Check(t, box.background().Follow(t.Context()))
	exchange()
	old.wantCodes("at the old machine", wedding, "1.001193", extract, extract, certifiedCopy, certifiedCopy)
	old.wantChannels("at the old machine", slices.Repeat([]string{online}, 6)...)
}

func TestAMeaningReachesRecognisedDossiersButNoCodeOfARow(t *testing.T) {
	for _, c := range []struct{ how, name string }{
		{"by the catalogue", "Đăng ký kết hôn"},
		{"by another dossier", "Việc cưới"},
	} {
		t.Run(c.how, func(t *testing.T) {
			m, _, _ := newMachines(t)
			row := func(serial int, name string) string { return strings.Replace(copyRow(serial), copyName, name, 1) }
			coded := row(1, wedding+" - "+c.name)
			m.drop(coded)
			m.drop(row(2, c.name))
			m.wantCodes("before the answer", wedding, wedding)
			m.Procedures = map[string]string{c.name: extract}
			p := m.preview(nil, coded)
			want(t, "the dossiers that are promised", p.Names[0].Stored, 1)
			want(t, "the import", m.apply(p, nil), "0 added, 1 updated")
			m.wantCodes("after the answer", wedding, extract)
			m.Procedures = map[string]string{c.name: certifiedCopy}
			m.drop(coded)
			m.wantCodes("after another", wedding, certifiedCopy)
		})
	}
}

func TestACorrectedMeaningReachesWhatWasImportedUnderTheFormerOne(t *testing.T) {
	box, laptop, exchange := newMachines(t)
	settle := settler(t, box, laptop, exchange)
	box.mean(extract, copyRow(1))
	settle()
	box.mean(certifiedCopy, copyRow(1))
	laptop.drop(copyRow(2))
	settle()
	laptop.wantCodes("after the sync", certifiedCopy, certifiedCopy)
}

func TestOppositeMeaningsConvergeWithoutConflicts(t *testing.T) {
	for _, ahead := range []time.Duration{-time.Hour, time.Hour, 400 * 24 * time.Hour} {
		t.Run(fmt.Sprint(ahead), func(t *testing.T) {
			box, laptop, exchange := newStaffedMachines(t)
			settle := settler(t, box, laptop, exchange)
			box.Choices.Columns = map[string]string{"A": "GiaoCho"}
			box.click(box.naming("Cô Ba", copyRow(1)))
			settle()
			laptop.Clock.Shift(ahead)
			say := func(m *machine, code, officer, channel string, serial int) {
				m.Officers, m.Procedures = map[string]string{"Cô Ba": officer}, map[string]string{copyName: code}
				m.click(m.naming("Cô Ba", copyRow(serial)))
				m.sayUsual(channel)
			}
			say(box, certifiedCopy, "lan", online, 2)
			say(laptop, extract, "son", byPost, 3)
			settle()
			usual := box.systems()[0].Channel
			for _, m := range []*machine{box, laptop} {
				m.wantCodes("until she is asked again", other, other, other)
				m.wantChannels("after the first answers", usual, usual, usual)
				want(t, "the holders until she is asked again", m.holders(), []string{"", "", ""})
			}

			say(laptop, extract, "son", inPerson, 3)
			settle()
			say(box, certifiedCopy, "lan", online, 2) // This time both change the same words.
			say(laptop, wedding, "tuan", byPost, 3)
			settle()
			box.Procedures = nil
			p, usual := box.naming("Cô Ba", copyRow(1)), box.systems()[0].Channel
			code, officer := p.Names[0].Code, p.Officers[0].Officer
			for _, m := range []*machine{box, laptop} {
				m.wantCodes("after the last answers", code, code, code)
				m.wantChannels("after the last answers", usual, usual, usual)
				want(t, "the holders after the last answers", m.holders(), []string{officer, officer, officer})
			}
		})
	}
}

func TestAMeaningLeavesWhatAnOfficerDidOnAnotherMachine(t *testing.T) {
	t.Run("she typed the procedure", func(t *testing.T) {
		box, laptop, exchange := newMachines(t)
		settle := settler(t, box, laptop, exchange)
		box.drop(copyRow(1))
		settle()
		laptop.Edit("dossiers", laptop.only().ID, map[string]any{"MaTTHC": extract})
		box.Clock.Shift(time.Minute)
		box.mean(certifiedCopy, copyRow(1))
		settle()
		box.wantCodes("the box", extract)
		laptop.wantCodes("the laptop", extract)
	})
	t.Run("she deleted the dossier", func(t *testing.T) {
		box, laptop, exchange := newMachines(t)
		box.mean(certifiedCopy, copyRow(1))
		laptop.drop(copyRow(2))
		id := laptop.only().ID
		exchange()
		laptop.Write(engine.Change{Collection: "dossiers", Record: &id, Delete: true})
		testkit.Check(t, box.background().Follow(t.Context()))
		exchange()
		box.wantCodes("the box", certifiedCopy)
		laptop.wantCodes("the laptop", certifiedCopy)
	})
	t.Run("she imported a later officer", func(t *testing.T) {
		box, laptop, exchange := newStaffedMachines(t)
		settle := settler(t, box, laptop, exchange)
		box.confirmOfficers()
		box.click(box.naming("Bế Văn Sơn", working))
		settle()
		laptop.Officers = staff
		laptop.click(laptop.naming("Hà Thị Lan", finished))
		box.Clock.Shift(time.Minute)
		box.Officers = map[string]string{"Bế Văn Sơn": "tuan"}
		box.click(box.naming("Bế Văn Sơn", working))
		settle()
		want(t, "the first holder", box.holderAt(box.only().Values, testkit.Start), "tuan")
		want(t, "the last holder", box.holder(), "lan")
	})
}

func TestAMeaningLeavesACodeThatWasCorrectedInASpreadsheet(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(copyRow(1))
	row := engine.Row{Key: m.only().ID.String(), Values: map[string]any{"MaTTHC": extract}, Overwrite: true}
	testkit.Check(t, testkit.Must(m.Upsert(t.Context(), "Lan", "dossiers", []engine.Row{row}, false))[0].Err)
	m.mean(certifiedCopy, copyRow(2))
	m.wantCodes("after the answer", extract, certifiedCopy)
}

func TestAMistypedMeaningInTheSettingsChangesNothing(t *testing.T) {
	m, _, _ := newMachines(t)
	m.mean(certifiedCopy, copyRow(1))
	pass := m.background()
	for _, c := range []struct{ typed, code string }{{"bản sao", certifiedCopy}, {extract, extract}} {
		m.Edit("import_words", m.All("import_words")[0].ID, map[string]any{"Nghia": c.typed})
		testkit.Check(t, pass.Follow(t.Context()))
		m.wantCodes("after "+c.typed, c.code)
	}
}

func TestTheCountsBeforeAnAnswerLeaveOutAClosedYear(t *testing.T) {
	m, _, _ := newMachines(t)
	handedOver := func(serial int) string {
		return strings.Replace(copyRow(serial), "Đã tiếp nhận", "Đã trả,27/11/2026,26/11/2026 10:00,26/11/2026 11:00", 1)
	}
	m.drop(handedOver(1), handedOver(2), copyRow(3))
	m.decideBook(closedbooks.Close, 1)
	s, n := m.systems()[0], m.preview(nil, copyRow(3)).Names[0]
	want(t, "dossiers that take a channel, and that stay", []int{s.Following, s.Closed}, []int{1, 2})
	want(t, "dossiers that take a procedure, and that stay", []int{n.Stored, n.Closed}, []int{1, 2})
	m.sayUsual(online)
	want(t, "the import", m.mean(certifiedCopy, copyRow(3)), "0 added, 1 updated")
	m.wantChannels("in the closed year", online, none, none)
	m.wantCodes("in the closed year", certifiedCopy, other, other)

	m.decideBook(closedbooks.Reopen, 2)
	testkit.Check(t, m.background().Follow(t.Context()))
	m.wantChannels("in the reopened year", online, online, online)
	m.wantCodes("in the reopened year", certifiedCopy, certifiedCopy, certifiedCopy)
}

func TestAMeaningHoldsForDossiersThatTheOfficerMayNotSee(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(copyRow(1), strings.Replace(copyRow(2), "Lò Thị Mai", "Vi Thị Hoa", 1))
	m.Sees = func(values map[string]any) bool { return values["ChuHoSo"] == "Lò Thị Mai" }
	want(t, "the dossiers that are promised", m.preview(nil, copyRow(1)).Names[0].Stored, 2)
	m.mean(certifiedCopy, copyRow(1))
	m.sayUsual(online)
	m.wantCodes("after the answer", certifiedCopy, certifiedCopy)
	m.wantChannels("after the answer", online, online)
}

func TestAnOfficersNameReachesDossiersThatNoListHasAgain(t *testing.T) {
	m, _, _ := newStaffedMachines(t)
	m.Choices.Columns = map[string]string{"A": "GiaoCho"}
	m.click(m.naming("Cô Ba", returned))
	for _, officer := range []string{"lan", "", "son"} {
		m.Officers = map[string]string{"Cô Ba": officer}
		m.click(m.naming("Cô Ba", mai))
		want(t, "the holders", m.holders(), []string{officer, officer})
	}
}

func TestGivingUpAColumnClearsAllOfficersOfItsSourceAndNoOthers(t *testing.T) {
	box, laptop, exchange := newStaffedMachines(t)
	settle := settler(t, box, laptop, exchange)
	box.confirmOfficers()
	box.click(box.naming("Bế Văn Sơn", returned))
	second := func(m *machine, serial int) *portal.Plan {
		return m.read("Cán bộ,Ghi chú," + columns + "Hà Thị Lan,," + copyRow(serial) + "\n")
	}
	box.confirmOfficers()
	box.System = "Nội vụ"
	box.click(second(box, 1))
	box.click(second(box, 2))
	settle()
	laptop.click(second(laptop, 3))
	box.Clock.Shift(time.Minute)
	box.Choices.Columns = map[string]string{"A": ""}
	box.click(second(box, 1))
	want(t, "the holders", box.holders(), []string{"", "", "son"})
	settle()
	want(t, "the holders after the sync", laptop.holders(), []string{"", "", "", "son"})
	laptop.Choices.Columns = map[string]string{"A": "GiaoCho"}
	laptop.click(second(laptop, 1))
	want(t, "the holders once it is read again", laptop.holders(), []string{"lan", "lan", "lan", "son"})
}

func TestAMachineThatLeftTheColumnOfOfficersUnansweredClearsNobody(t *testing.T) {
	box, laptop, exchange := newStaffedMachines(t)
	settle := settler(t, box, laptop, exchange)
	list := func(m *machine, serial int) *portal.Plan {
		return m.read("Cán bộ,Ghi chú," + columns + "Hà Thị Lan,," + copyRow(serial) + "\n")
	}
	box.confirmOfficers()
	box.click(list(box, 1))
	laptop.Clock.Shift(time.Hour)
	laptop.Choices.Columns = map[string]string{"B": ""}
	laptop.click(list(laptop, 2))
	settle()
	want(t, "the holders", box.holders(), []string{"", "lan"})
	box.click(list(box, 3))
	want(t, "the holder after another list", slices.Contains(box.holders(), "lan"), true)
}

func TestAFirstNameThatIsNobodysLeavesAFinishedDossierToTheNext(t *testing.T) {
	m, _, _ := newStaffedMachines(t)
	m.confirmOfficers()
	m.Officers = map[string]string{"Bộ phận một cửa": ""}
	m.click(m.naming("Bộ phận một cửa", returned))
	m.Officers = staff
	m.click(m.naming("Bế Văn Sơn", returned))
	want(t, "the holder", m.holder(), "son")
}

func TestGivingUpAColumnClearsTheOfficersThatRelease130Noted(t *testing.T) {
	m, _, _ := newStaffedMachines(t)
	m.confirmOfficers()
	m.click(m.naming("Bế Văn Sơn", returned))
	m.importAsRelease130("H04.1-261123-0011", other, copyName, facts.Listing{Written: "0a", Officer: "lan"}.String())
	testkit.Check(t, m.background().Follow(t.Context()))
	want(t, "the holders", m.holders(), []string{"lan", "son"})
	m.Choices.Columns = map[string]string{"A": ""}
	m.click(m.naming("Bế Văn Sơn", returned))
	want(t, "the holders without the column", m.holders(), []string{"", ""})
}

func TestAFinishedDossierWithoutASourceTakesThatOfItsList(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(mai)
	m.sayUsual(online)
	m.apply(testkit.Must(m.Plan(t.Context(), []byte(ministry), map[string]bool{"H04.1": true})), nil)
	m.importAsRelease130(code, "1.001193", "Đăng ký khai sinh")
	m.Edit("dossiers", crdt.RefByKey("c/"+baoLam, "dossiers", code).ID(), map[string]any{"ChuHoSo": "Nông Văn Mẫu"})
	m.drop(returned, mai)
	m.wantChannels("after its list", online, online, none)
}

func TestAPassReadsOnlyChangedDossiersUnlessAMeaningHasChanged(t *testing.T) {
	const count = 60
	for name, event := range map[string]func(m, other *machine){
		"a start":           func(m, _ *machine) { m.Node.Restart() },
		"a closed book":     func(m, _ *machine) { m.decideBook(closedbooks.Close, 1) },
		"another PC's list": func(_, other *machine) { other.Clock.Shift(48 * time.Hour); other.drop(copyRow(count)) },
	} {
		t.Run(name, func(t *testing.T) {
			m, other, exchange := newMachines(t)
			var rows []string
			for i := range count {
				rows = append(rows, copyRow(i))
			}
			m.mean(certifiedCopy, rows...)
			exchange()
			testkit.Check(t, m.background().Follow(t.Context()))
			event(m, other)
			exchange()
			if reads := m.Reads(func() { testkit.Check(t, m.background().Follow(t.Context())) }); reads >= count/2 {
				t.Errorf("a pass takes %d reads with %d dossiers", reads, count)
			}
		})
	}
}

func TestARunningPassTakesUpWhatAClosedBookHasKept(t *testing.T) {
	m, _, _ := newMachines(t)
	pass := m.background()
	m.drop(strings.Replace(copyRow(1), "Đã tiếp nhận", "Đã trả,27/11/2026,26/11/2026 10:00,26/11/2026 11:00", 1))
	m.decideBook(closedbooks.Close, 1)
	m.sayUsual(online)
	testkit.Check(t, pass.Follow(t.Context()))
	m.wantChannels("in the closed year", none)
	m.decideBook(closedbooks.Reopen, 2)
	testkit.Check(t, pass.Follow(t.Context()))
	m.wantChannels("in the reopened year", online)
}
