package views

import (
	"crypto/sha256"
	"encoding/json"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/schema"
)

// form is the number of how this program reads records and computes views of them. Another
// number has every view computed anew.
const form = 3

// Digest names what a part of a view is made of: where two are equal, so is what the same
// records give.
type Digest [8]byte

// DigestOf is the digest of what a pack says of a part.
func DigestOf(p *schema.Pack, of any) (Digest, error) {
	b, err := json.Marshal(struct {
		Form, Offset int
		Of           any
	}{form, p.OffsetMinutes, of})
	sum := sha256.Sum256(b)
	return Digest(sum[:]), err
}

// datesForm is like form, for only those parts that depend on how dates are read and on what counts as open.
const datesForm = 3

// Dates is what of the pack says when a collection's records were received, are due and were
// resolved.
func Dates(c *schema.Collection) any {
	if c.KPI == nil {
		return nil
	}
	names := []string{c.KPI.Received, c.KPI.Resolved, c.KPI.Due, c.KPI.Waits, c.KPI.Complete, c.FirstDueField()}
	if f, ok := c.Kept(schema.KeeperExtensions); ok {
		names = append(names, f.Name)
	}
	return []any{datesForm, c.KPI, Fields(c, names...)}
}

// Fields are those of the names that a collection has, as FieldForm gives them.
func Fields(c *schema.Collection, names ...string) (out []schema.Field) {
	for _, name := range names {
		if f, ok := c.Field(name); ok {
			out = append(out, FieldForm(f))
		}
	}
	return out
}

// FieldForm is a field without what only people read of it, and what only saves heed.
func FieldForm(f *schema.Field) schema.Field {
	form := *f
	form.Label, form.Hint, form.Source, form.Confidence = node.Text{}, node.Text{}, "", ""
	form.Required, form.Generated, form.Max = false, "", 0
	form.Filter, form.Sortable, form.Search = false, false, false
	if f.Generated == schema.GeneratedYearly { // these numbers have an order of their own
		form.Generated = f.Generated
	}
	return form
}
