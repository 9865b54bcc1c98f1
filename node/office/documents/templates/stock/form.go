package stock

import (
	"fmt"
	"strings"

	"github.com/vungxa/vungxa/node/base/formats/docx"
)

// Form has the values of a template that belongs to no register: its texts by placeholder, and the rows of its table.
type Form struct {
	Texts map[string]string
	Party bool // as in [Register]

	rows []docx.Values
}

const rowPrefix = "Dong."

// Value implements [docx.Values].
func (f Form) Value(placeholder string) docx.Value {
	text := f.Texts[placeholder]
	return docx.Value{Text: text, Omit: text == "" && (placeholder == "CapTren" || placeholder == "GhiChu")}
}

// Items implements [docx.Values].
func (f Form) Items(placeholder string) ([]docx.Values, bool) {
	return f.rows, f.rows != nil && strings.HasPrefix(placeholder, rowPrefix)
}

// AddRow adds a row to the table, whose cells are {{Dong.1}} and so on.
func (f *Form) AddRow(cells ...string) {
	row := Form{Texts: map[string]string{}}
	for i, cell := range cells {
		row.Texts[fmt.Sprint(rowPrefix, i+1)] = cell
	}
	f.rows = append(f.rows, row)
}

// Fill returns the template with an id as a Word file that has these values.
func (f Form) Fill(id string) ([]byte, error) {
	blank, err := Build(id, Register{Party: f.Party})
	if err != nil {
		return nil, err
	}
	template, err := docx.Open(blank)
	if err != nil {
		return nil, err
	}
	return template.Fill(f)
}
