package schema

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/yamlfile"
)

var (
	idForm    = lazyregexp.New(`^[a-z][a-z0-9_-]{0,47}$`)
	nameForm  = lazyregexp.New(`^([A-Za-z][A-Za-z0-9]{0,47}|` + ProvincePrefix + `[a-z0-9_]{1,43})$`)
	checkForm = lazyregexp.New(`^[a-z][a-z0-9-]{0,47}$`)
)

// verifier validates one YAML file of a pack and collects its mistakes.
type verifier struct {
	pack     *Pack
	src      *source
	problems []*yamlfile.Problem
}

// verify checks the joined pack against every rule of FORMAT.md.
func verify(p *Pack, files []*source) []*yamlfile.Problem {
	var problems []*yamlfile.Problem
	seen := map[string]bool{}
	if p.ID == "" {
		problems = append(problems, &yamlfile.Problem{File: "pack", What: "no file has the key pack; the base pack needs one, with id, version, label and utc_offset"})
	}
	for _, s := range files {
		v := &verifier{pack: p, src: s}
		v.head()
		v.officerRoles()
		v.days()
		v.holidays()
		for id, l := range s.CodeLists {
			v.codeList("code_lists."+id, id, l)
		}
		for i, c := range s.Collections {
			v.collection(fmt.Sprintf("collections[%d]", i), c, seen)
		}
		slices.SortFunc(v.problems, func(a, b *yamlfile.Problem) int {
			return cmp.Or(cmp.Compare(a.Line, b.Line), strings.Compare(a.Key, b.Key))
		})
		problems = append(problems, v.problems...)
	}
	return problems
}

// want records a mistake with the formatted message at a YAML key, unless ok is true.
func (v *verifier) want(ok bool, key, format string, args ...any) {
	if !ok {
		v.problems = append(v.problems, v.src.file.Problem(key, format, args...))
	}
}

func (v *verifier) label(t node.Text, key string) {
	v.want(t.VI != "" && t.EN != "", key, "want a text in both languages, {vi: …, en: …}")
}

func (v *verifier) founded(source string, c Confidence, key string) {
	v.want(slices.Contains([]Confidence{"", "V", "S", "?"}, c), key+".confidence", "want V (read in a primary text), S (secondary source) or \"?\" (looked for and not found), not %q", c)
	v.want(source != "" || (c != "V" && c != "S"), key+".source", "confidence %s needs a source: name the text", c)
}

func (v *verifier) head() {
	h := v.src.Pack
	if h == nil {
		return
	}
	v.want(idForm.MatchString(h.ID), "pack.id", "want 1 to 48 of a-z, 0-9, - and _, beginning with a letter, not %q", h.ID)
	v.want(h.Version > 0, "pack.version", "want a number from 1 that goes up with every change")
	v.label(h.Label, "pack.label")
	if h.Record != (node.Text{}) {
		v.label(h.Record, "pack.record")
	}
	v.want(h.Layout == "" || h.Layout == LayoutParty, "pack.layout", "want %s or nothing, not %q", LayoutParty, h.Layout)
}

func (v *verifier) codeList(key, id string, l *CodeList) {
	if l == nil {
		v.want(false, key, "the list is empty; give it a label, and items or open: true")
		return
	}
	v.want(nameForm.MatchString(id), key, "want letters and digits as a list's id, beginning with a letter, not %q", id)
	v.label(l.Label, key+".label")
	v.founded(l.Source, l.Confidence, key)
	v.want(slices.Contains([]string{"", FillOpenLists, FillRoles, FillRegisters, FillFigures}, l.Fill), key+".fill", "want %s, %s, %s, %s or nothing, not %q", FillOpenLists, FillRoles, FillRegisters, FillFigures, l.Fill)
	if l.Records != "" || l.Ends != "" {
		_, fields := v.find(l.Records, key+".records")
		v.optional(fields, l.Ends, key+".ends", Date)
		v.want(l.Open, key+".records", "records come and go, so their list takes any code; say open: true")
	}
	v.want(l.Fill == "" || (!l.Open && len(l.Items) == 0), key+".fill", "a list that the program fills is closed and has no items of its own; delete open and items")
	v.want(l.Open || l.Fill != "" || len(l.Items) > 0, key, "a closed list without items takes nothing; add items, or say open: true")
	seen := map[string]bool{}
	for i, item := range l.Items {
		v.item(fmt.Sprintf("%s.items[%d]", key, i), item)
		v.want(!seen[item.Code], fmt.Sprintf("%s.items[%d].code", key, i), "the code %q stands twice in the list; delete one", item.Code)
		seen[item.Code] = true
	}
}

func (v *verifier) item(key string, item Item) {
	v.want(cleanCode(item.Code), key+".code", "want 1 to 64 characters of clean text in quotes, not %q", item.Code)
	v.label(item.Label, key+".label")
	v.founded(item.Source, item.Confidence, key)
	for _, d := range []struct{ name, day string }{{"from", item.From}, {"to", item.To}} {
		_, ok := day(d.day)
		v.want(ok || d.day == "", key+"."+d.name, "want a day that exists as \"2026-11-23\", or nothing")
	}
	v.want(item.From == "" || item.To == "" || item.From <= item.To, key+".to", "lies before from; exchange them")
}

// cleanCode reports whether Parse would take the code as it stands.
func cleanCode(s string) bool {
	f := &Field{Type: Code, Max: 64}
	t, ferr := f.parseText(s)
	return ferr == nil && t == s && s != ""
}

func (v *verifier) collection(key string, c *Collection, seen map[string]bool) {
	if c == nil {
		v.want(false, key, "the register is empty; describe it or delete the line")
		return
	}
	v.want(idForm.MatchString(c.ID), key+".id", "want 1 to 48 of a-z, 0-9, - and _, beginning with a letter, not %q", c.ID)
	v.want(!seen[c.ID], key+".id", "the register %q exists already; an overlay adds registers and changes none: choose another id", c.ID)
	seen[c.ID] = true
	v.label(c.Label, key+".label")
	v.founded(c.Source, c.Confidence, key)
	v.want(len(c.Fields) > 0, key+".fields", "a register has at least one field")
	fields := v.fields(key, c)
	v.roles(key, c, fields)
	v.codePrefix(key+".code_prefix", c, fields)
	v.sections(key, c, fields)
	v.next(key, c, fields)
	v.moves(key, c, fields)
	v.checks(key, c, fields)
	v.answers(key, c, fields)
	v.fee(key+".fee", c.Fee, fields)
	v.work(key+".work", c, fields)
	v.secret(key+".secret", c.Secret, fields)
	v.database(key+".database", c, fields)
	v.printed(key+".printed", c.Printed, fields)
	v.want(c.Place == "" || c.Place == PlaceSettings, key+".place", "want %s or nothing, not %q", PlaceSettings, c.Place)
	v.from(key, c)
	v.same(key+".same", c, fields)
	v.centre(key, c, fields)
	v.confidential(key, c)
	v.privacy(key+".privacy", c, fields)
	v.numbering(key+".numbering", c, fields)
	v.book(key+".book", c, fields)
	v.frozen(key+".frozen", c, fields)
	v.signed(key+".signed", c, fields)
	v.defaults(key, c, fields)
}

// defaults validates a collection's default rows against its fields.
func (v *verifier) defaults(key string, c *Collection, fields map[string]*Field) {
	for i, row := range c.Defaults {
		for name, value := range row {
			at := fmt.Sprintf("%s.defaults[%d].%s", key, i, name)
			f := fields[name]
			if f == nil {
				v.want(false, at, "no field is called %q; the fields are listed under fields", name)
				continue
			}
			parsed, ferr := f.Parse(value)
			if ferr != nil {
				v.want(false, at, "%s", ferr.Message.EN)
				continue
			}
			row[name] = f.Present(parsed)
		}
	}
}

// officerRoles checks the roles. Saving a record shows it, so no role may write without reading.
func (v *verifier) officerRoles() {
	seen := map[string]bool{}
	for i, r := range v.src.Roles {
		key := fmt.Sprintf("roles[%d]", i)
		if r == nil {
			v.want(false, key, "the role is empty; describe it or delete the line")
			continue
		}
		v.want(idForm.MatchString(r.ID) && !seen[r.ID], key+".id", "want 1 to 48 of a-z, 0-9, - and _, beginning with a letter, once, not %q", r.ID)
		seen[r.ID] = true
		v.label(r.Label, key+".label")
		v.label(r.Hint, key+".hint")
		v.want(slices.Contains([]string{"", DeskCounter, DeskSpecialist}, r.Desk), key+".desk",
			"want %s, %s or nothing, not %q", DeskCounter, DeskSpecialist, r.Desk)
		known := !slices.ContainsFunc(r.Rights, func(right Right) bool { return !slices.Contains(allRights, right) })
		v.want(known && len(r.Rights) > 0, key+".rights", "want some of %v, not %v", allRights, r.Rights)
		for _, right := range r.Withholds {
			v.want(slices.Contains(SeparateRights, right), key+".withholds",
				"want some of %v, not %s", SeparateRights, right)
		}
		v.want(!slices.Contains(r.Rights, Write) || slices.Contains(r.Rights, Read), key+".rights", "who writes records reads them too; add %s", Read)
	}
}

func (v *verifier) days() {
	for i, d := range v.src.Days {
		key := fmt.Sprintf("days[%d]", i)
		_, ok := day(d.Day)
		v.want(ok, key+".day", "want a day that exists as \"2026-11-23\"")
		v.label(d.Label, key+".label")
		v.founded(d.Source, d.Confidence, key)
	}
}

// named notes a problem unless name is a field of one of the types; none given
// means any type.
func (v *verifier) named(fields map[string]*Field, name, key string, types ...Type) {
	f := fields[name]
	if f == nil {
		v.want(false, key, "no field is called %q; the fields are listed under fields", name)
		return
	}
	v.want(len(types) == 0 || slices.Contains(types, f.Type), key, "the field %s is a %s; want one of %v", name, f.Type, types)
}

// roles checks that a collection's keys such as title, code and status name existing fields of suitable types.
func (v *verifier) roles(key string, c *Collection, fields map[string]*Field) {
	v.named(fields, c.TitleField, key+".title", Text, Multiline, Code)
	optional := func(name, part string, types ...Type) { v.optional(fields, name, key+"."+part, types...) }
	optional(c.CodeField, "code", Text, Code)
	optional(c.StatusField, "status", Code)
	optional(c.KeyField, "key", Text)
	optional(c.OfficialField, "official", Text)
	if f := fields[c.OfficialField]; f != nil {
		v.want(f.Sortable, key+".official", "an import looks it up by its order; make the field %s sortable", f.Name)
	}
	optional(c.AssignedField, "assigned", Text, Code)
	if f := fields[c.AssignedField]; f != nil {
		v.want(f.Filter, key+".assigned", "an officer's work is found by it; say filter: true at the field %s", f.Name)
	}
	if c.KPI != nil {
		optional(c.KPI.Received, "kpi.received", Date, Datetime)
		optional(c.KPI.Resolved, "kpi.resolved", Date, Datetime)
		optional(c.KPI.Due, "kpi.due", Date, Datetime)
		optional(c.KPI.Waits, "kpi.waits", Datetime)
		optional(c.KPI.Complete, "kpi.complete", Datetime)
		v.statuses(key+".kpi.closed", c, fields, c.KPI.Closed)
		for status, word := range c.KPI.Dropped {
			v.want(slices.Contains(c.KPI.Closed, status), key+".kpi.dropped", "add %q to kpi.closed", status)
			v.label(word, key+".kpi.dropped."+status)
		}
	}
	if c.Starts != "" {
		v.statuses(key+".starts", c, fields, []string{c.Starts})
	}
	if p := c.Person; p != nil {
		v.named(fields, p.Name, key+".person.name", Text)
		for part, name := range map[string]string{"number": p.Number, "phone": p.Phone, "address": p.Address, "email": p.Email} {
			optional(name, "person."+part, Text)
		}
		optional(p.Born, "person.born", Date)
	}
	if k := c.Clock; k != nil {
		optional(k.Procedure, "clock.procedure", Code)
		optional(k.Elsewhere, "clock.elsewhere", Datetime)
		optional(k.Term, "clock.term", Text)
		optional(k.Steps, "clock.steps", List)
		optional(k.First, "clock.first", Datetime)
	}
	if p := c.Copies; p != nil {
		v.named(fields, p.Name, key+".copies.name", Text)
		v.named(fields, p.Paper, key+".copies.paper", Text, Code)
		v.named(fields, p.At, key+".copies.at", Datetime)
		v.named(fields, p.Fee, key+".copies.fee", Integer)
		if p.Pages != "" || p.Copies != "" {
			v.named(fields, p.Pages, key+".copies.pages", Integer)
			v.named(fields, p.Copies, key+".copies.copies", Integer)
		}
		for part, name := range map[string]string{"officer": p.Officer, "signer": p.Signer, "note": p.Note} {
			v.named(fields, name, key+".copies."+part, Text)
		}
	}
	for what, name := range c.Slips {
		v.named(fields, name, key+".slips."+what)
	}
	v.want(len(c.Columns) > 0, key+".columns", "a list shows at least one column")
	for i, name := range c.Columns {
		v.named(fields, name, fmt.Sprintf("%s.columns[%d]", key, i))
		v.want(slices.Index(c.Columns, name) == i, fmt.Sprintf("%s.columns[%d]", key, i), "%s stands twice; delete one", name)
	}
	v.named(fields, c.Sort.Field, key+".sort.field")
	if f := fields[c.Sort.Field]; f != nil {
		v.want(f.Sortable, key+".sort.field", "%s is not sortable; say sortable: true at the field", f.Name)
	}
}

// sections checks that each field is in exactly one section; otherwise the form wouldn't show it.
func (v *verifier) sections(key string, c *Collection, fields map[string]*Field) {
	v.want(len(c.Sections) > 0, key+".sections", "a form has at least one section")
	placed := map[string]bool{}
	for i, s := range c.Sections {
		at := fmt.Sprintf("%s.sections[%d]", key, i)
		v.label(s.Label, at+".label")
		for j, name := range s.Fields {
			at := fmt.Sprintf("%s.fields[%d]", at, j)
			v.named(fields, name, at)
			v.want(!placed[name], at, "%s stands in the form already; delete one", name)
			placed[name] = true
		}
	}
	for i, name := range c.Asks {
		v.want(placed[name], fmt.Sprintf("%s.asks[%d]", key, i), "%s stands in no section of the form", name)
	}
	for i, f := range c.Fields {
		v.want(f == nil || f.KeptBy != "" || f.Link != nil || f.Answer || placed[f.Name],
			fmt.Sprintf("%s.fields[%d]", key, i),
			"the field stands in no section; add it to one, or nobody can fill it")
		v.want(f == nil || f.KeptBy == "" || !placed[f.Name], fmt.Sprintf("%s.fields[%d].kept_by", key, i), "the program alone writes this field; take it out of its section")
	}
}

func (v *verifier) next(key string, c *Collection, fields map[string]*Field) {
	for from, tos := range c.Next {
		v.statuses(key+".next", c, fields, append([]string{from}, tos...))
	}
}

// statuses records a mistake for each of codes that isn't in the code list of the collection's status field.
func (v *verifier) statuses(key string, c *Collection, fields map[string]*Field, codes []string) {
	if len(codes) == 0 {
		return
	}
	f := fields[c.StatusField]
	if f == nil || v.pack.CodeLists[f.List] == nil {
		v.want(false, key, "statuses need a status field with a code list")
		return
	}
	for _, code := range codes {
		v.want(v.pack.CodeLists[f.List].Has(code), key, "the list %s has no code %q", f.List, code)
	}
}

func (v *verifier) moves(key string, c *Collection, fields map[string]*Field) {
	seen := map[string]bool{}
	for i, m := range c.Moves {
		at := fmt.Sprintf("%s.moves[%d]", key, i)
		if m == nil {
			v.want(false, at, "the move is empty; describe it or delete the line")
			continue
		}
		v.want(checkForm.MatchString(m.ID) && !seen[m.ID], at+".id", "want 1 to 48 of a-z, 0-9 and -, beginning with a letter, once, not %q", m.ID)
		seen[m.ID] = true
		v.label(m.Label, at+".label")
		v.want(len(m.From) > 0, at+".from", "name the statuses in which it is offered")
		v.statuses(at+".from", c, fields, m.From)
		if m.To != "" {
			v.statuses(at+".to", c, fields, []string{m.To})
		}
		for _, name := range slices.Concat(m.Asks, m.Offers) {
			v.named(fields, name, at+".asks")
		}
		for _, name := range m.Sets {
			v.named(fields, name, at+".sets", Datetime)
		}
		for _, name := range m.Renews {
			v.want(slices.Contains(m.Sets, name), at+".renews", "%s isn't among the fields in sets", name)
		}
		v.want(slices.Contains([]string{"", ClockStart, ClockPause, ClockResume, ClockExtend}, m.Clock), at+".clock",
			"want %s, %s, %s, %s or nothing, not %q", ClockStart, ClockPause, ClockResume, ClockExtend, m.Clock)
		v.handling(at, c, m, fields)
		if m.When != nil {
			v.condition(at+".when", m.When, fields)
		}
		v.want(m.Clock == "" || m.Clock == ClockExtend && c.Working().First != "" || c.Clock != nil && c.KPI != nil && c.KPI.Due != "" && c.KPI.Waits != "" && c.KPI.Complete != "", at+".clock", "a due date that stops needs the keys clock, kpi.due, kpi.waits and kpi.complete")
	}
}
