package views

import (
	"crypto/sha256"
	"encoding/json"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

// form is the version of how this program reads records and computes views. Changing it rebuilds every view.
const form = 3

// Digest identifies the definition of a part of a view. With equal digests, the same records give the same result.
type Digest [8]byte

// DigestOf returns the digest of a definition, together with the pack's time zone and this program's version of views.
func DigestOf(p *schema.Pack, of any) (Digest, error) {
	b, err := json.Marshal(struct {
		Form, Offset int
		Of           any
	}{form, p.OffsetMinutes, of})
	sum := sha256.Sum256(b)
	return Digest(sum[:]), err
}

// Merging returns, for DigestOf, what decides how a collection's concurrent writes are read and which are disputed. A
// change rebuilds the index and the figures, while the index's other parts keep answering.
func Merging(c *schema.Collection) any {
	const version = 5
	form := []any{version, c.Checks, c.Fee, c.Frozen, c.Signed}
	for _, m := range c.Moves {
		unlabelled := *m
		unlabelled.Label = node.Text{}
		form = append(form, unlabelled)
	}
	return form
}

// ErasedForm is like form, for only those parts that depend on how a record with erased values counts.
const ErasedForm = 1

// datesForm is like form, for only those parts that depend on how dates are read and on what counts as open.
const datesForm = 4

// Dates returns, for DigestOf, the parts of a collection's definition that decide when its records were received, due
// and resolved.
func Dates(c *schema.Collection) any {
	if c.KPI == nil {
		return nil
	}
	names := []string{c.KPI.Received, c.KPI.Resolved, c.KPI.Due, c.KPI.Waits, c.KPI.Complete, c.FirstDueField()}
	if f, ok := c.Kept(schema.KeeperExtensions); ok {
		names = append(names, f.Name)
	}
	endings, reopened := c.ReopeningFields()
	return []any{datesForm, c.KPI, c.Pausing(), Fields(c, append(names, endings, reopened)...)}
}

// Fields returns the FieldForm of each named field that the collection has.
func Fields(c *schema.Collection, names ...string) (out []schema.Field) {
	for _, name := range names {
		if f, ok := c.Field(name); ok {
			out = append(out, FieldForm(f))
		}
	}
	return out
}

// FieldForm returns a field's definition for a digest, without labels and other settings that don't affect derived
// data.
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
