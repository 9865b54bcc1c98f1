package privacy

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/people/handouts"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file reopens an erasure for the records that its plan would have included, had its machine known them.

// keptPrefix stands before a reference in a stored request if an officer has found that the record needs no erasing.
// It is then no reference, so neither this program nor an older one lists it as a request.
const keptPrefix = "kept "

// missedRecord is a record that isn't erased, although it is in an erased one's family, or may be.
type missedRecord struct {
	record
	order     crdt.RecordID    // which erased that one
	of        engine.RecordRef // that one; empty for a possible copy
	requested bool             // an administrator has been asked to erase it
	// copyOf is set if the record only may be a copy of an erased one. It may be another citizen's.
	copyOf *erasedDossier
}

// isGuess reports whether only a person who reads the record can tell that it names the erased citizen.
func (m missedRecord) isGuess() bool {
	return m.copyOf != nil || m.bookEvent().Action == closedbooks.Reopen || m.c.ID == handouts.Sheets
}

// keptItem is stored once an officer keeps the record. A signed sheet names many, so it is kept for one order only.
func (m missedRecord) keptItem() string {
	if m.c.ID == handouts.Sheets {
		return keptPrefix + m.ID.String() + " " + m.order.String()
	}
	return keptPrefix + m.ref()
}

// missedCache follows the missed records, so that an ordinary save doesn't have its whole register read.
type missedCache struct {
	mu        sync.Mutex // guards the fields below
	orders    memo.Mark[uint64]
	erasedBy  map[string]crdt.RecordID // the orders that erase a person, by the references that they name
	revisions map[string]uint64        // up to which each collection has been read
	copies    map[string]missedRecord  // those with an erased dossier's portal code, by reference

	families  map[string]bool   // the references of the erased records and of their relatives; nil until they are read
	followed  map[string]uint64 // up to which revision of each collection families holds
	relatives []missedRecord

	books   memo.Mark[uint64]
	reasons []missedRecord // for reopening a book

	handouts memo.Mark[uint64]
	signed   memo.Cache[string, []record] // the sheets with an erased row, whether erased or not
	sheets   []missedRecord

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
	for _, c := range s.cfg.Pack().Collections {
		if naturalkey.HasLists(c) && err == nil {
			err = s.readCopies(c)
		}
	}
	revision := memo.Revision(s.cfg.Unfiltered,
		closedbooks.Collection, erasures.Collection, erasures.OfficeReceipts, requests)
	err = errors.Join(err, s.readRelatives(), s.cache.books.Do(revision, func() (err error) {
		s.cache.reasons, err = s.uncomparedReasons()
		return err
	}))
	revision = memo.Revision(s.cfg.Unfiltered, handouts.Entries, handouts.Sheets, erasures.Collection)
	err = errors.Join(err, s.cache.handouts.Do(revision, func() (err error) {
		s.cache.sheets, err = s.leftSheets()
		return err
	}))
	if err != nil {
		return nil, err
	}
	records, err := s.uncomparedCopies()
	maps.Copy(records, s.cache.copies)
	for _, m := range slices.Concat(s.cache.reasons, s.cache.relatives) {
		records[m.ref()] = m
	}
	if err != nil || len(records)+len(s.cache.sheets) == 0 {
		return nil, err
	}
	decided, err := s.requestItems()
	for _, m := range s.cache.sheets {
		if !decided[m.keptItem()] {
			records[m.ref()] = m
		}
	}
	for _, ref := range slices.Sorted(maps.Keys(records)) {
		m := records[ref]
		if m.requested = decided[ref]; m.requested || !decided[m.keptItem()] {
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
			if c, known := s.cfg.Pack().Collection(rule.Collection); rule.Permanent() ||
				known && c.Privacy.Reusable && len(rule.Fields) > 1 { // An order for former heads names single fields.
				erasedBy[rule.Collection+"/"+rule.Record.String()] = order.ID
			}
		}
	}
	if !maps.Equal(erasedBy, s.cache.erasedBy) {
		s.cache.erasedBy, s.cache.revisions, s.cache.copies = erasedBy, map[string]uint64{}, map[string]missedRecord{}
		s.cache.dossiers, s.cache.families = map[string]map[string]*erasedDossier{}, nil
	}
	return err
}

// readRelatives brings the cache up to date with the families of the erased records.
func (s *Service) readRelatives() error {
	changed, followed, err := s.familiesChanged()
	if !changed || err != nil {
		return err
	}
	var erased []engine.RecordRef
	families := map[string]bool{}
	for _, ref := range slices.Sorted(maps.Keys(s.cache.erasedBy)) {
		collection, name, _ := strings.Cut(ref, "/")
		id, _ := crdt.ParseRecordID(name) // It was written from one.
		erased, families[ref] = append(erased, engine.RecordRef{Collection: collection, ID: id}), true
	}
	family, err := s.family(erased...)
	var relatives []missedRecord
	for i := 0; i < len(family) && err == nil; i++ {
		ref, of := refOf(family[i].RecordRef), family[i].Of
		var left *record
		left, err = s.ifLeft(ref)
		if families[ref] = true; left != nil {
			relatives = append(relatives, missedRecord{record: *left, order: s.cache.erasedBy[refOf(of)], of: of})
		}
	}
	if err == nil {
		s.cache.families, s.cache.followed, s.cache.relatives = families, followed, relatives
	}
	return err
}

// ifLeft returns a record if it is here, and has personal fields that can be erased now or once it is finished.
func (s *Service) ifLeft(ref string) (*record, error) {
	found, err := s.readable([]string{ref})
	if len(found) == 0 || found[0].c.Privacy.Keep == schema.KeepForever || len(found[0].unerasedFields()) == 0 {
		return nil, err
	}
	if found[0].c.Privacy.Reusable { // Its fields stay open, so only their history tells.
		if planned, err := s.planRecord(found[0]); err != nil || planned.isEmpty() {
			return nil, err
		}
	}
	return &found[0], nil
}

// familiesChanged reports whether a save may have changed what the cache has of the families, and returns the present
// revisions. An ordinary save is none: its record neither is a member nor links to one.
func (s *Service) familiesChanged() (changed bool, revisions map[string]uint64, err error) {
	changed, revisions = s.cache.families == nil, map[string]uint64{}
	ties := []string{naturalkey.Decisions, closedbooks.Collection, hamletforms.Collection, duplicates.Collection}
	for _, c := range s.cfg.Pack().Collections {
		if !c.Erasable() && !slices.Contains(ties, c.ID) {
			continue
		}
		ids, now, known := s.cfg.Unfiltered.ChangedSince(c.ID, s.cache.followed[c.ID])
		revisions[c.ID], changed = now, changed || !known || !c.Erasable() && len(ids) > 0
		for i := 0; i < len(ids) && !changed; i++ {
			if changed, err = s.touchesFamily(c, ids[i]); err != nil {
				return false, nil, err
			}
		}
	}
	if !changed {
		s.cache.followed = revisions
	}
	return changed, revisions, nil
}

func (s *Service) touchesFamily(c *schema.Collection, id crdt.RecordID) (bool, error) {
	isMember := s.cache.families[c.ID+"/"+id.String()]
	if isMember || !slices.ContainsFunc(c.Fields, func(f *schema.Field) bool { return f.Link != nil }) {
		return isMember, nil
	}
	held, err := s.cfg.Unfiltered.GetHeld(c, id)
	if node.CodeOf(err) == node.NotFound {
		return false, nil
	}
	return slices.ContainsFunc(c.Fields, func(f *schema.Field) bool {
		return f.Link != nil && s.cache.families[f.Link.To+"/"+fields.Text(f.Name).Get(held.Values)]
	}), err
}

// readCopies brings the cache up to date with a register that is imported from the portal's lists.
func (s *Service) readCopies(c *schema.Collection) error {
	note := func(held engine.Held) {
		r := record{Held: held, c: c}
		_, ordered := s.cache.erasedBy[r.ref()]
		delete(s.cache.copies, r.ref())
		if m, ok := r.asCopy(s.cache.dossiers[c.ID]); ok && !ordered && r.refusal() == nil {
			s.cache.copies[r.ref()] = m
		}
	}
	since, wasRead := s.cache.revisions[c.ID]
	changed, revision, known := s.cfg.Unfiltered.ChangedSince(c.ID, since)
	isErased := func(id crdt.RecordID) bool {
		_, ordered := s.cache.erasedBy[c.ID+"/"+id.String()]
		return ordered
	}
	if !wasRead || !known || slices.ContainsFunc(changed, isErased) {
		erased, err := s.erasedDossiers(c)
		if err != nil {
			return err
		}
		changed, s.cache.dossiers[c.ID] = nil, erased
		maps.DeleteFunc(s.cache.copies, func(_ string, m missedRecord) bool { return m.c.ID == c.ID })
		if len(erased) > 0 { // No index has the deleted records, which still hold their data.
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
		held.ID = id // One that is gone has no code, and so leaves the cache.
		note(held)
	}
	s.cache.revisions[c.ID] = revision
	return nil
}

var (
	missedQuestion = node.Text{
		VI: "Mục này được lập từ một hồ sơ đã bị xóa vĩnh viễn dữ liệu cá nhân, hoặc là bản trùng của hồ sơ đó, " +
			"nhưng không nằm trong lệnh xóa. Nội dung, tệp hoặc lịch sử của nó có thể vẫn nêu thông tin của người dân.",
		EN: "This was made from a record whose personal data were erased for good, or is its duplicate, " +
			"but the order didn't cover it. Its text, its files or its history may still name the citizen.",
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
		if !m.requested && !m.isHamletForm() { // A form follows its record by itself.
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
	event := r.bookEvent()
	if r.isBookReason() {
		f.Records, f.Question = []findings.Record{{Collection: r.of.Collection, ID: r.of.ID}}, missedReasonQuestion
	}
	keep := node.Text{VI: "Không có thông tin của người đó: giữ nguyên", EN: "It doesn't name her: keep it"}
	switch {
	case r.c.ID == handouts.Sheets:
		f.Question, keep = leftSheetQuestion, node.Text{VI: "Giữ lại làm chứng từ", EN: "Keep it as a voucher"}
	case r.copyOf != nil:
		f.Question = r.copyOf.question()
	case event.Action == closedbooks.Reopen:
		f.Question = node.Textf(
			"Hồ sơ này đã bị xóa vĩnh viễn dữ liệu cá nhân. Lý do mở lại sổ năm %d có thể vẫn nêu người đó: “%s”",
			"This record's personal data were erased for good. A reason for reopening the book of %d may name her: “%s”",
			event.Year, event.Reason)
	case r.isBookReason() || r.Deleted: // Nothing is gained by keeping these.
		return f
	}
	f.Choices = append(f.Choices, findings.Choice{
		ID:   "keep",
		Text: keep,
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
			return s.saveItems(ctx, caller.Officer, []string{r.keptItem()})
		},
	})
	return f
}
