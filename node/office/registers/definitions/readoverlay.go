package definitions

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/yamlfile"
	"github.com/vungxa/vungxa/node/records/schema"
)

// overlayFile has the keys that an overlay may have.
type overlayFile struct {
	CodeLists   map[string]*schema.CodeList `yaml:"code_lists"`
	Collections []*schema.Collection        `yaml:"collections"`
	Extensions  []schema.Extension          `yaml:"extensions"`
	Figures     []schema.FigureDefinition   `yaml:"figures"`
	FigureSets  []schema.FigureSet          `yaml:"figure_sets"`
}

// overlayReader turns an overlay into a definition.
type overlayReader struct {
	Definition
	file    overlayFile
	builtIn *schema.Pack
	leftOut []node.Text
}

// ReadOverlay reads the YAML of an overlay that has one register or one extension. It gives back what [Overlay] has
// written, with the fields and choices numbered in their order. Of a handwritten file it takes what a definition can
// express, and lists the rest in leftOut.
func ReadOverlay(content []byte, builtIn *schema.Pack) (d Definition, leftOut []node.Text, err error) {
	r := &overlayReader{builtIn: builtIn}
	if _, err := yamlfile.Read("YAML", content, &r.file); err != nil {
		return d, nil, node.Errorf(node.Invalid, "Không đọc được tệp: %w", "the file can't be read: %w", err)
	}
	switch file := r.file; {
	case len(file.Collections) == 1 && len(file.Extensions) == 0 && file.Collections[0] != nil:
		r.collection(file.Collections[0])
	case len(file.Collections) == 0 && len(file.Extensions) == 1:
		r.extension(file.Extensions[0])
	default:
		return d, nil, node.Errorf(node.Invalid, "Tệp cần có đúng một sổ.", "the file must have exactly one register")
	}
	if len(r.Fields) > MaxFields || len(r.file.Figures) > MaxFigures {
		return d, nil, node.Errorf(node.TooLarge, "Một sổ có tối đa %d ô và %d con số.",
			"a register has at most %d fields and %d figures", MaxFields, MaxFigures)
	}
	r.counts()
	return r.Definition, r.leftOut, nil
}

func (r *overlayReader) leaveOut(vi, en, name string) {
	r.leftOut = append(r.leftOut, node.Text{VI: vi + " " + name, EN: en + " " + name})
}

func (r *overlayReader) collection(c *schema.Collection) {
	r.Label, r.Restricted, r.Retired = c.Label.VI, c.Secret != nil, c.Retired
	if strings.HasPrefix(c.ID, schema.ProvincePrefix) {
		r.ID = c.ID
	}
	r.fields(c)
	own := r.ID != ""
	for _, key := range []struct {
		name string
		used bool
	}{
		{"checks", len(c.Checks) > 0}, {"moves", len(c.Moves) > 0 && !own}, {"next", len(c.Next) > 0},
		{"code", c.CodeField != ""}, {"key", c.KeyField != ""}, {"clock", c.Clock != nil}, {"fee", c.Fee != nil},
		{"slips", len(c.Slips) > 0}, {"privacy.keep", c.Privacy.Keep != ""}, {"privacy.years", c.Privacy.Years != 0},
		{"same", len(c.Same) > 0},
	} {
		if key.used {
			r.leaveOut("Khóa", "The key", key.name)
		}
	}
}

func (r *overlayReader) extension(e schema.Extension) {
	r.ID = e.Collection
	if base, ok := r.builtIn.Collection(e.Collection); ok {
		r.Label = base.Label.VI
	}
	r.fields(&schema.Collection{Fields: e.Fields, Privacy: schema.Privacy{Personal: e.Personal, People: e.People}})
	for _, list := range slices.Sorted(maps.Keys(e.Items)) {
		r.Additions = append(r.Additions, Addition{List: list, Choices: choicesOf(e.Items[list], nil)})
	}
}

func (r *overlayReader) fields(c *schema.Collection) {
	for _, f := range c.Fields {
		if f == nil || f.KeptBy != "" || slices.Contains(ownNames, f.Name) {
			continue
		}
		field := Field{
			ID: len(r.Fields) + 1, Name: f.Name, Label: f.Label.VI, Hint: f.Hint.VI, Type: typeOf(c, f),
			Unit: f.Unit, Also: f.Also, Required: f.Required, Retired: f.Retired,
			Personal: slices.Contains(c.Privacy.Personal, f.Name),
		}
		closed := cmp.Or(c.KPI, &schema.KPIFields{}).Closed
		if closing := r.file.CodeLists[closingListOf(f.List)]; closing != nil {
			field.Type, closed = Status, nil // The pack doesn't name a retired status field as its status.
			for _, item := range closing.Items {
				closed = append(closed, item.Code)
			}
		}
		if list := cmp.Or(r.file.CodeLists[f.List], r.builtIn.CodeLists[f.List]); list != nil && field.Type.hasChoices() {
			field.Choices = choicesOf(list.Items, closed)
			for i, choice := range field.Choices {
				field.Choices[i].Also = list.Also[choice.Code]
			}
		}
		if field.Type == "" || field.Type.hasChoices() && len(field.Choices) == 0 {
			r.leaveOut("Ô", "The field", f.Label.VI)
			continue
		}
		r.Fields = append(r.Fields, field)
	}
}

// typeOf returns the type that stands for a pack's field, or nothing.
func typeOf(c *schema.Collection, f *schema.Field) Type {
	for _, person := range c.People() {
		parts := map[string]Type{person.Name: Name, person.Phone: Phone, person.Number: Identity, person.Address: Address}
		if t := parts[f.Name]; t != "" {
			return t
		}
	}
	switch {
	case f.Person:
		return Name
	case f.Name == c.StatusField:
		return Status
	case f.Type == schema.Datetime && (f.Retired || c.KPI != nil && c.KPI.Due == f.Name):
		return Deadline
	}
	candidates := []Type{Hamlet, Officer, Text, Multiline, Integer, Decimal, Money, Date, Bool, OneChoice, Choices}
	if strings.HasPrefix(f.Name, schema.ProvincePrefix) { // In our own files the length tells the type.
		candidates = append([]Type{Phone, Identity, Address}, candidates...)
	}
	found, _ := find(candidates, func(t Type) bool {
		as := storedAs[t]
		return as.typ == f.Type && (as.list == "" || as.list == f.List) && (!t.describesPerson() || as.max == f.Max)
	})
	return found
}

func choicesOf(items []schema.Item, closed []string) (choices []Choice) {
	for i, item := range items {
		choices = append(choices, Choice{
			ID: i + 1, Code: item.Code, Label: item.Label.VI, Retired: item.Ended,
			Closes: slices.Contains(closed, item.Code),
		})
	}
	return choices
}

// counts recognises the figures that a count can express.
func (r *overlayReader) counts() {
	taken := map[string]bool{}
	for i, f := range slices.Backward(r.file.Figures) { // A share comes after its operands.
		if taken[f.ID] || r.belongsToCount(f.ID) {
			continue
		}
		count, ok := r.count(f, taken)
		number, _, _ := strings.Cut(strings.TrimPrefix(f.ID, schema.ProvincePrefix), "_")
		if id, err := strconv.Atoi(number); err == nil {
			count.ID, count.By = id, r.splitOf(f.ID)
		} else {
			count.ID = maxNumber - i
		}
		if ok {
			r.Counts = slices.Insert(r.Counts, 0, count)
		} else {
			r.leaveOut("Con số", "The figure", f.Label.VI)
		}
	}
}

// belongsToCount reports whether a figure is a split or an operand of one of our own counts.
func (r *overlayReader) belongsToCount(id string) bool {
	return slices.ContainsFunc(r.file.Figures, func(f schema.FigureDefinition) bool {
		return strings.HasPrefix(f.ID, schema.ProvincePrefix) && strings.HasPrefix(id, f.ID+"_")
	})
}

func (r *overlayReader) figure(id string) (schema.FigureDefinition, bool) {
	return find(r.file.Figures, func(f schema.FigureDefinition) bool { return f.ID == id })
}

func (r *overlayReader) count(f schema.FigureDefinition, taken map[string]bool) (Count, bool) {
	count := Count{Label: f.Label.VI, Kind: CountRecords, Better: f.Better}
	if f.Target != nil {
		count.Target = new(int64(*f.Target))
	}
	if f.Value != "" {
		operands := strings.TrimSuffix(strings.TrimPrefix(f.Value, "share("), ")")
		partID, wholeID, _ := strings.Cut(operands, ", ")
		part, hasPart := r.figure(partID)
		whole, hasWhole := r.figure(wholeID)
		if !hasPart || !hasWhole || whole.Where+whole.Sum+whole.At+part.Sum+part.Value != "" {
			return count, false
		}
		count.Kind, f, taken[partID], taken[wholeID] = CountShare, part, true, true
	}
	if f.Sum != "" {
		summed, _ := r.fieldNamed(f.Sum)
		count.Kind, count.Field = CountSum, summed.ID
	}
	var understood bool
	count.Where, understood = r.conditions(f.Where)
	return count, understood && f.At+f.After+f.Until == "" && (f.Sum == "" || count.Field != 0)
}

// splitOf returns the field by which one of our own counts is split. It is that of the splits' last condition.
func (r *overlayReader) splitOf(id string) (field int) {
	for _, f := range r.file.Figures {
		suffix, isBelow := strings.CutPrefix(f.ID, id+"_")
		if where, _ := r.conditions(f.Where); isBelow && suffix != "part" && len(where) > 0 {
			return where[len(where)-1].Field
		}
	}
	return 0
}

// conditions reads a formula of the kind that [Definition.formula] writes.
func (r *overlayReader) conditions(formula string) (conditions []Condition, understood bool) {
	if formula == "" {
		return nil, true
	}
	for clause := range strings.SplitSeq(formula, and) {
		var candidates []Condition
		for _, f := range r.Fields {
			oneOf := Condition{Field: f.ID, Is: IsOneOf}
			for argument := range strings.SplitSeq(strings.TrimSuffix(clause, ")"), ", ") {
				if c, ok := find(f.Choices, func(c Choice) bool { return fmt.Sprintf("%q", c.Code) == argument }); ok {
					oneOf.Choices = append(oneOf.Choices, c.ID)
				}
			}
			candidates = append(candidates, oneOf)
			for _, is := range []string{IsYes, IsNo, IsFilled, IsEmpty} {
				candidates = append(candidates, Condition{Field: f.ID, Is: is})
			}
		}
		found, ok := find(candidates, func(q Condition) bool { return r.clause(q) == clause })
		if !ok {
			return nil, false
		}
		conditions = append(conditions, found)
	}
	return conditions, true
}
