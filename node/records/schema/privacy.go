package schema

import (
	"fmt"
	"slices"
)

// Privacy says which of a collection's fields are personal data, and for how long its records are kept.
type Privacy struct {
	// Personal names the fields that an erasure removes, besides those that [Collection.PersonalFields] implies.
	Personal []string `yaml:"personal"`
	// NotPersonal names the free texts that an erasure leaves on purpose. It changes nothing, and only records that
	// somebody has thought about them; see [Collection.UnclassifiedTexts].
	NotPersonal []string `yaml:"not_personal"`
	// Disclosed names the fields that the record's own person is given on request, besides her own details.
	Disclosed []string `yaml:"disclosed"`
	// People are the further people whom a record names, besides the collection's person.
	People []PersonFields `yaml:"people"`
	// Mentions names the texts and lists in which a person's name may stand among other words.
	Mentions []string `yaml:"mentions"`
	// Reusable marks records that outlive their people. An erasure takes what is there, and the fields can be filled
	// again.
	Reusable bool `yaml:"reusable"`
	// Keep is KeepForever, KeepWhileOpen or empty.
	Keep string `yaml:"keep"`
	// Years is the retention term, counted from the day on which a record was finished. 0 means that none is known.
	Years int `yaml:"years"`

	Source     string     `yaml:"source"`
	Confidence Confidence `yaml:"confidence"`
}

// The values of Privacy.Keep, which say when an erasure order is refused.
const (
	KeepForever   = "forever"
	KeepWhileOpen = "while_open"
)

// KeeperErasures is the KeptBy value of the integer field in which an erasure records how many files a record had, for
// the figures.
const KeeperErasures = "erasures"

// StillCounted is no field. Among the values of a record as it is read, it lists what an erasure has kept so that no
// number changes: the lines of its steps without their notes, the faults of its values, or that a resident counts.
const StillCounted = "_counted"

// KeeperReading is the KeptBy value of the fields that hold the words of a record's files, and say which were read.
const KeeperReading = "reading"

// personalKeepers keep fields that quote a record's values, or from which those could be guessed.
var personalKeepers = []string{KeeperFiles, KeeperSlips, KeeperSteps, KeeperSignature, KeeperCorrections}

// Erasable reports whether the collection may hold citizens' data: officers write it, or the program keeps it and the
// pack has classified its texts.
func (c *Collection) Erasable() bool {
	return (c.KeptBy == "" || len(c.Privacy.NotPersonal) > 0) && c.Place != PlaceSettings
}

// People returns the fields of everyone whom a record names, beginning with the collection's own person.
func (c *Collection) People() []PersonFields {
	if c.Person == nil {
		return c.Privacy.People
	}
	return append([]PersonFields{*c.Person}, c.Privacy.People...)
}

// Details returns the fields that describe a person: those that are set, and the year of her date of birth.
func (c *Collection) Details(p PersonFields) []string {
	names := []string{p.Name, p.Number, p.Born, p.Phone, p.Email, p.Address}
	if born, ok := c.Field(p.Born); ok {
		names = append(names, born.Year)
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "" })
}

// PersonalFields returns the fields that an erasure removes: those that the pack marks, the details of people, all
// answers, the files, and the printed slips and steps, which quote other fields.
func (c *Collection) PersonalFields() (fields []*Field) {
	if !c.Erasable() {
		return nil
	}
	names := slices.Clone(c.Privacy.Personal)
	for _, p := range c.People() {
		names = append(names, c.Details(p)...)
	}
	if c.Answers != nil {
		names = append(names, c.Answers.Lines)
	}
	for _, f := range c.Fields {
		if f.Answer || slices.Contains(personalKeepers, f.KeptBy) || slices.Contains(names, f.Name) {
			fields = append(fields, f)
		}
	}
	return fields
}

// wordlessKeepers write only times, amounts, numbers and officers' names.
var wordlessKeepers = []string{keeperReopenings, KeeperRefunds, KeeperNumbering}

// UnclassifiedTexts returns the fields that can hold any words, and of which the pack says neither that an erasure
// removes them nor that it leaves them.
func (c *Collection) UnclassifiedTexts() (fields []*Field) {
	if !c.Erasable() {
		return nil
	}
	personal := c.PersonalFields()
	for _, f := range c.Fields {
		isText := f.Type == Text || f.Type == Multiline || f.Type == List && f.List == ""
		isFree := f.Link == nil && f.Name != c.CodeField && f.Generated == "" &&
			!slices.Contains(wordlessKeepers, f.KeptBy)
		if isText && isFree && !slices.Contains(personal, f) && !slices.Contains(c.Privacy.NotPersonal, f.Name) {
			fields = append(fields, f)
		}
	}
	return fields
}

func (v *verifier) privacy(key string, c *Collection, fields map[string]*Field) {
	p := c.Privacy
	counted := []string{c.StatusField, c.CodeField}
	if c.KPI != nil {
		counted = append(counted, c.KPI.Received, c.KPI.Resolved, c.KPI.Due)
	}
	if c.Secret != nil {
		counted = append(counted, c.Secret.Flag, c.Secret.About)
	}
	for i, name := range p.Personal {
		at := fmt.Sprintf("%s.personal[%d]", key, i)
		v.named(fields, name, at)
		v.want(!slices.Contains(counted, name), at, "%s has to stay when a record is erased; leave it out", name)
	}
	for i, name := range p.NotPersonal {
		at := fmt.Sprintf("%s.not_personal[%d]", key, i)
		v.named(fields, name, at)
		v.want(!slices.Contains(p.Personal, name), at, "%s is listed as personal too; leave it in one list", name)
	}
	for i, name := range p.Disclosed {
		v.named(fields, name, fmt.Sprintf("%s.disclosed[%d]", key, i))
	}
	for i, name := range p.Mentions {
		v.named(fields, name, fmt.Sprintf("%s.mentions[%d]", key, i), Text, Multiline, List)
	}
	for i, person := range p.People {
		at := fmt.Sprintf("%s.people[%d]", key, i)
		v.named(fields, person.Name, at+".name", Text)
		for _, name := range []string{person.Number, person.Phone, person.Address, person.Email, person.Born} {
			if name != "" {
				v.named(fields, name, at)
			}
		}
	}
	v.want(slices.Contains([]string{"", KeepForever, KeepWhileOpen}, p.Keep), key+".keep",
		"want %s, %s or nothing, not %q", KeepForever, KeepWhileOpen, p.Keep)
	v.want(p.Keep != KeepWhileOpen || c.KPI != nil, key+".keep", "only kpi says when a record is open; add it")
	v.want(p.Years >= 0 && p.Years <= 100, key+".years", "want a term of 1 to 100 years, not %d", p.Years)
	v.want(p.Years == 0 || p.Keep != KeepForever, key+".years", "what is kept for ever has no term; leave it out")
	v.want(p.Years == 0 && p.Keep != KeepForever || p.Source != "", key+".source", "name the text that sets this term")
}
