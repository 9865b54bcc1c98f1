package lateness

import (
	"math"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/node"
)

// looks is the number of times that a record is sampled during its term.
const looks = 8

// looks yields the sampling times at which a record was still open.
func (j job) looks(yield func(t int) bool) {
	for i := range looks {
		t := j.received + (j.due-j.received)*(2*i+1)/(2*looks)
		if t >= j.resolved || !yield(t) {
			return
		}
	}
}

// cause is a feature of the regression: something that may make a record late.
type cause struct {
	by             int
	register, what string
}

// The kinds of feature from which lateness is predicted.
const (
	byRegister = iota
	byTime     // the share of the term that has gone
	byKind
	byDepartment
	byWeekday
	byPapers
	byBacklog
	byLately
)

// weighed is a feature with its value.
type weighed struct {
	cause
	amount float64
}

// causes returns a record's features at time t, from what was known then. Numbers are around 0 where they are usual.
func (p *Past) causes(j job, t int, f *fit) []weighed {
	gone := float64(t-j.received) / float64(j.due-j.received)
	late, all := p.lately(j.register, t)
	usual := f.seen[cause{byRegister, j.register, ""}].share()
	causes := []weighed{
		{cause{byRegister, j.register, ""}, 3},
		{cause{byTime, "", ""}, 6 * (gone - 0.3)},
		{cause{byTime, "", "end"}, 12 * max(0, gone-0.6)},
		{cause{byTime, j.register, ""}, 3 * (gone - 0.3)},
		{cause{byWeekday, j.register, strconv.Itoa(int(j.weekday))}, 0.5},
		{cause{byBacklog, j.register, ""}, max(-1, min(1, math.Log(float64(p.backlog(j.register, t)+5)/(f.backlog[j.register]+5))))},
		{cause{byLately, j.register, ""}, 3 * (float64(late) - usual*float64(all)) / float64(all+10)},
	}
	if j.kind != "" {
		causes = append(causes, weighed{cause{byKind, j.register, j.kind}, 1})
	}
	if j.department != "" {
		causes = append(causes, weighed{cause{byDepartment, j.register, j.department}, 1})
	}
	if j.papers <= t {
		causes = append(causes, weighed{cause{byPapers, j.register, ""}, 1})
	}
	return causes
}

// why names the feature that raises the probability most, or lowers it most if raises is false, among those that the
// office's own counts support.
func (m *Model) why(j job, t int, causes []weighed, raises bool) node.Text {
	var pushes [byLately + 1]float64
	var of [len(pushes)]tally
	sign, usual := map[bool]float64{true: 1, false: -1}[raises], m.fit.seen[cause{byRegister, j.register, ""}]
	for _, c := range causes {
		of[c.by] = m.fit.seen[c.cause]
		told := c.amount
		if c.by >= byKind && c.by <= byPapers {
			told = of[c.by].share() - usual.share()
		}
		if c.by == byTime || c.by != byRegister && sign*told > 0 {
			pushes[c.by] += sign * c.amount * m.fit.weights[c.cause]
		}
	}
	by := slices.Index(pushes[:], slices.Max(pushes[:]))
	numbers := []any{of[by].late, of[by].all}
	switch by {
	case byTime:
		numbers = []any{max(0, 100*(t-j.received)/(j.due-j.received))}
	case byBacklog:
		numbers = []any{m.past.backlog(j.register, t), int(m.fit.backlog[j.register] + 0.5)}
	case byLately:
		numbers[0], numbers[1] = m.past.lately(j.register, t)
	}
	return node.Textf(reasons[by].VI, reasons[by].EN, numbers...)
}

var reasons = [...]node.Text{
	byRegister:   {VI: "trong sổ này, %d trên %d việc đã trễ", EN: "%d of %d in this register were late"},
	byTime:       {VI: "đã qua %d%% thời hạn", EN: "%d%% of its term has gone"},
	byKind:       {VI: "việc cùng loại đã trễ %d trên %d lần", EN: "%d of %d of its kind were late"},
	byDepartment: {VI: "việc của bộ phận này đã trễ %d trên %d lần", EN: "%d of %d in this department were late"},
	byWeekday:    {VI: "việc nhận cùng thứ trong tuần đã trễ %d trên %d lần", EN: "%d of %d received on this day of the week were late"},
	byPapers:     {VI: "hồ sơ phải bổ sung đã trễ %d trên %d lần", EN: "%d of %d that needed more papers were late"},
	byBacklog:    {VI: "sổ đang có %d việc chưa xong, thường là %d", EN: "%d are open in this register, usually %d"},
	byLately:     {VI: "tuần qua %d trên %d việc đã trễ", EN: "%d of %d were late in the last week"},
}
