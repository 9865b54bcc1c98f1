package restore

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/schema"
)

// mark says that the server has got writes to a record back from an office.
type mark struct {
	Collection string   `json:"collection"`
	AtMS       int64    `json:"at_ms"`             // of the newest of those writes
	Last       crdt.Pos `json:"last"`              // the entry that was marked last, which may not be committed yet
	Created    bool     `json:"created,omitempty"` // the server had lost the whole record
	Amended    []string `json:"amended,omitempty"` // the fields that were written after its creation
	Settled    bool     `json:"settled,omitempty"` // it no longer waits for a person
}

// Ingest commits a peer's segments. First it marks the records that they write in the server's name, unless the server
// has those entries, so that no loop sees such a record without its mark.
func (s *Service) Ingest(
	ctx context.Context, segments []*wire.Segment, commit func(context.Context, []*wire.Segment) error,
) error {
	for _, segment := range segments {
		if segment.Log.Scope == s.cfg.Scope || !s.cfg.IsServer(segment.Log.Device) {
			continue
		}
		lost, err := s.lacking(segment)
		if err == nil && len(lost) > 0 { // Raft may be about to bring them.
			if err = s.cfg.Members.CatchUp(ctx); err == nil {
				lost, err = s.lacking(segment)
			}
		}
		if err == nil && len(lost) > 0 {
			defer s.wake.Notify()
			err = s.markEntries(ctx, lost)
		}
		if err != nil {
			return err
		}
	}
	return commit(ctx, segments)
}

// lacking returns those entries of a segment that lie beyond the end of its log here, except for probes.
func (s *Service) lacking(segment *wire.Segment) (entries []*crdt.Entry, err error) {
	heads, err := s.cfg.Unfiltered.Heads(segment.Log.Scope)
	if err != nil {
		return nil, err
	}
	for i, raw := range segment.Entries {
		if segment.First+uint64(i) > heads[segment.Log].Seq {
			entry, err := wire.DecodeEntry(raw)
			if err != nil {
				return nil, err
			}
			if !s.isProbe(entry) {
				entries = append(entries, entry)
			}
		}
	}
	return entries, nil
}

// isProbe reports whether an entry only writes a probe. That proves no loss here: a member that is restored from a
// backup of when it was alone sends probes before it learns of the others, and offices pass them on.
func (s *Service) isProbe(entry *crdt.Entry) bool {
	return !slices.ContainsFunc(entry.Ops, func(op crdt.Op) bool { return op.Collection != probes.Name() })
}

func (s *Service) markEntries(ctx context.Context, entries []*crdt.Entry) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	marks := map[crdt.RecordID]*mark{}
	for _, entry := range entries {
		creates := map[crdt.RecordID]bool{}
		for _, op := range entry.Ops {
			c, known := s.cfg.Pack().Collection(op.Collection)
			if !known || !c.WrittenBy(schema.FromProvince) || kinds[c.ID].noDecision {
				continue
			}
			id := op.Record.ID()
			if marks[id] == nil {
				m, isNew, err := s.markOf(ctx, c.ID, id)
				if err != nil {
					return err
				}
				marks[id], creates[id] = m, isNew
			}
			m := marks[id]
			m.AtMS, m.Last = max(m.AtMS, savetime.OfEntry(entry).MS), entry.Pos()
			if field, ok := c.FieldByID(op.Field); ok && !creates[id] && !slices.Contains(m.Amended, field.Name) {
				m.Amended = append(m.Amended, field.Name)
			}
		}
	}
	for id, m := range marks {
		if err := s.writeItem(ctx, kindReturned, id.String(), m); err != nil {
			return err
		}
	}
	return s.notice(savetime.OfEntry(entries[0]).MS)
}

// markOf returns the mark to which further writes are added, and whether the server lacks the record.
func (s *Service) markOf(ctx context.Context, collection string, id crdt.RecordID) (m *mark, isNew bool, err error) {
	m = &mark{}
	stored, err := s.cfg.Unfiltered.Local(kindReturned, id.String())
	if len(stored) > 0 {
		err = json.Unmarshal(stored, m)
	}
	if err != nil {
		return nil, false, err
	}
	if _, err = s.cfg.Unfiltered.Get(ctx, collection, id); node.CodeOf(err) == node.NotFound {
		isNew, err = true, nil
	}
	m.Collection, m.Created, m.Settled = collection, isNew || m.Created && !m.Settled, false
	return m, isNew, err
}
