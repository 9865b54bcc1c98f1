package rules

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Draft is a rule that hasn't been sent.
type Draft struct {
	Kind               string
	Values             map[string]any // parsed by the kind's collection
	From, Until, Basis string
	Communes           []string // none: the whole province
	Replaces           string   // a rule that ends where this one begins
}

// record checks a draft as an office's own setting is checked, and returns the values of its record.
func (b *Book) record(d Draft) ([]fields.Value, error) {
	kind, c, ok := b.kind(d.Kind)
	_, errFrom := time.Parse(time.DateOnly, d.From)
	switch {
	case !ok:
		return nil, node.Errorf(node.Invalid, "Tỉnh không quy định được về %q.", "a province makes no rules about %q", d.Kind)
	case errFrom != nil || d.Until != "" && d.Until < d.From:
		return nil, node.Errorf(node.Invalid, "Cần có ngày đầu, và ngày cuối không được trước ngày đầu.", "a rule needs a first day, and its last day can't be before that")
	case strings.TrimSpace(d.Basis) == "":
		return nil, node.Errorf(node.Invalid, "Hãy ghi căn cứ: số, ngày và cơ quan ban hành.", "name the basis: its number, date and issuer")
	}
	content := maps.Clone(d.Values)
	maps.DeleteFunc(content, func(name string, v any) bool {
		return v == nil || name == kind.From || name == kind.Until || name == kind.Basis
	})
	var encoded strings.Builder
	encoder := json.NewEncoder(&encoded)
	encoder.SetEscapeHTML(false) // a slip is mostly HTML
	if err := encoder.Encode(content); err != nil {
		return nil, err
	}
	values, err := stored.Parse(b.Pack, stored.Kind.Set(storedKind(d.Kind, encoded.String())), stored.From.Set(d.From),
		stored.Until.Set(d.Until), stored.Basis.Set(d.Basis), stored.Content.Set(encoded.String()))
	if err != nil {
		return nil, err
	}
	w, _ := kind.ruled(c, fields.Values(values...))
	if faults := append(c.Validate(w.Values, true), outOfRange(content)...); len(faults) > 0 {
		return nil, &node.Error{Code: node.Invalid, Fields: faults, Message: node.Text{VI: "Quy định có chỗ cần sửa.", EN: "some fields of the rule have to be corrected"}}
	}
	return values, nil
}

// outOfRange refuses numbers that no term or fee can be.
func outOfRange(values map[string]any) (faults []node.FieldError) {
	for name, v := range values {
		if n, ok := v.(int64); ok && (n < 0 || n > 1e9) {
			faults = append(faults, node.FieldError{Field: name, Message: node.Text{VI: "cần một số từ 0 đến 1 tỷ", EN: "give a number from 0 to a billion"}})
		}
	}
	return faults
}

// newEdition returns the change that writes a rule. A commune that has the rule keeps its one record, which then
// counts as the latest rule of its day.
func newEdition(values []fields.Value) engine.Change {
	change := stored.Put(idOf(fields.Values(values...)), values...)
	change.Anew = true
	return change
}

// Send writes a rule for its communes, and returns its ID. A rule for the whole province is also written for communes
// that haven't joined: their offices find it at their first contact. Sending the same draft again completes an
// interrupted attempt.
func (b *Book) Send(ctx context.Context, by string, d Draft) (string, error) {
	values, err := b.record(d)
	if err != nil {
		return "", err
	}
	rule := newEdition(append(values, stored.By.Set(by)))
	id := listedID(rule.Values)
	if err := b.refuseOutranked(d, rule.Values); err != nil {
		return "", err
	}
	endings, err := b.endings(d, id)
	if err != nil {
		return "", err
	}
	// Each commune gets one save, so that no office has a rule's end without its successor. Communes in which the old
	// rule only ends come last, so that a retry always finds the old rule or the new one.
	out := downlink.NewOutbox(stored, by)
	for _, c := range b.Communes {
		if len(d.Communes) > 0 && !slices.Contains(d.Communes, c.Code) {
			continue
		}
		scope := downlink.ScopeOf(c.Code)
		sameRecord := strings.HasPrefix(d.Replaces, rule.Key) // only its last day or its communes change
		if ending, ends := endings[scope]; ends && !sameRecord {
			out.Add(scope, ending, rule)
		} else {
			out.Add(scope, rule)
		}
		delete(endings, scope)
	}
	for _, scope := range slices.Sorted(maps.Keys(endings)) {
		out.Add(scope, endings[scope])
	}
	return id, out.Send(ctx, b.SaveIn)
}

var errNoRule error = node.Errorf(node.NotFound,
	"Không có quy định này, hoặc có người vừa sửa nó. Hãy xem lại danh sách.",
	"there is no such rule, or somebody has just changed it; look at the list again")

// endings returns, by commune, the changes that end the rule which a draft replaces. That rule must still exist,
// unless an earlier attempt has already written its successor.
func (b *Book) endings(d Draft, successor string) (map[crdt.Scope]engine.Change, error) {
	if d.Replaces == "" {
		return nil, nil
	}
	old, err := b.copiesOf(d.Replaces)
	if err != nil {
		return nil, err
	}
	if len(old) == 0 {
		if written, err := b.copiesOf(successor); err != nil || len(written) == 0 {
			return nil, cmp.Or(err, errNoRule)
		}
	}
	endings := map[crdt.Scope]engine.Change{}
	for _, p := range old {
		endings[p.Scope] = stored.Update(p.ID, stored.Until.Set(d.lastDayOf(p.Values)))
	}
	return endings, nil
}

// lastDayOf returns when a rule that the draft replaces ends. A day off that moves is withdrawn.
func (d Draft) lastDayOf(old map[string]any) string {
	last := dayBefore(d.From)
	if kind, _ := KindOf(collectionOf(old)); kind.OneDay() {
		last = dayBefore(stored.From.Get(old))
	}
	return min(last, cmp.Or(stored.Until.Get(old), last))
}

// End sets a rule's last day. An empty day withdraws the rule, as if it had never applied.
func (b *Book) End(ctx context.Context, by, id, until string) error {
	parsed, err := stored.Parse(b.Pack, stored.Until.Set(until))
	if err != nil {
		return err
	}
	copies, err := b.copiesOf(id)
	if err != nil || len(copies) == 0 {
		return cmp.Or(err, errNoRule)
	}
	last := cmp.Or(stored.Until.Get(fields.Values(parsed...)), dayBefore(stored.From.Get(copies[0].Values)))
	return downlink.Withdraw(ctx, stored, b.SaveIn, by, copies, stored.Until.Set(last))
}

func dayBefore(day string) string {
	t, _ := time.Parse(time.DateOnly, day) // checked when the rule was written
	return t.AddDate(0, 0, -1).Format(time.DateOnly)
}

// Preview returns a commune's settings as they are, and as they would be with a draft.
func (b *Book) Preview(d Draft, commune string) (before, after Records, err error) {
	values, err := b.record(d)
	held := map[string][]engine.Placed{}
	return preview{b, commune, held, Draft{}, nil}, preview{b, commune, held, d, fields.Values(values...)}, err
}

// ForEveryone returns the records of an office that has no settings of its own, and only the rules that a server has
// sent to all.
func (b *Book) ForEveryone() (Records, error) {
	listed, err := b.listedCopies()
	if err != nil {
		return nil, err
	}
	listed = slices.DeleteFunc(listed, func(copies []sentCopy) bool { return len(copies) != len(b.Communes) })
	for i, copies := range listed {
		listed[i] = copies[:1]
	}
	records, err := b.recordsOf(listed)
	return onlyRules(records), err
}

type onlyRules map[crdt.RecordID]engine.Placed

func (r onlyRules) EachRecord(collection string, f func(crdt.RecordID, int64, map[string]any) error) error {
	if collection != Collection {
		return nil
	}
	byStamp := func(a, b engine.Placed) int { return cmp.Compare(a.Stamp, b.Stamp) }
	for _, p := range slices.SortedFunc(maps.Values(r), byStamp) {
		if err := f(p.ID, p.MadeMS, p.Values); err != nil {
			return err
		}
	}
	return nil
}

type preview struct {
	book    *Book
	commune string
	held    map[string][]engine.Placed // by collection, read once
	draft   Draft
	values  map[string]any // of the draft; nil: without it
}

func (v preview) EachRecord(collection string, f func(crdt.RecordID, int64, map[string]any) error) error {
	if err := v.read(collection); err != nil {
		return err
	}
	drafted := v.values != nil && collection == Collection
	for _, p := range v.held[collection] {
		if drafted && listedID(p.Values) == v.draft.Replaces {
			p.Values = maps.Clone(p.Values)
			p.Values[stored.Until.Name()] = v.draft.lastDayOf(p.Values)
		}
		if err := f(p.ID, p.MadeMS, p.Values); err != nil {
			return err
		}
	}
	if drafted {
		return f(crdt.RecordID{}, math.MaxInt64, v.values)
	}
	return nil
}

func (v preview) read(collection string) error {
	if _, done := v.held[collection]; done {
		return nil
	}
	v.held[collection] = nil
	return v.book.Engine.EachPlaced(collection, func(p engine.Placed) error {
		if downlink.CommuneOf(p.Scope) == v.commune {
			v.held[collection] = append(v.held[collection], p)
		}
		return nil
	})
}
