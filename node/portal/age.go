package portal

import (
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/imports"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/base/portallists"
	"github.com/vungxa/vungxa/node/schema"
)

// compareAge dates the list by the latest event of the commune's rows, and compares it with the imported lists.
func (p *Plan) compareAge() error {
	imported, err := portallists.Latest(p.by.Store)
	if err != nil {
		return err
	}
	var lastMS, untilMS int64
	for _, ms := range imported {
		lastMS = max(lastMS, ms)
	}
	foreign := map[string]bool{}
	for _, s := range p.Sources {
		foreign[s.Name] = !s.Ours
	}
	for _, row := range p.list.rows {
		if !p.unknown[row.Number] || !foreign[p.sourceOf(row)] {
			untilMS = max(untilMS, p.list.latestEvent(row))
		}
	}
	p.Older = 0 < untilMS && untilMS < lastMS
	if untilMS > lastMS {
		p.untilMS = untilMS
		p.proposeNewer()
	}
	return nil
}

// latestEvent returns the last moment that a row tells of, or 0. The day in its code counts, and the future doesn't.
func (p *comparing) latestEvent(row imports.Row) (latestMS int64) {
	parts := strings.Split(schema.TypedOfficialCode(row.Key), "-")
	if len(parts) < 2 {
		return 0
	}
	note := func(ms int64) {
		if ms <= p.desk.Now().UnixMilli() {
			latestMS = max(latestMS, ms)
		}
	}
	if day, err := time.ParseInLocation("060102", parts[1][len(parts[1])-6:], p.desk.Pack().Zone()); err == nil {
		note(day.UnixMilli())
	}
	for name := range row.Values {
		if f, _ := p.c.Field(name); f.Type == schema.Datetime && name != p.c.KPI.Due {
			note(fields.Number(name).Get(row.Values))
		}
	}
	return latestMS
}

// proposeNewer proposes to replace what only earlier lists have written in a dossier that is still open.
func (p *Plan) proposeNewer() {
	for _, line := range p.Lines {
		if line.By != ByCode || p.list.c.Closed(line.Record.Values) {
			continue
		}
		for i, change := range line.Changes {
			line.Changes[i].Take = change.Take || !slices.Contains(p.byHand[line.Record.ID], change.Field)
		}
	}
}
