package portal

import (
	"cmp"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// compareAge decides whether the list is newer than the imported ones, which may have been about other dossiers.
func (p *Plan) compareAge() error {
	imported, err := portallists.Latest(p.by.Store)
	if err != nil {
		return err
	}
	var lastMS, untilMS int64
	for _, ms := range imported {
		lastMS = max(lastMS, ms)
	}
	for _, row := range p.list.rows {
		if !p.isForeign(row) {
			untilMS = max(untilMS, p.list.latestEvent(row))
		}
	}
	if untilMS > lastMS {
		p.untilMS = untilMS
	}
	isDated := p.by.Exported != "" || p.stated(statedExport) > 0
	isPassed := isDated && p.Exported < p.System.Until // by a complete list of its source
	isNewest := untilMS > lastMS || !isPassed && p.isAheadOfDossiers()
	p.mayBeOlder = !isNewest && 0 < untilMS && untilMS < lastMS
	p.Older = p.mayBeOlder && slices.ContainsFunc(p.Lines, Line.IsCertain)
	p.proposeReplacements(isNewest)
	return nil
}

// isAheadOfDossiers reports whether the list has a later event than earlier lists gave for one of the office's
// dossiers, and is behind for none.
func (p *Plan) isAheadOfDossiers() (isAhead bool) {
	for _, m := range p.list.shared {
		latest := func(values map[string]any) int64 {
			values = maps.Clone(values)
			for _, field := range p.byHand[m.id] {
				delete(values, field)
			}
			return p.list.latestEvent(imports.Row{Key: m.row.Key, Values: values})
		}
		switch theirs, ours := latest(m.row.Values), latest(m.stored()); {
		case p.list.same(&schema.Field{Type: schema.Datetime}, theirs, ours):
		case theirs < ours:
			return false
		default:
			isAhead = true
		}
	}
	return isAhead
}

// latestEvent returns the last moment that a row tells of, or 0. The day in its code counts, and the future doesn't.
func (p *comparing) latestEvent(row imports.Row) (latestMS int64) {
	note := func(ms int64) {
		if ms <= p.desk.Now().UnixMilli() {
			latestMS = max(latestMS, ms)
		}
	}
	note(p.dayInCode(row.Key))
	for _, name := range listFields {
		if f, ok := p.c.Field(name); ok && f.Type == schema.Datetime && name != p.c.KPI.Due {
			note(fields.Number(name).Get(row.Values))
		}
	}
	return latestMS
}

// dayInCode returns the beginning of the day in an official code, or 0.
func (p *comparing) dayInCode(code string) int64 {
	if day, ok := imports.DayInCode(code, p.desk.Pack().Zone()); ok {
		return day.UnixMilli()
	}
	return 0
}

// proposeReplacements proposes to replace what only lists have written, where this list knows better.
func (p *Plan) proposeReplacements(isNewest bool) {
	c, rows := p.list.c, map[int]imports.Row{}
	for _, row := range p.list.rows {
		rows[row.Number] = row
	}
	for _, line := range p.Lines {
		stored := line.Record.Values
		aheadMS := p.list.latestEvent(rows[line.Row]) - p.list.latestEvent(imports.Row{Key: line.Code, Values: stored})
		for i, change := range line.Changes {
			take := &line.Changes[i].Take
			switch {
			case p.predatesReopening(rows[line.Row], line.Record):
				*take = *take && !slices.Contains([]string{c.StatusField, c.KPI.Resolved, "NgayTra"}, change.Field)
			case *take || !line.IsCertain() || slices.Contains(p.byHand[line.Record.ID], change.Field):
			case p.list.correctsDate(rows[line.Row], stored, change):
				*take = true
			case change.Field == c.KPI.Received:
			case change.Field == c.KPI.Due && p.followsLists(line.Record):
				// Of two lists with the same events, the one with the later deadline is taken for the newer.
				due, _ := change.Theirs.(int64)
				isPutOff, wasComputed := due > fields.Number(c.KPI.Due).Get(stored), stored[c.Clock.Term] != nil
				*take = isNewest || aheadMS > 0 || wasComputed || isPutOff && !p.Older
			case change.Field == c.StatusField && aheadMS >= 0 && p.wasMisread(line):
				*take = true
			default:
				*take = isNewest && !c.Closed(stored)
			}
		}
	}
}

// predatesReopening reports whether an officer has reopened a dossier since a row's ending. A reopening within the
// month has no date of its own, so the dossier's last change stands for it.
func (p *Plan) predatesReopening(row imports.Row, v *engine.View) bool {
	c := p.list.c
	if c.Closed(v.Values) || !c.Closed(row.Values) || v.Values[c.KPI.Resolved] != nil ||
		!slices.Contains(p.byHand[v.ID], c.KPI.Resolved) {
		return false
	}
	_, reopened := c.ReopeningFields()
	endedMS := cmp.Or(fields.Number(c.KPI.Resolved).Get(row.Values), p.list.latestEvent(row))
	return endedMS < cmp.Or(fields.Number(reopened).Get(v.Values), v.UpdatedMS)
}
