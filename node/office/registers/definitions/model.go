package definitions

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Limits of definitions.
const (
	MaxRegisters  = 60  // of a province, with extensions and retired registers
	MaxFields     = 60  // of a register, with retired ones
	MaxChoices    = 100 // of a field
	MaxCounts     = 12
	MaxConditions = 5
	MaxFigures    = 60  // that a register's counts come to: a count by a field has one for each choice
	MaxLabel      = 100 // characters
	MaxHint       = 200
	MaxUnit       = 16
	MaxAlso       = 20 // further headings of a field, or spellings of a choice
	MaxAlsoLength = 200
	maxNumber     = 9999 // of a field, a choice or a count
)

// Definition describes a register of the province, or what it adds to a built-in one.
type Definition struct {
	ID         string `json:"id" doc:"Empty for a new register. The id of a built-in register makes this an extension."`
	Label      string `json:"label"`
	Restricted bool   `json:"restricted,omitempty" doc:"Only leaders and the officers that a record names see it."`
	Retired    bool   `json:"retired,omitempty" doc:"It takes no new records. Only the route retire changes this."`

	Fields    jsontype.List[Field] `json:"fields" doc:"In the order of the form."`
	Counts    jsontype.List[Count] `json:"counts"`
	Additions []Addition           `json:"additions,omitempty" nullable:"false" doc:"Only in an extension."`
}

// Type says what a field holds, and what it means to the register.
type Type string

// The types of fields.
const (
	Text      Type = "text"
	Multiline Type = "multiline"
	Integer   Type = "integer"
	Decimal   Type = "decimal"
	Money     Type = "money"
	Date      Type = "date"
	Bool      Type = "bool"
	OneChoice Type = "choice"
	Choices   Type = "choices" // any number of them

	// These describe a person, so they are always personal data. A citizen's file finds a record by them.
	Name     Type = "name"
	Phone    Type = "phone"
	Identity Type = "identity" // a personal identification number
	Address  Type = "address"

	// A register has at most one field of each of these types.
	Hamlet   Type = "hamlet"   // one of the commune's hamlets; figures are split by it
	Officer  Type = "officer"  // who is in charge of the record
	Status   Type = "status"   // a new record begins with the first choice
	Deadline Type = "deadline" // brings reminders, and needs a status with a closing choice
)

// Field is one box of the form.
type Field struct {
	ID    int    `json:"id" doc:"From 1. It is never given to another field of the register."`
	Name  string `json:"name,omitempty" doc:"Its name in records, formulas and PostgreSQL. The server gives it."`
	Label string `json:"label"`
	Hint  string `json:"hint,omitempty"`
	Type  Type   `json:"type" enum:"text,multiline,integer,decimal,money,date,bool,choice,choices,name,phone,identity,address,hamlet,officer,status,deadline"`
	Unit  string `json:"unit,omitempty" doc:"Of a whole or decimal number, such as ha."`

	Choices  []Choice `json:"choices,omitempty" nullable:"false" doc:"Of the types choice, choices and status."`
	Required bool     `json:"required,omitempty"`
	Personal bool     `json:"personal,omitempty" doc:"An erasure removes it. It isn't counted or sent to PostgreSQL."`
	Retired  bool     `json:"retired,omitempty" doc:"Forms no longer ask for it. Its values stay."`

	Also []string `json:"also,omitempty" nullable:"false" doc:"Further headings by which an import finds it."`
}

// Choice is one value that a field offers.
type Choice struct {
	ID      int    `json:"id" doc:"From 1. It is never given to another choice of the field."`
	Code    string `json:"code,omitempty" doc:"What records store. The server gives it."`
	Label   string `json:"label"`
	Closes  bool   `json:"closes,omitempty" doc:"Of a status: the record is finished."`
	Retired bool   `json:"retired,omitempty"`

	Also []string `json:"also,omitempty" nullable:"false" doc:"Further spellings by which an import finds it."`
}

// Addition has the choices that an extension adds to one built-in code list.
type Addition struct {
	List    string                `json:"list"`
	Choices jsontype.List[Choice] `json:"choices"`
}

// The kinds of counts.
const (
	CountRecords = "count"
	CountSum     = "sum"
	CountShare   = "share" // the percentage of all records that meet the conditions
)

// Count is a figure of the register. It covers the records that exist at the end of a period.
type Count struct {
	ID    int         `json:"id" doc:"From 1."`
	Label string      `json:"label"`
	Kind  string      `json:"kind" enum:"count,sum,share"`
	Field int         `json:"field,omitempty" doc:"The number or money field that a sum adds up."`
	Where []Condition `json:"where,omitempty" nullable:"false" doc:"Only records that meet all of these count."`
	By    int         `json:"by,omitempty" doc:"A choice, status or bool field. Each of its values gets a figure too."`

	Target *int64 `json:"target,omitempty"`
	Better string `json:"better,omitempty" enum:"high,low" doc:"Which direction is good. A target needs it."`
}

// The tests of a condition.
const (
	IsOneOf  = "in"  // a choice or a status is one of Condition.Choices
	IsYes    = "yes" // a bool
	IsNo     = "no"  // a bool; an empty one counts as no
	IsFilled = "filled"
	IsEmpty  = "empty"
)

// Condition is a test of one field.
type Condition struct {
	Field   int    `json:"field"`
	Is      string `json:"is" enum:"in,yes,no,filled,empty"`
	Choices []int  `json:"choices,omitempty" nullable:"false"`
}

func canonical(d Definition) []byte {
	encoded, _ := json.Marshal(d) // It has only texts and whole numbers.
	return encoded
}

func (d Definition) clone() (copied Definition) {
	_ = json.Unmarshal(canonical(d), &copied) // It reads what it has written.
	return copied
}

// extends reports whether the definition adds to a built-in register.
func (d Definition) extends() bool {
	return d.ID != "" && !strings.HasPrefix(d.ID, schema.ProvincePrefix)
}

func (d Definition) field(id int) (Field, bool) {
	return find(d.Fields, func(f Field) bool { return f.ID == id })
}

func (d Definition) fieldNamed(name string) (Field, bool) {
	return find(d.Fields, func(f Field) bool { return f.Name == name })
}

// inUse returns the field of a type that isn't retired and has the lowest ID, or the zero Field.
func (d Definition) inUse(t Type) (first Field) {
	for _, f := range d.Fields {
		if f.Type == t && !f.Retired && (first.ID == 0 || f.ID < first.ID) {
			first = f
		}
	}
	return first
}

func (d Definition) addition(list string) Addition {
	found, _ := find(d.Additions, func(a Addition) bool { return a.List == list })
	return found
}

func choiceOf(choices []Choice, id int) (Choice, bool) {
	return find(choices, func(c Choice) bool { return c.ID == id })
}

func choiceCoded(choices []Choice, code string) (Choice, bool) {
	return find(choices, func(c Choice) bool { return c.Code == code })
}

func find[T any](all []T, wanted func(T) bool) (found T, ok bool) {
	if i := slices.IndexFunc(all, wanted); i >= 0 {
		return all[i], true
	}
	return found, false
}

func (t Type) is(types ...Type) bool { return slices.Contains(types, t) }
func (t Type) hasChoices() bool      { return t.is(OneChoice, Choices, Status) }
func (t Type) describesPerson() bool { return t.is(Name, Phone, Identity, Address) }
func (t Type) isUnique() bool        { return t.is(Hamlet, Officer, Status, Deadline) }

// complete returns a copy with clean labels, and with everything that the server decides. sent is the latest version,
// or the zero Definition.
func (d Definition) complete(sent Definition) Definition {
	d.Label, d.Retired = cleanLabel(d.Label), sent.Retired
	taken := slices.Clone(ownNames)
	for _, f := range sent.Fields {
		taken = append(taken, f.Name)
	}
	d.Fields = slices.Clone(d.Fields)
	for i := range d.Fields {
		f := &d.Fields[i]
		f.Label, f.Hint, f.Unit = cleanLabel(f.Label), cleanLabel(f.Hint), cleanLabel(f.Unit)
		f.Also = cleanAlso(f.Also)
		before, _ := sent.field(f.ID)
		f.Name = cmp.Or(before.Name, freeName(schema.ProvincePrefix, f.Label, nameSize, taken))
		taken = append(taken, f.Name)
		f.Personal = f.Personal || f.Type.describesPerson()
		f.Required = f.Required && !f.Retired
		if !f.Type.is(Integer, Decimal) {
			f.Unit = ""
		}
		if !f.Type.hasChoices() {
			f.Choices = nil
		}
		f.Choices = completeChoices(f.Choices, before.Choices, schema.ProvincePrefix, f.Type == Status)
	}
	d.Additions = slices.DeleteFunc(slices.Clone(d.Additions), func(a Addition) bool { return len(a.Choices) == 0 })
	for i, a := range d.Additions { // Two registers may share a list, so the code names the register.
		d.Additions[i].Choices = completeChoices(a.Choices, sent.addition(a.List).Choices,
			schema.ProvincePrefix+d.ID+"_", false)
	}
	d.Counts = slices.Clone(d.Counts)
	for i := range d.Counts {
		c := &d.Counts[i]
		if c.Label = cleanLabel(c.Label); c.Kind != CountSum {
			c.Field = 0
		}
	}
	return d
}

func completeChoices(choices, sent []Choice, prefix string, status bool) []Choice {
	var taken []string
	for _, c := range sent {
		taken = append(taken, c.Code)
	}
	choices = slices.Clone(choices)
	for i := range choices {
		c := &choices[i]
		c.Label, c.Closes, c.Also = cleanLabel(c.Label), c.Closes && status, cleanAlso(c.Also)
		before, _ := choiceOf(sent, c.ID)
		c.Code = cmp.Or(before.Code, freeName(prefix, c.Label, codeSize, taken))
		taken = append(taken, c.Code)
	}
	return choices
}

// cleanAlso drops what exceeds the limits. These words only spare an office a question during an import.
func cleanAlso(words []string) (clean []string) {
	for _, word := range words {
		word = cleanLabel(word)
		if word != "" && utf8.RuneCountInString(word) <= MaxAlsoLength && len(clean) < MaxAlso {
			clean = append(clean, word)
		}
	}
	return clean
}

// cleanLabel normalises a text that a person has typed or pasted: one line, single spaces, and Unicode NFC.
func cleanLabel(s string) string {
	words := strings.FieldsFunc(strings.ToValidUTF8(s, " "), func(r rune) bool {
		return unicode.IsSpace(r) || !unicode.IsGraphic(r)
	})
	return norm.NFC.String(strings.Join(words, " "))
}
