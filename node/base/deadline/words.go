package deadline

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
)

// units are the words of a term, the longer ones first: a record keeps them, and
// ParseTerm reads them back.
var units = []struct {
	unit Unit
	text node.Text
}{
	{Hours, node.Text{VI: "giờ làm việc", EN: "office hours"}},
	{ClockHours, node.Text{VI: "giờ kể cả ngày nghỉ", EN: "clock hours including days off"}},
	{ClockHoursLessDaysOff, node.Text{VI: "giờ không kể ngày nghỉ", EN: "clock hours excluding days off"}},
	{WorkingDays, node.Text{VI: "ngày làm việc", EN: "working days"}},
	{Days, node.Text{VI: "ngày", EN: "days"}},
	{Months, node.Text{VI: "tháng", EN: "months"}},
}

var sameDayText = node.Text{VI: "trong ngày", EN: "the same day"}

// Text returns the term as readable text.
func (t Term) Text() node.Text {
	out := sameDayText
	for _, u := range units {
		if u.unit == t.Unit {
			out = node.Text{VI: fmt.Sprintf("%d %s", t.Amount, u.text.VI), EN: fmt.Sprintf("%d %s", t.Amount, u.text.EN)}
		}
	}
	if t.CutOff > 0 {
		out.VI, out.EN = fmt.Sprintf("%s, nhận trước %s", out.VI, t.CutOff), fmt.Sprintf("%s, if received before %s", out.EN, t.CutOff)
	}
	return out
}

var termForm = lazyregexp.New(`^(?:(\d{1,4}) )?([^,\d]+)(?:, nhận trước (\d{1,2}:\d\d))?$`)

// ParseTerm parses a term in Vietnamese, as [Term.Text] writes it. It returns false for any other wording.
func ParseTerm(s string) (t Term, ok bool) {
	parts := termForm.FindStringSubmatch(strings.ToLower(strings.TrimSpace(s)))
	if parts == nil {
		return t, false
	}
	if parts[3] != "" {
		cut, err := ParseClock(parts[3])
		if err != nil {
			return t, false
		}
		t.CutOff = cut
	}
	t.Amount, _ = strconv.Atoi(parts[1]) // its digits are few
	if parts[1] == "" && parts[2] == sameDayText.VI {
		t.Unit = SameDay
	}
	for _, u := range units {
		if parts[1] != "" && parts[2] == u.text.VI {
			t.Unit = u.unit
		}
	}
	return t, t.check() == nil
}
