package rules

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// Kind describes a collection of settings for which the province may issue rules.
type Kind struct {
	Collection string
	Same       []string // the fields that identify a setting; none means there is only one
	From       string   // the field with the first day
	Until      string   // the field with the last day; "" if only rules have one
	Basis      string   // the field with the legal basis; "" if only rules have one
}

// Kinds lists all kinds of rules, in display order.
var Kinds = []Kind{
	{Collection: Procedures, Same: []string{"Ma"}, From: "TuNgay", Basis: "CanCu"},
	{Collection: "office_days", Same: []string{"Ngay"}, From: "Ngay", Basis: "CanCu"},
	{Collection: "office_hours", From: "TuNgay"},
	{Collection: "terms", Same: []string{"So", "LinhVuc"}, From: "TuNgay", Basis: "CanCu"},
	{Collection: "copy_fees", From: "TuNgay", Basis: "CanCu"},
	{Collection: "attestation_fees", From: "TuNgay", Basis: "CanCu"},
	{Collection: "attestation_wordings", From: "TuNgay", Basis: "CanCu"},
	{Collection: "pension_rules", From: "TuNgay", Basis: "CanCu"},
	{Collection: "slip_forms", Same: []string{"Phieu"}, From: "TuNgay"},
	{Collection: "code_items", Same: []string{"DanhSach", "Ma"}, From: "TuNgay", Until: "DenNgay", Basis: "CanCu"},
}

// KindOf returns the Kind for a collection.
func KindOf(collection string) (Kind, bool) {
	i := slices.IndexFunc(Kinds, func(k Kind) bool { return k.Collection == collection })
	if i < 0 {
		return Kind{}, false
	}
	return Kinds[i], true
}

// OneDay reports whether a setting of this kind applies only to its first day.
func (k Kind) OneDay() bool { return slices.Contains(k.Same, k.From) }

// Fields names the fields that a rule has besides its days and its basis.
func (k Kind) Fields(c *schema.Collection) (names []string) {
	for _, f := range c.Fields {
		if !slices.Contains([]string{k.From, k.Until, k.Basis, c.KeyField}, f.Name) {
			names = append(names, f.Name)
		}
	}
	return names
}

// Word is one version of a setting: the built-in default, a province's rule or the office's own.
type Word struct {
	Values   map[string]any // as the office's collection has them
	From     string         // its first day; "" means always
	Until    string         // its last day; "" means no end
	Basis    string         // its legal basis
	Province bool           // false for the office's own and for a default
	Record   crdt.RecordID  // zero for a built-in default
	// WholeYear reports that it is a day of a calendar which the province has confirmed for that day's year.
	WholeYear bool
	// FromCentre reports that it is a rule which the province has passed on from the centre.
	FromCentre bool

	said   string // the day by which it is sorted
	madeMS int64  // orders the rules of one day
}

// On reports whether the setting applies on a day.
func (w Word) On(day string) bool { return w.From <= day && (w.Until == "" || day <= w.Until) }

// Records is the access to an office's records that this package needs.
type Records interface {
	EachRecord(collection string, f func(id crdt.RecordID, madeMS int64, values map[string]any) error) error
}

// Words returns all versions of the settings in a collection, by increasing precedence. It omits rules that were
// withdrawn before their first day.
func Words(records Records, pack *schema.Pack, collection string) ([]Word, error) {
	all, err := allWords(records, pack, collection, rulesOf(collection)...)
	return slices.DeleteFunc(all, Word.isWithdrawn), err
}

// DaysSince is [Words] for the days off, of which each year brings a dozen. It may omit those before a year.
func DaysSince(records Records, pack *schema.Pack, year int) ([]Word, error) {
	first := time.Date(year, time.January, 1, 0, 0, 0, 0, pack.Zone())
	since := subset.Dated{Field: stored.From.Name(), FromMS: first.UnixMilli(), ToMS: math.MaxInt64}
	all, err := allWords(records, pack, daysCollection, since)
	return slices.DeleteFunc(all, Word.isWithdrawn), err
}

// rulesOf returns the subsets that have the province's rules for a collection.
func rulesOf(collection string) []subset.Subset {
	return []subset.Subset{
		subset.Equal{Field: stored.Kind.Name(), Value: collection},
		subset.Equal{Field: stored.Kind.Name(), Value: collection + replacing}, subset.Damaged{},
	}
}

// On returns the version that applies on a day, for a collection that has only one setting.
func On(records Records, pack *schema.Pack, collection, day string) (current Word, err error) {
	words, err := Words(records, pack, collection)
	for _, w := range words {
		if w.On(day) {
			current = w
		}
	}
	return current, err
}

// ByField returns for each field the last of the words that apply on a day and have a value for it. It is for settings
// in which an empty field keeps the earlier value.
func ByField(words []Word, day string) map[string]Word {
	last := map[string]Word{}
	for _, w := range words {
		for name, value := range w.Values {
			if value != nil && w.On(day) {
				last[name] = w
			}
		}
	}
	return last
}

func (w Word) isWithdrawn() bool { return w.Province && w.Until != "" && w.Until < w.From }

// allWords is like Words, but includes withdrawn rules. It may omit the rules that are in none of the subsets.
func allWords(records Records, pack *schema.Pack, collection string, among ...subset.Subset) ([]Word, error) {
	return wordsAmong(records, pack, collection, among, nil)
}

func defaultWords(pack *schema.Pack, collection string) (all []Word) {
	kind, _ := KindOf(collection)
	if c, known := pack.Collection(collection); known {
		for _, row := range c.Defaults {
			all = append(all, kind.own(row, ""))
		}
	}
	return all
}

// wordsAmong is like allWords. Unless own is nil, it may also omit the office's settings that are outside it.
func wordsAmong(records Records, pack *schema.Pack, collection string, among, own []subset.Subset) ([]Word, error) {
	kind, ok := KindOf(collection)
	c, known := pack.Collection(collection)
	if !ok || !known {
		return nil, fmt.Errorf("the settings %q have no words", collection)
	}
	all := defaultWords(pack, collection)
	rules, _ := pack.Collection(Collection)
	rules = cmp.Or(rules, &schema.Collection{ID: Collection}) // A pack may have none.
	err := subset.Each(records, rules, among, func(id crdt.RecordID, madeMS int64, values map[string]any) error {
		if collectionOf(values) != collection {
			return nil
		}
		if w, ok := kind.ruled(c, values); ok {
			w.Record, w.madeMS = id, madeMS
			all = append(all, w)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	byAge := func(a, b Word) int { return cmp.Compare(a.madeMS, b.madeMS) }
	slices.SortStableFunc(all, byAge)
	firstOwn := len(all)
	addOwn := func(id crdt.RecordID, madeMS int64, values map[string]any) error {
		w := kind.own(values, dayOf(pack, madeMS))
		w.Record, w.madeMS = id, madeMS
		all = append(all, w)
		return nil
	}
	if own == nil {
		err = records.EachRecord(collection, addOwn)
	} else {
		err = subset.Each(records, c, own, addOwn)
	}
	slices.SortStableFunc(all[firstOwn:], byAge) // of the office's own for one day, the latest counts
	slices.SortStableFunc(all, func(a, b Word) int { return cmp.Compare(a.said, b.said) })
	return all, err
}

// own converts an office's own setting, written on the day made, to a Word. Without a first day it has always applied,
// and is sorted by made.
func (k Kind) own(values map[string]any, made string) Word {
	w := Word{
		Values: values, From: fields.Text(k.From).Get(values), Until: fields.Text(k.Until).Get(values),
		Basis: fields.Text(k.Basis).Get(values),
	}
	w.said = cmp.Or(w.From, made)
	return w
}

// ruled converts a province's rule to a Word of collection c. It omits what only a newer program knows.
func (k Kind) ruled(c *schema.Collection, values map[string]any) (w Word, ok bool) {
	w = Word{
		Values: map[string]any{}, Province: true, FromCentre: stored.FromCentre.Get(values),
		From: stored.From.Get(values), Until: stored.Until.Get(values), Basis: stored.Basis.Get(values),
	}
	w.said = w.From
	var raw map[string]any
	if err := json.Unmarshal([]byte(stored.Content.Get(values)), &raw); err != nil {
		return w, false
	}
	w.WholeYear = raw[wholeYear] == true
	for _, f := range c.Fields {
		if v, fault := f.Parse(raw[f.Name]); fault == nil && v != nil {
			w.Values[f.Name] = v
		}
	}
	for field, v := range map[string]string{k.From: w.From, k.Until: w.Until, k.Basis: w.Basis} {
		if field != "" && v != "" {
			w.Values[field] = v
		}
	}
	return w, true
}

func dayOf(pack *schema.Pack, ms int64) string {
	return time.UnixMilli(ms).In(pack.Zone()).Format(time.DateOnly)
}
