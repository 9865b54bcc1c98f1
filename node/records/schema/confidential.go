package schema

import "slices"

// ForProvince returns the pack of a province's or the centre's server, which has the confidential collections only as
// [Pack.SafeCopies]. The server then treats their records like those of any collection that it doesn't know: it stores
// them, erases them on order and gives them back to their office, but neither reads nor indexes them.
func (p *Pack) ForProvince() *Pack {
	out := *p
	out.Collections, out.SafeCopies = nil, slices.Clone(p.SafeCopies)
	for _, c := range p.Collections {
		if c.Confidential {
			out.SafeCopies = append(out.SafeCopies, c)
		} else {
			out.Collections = append(out.Collections, c)
		}
	}
	return &out
}

// IsSafeCopy reports whether a collection is one that this node holds for its offices, and must not show.
func (p *Pack) IsSafeCopy(collection string) bool {
	return slices.ContainsFunc(p.SafeCopies, func(c *Collection) bool { return c.ID == collection })
}

// MayOpen reports whether the viewer may see any record of a collection.
func (v *Viewer) MayOpen(c *Collection) bool { return v == nil || !c.Confidential || v.SeesResidents }

func (v *verifier) confidential(key string, c *Collection) {
	leaves := len(c.Centre) > 0 || len(c.Database) > 0 || c.From == FromProvince
	v.want(!c.Confidential || !leaves, key+".confidential",
		"confidential records stay in their office; leave out centre, database and from")
}
