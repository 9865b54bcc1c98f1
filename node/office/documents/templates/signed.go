package templates

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// A signed document is frozen, but the records that it quotes are not. This file keeps what was written in them after
// the signing out of the document, so that it never stands above a signature. The officer is told what was left out.

// signing is the save that signed an outgoing document.
type signing struct {
	engine.Sibling
	quoted []crdt.Pos // the version of the records that it quotes; nil if an earlier release has signed
}

// signingOf returns how an outgoing document was signed, or nil if it wasn't. Signing writes its kind again.
func (j *job) signingOf(register *schema.Collection, document *engine.View) *signing {
	if document.Version == "" || !register.IsFrozen(document.Values) {
		return nil
	}
	cells := j.withCells(document).Cells
	if len(cells[fieldKind].Siblings) == 0 {
		return nil
	}
	s := &signing{Sibling: cells[fieldKind].Siblings[0]}
	if f, ok := register.Kept(schema.KeeperSignature); ok {
		for _, noted := range cells[f.Name].Siblings {
			if version, ok := noted.Value.(string); ok && noted.At == s.At {
				quoted, err := engine.ParseVersion(version)
				s.quoted, j.err = quoted, cmp.Or(j.err, err)
			}
		}
	}
	return s
}

// saw reports whether the signer's machine had a value. Times decide only where no version tells.
func (s *signing) saw(value engine.Sibling) bool {
	switch {
	case value.At.Log == s.At.Log:
		return value.At.Seq <= s.At.Seq
	case s.quoted != nil:
		return crdt.Covers(s.quoted, value.At)
	}
	return crdt.Covers(s.Seen, value.At) || value.AtMS <= s.AtMS
}

// withCells returns a record with the saves of its values, which the rows of a search lack.
func (j *job) withCells(record *engine.View) *engine.View {
	if record.Cells != nil {
		return record
	}
	whole, err := j.caller.Records.Get(j.ctx, record.Collection, record.ID)
	j.err = cmp.Or(j.err, err)
	return cmp.Or(whole, record)
}

// asSigned returns a record without the values that were written after a signing. signed is nil for a draft.
func (j *job) asSigned(record *engine.View, signed *signing) *engine.View {
	register, ok := j.catalogue.pack.Collection(record.Collection)
	if !ok || signed == nil {
		return record
	}
	earlier := *j.withCells(record)
	earlier.Values = maps.Clone(earlier.Values)
	for _, f := range register.Fields {
		values := earlier.Cells[f.Name].Siblings
		wasSigned := func(v engine.Sibling) bool { return signed.saw(v) && reflect.DeepEqual(v.Value, values[0].Value) }
		if len(values) > 0 && !slices.ContainsFunc(values, wasSigned) {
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
