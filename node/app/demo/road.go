package demo

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/node/server/roadmap/waves"
)

// The simulated releases. Offices begin with the first, and the last fails to start with 1 GiB of memory.
const releaseOld, releaseGood, releaseBad = "1.3.0", "1.4.0", "1.5.0"

// system is a platform that no real machine has, so that none can install the simulated releases.
const system = "sample/none"

// The days of the simulation on which the administrator starts a rollout. The bad release waits for the good one.
const (
	dayGood  = 22
	dayBad   = 54
	dayPhase = 72
)

// road simulates a province's last months day by day, for the roadmap. The province runs the real code and makes all
// decisions itself; its administrator only issues the requests in [road.steer].
type road struct {
	*story
	offices []*traveller
	room    string
}

// travel simulates the neighbours' history day by day, with releases and a phase rolled out in waves.
func (s *story) travel(ctx context.Context, all []*neighbour, o Order, pack *schema.Pack, random io.Reader) (err error) {
	r, first := &road{story: s}, midnight(s.now).AddDate(0, 0, 1-daysKnown)
	if r.room, err = os.MkdirTemp("", "vungxa-demo-"); err != nil {
		return fmt.Errorf("make room for the neighbours' saves: %w", err)
	}
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(math.MaxInt64)) // the limit suits one office, but all run here
	defer func() {
		for _, t := range r.offices {
			err = errors.Join(err, t.close())
		}
		err = errors.Join(err, os.RemoveAll(r.room))
	}()
	*s.clock = first
	records := slices.Collect(sample.Generate(o.Seed+1, o.Now, pack))
	for i, n := range all {
		t, err := r.set(n, i, records, pack, random)
		if err != nil {
			return err
		}
		r.offices = append(r.offices, t)
		if err := s.past.Join(Nodes[0].Officer.Name, n.office, [][]byte{n.machines[0].certificate}); err != nil {
			return err
		}
	}
	if err := errors.Join(s.importSites(all), s.publish(r.room, random, releaseGood, releaseBad)); err != nil {
		return err
	}
	for n, day := 0, first; day.Add(calls).Before(s.now); n, day = n+1, day.AddDate(0, 0, 1) {
		if err := r.play(ctx, n, day); err != nil {
			return fmt.Errorf("day %d of the roadmap's story: %w", n, err)
		}
	}
	return nil
}

// publish gives the province signed releases, whose files are no programs.
func (s *story) publish(room string, random io.Reader, versions ...string) error {
	public, key, err := ed25519.GenerateKey(random)
	if err != nil {
		return err
	}
	if _, err := writeProgram(room, releaseOld); err != nil {
		return err
	}
	if err := s.past.Trust(public); err != nil {
		return err
	}
	for _, version := range versions {
		content, err := writeProgram(room, version)
		if err != nil {
			return err
		}
		file, err := update.Pack(room, system, content, nil)
		if err != nil {
			return err
		}
		m := update.Manifest{Version: version, Reads: []uint32{1}, Notes: "Dữ liệu mẫu", MadeMS: s.clock.UnixMilli(), Files: []update.File{file}}
		signed, err := m.Sign(key)
		if err == nil {
			err = os.WriteFile(filepath.Join(room, update.ManifestFile), signed, 0o600)
		}
		if err == nil {
			_, err = s.past.Roadmap().Releases.Add(room)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// night and calls are the times of day at which deferred updates run, and at which connected offices sync.
const night, calls = time.Hour, 16 * time.Hour

func (r *road) play(ctx context.Context, n int, day time.Time) error {
	*r.clock = day.Add(night)
	for _, t := range r.offices {
		if t.installer.waits && day.Before(t.ends) {
			if err := t.installer.follow(ctx, nil); err != nil {
				return err
			}
		}
	}
	var calling []*traveller
	var segments []*wire.Segment
	for _, t := range r.offices {
		if !day.Before(t.ends) {
			continue
		}
		*r.clock = day.Add(calls)
		if err := t.work(ctx); err != nil {
			return err
		}
		if t.on(day) && r.draw.Float64() < t.often {
			sent, err := unsent(t.engine, t.scope(), t.sent, t.machines[0].keys.Device())
			if err != nil {
				return err
			}
			calling, segments = append(calling, t), append(segments, sent...)
		}
	}
	if err := r.past.Take(ctx, segments); err != nil {
		return err
	}
	err := r.past.Together(func() (err error) {
		for _, t := range calling {
			err = errors.Join(err, t.speak(r.story, day))
		}
		return err
	})
	for _, t := range calling {
		*r.clock = day.Add(calls + time.Minute)
		err = errors.Join(err, t.listen(ctx, r.past))
	}
	if *r.clock = day.Add(calls + 5*time.Minute); err != nil || n < dayGood {
		return err
	}
	r.past.Engine().Figures().Wait()
	if err := r.past.Roadmap().Round(ctx); err != nil {
		return err
	}
	return r.steer(ctx, n)
}

// steer issues the administrator's requests for one day.
func (r *road) steer(ctx context.Context, day int) (err error) {
	var orders []roadmap.RoadmapOrder
	if day == dayGood {
		orders = []roadmap.RoadmapOrder{
			{Do: "set", Communes: r.codes(7), Trained: new(1)}, {Do: "set", Communes: r.codes(6), Trained: new(2)},
			{Do: roadmap.Release, Version: releaseGood, Communes: r.codes(8)},
		}
	} else if day >= dayBad && day%2 == 0 {
		orders, err = r.look(ctx, day)
	}
	for _, order := range orders {
		err = errors.Join(err, r.past.Roadmap().Do(ctx, Nodes[0].Officer.Name, order))
	}
	return err
}

// look reads the roadmap, and returns the requests that an administrator would make in response.
func (r *road) look(ctx context.Context, day int) (orders []roadmap.RoadmapOrder, err error) {
	page, err := r.past.Roadmap().Read(ctx)
	sent := map[string]roadmap.RolloutShown{}
	for _, one := range page.Rollouts {
		sent[one.Subject] = one
	}
	if bad := sent[releaseBad]; bad.State == waves.Stopped {
		orders = append(orders, roadmap.RoadmapOrder{Do: "back", Rollout: bad.ID})
	} else if bad.ID == "" && sent[releaseGood].State == waves.Done {
		orders = append(orders, roadmap.RoadmapOrder{Do: roadmap.Release, Version: releaseBad, Communes: r.codes(8)})
	}
	if day == dayPhase && slices.ContainsFunc(page.Communes, func(c *roadmap.CommunePhase) bool { return c.Phase == 2 && c.Ready != "" }) {
		orders = append(orders, roadmap.RoadmapOrder{Do: roadmap.NextPhase, Phase: 3, Communes: r.codes(8)})
	}
	return orders, err
}

// codes returns the codes of inEight out of every eight offices. The demo's own has no history, so it is in no wave.
func (r *road) codes(inEight int) (some []string) {
	for i, t := range r.offices {
		if i%8 < inEight {
			some = append(some, t.office.Commune.Code)
		}
	}
	return some
}
