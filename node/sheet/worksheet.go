package sheet

import (
	"bufio"
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"regexp"
	"strconv"

	"github.com/xuri/excelize/v2"
)

// worksheet streams one sheet of a workbook.
type worksheet struct {
	*workbook
	open   Opener
	merges map[int][]merge // by first row; nil until read
}

// merge is a cell that is merged with others. It holds for the rows down to last, and covers some columns to its right.
type merge struct{ column, last, across int }

func (w *worksheet) scan(emit func(Row) error) error {
	if w.merges == nil {
		if err := w.open.read(w.readMerges); err != nil {
			w.merges = nil
			return broken(err)
		}
	}
	above, number := map[int]spanned{}, 0
	return broken(w.open.read(func(r io.Reader) error {
		return eachElement(r, "worksheet", "row", func(d *xml.Decoder, e xml.StartElement) error {
			said, _ := strconv.Atoi(attribute(e, "r"))
			number = max(number+1, said)
			row := Row{Number: number}
			row.Hidden, _ = strconv.ParseBool(attribute(e, "hidden"))
			if err := w.readCells(d, &row); err != nil || len(row.Cells) == 0 {
				return err
			}
			w.fillDown(&row, above)
			return emit(row)
		})
	}))
}

var mergeTag = regexp.MustCompile(`^(?:\w+:)?mergeCell\s+ref=["'](\w+):(\w+)`)

// readMerges skims the sheet for its merged cells, which are listed after all rows. Reading it
// to its end also verifies its checksum.
func (w *worksheet) readMerges(r io.Reader) error {
	w.merges = map[int][]merge{}
	tags := bufio.NewReaderSize(r, sampleBytes)
	for count, across := 0, 0; count <= maxMerges; {
		tag, err := tags.ReadSlice('<')
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil && !errors.Is(err, bufio.ErrBufferFull):
			return err
		case !bytes.Contains(tag, []byte("mergeCell")):
			continue
		}
		if corners := mergeTag.FindSubmatch(tag); corners != nil {
			column, first, err := excelize.CellNameToCoordinates(string(corners[1]))
			right, last, _ := excelize.CellNameToCoordinates(string(corners[2]))
			if err != nil || last < first {
				continue
			}
			if last > first {
				count++
			} else if across++; across > maxMerges { // they only tell headings from data, so the rest can be dropped
				continue
			}
			w.merges[first] = append(w.merges[first], merge{column - 1, last, min(max(0, right-column), MaxColumns)})
		}
	}
	return ErrTooLarge
}

func (w *worksheet) fillDown(row *Row, above map[int]spanned) {
	for column, s := range above {
		if s.last < row.Number {
			delete(above, column)
			continue
		}
		row.Cells = padded(row.Cells, column+1)
		row.Cells[column] = s.repeated()
	}
	for _, m := range w.merges[row.Number] {
		if row.At(m.column).Text != "" {
			row.Cells[m.column].Across = uint16(m.across)
			above[m.column] = spanned{row.Cells[m.column], m.last}
		}
	}
}

func (w *worksheet) readCells(d *xml.Decoder, row *Row) error {
	for column, size := 0, 0; size <= MaxRowBytes; {
		token, err := d.RawToken()
		if err != nil || ends(token, "row") {
			return err
		}
		e, ok := token.(xml.StartElement)
		if !ok || e.Name.Local != "c" {
			continue
		}
		if column++; attribute(e, "r") != "" {
			if column, _, err = excelize.CellNameToCoordinates(attribute(e, "r")); err != nil {
				return err
			}
		}
		switch cell, err := w.readCell(d, e); {
		case err != nil:
			return err
		case cell.Text == "":
		case column < 1 || column > MaxColumns:
			return tooWide(row.Number)
		default:
			row.Cells = padded(row.Cells, column)
			row.Cells[column-1] = cell
			size += len(cell.Text)
		}
	}
	return ErrTooLarge
}

func (w *worksheet) readCell(d *xml.Decoder, e xml.StartElement) (cell Cell, err error) {
	var s style
	if i, _ := strconv.Atoi(attribute(e, "s")); i >= 0 && i < len(w.styles) {
		s = w.styles[i]
	}
	runs, formula, err := readRuns(d, "c")
	switch kind, stored := attribute(e, "t"), joined(runs); {
	case formula && stored == "" && (kind != "str" || runs == nil): // an empty text is a result
		cell = Cell{Text: "=…", Kind: Failed}
	case err != nil, stored == "":
	case kind == "s":
		runs, err = w.shared.at(stored)
		cell = textCell(runs, s.font)
	case kind == "e":
		cell = Cell{Text: stored, Kind: Failed}
	case kind == "b":
		cell = Cell{Text: strconv.FormatBool(stored == "1")}
	case kind == "" || kind == "n":
		cell = w.number(stored, s)
	default:
		cell = textCell(runs, s.font)
	}
	cell.Formula, cell.Tinted, cell.Struck = formula, s.tinted, strikeOf(runs, s.struck)
	return cell, err
}
