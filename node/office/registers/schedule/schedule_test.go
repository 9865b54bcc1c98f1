package schedule

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

type office struct {
	*testkit.Node
	service *Service
	caller  route.Caller
	t       *testing.T
}

func newOffice(t *testing.T, n *testkit.Node) *office {
	officer := func(code, name string) schema.ListItem {
		return schema.ListItem{List: "CanBo", Item: schema.Item{Code: code, Label: node.Text{VI: name, EN: name}}}
	}
	pack := testkit.Pack(t).WithItems([]schema.ListItem{
		officer("thuy", "Lò Minh Thủy"), officer("kien", "Ma Văn Kiên"), officer("kien2", "Ma Văn Kiên"),
	})
	return &office{Node: n, t: t, caller: route.Caller{Records: visibletest.All(n)}, service: &Service{
		Env: part.Env{
			Pack: func() *schema.Pack { return pack },
			Now:  func() time.Time { return time.Date(2027, 1, 10, 17, 30, 0, 0, time.UTC) }, // Monday in Vietnam
		},
		Letterhead: func() (map[string]string, error) {
			return map[string]string{"name": "ỦY BAN NHÂN DÂN XÃ BẢO LÂM", "place": "Bảo Lâm"}, nil
		},
	}}
}

func (o *office) plan(day, hour, title, chair string) {
	meeting := values{"Ngay": day, "Ten": title}
	for name, value := range map[string]string{"Gio": hour, "ChuTri": chair} {
		if value != "" {
			meeting[name] = value
		}
	}
	o.Create(Collection, meeting)
}

func (o *office) week(day string) ScheduleWeek {
	return testkit.Must(o.service.Week(o.t.Context(), o.caller, &Day{day}))
}

func titles(items []ScheduleItem, keep func(ScheduleItem) bool) (kept []string) {
	for _, item := range items {
		if keep == nil || keep(item) {
			kept = append(kept, item.Title)
		}
	}
	return kept
}

func TestStoredHoursAreReadWhereTheyCanBe(t *testing.T) {
	for typed, want := range map[string]string{
		"8 giờ 30": "8:30", "8h": "8:00", "08:00": "8:00", "7h30'": "7:30", "8": "8:00", "8.30": "8:30", "14g": "14:00",
		"2h chiều": "14:00", "2 chiều": "14:00", "8 giờ sáng": "8:00", "lúc 9 giờ 15 phút": "9:15", "7 giờ tối": "19:00",
		"8h-11h": "8:00–11:00", "Từ 7h30 đến 11h": "7:30–11:00", "2h - 4h chiều": "14:00–16:00",
		"2h chiều - 4h": "14:00–16:00", "8 - 11h": "8:00–11:00",
	} {
		if s, got := readHour(typed); got != want || s.until == 0 {
			t.Errorf("%q is %q (%v), want %q", typed, got, s, want)
		}
	}
	for _, typed := range []string{"", "2h", "25h", "Sáng", "Cả ngày", "sau giao ban", "8h hoặc 9h", "trước 8h", "12/1"} {
		if s, got := readHour(typed); got != typed || s.until != 0 {
			t.Errorf("%q is read as %q (%v)", typed, got, s)
		}
	}
}

func TestAWeekRunsFromMondayToSundayInTheOrderOfItsHours(t *testing.T) {
	o := newOffice(t, testkit.NewWorld(t).Box("01279"))
	for _, m := range [][3]string{
		{"2027-01-10", "8h", "before"}, {"2027-01-18", "8h", "after"}, {"2027-01-17", "8h", "f"},
		{"2027-01-11", "", "e"}, {"2027-01-11", "14:00", "d"}, {"2027-01-11", "Chiều", "c"},
		{"2027-01-11", "10 giờ", "b"}, {"2027-01-11", "9h", "a"},
	} {
		o.plan(m[0], m[1], m[2], "")
	}
	for _, day := range []string{"", "2027-01-11", "2027-01-17"} {
		if got := titles(o.week(day).Items, nil); !slices.Equal(got, []string{"a", "b", "c", "d", "e", "f"}) {
			t.Errorf("the week of %q has %q", day, got)
		}
	}
	for _, day := range []string{"11/01/2027", "2027-02-30", "9999-12-31"} {
		_, err := o.service.Week(t.Context(), o.caller, &Day{day})
		testkit.Refused(t, day, err, node.Invalid)
	}
}

func TestOneChairAtOneHourTwiceClashesAlsoAfterASync(t *testing.T) {
	world := testkit.NewWorld(t)
	box, laptop := newOffice(t, world.Box("01279")), newOffice(t, world.Box("01279"))
	box.plan("2027-01-13", "8 giờ", "Chống rét", "thuy")
	laptop.plan("2027-01-13", "08:00", "Trực tuyến", "Lò Minh Thủy")
	box.plan("2027-01-14", "8h-11h", "Hội nghị", "thuy")
	laptop.plan("2027-01-14", "9h", "Tiếp dân", "thuy")
	laptop.plan("2027-01-14", "10h30", "Ký văn bản", "thuy")
	for _, free := range [][3]string{
		{"2027-01-14", "11h", "thuy"}, {"2027-01-13", "8h30", "thuy"}, {"2027-01-12", "8h", "thuy"},
		{"2027-01-13", "8h", "kien"}, {"2027-01-13", "8h", "kien2"}, {"2027-01-13", "8h", ""}, {"2027-01-13", "8h", ""},
		{"2027-01-15", "", "thuy"}, {"2027-01-15", "", "thuy"},
	} {
		box.plan(free[0], free[1], "free", free[2])
	}
	clashes := func(o *office) []string {
		return slices.Sorted(slices.Values(titles(o.week("").Items, func(item ScheduleItem) bool { return item.Clash })))
	}
	if got := clashes(box); got != nil {
		t.Errorf("before the sync, %q clash", got)
	}
	world.Sync(box.Node, laptop.Node)
	want := []string{"Chống rét", "Hội nghị", "Ký văn bản", "Tiếp dân", "Trực tuyến"}
	for _, o := range []*office{box, laptop} {
		if got := clashes(o); !slices.Equal(got, want) {
			t.Errorf("%q clash, want %q", got, want)
		}
	}
}

func TestAnItemThatTwoMachinesMovedDifferentlyIsMarked(t *testing.T) {
	world := testkit.NewWorld(t)
	box, laptop := newOffice(t, world.Box("01279")), world.Box("01279")
	id := box.Create(Collection, values{"Ngay": "2027-01-13", "Ten": "Giao ban", "Gio": "8h"})
	world.Sync(box.Node, laptop)
	box.Edit(Collection, id, values{"Gio": "9h"})
	laptop.Edit(Collection, id, values{"Gio": "14h"})
	world.Sync(box.Node, laptop)
	if item := box.week("").Items[0]; !item.Undecided {
		t.Errorf("it is shown at %s without a mark", item.Hour)
	}
}

func TestThePaperHasTheWholeWeekAndZaloNothingPrivate(t *testing.T) {
	o := newOffice(t, testkit.NewWorld(t).Box("01279"))
	o.Create(Collection, values{
		"Ngay": "2027-01-11", "Gio": "7h30", "Ten": "Giao ban <b> {{TuNgay}}", "ChuTri": "thuy", "DiaDiem": "Phòng họp",
		"PhoiHop": []string{"kien"}, "ThanhPhan": "Các phòng",
	})
	o.Create(Collection, values{"Ngay": "2027-01-16", "Ten": "Hòa giải", "NoiBo": true})
	wantText := `LỊCH CÔNG TÁC TUẦN
Từ 11/01/2027 đến 17/01/2027

Thứ Hai, 11/01
- 7:30 Giao ban <b> {{TuNgay}}
  Chủ trì: Lò Minh Thủy
  Thành phần: Ma Văn Kiên, Các phòng
  Địa điểm: Phòng họp`
	if got := o.week("").Text; got != wantText {
		t.Errorf("the text is\n%s", got)
	}
	paper := testkit.Must(o.service.Paper(t.Context(), o.caller, &Day{}))
	docxtest.Keep(t, "schedule.docx", paper.Content)
	text := strings.Join(strings.Fields(docxtest.Text(t, paper.Content)), " ")
	for _, want := range []string{
		"XÃ BẢO LÂM", "(Từ ngày 11/01/2027 đến ngày 17/01/2027)",
		"Thứ Hai 11/01 7:30 Giao ban <b> {{TuNgay}} Lò Minh Thủy Ma Văn Kiên, Các phòng Phòng họp Thứ Ba 12/01",
		"Thứ Bảy 16/01 Hòa giải Nơi nhận",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the paper lacks %q: %s", want, text)
		}
	}
}

func TestHerDayHasWhatSheChairsOrAttendsToday(t *testing.T) {
	o := newOffice(t, testkit.NewWorld(t).Box("01279"))
	o.plan("2027-01-11", "8h", "chairs", "thuy")
	o.plan("2027-01-11", "9h", "another's", "kien")
	o.plan("2027-01-12", "8h", "tomorrow", "thuy")
	o.Create(Collection, values{"Ngay": "2027-01-11", "Gio": "14h", "Ten": "attends", "PhoiHop": []string{"thuy"}})
	items := testkit.Must(DayOf(t.Context(), o.caller.Records, o.service.Pack(), "thuy", o.service.Now()))
	if got := titles(items, nil); !slices.Equal(got, []string{"chairs", "attends"}) {
		t.Errorf("her day has %q", got)
	}
}
