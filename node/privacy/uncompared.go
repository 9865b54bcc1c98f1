package privacy

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
)

// This file finds the possible copies of an erased dossier without a portal code that nobody has compared with it.
//
// The preview compares the names of the dossiers that its machine has. A machine that knows of the erased dossier asks
// when it imports a row that may be it. That leaves what another machine had imported and not yet sent, or imported
// before it heard of the order. Only an officer can judge those, since nothing of the name is kept.

// comparedPrefix begins the items of a stored request that say what an order's preview has compared: "ORDER LOG SEQ"
// for each log of imports, and then "ORDER DEVICE" with the ordering machine. Like keptPrefix, it makes no reference.
const comparedPrefix = "compared "

// importHeads returns how far this machine holds each of the office's logs of imports.
func (s *Service) importHeads() (map[crdt.LogID]uint64, error) {
	heads, err := s.cfg.Unfiltered.Heads(s.cfg.OfficeScope)
	imports := map[crdt.LogID]uint64{}
	for log, head := range heads {
		if log.Class == crdt.ClassBulk {
			imports[log] = head.Seq
		}
	}
	return imports, err
}

func (r record) lacksPortalCode() bool {
	return naturalkey.HasLists(r.c) && naturalkey.DossierOf(r.c, r.Values).Code == ""
}

// noteCompared stores the heads that this machine had before it planned some orders.
func (s *Service) noteCompared(
	ctx context.Context, by auth.Officer, orders []crdt.RecordID, heads map[crdt.LogID]uint64,
) error {
	var items []string
	for _, order := range orders {
		for log, seq := range heads {
			items = append(items, fmt.Sprintf("%s%s %s %d", comparedPrefix, order, log, seq))
		}
		items = append(items, fmt.Sprintf("%s%s %s", comparedPrefix, order, s.cfg.Erasures.Device()))
	}
	return s.saveItems(context.WithoutCancel(ctx), by, items)
}

// readUncompared fills the cache with the possible copies that were never compared. The caller holds s.cache.mu.
func (s *Service) readUncompared(heads map[crdt.LogID]uint64) error {
	items, err := s.requestItems()
	if err != nil {
		return err
	}
	orderedAt, compared := map[string]string{}, map[[2]string]uint64{}
	for item := range items {
		rest, ok := strings.CutPrefix(item, comparedPrefix)
		if words := strings.Fields(rest); ok && len(words) == 2 {
			orderedAt[words[0]] = words[1]
		} else if ok && len(words) == 3 {
			compared[[2]string(words[:2])], _ = strconv.ParseUint(words[2], 10, 64) // With 0, more is asked about.
		}
	}
	confirmed, err := s.cfg.Erasures.Confirmations()
	if err != nil {
		return err
	}
	orders, err := s.cfg.Erasures.Orders()
	s.cache.uncompared = map[string]*erasedDossier{}
	for _, order := range orders {
		for log, head := range heads {
			id, device := order.ID.String(), log.Device.String()
			if err != nil || orderedAt[id] == "" || orderedAt[id] == device {
				continue
			}
			after, until := compared[[2]string{id, log.String()}], confirmed[[2]string{id, device}]
			var refs []string
			if refs, err = s.createdIn(log, after, head, until); len(refs) > 0 && err == nil {
				err = s.noteUncompared(order, refs)
			}
		}
	}
	return err
}

// createdIn returns the dossiers that a log has created after a position, and before a stamp unless that is 0.
func (s *Service) createdIn(log crdt.LogID, after, head uint64, until crdt.Stamp) (refs []string, err error) {
	for seq := after + 1; seq <= head; seq++ {
		raw, err := s.cfg.Unfiltered.Entry(log, seq)
		if err != nil && node.CodeOf(err) != node.Damaged { // The store reports damage.
			return nil, err
		} else if raw == nil {
			continue
		}
		entry, err := wire.DecodeEntry(raw)
		if err != nil || until != 0 && entry.Stamp > until {
			return refs, err
		}
		for _, op := range entry.Ops {
			c, known := s.cfg.Pack().Collection(op.Collection)
			if op.Field == crdt.FieldExistence && known && naturalkey.HasLists(c) {
				refs = append(refs, op.Collection+"/"+op.Record.ID().String())
			}
		}
	}
	return refs, nil
}

// noteUncompared keeps those of some imported records that may be a copy of one that an order has erased.
func (s *Service) noteUncompared(order erasures.Order, refs []string) error {
	var erasedRefs []string
	for _, rule := range order.Rules {
		erasedRefs = append(erasedRefs, rule.Collection+"/"+rule.Record.String())
	}
	erased, err := s.readable(erasedRefs)
	if err != nil {
		return err
	}
	erased = slices.DeleteFunc(erased, func(r record) bool { return !r.lacksPortalCode() })
	imported, err := s.readable(refs)
	for _, r := range imported {
		for _, e := range erased {
			if r.c.ID == e.c.ID && naturalkey.DossierOf(r.c, r.Values).MayCopy(naturalkey.DossierOf(e.c, e.Values)) {
				s.cache.uncompared[r.ref()] = &erasedDossier{order.ID, e.text(e.c.CodeField), sameRequest}
			}
		}
	}
	return err
}

// uncomparedCopies returns by their references the possible copies that were never compared, and aren't erased. The
// caller holds s.cache.mu.
func (s *Service) uncomparedCopies() (map[string]missedRecord, error) {
	copies := map[string]missedRecord{}
	heads, err := s.importHeads()
	if err != nil {
		return copies, err
	}
	revision := s.cfg.Unfiltered.Revision
	state := fmt.Sprint(heads, revision(erasures.Collection), revision(erasures.OfficeReceipts), revision(requests))
	if err := s.cache.imports.Do(state, func() error { return s.readUncompared(heads) }); err != nil {
		return copies, err
	}
	records, err := s.readable(slices.Collect(maps.Keys(s.cache.uncompared)))
	for _, r := range records {
		if _, ordered := s.cache.erasedBy[r.ref()]; !ordered && r.refusal() == nil {
			e := s.cache.uncompared[r.ref()]
			copies[r.ref()] = missedRecord{record: r, order: e.order, copyOf: e}
		}
	}
	return copies, err
}
