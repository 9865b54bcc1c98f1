package engine

import (
	"context"
	"flag"
	"slices"
	"strconv"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi"
	"github.com/vungxa/vungxa/kpi/kpitest"
	"github.com/vungxa/vungxa/sync/identity"
)

// datedRows returns the dates that the cases show.
func (p *peer) datedRows() (rows []kpitest.Row) {
	p.t.Helper()
	cases, _ := p.cfg.Pack.Collection("cases")
	err := p.Each("cases", func(v map[string]any) error {
		date := func(field string) *int64 {
			if ms, ok := v[field].(int64); ok {
				return &ms
			}
			return nil
		}
		k := cases.KPI
		row := kpitest.Row{Received: date(k.Received), Resolved: date(k.Resolved), Due: date(k.Due)}
		if row.Due != nil {
			if at := time.UnixMilli(*row.Due).In(p.now.Location()); at.Format(time.TimeOnly) == "00:00:00" {
				*row.Due = at.AddDate(0, 0, 1).UnixMilli() - 1 // A deadline without an hour ends with its day.
			}
		}
		rows = append(rows, row)
		return nil
	})
	if err != nil {
		p.t.Fatal(err)
	}
	return rows
}

// recount returns the figures of the current month, counted over what the records show.
func (p *peer) recount() []kpi.Figure {
	return kpitest.Recount(p.datedRows(), kpi.MonthOf(p.now.Year(), p.now.Month()), p.now).Values
}

func TestMonthlyFiguresOfMissingInconsistentAndBorderlineDates(t *testing.T) {
	type counts struct{ received, resolved, open, overdue, onTime, promised, undated int64 }
	at := func(month time.Month, day, hour int, ms int64) any {
		return time.Date(2026, month, day, hour, 0, 0, 0, testNow.Location()).UnixMilli() + ms
	}
	const oct, nov = time.October, time.November
	p := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	id := p.create(map[string]any{"subject": "Việc"})
	for _, c := range []struct {
		name                    string
		received, resolved, due any
		october, november       counts
	}{
		{"no date", nil, nil, nil, counts{open: 1, undated: 1}, counts{open: 1, undated: 1}},
		{"only due", nil, nil, at(nov, 1, 17, 0), counts{open: 1, undated: 1}, counts{open: 1, overdue: 1, undated: 1}},
		{"only resolved", nil, at(nov, 2, 8, 0), nil, counts{open: 1, undated: 1}, counts{resolved: 1, undated: 1}},
		{
			"late without a receipt", nil, at(nov, 2, 8, 0), at(nov, 1, 17, 0),
			counts{open: 1, undated: 1}, counts{resolved: 1, promised: 1, undated: 1},
		},
		{"only received", at(nov, 1, 8, 0), nil, nil, counts{}, counts{received: 1, open: 1}},
		{"resolved at once", at(nov, 10, 8, 0), at(nov, 10, 8, 0), nil, counts{}, counts{received: 1, resolved: 1}},
		{
			"resolved before its receipt", at(nov, 10, 8, 0), at(oct, 30, 8, 0), at(oct, 1, 17, 0),
			counts{resolved: 1, promised: 1}, counts{received: 1},
		},
		{
			"due before its receipt", at(nov, 10, 8, 0), nil, at(oct, 1, 17, 0),
			counts{}, counts{received: 1, open: 1, overdue: 1},
		},
		{"due this moment", at(nov, 10, 8, 0), nil, at(nov, 23, 9, 0), counts{}, counts{received: 1, open: 1}},
		{
			"due a moment ago", at(nov, 10, 8, 0), nil, at(nov, 23, 9, -1),
			counts{}, counts{received: 1, open: 1, overdue: 1},
		},
		{
			"resolved at the end of a due day without an hour", at(nov, 20, 8, 0), at(nov, 21, 0, -1), at(nov, 20, 0, 0),
			counts{}, counts{received: 1, resolved: 1, onTime: 1, promised: 1},
		},
		{
			"received and due in a month's last moment", at(nov, 1, 0, -1), nil, at(nov, 1, 0, -1),
			counts{received: 1, open: 1, overdue: 1}, counts{open: 1, overdue: 1},
		},
		{
			"resolved in a month's first moment", at(oct, 20, 8, 0), at(nov, 1, 0, 0), at(oct, 23, 17, 0),
			counts{received: 1, open: 1, overdue: 1}, counts{resolved: 1, promised: 1},
		},
		{"received tomorrow", at(nov, 24, 8, 0), nil, nil, counts{}, counts{}},
	} {
		p.edit(id, "", map[string]any{"received": c.received, "resolved": c.resolved, "due": c.due})
		for month, want := range map[time.Month]counts{oct: c.october, nov: c.november} {
			answer, err := p.KPIs(kpi.MonthOf(2026, month))
			if err != nil || !answer.Ready {
				t.Fatalf("not ready: %v", err)
			}
			v := answer.Sets[0].Figures.Values
			got := counts{
				v[kpi.Received].Num, v[kpi.Resolved].Num, v[kpi.Open].Num, v[kpi.Overdue].Num,
				v[kpi.OnTime].Num, v[kpi.OnTime].Den, v[kpi.Undated].Num,
			}
			if got != want {
				t.Errorf("%s, in %v: %+v; want %+v", c.name, month, got, want)
			}
		}
	}
}

// Two engines save, edit, exchange and let time pass, in any order. After every
// step the figures of both are what a plain recount gives, and so are they when
// a view is built again from the records.
func TestFiguresEqualARecount(t *testing.T) {
	fewer(t, 20)
	rapid.Check(t, func(rt *rapid.T) {
		others := map[crdt.Device]identity.Role{}
		peers := []*peer{testEngine(t, "box", identity.RoleBox, others), testEngine(t, "laptop", identity.RoleLaptop, others)}
		defer func() { // many stores are opened: none waits for the test's end
			for _, p := range peers {
				p.close()
			}
		}()
		var ids []crdt.RecordID
		hours := rapid.Int64Range(-40*24, 40*24)
		date := func(name string) any {
			if rapid.IntRange(0, 4).Draw(rt, name+" missing") == 0 {
				return nil
			}
			return testNow.UnixMilli() + hours.Draw(rt, name)*3_600_000
		}
		for range rapid.IntRange(1, 12).Draw(rt, "steps") {
			p := peers[rapid.IntRange(0, 1).Draw(rt, "peer")]
			values := map[string]any{"received": date("received"), "resolved": date("resolved"), "due": date("due")}
			switch rapid.IntRange(0, 4).Draw(rt, "step") {
			case 0, 1:
				values["subject"] = "Việc"
				ids = append(ids, p.create(values))
			case 2:
				if len(ids) > 0 {
					id := rapid.SampledFrom(ids).Draw(rt, "record")
					if _, err := p.Get(context.Background(), "cases", id); err == nil {
						p.edit(id, "", values)
					}
				}
			case 3:
				p.pull(peers[0])
				p.pull(peers[1])
			case 4:
				p.now = p.now.Add(time.Duration(rapid.Int64Range(0, 20*24).Draw(rt, "hours")) * time.Hour)
			}
			for i, p := range peers {
				answer, err := p.KPIs(0)
				if err != nil || !answer.Ready {
					rt.Fatalf("not ready: %v", err)
				}
				if got, want := answer.Sets[0].Figures.Values, p.recount(); !slices.Equal(got, want) {
					rt.Fatalf("peer %d has %v; a recount gives %v", i, got, want)
				}
			}
		}
	})
}

// fewer makes rapid try a property of real stores, each with its fsyncs, less
// often than its default of 100; -rapid.checks still rules.
func fewer(t *testing.T, n int) {
	t.Helper()
	checks := flag.Lookup("rapid.checks")
	if before := checks.Value.String(); before == checks.DefValue {
		if err := checks.Value.Set(strconv.Itoa(n)); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if err := checks.Value.Set(before); err != nil {
				t.Error(err)
			}
		})
	}
}
