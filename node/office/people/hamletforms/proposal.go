package hamletforms

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file says what a form becomes in its register. No value follows from this machine's clock or numbers, so two
// machines that enter one form write the same, and nobody is asked to choose.

const (
	damageDay      fields.Text = "Ngay"
	damageDisaster fields.Text = "Dot"
	damageNote     fields.Text = "GhiChu"
	petitionText   fields.Text = "NoiDung"

	// disasterDays is how long after its first day a disaster is still proposed.
	disasterDays = 30
)

// proposal is a new record as a form describes it.
type proposal struct {
	values map[string]any
	unfit  []int  // the answers that aren't among the values
	listed string // the ID of a record about the same household or person
}

// propose takes the day of a disaster, or "" to find one.
func (v *visit) propose(f received, day string) (p proposal, err error) {
	p.values = map[string]any{}
	for i, a := range answersOf(f.values) {
		if !f.take(a, p.values) {
			p.unfit = append(p.unfit, i)
		}
	}
	if f.c == nil || isErased(f.values) {
		return p, nil
	}
	for _, field := range f.c.Fields {
		switch {
		case field.Type == schema.Code && field.List == schema.HamletList && !field.Retired:
			p.values[field.Name] = v.hamletCode(f)
		case f.c.KPI != nil && field.Name == f.c.KPI.Received && field.Type == schema.Datetime:
			p.values[field.Name] = forms.Received.Get(f.values)
		}
	}
	switch f.form.ID {
	case DamageForm:
		return p, v.proposeDamage(f, day, &p)
	case DangerForm:
		text := "Trưởng thôn báo: " + DangerLabel(forms.Danger.Get(f.values)) + ". " + petitionText.Get(p.values)
		p.values[petitionText.Name()], p.values["Kenh"], p.values["Khan"] = strings.TrimSpace(text), "Qua trưởng thôn", true
		p.values[f.c.CodeField] = "THÔN-" + strings.ToUpper(f.id.String()[:6])
	}
	desk := reception.Desk{Engine: v.caller.Records, Pack: v.Pack, Now: v.Now}
	similar, err := desk.Similar(v.ctx, f.c, p.values)
	if len(similar) > 0 {
		p.listed = similar[0].ID.String()
	}
	return p, err
}

// take adds an answer to a record's values, if today's form asks for it and the register accepts it. So a phone can
// fill no other field, such as one that restricts a record or grants relief.
func (f received) take(a answer, values map[string]any) bool {
	q, asked := f.question(a.Name)
	if !asked || q.Type == "choice" && !slices.ContainsFunc(q.Choices, func(c Choice) bool { return c.Code == a.Value }) {
		return false
	}
	if name, code, isOneOfMany := strings.Cut(a.Name, "."); isOneOfMany {
		if a.Value == "true" {
			values[name] = append(fields.List(name).Get(values), code)
		}
		return true
	}
	name, given := a.Name, any(a.Value)
	switch {
	case name == DangerKind:
		return true
	case name == DangerText:
		name = petitionText.Name()
	case name == HouseText:
		name, given = damageNote.Name(), "Nhà: "+a.Value
	case q.Type == "flag" && (a.Value == "true" || a.Value == "false"):
		given = a.Value == "true"
	case q.Type == "count":
		if n, err := strconv.ParseInt(a.Value, 10, 64); err == nil {
			given = n
		}
	}
	if earlier, taken := values[name]; taken && name != damageNote.Name() {
		return false
	} else if taken {
		given = earlier.(string) + "; " + given.(string)
	}
	field, _ := f.c.Field(name)
	value, fault := f.c.Parse(field, given)
	if fault == nil && value != nil {
		values[name] = value
	}
	return fault == nil
}

func (v *visit) proposeDamage(f received, day string, p *proposal) error {
	d, err := v.disasterOn(cmp.Or(day, v.dayOf(f)))
	if err != nil {
		return err
	}
	p.values[damageDay.Name()] = cmp.Or(day, d.FirstDay, v.dayOf(f))
	if d.FirstDay == damageDay.Get(p.values) {
		p.values[damageDisaster.Name()] = d.ID
	}
	if home := d.list.Find(v.pack, p.values); home != nil {
		p.listed = home.Entries[0].ID.String()
	}
	return nil
}

// dayOf returns the day on which the province has received a form.
func (s *Service) dayOf(f received) string {
	return time.UnixMilli(forms.Received.Get(f.values)).In(s.Pack().Zone()).Format(time.DateOnly)
}

// disaster is the open report that a day belongs to. Without one it has only the households entered in the last weeks.
type disaster struct {
	damages.Disaster
	report string
	list   damages.List
}

func (v *visit) disasterOn(day string) (*disaster, error) {
	if d := v.disasters[day]; d != nil {
		return d, nil
	}
	date, err := time.Parse(time.DateOnly, day)
	if err != nil {
		return nil, err
	}
	desk, earliest := reports.Desk{Engine: v.Unfiltered, Pack: v.Pack, Now: v.Now}, date.AddDate(0, 0, -disasterDays)
	open, err := desk.List()
	if err != nil {
		return nil, err
	}
	open = slices.DeleteFunc(open, func(r reports.Report) bool {
		return r.BeganMS == 0 || r.Closed || r.From > day || r.From < earliest.Format(time.DateOnly)
	})
	d := &disaster{}
	if len(open) == 0 {
		recent := []damages.Disaster{{FirstDay: earliest.AddDate(0, 0, 1).Format(time.DateOnly), Wanted: true}}
		d.list, err = damages.Read(v.ctx, v.Unfiltered, v.pack, v.Scope, recent)
	} else {
		d.report = slices.MaxFunc(open, func(a, b reports.Report) int { return cmp.Compare(a.BeganMS, b.BeganMS) }).ID
		d.list, d.Disaster, err = desk.Households(v.ctx, d.report)
	}
	if err == nil {
		v.disasters[day] = d
	}
	return d, err
}
