package search

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// MaxPage is the most records that one page holds.
const MaxPage = 200

// Query is a search for a page of a collection's records. A record must meet all of its conditions. A year that stands
// by itself in Text also matches the records of that year, in a collection that is ordered by a date. In the
// text of a record's files, the words have to stand side by side, if this machine has read those files.
type Query struct {
	Collection string
	Text       string // all words must match, the last as a prefix; ignores diacritics and how names are split
	Filters    []Filter
	Status     string          // unless empty, only records that show this status, which may be a derived one
	IDs        []crdt.RecordID // unless empty, only these records
	Scope      crdt.Scope      // unless empty, only this commune's records
	MoreScopes []crdt.Scope    // and those of these, which were merged into it
	Flagged    bool            // only records that a check marks
	Conflicted bool            // only records in which a person has to settle something
	Tick       *node.Tick      // only records with this delivery status; Province includes higher ones
	Open       bool            // only records received and not resolved
	Overdue    bool            // of these, only those past their due moment
	Tags       []schema.Tag    // unless nil, only records that have one of them
	Viewer     *schema.Viewer  // only records that this officer may see
	SortField  string
	Desc       bool
	Cursor     string // Page.Next of the page before
	Limit      int
	// Quick looks for a phrase in files only among the MaxPage newest records that have its words, and leaves out
	// the older ones. It is for a search of all collections at every keystroke.
	Quick bool
	// Whole makes one page of all matches, whatever Limit says.
	Whole bool
}

// Op is a Filter's comparison operator.
type Op string

// The comparisons that a Filter can make.
const (
	Equal   Op = "eq"
	From    Op = "from" // at or after the value
	To      Op = "to"   // at or before the value
	Missing Op = "empty"
	AnyOf   Op = "any" // equal to one of the values, which are a []string

	// Unassigned is like Missing, but also finds open records with one of the values, which are a []string.
	Unassigned Op = "unassigned"
)

// Filter is a condition on one field. Equal, AnyOf and Missing need a field marked filter, and From and To one marked
// sortable.
type Filter struct {
	Field string
	Op    Op
	Value any // as schema.Field.Parse gives it
}

// Found is one page of search results.
type Found struct {
	Hits  []Hit
	Total int    // across all pages
	Next  string // cursor of the part after; empty at the end
}

// Hit identifies a record that matches a query.
type Hit struct {
	Collection string
	ID         crdt.RecordID
}

func (f *Found) add(collection string, ids []crdt.RecordID) {
	for _, id := range ids {
		f.Hits = append(f.Hits, Hit{collection, id})
	}
}

// Find answers a query from the index: the conditions select the ids, and the sort index orders them. Deadlines are
// compared with nowMS.
func (x *Index) Find(tx *store.Tx, q Query, nowMS int64) (found Found, err error) {
	c, ok := x.cfg.Pack.Collection(q.Collection)
	if !ok {
		return found, node.Errorf(node.NotFound, "Không có sổ %q.", "there is no register %q", q.Collection)
	}
	if !q.Viewer.MayOpen(c) {
		return found, nil
	}
	sortBy, err := sortField(c, &q)
	if err != nil {
		return found, err
	}
	s, err := x.search(tx, c)
	if err != nil {
		return found, err
	}
	if q.Whole {
		if q.Limit, err = count(tx, c.ID); err != nil {
			return found, err
		}
	}
	q.Text = c.WithoutCodePrefix(q.Text)
	s.q, s.by, s.now = q, sortBy, nowMS
	ids, err := s.page(&found)
	found.add(c.ID, ids)
	return found, err
}

func sortField(c *schema.Collection, q *Query) (*schema.Field, error) {
	if q.SortField == "" {
		q.SortField, q.Desc = c.Sort.Field, c.Sort.Desc
	}
	f, ok := c.Field(q.SortField)
	if !ok || !f.Sortable {
		return nil, node.Errorf(node.Invalid, "Không sắp xếp được theo trường %q.", "can't sort by the field %q", q.SortField)
	}
	if q.Limit <= 0 || q.Limit > MaxPage {
		return nil, node.Errorf(node.Invalid, "Một trang có từ 1 đến %d hồ sơ.", "a page holds 1 to %d records", MaxPage)
	}
	return f, nil
}

// search holds the state of one query against a collection's index rows.
type search struct {
	index *Index
	tx    *store.Tx
	c     *schema.Collection
	q     Query
	by    *schema.Field // the order
	now   int64
	made  *parts // what the index is made of; nil: there is none yet
	done  uint64 // records of the index that is being built

	byText      [][]crdt.RecordID // for a phrase or a text with a year, one set of the records that it finds, in its place
	anySpelling []crdt.RecordID   // unless nil, the records that have the text; it replaces the packed words' bands
	candidates  *found            // unless nil, every match is among them
}

// search starts a search in the current generation of the index.
func (x *Index) search(tx *store.Tx, c *schema.Collection) (*search, error) {
	g, err := tx.Generations()
	if err != nil {
		return nil, err
	}
	made, err := x.madeOf(tx, g.Index)
	return &search{index: x, tx: tx, c: c, made: made, done: g.Build.Done}, err
}

// current returns an error unless the index has the rows with a prefix as the current pack defines them.
func (s *search) current(prefix []byte) error {
	if s.made != nil && s.made.has(s.index.today, prefix) {
		return nil
	}
	stopped := s.index.cfg.Stopped()
	if stopped != nil && node.CodeOf(stopped) != node.ReadOnly {
		return fmt.Errorf("the index can't be rebuilt: %w", stopped)
	}
	if stopped != nil { // a full disk: report it as unavailable, not as a refused write
		return node.Errorf(node.Unavailable,
			"Mục lục tìm kiếm chưa dựng xong (đã xong %d hồ sơ), nên danh sách này chưa xem được: %w Có chỗ trống thì nó tự dựng tiếp; từng hồ sơ vẫn mở được.",
			"the search index isn't ready yet (%d records done), so this list can't be shown: %w. It continues by itself when there is room; records can be opened meanwhile",
			s.done, stopped)
	}
	return node.Errorf(node.Unavailable,
		"Mục lục tìm kiếm đang được làm lại theo mẫu mới (đã xong %d hồ sơ); cách tìm hoặc sắp xếp này sẽ dùng được khi xong. Hồ sơ vẫn mở và lưu được.",
		"the search index is being rebuilt for the new pack (%d records done); this search or order will work when it is done. Records can be opened and saved meanwhile",
		s.done)
}

// page returns the record ids on the query's page, and sets found's total count and next cursor.
func (s *search) page(found *Found) (ids []crdt.RecordID, err error) {
	if err := s.readYear(); err != nil {
		return nil, err
	}
	if err := s.readPhrase(); err != nil {
		return nil, err
	}
	if err := s.readSpellings(); err != nil {
		return nil, err
	}
	within, bands, err := s.bands()
	if err != nil {
		return nil, err
	}
	o := &ordered{search: s, within: within}
	if o.cursor, err = s.cursor(); err != nil {
		return nil, err
	}
	s.candidates = s.queryCandidates(within)
	sets, without, err := s.setsFor()
	if err != nil {
		return nil, err
	}
	if within.bounded() && len(bands)+len(sets)+len(without) > 0 {
		bands = append(bands, within)
	}
	byScope := o.narrowToScope()
	if len(sets) == 0 && len(bands) > 0 && !slices.ContainsFunc(bands, band.unpacked) {
		if rows, total, ok, err := o.widePage(bands, without, byScope); err != nil {
			return nil, err
		} else if ok {
			found.Total = total
			return o.page(rows, found)
		}
	}
	if len(bands)+len(sets) > 0 {
		ids, but, err := s.all(bands, sets...)
		if err != nil {
			return nil, err
		}
		if o.some = !but; but {
			without = sorted(slices.Concat(without, ids))
		} else {
			o.matches = those(ids, without, false)
		}
	}
	switch o.without = without; {
	case o.some:
		found.Total = len(o.matches)
	case within.bounded() && len(without) == 0:
		found.Total, err = s.count(within)
	default:
		found.Total, err = count(s.tx, s.c.ID)
		found.Total -= len(without)
	}
	if err != nil || found.Total == 0 {
		return nil, err
	}
	rows, err := o.rows()
	if err != nil {
		return nil, err
	}
	return o.page(rows, found)
}

// sets evaluates the query's conditions that aren't a single index range. A match must be in each of sets, and not in
// without.
func (s *search) sets() (sets [][]crdt.RecordID, without []crdt.RecordID, err error) {
	sets = slices.Clone(s.byText)
	if s.anySpelling != nil {
		sets = append(sets, s.anySpelling)
	}
	if number := schema.Number(s.q.Text); number != "" { // the words as they are, or the one number that they are
		written, _, err := s.all(s.words())
		if err != nil {
			return nil, nil, err
		}
		grouped, _, err := s.all([]band{s.band(indexToken, wordKey(number))})
		if err != nil {
			return nil, nil, err
		}
		sets = append(sets, sorted(slices.Concat(written, grouped)))
	}
	for _, f := range s.q.Filters {
		if f.Op != AnyOf && f.Op != Unassigned {
			continue
		}
		ids, err := s.anyOf(f)
		if err == nil && f.Op == Unassigned {
			ids, err = s.unassigned(f.Field, ids)
		}
		if err != nil {
			return nil, nil, err
		}
		sets = append(sets, ids)
	}
	if len(s.q.IDs) > 0 {
		ids, err := s.existing(s.q.IDs)
		if err != nil {
			return nil, nil, err
		}
		sets = append(sets, ids)
	}
	if len(s.q.MoreScopes) > 0 {
		ids, err := s.inScopes()
		if err != nil {
			return nil, nil, err
		}
		sets = append(sets, ids)
	}
	if s.q.Tick == nil {
		return sets, nil, nil
	}
	ids, but, err := s.index.cfg.Ticked(s.tx, s.c.ID, *s.q.Tick)
	if but {
		return sets, ids, err
	}
	return append(sets, ids), nil, err
}

// bands returns the index ranges in which a matching record must have a row. That of the sort field is returned
// separately.
func (s *search) bands() (within band, all []band, err error) {
	ranges := map[*schema.Field]*band{s.by: new(s.sortRows(s.by))}
	for _, f := range s.q.Filters {
		if err := s.filter(f, ranges, &all); err != nil {
			return within, nil, err
		}
	}
	if err := s.addStatus(&all); err != nil {
		return within, nil, err
	}
	for f, r := range ranges {
		if f != s.by {
			all = append(all, *r)
		}
	}
	if schema.Number(s.q.Text) == "" {
		isReplaced := func(word band) bool { return s.anySpelling != nil && !word.unpacked() }
		all = append(all, slices.DeleteFunc(s.words(), isReplaced)...)
	}
	if s.q.Scope != "" && len(s.q.MoreScopes) == 0 {
		all = append(all, s.exact(indexScope, []byte(s.q.Scope), []byte{0}))
	}
	if s.q.Flagged {
		all = append(all, s.exact(indexFlag))
	}
	if s.q.Conflicted {
		all = append(all, s.exact(byte(Conflict)))
	}
	if s.q.Overdue {
		overdue := s.band(indexOpen)
		overdue.to = slices.Concat(overdue.prefix, momentBytes(s.now))
		all = append(all, overdue)
	} else if s.q.Open {
		all = append(all, s.band(indexOpen))
	}
	for _, r := range append(s.words(), append(all, *ranges[s.by])...) {
		if err := s.current(r.prefix); err != nil {
			return within, nil, err
		}
	}
	return *ranges[s.by], all, nil
}

// words returns an index range for each word of the query's text. The last word matches as a prefix.
func (s *search) words() (all []band) {
	words := fold.Words(s.q.Text)
	for i, w := range words {
		if i < len(words)-1 {
			all = append(all, s.exact(indexToken, wordKey(w), []byte{0}))
		} else {
			all = append(all, s.beginningWith(w))
		}
	}
	return all
}

// beginningWith returns the index range of the words that have a prefix.
func (s *search) beginningWith(prefix string) band {
	if beginsWithDigit(prefix) && len(prefix) <= packedDigits && s.has(s.band(indexDigits)) {
		return s.band(indexDigits, []byte(prefix))
	}
	return s.band(indexToken, wordKey(prefix))
}

// filter appends to all the index range that a filter selects. From and To narrow their field's range in ranges
// instead.
func (s *search) filter(f Filter, ranges map[*schema.Field]*band, all *[]band) error {
	field, ok := s.c.Field(f.Field)
	ranged := f.Op == From || f.Op == To
	if !ok || (ranged && !field.Sortable) || (!ranged && !field.Filter) {
		return node.Errorf(node.Invalid, "Không lọc được theo trường %q.", "can't filter by the field %q", f.Field)
	}
	if ranged && ranges[field] == nil {
		ranges[field] = new(s.sortRows(field))
	}
	switch r := ranges[field]; f.Op {
	case Equal:
		*all = append(*all, s.equalRows(field, f.Value))
	case Missing:
		*all = append(*all, s.equalRows(field, nil))
	case AnyOf, Unassigned: // its rows aren't one band, so sets reads them
	case From:
		r.narrow(field.SortKey(f.Value), []byte{schema.SortMissing})
	case To:
		r.narrow(nil, after(field.SortKey(f.Value)))
	default:
		return node.Errorf(node.Invalid, "Không có phép lọc %q.", "there is no filter operation %q", string(f.Op))
	}
	return nil
}

// anyOf returns the records that have one of a filter's values.
func (s *search) anyOf(f Filter) (ids []crdt.RecordID, err error) {
	field, _ := s.c.Field(f.Field) // filter has checked it
	values, _ := f.Value.([]string)
	for _, value := range values {
		some, err := s.having(s.equalRows(field, value))
		if err != nil {
			return nil, err
		}
		ids = append(ids, some...)
	}
	return sorted(ids), nil
}

// unassigned returns the records in which a field is missing, and the open ones among held.
func (s *search) unassigned(name string, held []crdt.RecordID) ([]crdt.RecordID, error) {
	field, _ := s.c.Field(name) // filter has checked it
	ids, err := s.having(s.equalRows(field, nil))
	if err != nil || len(held) == 0 {
		return ids, err
	}
	open, err := s.having(s.band(indexOpen))
	return sorted(slices.Concat(ids, those(held, open, true))), err
}

// existing returns, sorted, those of some ids that belong to the collection's listed records.
func (s *search) existing(ids []crdt.RecordID) (listed []crdt.RecordID, err error) {
	if err := s.current(s.band(indexScope).prefix); err != nil { // The slots are valid with this part.
		return nil, err
	}
	for _, id := range ids {
		var holder crdt.RecordID
		slot, has, err := readNumber(s.tx, slotName(Hit{s.c.ID, id}))
		if has {
			holder, err = s.inSlot(slot)
		}
		if err != nil {
			return nil, err
		}
		if has && holder == id {
			listed = append(listed, id)
		}
	}
	return sorted(listed), nil
}

func (s *search) cursor() ([]byte, error) {
	cursor, err := base64.RawURLEncoding.DecodeString(s.q.Cursor)
	if err != nil {
		return nil, node.Errorf(node.Invalid, "Dấu trang không đọc được: %w", "the cursor can't be read: %w", err)
	}
	prefix := s.band(indexSort, fieldBytes(s.by)).prefix
	if len(cursor) > len(prefix) && !bytes.HasPrefix(cursor, prefix) {
		return nil, node.Errorf(node.Invalid, "Dấu trang thuộc một danh sách khác.", "the cursor is of another list")
	}
	if len(cursor) <= len(prefix) {
		return nil, nil
	}
	return cursor, nil
}
