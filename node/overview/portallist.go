package overview

import (
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/internal/base/portallists"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/views/figures"
)

// portalListMS returns how far the portal's lists reach in the query's commune that is furthest behind. It returns 0
// if none of them has imported a list, or if the figures count no dossiers.
func (d *Desk) portalListMS(q figures.Query, ids []string) (int64, error) {
	onPortal := func(count *schema.Figure) bool { return count.Counted.Collection.OfficialField != "" }
	if !slices.ContainsFunc(ids, func(id string) bool {
		f, known := d.Pack.Figure(id)
		return known && slices.ContainsFunc(f.Counts(), onPortal)
	}) {
		return 0, nil
	}
	latest, err := portallists.Latest(d.source)
	byCommune := map[string]int64{}
	for scope, ms := range latest {
		if q.Scopes == nil || slices.Contains(q.Scopes, string(scope)) {
			commune := d.Pack.Successors.Communes.Successor(strings.TrimPrefix(string(scope), scopePrefix))
			byCommune[commune] = max(byCommune[commune], ms)
		}
	}
	if err != nil || len(byCommune) == 0 {
		return 0, err
	}
	return slices.Min(slices.Collect(maps.Values(byCommune))), nil
}
