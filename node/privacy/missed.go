package privacy

import (
	"context"
	"maps"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file reopens an erasure for the records that its plan would have included, had its machine known them.

// keptPrefix stands before a reference in a stored request if an officer has found that the record needs no erasing.
// It is then no reference, so neither this program nor an older one lists it as a request.
const keptPrefix = "kept "

// missedRecord is a record that isn't erased, although its origin is.
type missedRecord struct {
	record
	order     crdt.RecordID // which erased the origin
	requested bool          // an administrator has been asked to erase it
	// copyOf is set if the record only may be a copy of an erased one. It may be another citizen's.
	copyOf *erasedDossier
}

// missedCache follows the missed records, so that an ordinary save doesn't have its whole register read.
type missedCache struct {
	mu        sync.Mutex // guards the fields below
	orders    memo.Mark[uint64]
	erasedBy  map[string]crdt.RecordID // the orders that erase for good, by the references that they name
	revisions map[string]uint64        // up to which each collection has been read
	records   map[string]missedRecord  // by reference

	dossiers map[string]map[string]*erasedDossier // by collection and portal code

	imports    memo.Mark[string]
	uncompared map[string]*erasedDossier // by the references of their possible copies
}

// missed returns the missed records, except those that an officer has kept. A request to erase outweighs that.
func (s *Service) missed() (all []missedRecord, err error) {
	s.cache.mu.Lock()
	defer s.cache.mu.Unlock()
	err = s.cache.orders.Do(s.cfg.Unfiltered.Revision(erasures.Collection), s.readErased)
	if err != nil || len(s.cache.erasedBy) == 0 {
		return nil, err
	}
	derived := s.derivedRegisters()
	for _, c := range s.cfg.Pack().Collections {
		isDerived := slices.Contains(derived, c)
		if !isDerived && !naturalkey.HasLists(c) {
			continue
		}
		if err := s.readMissed(c, isDerived); err != nil {
			return nil, err
		}
	}
	records, err := s.uncomparedCopies()
	if maps.Copy(records, s.cache.records); err != nil || len(records) == 0 {
		return nil, err
	}
	decided, err := s.requestItems()
	for _, ref := range slices.Sorted(maps.Keys(records)) {
		m := records[ref]
		if m.requested = decided[ref]; m.requested || !decided[keptPrefix+ref] {
			all = append(all, m)
		}
	}
	return all, err
}

// requestItems returns the items of all stored requests.
func (s *Service) requestItems() (map[string]bool, error) {
	items := map[string]bool{}
	return items, s.cfg.Unfiltered.Each(requests, func(values map[string]any) error {
		for _, item := range fields.List(fieldRecords).Get(values) {
			items[item] = true
		}
		return nil
	})
}

// readErased reads the orders, and empties the cache if they name other records than before.
func (s *Service) readErased() error {
	orders, err := s.cfg.Erasures.Orders()
	erasedBy := map[string]crdt.RecordID{}
	for _, order := range orders {
		for _, rule := range order.Rules {
			if rule.Permanent() {
				erasedBy[rule.Collection+"/"+rule.Record.String()] = order.ID
			}
		}
	}
	if !maps.Equal(erasedBy, s.cache.erasedBy) {
		s.cache.erasedBy, s.cache.revisions, s.cache.records = erasedBy, map[string]uint64{}, map[string]missedRecord{}
		s.cache.dossiers = map[string]map[string]*erasedDossier{}
	}
	return err
}

// readMissed brings the cache up to date with a collection.
func (s *Service) readMissed(c *schema.Collection, isDerived bool) error {
	note := func(held engine.Held) {
		r := record{Held: held, c: c}
		_, ordered := s.cache.erasedBy[r.ref()]
		delete(s.cache.records, r.ref())
		if m, ok := r.asCopy(s.cache.dossiers[c.ID]); ok && !ordered && r.refusal() == nil {
			s.cache.records[r.ref()] = m
		}
		for _, origin := range s.origins(r) {
			if order, ok := s.cache.erasedBy[origin]; ok && !ordered && !c.Privacy.Reusable && r.refusal() == nil {
				s.cache.records[r.ref()] = missedRecord{record: r, order: order}
			}
		}
	}
	since, wasRead := s.cache.revisions[c.ID]
	changed, revision, known := s.cfg.Unfiltered.ChangedSince(c.ID, since)
	isErased := func(id crdt.RecordID) bool {
		_, ordered := s.cache.erasedBy[c.ID+"/"+id.String()]
		return ordered
	}
	if !wasRead || !known || naturalkey.HasLists(c) && slices.ContainsFunc(changed, isErased) {
		erased, err := s.erasedDossiers(c)
		if err != nil {
			return err
		}
		changed, s.cache.dossiers[c.ID] = nil, erased
		maps.DeleteFunc(s.cache.records, func(_ string, m missedRecord) bool { return m.c.ID == c.ID })
		if isDerived || len(erased) > 0 { // No index has the deleted records, which still hold their data.
			if err := s.cfg.Unfiltered.EachHeld(c, s.cfg.OfficeScope, note); err != nil {
				return err
			}
		}
	}
	for _, id := range changed {
		held, err := s.cfg.Unfiltered.GetHeld(c, id)
		if err != nil && node.CodeOf(err) != node.NotFound {
			return err
		}
		held.ID = id // One that is gone has no origin, and so leaves the cache.
		note(held)
	}
	s.cache.revisions[c.ID] = revision
	return nil
}

var (
	missedQuestion = node.Text{
		VI: "Mục này được lập từ một hồ sơ đã bị xóa vĩnh viễn dữ liệu cá nhân, nhưng không nằm trong lệnh xóa đó. " +
			"Nội dung, tệp hoặc lịch sử của nó có thể vẫn nêu thông tin của người dân.",
		EN: "This was made from a record whose personal data were erased for good, but the order didn't cover it. " +
			"Its text, its files or its history may still name the citizen.",
	}
	missedReasonQuestion = node.Text{
		VI: "Hồ sơ này đã bị xóa vĩnh viễn dữ liệu cá nhân, nhưng lý do mà lãnh đạo ghi khi mở khóa vẫn còn lưu.",
		EN: "This record's personal data were erased for good, but a leader's reason for unlocking it is still stored.",
	}
)

// Findings asks the officers who may read a missed record whether it is to be erased too.
func (s *Service) Findings(context.Context) (all []findings.Finding, err error) {
	if s.cfg.OfficeScope == "" { // Only an office can erase its records.
		return nil, nil
	}
	missed, err := s.missed()
	for _, m := range missed {
		if !m.requested {
			all = append(all, s.askAbout(m))
		}
	}
	return all, err
}

func (s *Service) askAbout(r missedRecord) findings.Finding {
	f := findings.Finding{
		Kind: "erasure", Records: []findings.Record{{Collection: r.c.ID, ID: r.ID}}, Question: missedQuestion,
		Uncounted: true,
		Choices: []findings.Choice{{
			ID:   "erase:" + r.ID.String(),
			Text: node.Text{VI: "Đề nghị người quản trị xóa nốt", EN: "Ask the administrator to erase it too"},
			Apply: func(ctx context.Context, caller route.Caller) error {
				return s.request(ctx, caller.Officer, []string{r.ref()})
			},
		}},
	}
	if event := r.bookEvent(); r.isBookReason() {
		f.Records, f.Question = []findings.Record{{Collection: event.Register, ID: event.Entry}}, missedReasonQuestion
	}
	if r.copyOf != nil {
		f.Question = r.copyOf.question()
	} else if r.isBookReason() || r.Deleted { // Nothing is gained by keeping these.
		return f
	}
	f.Choices = append(f.Choices, findings.Choice{
		ID:   "keep",
		Text: node.Text{VI: "Không có thông tin của người đó: giữ nguyên", EN: "It doesn't name her: keep it"},
		Check: func(ctx context.Context, _ route.Caller) error {
			if r.Deleted {
				return nil
			}
			v, err := s.cfg.Unfiltered.Get(ctx, r.c.ID, r.ID)
			if err == nil && v.Locked {
				return engine.ErrLocked
			}
			return err
		},
		Apply: func(ctx context.Context, caller route.Caller) error {
			return s.saveItems(ctx, caller.Officer, []string{keptPrefix + r.ref()})
		},
	})
	return f
}
