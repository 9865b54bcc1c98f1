package portal_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
)

// realLayout has the columns of a real commune's export.
const realLayout = "STT,Số hồ sơ,Tên thủ tục hành chính,Tên lĩnh vực,Phòng ban,Ngày tiếp nhận,Ngày hẹn trả," +
	"Ngày kết thúc xử lý,Cơ quan/đơn vị,Chủ hồ sơ,Số điện thoại,Cán bộ xử lý hiện tại,Trạng thái hồ sơ\n"

// trueDossier is a dossier as the official system has it.
type trueDossier struct {
	code, name, officer  string
	received, due, ended time.Time
}

// tally counts a month's dossiers.
type tally struct {
	received, overdue int
	resolvedBy        map[string]int
}

func (t *tally) add(due, ended, monthsEnd time.Time, officer string) {
	t.received++
	if !ended.IsZero() && ended.Before(monthsEnd) {
		t.resolvedBy[officer]++
	} else if due.Before(monthsEnd) {
		t.overdue++
	}
}

// export returns the list of the dossiers that were received since a day, as it stands at a moment.
func export(all []trueDossier, since, at time.Time) string {
	list := realLayout
	for i, d := range all {
		if d.received.Before(since) || d.received.After(at) {
			continue
		}
		ended, status := "", "Đang xử lý"
		if d.ended.Before(at) {
			ended, status = d.ended.Format(time.DateTime), "Đã xử lý xong"
		}
		list += fmt.Sprintf("%d,%s,Đăng ký khai sinh,Hộ tịch,Văn phòng,%s,%s,%s,,%s,,%s,%s\n", i+1, d.code,
			d.received.Format(time.DateTime), d.due.Format(time.DateTime), ended, d.name, d.officer, status)
	}
	return list
}

// questionsIn counts what the page would ask about a list.
func questionsIn(p *portal.Plan) int {
	n := len(p.Doubtful) + len(p.Faults) + len(p.Guessed) + len(p.OfficerColumn)
	for _, line := range p.Lines {
		if !line.IsCertain() {
			n++
		}
	}
	return n + len(slices.DeleteFunc(slices.Clone(p.Officers), func(o portal.OfficerName) bool { return o.Answered }))
}

func TestAMonthOfWeeklyListsAgreesWithATallyAndAsksNothingTwice(t *testing.T) {
	box, laptop, sync := newStaffedMachines(t)
	day := func(n, hour int) time.Time { return time.Date(2026, 10, n, hour, 0, 0, 0, box.Desk.Pack().Zone()) }
	random, officers := rand.New(rand.NewPCG(1, 2)), slices.Sorted(maps.Keys(staff))
	var truth []trueDossier
	for i := range 300 {
		at := day(1+i/10, 8).Add(time.Duration(i%10) * 31 * time.Minute)
		truth = append(truth, trueDossier{
			fmt.Sprintf("H04.12-%s-%04d", at.Format("060102"), i+1), fmt.Sprintf("Vi Văn %c%c", 'A'+i/20, 'a'+i%20),
			officers[random.IntN(len(officers))], at, at.AddDate(0, 0, 5),
			at.Add(time.Duration(1+random.IntN(170)) * time.Hour),
		})
	}
	// Three citizens came to the counter first. One reception is deleted, and one was under a relative's name.
	receive := func(d trueDossier, more map[string]any) {
		values := map[string]any{"ChuHoSo": d.name, "NgayTiepNhan": d.received.UnixMilli(), "MaDoiTuong": nil,
			"NgayHenTra": d.due.Add(2 * time.Hour).UnixMilli()}
		maps.Copy(values, more)
		box.receive(values)
	}
	receive(truth[0], nil)
	box.remove()
	receive(truth[1], nil)
	receive(truth[2], map[string]any{"ChuHoSo": "Sầm Thị Mẹ", "MaTrenCong": truth[2].code})

	box.Choices.Sheets = listrows.Choices{}
	first := export(truth, day(1, 0), day(2, 17))
	want(t, "the first list's questions", questionsIn(box.read(first)), 4)
	box.Choices.Columns, box.Officers, box.Skip = map[string]string{"L": "GiaoCho"}, staff, []int{2}
	p := box.read(first)
	box.click(p, sameDossier(p.Lines[0]), sameDossier(p.Lines[1]))

	for _, week := range []struct {
		on           *machine
		since, until int
		reach        string
	}{
		{box, 1, 9, "2026-10-08"},
		{box, 10, 16, "2026-10-08"}, // It has only that week's receipts.
		{laptop, 1, 23, "2026-10-22"},
		{box, 0, 30, "2026-10-29"}, // It begins where the page says.
		{box, 0, 32, "2026-11-01"},
	} {
		sync()
		since := day(week.since, 0)
		if week.since == 0 {
			since, _ = time.ParseInLocation(time.DateOnly, week.on.systems()[0].ExportFrom, since.Location())
		}
		p := week.on.read(export(truth, since, day(week.until, 17)))
		want(t, fmt.Sprint("questions on day ", week.until), questionsIn(p), 0)
		for _, line := range p.Lines {
			if !slices.ContainsFunc(line.Changes, func(c portal.Change) bool { return c.Take }) {
				t.Errorf("on day %d, row %d is shown again with %+v", week.until, line.Row, line.Changes)
			}
		}
		week.on.click(p)
		want(t, "the reach", week.on.reaches(), map[string]string{portallists.PortalName: week.reach})
	}

	sync()
	counted, kept, end := tally{resolvedBy: map[string]int{}}, tally{resolvedBy: map[string]int{}}, day(32, 0)
	for _, d := range truth[1:] {
		kept.add(d.due, d.ended, end, staff[d.officer])
	}
	for _, r := range laptop.All("dossiers") {
		var ended time.Time
		if ms, ok := r.Values["NgayKetThucXuLy"].(int64); ok {
			ended = time.UnixMilli(ms)
		}
		counted.add(time.UnixMilli(r.Values["NgayHenTra"].(int64)), ended, end, laptop.holderAt(r.Values, ended))
	}
	want(t, "October", counted, kept)
	want(t, "rows left out", laptop.leftOut("2026-10"), 0)
}
