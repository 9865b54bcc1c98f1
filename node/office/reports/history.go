package reports

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// revision is an answer with its values, and its place among the commune's other answers.
type revision struct {
	answer
	by      string
	device  crdt.Device
	values  form.Values
	cells   map[cellKey]*form.Input
	changed form.Values        // the cells that its author changed by hand; nil if that isn't known
	saw     map[*revision]bool // the answers that its author is known to have seen, also through others
	parents []*revision        // those that it started from
	list    damages.Version    // of the household list that it counted
	// incomplete is set if it also carries the changes of an answer that hasn't arrived.
	incomplete bool

	// An older program doesn't name what it saw. It started from one of the bases.
	legacy bool
	bases  []*revision
}

func (v *revision) value(key cellKey) string {
	if in := v.cells[key]; in != nil {
		return v.values[in.Ref]
	}
	return ""
}

// history reads a commune's answers, each after those that it saw. It leaves out an unreadable one, unless that is
// the last.
func (d *Desk) history(ctx context.Context, f *form.Form, p *part) (all []*revision, err error) {
	for _, a := range p.answers {
		record, err := d.Engine.Get(ctx, a.storedIn(), a.id)
		if err != nil {
			return nil, err
		}
		v := &revision{answer: a, by: record.CreatedBy, device: record.Origin.Device, saw: map[*revision]bool{}}
		v.values, err = form.Decode(joined(answers.Cells.Get(record.Values)))
		if err == nil && answers.Changed.Has(record.Values) {
			v.changed, err = form.Decode(joined(answers.Changed.Get(record.Values)))
		}
		if node.CodeOf(err) == node.Invalid && a != p.latest() {
			continue
		}
		if err != nil {
			return nil, err
		}
		v.cells, v.list = cellsOf(f, v.values), damages.ParseVersion(a.basis)
		v.link(all, strings.Fields(a.seen))
		all = append(all, v)
	}
	return all, nil
}

// link works out which of the earlier answers v saw, given the IDs that it names.
func (v *revision) link(earlier []*revision, named []string) {
	v.legacy = len(named) == 0 && v.changed == nil
	if v.legacy {
		v.bases = filter(earlier, func(e *revision) bool { return e.number == v.number-1 })
	}
	v.parents = filter(earlier, func(e *revision) bool {
		if v.legacy {
			return e.device == v.device && e.number < v.number || len(v.bases) == 1 && e == v.bases[0]
		}
		return slices.Contains(named, e.id.String())
	})
	for _, parent := range v.parents {
		v.saw[parent] = true
		maps.Copy(v.saw, parent.saw)
	}
	v.incomplete = len(v.parents) < len(named)
}

func filter[T any](all []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(x T) bool { return !keep(x) })
}

// rowKey identifies a row of a list by its name, since two machines put different hamlets into the same row.
type rowKey struct {
	table *form.Table
	name  string
	nth   int // among the rows of that name; for a row without a name, its index
}

// tonePlaces undoes a setting in which Vietnamese keyboards differ: the same keys give "Hòa" or "Hoà".
var tonePlaces = strings.NewReplacer(
	"òa", "oà", "óa", "oá", "ỏa", "oả", "õa", "oã", "ọa", "oạ",
	"òe", "oè", "óe", "oé", "ỏe", "oẻ", "õe", "oẽ", "ọe", "oẹ",
	"ùy", "uỳ", "úy", "uý", "ủy", "uỷ", "ũy", "uỹ", "ụy", "uỵ")

// nameKey returns the form in which the names of rows are compared.
func nameKey(name string) string { return tonePlaces.Replace(strings.ToLower(name)) }

// cellKey identifies a cell across answers. In a list, ref has only the column.
type cellKey struct {
	row rowKey
	ref form.Ref
}

// cellsOf returns the inputs of a filled-in form.
func cellsOf(f *form.Form, v form.Values) map[cellKey]*form.Input {
	cells, rows, namesakes := map[cellKey]*form.Input{}, map[form.Ref]rowKey{}, map[rowKey]int{}
	for _, in := range f.Inputs(v) {
		t := in.Table
		if !t.Grows() {
			cells[cellKey{ref: in.Ref}] = in
			continue
		}
		nameCell := t.At(t.Index(in.Ref), t.NameColumn)
		if _, known := rows[nameCell]; !known {
			name, nth := rowKey{table: t, name: nameKey(v[nameCell])}, t.Index(in.Ref)
			if name.name != "" {
				nth = namesakes[name]
				namesakes[name]++
			}
			rows[nameCell] = rowKey{t, name.name, nth}
		}
		cells[cellKey{rows[nameCell], form.Ref{Col: in.Col}}] = in
	}
	return cells
}
