package portal

import (
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// differences returns the fields in which a row differs from the dossier. A value that the row lacks is no difference.
func (p *comparing) differences(theirs, ours map[string]any) (all []Change) {
	for _, f := range p.c.Fields {
		said := theirs[f.Name]
		if said == nil || p.passedOver(f, ours) || p.same(f, said, ours[f.Name]) {
			continue
		}
		if ms, ok := said.(int64); ok && f.Type == schema.Datetime {
			said = p.moment(f, ms, ours)
		}
		fills := ours[f.Name] == nil || f.Name == channelField && hasUsualChannel(ours)
		all = append(all, Change{f.Name, said, fills || f.Name == p.c.StatusField && p.goesOn(ours, said)})
	}
	return all
}

// otherReceipt returns a row's receipt if it is on another day than the dossier's. The official system may learn of a
// dossier some days after an officer has received it, which is no difference.
func (p *comparing) otherReceipt(theirs map[string]any, v *engine.View) []Change {
	there, here := p.received(theirs), p.received(v.Values)
	isListed := naturalkey.DossierOf(p.c, v.Values).FromList && !slices.Contains(p.byHand[v.ID], p.c.KPI.Received)
	if day := p.sameDay(theirs, v.Values); there == nil || here == nil || day == yes || day == perhaps && !isListed {
		return nil
	}
	return []Change{{Field: p.c.KPI.Received, Theirs: *there}}
}

// correctsDate reports whether a change mends what an earlier list got wrong: the row's receipt lies near the day in its
// code and the dossier's doesn't, and the change is that receipt or a date that had its day and month swapped.
func (p *comparing) correctsDate(row imports.Row, ours map[string]any, change Change) bool {
	there, here, codeMS := p.received(row.Values), p.received(ours), p.dayInCode(row.Key)
	if there == nil || here == nil || codeMS == 0 {
		return false
	}
	isNear := func(ms int64) bool { return imports.IsNearCodeDay(p.at(ms), p.at(codeMS)) }
	return isNear(*there) && !isNear(*here) && (change.Field == p.c.KPI.Received || p.isSwapped(change, ours))
}

// isSwapped reports whether a change only exchanges a date's day and month.
func (p *comparing) isSwapped(change Change, ours map[string]any) bool {
	theirs, isMoment := change.Theirs.(int64)
	stored, _ := ours[change.Field].(int64)
	there, here := p.at(theirs), p.at(stored)
	return isMoment && there.Year() == here.Year() && there.Day() != here.Day() &&
		there.Day() == int(here.Month()) && here.Day() == int(there.Month())
}

// passedOver reports whether a field is expected to differ in the official system: its own number, its wording of the
// procedure and sector, and its time of receipt, whose day otherReceipt compares.
func (p *comparing) passedOver(f *schema.Field, ours map[string]any) bool {
	named := f.Name == p.c.KeyField || f.Name == p.c.CodeField || p.c.Clock != nil && (f.Name == p.c.Clock.Procedure || f.LabelOf == p.c.Clock.Procedure)
	needsSector := ours[sectorField] == nil && ours[p.c.Clock.Procedure] == unlisted
	return named || f.Name == sectorField && !needsSector || f.Name == p.c.KPI.Received && ours[f.Name] != nil
}

// moment interprets a time of which the list may give only the day. That means the earliest time of the day at which
// the dossier was here or, for a due date, the end of the day.
func (p *comparing) moment(f *schema.Field, ms int64, ours map[string]any) int64 {
	if f.Name == p.c.KPI.Due && p.dayAlone(ms) {
		return p.at(ms).AddDate(0, 0, 1).UnixMilli() - 1
	}
	received, _, _ := p.c.Fact(ours)
	if received != nil && p.dayAlone(ms) && p.day(ms) == p.day(*received) {
		return *received
	}
	return ms
}

func (p *comparing) at(ms int64) time.Time { return time.UnixMilli(ms).In(p.desk.Pack().Zone()) }

func (p *comparing) day(ms int64) string { return p.at(ms).Format(time.DateOnly) }

func (p *comparing) dayAlone(ms int64) bool { return p.at(ms).Format(time.TimeOnly) == "00:00:00" }

// same reports whether two values are equal, apart from formatting.
func (p *comparing) same(f *schema.Field, theirs, ours any) bool {
	switch said := theirs.(type) {
	case int64:
		ms, ok := ours.(int64)
		if !ok || f.Type != schema.Datetime {
			return theirs == ours
		}
		if p.dayAlone(said) {
			return p.day(said) == p.day(ms)
		}
		return said/60_000 == ms/60_000
	case string:
		text, _ := ours.(string)
		return plain(said) == plain(text)
	}
	return false
}

var withoutSeparators = strings.NewReplacer(" ", "", ".", "", "-", "")

// plain normalizes a text or number for comparison. It removes accents, case, punctuation, and the leading zeros that a
// spreadsheet drops.
func plain(s string) string {
	if digits := withoutSeparators.Replace(s); digits != "" && strings.Trim(digits, "0123456789") == "" {
		return strings.TrimLeft(digits, "0")
	}
	return strings.Join(fold.Words(s), " ")
}

// goesOn reports whether the list's status is later than ours. One that would reopen a finished dossier isn't, nor one
// that may be older than ours.
func (p *comparing) goesOn(ours map[string]any, status any) bool {
	now := fields.Text(p.c.StatusField).Get(ours)
	next, _ := status.(string)
	leads := func(from, to string) bool {
		return slices.ContainsFunc(p.c.Moves, func(m *schema.Move) bool {
			return m.To == to && slices.Contains(m.From, from)
		})
	}
	if p.c.Closed(map[string]any{p.c.StatusField: next}) {
		return !p.c.Closed(ours) || leads(now, next)
	}
	return !p.c.Closed(ours) && (now == "" || leads(now, p.c.Starts) || now == p.c.Starts && !leads(next, now))
}
