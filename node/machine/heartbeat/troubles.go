package heartbeat

import (
	"context"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/trouble"
)

const (
	lookEvery = time.Minute
	// briefFor is how long a trouble that is often brief must last before it is reported.
	briefFor = 90 * time.Second
	// flapsAfter is how often a trouble comes back before it counts as flapping. Once may be a failed repair.
	flapsAfter = 2
	// calmAfter is how long a flapping trouble must stay away before its end is reported.
	calmAfter = time.Hour
	// retriedWithin is how long after a start a backup or a task has had the time to fail again.
	retriedWithin = 10 * time.Minute
)

// damper decides which troubles are reported. A trouble's beginning and end are reported at once, but one that comes
// and goes counts as lasting, so that it causes neither a stream of heartbeats nor one of alarms.
type damper struct {
	mu      sync.Mutex // guards history
	history map[trouble.Code]sighting
}

type sighting struct {
	first, last time.Time // first is zero while the trouble is absent
	ended       time.Time // when its end was last reported
	presumed    time.Time // until when it counts as lasting from before the start
	returns     int       // how often in a row it has come back soon
}

// next returns what to report, given what the last heartbeat has reported and what is found now.
func (d *damper) next(reported, found trouble.Set, now time.Time) (report trouble.Set) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.history == nil {
		d.history = map[trouble.Code]sighting{}
		for _, code := range trouble.Causes(reported.Codes()) {
			if trouble.Of(code).FoundByTrying {
				d.history[code] = sighting{presumed: now.Add(retriedWithin)}
			}
		}
	}
	for _, t := range trouble.All {
		bit, seen := t.Set(), d.history[t.Code]
		if found&bit == 0 {
			seen.first = time.Time{}
		} else if seen.last = now; seen.first.IsZero() {
			seen.first, seen.presumed = now, time.Time{}
		}
		held := now.Before(seen.presumed) || seen.returns >= flapsAfter && now.Sub(seen.last) < calmAfter
		switch wasReported := reported&bit != 0; {
		case wasReported && (found&bit != 0 || held):
			report |= bit
		case wasReported:
			seen.ended = now
		case found&bit != 0 && (!t.OftenBrief || now.Sub(seen.first) >= briefFor):
			report |= bit
			if seen.returns++; now.Sub(seen.ended) >= calmAfter {
				seen.returns = 0
			}
		}
		d.history[t.Code] = seen
	}
	return report
}

// codes returns the troubles for the next heartbeat. A node that is stopping repeats the last ones, since its parts
// may fail only because they stop.
func (s *Sender) codes(ctx context.Context) uint64 {
	reported := s.cfg.Keeper.Last().Codes
	if s.cfg.Troubles == nil || ctx.Err() != nil {
		return reported
	}
	found := s.cfg.Troubles(ctx) | s.crashes()
	return uint64(s.damper.next(trouble.Set(reported), found, s.cfg.Clock.Or(s.cfg.Now).Steady()))
}

// lookLoop asks for a heartbeat when a trouble begins or ends. Otherwise it writes and sends nothing.
func (s *Sender) lookLoop() loop.Loop {
	return loop.Loop{Name: "heartbeats.troubles", Every: lookEvery, InStep: true, Run: func(ctx context.Context) error {
		if s.codes(ctx) != s.cfg.Keeper.Last().Codes {
			s.SendNow()
		}
		return nil
	}}
}
