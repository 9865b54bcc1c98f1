package reports

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// renaming is a row's earlier and later name, as nameKey gives them.
type renaming struct{ from, to string }

// renamedHamlets returns the hamlets of a commune whose name isn't their original one.
func (d *Desk) renamedHamlets(scope crdt.Scope) ([]renaming, error) {
	c, known := d.Pack().Collection("hamlets")
	if !known {
		return nil, nil
	}
	revision := d.Engine.Revision(c.ID)
	all, err := cached(&d.kept, "hamlets", fmt.Sprint(revision), func() (map[crdt.Scope][]renaming, error) {
		all := map[crdt.Scope][]renaming{}
		return all, d.Engine.EachPlaced(c.ID, func(p engine.Placed) error {
			if original := fields.Text(c.CodeField).Get(p.Values); original != "" {
				name := fields.Text(c.TitleField).Get(p.Values)
				all[p.Scope] = append(all[p.Scope], renaming{nameKey(original), nameKey(name)})
			}
			return nil
		})
	})
	if node.CodeOf(err) == node.Damaged {
		return all[scope], nil // A damaged hamlet must not hide a report of casualties.
	}
	return all[scope], err
}

// aliases maps the other names of a list's rows to the one by which they are merged.
type aliases map[string]string

func (a aliases) key(name string) string { return cmp.Or(a[nameKey(name)], nameKey(name)) }

func (a aliases) same(x, y string) bool { return a.key(x) == a.key(y) }

// joinRenamedRows gives the rows of a list that were renamed the same key in all answers. A row is renamed if its
// hamlet was, or if an answer has put a new name in the place of one that it saw.
func joinRenamedRows(history []*revision, t *form.Table, hamlets []renaming) aliases {
	names, renamings := map[*revision][]string{}, slices.Clone(hamlets)
	for _, v := range history {
		names[v] = v.rowNames(t)
		for _, parent := range v.parents {
			for row := range min(len(names[parent]), len(names[v])) {
				had := func(parent *revision) bool { return slices.Contains(names[parent], names[v][row]) }
				if !slices.ContainsFunc(v.parents, had) {
					renamings = append(renamings, renaming{names[parent][row], names[v][row]})
				}
			}
		}
	}
	joined := aliases{}
	for _, r := range renamings {
		from, to := joined.key(r.from), joined.key(r.to)
		has := func(v *revision, key string) bool {
			return slices.ContainsFunc(names[v], func(name string) bool { return joined.key(name) == key })
		}
		// Names that somebody has listed side by side are two rows.
		apart := func(v *revision) bool { return has(v, from) && has(v, to) }
		if from == "" || to == "" || from == to || slices.ContainsFunc(history, apart) {
			continue
		}
		for name, key := range joined {
			if key == to {
				joined[name] = from
			}
		}
		joined[to] = from
	}
	for _, v := range history {
		cells := maps.Clone(v.cells)
		clear(v.cells)
		for key, in := range cells {
			if key.row.table == t {
				key.row.name = joined.key(key.row.name)
			}
			v.cells[key] = in
		}
	}
	return joined
}

// rowNames returns the name of each row of a list.
func (v *revision) rowNames(t *form.Table) (names []string) {
	for key, in := range v.cells {
		if key.row.table == t {
			row := t.Index(in.Ref)
			names = append(names, make([]string, max(0, row+1-len(names)))...)
			names[row] = key.row.name
		}
	}
	return names
}
