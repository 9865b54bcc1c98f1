package templates

import (
	"cmp"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/schema"
)

// A signed document is frozen, but the records that it quotes are not. This file keeps what was written in them after
// the signing out of the document, so that it never stands above a signature. The officer is told what was left out.

// signedAt returns when an outgoing document was signed, or 0 if it wasn't. Signing writes its kind again.
func (j *job) signedAt(register *schema.Collection, document *engine.View) int64 {
	if document.Version == "" || !register.IsFrozen(document.Values) {
		return 0
	}
	return writtenAt(j.withCells(document), fieldKind)
}

// withCells returns a record with the times of its values, which the rows of a search lack.
func (j *job) withCells(record *engine.View) *engine.View {
	if record.Cells != nil {
		return record
	}
	whole, err := j.caller.Records.Get(j.ctx, record.Collection, record.ID)
	j.err = cmp.Or(j.err, err)
	return cmp.Or(whole, record)
}

// writtenAt returns when a record's value was written, or 0 if it never was.
func writtenAt(record *engine.View, field string) int64 {
	if siblings := record.Cells[field].Siblings; len(siblings) > 0 {
		return siblings[0].AtMS
	}
	return 0
}

// asSigned returns a record without the values that were written after a signing. signedMS is 0 for a draft.
func (j *job) asSigned(record *engine.View, signedMS int64) *engine.View {
	register, ok := j.catalogue.pack.Collection(record.Collection)
	if !ok || signedMS == 0 || record.UpdatedMS <= signedMS {
		return record
	}
	earlier := *j.withCells(record)
	earlier.Values = maps.Clone(earlier.Values)
	for _, f := range register.Fields {
		if writtenAt(&earlier, f.Name) > signedMS {
			delete(earlier.Values, f.Name)
			j.changed[f] = true
		}
	}
	return &earlier
}

// changedLabels names the values that some placeholders lack because of asSigned.
func (j *job) changedLabels(placeholders []string) (labels []node.Text) {
	for _, placeholder := range placeholders {
		e, _ := j.catalogue.find(placeholder)
		if e != nil && j.changed[e.field] && !slices.Contains(labels, e.label) {
			labels = append(labels, e.label)
		}
	}
	return labels
}
