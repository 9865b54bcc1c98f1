package sheet

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/node/base/formats/oldfont"
)

// oldWorksheet reads one sheet of an .xls file.
type oldWorksheet struct {
	grid
	book   *oldWorkbook
	stream []byte

	indexErr error
	hidden   map[int]bool // by row; nil until the sheet is indexed
	places   []place      // in the order of rows, which not every program writes
}

// place is where a record with cells of a row begins. Rows count from 0.
type place struct{ row, offset int32 }

func (s *oldWorksheet) scan(emit func(Row) error) error {
	if s.hidden == nil {
		s.hidden = map[int]bool{}
		s.indexErr = s.index()
	}
	if s.indexErr != nil {
		return s.indexErr
	}
	s.restart()
	var row Row
	for _, p := range s.places {
		if number := int(p.row) + 1; number != row.Number {
			if err := s.finish(row, emit); err != nil {
				return err
			}
			row = Row{Number: number, Hidden: s.hidden[number]}
		}
		if err := s.readCells(recordAt(s.stream[p.offset:]), &row); err != nil {
			return err
		}
	}
	return s.finish(row, emit)
}

// index finds the cells, the hidden rows and the merged cells. It skips the charts, which are sheets within the sheet.
func (s *oldWorksheet) index() error {
	rest := s.stream
	for depth := 0; ; {
		r := recordAt(rest)
		offset := len(s.stream) - len(rest)
		switch rest = r.rest; {
		case r.kind == recordBOF:
			depth++
		case depth == 0:
			return errBroken
		case r.kind == recordEOF:
			depth--
		case depth == 1:
			if err := s.indexRecord(&r, offset); err != nil {
				return err
			}
		}
		if r.short {
			return errBroken
		}
		if depth == 0 {
			slices.SortStableFunc(s.places, func(a, b place) int { return cmp.Compare(a.row, b.row) })
			return nil
		}
	}
}

func (s *oldWorksheet) indexRecord(r *record, offset int) error {
	const hidden = 0x20
	switch r.kind {
	case recordNumber, recordRK, recordMulRK, recordLabel, recordRichString, recordLabelSST, recordBoolErr, recordFormula:
		s.places = append(s.places, place{int32(r.uint16()), int32(offset)})
	case recordRow:
		number := r.uint16() + 1
		if r.skip(10); r.uint8()&hidden != 0 { // after its columns and its height
			s.hidden[number] = true
		}
	case recordMergeCells:
		for left := r.uint16(); left > 0 && r.more(); left-- {
			if err := s.addMerge(r.uint16()+1, r.uint16()+1, r.uint16(), r.uint16()); err != nil {
				return err
			}
		}
	}
	return nil
}

// readCells reads a record of one cell, or of several numbers side by side.
func (s *oldWorksheet) readCells(r record, row *Row) error {
	const numberBytes = 6
	r.skip(2) // its row
	for column := r.uint16(); ; column++ {
		cell, err := s.readCell(&r, r.uint16())
		if err == nil && r.short {
			err = errBroken
		}
		if err == nil {
			err = s.put(row, column, cell)
		}
		if err != nil || r.kind != recordMulRK || len(r.data) < numberBytes {
			return err
		}
	}
}

func (s *oldWorksheet) readCell(r *record, style int) (cell stored, err error) {
	switch r.kind {
	case recordNumber:
		cell = storedNumber(r.float64())
	case recordRK, recordMulRK:
		cell = storedNumber(r.rk())
	case recordBoolErr:
		cell = storedTruth(r.uint8(), r.uint8() != 0)
	case recordLabelSST:
		cell.runs, err = s.shared.at(r.size())
	case recordFormula:
		cell = s.readResult(r, style)
		cell.formula = true
	default:
		cell.runs = s.readText(r, style)
	}
	cell.style = style
	return cell, err
}

func (s *oldWorksheet) readText(r *record, style int) []run {
	font := oldfont.Unicode
	if style < len(s.styles) {
		font = s.styles[style].font
	}
	return s.book.text(r, r.uint16(), font)
}

// readResult reads the saved result of a formula. A text stands in a later record, and may be missing.
func (s *oldWorksheet) readResult(r *record, style int) stored {
	const noNumber, text, truth, failure = 0xffff, 0, 1, 2
	bits := r.uint64()
	switch kind := bits & 0xff; {
	case bits>>48 != noNumber:
		return storedNumber(math.Float64frombits(bits))
	case kind == truth, kind == failure:
		return storedTruth(int(bits>>16&0xff), kind == failure)
	case kind != text:
		const flagsAndChain = 6
		if tokens := r.data[min(flagsAndChain, len(r.data)):]; s.book.version == excel97 && len(tokens) >= 2 {
			length := int(binary.LittleEndian.Uint16(tokens))
			if givesNumber(record{data: tokens[2:min(2+length, len(tokens))]}) {
				return stored{}
			}
		}
		return stored{kind: "str", runs: []run{{}}}
	}
	for next := recordAt(r.rest); ; next = recordAt(next.rest) {
		switch next.kind {
		case recordShrFmla, recordArray, recordTable, recordContinue:
		case recordString:
			runs := s.readText(&next, style)
			r.short = next.short
			return stored{kind: "str", runs: runs}
		default:
			return stored{}
		}
	}
}

func storedNumber(n float64) stored {
	if math.IsNaN(n) || math.IsInf(n, 0) {
		return stored{kind: "e", runs: []run{{text: "#NUM!"}}}
	}
	return stored{kind: "n", runs: []run{{text: strconv.FormatFloat(n, 'g', -1, 64)}}}
}

var errorValues = map[int]string{0: "#NULL!", 7: "#DIV/0!", 15: "#VALUE!", 23: "#REF!", 29: "#NAME?", 36: "#NUM!"}

// storedTruth returns true or false, or an error value by its code.
func storedTruth(code int, isError bool) stored {
	if isError {
		return stored{kind: "e", runs: []run{{text: cmp.Or(errorValues[code], "#N/A")}}}
	}
	return stored{kind: "b", runs: []run{{text: strconv.Itoa(code)}}}
}
