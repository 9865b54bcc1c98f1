package sheet

import (
	"cmp"
	"encoding/xml"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node/base/formats/oldfont"
)

// xmlSheet reads one sheet of an [xmlBook].
type xmlSheet struct {
	grid
	book   *xmlBook
	offset int64 // of what follows its start tag

	columnStyles [MaxColumns]string // by their IDs
}

func (s *xmlSheet) scan(emit func(Row) error) error {
	if s.catalog == nil {
		s.grid = newGrid(&s.book.catalog)
	}
	s.restart()
	s.merges, s.down, s.across = map[int][]merge{}, 0, 0 // They are found along with the cells.
	if s.book.charset.name != plainUTF8.name {           // The text before the sheet has to be decoded again.
		if err := s.work.spend(int(s.offset) / markupShare); err != nil {
			return err
		}
	}
	return s.book.readFrom(s.offset, func(d *xmlTokens) error {
		for number, column := 0, 0; ; {
			d.renewLimit()
			e, ok, err := d.nextStart("Worksheet")
			if !ok {
				return err
			}
			switch e.Name.Local {
			case "Column":
				first := max(column+1, numberIn(e, "Index"))
				column = min(first+numberIn(e, "Span"), MaxColumns)
				for ; first <= column; first++ {
					s.columnStyles[first-1] = attribute(e, "StyleID")
				}
			case "Row":
				row := Row{Number: max(number+1, numberIn(e, "Index"))}
				row.Hidden = isOn(cmp.Or(attribute(e, "Hidden"), "0"))
				if number = row.Number + numberIn(e, "Span"); row.Number > 1<<30 {
					return errTooManyRows
				}
				if err := s.readCells(d, &row, attribute(e, "StyleID")); err != nil {
					return err
				}
				if err := s.finish(row, emit); err != nil {
					return err
				}
				delete(s.merges, row.Number)
			}
		}
	})
}

// numberIn returns the whole number in an attribute, or 0.
func numberIn(e xml.StartElement, name string) int {
	n, _ := strconv.ParseUint(attribute(e, name), 10, 29) // One that is too large becomes the largest.
	return int(n)
}

func (s *xmlSheet) readCells(d *xmlTokens, row *Row, rowStyle string) error {
	for last := 0; ; { // the last column that is taken, counted from 1
		e, ok, err := d.nextStart("Row")
		if !ok {
			return err
		}
		if e.Name.Local != "Cell" {
			continue
		}
		column := min(max(last+1, numberIn(e, "Index")), MaxColumns+1) - 1
		last = column + 1 + numberIn(e, "MergeAcross")
		cell, err := readXMLCell(d)
		if err != nil {
			return err
		}
		styleID := cmp.Or(attribute(e, "StyleID"), rowStyle, s.columnStyles[min(column, MaxColumns-1)])
		cell.style, cell.formula = s.book.styleAt[shortened(styleID)], attribute(e, "Formula") != ""
		if err := s.put(row, column, cell); err != nil {
			return err
		}
		if down := numberIn(e, "MergeDown"); (down > 0 || last > column+1) && row.At(column).Text != "" {
			if err := s.addMerge(row.Number, row.Number+down, column, last-1); err != nil {
				return err
			}
		}
	}
}

// xmlKinds are the types of values, as .xlsx names them.
var xmlKinds = map[string]string{"Number": "n", "DateTime": "d", "Boolean": "b", "Error": "e"}

// readXMLCell reads a cell's value. Its comment has an element of the same name, which is left out.
func readXMLCell(d *xmlTokens) (cell stored, err error) {
	for {
		e, ok, err := d.nextStart("Cell")
		if !ok {
			return cell, err
		}
		switch e.Name.Local {
		case "Comment":
			for ok {
				_, ok, err = d.nextStart("Comment")
			}
		case "Data":
			cell.kind = cmp.Or(xmlKinds[attribute(e, "Type")], "str")
			if cell.runs, err = readXMLRuns(d); cell.kind != "str" {
				cell.runs = []run{{text: strings.TrimSpace(joined(cell.runs))}}
			}
		}
		if err != nil {
			return cell, err
		}
	}
}

// readXMLRuns reads a value, whose parts may be formatted with a few tags of HTML.
func readXMLRuns(d *xmlTokens) ([]run, error) {
	runs, next, hasStrike := []run{{}}, run{}, false
	for {
		token, err := d.RawToken()
		if err != nil || ends(token, "Data") {
			for i := range runs { // Where a part is struck, the others aren't, whatever the cell's font says.
				runs[i].styled = hasStrike
			}
			return runs[min(1, len(runs)-1):], err
		}
		switch t := token.(type) {
		case xml.CharData:
			next.text = string(t)
			runs = append(runs, next)
		case xml.StartElement:
			if face := attribute(t, "Face"); face != "" {
				next.font, next.named = oldfont.OfFont(shortened(face)), true
			}
			if t.Name.Local == "S" {
				next.struck, hasStrike = true, true
			}
		case xml.EndElement:
			next.struck, next.named = next.struck && t.Name.Local != "S", next.named && t.Name.Local != "Font"
		}
	}
}
