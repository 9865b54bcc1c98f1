package reception

import (
	"maps"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// maxImportedSteps bounds the bytes that explain an imported dossier's due date, so that a batch of rows still fits
// one save.
const maxImportedSteps = 800

// AddDeadlines gives the rows of dossiers without a due date the one that their procedure's term sets. It becomes a
// default, so only new records get it. A row whose term or calendar is unknown stays without a date, and so does a row
// of an export, which says what its record had.
func (d *Desk) AddDeadlines(collection string, rows []engine.Row) error {
	c, ok := d.Pack().Collection(collection)
	if !ok || c.Clock == nil || c.KPI == nil {
		return nil
	}
	desk := *d
	desk.Engine = &cachedRecords{Engine: d.Engine, read: map[string][]cachedRecord{}}
	for i, row := range rows {
		if row.Values[c.KPI.Due] != nil || row.Mark != "" {
			continue
		}
		values := map[string]any{}
		maps.Copy(values, row.Defaults)
		for name, value := range row.Values {
			if value != nil {
				values[name] = value
			}
		}
		computed, err := desk.Recompute(c, values)
		if err != nil && node.CodeOf(err) != node.Invalid {
			return err
		}
		if err == nil && computed != nil {
			rows[i].Defaults = withDeadline(c, row.Defaults, computed)
		}
	}
	return nil
}

func withDeadline(c *schema.Collection, defaults, computed map[string]any) map[string]any {
	if steps := fields.List(c.Clock.Steps).Get(computed); len(strings.Join(steps, "")) > maxImportedSteps {
		delete(computed, c.Clock.Steps)
	}
	maps.Copy(computed, defaults)
	return computed
}

// cachedRecords reads each collection of the settings once for a batch of rows.
type cachedRecords struct {
	Engine
	read map[string][]cachedRecord
}

type cachedRecord struct {
	id     crdt.RecordID
	madeMS int64
	values map[string]any
}

func (e *cachedRecords) EachRecord(collection string, f func(crdt.RecordID, int64, map[string]any) error) error {
	records, known := e.read[collection]
	if !known {
		err := e.Engine.EachRecord(collection, func(id crdt.RecordID, madeMS int64, values map[string]any) error {
			records = append(records, cachedRecord{id, madeMS, values})
			return nil
		})
		if err != nil {
			return err
		}
		e.read[collection] = records
	}
	for _, r := range records {
		if err := f(r.id, r.madeMS, r.values); err != nil {
			return err
		}
	}
	return nil
}
