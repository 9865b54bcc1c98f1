package portal_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/listcases"
)

func want[T any](t *testing.T, what string, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%s: got %+v, want %+v", what, got, want)
	}
}

// click imports a list as the page's button does: with what is proposed for each line that has no other choice. Then it
// forgets the officer's answers, as leaving the page does.
func (m *machine) click(p *portal.Plan, choices ...portal.Choice) {
	m.t.Helper()
	for _, line := range p.Lines {
		choice := choiceOf(line)
		for _, change := range line.Changes {
			if change.Take {
				choice.Fields = append(choice.Fields, change.Field)
			}
		}
		choices = append(choices, choice)
	}
	m.apply(p, choices)
	m.Choices, m.Officers, m.System, m.Exported = imports.Choices{Sheets: listrows.Choices{}}, nil, "", ""
	m.Skip, m.Gone, m.Forget, m.NoReceipts = nil, nil, nil, false
}

func choiceOf(line portal.Line, fields ...string) portal.Choice {
	return portal.Choice{Row: line.Row, ID: line.Record.ID.String(), Version: line.Record.Version, Fields: fields}
}

// sameDossier answers that a doubted row is its dossier's.
func sameDossier(line portal.Line) portal.Choice {
	choice := choiceOf(line, line.Safe...)
	choice.Same = true
	return choice
}

func TestALayoutsColumnsAreRememberedOnEveryMachineAndCanBeChanged(t *testing.T) {
	box, laptop, sync := newMachines(t)
	const top = "Mã hồ sơ,Chủ hồ sơ,Thủ tục,Ngày nhận,Bước,Ghi nhận,Cách lấy giấy\n"
	list := top + code + ",Vi Thị Lan,Việc lạ,11/05/2026,Đang xử lý,Đã trả,Trực tiếp\n"
	box.Choices = imports.Choices{
		Sheets: listrows.Choices{}, Dates: imports.MonthFirst, Columns: map[string]string{"E": "TrangThaiHoSo", "F": ""},
	}
	first := box.read(list)
	want(t, "the first list is familiar", first.Familiar, false)
	want(t, "its guesses", first.Guessed, []string{"G"})
	box.click(first)
	sync()

	laptop.Choices.Sheets = listrows.Choices{}
	next := laptop.read("DANH SÁCH HỒ SƠ,,,,,,\n" + strings.Replace(list, "-0001", "-0002", 1))
	want(t, "the next list is familiar", next.Familiar, true)
	want(t, "its guesses", next.Guessed, nil)
	laptop.click(next)
	want(t, "statuses", laptop.column("TrangThaiHoSo"), []string{"4", "4"})
	want(t, "days of receipt", len(slices.Compact(laptop.column("NgayTiepNhan"))), 1)

	laptop.Choices.Columns = map[string]string{"F": "TrangThaiHoSo"}
	laptop.click(laptop.read(list))
	sync()
	read := box.read(list).Preview.Columns
	want(t, "the columns after a change", []string{read[4].Field, read[5].Field}, []string{"", "TrangThaiHoSo"})
	want(t, "other headings are familiar", box.preview(nil, working).Familiar, false)
}

func TestAChosenRowOfHeadingsIsRemembered(t *testing.T) {
	m, _, _ := newMachines(t)
	list := "Mã hồ sơ,Chủ hồ sơ,Thủ tục,Trạng thái\nCột 1,Cột 2,Cột 3,Cột 4\n" +
		code + ",Vi Thị Lan,Việc lạ,Đang xử lý\n"
	m.Choices = imports.Choices{
		Sheets: listrows.Choices{{Header: 2}}, Columns: map[string]string{"A": "MaHoSo", "B": "ChuHoSo", "C": "TenTTHC"},
	}
	m.click(m.read(list))
	p := m.read(list)
	want(t, "the row of headings, and the rows that agree", []int{p.Preview.Header, p.Same}, []int{2, 1})
}

func TestADifferenceThatWasLeftReturnsOnlyWhenItsCellChanges(t *testing.T) {
	box, laptop, sync := newMachines(t)
	box.receive(map[string]any{"MaTrenCong": code, "NgayHenTra": testkit.Start.AddDate(0, 0, 4).UnixMilli()})
	box.click(box.preview(nil, working))
	sync()
	p := laptop.preview(nil, working)
	want(t, "lines, kept lines and agreeing rows", []int{len(p.Lines), len(p.Kept), p.Same}, []int{0, 1, 1})
	want(t, "lines with another deadline", len(laptop.preview(nil, mau+"Đang xử lý,26/11/2026").Lines), 1)

	laptop.Forget = []string{code}
	p = laptop.preview(nil, working)
	laptop.click(p, choiceOf(p.Lines[0], "NgayHenTra"))
	want(t, "the deadline after she changed her mind", laptop.shown(laptop.only().Values["NgayHenTra"]), "25/11 23:59")
}

func TestARefusedProposalIsNotMadeAgain(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(working)
	p := m.preview(nil, finished)
	m.click(p, choiceOf(p.Lines[0]))
	m.click(m.preview(nil, finished))
	want(t, "the status after the same row", m.column("TrangThaiHoSo"), []string{"4"})
	m.click(m.preview(nil, returned))
	want(t, "the status after another", m.column("TrangThaiHoSo"), []string{"10"})
}

func TestADossierUnderARelativesNameIsAskedAboutOnceAndErasedWithItsAnswers(t *testing.T) {
	box, laptop, sync := newMachines(t)
	box.receive(map[string]any{"MaTrenCong": code})
	relative := func(row string) string { return strings.Replace(row, "Nông Văn Mẫu", "Bàn Thị Oanh", 1) }
	p := box.preview(nil, relative(working))
	box.click(p)
	want(t, "left out without an answer", box.leftOut("2026-11"), 1)
	p = box.preview(nil, relative(working))
	box.click(p, sameDossier(p.Lines[0]))
	want(t, "left out after it", box.leftOut("2026-11"), 0)
	sync()

	laptop.click(laptop.preview(nil, relative(finished)))
	v := laptop.only().Values
	want(t, "the dossier", []any{v["ChuHoSo"], v["TrangThaiHoSo"]}, []any{"Nông Văn Mẫu", "9"})
	want(t, "a third name", laptop.preview(nil, stranger).Lines[0].Doubt, portal.OtherPerson)

	want(t, "it has answers", v["KhacDanhSach"] != nil, true)
	laptop.erase()
	laptop.click(laptop.preview(nil, relative(mau+"Đã trả,28/11/2026")))
	want(t, "its answers after an erasure and another list", laptop.only().Values["KhacDanhSach"], nil)
}

func TestNearNamesakesWithDifferentProceduresAreDoubted(t *testing.T) {
	m, _, _ := newMachines(t)
	m.receive(map[string]any{"MaTrenCong": code})
	row := strings.NewReplacer("Mẫu", "Mẫn", "khai sinh", "khai tử").Replace(finished)
	want(t, "the doubt", m.preview(nil, row).Lines[0].Doubt, portal.OtherPerson)
}

func TestASkippedRowIsNeitherAskedAboutAgainNorLeftOut(t *testing.T) {
	for name, c := range map[string]struct {
		row   string
		begin func(*machine)
	}{
		"a deleted reception":   {working, func(m *machine) { m.receive(nil); m.remove() }},
		"a possible reception":  {working, func(m *machine) { m.receive(nil) }},
		"a row that is no work": {working, func(*machine) {}},
		"an unreadable row":     {strings.Replace(working, "25/11", "32/11", 1), func(*machine) {}},
		"a row without a code":  {strings.TrimPrefix(working, code), func(*machine) {}},
	} {
		t.Run(name, func(t *testing.T) {
			box, laptop, sync := newMachines(t)
			c.begin(box)
			sync()
			box.Skip = []int{2}
			box.click(box.preview(nil, c.row, mai))
			if name != "a row that is no work" {
				laptop.click(laptop.preview(nil, c.row, mai)) // It hasn't heard the answer, and leaves the row out.
			}
			sync()
			want(t, "left out", laptop.leftOut("2026-11"), 0)
			p := laptop.preview(nil, mai, c.row)
			open := len(p.Missing) + len(p.Doubtful) + len(p.Lines) + len(p.Faults) + p.Rejected
			if laptop.click(p); open != 0 || len(p.Skipped) != 1 {
				t.Fatalf("%d rows are open and %d skipped, want 0 and 1", open, len(p.Skipped))
			}
			stored := fmt.Sprint(laptop.All("portal_left_out"), laptop.All("portal_layouts"))
			if strings.Contains(stored, "Mẫu") {
				t.Errorf("a citizen's name is stored in %s", stored)
			}
			laptop.Forget = []string{p.Skipped[0].Key}
			laptop.click(laptop.preview(nil, mai, c.row))
			want(t, "answers after she took hers back", len(testkit.Must(portallists.Skipped(laptop.Node))), 0)
		})
	}
}

func TestASkippedRowReturnsOnceItIsCorrected(t *testing.T) {
	m, _, _ := newMachines(t)
	m.Skip = []int{2}
	m.click(m.preview(nil, strings.Replace(working, "Nông Văn Mẫu", "", 1), mai))
	m.click(m.preview(nil, working, mai))
	want(t, "applicants", m.column("ChuHoSo"), []string{"Lò Thị Mai", "Nông Văn Mẫu"})
}

func TestAnAnswerAboutAnotherNameStaysTakenBack(t *testing.T) {
	m, _, _ := newMachines(t)
	m.receive(map[string]any{"MaTrenCong": code})
	relative := func(row string) string { return strings.Replace(row, "Nông Văn Mẫu", "Bàn Thị Oanh", 1) }
	p := m.preview(nil, relative(working))
	m.click(p, sameDossier(p.Lines[0]))
	m.Forget = []string{code}
	m.click(m.preview(nil, relative(working)))
	m.click(m.preview(nil, relative(finished)))
	want(t, "the status after the other person's ending", m.column("TrangThaiHoSo"), []string{"4"})
}

func TestASkippedRowOfADossierReturnsWhenThatEnds(t *testing.T) {
	m, _, _ := newMachines(t)
	m.click(m.preview(nil, working))
	unreadable := func(row string) string { return strings.Replace(row, "25/11", "32/11", 1) }
	m.Skip = []int{2}
	m.click(m.preview(nil, unreadable(working)))
	want(t, "skipped rows while it is the same", len(m.preview(nil, unreadable(working)).Skipped), 1)
	m.click(m.preview(nil, unreadable(finished)))
	want(t, "left out once it has ended", m.leftOut("2026-11"), 1)
}

func TestSkippingARowWithoutACodeSkipsNoOtherPersons(t *testing.T) {
	for name, clock := range map[string]string{"with a time of day": " 09:00", "without one": ""} {
		t.Run(name, func(t *testing.T) {
			m, _, _ := newMachines(t)
			his := strings.NewReplacer(code, "", " 09:00", clock).Replace(working)
			hers := strings.Replace(his, "Nông Văn Mẫu", "Bàn Thị Oanh", 1)
			m.Skip = []int{2}
			m.click(m.preview(nil, his, mai))
			want(t, "left out after she skipped it", m.leftOut("2026-11"), 0)
			m.click(m.preview(nil, hers, mai))
			want(t, "left out after another person's row", m.leftOut("2026-11"), 1)
			namesake := strings.Replace(his, "Mẫu", "Mậu", 1)
			want(t, "skipped rows of a name with another accent", len(m.preview(nil, namesake, mai).Skipped), 0)
			p := m.preview(nil, hers, his, mai)
			if len(p.Skipped) != 1 || p.Skipped[0].Who != "Nông Văn Mẫu" {
				t.Errorf("with both rows, the skipped ones are %+v, want his", p.Skipped)
			}
		})
	}
}

func TestARowWithoutACodeIsSettledOnlyByItself(t *testing.T) {
	m, _, _ := newMachines(t)
	m.click(m.preview(nil, strings.TrimPrefix(working, code), mai))
	m.click(m.preview(nil, strings.NewReplacer("-0001", "-0002", "Nông Văn Mẫu", "Bàn Thị Oanh").Replace(working)))
	want(t, "left out after another person's row of its minute", m.leftOut("2026-11"), 1)
	m.click(m.preview(nil, strings.NewReplacer("-0001", "-0003", "khai sinh", "kết hôn").Replace(working)))
	want(t, "left out after his row for another procedure", m.leftOut("2026-11"), 1)
	m.click(m.preview(nil, working))
	want(t, "left out once it has its code", m.leftOut("2026-11"), 0)
}

func TestARowThatRelease130LeftOutIsSettledByItsMinute(t *testing.T) {
	m, _, _ := newMachines(t)
	row := portallists.Row{Code: "?2026-11-23 09:00/1", From: "2026-11-23", Until: "2026-11-23"}
	testkit.Check(t, portallists.NoteRows(t.Context(), m.Node, "Lan", portallists.List{Rows: []portallists.Row{row}}))
	want(t, "left out at first", m.leftOut("2026-11"), 1)
	m.click(m.preview(nil, working))
	want(t, "left out after its list", m.leftOut("2026-11"), 0)
}

func TestTheRowOfAHiddenOpenDossierCanBeSkipped(t *testing.T) {
	m, _, _ := newMachines(t)
	m.click(m.preview(nil, working))
	m.Desk.Engine, m.Sees = seeingNothing{m.Desk.Engine}, func(map[string]any) bool { return false }
	m.Skip = []int{2}
	p := m.preview(nil, working)
	want(t, "faults, rejected and skipped rows", []int{len(p.Faults), p.Rejected, len(p.Skipped)}, []int{0, 0, 1})
	m.click(p)
	m.click(m.preview(nil, finished))
	want(t, "left out once it has ended", m.leftOut("2026-11"), 1)
}

func TestAnAnswerAboutAnotherNameEndsWhenTheApplicantIsChanged(t *testing.T) {
	m, _, _ := newMachines(t)
	m.receive(map[string]any{"MaTrenCong": code})
	relative := func(row string) string { return strings.Replace(row, "Nông Văn Mẫu", "Bàn Thị Oanh", 1) }
	p := m.preview(nil, relative(working))
	m.click(p, sameDossier(p.Lines[0]))
	m.Edit("dossiers", m.only().ID, map[string]any{"ChuHoSo": "Hoàng Văn Kim"})
	want(t, "the doubt", m.preview(nil, relative(finished)).Lines[0].Doubt, portal.OtherPerson)
}

func TestAChosenSheetIsRememberedWithoutItsName(t *testing.T) {
	m, _, _ := newMachines(t)
	book := func(name string) []byte {
		rows := strings.Split(strings.ReplaceAll("Ghi chú,"+columns+","+mai+"\n#"+name+"\n"+columns+working, ",", "|"), "\n")
		return listcases.Workbook(t, rows...)
	}
	m.Choices.Sheets = listrows.Choices{{Name: "Nông Văn Mẫu", Take: new(true)}}
	m.click(testkit.Must(m.Plan(t.Context(), book("Nông Văn Mẫu"), nil)))
	if stored := fmt.Sprint(m.All("portal_layouts")); strings.Contains(stored, "Mẫu") {
		t.Errorf("a citizen's name is stored in %s", stored)
	}
	want(t, "the next file's sheet", testkit.Must(m.Plan(t.Context(), book("Tuần 48"), nil)).Preview.Sheet, "Tuần 48")
	want(t, "rows of a file without that sheet", m.preview(nil, mai).Rows, 1)
}

func TestARowWithNeitherCodeNorReceiptIsSettledOnlyByItself(t *testing.T) {
	const bare = ",Nông Văn Mẫu,Đăng ký khai sinh,,Đang xử lý"
	later := strings.NewReplacer("261126", "261127", "26/11", "27/11").Replace(mai)
	for name, settle := range map[string]func(*machine){
		"its code": func(m *machine) { m.click(m.preview(nil, working, mai, later)) },
		"an answer": func(m *machine) {
			m.Skip = []int{2}
			m.click(m.preview(nil, bare, mai, later))
		},
	} {
		t.Run(name, func(t *testing.T) {
			m, _, _ := newMachines(t)
			m.click(m.preview(nil, bare, mai))
			m.click(m.preview(nil, mai, later))
			want(t, "left out after a list without it", m.leftOut("2026-11"), 1)
			m.click(m.preview(nil, bare, mai, later))
			want(t, "left out after a longer list with it", m.leftOut("2026-11"), 1)
			settle(m)
			want(t, "left out in the end", m.leftOut("2026-11"), 0)
		})
	}
}
