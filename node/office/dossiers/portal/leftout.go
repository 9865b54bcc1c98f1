package portal

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/fields"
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
func (p *Plan) noteLeftOut(ctx context.Context, added map[int]bool, changed map[string]int) error {
	if err := portallists.NoteSkipped(ctx, p.by.Store, p.by.Officer, p.skips); err != nil {
		return err
	}
	list, _ := p.accountFor(p.leftOut(added, changed))
	return portallists.NoteRows(ctx, p.by.Store, p.by.Officer, list)
}

// accountFor says what became of the list's rows, given what leftOut returns. keys are their codes, by number.
func (p *Plan) accountFor(isLeft, here map[int]bool) (list portallists.List, keys map[int]string) {
	kpi, codeless, keys := p.list.c.KPI, map[string]int{}, map[int]string{}
	received := map[string][]imports.Row{} // by minute, and by day: an earlier list may have had no times of day
	list = portallists.List{IsOlder: p.mayBeOlder}
	list.Has = func(when, tag string) bool {
		if len(when) == len(time.DateOnly) && tag != "" {
			return list.From <= when && when <= list.Until && p.hasUndated(tag, isLeft, here)
		}
		return slices.ContainsFunc(received[when], func(row imports.Row) bool { return p.list.hasTag(row, tag) })
	}
	list.IsForeign = func(code string) bool { return p.foreignAgencies[agencyOf(code)] }
	var firstMS, lastMS int64
	for _, row := range p.list.all {
		receivedMS := fields.Number(kpi.Received).Get(row.Values)
		if ms := cmp.Or(p.list.dayInCode(row.Key), receivedMS); ms != 0 && !p.isForeign(row) {
			firstMS, lastMS = min(cmp.Or(firstMS, ms), ms), max(lastMS, ms, p.list.latestEvent(row))
			for _, when := range []string{p.list.receipt(row), p.list.day(receivedMS) + " 00:00"} {
				received[when] = append(received[when], row)
			}
		}
	}
	list.From, list.Until = p.list.day(firstMS), p.list.day(lastMS)
	owners := map[string]imports.Row{} // of each code: its accepted row, or else its first
	for _, row := range slices.Backward(slices.Concat(p.list.rows, p.list.all)) {
		owners[row.Key] = row
	}
	for _, row := range p.list.all {
		fromMS := cmp.Or(fields.Number(kpi.Received).Get(row.Values), p.list.dayInCode(row.Key), lastMS)
		untilMS := max(fromMS, cmp.Or(fields.Number(kpi.Resolved).Get(row.Values), lastMS))
		exists, known := p.held.exists[row.Key]
		r := portallists.Row{
			Code: row.Key, From: p.list.day(fromMS), Until: p.list.day(untilMS), HasDossier: exists || here[row.Number],
			IsSettled: !isLeft[row.Number] || known && !exists || p.isForeign(row),
		}
		if s, _ := p.sourceOfNew(row); s.waits {
			r.IsSettled = false
		}
		isUnticked := slices.Contains(p.by.Choices.Sheets.Of(p.Preview.Sheet).LeaveRows, row.Number)
		isRepeat := row.Key != "" && owners[row.Key].Number != row.Number
		switch {
		case isRepeat && (p.isForeign(row) || reflect.DeepEqual(owners[row.Key].Values, row.Values)):
			continue
		case isRepeat || p.list.dayInCode(row.Key) == 0:
			key := portallists.NoCode + cmp.Or(p.list.receipt(row), r.From) + "/" + p.list.tagOf(row, "npt")
			codeless[key]++
			r.Code, r.HasDossier = fmt.Sprintf("%s/%d", key, codeless[key]), false
			r.IsSettled = r.IsSettled && !isRepeat || isUnticked || fromMS == 0
		case isUnticked && !known && p.mayBeUnavailable(row):
			r.IsSettled = true
		}
		// A hidden dossier isn't compared, so only its ending is known to be missing.
		isKnown := !p.hidden[row.Key] || p.held.open[row.Key] && p.list.c.Closed(row.Values)
		if r.IsSettled = r.IsSettled || p.skipped[row.Number]; isKnown {
			list.Rows, keys[row.Number] = append(list.Rows, r), r.Code
		}
	}
	return list, keys
}

// hasUndated reports whether the list has a row that was left out earlier without a receipt. A tag is too short to tell
// it from all rows, so only those count that are taken or left out now. A tag without a person could be anybody's, and
// fits only a row that is still as it was.
func (p *Plan) hasUndated(tag string, isLeft, here map[int]bool) bool {
	return slices.ContainsFunc(p.list.all, func(row imports.Row) bool {
		if !isLeft[row.Number] && !here[row.Number] || p.isForeign(row) {
			return false
		}
		if strings.ContainsAny(tag, "np") {
			return p.list.hasTag(row, tag)
		}
		return isLeft[row.Number] && p.list.receipt(row) == "" && p.list.tagOf(row, "npt") == tag
	})
}

// tagOf tells a row without a code from the others of its minute. It has a letter for each of the wanted cells that the
// row fills (n: number, p: person, t: procedure), and 12 bits of their digest. No erasure reaches a tag, so it is too
// short to name anybody. It can still confirm a guess.
func (p *comparing) tagOf(row imports.Row, wanted string) string {
	var letters, cells string
	for i, field := range []string{p.c.Person.Number, p.c.Person.Name, procedureName} {
		text := fields.Text(field).Get(row.Values)
		letter, cell := "npt"[i:i+1], plain(text)
		if cell != "" && field == p.c.Person.Name {
			cell = writtenKey(text)
		}
		if cell != "" && strings.Contains(wanted, letter) {
			letters, cells = letters+letter, cells+cell+"\n"
		}
	}
	return letters + digest(cells)[:3]
}

// hasTag reports whether a row may be the one that got a tag, with its empty cells filled in since. The rows that
// releases up to 1.3.0 have noted have no tag, and may be any.
func (p *comparing) hasTag(row imports.Row, tag string) bool {
	return tag == "" || p.tagOf(row, tag) == tag
}

// receipt returns the minute at which a row was received, or "".
func (p *comparing) receipt(row imports.Row) string {
	if ms := p.received(row.Values); ms != nil {
		return p.at(*ms).Format("2006-01-02 15:04")
	}
	return ""
}

// leftOut returns the numbers of the rows that weren't wholly taken, and of those that have added or changed a dossier.
func (p *Plan) leftOut(added map[int]bool, changed map[string]int) (isLeft, saved map[int]bool) {
	isLeft, saved = map[int]bool{}, map[int]bool{}
	maps.Copy(saved, added)
	for _, row := range changed {
		saved[row] = true
	}
	for _, row := range p.Doubtful {
		isLeft[row.Row] = !saved[row.Row]
	}
	person := p.list.c.Person
	for _, line := range p.Lines {
		// A row that differs only in its person adds nothing to the reports, and would otherwise never be settled.
		isOfWork := func(c Change) bool { return c.Field != person.Name && c.Field != person.Number }
		isLeft[line.Row] = !line.IsCertain() && !saved[line.Row] && !p.confirmed[line.Row] &&
			slices.ContainsFunc(line.Changes, isOfWork)
	}
	for _, m := range p.list.shared { // Another person's dossier may have the code too.
		isLeft[m.row.Number] = false
	}
	for _, row := range p.list.rows {
		isLeft[row.Number] = isLeft[row.Number] || p.refused[row.Number] || p.list.lacksStatus(row)
	}
	for _, row := range p.list.unread() {
		isLeft[row.Number] = true
	}
	return isLeft, saved
}
