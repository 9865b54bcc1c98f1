package portal

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node/imports"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/base/portallists"
)

// unread returns the rows that the reader has rejected or the officer has unticked, unless another has their code.
func (p *comparing) unread() []imports.Row {
	accepted := map[string]bool{}
	for _, row := range p.rows {
		accepted[row.Key] = true
	}
	return slices.DeleteFunc(slices.Clone(p.all), func(row imports.Row) bool { return accepted[row.Key] })
}

// noteLeftOut records which of the commune's rows the reports lack after this import, and which they no longer do.
func (p *Plan) noteLeftOut(ctx context.Context, added []imports.Row, changed map[string]int) error {
	isLeft, here := p.leftOut(added, changed)
	var firstMS, lastMS int64
	for _, row := range p.list.all {
		if ms := p.list.dayInCode(row.Key); ms != 0 && !p.isForeign(row) {
			firstMS, lastMS = min(cmp.Or(firstMS, ms), ms), max(lastMS, ms, p.list.latestEvent(row))
		}
	}
	kpi, codeless := p.list.c.KPI, map[string]int{}
	unticked := p.by.Choices.Sheets.Of(p.Preview.Sheet).LeaveRows
	list := portallists.List{From: p.list.day(firstMS), Until: p.list.day(lastMS), IsOlder: p.Older}
	for _, row := range p.list.all {
		fromMS := cmp.Or(fields.Number(kpi.Received).Get(row.Values), p.list.dayInCode(row.Key), lastMS)
		untilMS := max(fromMS, cmp.Or(fields.Number(kpi.Resolved).Get(row.Values), lastMS))
		exists, known := p.exists[row.Key]
		r := portallists.Row{
			Code: row.Key, From: p.list.day(fromMS), Until: p.list.day(untilMS), HasDossier: exists || here[row.Number],
			IsSettled: !isLeft[row.Number] || known && !exists || p.isForeign(row),
		}
		if p.list.dayInCode(row.Key) == 0 {
			codeless[r.From]++
			r.Code = fmt.Sprintf("%s%s/%d", portallists.NoCode, r.From, codeless[r.From])
			r.IsSettled = lastMS == 0 || slices.Contains(unticked, row.Number)
		}
		if !p.hidden[row.Key] {
			list.Rows = append(list.Rows, r)
		}
	}
	return portallists.NoteRows(ctx, p.by.Store, p.by.Officer, list)
}

// leftOut returns the numbers of the rows that weren't wholly taken, and of those that have added or changed a dossier.
func (p *Plan) leftOut(added []imports.Row, changed map[string]int) (isLeft, saved map[int]bool) {
	isLeft, saved = map[int]bool{}, map[int]bool{}
	for _, row := range added {
		saved[row.Number] = true
	}
	for _, row := range changed {
		saved[row] = true
	}
	for _, line := range p.Lines {
		isLeft[line.Row] = line.By != ByCode && !saved[line.Row]
	}
	for _, row := range p.list.rows {
		isLeft[row.Number] = isLeft[row.Number] || p.refused[row.Number] || p.list.lacksStatus(row)
	}
	for _, row := range p.list.unread() {
		isLeft[row.Number] = true
	}
	return isLeft, saved
}
