package dedupe

import (
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// inherited returns what the kept record takes from the removed one: its files, the items of its sets, and a wish for
// privacy. Where it has nothing, it also takes what a form first asks for, and what is known of the citizen. Steps,
// money and who is in charge belong to one record's work.
func (r *register) inherited(kept, removed twin) map[string]any {
	values, ofCitizen := map[string]any{}, r.citizenFields(kept, removed)
	takesDeadline := r.KPI != nil && r.Clock == nil && !r.Done(kept.Values) // A clock works out its own.
	for _, f := range r.Fields {
		own, other := kept.Values[f.Name], removed.Values[f.Name]
		isWork := r.KPI != nil && (f.Name == r.AssignedField || f.Name == r.KPI.Due && !takesDeadline)
		isOfCitizen := slices.Contains(ofCitizen, f.Name)
		isSigned := r.IsFrozen(kept.Values) ||
			r.SignatureCovers(f.Name) && (r.InSignedState(kept.Values) || !isOfCitizen)
		switch {
		case other == nil || slices.Contains(kept.Erased, f.Name):
		case r.IsSecret(kept.Values) && f.IsSet(): // Its files are encrypted, and its sets say who may see it.
		case f.Type == schema.Files || f.IsSet() && f.KeptBy == "" && !isSigned:
			mine, _ := own.([]string)
			theirs, _ := other.([]string)
			values[f.Name] = slices.Compact(slices.Sorted(slices.Values(slices.Concat(mine, theirs))))
		case isSigned || isWork:
		case r.isWish(f) && other == true && own != true:
			values[f.Name] = true
		case own == nil && (isOfCitizen || slices.Contains(r.Asks, f.Name) || f.Name == r.OfficialField):
			values[f.Name] = other
		}
	}
	r.dropContradictions(values, kept)
	r.dropBookEntry(values, removed)
	return values
}

// isWish reports whether a field is a tick that wins between two machines, as a wish for privacy does. A restriction
// isn't inherited, because the restricted copy has to stay.
func (r *register) isWish(f *schema.Field) bool {
	return f.Type == schema.Bool && f.Policy == schema.PolicyMax && f.KeptBy == "" &&
		(r.Secret == nil || f.Name != r.Secret.Flag)
}

// hasLostWish reports whether only the deleted record has a wish that still matters. It was noted meanwhile on another
// machine, or an older program has kept the other record.
func (r *register) hasLostWish(kept, removed twin) bool {
	return !kept.deleted && !r.IsFinal(kept.Values) && slices.ContainsFunc(r.Fields, func(f *schema.Field) bool {
		own := kept.Values[f.Name]
		return r.isWish(f) && removed.Values[f.Name] == true && !slices.Contains(kept.Erased, f.Name) &&
			(own == nil || own == false && removed.Edited)
	})
}

// bookEntry has the answers that tell what the office did, and nothing about the citizen.
var bookEntry = []string{"SoChungThuc", "QuyenSo", "NguoiKyChungThuc"}

// dropBookEntry takes those answers out of the inherited lines too, which would otherwise supply them.
func (r *register) dropBookEntry(values map[string]any, removed twin) {
	if r.Answers == nil || values[r.Answers.Lines] == nil {
		return
	}
	lines := slices.Clone(fields.List(r.Answers.Lines).Get(values))
	for _, q := range r.Questions(removed.Values) {
		if slices.Contains(bookEntry, q.Field) {
			lines = slices.DeleteFunc(lines, func(line string) bool { return strings.HasPrefix(line, q.Label+": ") })
		}
	}
	values[r.Answers.Lines] = lines
}

// citizenFields returns the fields about a record's person and her papers. Her answers are among them only if both
// records ask for the same thing about the same people.
func (r *register) citizenFields(kept, removed twin) []string {
	if r.Person == nil {
		return nil
	}
	all := r.Details(*r.Person)
	if r.Work != nil {
		all = append(all, r.Work.Hamlet)
	}
	for _, s := range r.Sections {
		isOfPerson, isOfPapers := slices.Contains(s.Fields, r.Person.Name), slices.Contains(s.Fields, r.Slips["papers"])
		for _, name := range s.Fields { // Her section also notes what the office has told her, which nobody signs.
			f, ok := r.Field(name)
			if ok && (isOfPerson && r.SignatureCovers(name) || isOfPapers && f.Type == schema.List) {
				all = append(all, name)
			}
		}
	}
	namesAnother := func(p schema.PersonFields) bool {
		a, b := fields.Text(p.Name).Get(kept.Values), fields.Text(p.Name).Get(removed.Values)
		return a != "" && b != "" && (!names.Same(a, b) || names.AccentsDiffer(a, b))
	}
	if r.Answers == nil || kept.Values[r.ProcedureField()] != removed.Values[r.ProcedureField()] ||
		slices.ContainsFunc(r.Privacy.People, namesAnother) {
		return all
	}
	for _, f := range r.Fields {
		if f.Answer && !slices.Contains(bookEntry, f.Name) || f.Name == r.Answers.Lines {
			all = append(all, f.Name)
		}
	}
	return all
}

// dropContradictions removes the inherited values that the kept record's own rule out: a birth in another year, and
// missing papers that it has received or no longer needs.
func (r *register) dropContradictions(values map[string]any, kept twin) {
	for _, f := range r.Fields {
		if kept.Values[f.Name] != nil {
			delete(values, f.Year)
		} else if year := kept.Values[f.Year]; year != nil &&
			!strings.HasPrefix(fields.Text(f.Name).Get(values), fmt.Sprint(year)) {
			delete(values, f.Name)
		}
	}
	missing, received := r.Slips["missing"], fields.List(r.Slips["papers"]).Get(kept.Values)
	open := slices.DeleteFunc(slices.Clone(fields.List(missing).Get(values)), func(paper string) bool {
		return r.Done(kept.Values) || slices.Contains(received, paper)
	})
	if delete(values, missing); len(open) > 0 {
		values[missing] = open
	}
}
