package sheet

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strconv"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// worksheet streams one sheet of an .xlsx file.
type worksheet struct {
	grid
	open Opener

	skimmed bool
	skimErr error
	end     int64 // of the XML; no cell has a value beyond it
}

var errNoMoreValues = errors.New("only empty rows follow")

func (w *worksheet) scan(emit func(Row) error) error {
	if !w.skimmed {
		w.skimmed, w.skimErr = true, w.open.read(w.skim)
	}
	if w.skimErr != nil {
		return broken(w.skimErr)
	}
	w.restart()
	number := 0
	err := w.open.read(func(r io.Reader) error {
		return eachElement(w.work.markup(r), "worksheet", "row", func(d *xml.Decoder, e xml.StartElement) error {
			if d.InputOffset() > w.end {
				return errNoMoreValues
			}
			said, _ := strconv.ParseInt(attribute(e, "r"), 10, 30)
			number = max(number+1, int(said))
			row := Row{Number: number}
			row.Hidden, _ = strconv.ParseBool(attribute(e, "hidden"))
			if err := w.readCells(d, &row); err != nil {
				return err
			}
			return w.finish(row, emit)
		})
	})
	if errors.Is(err, errNoMoreValues) {
		return nil
	}
	return broken(err)
}

// skim finds the merged cells, which are listed after all rows, and the end of the values, which a million formatted
// rows may follow. It is much faster than parsing. Reading the sheet to its end also verifies its checksum.
func (w *worksheet) skim(r io.Reader) error {
	chunks, merges := bufio.NewScanner(r), meter{file: w.content}
	chunks.Buffer(make([]byte, sampleBytes), sampleBytes)
	chunks.Split(betweenTags)
	for offset := int64(0); chunks.Scan(); {
		chunk := chunks.Bytes()
		if offset += int64(len(chunk)); mayHaveValue(chunk) {
			w.end = offset
		}
		if err := w.readMerges(chunk, &merges); err != nil {
			return err
		}
	}
	return chunks.Err()
}

// betweenTags splits XML into long chunks that don't end within a tag, unless one tag is as long as a chunk.
func betweenTags(data []byte, atEnd bool) (int, []byte, error) {
	n := len(data)
	if n == 0 || !atEnd && n < sampleBytes {
		return 0, nil, nil
	}
	if last := bytes.LastIndexByte(data, '<'); !atEnd && last > 0 {
		n = last
	}
	return n, data[:n], nil
}

// mayHaveValue looks for the end tag of a cell, which an empty cell doesn't need. XML allows a space within that tag.
func mayHaveValue(chunk []byte) bool {
	hasEnd := func(end string) bool { return bytes.Contains(chunk, []byte(end)) }
	return slices.ContainsFunc([]string{"c>", "v>", "is>", "/c "}, hasEnd)
}

var mergeRange = lazyregexp.New(`^\s+ref=["'](\w{2,10}):(\w{2,10})["']`)

func (w *worksheet) readMerges(chunk []byte, work *meter) error {
	const longest = 64 // bytes up to the end of the range
	for {
		_, rest, found := bytes.Cut(chunk, []byte("mergeCell"))
		if !found {
			return nil
		}
		chunk = rest
		err := work.spend(cellCost)
		if corners := mergeRange.FindSubmatch(rest[:min(len(rest), longest)]); corners != nil && err == nil {
			left, first, badCorner := excelize.CellNameToCoordinates(string(corners[1]))
			right, last, _ := excelize.CellNameToCoordinates(string(corners[2]))
			if badCorner == nil {
				err = w.addMerge(first, last, left-1, right-1)
			}
		}
		if err != nil {
			return err
		}
	}
}

func (w *worksheet) readCells(d *xml.Decoder, row *Row) error {
	for column := 0; ; {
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
		cell, err := w.readCell(d, e)
		if err == nil {
			err = w.put(row, column-1, cell)
		}
		if err != nil {
			return err
		}
	}
}

func (w *worksheet) readCell(d *xml.Decoder, e xml.StartElement) (cell stored, err error) {
	cell.kind = cmp.Or(attribute(e, "t"), "n")
	cell.style, _ = strconv.Atoi(attribute(e, "s"))
	cell.runs, cell.formula, err = readRuns(d, "c")
	if err == nil && cell.kind == "s" && joined(cell.runs) != "" {
		cell.kind = "str"
		cell.runs, err = w.shared.named(joined(cell.runs))
	}
	return cell, err
}
