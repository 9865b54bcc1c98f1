package exports

import (
	"io"
	"time"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
)

// ShownTable is a table that a page sends for export, for a list that isn't a register, such as the province's offices.
type ShownTable struct {
	Title   string        `json:"title" maxLength:"100" pattern:"^[^\\x00-\\x1f\\x7f]+$"`
	Format  sheet.Format  `json:"format" enum:"xlsx,csv"`
	Columns []ShownColumn `json:"columns" minItems:"1" maxItems:"200" nullable:"false"`
	Rows    [][]any       `json:"rows" nullable:"false" doc:"Texts, numbers and nulls."`
	Heading string        `json:"heading,omitempty" maxLength:"1000" doc:"Above a workbook's table. Not logged."`
}

// ShownColumn is a column of a [ShownTable].
type ShownColumn struct {
	Heading string `json:"heading" maxLength:"200"`
	Moment  bool   `json:"moment,omitempty" doc:"Its numbers are milliseconds since 1970."`
}

// Write writes the table to w, showing timestamps in zone.
func (t ShownTable) Write(w io.Writer, zone *time.Location) error {
	columns := make([]sheet.Column, len(t.Columns))
	for i, c := range t.Columns {
		columns[i] = sheet.Column{Heading: c.Heading, Width: 18}
	}
	for n, row := range t.Rows {
		if len(row) != len(columns) {
			return invalid("dòng %d không có đúng %d giá trị", "row %d doesn't have %d values", n+1, len(columns))
		}
		for i := range row {
			row[i] = t.Columns[i].cell(row[i], &columns[i], zone)
		}
	}
	out, err := t.begin(w, columns)
	if err != nil {
		return err
	}
	for _, row := range t.Rows {
		if err := out.Write(row...); err != nil {
			return err
		}
	}
	return out.Close()
}

func (t ShownTable) begin(w io.Writer, columns []sheet.Column) (sheet.Writer, error) {
	if t.Heading == "" || t.Format != sheet.XLSX {
		return sheet.NewWriter(w, t.Format, t.Title, columns)
	}
	return sheet.NewRegisterWriter(w, t.Title, sheet.Letterhead{Office: t.Title, Title: t.Heading}, columns)
}

// cell converts a value of JSON, and fits the column to it.
func (c ShownColumn) cell(value any, column *sheet.Column, zone *time.Location) any {
	switch v := value.(type) {
	case string:
		column.Width = max(column.Width, min(60, float64(utf8.RuneCountInString(v)+2)))
		return v
	case float64:
		if c.Moment {
			column.Look = sheet.AsMoment
			return time.UnixMilli(int64(v)).In(zone)
		}
		column.Look = sheet.AsDecimal
		return v
	}
	return nil
}
