package schema

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/node"
)

// WorkFields names the fields of a register whose records are assigned to officers. Any may be empty. The assignee is
// in Collection.AssignedField.
type WorkFields struct {
	Department string   `yaml:"department"`
	Hamlet     string   `yaml:"hamlet"`
	Kind       string   `yaml:"kind"`     // terms may differ by its code
	By         string   `yaml:"by"`       // who gave or entered the record
	With       string   `yaml:"with"`     // a list of further officers whom it concerns
	First      string   `yaml:"first"`    // the first deadline, once it has been put off
	Approval   []string `yaml:"approval"` // statuses in which it waits for approval

	// Field is a code that says which field of work a record belongs to. Its procedure says so too, if it has one.
	Field string `yaml:"field" json:",omitempty"`
	// Procedure is set in a register whose records belong to a field of work only if they were made from a dossier. It
	// and Field then get the dossier's codes, and a record without them is open to all fields.
	Procedure string `yaml:"procedure" json:",omitempty"`

	// Urgent is a bool: such a record has a short term and stands first. It is left out of JSON,
	// from which the index of tags takes its digest.
	Urgent string `yaml:"urgent" json:"-" cbor:"Urgent"`
	// Type is a second code by which terms may differ, besides Kind. It is left out of JSON too.
	Type string `yaml:"type" json:"-" cbor:"Type"`
}

// Link makes a text field hold the id of the record that this one came from, its origin.
type Link struct {
	To     string            `yaml:"to"`      // the origin's collection
	Label  node.Text         `yaml:"label"`   // of the button on the origin's page
	Asks   []string          `yaml:"asks"`    // fields that the button's form shows
	Copies map[string]string `yaml:"copies"`  // fields here, each with the origin's field that it starts as
	DateIn string            `yaml:"date_in"` // a text of the origin; a date in it is offered as the deadline
	Counts string            `yaml:"counts"`  // an integer here, which numbers the records of one origin
	Marks  string            `yaml:"marks"`   // the status that an untouched origin moves to

	// Changeable lets an officer set or clear the link after the record is saved.
	Changeable bool `yaml:"changeable" json:",omitempty"`
}

// Printed is the title and columns of a register as the office prints it on paper.
type Printed struct {
	Title   node.Text       `yaml:"title"`
	Columns []PrintedColumn `yaml:"columns"`
	// PaperOnly keeps the columns and their headings out of exports and imports.
	PaperOnly bool `yaml:"paper_only"`
}

// PrintedColumn is a column on paper: a field, the row's serial number, or the same text in every row.
type PrintedColumn struct {
	Field  string    `yaml:"field"`
	Label  node.Text `yaml:"label"`
	Serial bool      `yaml:"serial"`                  // the column has the row's number
	Text   string    `yaml:"text"`                    // the text of every row
	After  string    `yaml:"after" json:",omitempty"` // a second field, whose value the cell begins with
}

// PrintedColumns returns the fields of the printed register with their headings, as exports and imports know them.
func (c *Collection) PrintedColumns() []PrintedColumn {
	columns := c.columns(c.Printed != nil && !c.Printed.PaperOnly)
	return slices.DeleteFunc(columns, func(column PrintedColumn) bool { return column.Field == "" })
}

// PaperColumns returns the columns on paper, or those on screen if the pack names none.
func (c *Collection) PaperColumns() []PrintedColumn { return c.columns(c.Printed != nil) }

func (c *Collection) columns(printed bool) (columns []PrintedColumn) {
	if printed {
		columns = slices.Clone(c.Printed.Columns)
	} else {
		for _, name := range c.Columns {
			columns = append(columns, PrintedColumn{Field: name})
		}
	}
	for i, column := range columns {
		if f, ok := c.Field(column.Field); ok {
			columns[i].Label = cmp.Or(column.Label, f.LabelWithUnit())
		}
	}
	return columns
}

// Working returns the work fields, all empty for a collection that has none.
func (c *Collection) Working() WorkFields {
	if c.Work == nil {
		return WorkFields{}
	}
	return *c.Work
}

// FirstDueField names the field that keeps the first deadline of an extended record, if any.
func (c *Collection) FirstDueField() string {
	if c.Clock != nil {
		return c.Clock.First
	}
	return c.Working().First
}

// IsUrgent reports whether a record is marked as urgent.
func (c *Collection) IsUrgent(values map[string]any) bool {
	return c.Work != nil && values[c.Work.Urgent] == true
}

// Done reports whether a record is finished, by its date or by its status.
func (c *Collection) Done(values map[string]any) bool {
	_, resolved, _ := c.Fact(values)
	return resolved != nil || c.Closed(values)
}

// Backlink is a field, with its collection, that links to another collection.
type Backlink struct {
	Collection *Collection
	Field      *Field
}

// LinksTo returns the links that point at a collection.
func (p *Pack) LinksTo(id string) (links []Backlink) {
	for _, c := range p.Collections {
		for _, f := range c.Fields {
			if f.Link != nil && f.Link.To == id {
				links = append(links, Backlink{c, f})
			}
		}
	}
	return links
}

// Triggered reports whether saving these values makes the move happen automatically.
func (m *Move) Triggered(said map[string]any) bool { return m.When != nil && m.When.met(said) }
