package overview

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Figures of every period are grouped by today's communes and hamlets, so that periods stay comparable.

const byHamlet = "hamlet"

// SuccessorName returns today's name of the commune that an office's records belong to.
func SuccessorName(pack *schema.Pack, code string) string {
	return pack.Successors.Communes.Name(code, CommuneName(code))
}

// OfficeName is like [SuccessorName], and adds the former commune to the name of an office that was merged.
func OfficeName(pack *schema.Pack, code string) string {
	return pack.Successors.Communes.PartName(code, CommuneName(code))
}

// successors returns the codes of today's communes that have a machine here, in order.
func (d *Desk) successors() []string {
	codes := d.Communes()
	for i, code := range codes {
		codes[i] = d.Pack.Successors.Communes.Successor(code)
	}
	slices.Sort(codes)
	return slices.Compact(codes)
}

// groupSuccessors makes a query count the records of a merged hamlet under its successor, and those that have only an
// officer's full name under her sign-in name.
func (d *Desk) groupSuccessors(q figures.Query) figures.Query {
	s := d.Pack.Successors
	switch {
	case q.By == "officer" && d.Pack.CodeLists["CanBo"] != nil:
		codes := map[string]string{}
		for _, item := range d.Pack.CodeLists["CanBo"].Items {
			codes[item.Label.VI] = item.Code
		}
		q.Regroup = func(_, officer string) string { return cmp.Or(codes[officer], officer) }
		q.Keys = slices.Clone(q.Keys)
		for i, officer := range q.Keys {
			q.Keys[i] = q.Regroup("", officer)
		}
	case q.By != byHamlet:
	case s.Hamlets != nil:
		q.Regroup = func(_, hamlet string) string { return s.Hamlets.Successor(hamlet) }
		q.Keys = slices.Clone(q.Keys)
		for i, hamlet := range q.Keys {
			q.Keys[i] = s.Hamlets.Successor(hamlet)
		}
	case s.Communes != nil || s.HamletsOf != nil:
		q.Regroup = d.hamletAtProvince
	}
	return q
}

// hamletAtProvince returns a hamlet's key at a province, which has no list of hamlets and shows their keys as names.
// Two merged communes may each have a "Thôn 1", so the key also names the former commune.
func (d *Desk) hamletAtProvince(scope, hamlet string) string {
	s, commune := d.Pack.Successors, strings.TrimPrefix(scope, scopePrefix)
	name := s.HamletsOf[commune].Name(hamlet, hamlet)
	if hamlet != "" && s.Communes.IsMerged(commune) {
		name += " (" + s.Communes.OwnName(commune, commune) + " cũ)"
	}
	return name
}

// mergersIn describes the mergers by which a query's figures are grouped.
func (d *Desk) mergersIn(q figures.Query) []node.Text {
	s := d.Pack.Successors
	described := describeMergers(s.Communes, func(step succession.Step) bool {
		return q.Scopes == nil || slices.Contains(q.Scopes, scopePrefix+step.Into) &&
			slices.Contains(q.Scopes, scopePrefix+step.Merged[0])
	})
	if q.By != byHamlet {
		return described
	}
	all := func(succession.Step) bool { return true }
	described = append(described, describeMergers(s.Hamlets, all)...)
	for _, scope := range q.Scopes {
		described = append(described, describeMergers(s.HamletsOf[strings.TrimPrefix(scope, scopePrefix)], all)...)
	}
	return described
}

func describeMergers(m *succession.Map, wanted func(succession.Step) bool) (described []node.Text) {
	for _, step := range m.Steps() {
		if step.Obstacle == "" && len(step.Merged) > 0 && wanted(step) {
			described = append(described, step.Describe())
		}
	}
	return described
}
