package portal_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
)

// days returns one date of all dossiers as 02/11, sorted.
func (m *machine) days(field string) (all []string) {
	for _, r := range m.All("dossiers") {
		all = append(all, m.shown(r.Values[field])[:len("02/11")])
	}
	slices.Sort(all)
	return all
}

// receivedOn returns a row with a day in its code, such as 1102, and some dates.
func receivedOn(codeDay, received, due string) string {
	return "H04.1-26" + codeDay + "-0001,Vi Thị Lan,Đăng ký khai sinh," + received + ",Đang xử lý," + due
}

func TestTheDaysInTheCodesDecideTheOrderOfDayAndMonth(t *testing.T) {
	m, _, _ := newMachines(t)
	p := m.planFile("portal-first-days-of-a-month-second.csv")
	want(t, "it asks", p.AsksDates, false)
	m.click(p)
	want(t, "receipts", m.days("NgayTiepNhan"), []string{"02/11", "03/11", "04/11", "05/11"})
	want(t, "deadlines", m.days("NgayHenTra"), []string{"03/11", "04/11", "05/11", "06/11"})
}

func TestAnOrderThatAListShowedBreaksALaterTie(t *testing.T) {
	box, laptop, sync := newMachines(t)
	box.click(box.preview(nil, receivedOn("1026", "10/26/2026", "10/27/2026")))
	sync()
	p := laptop.preview(nil, receivedOn("1111", "11/11/2026", "11/12/2026"))
	want(t, "it asks", p.AsksDates, false)
	laptop.click(p)
	want(t, "deadlines", laptop.days("NgayHenTra"), []string{"12/11", "27/10"})
}

func TestAListsOwnEvidenceBeatsTheRememberedOrderAndIsAskedAboutOnce(t *testing.T) {
	for name, row := range map[string]string{
		"a date":    receivedOn("1001", "09/11/2026", "14/11/2026"),
		"a code":    receivedOn("1109", "09/11/2026", "10/11/2026"),
		"a weekday": receivedOn("1001", "Thứ Hai 09/11/2026 lúc 8h", "10/11/2026"),
	} {
		t.Run(name, func(t *testing.T) {
			m, _, _ := newMachines(t)
			m.Choices.Dates = imports.MonthFirst
			m.click(m.preview(nil, receivedOn("1026", "10/26/2026", "10/27/2026")))
			p := m.preview(nil, row)
			want(t, "it asks", p.AsksDates, true)
			m.click(p)
			want(t, "receipts", m.days("NgayTiepNhan"), []string{"09/11", "26/10"})
			want(t, "it asks again", m.preview(nil, row).AsksDates, false)
		})
	}
}

func TestDatesAndCodesThatDisagreeAreAQuestion(t *testing.T) {
	for name, rows := range map[string][]string{
		"a date and a code": {receivedOn("1102", "11/02/2026", "14/11/2026")},
		"two codes":         {receivedOn("1102", "11/02/2026", ""), receivedOn("1103", "03/11/2026", "")},
	} {
		t.Run(name, func(t *testing.T) {
			m, _, _ := newMachines(t)
			p := m.preview(nil, rows...)
			want(t, "it asks", p.AsksDates, true)
			want(t, "rows taken without an answer", len(p.Missing), 0)
			m.Choices.Dates = imports.DayFirst
			p = m.preview(nil, rows...)
			want(t, "it asks after the answer", p.AsksDates, false)
			want(t, "rows taken after it", len(p.Missing), len(rows))
		})
	}
}

func TestDatesThatExcelHasSwappedAreSwappedBack(t *testing.T) {
	m, _, _ := newMachines(t)
	cell := func(kind, text string) string { return `<Cell><Data ss:Type="` + kind + `">` + text + "</Data></Cell>" }
	book := `<?xml version="1.0"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet" ` +
		`xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet"><Worksheet ss:Name="A"><Table>`
	for _, line := range []string{columns, receivedOn("1102", "2026-02-11T09:00:00.000", "2026-03-11T09:00:00.000")} {
		book += "<Row>"
		for text := range strings.SplitSeq(strings.TrimSpace(line), ",") {
			book += cell(map[bool]string{true: "DateTime", false: "String"}[strings.HasPrefix(text, "2026")], text)
		}
		book += "</Row>"
	}
	m.click(m.read(book + "</Table></Worksheet></Workbook>"))
	want(t, "receipt and deadline", append(m.days("NgayTiepNhan"), m.days("NgayHenTra")...), []string{"02/11", "03/11"})
}

func TestALaterListCorrectsDatesThatWereReadTheWrongWayRound(t *testing.T) {
	const file = "portal-first-days-of-a-month-second.csv"
	box, laptop, sync := newMachines(t)
	box.Choices.Dates = imports.DayFirst
	p := box.planFile(file)
	want(t, "her choice is pointed out", len(p.Remarks) > 0, true)
	box.click(p)
	want(t, "receipts as she chose", box.days("NgayTiepNhan"), []string{"11/02", "11/03", "11/04", "11/05"})
	sync()
	box.click(box.planFile(file))
	laptop.click(laptop.planFile(file))
	sync()
	for _, field := range []string{"NgayTiepNhan", "NgayKetThucXuLy"} {
		want(t, field, box.days(field), []string{"02/11", "03/11", "04/11", "05/11"})
	}
	want(t, "deadlines", box.days("NgayHenTra"), []string{"03/11", "04/11", "05/11", "06/11"})
	want(t, "lines of the next list", len(box.planFile(file).Lines), 0)
}

func TestAnotherDayOfReceiptIsOnlyOfferedUnlessTheCodeBearsItOut(t *testing.T) {
	typed := func(days int) func(*machine) {
		return func(m *machine) {
			m.receive(map[string]any{"MaTrenCong": code, "NgayTiepNhan": testkit.Start.AddDate(0, 0, days).UnixMilli()})
		}
	}
	listed := func(day string) func(*machine) {
		return func(m *machine) { m.drop(strings.Replace(working, "23/11", day, 1)) }
	}
	for name, c := range map[string]struct {
		begin            func(*machine)
		day              string
		offered, isTaken bool
	}{
		"entered on the portal later": {typed(-2), "23/11", false, false},
		"mistyped here":               {typed(3), "23/11", true, false},
		"mistyped in an earlier list": {listed("13/11"), "23/11", true, true},
		"corrected since this list":   {listed("25/11"), "23/11", true, false},
		"mistyped in this list":       {listed("23/11"), "24/11", true, false},
	} {
		t.Run(name, func(t *testing.T) {
			m, _, _ := newMachines(t)
			c.begin(m)
			var offered, isTaken bool
			for _, change := range m.preview(nil, strings.Replace(finished, "23/11", c.day, 1)).Lines[0].Changes {
				if change.Field == "NgayTiepNhan" {
					offered, isTaken = true, change.Take
				}
			}
			want(t, "offered and proposed", []bool{offered, isTaken}, []bool{c.offered, c.isTaken})
		})
	}
}
