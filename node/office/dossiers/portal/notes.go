package portal

import (
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// dossierNotes are values for the fields that only an import keeps, by the ID of their dossier.
type dossierNotes map[string][]fields.Value

func (n dossierNotes) set(id crdt.RecordID, value fields.Value) {
	n[id.String()] = append(n[id.String()], value)
}

// noteListed notes a row's source and officer in its dossier.
func (p *Plan) noteListed(notes dossierNotes, row imports.Row, v *engine.View) {
	if p.takesSystem(row, v) {
		notes.set(v.ID, systemField.Set(p.System.ID))
	}
	if hasUsualChannel(v.Values) && row.Values[channelField] == v.Values[channelField] { // It is the dossier's own now.
		notes.set(v.ID, usualField.Set(""))
	}
	if before, after := listingsField.Get(v.Values), p.listingsAfter(row, v.Values); !slices.Equal(before, after) {
		notes.set(v.ID, listingsField.Set(after))
		p.recredited[v.ID.String()] = namesOthers(before, after)
	}
}

// saveNotes returns the IDs of the dossiers whose officer has changed. Notes are no work on a dossier, so they bypass
// its page's rules. The plan's remarks name a refusal.
func (p *Plan) saveNotes(ctx context.Context, notes dossierNotes) (credited []string, _ error) {
	for ids := range slices.Chunk(slices.Sorted(maps.Keys(notes)), rowsPerSave) {
		var rows []engine.Row
		for _, id := range ids {
			rows = append(rows,
				engine.Row{Key: id, Values: fields.Values(notes[id]...), Overwrite: true, Reinterprets: true})
		}
		outcomes, err := p.by.Store.Upsert(ctx, p.by.Officer, p.list.c.ID, rows, false)
		if err != nil {
			return credited, err
		}
		for i, o := range outcomes {
			if p.recredited[ids[i]] && o.Changed {
				credited = append(credited, ids[i])
			}
			if o.Err != nil && len(p.Remarks) < imports.MaxListed {
				p.Remarks = append(p.Remarks, imports.RowError{Level: imports.Doubtful, Reason: node.Reason(o.Err)})
			}
		}
	}
	return credited, nil
}
