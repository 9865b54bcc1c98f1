package listrows

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/jsontype"
)

// SheetChoice is how a person overrules the reading of one sheet.
type SheetChoice struct {
	Name      string `json:"name" maxLength:"200" doc:"Empty unless the file is a workbook."`
	Take      *bool  `json:"take,omitempty" doc:"Absent: the importer decides."`
	Header    int    `json:"header,omitempty" minimum:"0" doc:"The row with the headings."`
	TakeRows  []int  `json:"take_rows,omitempty" nullable:"false"`
	LeaveRows []int  `json:"leave_rows,omitempty" nullable:"false"`
	ShowFrom  int    `json:"show_from,omitempty" minimum:"0" doc:"The row from which the layout lists every row."`
}

// IsTaken reports whether she has asked for the sheet.
func (c SheetChoice) IsTaken() bool { return c.Take != nil && *c.Take }

// IsLeft reports whether she has left the sheet out.
func (c SheetChoice) IsLeft() bool { return c.Take != nil && !*c.Take }

// Choices are those for a whole file. They are nil if nobody can be asked. An importer then refuses a file in which it
// finds no list, while otherwise it returns the layout, so that she can point the list out.
type Choices []SheetChoice

// Of returns the choice for a sheet, which may be the zero value.
func (all Choices) Of(sheet string) SheetChoice {
	return all.first(func(c SheetChoice) bool { return c.Name == sheet })
}

// Taken returns the name of the first sheet that she has asked for, or "".
func (all Choices) Taken() string { return all.first(SheetChoice.IsTaken).Name }

func (all Choices) first(is func(SheetChoice) bool) SheetChoice {
	if i := slices.IndexFunc(all, is); i >= 0 {
		return all[i]
	}
	return SheetChoice{}
}

// FileLayout shows how a file was read. It quotes cells, so it is only for the person who has brought the file.
type FileLayout struct {
	Sheets    jsontype.List[SheetLayout] `json:"sheets"`
	Questions jsontype.List[node.Text]   `json:"questions" doc:"Differences and doubts that a person has to accept."`
}

// SheetLayout shows how a sheet was read, or why it wasn't.
type SheetLayout struct {
	Name    string                   `json:"name"`
	LeftOut *node.Text               `json:"left_out,omitempty" doc:"Why it isn't read."`
	Hidden  bool                     `json:"hidden,omitempty" doc:"It can't be taken until Excel shows it."`
	Header  int                      `json:"header" doc:"The last row of the headings; 0 if there is none."`
	Rows    jsontype.List[RowLayout] `json:"rows" doc:"100 rows from show_from, and up to 1,000 unusual ones."`
	More    bool                     `json:"more,omitempty" doc:"It has rows that aren't listed."`
}

// RowLayout shows what a row was taken for.
type RowLayout struct {
	Number  int    `json:"number"`
	Text    string `json:"text"`
	Kind    string `json:"kind" enum:"data,struck,shifted,heading,group,remark,total,foot,left,title,unstored"`
	Doubted bool   `json:"doubted,omitempty"`
}

var kindNames = [...]string{"data", "struck", "shifted", "heading", "group", "remark", "total", "foot", "left"}

// How many rows of a sheet a layout lists: consecutive ones, those that are no data, and those that are doubted.
const shownRows, shownFrame, shownDoubts = 100, 500, 500

// shown collects the rows for a layout.
type shown struct {
	rows                       []RowLayout
	consecutive, frame, doubts int
	more                       bool
}

func (s *shown) add(row Row, from int, isDoubted bool) {
	switch {
	case row.Number >= from && s.consecutive < shownRows:
		s.consecutive++
	case (isDoubted || row.IsChosen) && s.doubts < shownDoubts:
		s.doubts++
	case row.Kind != Data && s.frame < shownFrame:
		s.frame++
	default:
		s.more = true
		return
	}
	s.rows = append(s.rows, RowLayout{row.Number, textOf(row.Row), kindNames[row.Kind], isDoubted})
}

func textOf(row sheet.Row) string {
	var texts []string
	for _, cell := range row.Cells {
		if cell.Kind == sheet.Date {
			if day, err := time.Parse(sheet.DateLayout, cell.Text); err == nil {
				cell.Text = day.Format("02/01/2006")
			}
		}
		if cell.Text != "" {
			texts = append(texts, fmt.Sprintf("%.60s", cmp.Or(cell.Shown, cell.Text)))
		}
	}
	return fmt.Sprintf("%.240s", strings.Join(texts, " · "))
}

// rowsShown returns the rows down to the headings, and those of the last pass.
func (c *Classifier) rowsShown() (rows []RowLayout) {
	for _, row := range c.Above {
		rows = append(rows, RowLayout{Number: row.Number, Text: textOf(row), Kind: "title"})
	}
	for _, row := range slices.Backward(c.Rows) {
		isListed := slices.ContainsFunc(rows, func(r RowLayout) bool { return r.Number == row.Number })
		if row.Number > 0 && row.Number <= c.Number && !isListed {
			rows = slices.Insert(rows, len(c.Above), RowLayout{row.Number, textOf(row), kindNames[Heading], false})
		}
	}
	for _, row := range c.shown.rows {
		if l := c.lineAt(row.Number); l != nil { // The importer may have passed it over since.
			row.Kind, row.Doubted = kindNames[l.outcome()], l.doubt != noDoubt
			if l.outcome() == Data && l.isOmitted {
				row.Kind = "unstored"
			}
		}
		rows = append(rows, row)
	}
	return rows
}
