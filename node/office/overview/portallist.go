package overview

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// portalListMS returns how far the lists reach in the query's commune and source that are furthest behind. It returns 0
// if none of them has imported a list, or if the figures count no dossiers.
func (d *Desk) portalListMS(q figures.Query, ids []string) (int64, error) {
	onPortal := func(count *schema.Figure) bool { return count.Counted.Collection.OfficialField != "" }
	if !slices.ContainsFunc(ids, func(id string) bool {
		f, known := d.Pack.Figure(id)
		return known && slices.ContainsFunc(f.Counts(), onPortal)
	}) {
		return 0, nil
	}
	systems, err := portallists.SystemsByScope(d.source)
	byCommune := map[string]int64{}
	for scope, all := range systems {
		all = slices.DeleteFunc(all, func(s portallists.System) bool { return s.Ended || s.UntilMS == 0 })
		if len(all) > 0 && (q.Scopes == nil || slices.Contains(q.Scopes, string(scope))) {
			behind := slices.MinFunc(all, func(a, b portallists.System) int { return cmp.Compare(a.UntilMS, b.UntilMS) })
			commune := d.Pack.Successors.Communes.Successor(strings.TrimPrefix(string(scope), scopePrefix))
			byCommune[commune] = max(byCommune[commune], behind.UntilMS)
		}
	}
	if err != nil || len(byCommune) == 0 {
		return 0, err
	}
	return slices.Min(slices.Collect(maps.Values(byCommune))), nil
}
