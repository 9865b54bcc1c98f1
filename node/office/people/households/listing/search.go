package listing

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Index is the part of the engine that answers what is stored.
type Index interface {
	Search(context.Context, engine.Query) (engine.Page, error)
	Matches(engine.Query) ([]households.ID, error)
}

// Searcher answers queries whose filters and order may name derived fields. Such a filter of codes may have several,
// joined by commas, and Missing finds the unknown values.
type Searcher struct {
	Index Index
	Pack  func() *schema.Pack
	// Roll is nil on a node that has no derived fields.
	Roll func() (*households.Roll, error)
}

// Derives reports whether a viewer gets a register's derived fields.
func (s Searcher) Derives(collection string, viewer *schema.Viewer) bool {
	c, known := s.Pack().Collection(collection)
	return s.Roll != nil && known && follows[collection] != nil && viewer.MayOpen(c)
}

// Search leaves a query without derived fields to the index.
func (s Searcher) Search(ctx context.Context, q engine.Query) (engine.Page, error) {
	isDerived := func(f engine.Filter) bool { return Field(q.Collection, f.Field) != nil }
	if !s.Derives(q.Collection, q.Viewer) ||
		!slices.ContainsFunc(q.Filters, isDerived) && Field(q.Collection, q.SortField) == nil {
		return s.Index.Search(ctx, q)
	}
	ids, _, err := s.find(q)
	if err != nil {
		return engine.Page{}, err
	}
	from, err := resume(ids, q.Cursor)
	if err != nil {
		return engine.Page{}, err
	}
	to := min(from+q.Limit, len(ids))
	shown := ids[from:to]
	// The zero ID, which no record has, keeps an empty page from asking for all records.
	page, err := s.Index.Search(ctx, engine.Query{
		Collection: q.Collection, IDs: append([]households.ID{{}}, shown...), Limit: q.Limit, Viewer: q.Viewer,
	})
	if err != nil {
		return page, err
	}
	slices.SortFunc(page.Items, func(a, b *engine.View) int {
		return slices.Index(shown, a.ID) - slices.Index(shown, b.ID)
	})
	if page.Total = len(ids); to < len(ids) {
		page.Next = fmt.Sprint(to, ".", ids[to-1])
	}
	return page, nil
}

// resume returns where a page begins: after the last row of the one before, or at its place if that row has left.
func resume(ids []households.ID, cursor string) (int, error) {
	if cursor == "" {
		return 0, nil
	}
	place, last, _ := strings.Cut(cursor, ".")
	at, err := strconv.Atoi(place)
	if err != nil || at < 1 {
		return 0, node.Errorf(node.Invalid, "Dấu trang thuộc một danh sách khác.", "the cursor is of another list")
	}
	for i := max(0, at-engine.MaxPage); i < min(len(ids), at+engine.MaxPage); i++ {
		if ids[i].String() == last {
			return i + 1, nil
		}
	}
	return min(at-1, len(ids)), nil
}

// Tally counts all pages of a list. Ask [Searcher.Derives] first.
func (s Searcher) Tally(q engine.Query) (Tally, error) {
	q.SortField = ""
	_, t, err := s.find(q)
	return t, err
}

// find returns all that a query finds, in its order.
func (s Searcher) find(q engine.Query) (ids []households.ID, t Tally, err error) {
	stored, where, err := s.split(q)
	if err != nil {
		return nil, t, err
	}
	roll, err := s.Roll()
	if err != nil {
		return nil, t, err
	}
	if ids, err = s.Index.Matches(stored); err != nil {
		return nil, t, err
	}
	all, _ := Count(roll, q.Collection, "", nil)
	t.All, t.Round = all.All, all.Round
	t.addGaps(roll, s.hamletOf(stored), where)
	ids = slices.DeleteFunc(ids, func(id households.ID) bool {
		r, ok := rowOf(roll, q.Collection, id)
		return !(ok && t.add(r, where)) && len(where) > 0
	})
	if stored.SortField != q.SortField {
		sortBy(ids, roll, q)
	}
	return ids, t, nil
}

// hamletOf returns today's hamlet to which a query is narrowed, or "".
func (s Searcher) hamletOf(q engine.Query) string {
	for _, f := range q.Filters {
		if code, isText := f.Value.(string); isText && f.Field == households.FieldHamlet && f.Op == engine.Equal {
			return s.Pack().Successors.Hamlets.Successor(code)
		}
	}
	return ""
}

// split returns the part of a query that the index answers, and the conditions on derived fields.
func (s Searcher) split(q engine.Query) (stored engine.Query, where []Condition, err error) {
	stored, stored.Filters = q, nil
	if f := Field(q.Collection, q.SortField); f != nil && f.Sortable {
		stored.SortField = ""
	}
	for _, filter := range q.Filters {
		f := Field(q.Collection, filter.Field)
		if f == nil {
			stored.Filters = append(stored.Filters, filter)
			continue
		}
		codes := s.codesOf(f, filter)
		if codes == nil {
			return stored, nil, node.Errorf(node.Invalid, "Không lọc được “%s” theo giá trị này.",
				"can't filter %q by this value", f.Label)
		}
		where = append(where, Condition{Field: f.Name, Codes: codes})
	}
	return stored, where, nil
}

// codesOf returns nil for a filter that doesn't fit its field.
func (s Searcher) codesOf(f *schema.Field, filter engine.Filter) []string {
	ranges := map[engine.Op]string{engine.Equal: "%[1]d-%[1]d", engine.From: "%d-", engine.To: "-%d"}
	n, isNumber := filter.Value.(int64)
	text, _ := filter.Value.(string)
	codes := strings.Split(text, ",")
	isStrange := func(code string) bool {
		_, listed := s.Pack().CodeLists[f.List].Item(code)
		return !listed && (code != Unpaid || f.Name != Paid)
	}
	switch {
	case filter.Op == engine.Missing:
		return []string{""}
	case f.List == "" && isNumber && n >= 0 && ranges[filter.Op] != "":
		return []string{fmt.Sprintf(ranges[filter.Op], n)}
	case f.List != "" && filter.Op == engine.Equal && !slices.ContainsFunc(codes, isStrange):
		return codes
	}
	return nil
}

var poorestFirst = []any{string(households.Poor), string(households.NearPoor), string(households.NotPoor)}

// sortBy keeps equal rows in the register's own order, and puts those without a value last.
func sortBy(ids []households.ID, roll *households.Roll, q engine.Query) {
	byKey, keys := map[int64][]households.ID{}, []int64{}
	const last = 1 << 62
	for _, id := range ids {
		key := int64(last)
		if r, ok := rowOf(roll, q.Collection, id); ok && r.value(q.SortField) != nil {
			var isNumber bool
			if key, isNumber = r.value(q.SortField).(int64); !isNumber {
				key = int64(slices.Index(poorestFirst, r.value(q.SortField)))
			}
			if q.Desc {
				key = -key
			}
		}
		if byKey[key] = append(byKey[key], id); len(byKey[key]) == 1 {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	ids = ids[:0]
	for _, key := range keys {
		ids = append(ids, byKey[key]...)
	}
}
