package imports

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/numbers"
	"github.com/vungxa/vungxa/node/records/schema"
)

// free matches the folded words for a fee of nothing.
var free = lazyregexp.New(`^(?:mien(?: phi| thu| le phi| thu phi)?|khong thu(?: phi)?)$`)

var (
	amountScaled = cause{Noted, "unit", "đã đổi ra đồng theo đơn vị ghi trong tệp",
		"converted to đồng by the file's unit"}
	amountLarge = cause{Doubtful, "unit-large", "đã nhân theo đơn vị ở tiêu đề, nhưng số này có vẻ đã tính bằng đồng",
		"multiplied by the heading's unit, but the number looks as if it were in đồng already"}
	amountSmall = cause{Doubtful, "small-amount",
		"số tiền rất nhỏ; có thể tính bằng nghìn đồng, hoặc thuộc cột bên cạnh",
		"a very small amount; it may be in thousands, or belong to the next column"}
	amountShared = cause{Doubtful, "merged-amount",
		"một số tiền gộp cho nhiều dòng; chỉ ghi vào dòng đầu, dòng này để trống",
		"one amount is merged over several rows; the first has all of it, and this one none"}
	measureShared = cause{Doubtful, "merged-measure",
		"một số gộp cho nhiều dòng; chỉ ghi vào dòng đầu, dòng này để trống",
		"one number is merged over several rows; the first has all of it, and this one none"}
	twoReadings = cause{Doubtful, "two-readings",
		"dấu trong số này có thể là hàng nghìn hoặc phần lẻ; nếu máy đọc sai, hãy viết như 1125 hoặc 1,1250",
		"the separator could mean thousands or a fraction; if it was misread, write it like 1125 or 1,1250"}
	readLikeColumn = cause{Noted, "notation", "dấu trong số này được đọc như ở các số khác trong cột",
		"the separator was read as in the column's other numbers"}
	fractionRounded = cause{Noted, "rounded", "đã làm tròn đến 4 chữ số sau dấu phẩy", "rounded to 4 decimal places"}
	dongRounded     = cause{Noted, "rounded", "đã làm tròn đến đồng", "rounded to a whole đồng"}
	countShared     = cause{Doubtful, "merged-count", "một số gộp cho nhiều dòng; mỗi dòng đều nhận số này, hãy xem lại",
		"one number is merged over several rows, and each got all of it; check that"}
)

// minAmount is the least that an office is likely to charge, in đồng.
const minAmount = 500

// From these numbers on, a fee and any other amount under a unit such as "nghìn đồng" seem to be in đồng. A grant of
// 2000 thousand is usual, and a fee of that size is not.
const largeFee, largeAmount = 1000, 100_000

// farAboveUsual returns the number from which an amount stands out from the others in its column.
func (t *table) farAboveUsual(column int) float64 {
	var amounts []float64
	for _, row := range t.sample {
		if n, ok := wholeNumber(row.At(column).Text, row.At(column).Kind); ok && n > 0 {
			amounts = append(amounts, float64(n))
		}
	}
	if slices.Sort(amounts); len(amounts) == 0 {
		return largeAmount
	}
	return max(largeFee, 200*amounts[(len(amounts)-1)/2])
}

// observeNumbers notes how a row's numbers are written.
func (v *converter) observeNumbers(row sheet.Row) {
	for _, c := range v.cells {
		if c.field.Type.IsNumber() {
			if from := v.gather(c, row); from.Kind == sheet.Text {
				c.typed.Observe(from.Text)
			}
		}
	}
}

// number prepares a cell for a number field, in that field's unit. What it can't read is left for the field to refuse.
func (c *cell) number(from sheet.Cell) (sheet.Cell, *cause) {
	switch {
	case len(from.Text) > 1 && strings.Trim(from.Text, ".…") == "": // Statistics mark a missing value so.
		return sheet.Cell{}, nil
	case !from.Repeated:
		return c.inFieldsUnit(from)
	case c.isMoney:
		return sheet.Cell{}, &amountShared
	case c.field.Type == schema.Decimal:
		return sheet.Cell{}, &measureShared
	}
	to, _ := c.inFieldsUnit(from)
	return to, &countShared
}

func (c *cell) inFieldsUnit(from sheet.Cell) (sheet.Cell, *cause) {
	n, unit, err := numbers.InCell(from.Text, from.Kind == sheet.Number, numbers.Unknown)
	// A format may add the unit, as 0" nghìn", 0".000" and 0% do.
	if c.isMoney && from.Shown != "" || c.unit.Base != "" && strings.HasSuffix(from.Shown, "%") {
		notation := numbers.Whole
		if strings.Contains(from.Text, ".") {
			notation = numbers.English
		}
		from.Text, from.Kind = from.Shown, sheet.Text
		n, unit, err = numbers.InCell(from.Text, false, notation)
	} else if c.field.Type == schema.Decimal && strings.HasSuffix(from.Shown, "%") {
		n *= 100
	}
	scale := c.scaleFor(unit)
	var reading *cause
	if errors.Is(err, numbers.ErrAmbiguous) {
		var notation numbers.Notation
		notation, reading = c.notationOf(from.Text, scale)
		n, _, err = numbers.InCell(from.Text, false, notation)
	}
	if err != nil && c.isMoney && free.MatchString(fold.Text(from.Text)) {
		return sheet.Cell{Text: "0", Kind: sheet.Number}, nil
	} else if err != nil || scale == 0 {
		return from, nil
	}
	why := c.findingAbout(n, scale, unit)
	if why == nil || why.level == Noted && reading == &twoReadings {
		why = reading
	}
	if c.isMoney && scale == 1 && from.Kind == sheet.Number && n >= largeFee && n != math.Round(n) {
		from.Text = strconv.FormatFloat(math.Round(n), 'f', 0, 64) // A formula has left a fraction of a đồng.
		return from, cmp.Or(why, &dongRounded)
	}
	if scale == 1 && c.field.Type != schema.Decimal && from.Shown == "" { // The field reads it to the last digit.
		from.Text = strings.TrimSpace(strings.TrimSuffix(from.Text, unit))
		return from, why
	}
	rounded := math.Round(n*scale*float64(schema.FixedOne)) / float64(schema.FixedOne)
	if c.isMoney {
		rounded = math.Round(n*scale*1000) / 1000
	} else if why == nil && math.Abs(rounded-n) > 1e-6 { // more than what binary fractions add
		why = &fractionRounded
	}
	from.Text, from.Kind = strconv.FormatFloat(rounded, 'f', -1, 64), sheet.Number
	return from, why
}

// notationOf returns how to read a number such as 1.500 that will be multiplied by scale, and what to say about it.
func (c *cell) notationOf(text string, scale float64) (numbers.Notation, *cause) {
	isWhole := c.field.Type != schema.Decimal
	switch shown := c.typed.NotationOf(text); {
	case isWhole && scale <= 1:
		return numbers.Whole, nil
	case shown != numbers.Unknown:
		return shown, &readLikeColumn
	case c.isMoney, (isWhole || scale < 1) && hasNoUsualReading(text):
		return numbers.Whole, &twoReadings
	}
	return numbers.Typed, &twoReadings
}

// hasNoUsualReading reports whether a number is ambiguous even to the page, which takes 1,125 for a fraction.
func hasNoUsualReading(text string) bool {
	_, _, err := numbers.Cut(text, numbers.Typed)
	return errors.Is(err, numbers.ErrAmbiguous)
}

// findingAbout returns what a person should know about a number and its conversion, or nil. unit is the cell's own.
func (c *cell) findingAbout(n, scale float64, unit string) *cause {
	switch {
	case c.otherUnit:
		return &unitDiffers
	case !c.isMoney && scale != 1:
		return &unitConverted
	case !c.isMoney || n == 0:
	case scale > 1 && unit == "" && n >= c.likelyDong:
		return &amountLarge
	case scale > 1:
		return &amountScaled
	case n < minAmount:
		return &amountSmall
	}
	return nil
}
