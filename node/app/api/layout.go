package api

import "github.com/vungxa/vungxa/node/records/schema"

// This file has the parts of GET /schema that describe links, and a register on paper.

type fieldLink struct {
	To     string       `json:"to" doc:"The register of the record whose id the field holds."`
	Label  label        `json:"label" doc:"Of the button that makes a record from one of those."`
	Asks   list[string] `json:"asks" doc:"Fields of that button's form."`
	Counts bool         `json:"counts" doc:"The records of one origin are numbered."`
}

type printedRegister struct {
	Title   label               `json:"title" doc:"The heading of the printed register."`
	Columns list[printedColumn] `json:"columns" doc:"Its columns, from left to right."`
	Yearly  bool                `json:"yearly,omitempty" doc:"An office keeps it as one book a year, which can be closed."`
}

type printedColumn struct {
	Field  string `json:"field" doc:"Empty in a column with serial or text."`
	Label  label  `json:"label" doc:"Its name for people."`
	Serial bool   `json:"serial,omitempty" doc:"The column numbers the rows."`
	Text   string `json:"text,omitempty" doc:"What stands in every row."`
	After  string `json:"after,omitempty" doc:"A second field, whose value the cell begins with."`
}

func printedRegisterOf(c *schema.Collection) *printedRegister {
	out := &printedRegister{Title: labelOf(c.Label), Yearly: c.Book != nil}
	if c.Printed != nil {
		out.Title = labelOf(c.Printed.Title)
	}
	for _, column := range c.PaperColumns() {
		out.Columns = append(out.Columns, printedColumn{
			column.Field, labelOf(column.Label), column.Serial, column.Text, column.After,
		})
	}
	return out
}
