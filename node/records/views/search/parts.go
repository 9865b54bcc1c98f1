package search

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"sync"
	"weak"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/base/text/collation"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/constraints/claims"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// parts maps each part of an index to a digest of its definition in the pack. A part is a collection, a kind of index
// and, for some kinds, a field; its name is the prefix of its rows. Where an old index and the current pack agree on a
// part, its rows are the same, and it keeps answering until the new index is ready.
type parts struct {
	digests map[string]views.Digest
	bytes   []byte // what the store keeps of it

	// fuller has, for each order whose empty cells are packed, the digest that it has with rows for them (empty.go).
	// It isn't stored, so only the current pack's parts have it.
	fuller map[string]views.Digest
}

func newParts() *parts {
	return &parts{digests: map[string]views.Digest{}, fuller: map[string]views.Digest{}}
}

// wordsVersion counts the changes to [fold.Words], so that an index with other words is rebuilt.
const wordsVersion = 2

// partsOf returns the parts of the index that a pack defines, each with the digest of its definition. byScope includes
// the per-commune sort order (Config.ByScope).
func partsOf(p *schema.Pack, byScope bool) (*parts, error) {
	out := newParts()
	rare := rareFigures(p)
	for _, c := range p.Collections {
		err := out.addDigested(p, c, byScope)
		if err == nil && rare[c.ID] != nil { // Figures belong to the pack, so they aren't cached with the collection.
			name := string(store.Row(c.ID, []byte{indexRare}))
			out.digests[name], err = views.DigestOf(p, rareForm(c, rare[c.ID]))
		}
		if err != nil {
			return nil, fmt.Errorf("what the index of %s is made of: %w", c.ID, err)
		}
	}
	return out, out.encode()
}

// digested maps a digestedKey to the *parts of one collection, for all engines of a process. An entry is only copied
// from, and is deleted when its collection is garbage collected.
var digested sync.Map

// digestedKey is all that a collection's parts depend on. A loaded collection never changes, so its address stands for
// its content.
type digestedKey struct {
	collection    weak.Pointer[schema.Collection]
	offsetMinutes int
	byScope       bool
}

// addDigested adds a collection's parts, and computes them unless the process has done so before.
func (p *parts) addDigested(pack *schema.Pack, c *schema.Collection, byScope bool) error {
	key := digestedKey{weak.Make(c), pack.OffsetMinutes, byScope}
	own, found := digested.Load(key)
	if !found {
		computed := newParts()
		if err := computed.collection(pack, c, byScope); err != nil {
			return err
		}
		own, _ = digested.LoadOrStore(key, computed)
		runtime.AddCleanup(c, digested.Delete, any(key))
	}
	maps.Copy(p.digests, own.(*parts).digests)
	maps.Copy(p.fuller, own.(*parts).fuller)
	return nil
}

// storedPart is a part as the store keeps it, sorted by name.
type storedPart struct {
	_      struct{} `cbor:",toarray"`
	Name   []byte
	Digest views.Digest
}

func (p *parts) encode() (err error) {
	var all []storedPart
	for _, name := range slices.Sorted(maps.Keys(p.digests)) {
		all = append(all, storedPart{Name: []byte(name), Digest: p.digests[name]})
	}
	p.bytes, err = wire.Marshal(all)
	return err
}

func decodeParts(b []byte) (*parts, error) {
	var all []storedPart
	if err := wire.Unmarshal(b, store.MaxValue, &all); err != nil {
		return nil, fmt.Errorf("what the index was made of: %w", err)
	}
	p := &parts{digests: map[string]views.Digest{}, bytes: b}
	for _, part := range all {
		p.digests[string(part.Name)] = part.Digest
	}
	return p, nil
}

// both returns those of p's parts that can answer under today's pack.
func (p *parts) both(today *parts) (*parts, error) {
	out := &parts{digests: maps.Clone(p.digests)}
	maps.DeleteFunc(out.digests, func(name string, _ views.Digest) bool { return !p.has(today, []byte(name)) })
	return out, out.encode()
}

func (p *parts) collection(pack *schema.Pack, c *schema.Collection, byScope bool) error {
	var errs error
	add := func(of any, kind byte, rest ...[]byte) {
		digest, err := views.DigestOf(pack, of)
		errs = errors.Join(errs, err)
		name := store.Row(c.ID, append([][]byte{{kind}}, rest...)...)
		p.digests[string(name)] = digest
	}
	var searched, all []schema.Field
	for _, f := range c.Fields {
		form := views.FieldForm(f)
		all = append(all, form)
		if sortTells(f) {
			add(form, indexSort, fieldBytes(f))
		} else if f.Sortable {
			add([]any{form, collation.Version}, indexSort, fieldBytes(f))
		}
		if f.Sortable && !needsEmptyRows(c, f) {
			name := string(store.Row(c.ID, []byte{indexSort}, fieldBytes(f)))
			p.fuller[name] = p.digests[name]
			add([]any{p.fuller[name], packing, emptyPacking}, indexSort, fieldBytes(f))
		}
		if f.Filter && f.Name == c.AssignedField && derivesHolder(c) {
			add([]any{form, packing, holderForm(c)}, indexEqual, fieldBytes(f))
		} else if f.Filter && !sortTells(f) {
			add([]any{form, packing}, indexEqual, fieldBytes(f))
		}
		if f.Search {
			searched = append(searched, form)
		}
	}
	add([]any{searched, packing, fold.Version, wordsVersion}, indexToken)
	add([]any{searched, packing, fold.Version, wordsVersion, packedDigits}, indexDigits)
	add(packing, indexScope)
	if f := usualOrder(c); byScope && f != nil {
		add(p.digests[string(store.Row(c.ID, []byte{indexSort}, fieldBytes(f)))], indexScopeSort) // the same keys
	}
	if keys := naturalkey.Of(c); keys != nil {
		add(keysForm(c, keys), indexKey)
	}
	add([]any{all, views.Merging(c)}, byte(Conflict))
	add(nil, byte(Edited))
	add(nil, byte(Hidden))
	add(nil, indexDeleted)
	if naturalkey.HasLists(c) && !byScope {
		add(nil, indexUncreated)
	}
	add([]any{holderForm(c), c.Work, c.Secret, fold.Version}, indexTag)
	if c.Secret != nil {
		add(c.Secret, indexDisputed)
	}
	flags := []any{c.Checks, views.Fields(c, checked(c)...)}
	if len(c.Checks) > 0 && len(c.PersonalFields()) > 0 {
		flags = append(flags, views.ErasedForm)
	}
	if slices.ContainsFunc(checked(c), c.IsDeadline) {
		flags = append(flags, views.Dates(c))
	}
	if c.Signed != nil {
		flags = append(flags, c.Signed)
	}
	add(flags, indexFlag)
	if c.Fee != nil {
		add([]any{all, views.Merging(c)}, indexAmended)
	}
	if c.Book != nil && !byScope {
		add(views.Fields(c, c.Book.Date), indexWritten)
	}
	if names := claims.Fields(c); names != nil && !byScope {
		add([]any{claims.Version, names, views.Fields(c, names...), views.Merging(c), views.Dates(c)}, indexClaim)
	}
	if derived := facts.DerivedStatuses(c); derived != nil {
		form := []any{views.Dates(c), c.StatusField, c.Working().Approval}
		for _, status := range derived {
			form = append(form, status.Code)
		}
		add(form, indexStatus)
	}
	if c.KPI != nil {
		add(views.Dates(c), indexRounds)
		add(views.Dates(c), indexOpen)
		all := views.Fields(c, c.KPI.Received, c.KPI.Resolved, c.KPI.Due, c.KPI.Waits, c.KPI.Complete, c.StatusField, c.OfficialField, c.AssignedField)
		for _, heap := range []Heap{HeapWaits, HeapOfficial} {
			add([]any{c.KPI, c.Pausing(), c.OfficialField, c.AssignedField, all}, byte(heap))
		}
		add([]any{views.Dates(c), holderForm(c), all, fold.Version}, byte(HeapAssigned))
		add([]any{views.Dates(c), all}, byte(HeapFirstDue))
		if urgent := c.Working().Urgent; urgent != "" {
			add([]any{views.Dates(c), all, views.Fields(c, urgent)}, byte(HeapUrgent))
		}
	}
	return errs
}

// derivesHolder reports whether a record's holder can be somebody else than its assigned officer.
func derivesHolder(c *schema.Collection) bool {
	_, hasSteps := c.Kept(schema.KeeperSteps)
	_, listed := c.Kept(facts.KeeperListings)
	return c.AssignedField != "" && (hasSteps || listed)
}

// holderForm returns what [facts.Holder] depends on in a register.
func holderForm(c *schema.Collection) any {
	if !derivesHolder(c) {
		return c.AssignedField
	}
	_, listed := c.Kept(facts.KeeperListings)
	form := []any{c.AssignedField, facts.EndField(c), views.Dates(c), listed}
	for _, m := range c.Moves {
		form = append(form, m.ID, m.From, m.Takes, facts.Finishes(m, facts.EndField(c)))
	}
	return form
}

func checked(c *schema.Collection) (names []string) {
	for i := range c.Checks {
		names = append(names, c.Checks[i].Fields()...)
	}
	return names
}

// partOf returns the name of the index part that a row belongs to: its prefix of collection, kind and perhaps field.
func partOf(row []byte) string {
	n := bytes.IndexByte(row, 0) + 2
	if n > len(row) {
		return ""
	}
	if kind := row[n-1]; kind == indexSort || kind == indexEqual {
		n = min(n+4, len(row))
	}
	return string(row[:n])
}

// has reports whether p and today define the part of the index that a row belongs to identically, or whether
// p has its fuller form.
func (p *parts) has(today *parts, row []byte) bool {
	if p == today {
		return true
	}
	part := partOf(row)
	made, ok := p.digests[part]
	return ok && made == today.digests[part] || p.isFuller(today, part)
}

// shared returns the rows that belong to the parts which p has, in the form in which p stores them.
func (p *parts) shared(today *parts, rows [][]byte) [][]byte {
	if p == today {
		return rows
	}
	var out [][]byte
	for _, row := range rows {
		if kindOf(row) == indexSort && isPacked(row) && p.isFuller(today, partOf(row)) {
			out = append(out, unpackedEmpty(row))
		} else if p.has(today, row) {
			out = append(out, row)
		}
	}
	return out
}

// knows reports whether the collection was in the pack that the index was built for.
func (p *parts) knows(c *schema.Collection) bool {
	_, ok := p.digests[string(store.Row(c.ID, []byte{indexToken}))]
	return ok
}

// madeOf returns the parts of a generation of the index: x.today itself if they match the current pack, and nil if
// there is no such generation.
func (x *Index) madeOf(tx *store.Tx, number uint32) (*parts, error) {
	if number != 0 && number == x.matching.Load() {
		return x.today, nil
	}
	key := partsKey{weak.Make(tx), number}
	if last := x.lastRead.Load(); last != nil && last.key == key {
		return last.made, nil
	}
	made, err := x.readParts(tx, number)
	if err == nil {
		x.lastRead.Store(&partsRead{key, made})
	}
	return made, err
}

// partsRead is what a transaction has found a generation to be made of. The stored list is long, and an import would
// read and verify it for each row.
type partsRead struct {
	key  partsKey
	made *parts
}

type partsKey struct {
	tx         weak.Pointer[store.Tx]
	generation uint32
}

// putParts stores what the transaction's generation of the index is made of.
func (x *Index) putParts(tx *store.Tx, made *parts) error {
	x.lastRead.Store(nil)
	return tx.PutIndexItem(itemMade, made.bytes)
}

func (x *Index) readParts(tx *store.Tx, number uint32) (*parts, error) {
	if number == 0 {
		return nil, nil
	}
	b, err := tx.In(0, number).IndexItem(itemMade)
	if err != nil || b == nil {
		return nil, err
	}
	if bytes.Equal(b, x.today.bytes) {
		return x.today, nil
	}
	x.mu.Lock()
	made := x.old
	x.mu.Unlock()
	if made != nil && bytes.Equal(b, made.bytes) {
		return made, nil
	}
	if made, err = decodeParts(b); err != nil {
		return nil, err
	}
	x.mu.Lock()
	x.old = made
	x.mu.Unlock()
	return made, nil
}

// sortTells reports whether the sort index tells a field's values apart, so that filters need no
// rows of their own. Texts and codes that are written differently may be sorted alike.
func sortTells(f *schema.Field) bool {
	return f.Sortable &&
		(f.Type.IsNumber() || slices.Contains([]schema.Type{schema.Date, schema.Datetime, schema.Bool}, f.Type))
}
