package schema

import (
	"bytes"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
)

// Pack is a loaded and validated set of collections, code lists, roles and figures. It is immutable after Load, so
// readers need no lock.
type Pack struct {
	ID      string
	Version uint32 // goes up with every change; entries name it
	Label   node.Text
	// OffsetMinutes is the office's time zone, east of UTC, without summer time.
	// It says where a day begins for a date that has no hour.
	OffsetMinutes int
	Layout        string // of its documents: LayoutParty, or empty for the state's
	Collections   []*Collection
	CodeLists     map[string]*CodeList
	Roles         []*Role
	Days          []Day // by day
	Holidays      []Holiday

	// Record is what the pages call a record of any register, in the singular and in lower case. Empty means a dossier.
	Record node.Text

	Figures    []*Figure
	FigureSets []FigureSet
	Counted    map[string]*Counted // the collections that figures count, by id

	Successors Successors // of renamed and merged communes and hamlets, and of procedures

	SafeCopies []*Collection // at a province, the confidential collections, which Collections then lacks
}

// Right is a permission that a role grants. Each route of the API requires one.
type Right string

// The permissions that a role can grant.
const (
	Read    Right = "read"    // see records
	Write   Right = "write"   // save records; use the inbox, imports and USB drives
	Figures Right = "figures" // see figures, which name nobody
	Manage  Right = "manage"  // officers, settings, keys, backup
)

var allRights = []Right{Read, Write, Figures, Manage}

// Role is a named set of rights. An officer with several roles has the rights of all of them.
type Role struct {
	ID       string    `yaml:"id"`
	Label    node.Text `yaml:"label"`
	Hint     node.Text `yaml:"hint"`
	Rights   []Right   `yaml:"rights"`
	Province bool      `yaml:"province"` // at a province; else at a commune
	Oversees bool      `yaml:"oversees"` // leads the office: approves, and is the last to be told of what is late
	// Withholds lists those of SeparateRights that a new officer with this role doesn't get at first.
	Withholds []Right `yaml:"withholds"`
	// Desk is DeskCounter or DeskSpecialist for a role whose pages are arranged for that work, and else empty.
	Desk string `yaml:"desk"`
	// Cleared says that the role reads the restricted registers that a province defines.
	Cleared bool `yaml:"cleared"`
}

// RolesAt returns the roles for a province's officers, or for a commune's.
func (p *Pack) RolesAt(province bool) (roles []*Role) {
	for _, r := range p.Roles {
		if r.Province == province {
			roles = append(roles, r)
		}
	}
	return roles
}

// Rights returns the combined rights of the given roles.
func (p *Pack) Rights(roles []string) (rights []Right) {
	for _, right := range allRights {
		if slices.ContainsFunc(p.Roles, func(r *Role) bool { return slices.Contains(roles, r.ID) && slices.Contains(r.Rights, right) }) {
			rights = append(rights, right)
		}
	}
	return rights
}

// Day is an exception in the working calendar: a weekday that is off, or a weekend day worked in exchange.
type Day struct {
	Day        string     `yaml:"day"`  // "2006-01-02"
	Work       bool       `yaml:"work"` // it is a working day, not a day off
	Label      node.Text  `yaml:"label"`
	Source     string     `yaml:"source"`
	Confidence Confidence `yaml:"confidence"`
}

// Collection finds a collection by its id.
func (p *Pack) Collection(id string) (*Collection, bool) {
	for _, c := range p.Collections {
		if c.ID == id {
			return c, true
		}
	}
	return nil, false
}

// Zone is the office's time zone.
func (p *Pack) Zone() *time.Location { return zone(p.OffsetMinutes) }

func zone(offsetMinutes int) *time.Location {
	return time.FixedZone("", offsetMinutes*60)
}

// Collection describes one kind of record.
type Collection struct {
	ID    string    `yaml:"id"`
	Label node.Text `yaml:"label"`

	// The names of the fields with special roles. CodeField, StatusField and KeyField may be empty. KeyField holds the
	// natural key: the record's number in its source, by which an import recognises it. It is never a personal
	// identifier.
	TitleField  string `yaml:"title"`
	CodeField   string `yaml:"code"`
	StatusField string `yaml:"status"`
	KeyField    string `yaml:"key"`
	// OfficialField holds the code of the national portal, once it is known: an import finds
	// a record by it too. Empty: none.
	OfficialField string `yaml:"official"`
	// AssignedField holds who works on the record: a sign-in name, or a name. Empty: none.
	AssignedField string `yaml:"assigned"`

	// CodePrefix is shown before a yearly number, to tell its register: NV 12-1/2026. It is never stored.
	CodePrefix string `yaml:"code_prefix"`
	// Asks names the fields that the form of a new record shows first; the others are folded. Empty: none is folded.
	Asks []string `yaml:"asks"`

	Columns  []string   `yaml:"columns"` // of a list on screen
	Sort     Sort       `yaml:"sort"`    // a list's first order
	Fields   []*Field   `yaml:"fields"`
	Sections []Section  `yaml:"sections"` // of the form
	Checks   []Check    `yaml:"checks"`
	KPI      *KPIFields `yaml:"kpi"` // nil: the collection has no figures

	Place    string           `yaml:"place"`    // PlaceSettings, or a place of its own
	KeptBy   string           `yaml:"kept_by"`  // the only part of the program that may write it; empty: no restriction
	From     string           `yaml:"from"`     // who writes it: FromOffice, which "" means too, or FromProvince
	Single   bool             `yaml:"single"`   // it has one record
	Defaults []map[string]any `yaml:"defaults"` // the rows that apply while it has no record

	// Next lists the statuses that may follow each status; nil when no source
	// for such a table is known, and then any status may follow any.
	Next map[string][]string `yaml:"next"`

	// Starts is the status of a new record for which the officer gives none; the record then counts as received. If it
	// is empty, such a record has no status.
	Starts string `yaml:"starts"`

	Person *PersonFields `yaml:"person"` // nil: the records are about nobody
	Clock  *ClockFields  `yaml:"clock"`  // nil: no due date is worked out
	Moves  []*Move       `yaml:"moves"`  // steps that an officer is offered

	Work    *WorkFields `yaml:"work"`    // nil: no terms and no reminders
	Secret  *Secret     `yaml:"secret"`  // nil: whoever reads the collection sees all of it
	Printed *Printed    `yaml:"printed"` // nil: it prints as on screen

	// Centre names the fields that may go to the centre, of records that meet CentreWhen.
	Centre     []string   `yaml:"centre"`
	CentreWhen *Condition `yaml:"centre_when"`

	Database []string `yaml:"database"` // what goes into a database, as DatabaseColumns says; empty: nothing

	Copies *CopiesFields `yaml:"copies"` // nil: this is no book of certification

	UniqueTitle bool `yaml:"unique_title"` // a machine refuses to give two records the same title

	// Same says when a person is asked whether two machines have saved the same thing.
	Same []Same `yaml:"same" json:"-" cbor:"Same"`

	// Retired says that it takes no new records; those that it has can be read and corrected.
	Retired bool `yaml:"retired" json:"-" cbor:"Retired"`

	// Confidential keeps the records to protected machines of their office, and to officers with SeeResidents.
	Confidential bool `yaml:"confidential" json:"-" cbor:"Confidential"`

	// Privacy is left out of the digests of views, which it doesn't change.
	Privacy Privacy `yaml:"privacy" json:"-" cbor:"Privacy"`

	Numbering *Numbering `yaml:"numbering" json:"-" cbor:"Numbering"` // nil: the records get no consecutive numbers
	Frozen    *Frozen    `yaml:"frozen" json:"-" cbor:"Frozen"`       // nil: the records can always be changed
	Book      *Book      `yaml:"book" json:"-" cbor:"Book"`           // nil: it has no years that can be closed
	Signed    *Signed    `yaml:"signed" json:"-" cbor:"Signed"`       // nil: no signature covers what can still change

	Fee     *FeeFields `yaml:"fee"`     // nil: the records have no fee
	Answers *Answers   `yaml:"answers"` // nil: procedures ask nothing

	// Slips names the field behind each value that the forms of package slips ask for; nil:
	// none is printed of the records. What was printed is in the field kept by KeeperSlips.
	Slips map[string]string `yaml:"slips"`

	Source     string     `yaml:"source"`
	Confidence Confidence `yaml:"confidence"`

	byName map[string]*Field
	byID   map[uint32]*Field
	office *time.Location
}

// PlaceSettings is the Collection.Place of settings, which only those who manage the office may write.
const PlaceSettings = "settings"

// Sort orders a list by one field.
type Sort struct {
	Field string `yaml:"field"`
	Desc  bool   `yaml:"desc"`
}

// Section is a group of fields under one heading in a record's form.
type Section struct {
	Label  node.Text `yaml:"label"`
	Fields []string  `yaml:"fields"`
}

// KPIFields names the date or datetime fields that the figures are made of. A
// date means its whole day in office time: Due its last millisecond, the others
// their first. Any may be empty.
type KPIFields struct {
	Received string `yaml:"received"`
	Resolved string `yaml:"resolved"`
	Due      string `yaml:"due"`
	// Closed are the statuses of what is done, also where the day isn't known.
	Closed []string `yaml:"closed"`
	// Dropped are the closed statuses of work that ended without a result, each with a short word for lists.
	Dropped map[string]node.Text `yaml:"dropped" json:",omitempty"`
	// Waits and Complete hold when the office began and stopped waiting for the citizen. Nothing is due in between.
	Waits    string `yaml:"waits"`
	Complete string `yaml:"complete"`
}

// PersonFields names the fields that say whom a record is about. Any but Name may be empty.
type PersonFields struct {
	Name    string `yaml:"name"`
	Number  string `yaml:"number"`
	Phone   string `yaml:"phone"`
	Address string `yaml:"address"`
	Email   string `yaml:"email"`
	Born    string `yaml:"born"`
}

// ClockFields names the fields from which a due date is computed, and those that explain the result.
type ClockFields struct {
	Procedure string `yaml:"procedure"` // the code of what is asked for
	Elsewhere string `yaml:"elsewhere"` // when it came to the competent office, where reception was at another
	Term      string `yaml:"term"`      // the term that held at the receipt
	Steps     string `yaml:"steps"`     // why that date
	First     string `yaml:"first"`     // the due moment before it was extended
}

// CopiesFields names the fields of a register of certified copies, which are entered one after another on a page of
// their own. A register of signatures or transactions has no Pages and no Copies.
type CopiesFields struct {
	Name    string `yaml:"name"`    // who asks for them
	Paper   string `yaml:"paper"`   // what is copied
	Pages   string `yaml:"pages"`   // of the original
	Copies  string `yaml:"copies"`  // how many
	Fee     string `yaml:"fee"`     // for all of them, in đồng
	At      string `yaml:"at"`      // when they were certified
	Officer string `yaml:"officer"` // who took the fee
	Signer  string `yaml:"signer"`  // missing: nobody has signed yet
	Note    string `yaml:"note"`
}

// Move is a workflow transition that an officer takes with one button: the new status, and the fields to fill in with
// it.
type Move struct {
	ID     string    `yaml:"id"`
	Label  node.Text `yaml:"label"`
	From   []string  `yaml:"from"`   // statuses
	To     string    `yaml:"to"`     // "": the status stays
	Asks   []string  `yaml:"asks"`   // fields that the officer must fill in
	Offers []string  `yaml:"offers"` // may be left out
	Sets   []string  `yaml:"sets"`   // datetime fields that default to now
	Renews []string  `yaml:"renews"` // those of Sets that do so even if they have a value
	Clock  string    `yaml:"clock"`  // what it does to the due date: one of the following, or nothing
	Slip   string    `yaml:"slip"`   // the form that is printed with it

	Takes    bool       `yaml:"takes"`    // the officer who takes it is assigned the record, if nobody is
	Approves bool       `yaml:"approves"` // only for who gave the work, the department's head and leaders
	When     *Condition `yaml:"when"`     // a save that meets it takes the move by itself

	By       string      `yaml:"by"`       // whose step it is: ByHolder, ByLeader, or "" for anybody's
	If       []Condition `yaml:"if"`       // it is offered only while all of these hold
	Optional bool        `yaml:"optional"` // an office without a leader or a specialist skips it
	Assigns  bool        `yaml:"assigns"`  // it gives the record to the officer whose field of work it belongs to
	Signs    string      `yaml:"signs"`    // a text field that gets the name of the officer who takes it

	// Requests and Decides name a datetime field that says since when a request has waited for a leader.
	Requests string `yaml:"requests"`
	Decides  string `yaml:"decides"`
	// Holds maps the fields that a request asks for to the fields in which their values wait for the decision.
	Holds map[string]string `yaml:"holds"`

	// Excludes names further moves about which a person is asked if another machine has made them meanwhile.
	Excludes []string `yaml:"excludes" json:",omitempty"`
}

// The effects that a workflow move can have on a record's due date.
const (
	ClockStart  = "start" // for a record that the office prepared before the citizen handed it in
	ClockPause  = "pause"
	ClockResume = "resume"
	ClockExtend = "extend" // only once for a collection with a Clock
)

// The KeptBy values of the fields that hold a record's printed slips and its attachments.
const (
	KeeperSlips = "slips"
	KeeperFiles = "files"
)

// Kept returns the first field whose KeptBy is by, that is, which that part of the program maintains.
func (c *Collection) Kept(by string) (*Field, bool) {
	for _, f := range c.Fields {
		if f.KeptBy == by {
			return f, true
		}
	}
	return nil, false
}

// Field finds a field by its name.
func (c *Collection) Field(name string) (*Field, bool) {
	f, ok := c.byName[name]
	return f, ok
}

// WithFields returns a copy of the collection that has other fields. It is for showing values that aren't stored.
func (c *Collection) WithFields(fields []*Field) *Collection {
	shown := *c
	shown.Fields, shown.byName = fields, map[string]*Field{}
	for _, f := range fields {
		shown.byName[f.Name] = f
	}
	return &shown
}

// FieldByID finds a field by the number under which logs and stores know it.
func (c *Collection) FieldByID(id uint32) (*Field, bool) {
	f, ok := c.byID[id]
	return f, ok
}

// Type is a field's data type.
type Type string

// The data types of fields. Each comment gives the Go type of a value that is not missing.
const (
	Text      Type = "text"      // string, one line
	Multiline Type = "multiline" // string
	Code      Type = "code"      // string: a code of Field.List
	Date      Type = "date"      // string "2006-01-02"
	Datetime  Type = "datetime"  // int64: ms since the Unix epoch
	Bool      Type = "bool"      // bool
	Integer   Type = "integer"   // int64, exact in JSON: at most 2^53-1 either way
	Decimal   Type = "decimal"   // Fixed
	Money     Type = "money"     // int64: whole đồng
	List      Type = "list"      // []string: texts, or codes of Field.List
	Files     Type = "files"     // []string: each the Item of a File
)

// Confidence says how well a definition in a pack is sourced: V is verified in a primary text, S comes from a secondary
// source, and ? was looked for and not found. Empty means that it is the project's own.
type Confidence string

// FormTime is the Field.Form of a text that holds a time of day, such as "07:30".
const FormTime = "time"

// FormHours is the Field.Form of an integer that counts working hours, from 0 to MaxHours.
const (
	FormHours = "hours"
	MaxHours  = 1000
)

// Merge kinds, fixed for ever per field.
const (
	KindAssign = "assign" // one value; concurrent writes are kept side by side
	KindSet    = "set"    // a list whose items are added and removed one by one; adding wins
)

// Policies decide which of the concurrent writes to a field of kind assign is shown. A pack may change them.
const (
	PolicyLWW    = "lww"    // the newest by its effective time is shown
	PolicyReview = "review" // like lww, and differing writes need a person's review
	PolicyMax    = "max"    // the largest is shown
	PolicyMin    = "min"    // the smallest is shown
	PolicySerial = "serial" // the earliest wins, as printed numbers never change; others conflict
	PolicyState  = "state"  // a step of a workflow: confirmed before provisional
)

// The values of Field.Generated: a temporary code, or an office number counted by the day or by the year. A machine
// issues numbers only if it has a digit for them.
const (
	GeneratedTemporary = "temporary"
	GeneratedNumber    = "number"
	GeneratedYearly    = "yearly"
)

// Field describes one field of a collection.
type Field struct {
	ID    uint32    `yaml:"id"` // fixed for ever, at least 1
	Name  string    `yaml:"name"`
	Label node.Text `yaml:"label"`
	Hint  node.Text `yaml:"hint"`
	Type  Type      `yaml:"type"`
	List  string    `yaml:"list"` // code list of a code or list field
	// Max is the longest text, in characters; of a list, of each item. 0 in the
	// file becomes the type's default, so that a loaded text has always a limit.
	Max int `yaml:"max"`
	// Unit is what an integer or a decimal counts, such as "ha". It changes no index row, so views' digests omit it.
	Unit string `yaml:"unit" json:"-" cbor:"Unit"`
	// Also lists further headings by which an import recognises the field.
	Also []string `yaml:"also" json:"-" cbor:"Also"`

	Required bool `yaml:"required"`
	Filter   bool `yaml:"filter"`   // lists can filter by it
	Sortable bool `yaml:"sortable"` // lists can sort by it
	Search   bool `yaml:"search"`   // searches find its words
	// Person says that the text is a person's name: it is sorted by its last
	// word, then the middle ones, then the first, as Vietnamese lists are.
	Person bool `yaml:"person"`

	// Consecutive says that the text begins with a number, by whose value it is sorted.
	Consecutive bool `yaml:"consecutive" json:",omitempty"`

	// LabelOf names the code field whose label a form writes here when the code is
	// chosen; what a person has written there stays. Empty: none.
	LabelOf string `yaml:"label_of"`

	// Answer marks the answer to a procedure's question; see [Answers]. It is personal data, and stands in no section.
	Answer bool `yaml:"answer" json:",omitempty"`
	// Year names the integer field that holds the year of this date, if only that is known.
	Year string `yaml:"year" json:",omitempty"`

	// Retired hides the field from forms in which it is empty. It is left out of JSON, as Link is.
	Retired bool `yaml:"retired" json:"-" cbor:"Retired"`

	// Needs names a collection without which the field is of no use. A pack that lacks it has the field as retired.
	Needs string `yaml:"needs" json:"-" cbor:"Needs"`

	// Link is left out of JSON, from which views take their digests: it changes no index row.
	Link *Link `yaml:"link" json:"-" cbor:"Link"`

	// GeneratedWith names the field that must have a value before this one is generated. It is left out of JSON, as
	// Link is.
	GeneratedWith string `yaml:"generated_with" json:"-" cbor:"GeneratedWith"`

	Form      string `yaml:"form"`      // "", FormTime or FormHours
	Generated string `yaml:"generated"` // "", GeneratedTemporary, GeneratedNumber or GeneratedYearly
	Kind      string `yaml:"kind"`      // KindAssign or KindSet
	Policy    string `yaml:"policy"`    // one of the policies; of a set, none

	// KeptBy is the part of the program that alone writes the field: it is on no form and in
	// no import. Empty: whoever writes the record.
	KeptBy string `yaml:"kept_by"`
	// From is who writes the field; empty: who writes the collection.
	From string `yaml:"from"`

	Source     string     `yaml:"source"`
	Confidence Confidence `yaml:"confidence"`

	codes *CodeList // of List; nil without one
}

// Reading returns the crdt policy that resolves the field's concurrent writes.
func (f *Field) Reading() crdt.Policy {
	switch f.Policy {
	case PolicyReview:
		return crdt.Review
	case PolicyMax:
		return crdt.Max
	case PolicyMin:
		return crdt.Min
	case PolicySerial:
		return crdt.Serial
	case PolicyState:
		return crdt.State
	}
	return crdt.LWW
}

// Compare orders two encoded values for the policies max and min, by the field's sort order. A missing or undecodable
// value always loses to a valid one.
func (f *Field) Compare(a, b []byte) int {
	va, errA := f.Decode(a)
	vb, errB := f.Decode(b)
	noneA, noneB := errA != nil || va == nil, errB != nil || vb == nil
	if noneA || noneB {
		none := 1 // past all others, for min
		if f.Policy == PolicyMax {
			none = -1
		}
		switch {
		case noneA && noneB:
			return 0
		case noneA:
			return none
		}
		return -none
	}
	return bytes.Compare(f.SortKey(va), f.SortKey(vb))
}

// Review reports whether differing concurrent writes to the field need a person's review.
func (f *Field) Review() bool { return f.Policy == PolicyReview || f.Policy == PolicySerial }

// Numbered reports whether the field holds a generated office number.
func (f *Field) Numbered() bool {
	return f.Generated == GeneratedNumber || f.Generated == GeneratedYearly
}

// IsSet reports whether the field's items are added and removed one by one.
func (f *Field) IsSet() bool { return f.Kind == KindSet }

// CodeList is a list of codes and what they mean.
type CodeList struct {
	ID         string     `yaml:"-"`
	Label      node.Text  `yaml:"label"`
	Source     string     `yaml:"source"` // empty: no official text is known
	Confidence Confidence `yaml:"confidence"`
	Open       bool       `yaml:"open"` // takes any code; Items are suggestions
	Items      []Item     `yaml:"items"`
	// Fill names a list that the program makes, or nothing.
	Fill string `yaml:"fill"`
	// Records names the collection whose records are the items of this open list, or nothing.
	Records string `yaml:"records"`
	// Ends names a date of those records, from which an item is no longer offered.
	Ends string `yaml:"ends"`
	// Also lists, by code, further words by which an import recognises an item.
	Also map[string][]string `yaml:"also" json:"-" cbor:"Also"`
}

// The sources from which the program can fill a code list: all open lists, a commune's roles, or registers with terms.
const (
	FillOpenLists = "open_lists"
	FillRoles     = "roles"
	FillRegisters = "registers"
)

// Item is one code of a code list. From and To are its first and last day of use ("2006-01-02"), or empty if unknown.
// They are only informative, since an old record keeps its code.
type Item struct {
	Code       string     `yaml:"code"`
	Label      node.Text  `yaml:"label"`
	From       string     `yaml:"from"`
	To         string     `yaml:"to"`
	Source     string     `yaml:"source"`
	Confidence Confidence `yaml:"confidence"`

	// Ended says that it is no longer offered, by the pack, a province's rule or CodeList.Ends.
	Ended bool `yaml:"retired" json:"-" cbor:"Ended"`

	Successor string `yaml:"-" json:"-"` // of a hamlet that was merged into another one
	Listed    string `yaml:"-" json:"-"` // a hamlet's name in its register, if a decision may have changed the label
	NoWork    bool   `yaml:"-" json:"-"` // it is an officer whose roles don't let her work on records
}

// Has reports whether the list has an item with that code.
func (l *CodeList) Has(code string) bool {
	_, ok := l.Item(code)
	return ok
}

// Item finds an item by its code.
func (l *CodeList) Item(code string) (Item, bool) {
	for _, item := range l.Items {
		if item.Code == code {
			return item, true
		}
	}
	return Item{}, false
}
