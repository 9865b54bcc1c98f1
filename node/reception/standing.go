package reception

import (
	"fmt"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/schema"
)

// Standing describes in a sentence whether a record is on time or late.
type Standing struct {
	Says node.Text
	Late bool
}

// Standing returns whether a record is on time or late now, or nil if it has no due date.
func (d *Desk) Standing(c *schema.Collection, values map[string]any) *Standing {
	_, resolved, until := c.Fact(values)
	first := c.FirstDeadline(values)
	if resolved != nil {
		until = first // an extension doesn't make work punctual
	}
	word, dropped := c.Dropped(values)
	switch {
	case c.KPI == nil:
		return nil
	case dropped:
		return &Standing{Says: word}
	case until != nil && resolved != nil && *resolved <= *until:
		return &Standing{Says: node.Text{VI: "Đã xong đúng hạn", EN: "Done on time"}}
	case until != nil && resolved != nil:
		n := d.days(*until, *resolved)
		if n == 0 {
			return &Standing{node.Text{VI: "Đã xong, trễ dưới 1 ngày", EN: "Done less than a day late"}, true}
		}
		return &Standing{node.Text{VI: fmt.Sprintf("Đã xong, trễ %d ngày", n), EN: fmt.Sprintf("Done %s late", days(n))}, true}
	case resolved != nil || c.Closed(values):
		return &Standing{Says: node.Text{VI: "Đã xong", EN: "Done"}}
	case c.Waiting(values):
		return &Standing{Says: node.Text{VI: "Đang chờ giấy tờ", EN: "Waiting for papers"}}
	case until == nil:
		return nil
	}
	now := d.Now().UnixMilli()
	n := d.days(now, *until)
	var missed node.Text
	if first != nil && now > *first {
		missed = node.Text{VI: ", đã trễ hạn ban đầu", EN: ", past its first deadline"}
	}
	switch late := now > *until; {
	case late && n == 0:
		return &Standing{node.Text{VI: "Quá hạn từ hôm nay", EN: "Overdue since today"}, true}
	case late:
		return &Standing{node.Text{VI: fmt.Sprintf("Quá hạn %d ngày", -n), EN: days(-n) + " overdue"}, true}
	case n == 0:
		return &Standing{Says: node.Text{VI: "Đến hạn hôm nay" + missed.VI, EN: "Due today" + missed.EN}}
	}
	return &Standing{Says: node.Text{VI: fmt.Sprintf("Còn %d ngày%s", n, missed.VI), EN: days(n) + " left" + missed.EN}}
}

// Mark is a Standing in two or three words, for a list. Urgent means due today.
type Mark struct {
	Says               node.Text
	Late, Urgent, Done bool
}

// Mark returns a short label for whether a record is on time or late, or nil if it has no due date.
func (d *Desk) Mark(c *schema.Collection, values map[string]any) *Mark {
	_, resolved, until := c.Fact(values)
	now := d.Now().UnixMilli()
	word, dropped := c.Dropped(values)
	switch {
	case c.KPI == nil:
		return nil
	case dropped:
		return &Mark{Says: word, Done: true}
	case resolved != nil && ready(c, fields.Text(c.StatusField).Get(values)):
		if n := d.days(*resolved, now); n > 0 {
			return &Mark{Says: node.Text{VI: fmt.Sprintf("Chờ trả %d ngày", n), EN: "Ready for " + days(n)}, Done: true}
		}
		return &Mark{Says: node.Text{VI: "Chờ trả", EN: "Ready"}, Done: true}
	case resolved != nil || c.Closed(values):
		return &Mark{Says: node.Text{VI: "Đã xong", EN: "Done"}, Done: true}
	case c.Waiting(values):
		if n := d.days(*c.Moment(c.KPI.Waits, values), now); n > 0 {
			return &Mark{Says: node.Text{VI: fmt.Sprintf("Chờ %d ngày", n), EN: "Waits " + days(n)}}
		}
		return &Mark{Says: node.Text{VI: "Chờ từ hôm nay", EN: "Waits since today"}}
	case until == nil:
		return nil
	}
	return d.MarkOf(*until)
}

// MarkOf returns the Mark for open work with a deadline, given in Unix milliseconds.
func (d *Desk) MarkOf(deadline int64) *Mark {
	now := d.Now().UnixMilli()
	late := time.Duration(now-deadline) * time.Millisecond
	switch n := d.days(now, deadline); {
	case n < 0:
		return &Mark{Says: node.Text{VI: fmt.Sprintf("Quá %d ngày", -n), EN: days(-n) + " late"}, Late: true}
	case late >= time.Hour:
		return &Mark{Says: node.Textf("Quá %d giờ", "%d h late", late/time.Hour), Late: true}
	case late > 0:
		return &Mark{Says: node.Textf("Quá %d phút", "%d min late", late/time.Minute), Late: true}
	case n == 0:
		at := time.UnixMilli(deadline).In(d.Pack().Zone()).Format("15:04")
		if at == "23:59" {
			return &Mark{Says: node.Text{VI: "Trong hôm nay", EN: "Today"}, Urgent: true}
		}
		return &Mark{Says: node.Text{VI: "Trước " + at, EN: "By " + at}, Urgent: true}
	case n == 1:
		return &Mark{Says: node.Text{VI: "Ngày mai", EN: "Tomorrow"}}
	default:
		return &Mark{Says: node.Text{VI: fmt.Sprintf("Còn %d ngày", n), EN: days(n) + " left"}}
	}
}

// days counts the midnights from one moment to another.
func (d *Desk) days(from, to int64) int {
	midnight := func(ms int64) time.Time {
		t, _ := time.Parse(time.DateOnly, d.day(ms)) // day has just formatted it
		return t
	}
	return int(midnight(to).Sub(midnight(from)).Hours()) / 24
}

func days(n int) string {
	if n == 1 {
		return "1 day"
	}
	return fmt.Sprintf("%d days", n)
}
