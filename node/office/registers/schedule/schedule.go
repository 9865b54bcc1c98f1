// Package schedule shows an office's meetings as the week's schedule: on the page, as a Word paper and as a text.
//
// It stores nothing. A clash is found at each reading, so it also shows when two machines have planned apart.
package schedule

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Collection holds the meetings.
const Collection = "meetings"

const (
	titleField   fields.Text = "Ten"
	dayField     fields.Text = "Ngay"
	hourField    fields.Text = "Gio"
	placeField   fields.Text = "DiaDiem"
	chairField   fields.Text = "ChuTri"
	attendField  fields.List = "PhoiHop"
	othersField  fields.Text = "ThanhPhan"
	privateField fields.Flag = "NoiBo"
)

// ScheduleItem is one meeting.
type ScheduleItem struct {
	ID        string   `json:"id"`
	Version   string   `json:"version"`
	Day       string   `json:"day"`
	Hour      string   `json:"hour" doc:"Such as 8:00 or 8:00–11:00, or as it was typed if it can't be read."`
	Title     string   `json:"title" doc:"Empty if it was erased."`
	Chair     string   `json:"chair"`
	Attendees []string `json:"attendees" nullable:"false"`
	Place     string   `json:"place"`
	Private   bool     `json:"private,omitempty" doc:"The text for Zalo leaves it out."`
	Clash     bool     `json:"clash,omitempty" doc:"Its chair has another item at that hour."`
	Undecided bool     `json:"undecided,omitempty" doc:"Two machines have saved different values."`

	span      span
	chair     string   // an officer's code, or a name as it was typed
	attending []string // likewise
}

// read returns the items of the days from first to last, in the order of their hours.
func read(
	ctx context.Context, records *visible.Records, pack *schema.Pack, first, last string,
) ([]ScheduleItem, error) {
	items, people := []ScheduleItem{}, pack.CodeLists["CanBo"]
	query := engine.Query{Collection: Collection, Limit: engine.MaxPage, Filters: []engine.Filter{
		{Field: dayField.Name(), Op: engine.From, Value: first}, {Field: dayField.Name(), Op: engine.To, Value: last},
	}}
	for more := true; more; more = query.Cursor != "" {
		page, err := records.Search(ctx, query)
		if err != nil {
			return nil, err
		}
		for _, v := range page.Items {
			items = append(items, itemOf(v, people))
		}
		query.Cursor = page.Next
	}
	slices.SortFunc(items, func(a, b ScheduleItem) int {
		return cmp.Or(cmp.Compare(a.Day, b.Day), cmp.Compare(a.span.from, b.span.from), cmp.Compare(a.ID, b.ID))
	})
	markClashes(items)
	return items, nil
}

func itemOf(v *engine.View, people *schema.CodeList) ScheduleItem {
	item := ScheduleItem{
		ID: v.ID.String(), Version: v.Version, Day: dayField.Get(v.Values), Title: titleField.Get(v.Values),
		Place: placeField.Get(v.Values), Private: privateField.Get(v.Values), Attendees: []string{},
		Undecided: slices.ContainsFunc(v.Conflicts, func(name string) bool {
			return slices.Contains([]fields.Text{titleField, dayField, hourField}, fields.Text(name))
		}),
	}
	item.span, item.Hour = readHour(hourField.Get(v.Values))
	item.chair, item.Chair = person(people, chairField.Get(v.Values))
	for _, stored := range attendField.Get(v.Values) {
		code, name := person(people, stored)
		item.attending, item.Attendees = append(item.attending, code), append(item.Attendees, name)
	}
	if others := othersField.Get(v.Values); others != "" {
		item.Attendees = append(item.Attendees, others)
	}
	return item
}

// person returns the code and the name of whom a field names. An import may have stored an officer's name, which
// stands for her unless she has a namesake.
func person(people *schema.CodeList, stored string) (code, name string) {
	if officer, ok := people.Item(stored); ok {
		return stored, officer.Label.VI
	}
	named := slices.DeleteFunc(slices.Clone(people.Items), func(o schema.Item) bool { return o.Label.VI != stored })
	if len(named) == 1 {
		return named[0].Code, stored
	}
	return stored, stored
}

// markClashes takes items in the order of their hours.
func markClashes(items []ScheduleItem) {
	longest := map[[2]string]*ScheduleItem{} // by day and chair: the item that ends last so far
	for i := range items {
		item, key := &items[i], [2]string{items[i].Day, items[i].chair}
		if item.chair == "" || item.span.until == 0 {
			continue
		}
		earlier := longest[key]
		if earlier != nil && item.span.from < earlier.span.until {
			earlier.Clash, item.Clash = true, true
		}
		if earlier == nil || item.span.until > earlier.span.until {
			longest[key] = item
		}
	}
}

// DayOf returns today's items that an officer chairs or attends.
func DayOf(
	ctx context.Context, records *visible.Records, pack *schema.Pack, officer string, now time.Time,
) ([]ScheduleItem, error) {
	if _, ok := pack.Collection(Collection); !ok {
		return nil, nil
	}
	today := now.In(pack.Zone()).Format(time.DateOnly)
	items, err := read(ctx, records, pack, today, today)
	return slices.DeleteFunc(items, func(item ScheduleItem) bool {
		return item.chair != officer && !slices.Contains(item.attending, officer)
	}), err
}
