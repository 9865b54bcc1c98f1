package bench

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/sync/identity"
)

// KPI times how long one change takes to update all shipped figures, with 10^3, 10^5 and 10^6 dossiers.
func KPI(now func() time.Time, report Report) error {
	pack, err := packs.Commune()
	if err != nil {
		return err
	}
	dossiers := twoYears(pack, now(), 100_000)
	row := func(values map[string]any) *tally.Row {
		return pack.Counted["dossiers"].Row(string(benchScope), schema.Standing{Values: values})
	}
	for _, n := range []int{1_000, 100_000, 1_000_000} {
		empty := heapMiB()
		table := tally.New(tally.Clock{NowMS: now().UnixMilli(), OffsetMinutes: pack.OffsetMinutes}, true)
		for i := range n {
			table.Apply(nil, row(dossiers[i%len(dossiers)]))
		}
		report(Figure{Name: fmt.Sprintf("kpi_memory_of_%d", n), Value: heapMiB() - empty, Unit: "MiB"})
		// Reassigning is the worst case: every count moves from one sum to another.
		for _, change := range []struct {
			name, field string
			value       any
		}{{"change", "NgayKetThucXuLy", table.Clock().NowMS}, {"reassign", "GiaoCho", "0"}} {
			var took []time.Duration
			for i := range 10_000 {
				before := dossiers[i*7919%min(n, len(dossiers))]
				after := maps.Clone(before)
				after[change.field] = change.value
				began := now()
				table.Apply(row(before), row(after))
				took = append(took, now().Sub(began))
				table.Apply(row(after), row(before))
			}
			spread(report, fmt.Sprintf("kpi_%s_of_%d", change.name, n), took, time.Microsecond, "µs", budget(50))
		}
	}
	return nil
}

func heapMiB() float64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return float64(m.HeapAlloc) / (1 << 20)
}

// twoYears returns sample dossiers of 20 hamlets, 5 departments and 12 officers.
func twoYears(pack *schema.Pack, now time.Time, n int) (all []map[string]any) {
	for seed := 0; len(all) < n; seed++ {
		for r := range sample.Generate(uint64(seed), now.AddDate(0, -6*(seed%4), 0), pack) {
			if i := len(all); r.Collection == "dossiers" {
				r.Values["Thon"], r.Values["BoPhan"], r.Values["GiaoCho"] = fmt.Sprint(i%20), fmt.Sprint(i%5), fmt.Sprint(i%12)
				all = append(all, r.Values)
			}
		}
	}
	return all[:n]
}

// Overview times the first view of the overview after a start, in a real store of so many
// dossiers, and then the adding up of 168 communes.
func Overview(ctx context.Context, dir string, records int, now func() time.Time, report Report) (err error) {
	if dir, err = os.MkdirTemp(dir, "vungxa-bench-"); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	pack, err := packs.Commune()
	if err != nil {
		return err
	}
	key, err := identity.NewKey(rand.Reader)
	if err != nil {
		return err
	}
	with := func(name string, scopes []crdt.Scope, do func(*engine.Bare) error) error {
		o, err := engine.OpenBare(filepath.Join(dir, name), key, engine.Config{Pack: pack, Role: identity.RoleBox, Scopes: scopes, Now: now, Rand: rand.Reader})
		if err != nil {
			return err
		}
		return errors.Join(do(o), o.Close())
	}
	b, one := overviewBench{ctx, pack, now, report, records}, []crdt.Scope{benchScope}
	if err := with("office", one, b.fill); err != nil {
		return err
	}
	return errors.Join(with("office", one, b.office), with("province", append(one, "c/00000"), b.province))
}

type overviewBench struct {
	ctx     context.Context
	pack    *schema.Pack
	now     func() time.Time
	report  Report
	records int
}

func (b overviewBench) time(name string, do func() error) error {
	began := b.now()
	err := do()
	b.report(Figure{Name: name, Value: b.now().Sub(began).Seconds() * 1000, Unit: "ms"})
	return err
}

func (b overviewBench) fill(o *engine.Bare) error {
	for some := range slices.Chunk(twoYears(b.pack, b.now(), b.records), 25) {
		save := engine.Save{Officer: "bench", Class: crdt.ClassRecords}
		for _, values := range some {
			save.Changes = append(save.Changes, engine.Change{Collection: "dossiers", Values: values})
		}
		if _, err := o.Save(b.ctx, save); err != nil {
			return err
		}
	}
	return nil
}

// view does what the node does for the overview page.
func (b overviewBench) view(o *engine.Bare, machines []overview.Machine) error {
	o.Figures().Wait()
	desk, err := overview.Open(o, b.pack, machines)
	if err != nil {
		return err
	}
	month, set := desk.Clock.Today().Month(), b.pack.FigureSets[0]
	if _, err = desk.Board(b.ctx, figures.Query{Range: month}, set.ID); err == nil {
		_, err = desk.Offices(b.ctx, month, set.Figures)
	}
	return err
}

func (b overviewBench) office(o *engine.Bare) error {
	today := tally.DayOf(b.now())
	year := figures.Query{Range: tally.Range{From: today - 364, To: today}, By: "hamlet"}
	return errors.Join(
		b.time("overview_first_view", func() error { return b.view(o, nil) }),
		b.time("overview_year_by_hamlet", func() error {
			_, err := o.Figures().Split(b.ctx, year, "dossiers.on_time")
			return err
		}),
		b.time("overview_50_rows_behind", func() error {
			n := 0
			return o.Figures().Rows(b.ctx, year, "dossiers.overdue", func(*views.Record) bool { n++; return n < 50 })
		}),
		b.rowsBehindAll(o, year),
	)
}

// rowsBehindAll times the first 50 records behind each count of dossiers, and reports the median and the slowest.
func (b overviewBench) rowsBehindAll(o *engine.Bare, q figures.Query) error {
	var took []time.Duration
	for _, figure := range b.pack.Figures {
		if figure.Counted == nil || figure.Counted.ID != "dossiers" {
			continue
		}
		n, began := 0, b.now()
		if err := o.Figures().Rows(b.ctx, q, figure.ID, func(*views.Record) bool { n++; return n < 50 }); err != nil {
			return err
		}
		took = append(took, b.now().Sub(began))
	}
	spread(b.report, "overview_rows_behind_any_figure", took, time.Millisecond, "ms", budget(50))
	return nil
}

// province times the overview of a province with up to 8,000 dossiers per commune. They aren't stored, because adding
// up reads no records.
func (b overviewBench) province(o *engine.Bare) error {
	c, _ := b.pack.Collection("dossiers")
	dossiers := twoYears(b.pack, b.now(), min(b.records, 8000))
	empty := heapMiB()
	var machines []overview.Machine
	for i := range 168 {
		code := fmt.Sprintf("%05d", i)
		machines = append(machines, overview.Machine{Commune: code, Connected: true})
		var changes []views.Change
		for _, values := range dossiers {
			changes = append(changes, views.Change{Before: &views.Record{}, After: &views.Record{Collection: c, Scope: crdt.Scope("c/" + code), Existence: crdt.Present, Values: values}})
		}
		o.Figures().Publish(changes, 0)
	}
	b.report(Figure{Name: "overview_168_communes_memory", Value: heapMiB() - empty, Unit: "MiB"})
	runtime.KeepAlive(dossiers)
	return b.time("overview_168_communes", func() error { return b.view(o, machines) })
}
