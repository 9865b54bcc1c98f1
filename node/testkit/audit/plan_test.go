//go:build integration

package audit

import (
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/records/schema"
)

// This file decides what is done, and when.

var certifications = []string{"copies", "signatures", "transactions"}

// someTime returns a moment in the office's hours, on one of some days after a given one.
func (o *office) someTime(after time.Time, days int) time.Time {
	return dayOf(after).AddDate(0, 0, 1+o.rand.IntN(days)).Add(time.Duration(8*60+o.rand.IntN(9*60)) * time.Minute)
}

// someDeadline returns a deadline with or without an hour. Many are on a month's last day.
func (o *office) someDeadline(after time.Time) time.Time {
	soon := o.someTime(after, 8)
	lastDay := dayOf(monthOf(soon).last)
	return oneOf(o, soon, soon, soon, dayOf(soon), lastDay, lastDay.Add(11*time.Hour))
}

// nextTime returns when a record is worked on again. That is often just at or after its deadline.
func (o *office) nextTime(r *record) time.Time {
	edge := r.latest().firstDue.Add(oneOf(o, 0, time.Millisecond, time.Hour))
	if edge.After(o.now()) && o.rand.IntN(3) == 0 {
		return edge
	}
	return o.someTime(o.now(), oneOf(o, 3, 8, 25))
}

// planMonth plans some certifications, and a record for each move of the pack. After March it takes half of them.
func (o *office) planMonth(m month) {
	for _, c := range o.pack.Collections {
		for _, goal := range c.Moves {
			if m == march || c.KPI != nil && o.rand.IntN(2) == 0 {
				o.plan(o.someTime(m.first, 28), func() { o.begin(c, goal) })
			}
		}
	}
	for _, register := range certifications {
		o.plan(m.first.Add(8*time.Hour), func() { o.certify(register) })
		for _, days := range []int{2, 40} {
			o.plan(o.someTime(m.first, 28), func() {
				r := o.certify(register)
				o.plan(o.someTime(o.now(), days), func() { o.refund(r) })
			})
		}
	}
}

// begin makes a record that can reach a move, and leads it there.
func (o *office) begin(c *schema.Collection, goal *schema.Move) {
	var r *record
	switch {
	case goal.Clock == schema.ClockStart:
		r = o.prepare()
	case c.ID == "documents" && len(goal.If) > 0:
		r = o.dispatch()
	case goal.Assigns || c.KPI == nil:
		r = o.receive(c.ID, "", time.Time{})
	case goal.Clock != schema.ClockExtend && goal.Decides == "" && o.rand.IntN(4) == 0:
		r = o.receive(c.ID, o.clerk, time.Time{})
	default:
		r = o.receive(c.ID, o.clerk, o.someDeadline(o.now()))
	}
	if c.Fee != nil && r.clerks && o.rand.IntN(2) == 0 {
		o.plan(o.someTime(o.now(), 5), func() {
			if o.pay(r); o.rand.IntN(2) == 0 {
				o.plan(o.someTime(o.now(), 30), func() { o.refund(r) })
			}
		})
	}
	o.follow(r, wayTo(c, r.latest().status, goal))
}

// wayTo returns the fewest moves that lead from a status to a move, and that move.
func wayTo(c *schema.Collection, start string, goal *schema.Move) []string {
	for _, request := range c.Moves {
		if goal.Decides != "" && request.Requests == goal.Decides {
			return append(wayTo(c, start, request), goal.ID)
		}
	}
	ways := map[string][]string{start: nil}
	for queue := []string{start}; len(queue) > 0; queue = queue[1:] {
		way := slices.Clip(ways[queue[0]])
		if slices.Contains(goal.From, queue[0]) {
			return append(way, goal.ID)
		}
		for _, m := range c.Moves {
			if _, reached := ways[m.To]; !reached && m.Decides == "" && slices.Contains(m.From, queue[0]) {
				ways[m.To], queue = append(way, m.ID), append(queue, m.To)
			}
		}
	}
	return nil
}

// follow takes some moves within days of each other, and then lets the record wander.
func (o *office) follow(r *record, moves []string) {
	if len(moves) == 0 {
		o.plan(o.nextTime(r), func() { o.wander(r) })
		return
	}
	o.plan(o.someTime(o.now(), 5), func() {
		o.move(r, moves[0])
		o.follow(r, moves[1:])
	})
}

// wander takes any move that is offered, or takes the last one back.
func (o *office) wander(r *record) {
	lastMS := int(r.latest().since.UnixMilli()) // A move that changed nothing isn't kept as a step.
	switch offered := slices.Sorted(maps.Keys(o.offers(r))); {
	case r.c.KPI == nil:
		return
	case r.canTakeBack && o.rand.IntN(8) == 0 && o.open(r).number("take_back.step.at_ms") == lastMS:
		o.takeBack(r)
	case len(offered) == 0 || o.rand.IntN(10) == 0:
		return
	default:
		o.move(r, oneOf(o, offered...))
	}
	o.follow(r, nil)
}

// planCases plans what every office has to meet, whatever its seed. Days count from 1 March, so 32 is 1 April.
func (o *office) planCases() {
	day := func(n int) time.Time { return march.first.AddDate(0, 0, n-1).Add(9 * time.Hour) }
	type steps map[time.Time]func(*record)
	play := func(register string, due time.Time, planned steps) {
		o.plan(day(1), func() {
			r := o.receive(register, o.clerk, due)
			for at, step := range planned {
				o.plan(at, func() { step(r) })
			}
		})
	}
	move := func(id string) func(*record) { return func(r *record) { o.move(r, id) } }
	correct := func(r *record) { o.reopenBy(r, "DiaChi", "Bản Mới", inProgress) }
	correctTask := func(r *record) { o.reopenBy(r, "KetQua", "Bản sửa", "approval") }
	ratePoor := func(r *record) { o.reopenBy(r, "HaiLong", "poor", "processing") }
	ask, came, finish, sign := move("papers-missing"), move("papers-came"), move("finish"), move("sign")

	for _, by := range []time.Duration{0, time.Millisecond, 6 * time.Hour} {
		play("dossiers", day(10), steps{day(10).Add(by): finish})
		play("dossiers", dayOf(day(31)), steps{march.last.Add(by): finish})
	}
	play("dossiers", day(31), nil)
	for _, n := range []int{16, 36} { // reopened in the same month, and in the next
		play("dossiers", day(10), steps{day(2): move("submit"), day(3): sign, day(n): correct, day(n + 1): sign})
		play("petitions", day(10), steps{day(3): move("resolve"), day(n): ratePoor, day(n + 1): move("resolve")})
		play("tasks", day(10), steps{day(3): move("approve"), day(n): correctTask, day(n + 1): move("approve")})
	}
	play("dossiers", day(10), steps{day(2): move("submit"), day(12): sign, day(36): correct})
	play("petitions", day(10), steps{
		day(12): move("resolve"), day(33): move("reopen"), day(58): move("resolve"), day(65): ratePoor,
	})
	play("petitions", day(10), steps{day(3): move("resolve"), day(33): move("reopen"), day(50): o.takeBack})
	play("dossiers", day(10), steps{day(9): finish, day(36): o.takeBack})
	play("dossiers", day(45), steps{day(40): finish, day(66): o.takeBack}) // after April's score was confirmed

	play("dossiers", day(10), steps{day(36): ask})
	play("dossiers", day(10), steps{day(12): ask, day(36): came, day(37): finish})
	play("dossiers", day(10), steps{day(3): ask, day(36): came, day(37): finish})
	play("dossiers", day(10), steps{day(3): ask, day(36): move("stop")})
	play("dossiers", day(10), steps{day(3): ask, day(8): came, day(36): ask, day(66): came})
	play("dossiers", day(10), steps{day(2): move("extend"), day(3): ask, day(36): came, day(37): finish})
	play("dossiers", day(10), steps{day(36): move("extend"), day(37): finish})
	play("dossiers", day(10), steps{day(2): o.pay, day(12): move("withdraw"), day(36): o.refund})
	o.plan(day(38), func() { o.enterFromPaper(day(15), day(18), day(19)) })
}

// planHolders plans work that changes hands or its procedure after it has been overdue in March.
func (o *office) planHolders() {
	day := func(n int) time.Time { return march.first.AddDate(0, 0, n-1).Add(10 * time.Hour) }
	type steps map[int]func(*record)
	play := func(register, holder string, due time.Time, planned steps) {
		o.plan(day(1), func() {
			r := o.receive(register, holder, due)
			r.clerks, r.wanders = false, true
			for n, step := range planned {
				o.plan(day(n), func() { step(r) })
			}
		})
	}
	move := func(id string) func(*record) { return func(r *record) { o.move(r, id) } }
	handTo := func(to string) func(*record) { return func(r *record) { o.handOver(r, to) } }
	for _, register := range workRegisters {
		play(register, o.clerk, day(10), steps{40: handTo(o.colleague)})
		play(register, o.colleague, day(10), steps{20: handTo(o.clerk), 40: handTo(o.colleague), 70: handTo(o.clerk)})
		play(register, "", day(10), steps{40: handTo(o.clerk)})
		play(register, o.clerk, dayOf(day(31)), nil)
	}
	play("dossiers", o.colleague, day(10), steps{40: move("assign"), 70: move("finish")})
	play("dossiers", "", day(10), steps{40: move("finish")})
	play("dossiers", "", day(10), steps{40: move("process"), 70: move("finish")})
	play("dossiers", "", day(10), steps{40: move("process"), 70: o.takeBack})
	for _, by := range []string{o.clerk, o.leader} {
		for _, reason := range []any{nil, "Ghi nhầm thủ tục"} {
			play("dossiers", o.clerk, day(2), steps{40: func(r *record) { o.changeProcedure(r, by, reason) }})
		}
	}
}
