package hamletforms

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/people/damages"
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
)

// proposal is a new record as a form describes it.
type proposal struct {
	values map[string]any
	unfit  []int // the answers that aren't among the values
	doubts []doubt

	listed  string         // the ID of a record about the same household or person
	update  map[string]any // what the form changes in that
	amends  bool           // that was entered from the form's chain
	repeats bool           // it was entered from a form with the same casualties
}

// doubt is why an officer has to look at a field.
type doubt struct {
	field string
	why   error
}

// propose takes the day of a disaster, or "" to find one.
func (v *visit) propose(f received, day string) (proposal, error) {
	p, err := v.proposeNew(f, day)
	if err != nil || f.c == nil || isErased(f.values) {
		return p, err
	}
	p.doubts = append(p.doubts, f.doubtsAbout(p.values)...)
	var earlier proposal
	listed, from, err := v.correctedRecord(f)
	if p.amends = listed != nil; p.amends && err == nil && !isErased(from.values) {
		earlier, err = v.proposeNew(from, day)
	} else if !p.amends && err == nil {
		listed, err = v.record(f, p.listed)
	}
	repeated, repeats := v.index.repeated(v.index.rows[f.id])
	p.repeats = repeats && repeated.ID == from.id
	var before map[string]any
	if listed != nil && err == nil {
		before = listed.Values
		f.proposeUpdate(&p, listed, earlier.values)
	}
	if !p.repeats {
		p.doubts = append(v.doubtsAboutCasualties(f, before), p.doubts...)
	}
	return p, err
}

func (v *visit) proposeNew(f received, day string) (p proposal, err error) {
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
	if text, isText := given.(string); isText && field.Type == schema.Text { // He may have pasted several lines.
		given = strings.ReplaceAll(text, "\n", " ")
	}
	value, fault := f.c.Parse(field, given)
	if fault == nil && value != nil {
		values[name] = value
	}
	return fault == nil
}

func (v *visit) proposeDamage(f received, given string, p *proposal) error {
	if answered(p.values) > 0 { // The page of 1.3.0 showed a 0 under the other two, and didn't send it.
		for _, field := range casualtyFields {
			p.values[field.Name()] = field.Get(p.values)
		}
	}
	said := damageDay.Get(p.values)
	day, question, err := v.dayFor(f, said, given)
	if err != nil {
		return err
	}
	d, err := v.lists.on(day)
	if err != nil {
		return err
	}
	p.values[damageDay.Name()] = cmp.Or(given, d.FirstDay, day)
	if d.FirstDay == damageDay.Get(p.values) {
		p.values[damageDisaster.Name()] = d.ID
	}
	if home := d.list.Find(v.pack, p.values); home != nil {
		// The household may have been hit again, by a disaster that has no report yet.
		if i := slices.IndexFunc(home.Entries, func(e damages.Entry) bool {
			return !v.isCredible(f, said) || isNear(said, cmp.Or(d.FirstDay, damageDay.Get(e.Values)))
		}); i >= 0 {
			p.listed = home.Entries[i].ID.String()
		} else if question == nil {
			question = errOtherDay
		}
	}
	if question != nil {
		p.doubts = append(p.doubts, doubt{damageDay.Name(), question})
	}
	return nil
}

// These are also the page's limits, beyond which a number was probably meant in another unit.
const plausibleHectares, leastDong = 30, 10_000

// The pack's figures and checks have the same patterns.
var (
	phoneNumber    = lazyregexp.New(`^[(]?[+0]([ .()-]*[0-9]){9,14}$`)
	identityNumber = lazyregexp.New(`^(([ .]?[0-9]){12}|[A-Za-z][0-9]{7,8})$`)
)

var (
	errOddArea = node.Errorf(node.Conflict, "Diện tích có thể ghi nhầm đơn vị. Hãy xem lại.",
		"an area may be in the wrong unit; check it")
	errOddAmount = node.Errorf(node.Conflict, "Số tiền quá nhỏ, có thể ghi theo nghìn hoặc triệu đồng. Hãy xem lại.",
		"an amount is so small that it may be in thousands or millions; check it")
	errOddPhone = node.Errorf(node.Conflict, "Số điện thoại sai dạng. Hãy xem lại.",
		"a telephone number is malformed; check it")
	errOddIdentity = node.Errorf(node.Conflict, "Số định danh không đủ 12 chữ số. Hãy xem lại.",
		"an identity number doesn't have 12 digits; check it")
)

// doubtsAbout returns the questions that the register has about a form's values, since nobody may have read them.
func (f received) doubtsAbout(values map[string]any) (all []doubt) {
	for _, field := range f.c.Fields {
		area, _ := values[field.Name].(schema.Fixed)
		if n := fields.Number(field.Name).Get(values); n != 0 && n < leastDong && field.IsMoney() {
			all = append(all, doubt{field.Name, errOddAmount})
		} else if f.form.ID == DamageForm && (area < 0 || area.Float() > plausibleHectares) {
			all = append(all, doubt{field.Name, errOddArea})
		}
	}
	people := f.c.Privacy.People
	if f.c.Person != nil {
		people = append([]schema.PersonFields{*f.c.Person}, people...)
	}
	for _, person := range people {
		if text := fields.Text(person.Phone).Get(values); text != "" && !phoneNumber.MatchString(text) {
			all = append(all, doubt{person.Phone, errOddPhone})
		}
		if text := fields.Text(person.Number).Get(values); text != "" && !identityNumber.MatchString(text) {
			all = append(all, doubt{person.Number, errOddIdentity})
		}
	}
	for _, flag := range f.c.Flags(values) {
		// The save fills in further fields, which may be all that a check misses.
		if len(flag.Fields) > 0 && !slices.ContainsFunc(flag.Fields, func(name string) bool { return values[name] == nil }) {
			all = append(all, doubt{flag.Fields[0], &node.Error{Code: node.Conflict, Message: flag.Message}})
		}
	}
	return all
}
