package reception

import (
	"fmt"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Standing describes in a sentence whether a record is on time or late.
type Standing struct {
	Says node.Text
	Late bool
}

// Standing returns whether a record is on time or late now, or nil if it has no due date.
func (d *Desk) Standing(c *schema.Collection, values map[string]any) *Standing {
	now := d.Now().UnixMilli()
	state := facts.Now(c, values, now)
	standing := d.standing(c, values, state, now)
	if standing != nil && state.Reopened != nil {
		day := time.UnixMilli(*state.Reopened).In(c.Zone()).Format("02/01/2006")
		standing.Says = node.Textf("%s (mở lại ngày %s)", "%s (reopened on %s)", standing.Says, day)
	}
	for _, fact := range []facts.Fact{facts.Status, facts.Ending} {
		if standing != nil && facts.Lacks(c, values, fact) {
			standing.Says = node.Textf("%s · %s", "%s · %s", standing.Says, fact.Label())
		}
	}
	return standing
}

func (d *Desk) standing(c *schema.Collection, values map[string]any, state facts.State, now int64) *Standing {
	var missed node.Text
	if state.Late {
		missed = node.Text{VI: ", đã trễ hạn ban đầu", EN: ", past its first deadline"}
	}
	switch {
	case state.Dropped:
		word, _ := c.Dropped(values)
		return &Standing{Says: word}
	case state.OnTime():
		return &Standing{Says: node.Text{VI: "Đã xong đúng hạn", EN: "Done on time"}}
	case state.Phase == facts.Ended && state.Late:
		n := d.days(*state.FirstDue, *state.Ended)
		if n == 0 {
			return &Standing{node.Text{VI: "Đã xong, trễ dưới 1 ngày", EN: "Done less than a day late"}, true}
		}
		return &Standing{node.Text{VI: fmt.Sprintf("Đã xong, trễ %d ngày", n), EN: "Done " + days(n) + " late"}, true}
	case state.Phase == facts.Ended:
		return &Standing{Says: node.Text{VI: "Đã xong", EN: "Done"}}
	case state.Phase == facts.Waiting:
		return &Standing{Says: node.Textf("Đang chờ giấy tờ%s", "Waiting for papers%s", missed)}
	case state.Due == nil || !state.Open():
		return nil
	}
	n := d.days(now, *state.Due)
	switch {
	case state.Overdue && n == 0:
		return &Standing{node.Text{VI: "Quá hạn từ hôm nay", EN: "Overdue since today"}, true}
	case state.Overdue:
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
	now := d.Now().UnixMilli()
	state := facts.Now(c, values, now)
	switch {
	case state.Dropped:
		word, _ := c.Dropped(values)
		return &Mark{Says: word, Done: true}
	case state.Ended != nil && IsReady(c, fields.Text(c.StatusField).Get(values)):
		if n := d.days(*state.Ended, now); n > 0 {
			return &Mark{Says: node.Text{VI: fmt.Sprintf("Chờ trả %d ngày", n), EN: "Ready for " + days(n)}, Done: true}
		}
		return &Mark{Says: node.Text{VI: "Chờ trả", EN: "Ready"}, Done: true}
	case state.Phase == facts.Ended:
		return &Mark{Says: node.Text{VI: "Đã xong", EN: "Done"}, Done: true}
	case state.Phase == facts.Waiting && state.WaitingSince == nil:
		return &Mark{Says: node.Text{VI: "Chờ giấy tờ", EN: "Waits for papers"}}
	case state.Phase == facts.Waiting:
		if n := d.days(*state.WaitingSince, now); n > 0 {
			return &Mark{Says: node.Text{VI: fmt.Sprintf("Chờ %d ngày", n), EN: "Waits " + days(n)}}
		}
		return &Mark{Says: node.Text{VI: "Chờ từ hôm nay", EN: "Waits since today"}}
	case state.Due == nil || !state.Open():
		return nil
	}
	return d.MarkOf(*state.Due)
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
