package schedule

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/documents/templates/stock"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Service serves an office's schedule.
type Service struct {
	part.Env
	// Letterhead returns the office's names from its settings: name, above, place, signer and position.
	Letterhead func() (map[string]string, error)
}

// ScheduleWeek runs from Monday to Sunday.
type ScheduleWeek struct {
	Today string         `json:"today"`
	Days  []string       `json:"days" nullable:"false"`
	Items []ScheduleItem `json:"items" nullable:"false" doc:"By day and hour."`
	Text  string         `json:"text" doc:"For Zalo, without the private items."`
}

// SchedulePaper is a week as a Word file.
type SchedulePaper struct {
	Name    string `json:"name"`
	Content []byte `json:"content"`
}

// Day names a week.
type Day struct {
	Day string `query:"day" maxLength:"10" doc:"Any day of the week, as 2027-01-11. Absent: today."`
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagWork, route.Office,
		route.New(route.Get("/schedule", schema.Read, "schedule", "A week's meetings, with their clashes."), s.Week),
		route.New(route.Post("/schedule/word", schema.Read, "schedule-word",
			"A week's schedule as a Word file. It counts as an export.").
			With(route.Policy{Access: access.Export, Also: []schema.Right{schema.Export}}), s.Paper),
	)
}

// Week returns the meetings of a week that the caller may see.
func (s *Service) Week(ctx context.Context, caller route.Caller, in *Day) (ScheduleWeek, error) {
	week := ScheduleWeek{Today: s.Now().In(s.Pack().Zone()).Format(time.DateOnly)}
	day, err := time.Parse(time.DateOnly, cmp.Or(in.Day, week.Today))
	if err != nil || day.Year() < 1900 || day.Year() > 2200 {
		return week, node.Errorf(node.Invalid, "Hãy ghi một ngày theo dạng 2027-01-11.", "give a day such as 2027-01-11")
	}
	monday := day.AddDate(0, 0, -(int(day.Weekday())+6)%7)
	for i := range weekdays {
		week.Days = append(week.Days, monday.AddDate(0, 0, i).Format(time.DateOnly))
	}
	week.Items, err = read(ctx, caller.Records, s.Pack(), week.Days[0], week.Days[6])
	week.Text = week.text()
	return week, err
}

var weekdays = [7]string{"Thứ Hai", "Thứ Ba", "Thứ Tư", "Thứ Năm", "Thứ Sáu", "Thứ Bảy", "Chủ nhật"}

// showDate writes "2027-01-11" as "11/01/2027".
func showDate(day string) string { return day[8:] + "/" + day[5:7] + "/" + day[:4] }

// on returns a day's items, without those whose subject was erased.
func (w ScheduleWeek) on(day string) []ScheduleItem {
	return slices.DeleteFunc(slices.Clone(w.Items), func(item ScheduleItem) bool {
		return item.Day != day || item.Title == ""
	})
}

// text leaves out a day that has only private items just as one that has none.
func (w ScheduleWeek) text() string {
	var text strings.Builder
	fmt.Fprintf(&text, "LỊCH CÔNG TÁC TUẦN\nTừ %s đến %s", showDate(w.Days[0]), showDate(w.Days[6]))
	for i, day := range w.Days {
		for n, item := range slices.DeleteFunc(w.on(day), func(item ScheduleItem) bool { return item.Private }) {
			if n == 0 {
				fmt.Fprintf(&text, "\n\n%s, %s", weekdays[i], showDate(day)[:5])
			}
			text.WriteString("\n- " + strings.TrimSpace(item.Hour+" "+item.Title))
			for _, fact := range [][2]string{
				{"Chủ trì", item.Chair}, {"Thành phần", strings.Join(item.Attendees, ", ")}, {"Địa điểm", item.Place},
			} {
				if fact[1] != "" {
					fmt.Fprintf(&text, "\n  %s: %s", fact[0], fact[1])
				}
			}
		}
	}
	return text.String()
}

// Paper returns a week as the usual paper. A Saturday or Sunday is on it only if it has an item.
func (s *Service) Paper(ctx context.Context, caller route.Caller, in *Day) (SchedulePaper, error) {
	week, err := s.Week(ctx, caller, in)
	if err != nil {
		return SchedulePaper{}, err
	}
	office, err := s.Letterhead()
	if err != nil {
		return SchedulePaper{}, err
	}
	const gap = "……………"
	form := stock.Form{Party: s.Pack().Layout == schema.LayoutParty, Texts: map[string]string{
		"CapTren": strings.ToUpper(office["above"]), "CoQuan": office["name"], "DiaDanh": cmp.Or(office["place"], gap),
		"TuNgay": showDate(week.Days[0]), "DenNgay": showDate(week.Days[6]),
		"ChucVu": strings.ToUpper(cmp.Or(office["position"], gap)), "NguoiKy": cmp.Or(office["signer"], gap),
	}}
	for i, day := range week.Days {
		heading, items := weekdays[i]+"\n"+showDate(day)[:5], week.on(day)
		if len(items) == 0 && i < 5 {
			form.AddRow(heading)
		}
		for _, item := range items {
			form.AddRow(heading, item.Hour, item.Title, item.Chair, strings.Join(item.Attendees, ", "), item.Place)
			heading = ""
		}
	}
	content, err := form.Fill(stock.Schedule)
	return SchedulePaper{"lich-tuan-" + week.Days[0] + ".docx", content}, err
}
