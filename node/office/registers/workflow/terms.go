package workflow

import (
	"cmp"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const termsCollection = "terms"

// term holds a record's time limits in working hours. Zero hours to accept or finish mean no term, and urgent is the
// most that an urgent record has to finish. soon, head and chairman time the reminders and their escalation.
type term struct{ accept, finish, urgent, soon, head, chairman int }

// terms holds the terms that the pack, the province and the office have set, the most specific last.
type terms struct {
	pack      *schema.Pack
	rows      []rules.Word
	desk      *reception.Desk
	calendars map[int]*deadline.Calendar // by the year from which each holds
}

func (o *Office) terms() (terms, error) { return termsAt(o.Desk) }

func termsAt(desk *reception.Desk) (t terms, err error) {
	t = terms{pack: desk.Pack(), desk: desk, calendars: map[int]*deadline.Calendar{}}
	t.rows, err = termRows(desk.Engine, t.pack)
	return t, err
}

func termRows(records rules.Records, pack *schema.Pack) ([]rules.Word, error) {
	rows, err := rules.Words(records, pack, termsCollection)
	slices.SortStableFunc(rows, func(a, b rules.Word) int { return cmp.Compare(specificity(a), specificity(b)) })
	return rows, err
}

// TermSettings returns the setting that decides each field of the terms on a day, for a register and a kind of its
// records. An empty register or kind stands for those that no setting names.
func TermSettings(records rules.Records, pack *schema.Pack, register, kind, day string) (map[string]rules.Word, error) {
	rows, err := termRows(records, pack)
	c, known := pack.Collection(register)
	isOfKind := func(typed string) bool {
		isSame := func(field string) bool { return codeOf(pack, c, field, typed) == codeOf(pack, c, field, kind) }
		return typed == kind || known && c.Work != nil && (isSame(c.Work.Kind) || isSame(c.Work.Type))
	}
	return deciding(rows, register, isOfKind, day), err
}

// compute returns the end of a term by the office's calendar.
func (t terms) compute(term deadline.Term, from time.Time) (deadline.Answer, error) {
	year := from.Year()
	if t.calendars[year] == nil {
		calendar, err := t.desk.CalendarSince(year)
		if err != nil {
			return deadline.Answer{}, err
		}
		t.calendars[year] = calendar
	}
	return deadline.Compute(term, from, t.calendars[year])
}

// specificity ranks a setting of terms: the more specific wins, and any of the office or province beats the default.
func specificity(w rules.Word) int {
	switch {
	case w.Record == crdt.RecordID{}:
		return -1
	case w.Values["LinhVuc"] != nil:
		return 2
	case w.Values["So"] != nil:
		return 1
	}
	return 0
}

// of returns the term that held for a record on the day it was received.
func (t terms) of(c *schema.Collection, values map[string]any, received int64) (out term) {
	day := time.UnixMilli(received).In(t.pack.Zone()).Format(time.DateOnly)
	hours := map[string]*int{"GioNhan": &out.accept, "GioXong": &out.finish, "SapDenHan": &out.soon, "BaoTruong": &out.head, "BaoChuTich": &out.chairman}
	hours["GioKhan"] = &out.urgent
	has := func(field, typed string) bool {
		code := fields.Text(field).Get(values)
		return typed == code || codeOf(t.pack, c, field, typed) == code
	}
	isOfKind := func(typed string) bool { return has(c.Work.Kind, typed) || has(c.Work.Type, typed) }
	settings := deciding(t.rows, c.ID, isOfKind, day)
	for name, into := range hours {
		*into = int(fields.Number(name).Get(settings[name].Values))
	}
	if c.IsUrgent(values) && out.urgent > 0 {
		out.accept, out.finish = min(out.accept, out.urgent), min(cmp.Or(out.finish, out.urgent), out.urgent)
	}
	return out
}

// deciding returns the row that decides each field of a term on a day, for the records of one register and kind.
func deciding(all []rules.Word, register string, isOfKind func(typed string) bool, day string) map[string]rules.Word {
	var rows []rules.Word
	for _, row := range all {
		its, only := fields.Text("So").Get(row.Values), fields.Text("LinhVuc").Get(row.Values)
		if (its == "" || its == register) && (only == "" || isOfKind(only)) {
			rows = append(rows, row)
		}
	}
	return rules.ByField(rows, day)
}

// after returns the moment some working hours after another.
func (t terms) after(ms int64, hours int) (int64, error) {
	if hours == 0 {
		return ms, nil
	}
	answer, err := t.compute(deadline.Term{Amount: hours, Unit: deadline.Hours}, time.UnixMilli(ms))
	return answer.At.UnixMilli(), err
}

// deadline returns a record's due moment by its term, or nil if it has none.
func (t terms) deadline(c *schema.Collection, values map[string]any) (any, error) {
	received := facts.Stored(c, values).Began()
	if received == nil {
		return nil, nil
	}
	hours := t.of(c, values, *received).finish
	if hours == 0 {
		return nil, nil
	}
	return t.after(*received, hours)
}

// Deadline returns the deadline that a record has by its register's terms, in Unix milliseconds, or 0 if it has none.
func Deadline(desk *reception.Desk, c *schema.Collection, values map[string]any) (int64, error) {
	t, err := termsAt(desk)
	if err != nil || c.Work == nil {
		return 0, err
	}
	at, err := t.deadline(c, values)
	ms, _ := at.(int64)
	return ms, err
}

// codeOf returns the code of the one item that typed text names, or else the text.
func codeOf(p *schema.Pack, c *schema.Collection, field, typed string) string {
	f, ok := c.Field(field)
	if !ok || f.List == "" || p.CodeLists[f.List].Has(typed) {
		return typed
	}
	var codes []string
	for _, item := range p.CodeLists[f.List].Items {
		if same(typed, item.Label.VI) || same(typed, item.Label.EN) {
			codes = append(codes, item.Code)
		}
	}
	if len(codes) != 1 {
		return typed
	}
	return codes[0]
}
