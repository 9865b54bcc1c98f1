// Package redating lists the dates that a wrong or doubted clock gave, for a leader to correct.
//
// Each machine notes which entries of its log it saved in which period of its clock. If a period turns out wrong, it
// publishes those entries as a span, with the error. Any machine of the office derives the list from the spans and the
// records' histories. A leader's decision is an ordinary save, which also notes the decision for each save that it
// covers. A corrected date is always the original plus a shift, so repeating a decision changes nothing.
//
// [Reason] says how a period is judged, with examples. The other rules and their limits are in
// node/base/clock/DESIGN.md.
package redating

import (
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/records/fields"
)

const keeper = "redating"

var spans = fields.Declare[struct {
	fields.Collection
	Log       fields.Text   `field:"NhatKy"`
	After     fields.Number `field:"Sau"`
	UpTo      fields.Number `field:"Den"`
	Reason    fields.Text   `field:"LyDo"`
	Shift     fields.Number `field:"DeNghi"`
	Estimated fields.Flag   `field:"UocTinh"`
}]("clock_spans", keeper)

// decisions has one record for each save of a record whose dates a leader has looked at.
var decisions = fields.Declare[struct {
	fields.Collection
	Reason   fields.Text   `field:"LyDo"`
	Proposed fields.Number `field:"DeNghi"`
	Applied  fields.Number `field:"DaDoi"`
	Typed    fields.Flag   `field:"TuGhi"`
}]("date_decisions", keeper)

// Config is what a Service works with.
type Config struct {
	part.Env
	Device crdt.Device
	// DeviceName returns a machine's name, or "" if it is unknown.
	DeviceName func(crdt.Device) string
}

// Service publishes this machine's spans, and lists and corrects the dates of all machines' spans.
type Service struct {
	cfg Config

	mu    sync.Mutex // guards scans, and is held throughout a decision
	scans map[span]*scan

	lookedAt map[span]uint64 // how far Publish has found no dated save in a span; only Publish uses it

	futureMu sync.Mutex // guards future
	future   memo.Cache[futureKey, []findings.Finding]
}

// New returns a Service.
func New(cfg Config) *Service {
	return &Service{cfg: cfg, scans: map[span]*scan{}, lookedAt: map[span]uint64{}}
}

// Part returns what the feature adds to a node.
func (s *Service) Part() part.Part {
	return part.Part{Name: "redating", Queues: []queues.Source{s.waitingRecords}, Loops: []loop.Loop{{
		Name: "redating.publish", Run: s.Publish, Every: 10 * time.Minute, InStep: true,
		Changed: []func() <-chan struct{}{s.cfg.Clock.Changed, s.savedUnderSuspicion},
	}}, Findings: []findings.Rule{s.futureDates}}
}

// savedUnderSuspicion signals saves only while they would be listed, so that they cost nothing with a right clock.
func (s *Service) savedUnderSuspicion() <-chan struct{} {
	if all := s.cfg.Clock.Periods(); s.cfg.Clock.Doubted() || len(all) > 0 && all[len(all)-1].Behind > 0 {
		return s.cfg.Unfiltered.Changed()
	}
	return nil
}
