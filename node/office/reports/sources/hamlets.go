package sources

import (
	"cmp"

	"github.com/vungxa/vungxa/node/records/fields"
)

// hamletCode returns the code of a record's hamlet. In the register of hamlets, that is the record's own code.
func hamletCode(r *register, values map[string]any) string {
	code := fields.Text(cmp.Or(r.collection.Working().Hamlet, r.collection.CodeField)).Get(values)
	if r.ID == hamlets && code == "" {
		code = fields.Text(hamletName).Get(values)
	}
	return code
}

// hamletToday returns the name of the hamlet that a record counts for, after any merger or renaming.
func (c *counter) hamletToday(r *register, values map[string]any) string {
	recorded := c.text(r, cmp.Or(r.collection.Working().Hamlet, hamletName), values)
	return c.pack.Successors.Hamlets.Name(hamletCode(r, values), recorded)
}

// isMergedHamlet reports whether a record is that of a hamlet which has become part of another one.
func (c *counter) isMergedHamlet(r *register, values map[string]any) bool {
	return r.ID == hamlets && c.pack.Successors.Hamlets.IsMerged(hamletCode(r, values))
}
