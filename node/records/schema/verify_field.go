package schema

import (
	"fmt"
	"regexp"
	"slices"
	"unicode/utf8"
)

var (
	allTypes     = []Type{Text, Multiline, Code, Date, Datetime, Bool, Integer, Decimal, Money, List, Files}
	textTypes    = []Type{Text, Multiline, Code, List}
	orderedTypes = []Type{Text, Code, Date, Datetime, Bool, Integer, Decimal, Money}
)

// fields verifies each field and gives them by name.
func (v *verifier) fields(key string, c *Collection) map[string]*Field {
	byName, byID := map[string]*Field{}, map[uint32]*Field{}
	for i, f := range c.Fields {
		at := fmt.Sprintf("%s.fields[%d]", key, i)
		if f == nil {
			v.want(false, at, "the field is empty; describe it or delete the line")
			continue
		}
		v.want(byName[f.Name] == nil, at+".name", "two fields are called %q; rename the new one", f.Name)
		other := byID[f.ID]
		v.want(other == nil, at+".id", "the number %d is taken by another field; numbers are fixed for ever: take a new one", f.ID)
		byName[f.Name], byID[f.ID] = f, f
		v.field(at, f)
	}
	for i, f := range c.Fields {
		if f != nil && f.Link != nil {
			v.link(fmt.Sprintf("%s.fields[%d].link", key, i), c, f, byName)
		}
		if f != nil && f.GeneratedWith != "" {
			v.want(f.Generated != "" && byName[f.GeneratedWith] != nil, fmt.Sprintf("%s.fields[%d].generated_with", key, i),
				"want another field's name, beside the key generated, not %q", f.GeneratedWith)
		}
		if f != nil && f.LabelOf != "" {
			at := fmt.Sprintf("%s.fields[%d].label_of", key, i)
			v.want(f.Type == Text, at, "only a text takes a label, not a %s; delete this key", f.Type)
			v.named(byName, f.LabelOf, at, Code)
		}
	}
	return byName
}

func (v *verifier) field(key string, f *Field) {
	v.want(f.ID >= 1, key+".id", "want a number from 1; 0 is the record itself")
	v.want(nameForm.MatchString(f.Name), key+".name", "want 1 to 48 letters and digits, beginning with a letter, not %q", f.Name)
	v.label(f.Label, key+".label")
	if f.Hint.VI != "" || f.Hint.EN != "" {
		v.label(f.Hint, key+".hint")
	}
	v.want(slices.Contains(allTypes, f.Type), key+".type", "want one of %v, not %q", allTypes, f.Type)
	v.fieldMerge(key, f)
	v.founded(f.Source, f.Confidence, key)
	v.fieldList(key, f)
	v.fieldUse(key, f)
}

// policyTypes is which types a policy can read; nil: all.
var policyTypes = map[string][]Type{
	"": nil, PolicyLWW: nil, PolicyReview: nil,
	PolicyMax:    {Date, Datetime, Bool, Integer, Decimal, Money},
	PolicyMin:    {Date, Datetime, Bool, Integer, Decimal, Money},
	PolicySerial: {Text}, PolicyState: {Code},
}

// fieldMerge checks that a field's kind, policy and type are compatible.
func (v *verifier) fieldMerge(key string, f *Field) {
	v.want(f.Kind == "" || f.Kind == KindAssign || f.Kind == KindSet, key+".kind", "want %s or %s, not %q", KindAssign, KindSet, f.Kind)
	v.want(f.Type != Files || f.Kind == KindSet && f.KeptBy == KeeperFiles, key+".type", "files are a set that the program keeps; say kind: set and kept_by: files")
	if f.Kind == KindSet {
		v.want(f.Type == List || f.Type == Files, key+".kind", "only a list is a set, not a %s; make the type list, or the kind assign", f.Type)
		v.want(f.Policy == "", key+".policy", "a set has no policy: what one adds and another removes stays; delete this key")
		return
	}
	types, known := policyTypes[f.Policy]
	v.want(known, key+".policy", "want one of lww, review, max, min, serial and state, not %q", f.Policy)
	v.want(types == nil || slices.Contains(types, f.Type), key+".policy", "%s is for %v, not for a %s", f.Policy, types, f.Type)
}

func (v *verifier) fieldList(key string, f *Field) {
	switch {
	case f.List != "":
		list := v.pack.CodeLists[f.List]
		v.want(f.Type == Code || f.Type == List || f.Type == Text && list != nil && list.Records != "", key+".list", "a %s has no code list; make the type code or list, or delete this key", f.Type)
		v.want(list != nil, key+".list", "no code list is called %q; add it under code_lists, open: true if no official text is known", f.List)
	case f.Type == Code:
		v.want(false, key+".list", "a code needs a code list; name one, or make the type text")
	}
}

// fieldUse checks that a field's type supports its options.
func (v *verifier) fieldUse(key string, f *Field) {
	is := func(types ...Type) bool { return slices.Contains(types, f.Type) }
	v.want(f.Max == 0 || is(textTypes...), key+".max", "a %s has no length; delete this key", f.Type)
	v.want(f.Max >= 0 && f.Max <= MaxText, key+".max", "want 1 to %d characters, not %d", MaxText, f.Max)
	v.want(!f.Sortable || is(orderedTypes...), key+".sortable", "a %s has no order; delete this key", f.Type)
	v.want(!f.Filter || is(orderedTypes...), key+".filter", "a %s can't be filtered; use search", f.Type)
	v.want(!f.Search || is(textTypes...), key+".search", "a %s has no words; use filter", f.Type)
	v.want(f.Unit == "" || is(Integer, Decimal), key+".unit", "a %s has no unit; delete this key", f.Type)
	v.want(utf8.RuneCountInString(f.Unit) <= maxUnit, key+".unit", "want at most %d characters", maxUnit)
	v.want(!f.Person || is(Text), key+".person", "only a text holds a person's name")
	v.want(f.Form == "" || (f.Form == FormTime && is(Text)) || (f.Form == FormHours && is(Integer)), key+".form", "want %s, at a text, %s, at an integer, or nothing, not %q", FormTime, FormHours, f.Form)
	v.want(!f.Consecutive || is(Text), key+".consecutive", "only a text begins with a number; delete this key")
	v.want(f.Generated == "" || slices.Contains([]string{GeneratedTemporary, GeneratedNumber, GeneratedYearly}, f.Generated) && is(Text), key+".generated", "want %s, %s or %s, at a text, or nothing, not %q", GeneratedTemporary, GeneratedNumber, GeneratedYearly, f.Generated)
}

func (v *verifier) checks(key string, c *Collection, fields map[string]*Field) {
	seen := map[string]bool{}
	for i := range c.Checks {
		k, at := &c.Checks[i], fmt.Sprintf("%s.checks[%d]", key, i)
		v.want(checkForm.MatchString(k.ID), at+".id", "want 1 to 48 of a-z, 0-9 and -, beginning with a letter, not %q", k.ID)
		v.want(!seen[k.ID], at+".id", "two checks are called %q; rename one", k.ID)
		seen[k.ID] = true
		v.label(k.Message, at+".message")
		v.want(k.Severity == SeverityFlag || k.Severity == SeverityRefuse, at+".severity", "want %s or %s, not %q", SeverityFlag, SeverityRefuse, k.Severity)
		v.checkForm(at, k, fields)
		for j := range k.Unless {
			v.condition(fmt.Sprintf("%s.unless[%d]", at, j), &k.Unless[j], fields)
		}
	}
}

func (v *verifier) checkForm(key string, k *Check, fields map[string]*Field) {
	switch {
	case len(k.Each) > 0:
		v.checkEach(key, k, fields)
	case len(k.Order) == 2 && k.Then == nil:
		if k.When != nil {
			v.condition(key+".when", k.When, fields)
		}
		if a, b := fields[k.Order[0]], fields[k.Order[1]]; a != nil && b != nil && a.Form == FormTime && b.Form == FormTime {
			return
		}
		v.named(fields, k.Order[0], key+".order[0]", Date, Datetime)
		v.named(fields, k.Order[1], key+".order[1]", Date, Datetime)
	case len(k.Order) == 0 && k.When != nil && k.Then != nil:
		v.condition(key+".when", k.When, fields)
		v.condition(key+".then", k.Then, fields)
	default:
		v.want(false, key, "want either order: [A, B] with two dates or two hours, or when and then")
	}
}

func (v *verifier) checkEach(key string, k *Check, fields map[string]*Field) {
	alone := len(k.Order) == 0 && k.When == nil && k.Then == nil
	v.want(alone && (k.Matches == "") != (k.NotAfter == ""), key, "each goes with just one of matches and not_after")
	_, err := regexp.Compile(k.Matches)
	v.want(err == nil, key+".matches", "want a regular expression: %v", err)
	v.optional(fields, k.NotAfter, key+".not_after", Date, Datetime)
	types := []Type{Text, Integer}
	if k.NotAfter != "" {
		types = []Type{Date, Datetime}
	}
	for _, name := range k.Each {
		v.named(fields, name, key+".each", types...)
	}
}

func (v *verifier) condition(key string, q *Condition, fields map[string]*Field) {
	v.named(fields, q.Field, key+".field")
	forms := 0
	for _, given := range []bool{q.Set != nil, len(q.In) > 0, len(q.NotIn) > 0} {
		if given {
			forms++
		}
	}
	v.want(forms == 1, key, "want just one of set, in and not_in")
	f := fields[q.Field]
	if f == nil || forms != 1 || q.Set != nil {
		return
	}
	v.want(f.List != "", key, "%s has no code list; in and not_in ask for codes", f.Name)
	list := v.pack.CodeLists[f.List]
	for _, code := range append(slices.Clone(q.In), q.NotIn...) {
		v.want(list == nil || list.Has(code), key, "the list %s has no code %q", f.List, code)
	}
}
