package lint

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

const (
	groupsDir  = "node/"
	groupsPage = "node/README.md"
)

// groups are the folders of node, from the lowest up.
var groups = []string{
	"base", "storage", "records", "packs", "feature", "ml", "office", "machine", "peers", "privacy", "server", "app",
	"cmd", "testkit",
}

// groupOf returns the folder of node that dir lies in, or "" for node itself and whatever lies outside it.
func groupOf(dir string) string {
	if rest, inNode := strings.CutPrefix(dir, groupsDir); inNode {
		return top(rest)
	}
	return ""
}

// Groups finds packages of node that lie in no group, and imports of a higher group. The package node itself is below
// all groups. Tests may import any.
func Groups(t *Tree) []Finding {
	var found []Finding
	for f := range t.Source {
		if top(f.Path) != "node" {
			continue
		}
		from := groupOf(f.Dir())
		if from != "" && !slices.Contains(groups, from) {
			found = append(found, Finding{f.Path, 0, from + " is no group",
				"move the package into one of " + strings.Join(groups, ", ")})
			continue
		}
		for spec, p := range f.imports {
			to := groupOf(strings.TrimPrefix(p, Module+"/"))
			if slices.Index(groups, to) > slices.Index(groups, from) {
				found = append(found, f.at(spec, fmt.Sprintf("%s imports the group %s, which is above it", f.Dir(), to),
					"take what you need as a parameter, or move it down"))
			}
		}
	}
	return found
}

var groupRow = regexp.MustCompile("(?m)^\\| `(\\w+)` \\|")

// groupTable checks that node's README lists the groups in their order.
func groupTable(t *Tree) []Finding {
	var listed []string
	for _, row := range groupRow.FindAllSubmatch(t.data(groupsPage), -1) {
		listed = append(listed, string(row[1]))
	}
	if slices.Equal(listed, groups) {
		return nil
	}
	return []Finding{{groupsPage, 0, "the table of groups lists others, or in another order",
		"list " + strings.Join(groups, ", ")}}
}

// data returns a file's content, or nil if the tree has no such file.
func (t *Tree) data(path string) []byte {
	if i := slices.IndexFunc(t.Files, func(f *File) bool { return f.Path == path }); i >= 0 {
		return t.Files[i].Data
	}
	return nil
}
