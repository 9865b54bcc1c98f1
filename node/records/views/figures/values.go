package figures

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/assignee"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
)

// Query selects the period, scopes and grouping for which figures are computed.
type Query struct {
	Range  tally.Range
	Scopes []string // as "c/03646"; nil means all that are here
	By     string   // one of tally.Dimensions, BySector, or empty
	Keys   []string // only records with one of these values of By; "" stands for none
	// Unsent is how many saves are known to be missing here. It gives values their bounds.
	Unsent int
	// UnsentIn splits Unsent by scope; nil if that isn't known.
	UnsentIn map[string]int
	// Unbounded says that one of those saves may change many records, as an import does.
	Unbounded bool
	// Lacking has, by a count's ID, the scopes whose provinces don't send it. A sum that includes one is unknown.
	Lacking map[string][]string
	// Regroup, unless nil, returns the value of By under which a scope's value is counted. Keys are its results.
	Regroup func(scope, key string) string
}

func (q Query) group(scope, key string) string {
	if q.By == "kind" {
		key = q.kindOf(key)
	}
	if q.Regroup == nil || q.By == "" {
		return key
	}
	return q.Regroup(scope, key)
}

// sumBy adds up a measure over the query's period and the scopes, grouped by the values of the dimension q.By.
func (q Query) sumBy(t *tally.Table, count *tally.Measure, scopes []string) map[string]int64 {
	sums := map[string]int64{}
	q.eachCell(t, count, scopes, []tally.Range{q.Range}, func(c Cell, values []int64) { sums[c.Key] += values[0] })
	return sums
}

// Part is a figure's value for one group, such as one hamlet, when it is split by a dimension.
type Part struct {
	Key   string
	Value formula.Value
}

// BySector splits by kind, for a query whose Regroup turns dossiers into their sectors. See [FilingOf].
const BySector = "sector"

func (q Query) dimension() int {
	if q.By == BySector && q.Regroup != nil {
		q.By = "kind"
	}
	return slices.Index(tally.Dimensions[:], q.By)
}

func (q Query) takes(key string) bool {
	return len(q.Keys) == 0 || slices.Contains(q.Keys, key)
}

func (f *Figures) newTable() *tally.Table {
	clock := tally.Clock{NowMS: f.of.NowMS(), OffsetMinutes: f.of.Pack.OffsetMinutes}
	if f.splits() {
		return tally.New(clock, true)
	}
	// Only kinds, such as procedures, mean the same in all of a province's communes. Hamlets, departments and officers
	// are looked at in one commune at a time, which has few enough records to read them.
	return tally.NewByKind(clock)
}

func (f *Figures) splits() bool {
	communes := 0
	for _, scope := range f.of.Scopes {
		if strings.HasPrefix(string(scope), "c/") {
			communes++
		}
	}
	return communes <= 1
}

// rowOf extracts the values that the figures need from a record. It returns nil if no figure counts the record.
// Only a row that is split by officer needs the record's steps.
func (f *Figures) rowOf(r *views.Record, byOfficer bool) *tally.Row {
	if !r.Shown() && len(r.Paid) == 0 || f.of.Pack.Counted[r.Collection.ID] == nil {
		return nil
	}
	counted := f.of.Pack.Counted[r.Collection.ID]
	var row *tally.Row
	if byOfficer && r.Values[schema.EncryptedComplaint] != true { // That counts for no officer.
		row = r.Row(counted, assignee.DelayedBy)
		facts.AddHolders(row, counted, r.Values)
		assignee.AddApprovers(row, r.Collection, r.Values)
	} else {
		row = r.Row(counted, nil)
	}
	f.addFiling(row, r)
	return row
}

// ErrCounting is returned by queries until all records have been counted.
var ErrCounting = node.Errorf(node.Unavailable, "Máy đang đếm lại các hồ sơ; số liệu sẽ có sau ít phút.", "the records are being counted; the figures will be there shortly")

// withTable calls use with the table as of now, and with the query's scopes.
func (f *Figures) withTable(q Query, use func(t *tally.Table, scopes []string)) error {
	if q.dimension() < 0 && (q.By != "" || len(q.Keys) > 0) {
		return errDimension
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.err != nil {
		return f.err
	}
	if !f.ready {
		return ErrCounting
	}
	f.table.Advance(f.of.NowMS())
	if q.Scopes == nil {
		q.Scopes = f.table.Scopes()
	}
	use(f.table, q.Scopes)
	return nil
}

var errDimension = node.Errorf(node.Invalid, "Chỉ chia được theo một trong: %s.", "a figure is split by one of %s", strings.Join(tally.Dimensions[:], ", "))

// Clock returns the time up to which the figures are computed.
func (f *Figures) Clock() (c tally.Clock, err error) {
	err = f.withTable(Query{Scopes: []string{}}, func(t *tally.Table, _ []string) { c = t.Clock() })
	return c, err
}

// Find returns a figure of the pack.
func (f *Figures) Find(id string) (*schema.Figure, error) {
	figure, ok := f.of.Pack.Figure(id)
	if !ok {
		return nil, node.Errorf(node.NotFound, "Không có chỉ số %q.", "there is no figure %q", id)
	}
	return figure, nil
}

// sums are the counts that some figures are made of, by key, all as of one moment.
type sums struct {
	Query
	known  bool             // whether anything is known of the period
	lacked []*schema.Figure // the counts that a province doesn't send
	of     map[*schema.Figure]map[string]int64
	fall   map[*schema.Figure]int64 // the most that unsent saves can take from a count
}

func (f *Figures) sum(ctx context.Context, q Query, figures []*schema.Figure) (*sums, error) {
	s := &sums{Query: q, fall: map[*schema.Figure]int64{}, of: map[*schema.Figure]map[string]int64{}}
	for _, figure := range figures {
		for _, count := range figure.Counts() {
			s.of[count] = nil
		}
	}
	err := f.withTable(q, func(t *tally.Table, scopes []string) {
		s.known = f.knows(t, q.Range, scopes)
		for count := range s.of {
			if q.lacks(t, count, scopes) {
				s.lacked = append(s.lacked, count)
			}
			s.fall[count] = int64(q.Unsent)
			for scope, unsent := range q.UnsentIn { // a commune can't lose more than it has
				s.fall[count] -= max(0, int64(unsent)-t.Sum(count.Measure, q.Range, []string{scope}))
			}
			if q.By == "" {
				s.of[count] = map[string]int64{"": t.Sum(count.Measure, q.Range, scopes)}
			} else if !f.ReadsRecords(q) {
				s.of[count] = q.sumBy(t, count.Measure, scopes)
			}
		}
	})
	for count, byKey := range s.of {
		if err == nil && byKey == nil {
			s.of[count] = map[string]int64{}
			err = f.each(ctx, q, count, func(hit Hit) bool {
				for key, amount := range hit.byKey {
					s.of[count][key] += amount
				}
				return true
			})
		}
	}
	return s, err
}

// value computes a figure from the sums of the groups whose keys takes accepts. done caches its inputs.
func (s *sums) value(figure *schema.Figure, takes func(string) bool, done map[*schema.Figure]formula.Value) formula.Value {
	v, ok := done[figure]
	if ok || !s.known || slices.Contains(s.lacked, figure) {
		return v
	}
	if figure.Counted != nil {
		v = s.count(figure, takes)
	} else {
		inputs := make([]formula.Value, len(figure.Inputs))
		for i, input := range figure.Inputs {
			inputs[i] = s.value(input, takes, done)
		}
		v = figure.Formula(inputs)
	}
	if figure.Disjoint && !s.Unbounded { // a save is in one register, not in each
		v.Low, v.High = max(v.Low, v.N-float64(s.Unsent)), min(v.High, v.N+float64(s.Unsent))
	}
	done[figure] = v
	return v
}

func (s *sums) count(figure *schema.Figure, takes func(string) bool) formula.Value {
	var sum int64
	for key, n := range s.of[figure] {
		if takes(key) {
			sum += n
		}
	}
	n, doubt := figure.Measure.Number(sum), float64(s.Unsent)
	switch {
	case doubt == 0:
		return formula.Exactly(n)
	case figure.Sum != "" || s.Unbounded:
		return formula.Unbounded(n)
	}
	return formula.Between(n, max(0, n-float64(s.fall[figure])), n+doubt)
}

// Values computes the figures with these ids for a query, in that order. They are unknown for a future period, and
// for one that ended before the records began.
func (f *Figures) Values(ctx context.Context, q Query, ids ...string) (values []formula.Value, err error) {
	figures := make([]*schema.Figure, len(ids))
	for i, id := range ids {
		if figures[i], err = f.Find(id); err != nil {
			return nil, err
		}
	}
	if len(q.Keys) == 0 && q.dimension() >= 0 {
		q.By = ""
	}
	s, err := f.sum(ctx, q, figures)
	if err != nil {
		return nil, err
	}
	done := map[*schema.Figure]formula.Value{}
	for _, figure := range figures {
		values = append(values, s.value(figure, q.takes, done))
	}
	return values, nil
}

// Split returns a figure for each value of q.By that has records in it, in the order of the keys.
func (f *Figures) Split(ctx context.Context, q Query, id string) (parts []Part, err error) {
	figure, err := f.Find(id)
	if err != nil {
		return nil, err
	}
	s, err := f.sum(ctx, q, []*schema.Figure{figure})
	if err != nil {
		return nil, err
	}
	byKey := map[string]map[*schema.Figure]map[string]int64{}
	for count, keys := range s.of {
		for key, n := range keys {
			if n == 0 || !q.takes(key) {
				continue
			}
			if byKey[key] == nil {
				byKey[key] = map[*schema.Figure]map[string]int64{}
			}
			byKey[key][count] = map[string]int64{key: n}
		}
	}
	for _, key := range slices.Sorted(maps.Keys(byKey)) {
		s.of = byKey[key]
		parts = append(parts, Part{key, s.value(figure, q.takes, map[*schema.Figure]formula.Value{})})
	}
	return parts, nil
}
