package redating

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
)

// The kind and the name of the local item that holds the marks.
const (
	localKind = "redating"
	localName = "marks"
)

// mark is where a period of this machine's clock begins in its log. Times can't tell, because periods may overlap.
type mark struct {
	Period  int    `json:"period"`
	FromMS  int64  `json:"from_ms"` // tells the periods apart if their numbers have started again
	Log     string `json:"log"`
	After   uint64 `json:"after"`
	Doubted bool   `json:"doubted,omitempty"` // a doubt about it is still open
	// Published is the span as this machine last published it. A rollback makes it forget what it published since.
	Published string `json:"published,omitempty"`
}

func (m mark) isOf(p clock.Period) bool {
	return m.Period == p.Number && m.FromMS == p.From.UnixMilli()
}

// Publish brings this machine's spans in line with what its clock knows now.
func (s *Service) Publish(ctx context.Context) error {
	logs, err := s.logs() // They are read first, so that no entry is of a later period.
	periods := s.cfg.Clock.Periods()
	if err != nil || len(periods) == 0 {
		return err
	}
	stored, err := s.cfg.Unfiltered.Local(localKind, localName)
	var marks []mark
	if err == nil && stored != nil {
		err = json.Unmarshal(stored, &marks)
	}
	if err != nil {
		return fmt.Errorf("read where the clock's periods begin: %w", err)
	}
	if marks, err = s.addMarks(marks, periods, logs); err != nil {
		return err
	}
	noteDoubts(marks, periods, s.cfg.Clock.Doubted())
	if err := s.publishSpans(ctx, marks, periods, logs); err != nil {
		return err
	}
	encoded, err := json.Marshal(slices.DeleteFunc(marks, func(m mark) bool {
		return !slices.ContainsFunc(periods, m.isOf)
	}))
	if err != nil || bytes.Equal(encoded, stored) {
		return err
	}
	return s.cfg.Unfiltered.StoreLocal(localKind, localName, encoded)
}

func (s *Service) ownLog() crdt.LogID {
	return crdt.LogID{
		Device: s.cfg.Device, Incarnation: s.cfg.Unfiltered.Incarnation(), Scope: s.cfg.Scope, Class: crdt.ClassRecords,
	}
}

// addMarks marks the periods that have begun since the last pass. A few saves may have been made in them already.
func (s *Service) addMarks(marks []mark, periods []clock.Period, logs map[string]crdt.Pos) ([]mark, error) {
	own := s.ownLog()
	var last mark
	if len(marks) > 0 {
		last = marks[len(marks)-1]
	}
	first := slices.IndexFunc(periods, last.isOf) + 1
	if last.Log != own.String() { // A new log begins with the saves that have lost a fork, which may be of any period.
		first, last.After = 0, 0
	}
	seq, end := logs[own.String()].Seq, len(marks)
	for _, p := range slices.Backward(periods[first:]) {
		for ; seq > last.After; seq-- {
			entry, err := s.entry(crdt.Pos{Log: own, Seq: seq})
			if err != nil {
				return nil, err
			}
			if entry == nil || !isDuring(savetime.OfEntry(entry), p) {
				break
			}
		}
		marks = slices.Insert(marks, end, mark{
			Period: p.Number, FromMS: p.From.UnixMilli(), Log: own.String(), After: seq, Doubted: p.Held,
		})
	}
	return marks, nil
}

func isDuring(at savetime.Time, p clock.Period) bool {
	return at.MS >= p.From.UnixMilli() && at.MS <= p.Until.UnixMilli() && (at.Doubted || !p.Held)
}

// noteDoubts keeps a doubt open until it is answered or the peers agree. The clock forgets its peers at a restart.
func noteDoubts(marks []mark, periods []clock.Period, doubtedNow bool) {
	isWitnessed := func(p clock.Period) bool { return p.Witnessed }
	for i := range marks {
		m := &marks[i]
		if at := slices.IndexFunc(periods, m.isOf); at >= 0 {
			ended := slices.ContainsFunc(periods[at+1:], isSettled) || slices.ContainsFunc(periods[at:], isWitnessed)
			m.Doubted = m.Doubted && !ended || doubtedNow && at == len(periods)-1
		}
	}
}

func (s *Service) publishSpans(
	ctx context.Context, marks []mark, periods []clock.Period, logs map[string]crdt.Pos,
) error {
	published, err := s.spans()
	if err != nil {
		return err
	}
	own := s.ownLog().String()
	for i, m := range marks {
		sp, known := published[span{log: m.Log, after: m.After}.key()]
		if known && m.Log != own && fmt.Sprint(sp) != m.Published {
			continue // It has come back from a peer after a rollback, and rests on what the clock has forgotten.
		}
		sp.log, sp.after = m.Log, m.After
		// An open span at the end of an earlier log stays open. If that log went on, the peers bring the span's end.
		if i+1 < len(marks) && marks[i+1].Log == m.Log {
			if sp.upTo = marks[i+1].After; sp.upTo <= sp.after {
				continue
			}
		}
		if at := slices.IndexFunc(periods, m.isOf); at >= 0 {
			sp.verdict = judge(periods[at], periods[at+1:], m.Doubted)
			if sp.reason != "" && m.Log != own {
				if sp, err = s.withoutForgotten(sp, known, periods[at], logs[m.Log]); err != nil {
					return err
				}
			}
		}
		needed := known && sp != published[sp.key()]
		if !known && sp.reason != "" {
			needed, err = s.hasDatedSave(ctx, sp, logs[m.Log])
		}
		if needed && err == nil {
			err = spans.Save(ctx, s.cfg.Unfiltered, "vungxa", sp.change())
		}
		if err != nil {
			return err
		}
		if known || needed {
			marks[i].Published = fmt.Sprint(sp)
		}
	}
	return nil
}

// withoutForgotten withdraws a span of an earlier log if its saves aren't of its period. It also gives an end to one
// that isn't published yet.
func (s *Service) withoutForgotten(sp span, published bool, p clock.Period, head crdt.Pos) (span, error) {
	needsEnd := !published && sp.upTo == 0
	if !needsEnd {
		head.Seq = min(head.Seq, sp.after+1)
	}
	last := sp.after
	for ; last < head.Seq; last++ {
		entry, err := s.entry(crdt.Pos{Log: head.Log, Seq: last + 1})
		if err != nil {
			return sp, err
		}
		if entry != nil && isForgotten(savetime.OfEntry(entry), p) {
			break
		}
	}
	if last == sp.after {
		sp.verdict = verdict{}
	} else if needsEnd {
		sp.upTo = last
	}
	return sp, nil
}

// isForgotten reports whether a save that follows a period's mark was made at another time. After a rollback, the
// peers fill the machine's old log with such saves.
func isForgotten(at savetime.Time, p clock.Period) bool {
	p.From, p.Until = p.From.Add(-slack), p.Until.Add(clock.Tolerance) // A power cut loses a period's last minutes.
	return !isDuring(at, p)
}

func (s *Service) hasDatedSave(ctx context.Context, sp span, head crdt.Pos) (bool, error) {
	found := &scan{upTo: s.lookedAt[sp]}
	if err := s.extend(ctx, found, sp, head, 1); err != nil || len(found.saves) > 0 {
		return err == nil, err
	}
	s.lookedAt[sp] = found.upTo
	return false, nil
}
