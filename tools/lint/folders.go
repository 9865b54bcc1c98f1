package lint

import (
	"maps"
	"path"
	"slices"
	"strings"
)

const pageSource = "desktop/frontend/src/"

// sharedPageGroups hold what the page's features are built from, or put them together.
var sharedPageGroups = []string{"base", "feature", "app", "testkit"}

// featureFolders finds the page's folders whose path is that of no Go package in node. A package with routes may add
// the suffix "api" to its name, a folder may have subfolders of its own, and a feature needn't have a page.
func featureFolders(t *Tree) []Finding {
	packages := map[string]bool{}
	for f := range t.Source {
		packages[strings.TrimSuffix(f.Dir(), "api")] = true
	}
	isServed := func(dir string) bool {
		for ; dir != "."; dir = path.Dir(dir) {
			if packages[groupsDir+dir] {
				return true
			}
		}
		return false
	}
	found := map[string]Finding{}
	for _, f := range t.Files {
		dir, inPage := strings.CutPrefix(f.Dir(), pageSource)
		if inPage && !slices.Contains(sharedPageGroups, top(dir)) && !isServed(dir) {
			found[dir] = Finding{pageSource + dir, 0, "there is no Go package " + groupsDir + dir,
				"give the folder the path of the package that serves it"}
		}
	}
	return slices.Collect(maps.Values(found))
}
