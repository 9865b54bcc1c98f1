package handouts

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file says what a row's entries mean together. It depends on no clock, and on no order of arrival.

// The kinds of entry. The last two are about the whole hand-out.
const (
	listed   = "listed"
	removed  = "removed"
	paid     = "paid"
	back     = "back"    // takes back the row's only tick, or its only payment and then the repeats of that
	dropped  = "dropped" // takes back one of several
	one      = "one"
	two      = "two"
	kept     = "kept"
	closed   = "closed"
	reopened = "reopened"
)

type amount struct {
	money int64
	goods schema.Fixed
}

func (a amount) plus(b amount) amount { return amount{a.money + b.money, a.goods + b.goods} }

// share is who gets what. Its IDs are those of records, and any of them may be empty.
type share struct {
	household, resident, damage string // the resident is the household's head, or the person whom the row is for
	hamlet                      string
	people                      int64
	amount
	proxy, proxyName string // who receives or has signed instead: a resident, or else a typed name
}

type entry struct {
	id, row, kind string
	step          int64 // how many entries of the row its author had
	share
	name    string   // of someone who has no record; only her row's first listing has it, so one erasure takes it
	about   []string // the entries that it replaces or settles, or the warnings that it answers
	counted []string // of a settlement: the ticks that are payments; of a listing: see [taking]
	known   string   // of a closing: the positions in the logs up to which it knew the entries

	reason, officer, day string
	at                   []crdt.Pos
}

func text(values map[string]any, field string) string { return fields.Text(field).Get(values) }

func amountIn(values map[string]any) amount {
	goods, _ := values["Luong"].(schema.Fixed)
	return amount{fields.Number("Tien").Get(values), goods}
}

func entryOf(held engine.Held) (*entry, error) {
	e := entryIn(held.ID, held.Values)
	at, err := engine.ParseVersion(held.Version)
	e.at = at
	return e, err
}

func entryIn(id crdt.RecordID, v map[string]any) *entry {
	e := &entry{
		id: id.String(), row: text(v, FieldRow), kind: text(v, "Viec"), step: fields.Number("Buoc").Get(v),
		share: share{
			text(v, FieldHousehold), text(v, FieldResident), text(v, FieldDamage), text(v, FieldHamlet),
			fields.Number("SoKhau").Get(v), amountIn(v), text(v, FieldProxy), text(v, "TenNguoiNhan"),
		},
		about: strings.Fields(text(v, "Ve")), counted: strings.Fields(text(v, "DuocTinh")), known: text(v, "DaBiet"),
		reason: text(v, "LyDo"), officer: text(v, "CanBo"), day: text(v, "Ngay"),
	}
	if e.kind == listed && e.step == 0 && e.household+e.resident+e.damage == "" {
		e.name, e.proxyName = e.proxyName, ""
	}
	return e
}

// NamesItsRecipient reports whether an entry has the name of someone without a record, whose row it begins.
func NamesItsRecipient(values map[string]any) bool {
	return entryIn(crdt.RecordID{}, values).name != ""
}

func (e *entry) values(handout string) map[string]any {
	all := map[string]any{
		FieldHandout: handout, FieldRow: e.row, "Viec": e.kind, "Buoc": e.step, FieldHousehold: e.household,
		FieldResident: e.resident, FieldDamage: e.damage, FieldHamlet: e.hamlet, "SoKhau": e.people, "Tien": e.money,
		"Luong": e.goods, FieldProxy: e.proxy, "TenNguoiNhan": cmp.Or(e.name, e.proxyName),
		"Ve": strings.Join(e.about, " "), "DuocTinh": strings.Join(e.counted, " "), "DaBiet": e.known,
		"LyDo": e.reason, "CanBo": e.officer, "Ngay": e.day,
	}
	for name, value := range all {
		if value == "" || value == int64(0) || value == schema.Fixed(0) {
			delete(all, name)
		}
	}
	return all
}

func ids(entries []*entry) (all []string) {
	for _, e := range entries {
		all = append(all, e.id)
	}
	return all
}

func where(entries []*entry, holds func(*entry) bool) []*entry {
	return slices.DeleteFunc(slices.Clone(entries), func(e *entry) bool { return !holds(e) })
}

func ofKind(entries []*entry, kinds ...string) []*entry {
	return where(entries, func(e *entry) bool { return slices.Contains(kinds, e.kind) })
}

// standing returns those of some entries that none of the others is about.
func standing(entries, others []*entry) []*entry {
	return where(entries, func(e *entry) bool {
		return !slices.ContainsFunc(others, func(other *entry) bool { return slices.Contains(other.about, e.id) })
	})
}

// row is what the entries about one household or person say.
type row struct {
	id      string
	entries []*entry
	share
	removed, disputed bool

	listings, settlements []*entry // that nothing has replaced
	ticks                 []*entry // that weren't taken back
	sure, open            []*entry // the ticks that are payments, and those that may only repeat another
}

func rowOf(id string, entries []*entry) *row {
	slices.SortFunc(entries, func(a, b *entry) int { return cmp.Or(cmp.Compare(a.step, b.step), cmp.Compare(a.id, b.id)) })
	r := &row{id: id, entries: entries}
	listings, settlements := ofKind(entries, listed, removed), ofKind(entries, one, two)
	r.listings, r.settlements = standing(listings, listings), standing(settlements, settlements)
	r.ticks = standing(ofKind(entries, paid), ofKind(entries, back, dropped))
	r.sure, r.open = r.count()

	// Until a dispute is settled, nobody drops off the list, and the smaller amount holds. A tick stands in for a
	// listing that is still on its way.
	shown := slices.Clone(r.listings)
	if len(shown) == 0 {
		shown = ofKind(entries, paid)
	}
	if len(shown) == 0 {
		return nil
	}
	first := slices.MinFunc(shown, func(a, b *entry) int {
		return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.money, b.money), cmp.Compare(a.goods, b.goods))
	})
	r.share, r.removed = first.share, first.kind == removed
	r.disputed = slices.ContainsFunc(r.listings, func(e *entry) bool {
		return e.kind != first.kind || !r.removed && e.share != first.share
	})
	return r
}

// count applies the settlements to the ticks. They hold only if they agree, and one of them knew all that count.
func (r *row) count() (sure, open []*entry) {
	for _, tick := range r.ticks {
		knew := where(r.settlements, func(s *entry) bool { return slices.Contains(s.about, tick.id) })
		counts := where(knew, func(s *entry) bool { return slices.Contains(s.counted, tick.id) })
		switch {
		case len(knew) == 0:
			open = append(open, tick)
		case len(counts) == len(knew):
			sure = append(sure, tick)
		case len(counts) > 0:
			return nil, r.ticks
		}
	}
	knewAll := func(s *entry) bool { return len(standing(sure, []*entry{s})) == 0 }
	if len(sure) == 0 || !slices.ContainsFunc(r.settlements, knewAll) {
		return nil, r.ticks
	}
	return sure, open
}

// typedName returns the name of a row for someone who has no record.
func (r *row) typedName() string { return r.entries[0].name }

func (r *row) isUnsettled() bool { return len(r.open) > 0 && len(r.sure)+len(r.open) > 1 }

// paid returns the least and the most that has gone out.
func (r *row) paid() (low, high amount) {
	for _, tick := range r.sure {
		low, high = low.plus(tick.amount), high.plus(tick.amount)
	}
	for i, tick := range r.open {
		if high = high.plus(tick.amount); len(r.sure) == 0 && i == 0 {
			low = tick.amount
		} else if len(r.sure) == 0 {
			low = amount{min(low.money, tick.money), min(low.goods, tick.goods)}
		}
	}
	return low, high
}
