package redating

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// span is the entries that a machine saved in one period of its clock. Imports go to another log, and are in none.
type span struct {
	log   string
	after uint64
	upTo  uint64 // 0 while the period goes on
	verdict
}

func (sp span) key() string { return fmt.Sprintf("%s/%012d", sp.log, sp.after) }

func (sp span) has(at crdt.Pos) bool {
	return at.Seq > sp.after && (sp.upTo == 0 || at.Seq <= sp.upTo) && at.Log.String() == sp.log
}

func (sp span) change() engine.Change {
	return spans.Put(sp.key(), spans.Log.Set(sp.log), spans.After.Set(int64(sp.after)), spans.UpTo.Set(int64(sp.upTo)),
		spans.Reason.Set(string(sp.reason)), spans.Shift.Set(sp.shiftMS), spans.Estimated.Set(sp.estimated))
}

// spans returns the spans of all the office's machines by their keys.
func (s *Service) spans() (map[string]span, error) {
	records, err := spans.List(s.cfg.Unfiltered)
	all := map[string]span{}
	for _, r := range records {
		v := r.Values
		sp := span{
			log: spans.Log.Get(v), after: uint64(spans.After.Get(v)), upTo: uint64(spans.UpTo.Get(v)),
			verdict: verdict{Reason(spans.Reason.Get(v)), spans.Shift.Get(v), spans.Estimated.Get(v)},
		}
		all[sp.key()] = sp
	}
	return all, err
}

// logs returns the heads of the office's logs by their names.
func (s *Service) logs() (map[string]crdt.Pos, error) {
	heads, err := s.cfg.Unfiltered.Heads(s.cfg.Scope)
	all := map[string]crdt.Pos{}
	for log, head := range heads {
		all[log.String()] = crdt.Pos{Log: log, Seq: head.Seq}
	}
	return all, err
}

// entry returns an entry, or nil if it was compacted or is damaged. The store reports damage by itself.
func (s *Service) entry(at crdt.Pos) (*crdt.Entry, error) {
	raw, err := s.cfg.Unfiltered.Entry(at.Log, at.Seq)
	if errors.Is(err, store.ErrDropped) || node.CodeOf(err) == node.Damaged {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return wire.DecodeEntry(raw)
}

type recordName struct {
	collection string
	id         crdt.RecordID
}

// save is one entry's part in one record.
type save struct {
	recordName
	at   crdt.Pos
	atMS int64
}

func (sv save) key() string { return fmt.Sprintf("%v/%d/%v", sv.at.Log, sv.at.Seq, sv.id) }

// scan is how far a span has been read, and which of its saves may still need a decision.
type scan struct {
	upTo     uint64
	saves    []save
	revision uint64 // of the decisions when it began
}

// extend reads on in a span, up to its log's head or until the scan has enough saves.
func (s *Service) extend(ctx context.Context, sc *scan, sp span, head crdt.Pos, enough int) error {
	if sp.upTo != 0 {
		head.Seq = min(head.Seq, sp.upTo)
	}
	for sc.upTo = max(sc.upTo, sp.after); sc.upTo < head.Seq && len(sc.saves) < enough; sc.upTo++ {
		entry, err := s.entry(crdt.Pos{Log: head.Log, Seq: sc.upTo + 1})
		if err := errors.Join(err, ctx.Err()); err != nil {
			return err
		}
		if entry != nil && (sp.reason != Doubted || savetime.OfEntry(entry).Doubted) {
			sc.saves = append(sc.saves, datedSaves(s.cfg.Pack(), entry)...)
		}
	}
	return nil
}

func isDecision(op crdt.Op) bool { return op.Collection == decisions.Name() }

// datedSaves returns the records of registers in which an entry writes a field that the clock may have filled.
func datedSaves(pack *schema.Pack, entry *crdt.Entry) (all []save) {
	for _, op := range entry.Ops {
		if isDecision(op) {
			return nil // Its dates are a leader's.
		}
		c, ok := pack.Collection(op.Collection)
		if !ok || c.KeptBy != "" || c.Place == schema.PlaceSettings {
			continue
		}
		isDated := func(f *schema.Field) bool {
			return f.ID == op.Field && (takesNow(c, f) || f.KeptBy == schema.KeeperSteps)
		}
		sv := save{recordName{c.ID, op.Record.ID()}, entry.Pos(), savetime.OfEntry(entry).MS}
		if slices.ContainsFunc(c.Fields, isDated) && !slices.Contains(all, sv) {
			all = append(all, sv)
		}
	}
	return all
}
