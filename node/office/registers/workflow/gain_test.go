package workflow_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// registersWithDeadlines returns the pack's registers that judge work by a first deadline.
func registersWithDeadlines(t *testing.T) (all []*schema.Collection) {
	for _, c := range testkit.Pack(t).Collections {
		if c.KPI != nil && c.FirstDueField() != "" {
			all = append(all, c)
		}
	}
	if len(all) == 0 {
		t.Fatal("no register has a first deadline")
	}
	return all
}

// workInGoodTime returns open work that was received at the start and is due by its register's term, or else in a week.
func workInGoodTime(t *testing.T, c *schema.Collection) *record {
	said := values{c.StatusField: c.Starts}
	for _, f := range c.Fields {
		switch {
		case !f.Required || said[f.Name] != nil:
		case f.List != "":
			said[f.Name] = testkit.Pack(t).CodeLists[f.List].Items[0].Code
		default:
			said[f.Name] = "Thử"
		}
	}
	r := newRecord(t, c.ID, said, clerk, chairman)
	testkit.Check(t, r.edit(clerk, r.receiptAt(0)))
	if r.view().Values[c.KPI.Due] == nil {
		testkit.Check(t, r.edit(clerk, values{c.KPI.Due: r.dated(c.KPI.Due, 7*day)}))
	}
	return r
}

// dated returns a time after the start as a field of dates or times holds it.
func (r *record) dated(field string, d time.Duration) any {
	f, _ := r.c.Field(field)
	if f.Type == schema.Datetime {
		return in(d)
	}
	value, problem := f.Parse(testkit.Start.Add(d).In(r.c.Zone()).Format(time.DateOnly))
	if problem != nil {
		r.t.Fatal(problem)
	}
	return value
}

func (r *record) receiptAt(d time.Duration) values {
	return values{r.c.KPI.Received: r.dated(r.c.KPI.Received, d)}
}

// firstDue returns the deadline by which the record is judged, or the zero time while there is none.
func (r *record) firstDue() time.Time {
	if first := facts.Stored(r.c, r.view().Values).FirstDue; first != nil {
		return time.UnixMilli(*first)
	}
	return time.Time{}
}

func (r *record) wantFirstDue(want time.Time) {
	r.t.Helper()
	if got := r.firstDue(); !got.Equal(want) {
		r.t.Errorf("the first deadline is %v, want %v", got, want)
	}
}

func TestMovingAReceiptGainsNoTimeInAnyRegister(t *testing.T) {
	for _, c := range registersWithDeadlines(t) {
		for name, saves := range map[string]func(*record) []values{
			"to today":     func(r *record) []values { return []values{r.receiptAt(day)} },
			"to next week": func(r *record) []values { return []values{r.receiptAt(7 * day)} },
			"after emptying it": func(r *record) []values {
				return []values{{c.KPI.Received: nil}, r.receiptAt(day)}
			},
			"twice": func(r *record) []values { return []values{r.receiptAt(day), r.receiptAt(7 * day)} },
		} {
			t.Run(c.ID+"/"+name, func(t *testing.T) {
				r := workInGoodTime(t, c)
				promised := r.firstDue()
				for _, said := range saves(r.after(day)) {
					testkit.Check(t, r.edit(clerk, said))
				}
				r.wantFirstDue(promised)
			})
		}
	}
}

func TestAReceiptThatMovesBehindAShortTermGainsNoTime(t *testing.T) {
	c, _ := testkit.Pack(t).Collection("petitions")
	r := workInGoodTime(t, c)
	promised, said := r.firstDue(), r.after(day).receiptAt(day)
	said[c.Work.Urgent] = true
	testkit.Check(t, r.edit(clerk, said))
	testkit.Check(t, r.after(day+time.Hour).edit(clerk, values{c.Work.Urgent: false}))
	if r.firstDue().After(promised) {
		t.Errorf("the first deadline has moved from %v to %v", promised, r.firstDue())
	}
}

func TestATermFollowsItsReceiptOnTheFirstDayOrForALeader(t *testing.T) {
	c, _ := testkit.Pack(t).Collection("petitions")
	for name, by := range map[string]struct {
		officer auth.Officer
		after   time.Duration
	}{"on the first day": {clerk, time.Hour}, "for a leader": {chairman, day}} {
		t.Run(name, func(t *testing.T) {
			r := workInGoodTime(t, c)
			promised := r.firstDue()
			testkit.Check(t, r.after(by.after).correct(by.officer, mistake, r.receiptAt(by.after)))
			due := r.view().Values[c.KPI.Due].(int64)
			if r.wantDeadlines(due, due); due <= promised.UnixMilli() {
				t.Error("the deadline hasn't followed the receipt")
			}
		})
	}
}

// waitedOnce returns work that waited for papers from its first day until a week after its start, and its two moves.
func waitedOnce(t *testing.T, c *schema.Collection) (r *record, pause, resume *schema.Move) {
	for _, m := range c.Moves {
		switch m.Clock {
		case schema.ClockPause:
			pause = m
		case schema.ClockResume:
			resume = m
		}
	}
	r = workInGoodTime(t, c)
	testkit.Check(t, r.after(time.Hour).correct(clerk, "", values{c.StatusField: pause.To}))
	r.after(7*day).take(clerk, resume.ID, nil)
	return r, pause, resume
}

func TestNoTimeOfWaitingCountsTwiceInAnyRegister(t *testing.T) {
	tried := 0
	for _, c := range registersWithDeadlines(t) {
		if c.KPI.Waits == "" {
			continue
		}
		tried++
		waits, complete, pausing := c.KPI.Waits, c.KPI.Complete, c.Pausing()[0]
		for name, saves := range map[string][]values{
			"the same wait again":    {{c.StatusField: pausing, waits: in(time.Hour), complete: nil}},
			"a wait within it":       {{c.StatusField: pausing, waits: in(2 * day)}},
			"after shortening it":    {{complete: in(day)}, {c.StatusField: pausing, waits: in(2 * day)}},
			"a new wait, dated back": {{c.StatusField: pausing}, {waits: in(2 * day), complete: nil}},
		} {
			t.Run(c.ID+"/"+name, func(t *testing.T) {
				r, _, _ := waitedOnce(t, c)
				last := len(saves) - 1
				for _, said := range saves[:last] {
					testkit.Check(t, r.after(8*day).correct(clerk, mistake, said))
				}
				if got := refusal(t, r.after(8*day).correct(clerk, mistake, saves[last])); got != waits {
					t.Errorf("a clerk is refused at %q, want %q", got, waits)
				}
				testkit.Check(t, r.correct(chairman, mistake, saves[last]))
			})
		}
		t.Run(c.ID+"/taking back its end", func(t *testing.T) {
			r, _, resume := waitedOnce(t, c)
			gained := r.firstDue()
			r.after(7*day + 10*time.Minute).undo(clerk) // She has pressed the wrong button.
			r.take(clerk, resume.ID, values{complete: in(7 * day)})
			testkit.Refused(t, "two days later", r.after(9*day).takeBack(clerk, r.last().ID, mistake), node.Forbidden)
			r.wantFirstDue(gained)
			r.undo(chairman)
			r.take(clerk, resume.ID, nil)
			r.wantFirstDue(gained.Add(4 * day)) // Two days and a weekend.
		})
		t.Run(c.ID+"/a second wait", func(t *testing.T) {
			r, pause, resume := waitedOnce(t, c)
			gained := r.firstDue()
			testkit.Check(t, r.after(9*day).correct(clerk, "", values{c.StatusField: pause.To, waits: in(8 * day)}))
			r.after(15*day).take(clerk, resume.ID, nil)
			r.wantFirstDue(gained.Add(10 * day)) // A week, the day on which she asked, and a weekend.
		})
		t.Run(c.ID+"/outside the work's own time", func(t *testing.T) {
			_, pause, resume := waitedOnce(t, c)
			r := workInGoodTime(t, c).after(day)
			if got := refusal(t, r.correct(clerk, "", values{c.StatusField: pause.To, waits: in(-7 * day)})); got != waits {
				t.Errorf("a wait before the receipt is refused at %q", got)
			}
			testkit.Check(t, r.correct(clerk, "", values{c.StatusField: pause.To}))
			if got := refusal(t, r.try(clerk, resume.ID, values{complete: in(14 * day)})); got != complete {
				t.Errorf("papers that will come are refused at %q", got)
			}
		})
	}
	if tried == 0 {
		t.Fatal("no register waits for papers")
	}
}

func TestAWaitThatTwoMachinesEndCountsUntilTheEarlierEnd(t *testing.T) {
	r := waiting(t)
	_, first, _ := apart(r, after(2*day, papersCame), after(7*day, papersCame))
	r.asks(false)
	due := first[r.c.KPI.Due].(int64)
	r.wantDeadlines(due, due)
}
