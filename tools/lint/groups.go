package lint

import (
	"fmt"
	"slices"
	"strings"
)

const groupsDir = "node/internal/"

// groups are the folders of node/internal, from the lowest up.
var groups = []string{
	"base", "feature", "people", "office", "machine", "peers", "personal", "citizens", "joining", "server",
	"diagnostics", "testkit",
}

// groupOf returns the group that a folder lies in, and whether it lies in node/internal at all.
func groupOf(dir string) (group string, internal bool) {
	rest, internal := strings.CutPrefix(dir, groupsDir)
	group, _, _ = strings.Cut(rest, "/")
	return group, internal
}

// Groups finds packages of node/internal that lie in no group, and imports of a higher group. Tests may import any.
func Groups(t *Tree) []Finding {
	var found []Finding
	for f := range t.Source {
		from, internal := groupOf(f.Dir())
		if !internal {
			continue
		}
		if !slices.Contains(groups, from) {
			found = append(found, Finding{f.Path, 0, from + " is no group",
				"move the package into one of " + strings.Join(groups, ", ")})
			continue
		}
		for spec, p := range f.imports {
			to, internal := groupOf(strings.TrimPrefix(p, Module+"/"))
			if internal && slices.Index(groups, to) > slices.Index(groups, from) {
				found = append(found, f.at(spec, fmt.Sprintf("the group %s imports %s, which is above it", from, to),
					"take what you need as a parameter, or move it down"))
			}
		}
	}
	return found
}

// httpLayer finds features that import node/app/api, directly or through another package. Tests and their kit may.
func httpLayer(t *Tree) []Finding {
	imports := map[string][]string{} // by package
	for f := range t.Source {
		for _, p := range f.imports {
			imports[Module+"/"+f.Dir()] = append(imports[Module+"/"+f.Dir()], p)
		}
	}
	reached := map[string]bool{Module + "/node/api": true}
	var reaches func(string) bool
	reaches = func(p string) bool {
		if _, known := reached[p]; !known {
			reached[p] = false // Files for different systems could form a cycle.
			reached[p] = slices.ContainsFunc(imports[p], reaches)
		}
		return reached[p]
	}
	var found []Finding
	for f := range t.Source {
		if group, internal := groupOf(f.Dir()); !internal || group == "testkit" {
			continue
		}
		for spec, p := range f.imports {
			if reaches(p) {
				found = append(found, f.at(spec, "a feature depends on the HTTP layer through "+p,
					"declare routes with feature/route, and list the feature in node/app/daemon/parts.go"))
			}
		}
	}
	return found
}

// data returns a file's content, or nil if the tree has no such file.
func (t *Tree) data(path string) []byte {
	if i := slices.IndexFunc(t.Files, func(f *File) bool { return f.Path == path }); i >= 0 {
		return t.Files[i].Data
	}
	return nil
}
