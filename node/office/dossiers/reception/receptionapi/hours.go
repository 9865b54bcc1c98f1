package receptionapi

import (
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/jsontype"
)

// OfficeWeek is the office's working week from a day on.
type OfficeWeek struct {
	Since string                     `json:"since" doc:"Its first day; empty: it has always applied."`
	Hours jsontype.List[officeHours] `json:"hours" doc:"The office is closed on a weekday that none of them names."`
}

// officeHours is the opening hours that some weekdays share.
type officeHours struct {
	Weekdays jsontype.List[int]        `json:"weekdays" doc:"1 is Monday and 7 is Sunday."`
	Spans    jsontype.List[officeSpan] `json:"spans"`
}

type officeSpan struct {
	From string `json:"from" doc:"Such as 7:30."`
	To   string `json:"to"`
}

// workingWeeks returns the week that applies today, followed by those that begin later.
func (h Handlers) workingWeeks() (jsontype.List[OfficeWeek], error) {
	calendar, err := h.Desk().CalendarSince(h.Now().Year())
	if err != nil {
		return nil, err
	}
	today := h.Now().In(calendar.Zone).Format(time.DateOnly)
	var weeks jsontype.List[OfficeWeek]
	for _, week := range calendar.Weeks {
		if week.Since <= today {
			weeks = nil // it replaces the earlier ones
		}
		weeks = append(weeks, OfficeWeek{Since: week.Since, Hours: groupHours(week)})
	}
	return weeks, nil
}

// groupHours puts the weekdays with equal hours together, beginning with Monday.
func groupHours(week deadline.Week) (groups jsontype.List[officeHours]) {
	for weekday := 1; weekday <= 7; weekday++ {
		var spans jsontype.List[officeSpan]
		for _, span := range week.Open[time.Weekday(weekday%7)] {
			spans = append(spans, officeSpan{From: span.From.String(), To: span.To.String()})
		}
		same := slices.IndexFunc(groups, func(g officeHours) bool { return slices.Equal(g.Spans, spans) })
		if same >= 0 {
			groups[same].Weekdays = append(groups[same].Weekdays, weekday)
		} else if len(spans) > 0 {
			groups = append(groups, officeHours{Weekdays: jsontype.List[int]{weekday}, Spans: spans})
		}
	}
	return groups
}
