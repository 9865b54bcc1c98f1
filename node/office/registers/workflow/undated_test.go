package workflow_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/kpi"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
)

// required returns a value for each field that a register requires, and no other.
func required(pack *schema.Pack, c *schema.Collection) values {
	said := values{}
	for _, f := range c.Fields {
		if !f.Required {
			continue
		}
		said[f.Name] = "x"
		if list := pack.CodeLists[f.List]; list != nil && len(list.Items) > 0 {
			said[f.Name] = list.Items[0].Code
		} else if f.Type == schema.Integer {
			said[f.Name] = int64(1)
		}
	}
	return said
}

func (r *record) listed(q engine.Query) int {
	q.Collection, q.Limit = r.c.ID, 10
	return testkit.Must(r.node.Search(r.t.Context(), q)).Total
}

// counted returns a figure of this month, and how many records are listed behind it.
func (r *record) counted(figure string) []int {
	counts := r.node.Figures()
	counts.Wait()
	q, rows := figures.Query{Range: testkit.Must(tally.ParseRange(r.world.Now().Format("2006-01")))}, 0
	testkit.Check(r.t, counts.Rows(r.t.Context(), q, r.c.ID+"."+figure, func(*views.Record) bool {
		rows++
		return true
	}))
	return []int{int(testkit.Must(counts.Values(r.t.Context(), q, r.c.ID+"."+figure))[0].N), rows}
}

func (r *record) monthly(measure kpi.Measure) int64 {
	r.node.Figures().Wait()
	for _, set := range testkit.Must(r.node.Figures().Answer(0)).Sets {
		if set.Collection == r.c.ID {
			return set.Figures.Values[measure].Num
		}
	}
	return -1
}

func TestRecordsWithoutADateOfReceiptAreOpenInEveryRegister(t *testing.T) {
	for _, office := range []string{"00001", "00001/front", "00001/party"} {
		pack := testkit.Must(packs.Of(office))
		for _, c := range pack.Collections {
			if c.KPI == nil || c.KPI.Due == "" {
				continue
			}
			t.Run(pack.ID+"/"+c.ID, func(t *testing.T) {
				r := &record{t: t, world: testkit.NewWorld(t), c: c}
				r.node = r.world.Box("00001")
				r.node.RestartWith(pack)
				late, closed := required(pack, c), required(pack, c)
				late[c.KPI.Due], closed[c.StatusField] = in(-3*day), c.KPI.Closed[0]
				r.id = r.node.Create(c.ID, late)
				r.node.Create(c.ID, required(pack, c))
				r.node.Create(c.ID, closed)
				r.world.Advance(time.Minute)

				testkit.Equal(t, "open in the list", r.listed(engine.Query{Open: true}), 2)
				testkit.Equal(t, "overdue in the list", r.listed(engine.Query{Overdue: true}), 1)
				testkit.Equal(t, "monthly figures", []int64{r.monthly(kpi.Open), r.monthly(kpi.Overdue)}, "[2 1]")
				r.has(values{c.KPI.Received: nil})
				if _, defined := pack.Figure(c.ID + ".open"); defined {
					testkit.Equal(t, "the figure of open work and its rows", r.counted("open"), "[2 2]")
					testkit.Equal(t, "the figure of overdue work and its rows", r.counted("overdue"), "[1 1]")
				}
				if pack.ID != testkit.Pack(t).ID {
					return
				}
				reminders, _, err := r.office(chairman).Reminders(t.Context(), true)
				testkit.Check(t, err)
				if len(reminders) == 0 || reminders[0].View.ID != r.id || reminders[0].Reason != workflow.Overdue {
					t.Errorf("the reminders don't begin with the overdue record: %v", reminders)
				}
			})
		}
	}
}

func TestWhatWasNeverWorkInHandIsNotOpenWithoutADate(t *testing.T) {
	for what, c := range map[string]struct {
		register string
		said     values
	}{
		"a prepared dossier": {"dossiers", values{"TrangThaiHoSo": "1", "SoanCho": "x"}},
		"a refused dossier":  {"dossiers", values{"TrangThaiHoSo": "3", "NgayKetThucXuLy": in(0)}},
		"a certified copy":   {"copies", values{}},
	} {
		register, _ := testkit.Pack(t).Collection(c.register)
		testkit.Equal(t, what+" counts as open", register.EverOpen(c.said), false)
	}
}

func TestLateWorkThatIsWithNobodyReachesTheLeadersAtOnce(t *testing.T) {
	for what, c := range map[string]struct {
		said values
		want string
	}{
		"a task with nobody":           {values{}, "[overdue]"},
		"a task that somebody holds":   {values{"NguoiLam": specialist.Name}, "[]"},
		"a task that somebody entered": {values{"NguoiGiao": clerk.Name}, "[]"},
	} {
		c.said["NoiDung"], c.said["Han"] = "Sửa cầu treo", in(-time.Hour)
		r := newRecord(t, "tasks", c.said, clerk, specialist, chairman)
		reminders, _, err := r.office(chairman).Reminders(t.Context(), false)
		testkit.Check(t, err)
		var reasons []workflow.Reason
		for _, reminder := range reminders {
			reasons = append(reasons, reminder.Reason)
		}
		testkit.Equal(t, what, reasons, c.want)
	}
}
