package imports

import (
	"context"
	"hash/maphash"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
)

var checksumSeed = maphash.MakeSeed()

// each calls f with every non-blank row below the header, and returns a checksum of the rows. mark is an exported row's
// hidden cell. The first call only proposes the rows' kinds, and lets v.rows learn the list's structure.
func (v *converter) each(ctx context.Context, f func(row listrows.Row, mark string) error) (uint64, error) {
	if v.rows == nil {
		v.rows = v.classifier()
	} else {
		v.rows.Rewind()
	}
	sum := maphash.Hash{}
	sum.SetSeed(checksumSeed)
	for row, err := range v.table.sheet.Rows() {
		if err == nil {
			err = ctx.Err()
		}
		if err == nil && row.Number > v.table.header.Number {
			// A row of an export whose visible cells were all cleared is blank too.
			if mark := v.table.takeMark(row); len(row.Filled()) > 0 && (mark != "" || !v.table.isLeftover(row)) {
				err = f(v.rows.Classify(row, mark != ""), mark)
			}
		}
		if err != nil {
			return 0, err
		}
		for _, c := range row.Cells {
			sum.WriteString(c.Text)
		}
	}
	return sum.Sum64(), nil
}

// learnStructure makes the first pass, for a caller that needs no survey.
func (v *converter) learnStructure(ctx context.Context) error {
	v.rows = nil
	_, err := v.each(ctx, func(listrows.Row, string) error { return nil })
	return err
}

// progressEvery is the number of rows between progress reports in the first pass.
const progressEvery = 1000

// survey is the first pass over the file. It returns the number of rows and their checksum.
func (v *converter) survey(ctx context.Context, report *Report) (rows int, sum uint64, err error) {
	cells, tinted := 0, 0
	sum, err = v.each(ctx, func(classified listrows.Row, _ string) error {
		row := classified.Row
		if cells += len(row.Cells); v.MaxCells > 0 && cells > v.MaxCells {
			return node.Errorf(node.TooLarge, "Danh sách có hơn %d ô. Hãy xuất từng khoảng thời gian ngắn hơn.",
				"the list has more than %d cells; export a shorter period at a time", v.MaxCells)
		}
		if rows++; rows%progressEvery == 0 {
			v.tell(Progress{Done: rows})
		}
		if classified.Kind.IsFrame() && classified.Kind != listrows.Left {
			return nil
		}
		if isTinted(row) {
			tinted++
		}
		if key := v.keyCell(); key == nil || v.gather(key, row).Text == "" {
			v.lacksKeys = true
		}
		v.observeDates(row)
		v.observeNumbers(row)
		for _, other := range v.otherwise {
			other.observeDates(row)
			other.observeNumbers(row)
		}
		v.observeCommune(row)
		if row.Unended {
			return v.unended(row, report)
		}
		return nil
	})
	v.tintIsRare = tinted == 1 || 3*tinted <= rows
	report.Notes, report.Dates = append(report.Notes, v.dateNotes()...), v.dateOrder()
	return rows, sum, err
}

func (v *converter) unended(row sheet.Row, report *Report) error {
	t := v.table
	last := t.headings[min(len(row.Cells), len(t.headings))-1]
	if len(row.Cells) < len(t.headings) && !t.fits(row) {
		return refuse("tệp bị cắt ngang: dòng cuối (%d) dừng ở cột %s, không có dấu xuống dòng; hãy xuất hoặc chép lại tệp",
			"the file is cut off: its last row (%d) stops in column %s, without a line end; export or copy it again", row.Number, last)
	}
	report.Unended = true
	report.Notes = append(report.Notes, node.Textf(
		"dòng cuối không có dấu xuống dòng; nếu tệp bị cắt ngang thì giá trị cuối có thể thiếu (dòng %d, cột %s)",
		"the last row has no line end; if the file was cut off, its last value may not be whole (row %d, column %s)", row.Number, last))
	return nil
}

func (v *converter) dateNotes() (notes []node.Text) {
	for _, c := range v.cells {
		if c.dates == nil || v.Choices.Dates != "" || c.dates.format != "" && v.Mapping != nil {
			continue
		}
		if order, _ := v.orderOf(c.dates); order == MonthFirst && c.dates.monthFirst+c.dates.either > 0 {
			notes = append(notes, node.Textf("cột %s viết tháng trước ngày, và đã được đọc như vậy",
				"column %s has the month before the day, and was read so", c.name))
		}
	}
	return notes
}
