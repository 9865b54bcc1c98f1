package imports

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/records/schema"
)

// previewRows is how far a preview reads beyond the first row that it shows. Only a run reads the whole file.
const previewRows = 5000

// ofSheet returns all that a person has said about a sheet.
func (c Choices) ofSheet(name string) listrows.SheetChoice {
	choice := c.Sheets.Of(name)
	choice.Header = cmp.Or(choice.Header, c.Header)
	return choice
}

// headOf returns a sheet's first rows, or those around a row of headings that a person has chosen further down.
func headOf(s *sheet.Sheet, header int) (head []sheet.Row, err error) {
	const sampleRows = 100
	if header <= sheet.TitleRows {
		return s.Head()
	}
	for row, err := range s.Rows() {
		if err != nil {
			return nil, err
		}
		if row.Number < header && len(head) == sheet.TitleRows {
			head = head[1:]
		}
		if head = append(head, row); len(head) == sheet.TitleRows+sampleRows {
			break
		}
	}
	if !slices.ContainsFunc(head, func(row sheet.Row) bool { return row.Number == header }) {
		return s.Head()
	}
	return head, nil
}

// layout shows the sheet that was read, and names the others.
func (v *converter) layout() *listrows.FileLayout {
	var file listrows.File
	for _, s := range v.book.Sheets {
		if s == v.table.sheet {
			file.Take(v.rows)
		} else if slices.Contains(v.table.others, s.Name) || slices.Contains(v.table.unread, s.Name) {
			file.LeaveOut(s.Name, listrows.OneAtATime, nil)
		}
	}
	for _, name := range v.book.Hidden {
		file.LeaveOut(name, listrows.IsHidden, nil)
	}
	return file.Layout()
}

// previewLayout returns the layout of the first rows, or nil if nobody is there to see it. It asks no questions,
// because only a run knows what will be stored.
func (v *converter) previewLayout() (*listrows.FileLayout, error) {
	if v.Choices.Sheets == nil {
		return nil, nil
	}
	last := max(v.table.header.Number, v.table.choice.ShowFrom) + previewRows
	v.rows = nil
	for range 2 {
		_, err := v.each(context.Background(), func(row listrows.Row, _ string) error {
			if row.Number > last {
				return errEnoughRows
			}
			return nil
		})
		if err != nil && !errors.Is(err, errEnoughRows) {
			return nil, err
		}
	}
	layout := v.layout()
	layout.Questions = nil
	return layout, nil
}

// noteStoredNumbers hands a row's numbers, as they will be stored, to the comparison with the file's totals.
func (v *converter) noteStoredNumbers(j *judged) {
	for _, c := range v.cells {
		if !c.field.Type.IsNumber() || len(c.from) != 1 || strings.HasSuffix(j.read.At(c.from[0]).Shown, "%") {
			continue
		}
		var stored float64
		switch value := j.Values[c.field.Name].(type) {
		case int64:
			stored = float64(value)
		case schema.Fixed:
			stored = value.Float()
		}
		v.rows.Store(j.Number, c.from[0], stored/cmp.Or(c.scale, 1))
	}
}

// compareTotals ends the report with the differences between the file's totals and what the sink has taken.
func (s *saver) compareTotals() error {
	summary := s.rows.Summary()
	unstored := s.unstoredSums()
	notes := slices.Concat(summary.Warnings, unstored)
	if s.Mapping == nil && unstored == nil {
		notes = append(notes, summary.Agreeing...)
	}
	if s.report.Notes = append(s.report.Notes, notes...); s.Choices.Sheets != nil {
		s.report.Layout = s.layout()
		s.report.Layout.Questions = slices.Concat(s.report.Layout.Questions, unstored, s.report.doubtfulNumbers())
	}
	return s.foundNotes(notes)
}
