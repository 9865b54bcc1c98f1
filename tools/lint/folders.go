package lint

import (
	"maps"
	"slices"
	"strings"
)

const pageSource = "desktop/frontend/src/"

// sharedPageGroups hold what the page's features are built from, or put them together.
var sharedPageGroups = []string{"base", "feature", "app", "testkit"}

// featureFolders finds the page's feature folders, GROUP/NAME, that have no Go package of that name in node/internal.
// A feature needn't have a page, so the reverse isn't checked.
func featureFolders(t *Tree) []Finding {
	packages := map[string]bool{}
	for f := range t.Source {
		packages[f.Dir()] = true
	}
	found := map[string]Finding{}
	for _, f := range t.Files {
		dir, inPage := strings.CutPrefix(f.Dir(), pageSource)
		names := strings.Split(dir, "/")
		if !inPage || slices.Contains(sharedPageGroups, names[0]) {
			continue
		}
		feature := strings.Join(names[:min(len(names), 2)], "/") // A group may be one feature, as diagnostics is.
		if !packages[groupsDir+feature] {
			found[feature] = Finding{pageSource + feature, 0, "there is no Go package " + groupsDir + feature,
				"give the folder the group and the name of the package that serves it"}
		}
	}
	return slices.Collect(maps.Values(found))
}
