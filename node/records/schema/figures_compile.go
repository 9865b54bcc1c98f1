package schema

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/yamlfile"
)

var (
	figureForm  = lazyregexp.New(`^[a-z][a-z0-9_]*(\.[a-z][a-z0-9_]*)?$`)
	figureUnits = []string{"count", "percent", "points", "days", "minutes", "dong", "decimal"}
)

// MaxFigures is the most figures that a pack may define, which bounds the work that it adds to every save.
const MaxFigures = 1000

// compileFigures adds the figures to a pack whose collections are sound. A figure may use only
// those before it, so there are no cycles.
func compileFigures(p *Pack, files []*source) (problems []*yamlfile.Problem) {
	p.Counted = map[string]*Counted{}
	for _, s := range files {
		v := &verifier{pack: p, src: s}
		for i, d := range s.Figures {
			key := fmt.Sprintf("figures[%d]", i)
			if len(p.Figures)+max(1, len(d.Of)) > MaxFigures {
				return append(problems, s.file.Problem(key, "a pack has at most %d figures; delete some", MaxFigures))
			}
			v.figures(key, d)
		}
		for i, set := range s.FigureSets {
			v.figureSet(fmt.Sprintf("figure_sets[%d]", i), set)
		}
		problems = append(problems, v.problems...)
	}
	for _, l := range p.CodeLists {
		for _, f := range p.Figures {
			if l.Fill == FillFigures && f.Better != "" {
				l.Items = append(l.Items, Item{Code: f.ID, Label: f.Label})
			}
		}
	}
	return problems
}

func (v *verifier) figures(key string, d FigureDefinition) {
	d.Unit = cmp.Or(d.Unit, "count")
	v.label(d.Label, key+".label")
	v.want(slices.Contains(figureUnits, d.Unit), key+".unit", "want one of %s, not %q", strings.Join(figureUnits, ", "), d.Unit)
	v.want(d.Better == "high" || d.Better == "low" || d.Better == "" && d.Target == nil && d.Bands == nil, key+".better", "want high or low, which a target and bands need")
	v.want(d.Bands == nil || len(d.Bands) == 2 && d.Bands[0] <= d.Bands[1], key+".bands", "want the two ends of the middle band, the smaller first, as [75, 90]")
	v.want(d.Value == "" || d.Where+d.At+d.After+d.Until+d.Sum == "" && d.Mend == nil && !d.Rare, key+".value",
		"a figure either counts records or has a value; make it two figures")
	v.want(d.At == "" || d.After+d.Until == "", key+".at", "at counts a record once; after and until count it while it lasts; keep one or the other")
	if len(d.Of) == 0 {
		v.want(d.Value != "", key, "name the registers to count in of, or give a value")
		v.figure(key, d, "")
	}
	for _, of := range d.Of {
		v.figure(key, d, of)
	}
}

// headingOf puts a register's name into a heading, in lower case unless it comes first.
func headingOf(heading, register string) string {
	const placeholder = "{register}"
	if rest, ok := strings.CutPrefix(heading, placeholder); ok {
		return register + rest
	}
	return strings.ReplaceAll(heading, placeholder, strings.ToLower(register))
}

func (v *verifier) figure(key string, d FigureDefinition, of string) {
	f := &Figure{FigureDefinition: d, Name: d.Label, File: v.src.file.Name}
	c, found := v.pack.Collection(of)
	v.want(found || of == "" || of == AllRegisters && len(d.Of) > 1, key+".of", "there is no register %q", of)
	if of != "" {
		register := node.Text{VI: "Công việc", EN: "Work"}
		if found {
			register = c.Label
		}
		f.ID = figureID(of, d.ID)
		f.Label = node.Text{VI: register.VI + ": " + d.Label.VI, EN: register.EN + ": " + d.Label.EN}
		f.Heading = node.Text{VI: headingOf(d.Heading.VI, register.VI), EN: headingOf(d.Heading.EN, register.EN)}
	}
	_, taken := v.pack.Figure(f.ID)
	v.want(!taken, key+".id", "the figure %s exists already; choose another id", f.ID)
	v.want(figureForm.MatchString(f.ID) && len(f.ID) <= 64, key+".id", "want up to 64 of a-z, 0-9 and _, with at most one dot, not %q", f.ID)
	if of == AllRegisters && d.Value == "" {
		f.addUp(d)
	}
	if f.Value != "" {
		v.workedOut(key, f, of)
	} else if found {
		v.counting(key, f, c)
	}
	if f.Listed = f; d.Rows != "" {
		listed, err := v.earlier(of, d.Rows)
		v.want(err == nil, key+".rows", "%v", err)
		f.Listed = listed
	}
	if summed, ok := f.summedField(); ok && f.Unit == "count" {
		f.Unit = cmp.Or(map[Type]string{Decimal: "decimal", Money: "dong"}[summed.Type], f.Unit)
	}
	v.pack.Figures = append(v.pack.Figures, f)
}

// summedField returns the field that the figure adds up, if its sum is nothing but a field.
func (f *Figure) summedField() (*Field, bool) {
	if f.Counted == nil {
		return nil, false
	}
	return f.Counted.Collection.Field(f.Sum)
}

// figureID returns the id of a collection's figure, "collection.name", without hyphens: formulas read them as minus.
func figureID(of, name string) string { return strings.ReplaceAll(of, "-", "_") + "." + name }

// addUp turns f into the total for AllRegisters: a formula that adds up the figures that d defines per collection.
func (f *Figure) addUp(d FigureDefinition) {
	var parts []string
	for _, of := range d.Of {
		if of != AllRegisters {
			parts = append(parts, figureID(of, d.ID))
		}
	}
	f.Disjoint = d.Sum == ""
	f.Value, f.Where, f.At, f.After, f.Until, f.Sum = strings.Join(parts, " + "), "", "", "", "", ""
}

// earlier resolves a name in a formula to a figure defined before, preferring one of the collection of.
func (v *verifier) earlier(of, name string) (*Figure, error) {
	for _, id := range []string{figureID(of, name), name} {
		if f, ok := v.pack.Figure(id); ok {
			return f, nil
		}
	}
	return nil, fmt.Errorf("no figure %s is defined before this place", name)
}

func (v *verifier) formula(key, source string, want formula.Type, names formula.Names) formula.Formula {
	if source == "" {
		return nil
	}
	f, err := formula.Compile(source, want, names)
	v.want(err == nil, key, "%v", err)
	return f
}

func (v *verifier) workedOut(key string, f *Figure, of string) {
	f.Formula = v.formula(key+".value", f.Value, formula.Number, func(name string) (formula.Name, error) {
		input, err := v.earlier(of, name)
		if err == nil && !slices.Contains(f.Inputs, input) {
			f.Inputs = append(f.Inputs, input)
		}
		return formula.Name{Slot: slices.Index(f.Inputs, input), Type: formula.Number}, err
	})
}

func (v *verifier) counting(key string, f *Figure, c *Collection) {
	v.want(!c.Confidential, key, "%s is confidential, so a province couldn't count it; count another register", c.ID)
	if v.pack.Counted[c.ID] == nil {
		v.pack.Counted[c.ID] = newCounted(c)
	}
	in, date := v.pack.Counted[c.ID], cmp.Or(f.At, "received")
	field, ok := in.FieldFor(date)
	if !ok || !field.Sortable || formulaTypes[field.Type] != formula.Moment {
		v.want(false, key+".at", "records are counted by a sortable date field, and %s of %s is none", date, c.ID)
		return
	}
	f.Counted, f.Date = in, field
	byDeadline := false
	noteDeadline := func(name string) (formula.Name, error) {
		byDeadline = byDeadline || name == "first_due"
		return in.name(name)
	}
	f.Measure = &tally.Measure{
		Register: &in.Register, Index: len(in.Measures), Stock: f.At == "", Over: in.over(f),
		Date:  v.formula(key+".at", date, formula.Moment, in.name),
		Where: v.formula(key+".where", f.Where, formula.Condition, noteDeadline),
		After: v.formula(key+".after", f.After, formula.Moment, noteDeadline),
		Until: v.formula(key+".until", f.Until, formula.Moment, in.name),
	}
	f.Measure.ByDeadline = byDeadline
	f.Measure.Sum = v.formula(key+".sum", f.Sum, formula.Number, func(name string) (formula.Name, error) {
		if added, ok := in.FieldFor(name); ok && added.Type == Decimal {
			f.Measure.Places = FixedPlaces
		}
		return in.name(name)
	})
	in.Measures = append(in.Measures, f.Measure)
	for _, name := range f.Mend {
		_, ok := in.FieldFor(name)
		v.want(ok || name == "flagged" || name == "unanswered", key+".mend", "%s has no field %s", c.ID, name)
	}
}

func (v *verifier) figureSet(key string, set FigureSet) {
	taken := slices.ContainsFunc(v.pack.FigureSets, func(other FigureSet) bool { return other.ID == set.ID })
	v.want(idForm.MatchString(set.ID) && !taken, key+".id", "want a new id of a-z, 0-9, - and _, not %q", set.ID)
	v.want(len(set.Figures) > 0, key+".figures", "name at least one figure")
	v.founded(set.Source, set.Confidence, key)
	v.figureGroup(key, FigureGroup{set.Label, set.Figures})
	for i, group := range set.Groups {
		v.figureGroup(fmt.Sprintf("%s.groups[%d]", key, i), group)
	}
	v.pack.FigureSets = append(v.pack.FigureSets, set)
}

func (v *verifier) figureGroup(key string, group FigureGroup) {
	v.label(group.Label, key+".label")
	for _, id := range group.Figures {
		_, err := v.earlier("", id)
		v.want(err == nil, key+".figures", "%v", err)
	}
}
