package lint

import (
	"maps"
	"regexp"
	"slices"
	"strings"
)

const groupsPage = "node/README.md"

// groupRow matches a row of the table of groups: its name, its purpose, and the public packages that belong to it.
var groupRow = regexp.MustCompile("(?m)^\\| (?:`(\\w+)`|the core|the program) \\|[^|]+\\|([^|]*)\\|$")

// PackageTable checks that node's README lists the groups in their order, and assigns each public folder of node to
// exactly one row.
func PackageTable(t *Tree) []Finding {
	public := map[string]int{}
	for dir := range t.packages() {
		if parts := strings.Split(dir, "/"); len(parts) > 1 && parts[0] == "node" && parts[1] != "internal" {
			public[parts[1]] = 0
		}
	}
	var found []Finding
	add := func(what, do string) { found = append(found, Finding{groupsPage, 0, what, do}) }
	var listed []string
	for _, row := range groupRow.FindAllStringSubmatch(string(t.data(groupsPage)), -1) {
		if row[1] != "" {
			listed = append(listed, row[1])
		}
		for name := range strings.FieldsFuncSeq(row[2], func(r rune) bool { return strings.ContainsRune("`, ", r) }) {
			if _, exists := public[name]; exists {
				public[name]++
			} else {
				add("there is no package node/"+name, "remove it from the table of groups")
			}
		}
	}
	if !slices.Equal(listed, groups) {
		add("the table of groups lists others, or in another order", "list "+strings.Join(groups, ", "))
	}
	for _, name := range slices.Sorted(maps.Keys(public)) {
		if public[name] != 1 {
			add("node/"+name+" isn't in exactly one row of the table of groups", "assign it to one")
		}
	}
	return found
}
