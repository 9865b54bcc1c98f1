// Package numbering gives documents their consecutive numbers, which run from 01 in each calendar year.
//
// Machines that are apart can't agree on the next number, so each series has one holder. An administrator appoints it.
// Any machine may ask for a number, by marking the record, and the holder gives it once that record has arrived. The
// number and the series' count are saved in one entry, so a crash loses both or neither.
//
// A holder gives nothing until a person has confirmed the last number there. A confirmation holds for one appointment,
// one incarnation of the store and one year. It therefore lapses when the series is handed over, when the machine is
// restored or its directory copied, and when the clock shows a new year or a day that can't be right.
// A holder that doubts its clock takes each day from the machine that asked, or leaves the document waiting.
//
// People can still confirm a wrong number, or take a series from a holder that only seemed dead. So the second
// guarantee doesn't depend on the first: every machine looks for documents that share a number, and reports them until
// a person has given one of them another. A document that two holders have numbered differently has a conflict in that
// field, which waits in the inbox like any other.
//
// The pack says which registers are numbered ([schema.Numbering]). The series and their counts are records too, so they
// are synced and backed up with everything else.
package numbering

import (
	"context"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Config is what a Service works with.
type Config struct {
	part.Env
	Device string // this machine
	// Machines returns the office's machines that haven't been revoked or blocked.
	Machines func() []NumberingMachine
}

// NumberingMachine is a machine that can hold a series.
type NumberingMachine struct {
	Device string `json:"device"`
	Name   string `json:"name"`
}

// Service keeps the series of one office, as one machine knows them.
type Service struct {
	cfg Config

	mu sync.Mutex // held from reading a count until it is saved
}

// New returns a Service.
func New(cfg Config) *Service {
	cfg.Clock = cfg.Clock.Or(cfg.Now)
	return &Service{cfg: cfg}
}

// Part returns what the feature adds to an office's machine.
func (s *Service) Part() part.Part {
	watched := []string{seriesCollection, countsCollection}
	for _, c := range s.registers() {
		watched = append(watched, c.ID)
	}
	return part.Part{Name: "consecutive numbers", Loops: []loop.Loop{{
		// The timer notices a clock that was set right.
		Name: "numbering.give", Run: s.Give, Watch: watched, Every: time.Minute,
		Backoff: loop.Backoff{Max: 30 * time.Second}, Changed: []func() <-chan struct{}{s.cfg.Clock.Changed},
	}}, Findings: []findings.Rule{s.sharedKinds}}
}

// registers returns the collections whose records are numbered.
func (s *Service) registers() (all []*schema.Collection) {
	pack := s.cfg.Pack()
	if _, kept := pack.Collection(seriesCollection); !kept {
		return nil
	}
	for _, c := range pack.Collections {
		if c.Numbering != nil {
			all = append(all, c)
		}
	}
	return all
}

// today returns the office's day by this machine's clock, as "2006-01-02".
func (s *Service) today() string { return s.dayOf(s.cfg.Now()) }

func (s *Service) dayOf(t time.Time) string { return t.In(s.cfg.Pack().Zone()).Format(time.DateOnly) }

// yearOf returns the year of a day, or "" of no day.
func yearOf(day string) string { return day[:min(4, len(day))] }

// program is the author of what no officer saves.
const program = "vungxa"

func (s *Service) save(ctx context.Context, officer string, changes ...engine.Change) error {
	_, err := s.cfg.Unfiltered.Save(ctx, engine.Save{
		Officer: officer, Class: crdt.ClassRecords, Keeper: schema.KeeperNumbering, Changes: changes,
	})
	return err
}

// orNil returns a text as a field's value, in which an empty text is nil.
func orNil(value string) any {
	if value == "" {
		return nil
	}
	return value
}
