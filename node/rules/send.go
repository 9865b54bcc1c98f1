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
	"github.com/vungxa/vungxa/node/engine"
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
func (b *Book) record(d Draft) (map[string]any, error) {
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
	values, err := b.parse(map[string]any{"Loai": d.Kind, "TuNgay": d.From, "DenNgay": d.Until, "CanCu": d.Basis, "NoiDung": encoded.String()})
	if err != nil {
		return nil, err
	}
	w, _ := kind.ruled(c, values)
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

// parse checks typed values of a rule's record.
func (b *Book) parse(values map[string]any) (map[string]any, error) {
	c, _ := b.Pack.Collection(Collection)
	for name, v := range values {
		f, _ := c.Field(name)
		var fault *node.FieldError
		if values[name], fault = f.Parse(v); fault != nil {
			return nil, node.Errorf(node.Invalid, "%[1]s: %[2]s", "%[3]s: %[4]s", f.Label.VI, fault.Message.VI, f.Label.EN, fault.Message.EN)
		}
	}
	return values, nil
}

// Send writes a rule for its communes, and returns its id. A rule for the whole province is also
// written for communes that haven't joined: their offices find it at their first contact.
func (b *Book) Send(ctx context.Context, by string, d Draft) (string, error) {
	values, err := b.record(d)
	if err != nil {
		return "", err
	}
	values["NguoiGui"] = by
	changes := map[crdt.Scope][]engine.Change{}
	if d.Replaces != "" {
		if changes, err = b.endings(d.Replaces, d.lastDayOf); err != nil {
			return "", err
		}
	}
	key := idOf(values)
	for _, c := range b.Communes {
		if len(d.Communes) > 0 && !slices.Contains(d.Communes, c.Code) {
			continue
		}
		scope := crdt.Scope("c/" + c.Code)
		if strings.HasPrefix(d.Replaces, key) {
			changes[scope] = nil // it is the same record, with another last day or other communes
		}
		changes[scope] = append(changes[scope], engine.Change{Collection: Collection, Key: key, Values: values, Anew: true})
	}
	return listedID(values), b.write(ctx, by, changes)
}

// lastDayOf returns when a rule that the draft replaces ends. A day off that moves is withdrawn.
func (d Draft) lastDayOf(old map[string]any) string {
	last := dayBefore(d.From)
	if kind, _ := KindOf(text(old, "Loai")); kind.OneDay() {
		last = dayBefore(text(old, "TuNgay"))
	}
	return min(last, cmp.Or(text(old, "DenNgay"), last))
}

// End gives a rule its last day. Without a day it is withdrawn, as if it had never held.
func (b *Book) End(ctx context.Context, by, id, until string) error {
	parsed, err := b.parse(map[string]any{"DenNgay": until})
	if err != nil {
		return err
	}
	changes, err := b.endings(id, func(old map[string]any) string {
		return cmp.Or(text(parsed, "DenNgay"), dayBefore(text(old, "TuNgay")))
	})
	if err != nil {
		return err
	}
	return b.write(ctx, by, changes)
}

func (b *Book) endings(id string, last func(map[string]any) string) (map[crdt.Scope][]engine.Change, error) {
	changes := map[crdt.Scope][]engine.Change{}
	err := b.Engine.EachPlaced(Collection, func(p engine.Placed) error {
		if listedID(p.Values) == id {
			changes[p.Scope] = []engine.Change{{Collection: Collection, Record: &p.ID, Values: map[string]any{"DenNgay": last(p.Values)}}}
		}
		return nil
	})
	if err == nil && len(changes) == 0 {
		err = node.Errorf(node.NotFound, "Không có quy định này, hoặc có người vừa sửa nó. Hãy xem lại danh sách.", "there is no such rule, or somebody has just changed it; look at the list again")
	}
	return changes, err
}

// write makes one save a commune, so that no office has a rule's end without its successor.
func (b *Book) write(ctx context.Context, by string, changes map[crdt.Scope][]engine.Change) error {
	var saves []engine.Save
	for _, scope := range slices.Sorted(maps.Keys(changes)) {
		saves = append(saves, engine.Save{Officer: by, Keeper: Keeper, Class: crdt.ClassRecords, Scope: scope, Changes: changes[scope]})
	}
	_, err := b.SaveIn(ctx, saves)
	return err
}

func dayBefore(day string) string {
	t, _ := time.Parse(time.DateOnly, day) // checked when the rule was written
	return t.AddDate(0, 0, -1).Format(time.DateOnly)
}

// Preview returns a commune's settings as they are, and as they would be with a draft.
func (b *Book) Preview(d Draft, commune string) (before, after Records, err error) {
	values, err := b.record(d)
	held := map[string][]engine.Placed{}
	return preview{b, commune, held, Draft{}, nil}, preview{b, commune, held, d, values}, err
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
			p.Values["DenNgay"] = v.draft.lastDayOf(p.Values)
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
		if communeOf(p) == v.commune {
			v.held[collection] = append(v.held[collection], p)
		}
		return nil
	})
}
