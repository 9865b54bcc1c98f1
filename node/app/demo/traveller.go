package demo

import (
	"context"
	"errors"
	"io"
	"path/filepath"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/sync/fleet"
)

// traveller is an office in the roadmap simulation. Its store, saves, heartbeats and answers to phases are real.
type traveller struct {
	*neighbour
	engine  *engine.Engine
	close   func() error
	road    *roadmap.Office
	records []sample.Record // that it has yet to save

	installer *installer
	saves     uint64
	beats     []fleet.Beat // heartbeats that wait for a connection
	sent, got map[crdt.LogID]uint64
}

// set opens the i-th simulated office, with a share of records to save. Offices differ in how busy they are, and only
// some keep petitions.
func (r *road) set(n *neighbour, i int, records []sample.Record, pack *schema.Pack, random io.Reader) (t *traveller, err error) {
	n.machines = n.machines[:1]
	t = &traveller{neighbour: n, sent: map[crdt.LogID]uint64{}, got: map[crdt.LogID]uint64{}}
	every := among(r.draw, 6, 8, 8, 10, 10, 12)
	for k := i % every; k < len(records); k += every {
		if of := records[k]; of.At.After(*r.clock) && (of.Collection == "dossiers" || of.Collection == "petitions" && i%3 == 0) {
			t.records = append(t.records, of)
		}
	}
	now := func() time.Time { return *r.clock }
	t.engine, t.close, err = n.open(filepath.Join(r.room, n.office.Commune.Code), pack, now, random)
	t.road = &roadmap.Office{Engine: t.engine, Pack: pack, Now: now}
	desk := &reception.Desk{Engine: t.engine, Pack: func() *schema.Pack { return pack }, Now: now}
	t.installer = r.newInstaller(n, desk, t.engine, r.room, []int64{3900, 960, 1950, 7800, 3900}[i%5])
	return t, err
}

func (n *neighbour) scope() crdt.Scope { return downlink.ScopeOf(n.office.Commune.Code) }

// work saves the simulated office's records that are due by now, and queues a heartbeat.
func (t *traveller) work(ctx context.Context) (err error) {
	now, m := t.road.Now(), t.machines[0]
	var changes []engine.Change
	for ; len(t.records) > 0 && t.records[0].At.Before(now); t.records = t.records[1:] {
		changes = append(changes, engine.Change{Collection: t.records[0].Collection, Values: t.records[0].Values})
	}
	if len(changes) > 0 {
		t.saves++
		_, err = t.engine.Save(ctx, engine.Save{Officer: Nodes[founder].Officer.Name, Class: crdt.ClassRecords, Changes: changes})
	}
	if m.starts == 0 || t.cuts {
		m.start(now, t.cuts)
	}
	full := uint64(m.full + t.fills*12)
	t.beats = append(t.beats, fleet.Beat{
		AtMin: minutesOf(now), UpMin: minutesOf(now) - minutesOf(m.began), Starts: m.starts, Cuts: m.cuts, Full: min(94, full), FreeMiB: (100 - min(94, full)) * diskMiB / 100,
		BackupDay: uint64(max(t.backup, 1)), Keys: m.protected, Saves: t.saves,
		Version: "v" + t.installer.machine.Version, Generation: fleet.Generation,
	})
	return err
}

// speak simulates a connected day, at whose end the province receives the queued heartbeats.
func (t *traveller) speak(s *story, day time.Time) error {
	m := t.machines[0]
	for hour := 7 * time.Hour; hour <= calls; hour += time.Hour {
		s.touch(m, day.Add(hour))
	}
	const beatsInWord = 8
	for some := range slices.Chunk(t.beats, beatsInWord) {
		if err := s.hand(m, minutesOf(*s.clock)-some[len(some)-1].AtMin, some...); err != nil {
			return err
		}
	}
	t.beats = nil
	return nil
}

// listen takes what the province has written for the office, and answers it.
func (t *traveller) listen(ctx context.Context, province *daemon.Past) error {
	segments, err := unsent(province.Engine(), t.scope(), t.got, province.Device())
	if err != nil || len(segments) == 0 {
		return err
	}
	if err := t.engine.Ingest(ctx, segments); err != nil {
		return err
	}
	return errors.Join(t.installer.follow(ctx, province.Roadmap().Releases.Shelf), t.road.Confirm(ctx))
}

// unsent returns the segments that a device has written in a scope after the positions in upTo, and advances upTo.
func unsent(e *engine.Engine, scope crdt.Scope, upTo map[crdt.LogID]uint64, by crdt.Device) (all []*wire.Segment, err error) {
	heads, err := e.Heads(scope)
	for log, head := range heads {
		if log.Device != by || log.Class == crdt.ClassControl || head.Seq == upTo[log] {
			continue
		}
		segment, err := e.Segment(log, upTo[log], 0)
		if err != nil {
			return nil, err
		}
		all, upTo[log] = append(all, segment), segment.Seal.Head().Seq
	}
	return all, err
}
