package demo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/requests"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// population makes the neighbours work, each in a real engine and store, and hands their logs to the province.
type population struct {
	*story
	offices []*neighbour
	pack    *schema.Pack
	random  io.Reader
	room    string // the directory of the offices' stores
	replays bool   // each record is saved at its own times, which is too slow for a large province
}

const (
	instructedDaysAgo = 4 // when the province sent its rule, its question and its directive
	directedCommunes  = 5 // how many of the slowest get the directive
)

// populate gives the province its neighbours' past: they join and work, the province instructs them, and those that
// have been in touch since then reply. The roadmap then places each commune by what it has done.
func (s *story) populate(
	ctx context.Context, all []*neighbour, home datadir.Commune, o Order, pack *schema.Pack, random io.Reader,
) (err error) {
	p := &population{story: s, offices: all, pack: pack, random: random, replays: o.Tour}
	if p.room, err = os.MkdirTemp("", "vungxa-demo-"); err != nil {
		return fmt.Errorf("make room for the neighbours' saves: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(p.room)) }()
	for i, n := range all {
		if n.plan(i, s.draw); p.replays {
			n.workload.Dossiers, n.workload.Petitions = min(n.workload.Dossiers/2, 1), n.workload.Petitions/2
			if i < TourCommunes/3-1 { // These are always in touch, and need 20 cases for a rank even around Tết.
				n.workload.Dossiers = 2.5
			}
		}
		if err := s.join(n); err != nil {
			return fmt.Errorf("let %s join: %w", n.office.Commune.Name, err)
		}
	}
	if err := p.work(ctx, o.Seed); err != nil {
		return fmt.Errorf("make the neighbours' saves: %w", err)
	}
	if err := p.instruct(ctx, home); err != nil {
		return fmt.Errorf("instruct the neighbours: %w", err)
	}
	if o.Tour {
		if err := p.sendRelease(ctx); err != nil {
			return fmt.Errorf("send the neighbours a release: %w", err)
		}
	}
	if home.Code != "" && !o.Tour { // The tour follows one directive.
		if err := p.directInVain(ctx); err != nil {
			return fmt.Errorf("direct the neighbours that are behind: %w", err)
		}
	}
	for _, n := range all {
		if err := s.playDays(n); err != nil {
			return fmt.Errorf("tell what %s did: %w", n.office.Commune.Name, err)
		}
	}
	*s.clock = s.now
	if err := s.enter(all); err != nil {
		return err
	}
	*s.clock = s.now
	if o.Tour {
		if _, err := s.past.Watch().ImportSites([]byte("Mã xã,Khu vực\n" + home.Code + ",3")); err != nil {
			return fmt.Errorf("enter the office's own region: %w", err)
		}
	}
	return p.place(ctx)
}

// plan decides how busy and how punctual an office is, and so which phase its work will prove. The first phase has
// hardly any dossiers, the second no petitions, and only the last has a directive of its own.
func (n *neighbour) plan(i int, draw *rand.Rand) {
	phases := []int{3, 4, 2, 3, 3, 1, 3, 2, 4, 3, 2, 3}
	n.phase, n.sent = phases[i%len(phases)], map[crdt.LogID]uint64{}
	slowness := draw.Float64() * draw.Float64() // most offices are punctual, and a few are far behind
	n.workload = sample.Workload{
		Since: midnight(n.joined), Dossiers: 1.5 + 2.5*draw.Float64(), Late: 0.01 + 0.3*slowness*slowness,
	}
	switch {
	case n.work != nil:
		n.workload = *n.work
		n.workload.Since = midnight(n.joined)
	case n.phase == 1:
		n.workload.Dossiers, n.workload.Late = 0.35, 0.02
	case n.phase >= 3:
		n.workload.Petitions = 0.25 + 0.25*draw.Float64()
	}
}

// work has each office save its records and its monthly report.
func (p *population) work(ctx context.Context, seed uint64) error {
	report, err := monthly(p.now, 0)
	if err != nil {
		return err
	}
	return p.visit(ctx, func(ctx context.Context, i int, o *openOffice) error {
		records := o.workload.Records(seed<<16+uint64(i), o.lastContact(), p.pack)
		records = append(records, report.answerOf(o.neighbour, records, rand.New(rand.NewPCG(seed, uint64(i))))...)
		save := o.saveAll
		if p.replays {
			save = o.replay
		}
		err := save(ctx, records)
		if err == nil && o.behind {
			err = o.fallBehind(ctx)
		}
		if err != nil || o.phase < 4 {
			return err
		}
		o.setClock(o.lastContact())
		return issueOwnDirective(ctx, o, p.pack, o.now())
	})
}

// instruct sends the province's instructions, and collects the replies of the offices that have been in touch since.
func (p *population) instruct(ctx context.Context, home datadir.Commune) error {
	if home.Code == "" { // No visitor looks at this province.
		return nil
	}
	orders := instructions{asked: []string{home.Code}, directed: []string{home.Code}}
	slowest := slices.SortedStableFunc(slices.Values(p.offices), func(a, b *neighbour) int {
		return cmp.Compare(b.workload.Late, a.workload.Late)
	})
	sent := midnight(p.now).AddDate(0, 0, -instructedDaysAgo).Add(9 * time.Hour)
	for i, n := range slowest {
		if n.joined.After(sent) {
			continue
		}
		if orders.asked = append(orders.asked, n.office.Commune.Code); i < directedCommunes {
			orders.directed = append(orders.directed, n.office.Commune.Code)
		}
	}
	*p.clock = sent
	if err := orders.send(ctx, p.past, p.pack, sent, p.random); err != nil {
		return err
	}
	return p.visit(ctx, func(ctx context.Context, i int, o *openOffice) error {
		if o.lastContact().Before(sent) {
			return nil
		}
		segments, err := unsent(p.past.Engine(), o.scope(), map[crdt.LogID]uint64{}, p.past.Device())
		if err == nil {
			err = o.Ingest(ctx, segments)
		}
		if err == nil {
			err = (&rules.Book{Pack: p.pack, Engine: o}).Confirm(ctx)
		}
		if err != nil {
			return err
		}
		return errors.Join(o.reply(ctx, p.pack, 1+i%3), o.acknowledge(ctx, p.pack))
	})
}

// visit opens each office's first machine, lets it do something, and gives the province what it has saved.
func (p *population) visit(ctx context.Context, do func(context.Context, int, *openOffice) error) error {
	segments := make([][]*wire.Segment, len(p.offices))
	workers, working := errgroup.WithContext(ctx)
	workers.SetLimit(runtime.NumCPU())
	for i, n := range p.offices {
		workers.Go(func() (err error) {
			o := &openOffice{neighbour: n, clock: n.lastContact()}
			var closeStore func() error
			o.Engine, closeStore, err = n.open(filepath.Join(p.room, n.office.Commune.Code), p.pack, o.now, p.random)
			if err != nil {
				return err
			}
			if err = do(working, i, o); err == nil {
				segments[i], err = unsent(o.Engine, n.scope(), n.sent, n.machines[0].keys.Device())
			}
			return errors.Join(err, closeStore())
		})
	}
	if err := workers.Wait(); err != nil {
		return err
	}
	*p.clock = p.now
	for _, ofOne := range segments {
		if len(ofOne) == 0 {
			continue
		}
		if err := p.past.Take(ctx, ofOne); err != nil {
			return err
		}
	}
	return nil
}

// place has the administrator note trained officers, with which the roadmap measures and places all communes. One
// office in five has trained enough for its next phase.
func (p *population) place(ctx context.Context) error {
	if p.past.Roadmap() == nil {
		return nil
	}
	byTrained := make([][]string, 5)
	for i, n := range p.offices {
		trained := n.phase - 1
		if i%5 == 0 {
			trained++
		}
		byTrained[trained] = append(byTrained[trained], n.office.Commune.Code)
	}
	p.past.Engine().Figures().Wait()
	for trained, codes := range byTrained {
		if trained == 0 || len(codes) == 0 {
			continue
		}
		order := roadmap.RoadmapOrder{Do: "set", Communes: codes, Trained: &trained}
		if err := p.past.Roadmap().Do(ctx, Nodes[0].Officer.Name, order); err != nil {
			return fmt.Errorf("place the neighbours on the roadmap: %w", err)
		}
	}
	return nil
}

// openOffice is a neighbour whose first machine is running.
type openOffice struct {
	*neighbour
	*engine.Engine
	mu    sync.Mutex // guards clock, which the engine also reads in the background
	clock time.Time
}

func (o *openOffice) now() time.Time {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.clock
}

func (o *openOffice) setClock(t time.Time) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.clock = t
}

// Save saves to the office's engine and notes the time, so that the machine's simulated heartbeats count the save.
func (o *openOffice) Save(ctx context.Context, s engine.Save) ([]crdt.RecordID, error) {
	o.machines[0].saved = append(o.machines[0].saved, o.now())
	return o.Engine.Save(ctx, s)
}

func (o *openOffice) replay(ctx context.Context, records []sample.Record) error {
	past := &replay{save: o.Save, setClock: o.setClock, keeper: reports.Keeper}
	past.add(records...)
	return past.until(ctx, o.lastContact())
}

func (o *openOffice) saveAll(ctx context.Context, records []sample.Record) error {
	for some := range slices.Chunk(records, savesTogether) {
		save := engine.Save{Officer: some[0].Officer, Class: crdt.ClassRecords, Keeper: reports.Keeper}
		for _, r := range some {
			save.Changes = append(save.Changes, engine.Change{Collection: r.Collection, Values: r.Values})
		}
		o.setClock(some[len(some)-1].At)
		if _, err := o.Save(ctx, save); err != nil {
			return err
		}
	}
	return nil
}

func (o *openOffice) reply(ctx context.Context, pack *schema.Pack, scanners int) error {
	office := &requests.Office{Reader: requests.Reader{Records: o, Pack: pack, Now: o.now}, Engine: o}
	questions, err := office.Asks("")
	for _, q := range questions {
		words := fmt.Sprintf("Xã có %d máy quét còn dùng được.", scanners)
		err = errors.Join(err, office.Reply(ctx, Nodes[founder].Officer.Name, q.ID, words))
	}
	return err
}

func (o *openOffice) acknowledge(ctx context.Context, pack *schema.Pack) error {
	book, err := openDirectives(o, pack, sample.Clerk)
	if err != nil {
		return err
	}
	newest, err := book.List(ctx, 1)
	if err != nil || len(newest) == 0 || newest[0].Collection != directives.OfProvince {
		return err
	}
	return book.Acknowledge(ctx, newest[0])
}
