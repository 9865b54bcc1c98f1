package imports

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/internal/base/units"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/sheet"
)

// These patterns recognise amounts of money and their units, such as thousands or millions, in folded text.
var (
	inBillions  = lazyregexp.New(`(?:^|[(:]|dvt|tinh) ?t[yi](?: ?(?:dong|vnd|d)\b|\)|$)`)
	inMillions  = lazyregexp.New(`\btrieu\b|\btr\.? ?d(?:ong)?\b|\b1[., ]?000[., ]?000`)
	inThousands = lazyregexp.New(`\b(?:nghin|ngan)(?: ?(?:d|dong|vnd)\b|\)|$)|(?:\b|x)1[., ]?000|\(k\)|` +
		`\bng\.? ?d\b`)
	inDong = lazyregexp.New(`\b(?:dong|vnd|d)\b`)
	// "Đơn vị" also means the office, whose name may sound like a unit: Triệu Phong, Kim Ngân.
	unitLine = lazyregexp.New(`\b(?:don vi tinh|dvt|don vi)(?: tien)?[ :(]+` +
		`(?:(?:t[yi]|trieu|tr\.?|nghin|ngan|ng\.?|1(?:[., ]?000)+) ?(?:dong|vnd|d|\)|$)|dong|vnd|d)(?:\W|$)`)
	unitTitle = lazyregexp.New(`^\(?(?:don vi|dvt)\b`)
	withScale = lazyregexp.New(`^(\d+(?:[.,]\d{1,2})?) ?(k|nghin|ngan|trieu|tr)(?: ?(?:d|dong|vnd))?$`)
	fraction  = lazyregexp.New(`^\d+[.,]\d{1,2}$`)
	free      = lazyregexp.New(`^(?:mien(?: phi| thu| le phi| thu phi)?|khong thu(?: phi)?)$`)
	counted   = lazyregexp.New(`^(\d[\d.]*) ?(?:ban|bo|trang|to|ho|khau|nhan khau|nguoi)$`)
)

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
	fractionRounded = cause{Noted, "rounded", "đã làm tròn đến 4 chữ số sau dấu phẩy", "rounded to 4 decimal places"}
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

// scaleIn returns how many đồng the unit in a folded text is, or 0 if it names none.
func scaleIn(text string) float64 {
	switch {
	case inBillions.MatchString(text):
		return 1e9
	case inMillions.MatchString(text):
		return 1e6
	case inThousands.MatchString(text):
		return 1e3
	case inDong.MatchString(text):
		return 1
	}
	return 0
}

// scaleOf returns the unit of amounts whose heading only hints at one, or else that of a line such as "ĐVT: tỷ đồng".
func (t *table) scaleOf(column int) float64 {
	var scale float64
	for _, heading := range t.wordsAbout(column) {
		scale = max(scale, units.MultipleOfDong(heading), scaleIn(schema.Fold(units.WithoutMentions(heading))))
	}
	for _, row := range t.head {
		if scale == 0 && row.Number < t.header.Number {
			scale = scaleIn(unitLine.FindString(schema.Fold(strings.Join(row.Filled(), " "))))
		}
	}
	for _, unit := range t.statedUnits() {
		if scale == 0 && unit.Base == units.Dong {
			scale = unit.Size
		}
	}
	return max(scale, 1)
}

// amount applies a column's unit, and reads amounts such as "30k" and "miễn phí". Other text stays as it is.
func (c *cell) amount(from sheet.Cell) (sheet.Cell, *cause) {
	if from.Repeated {
		return sheet.Cell{}, &amountShared
	}
	cellOf := func(n float64) sheet.Cell {
		return sheet.Cell{Text: strconv.FormatFloat(math.Round(n*1000)/1000, 'f', -1, 64), Kind: sheet.Number}
	}
	if from.Shown != "" {
		from.Text, from.Kind = from.Shown, sheet.Text
	}
	folded := schema.Fold(from.Text)
	if m := withScale.FindStringSubmatch(folded); m != nil && strings.HasPrefix(m[2], "tr") {
		return cellOf(decimal(m[1]) * 1e6), &amountScaled
	} else if m != nil {
		return cellOf(decimal(m[1]) * 1e3), &amountScaled
	} else if free.MatchString(folded) {
		return cellOf(0), nil
	}
	whole, ok := wholeNumber(from.Text, from.Kind)
	n := float64(whole)
	if from.Kind == sheet.Number || fraction.MatchString(folded) {
		n, ok = decimal(folded), true
	}
	switch bare := strings.Trim(folded, "0123456789., ") == ""; {
	case !ok || n == 0:
	case c.scale > 1 && bare && n >= c.likelyDong:
		return cellOf(n * c.scale), &amountLarge
	case c.scale > 1 && bare:
		return cellOf(n * c.scale), &amountScaled
	case n < minAmount:
		return from, &amountSmall
	}
	return from, nil
}

func decimal(text string) float64 {
	n, _ := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
	return n
}

// count prepares a cell for a number field by dropping the noun after the number, as in "02 bản".
func (c *cell) count(from sheet.Cell) (sheet.Cell, *cause) {
	if m := counted.FindStringSubmatch(schema.Fold(from.Text)); m != nil {
		from.Text = m[1]
	} else if number, ok := strings.CutSuffix(strings.ToLower(from.Text), strings.ToLower(c.field.Unit)); ok {
		from.Text = strings.TrimSpace(number)
	}
	if from.Repeated {
		return from, &countShared
	}
	return from, nil
}

// measure prepares a cell for a decimal field. A percentage is read as it is shown, and a computed number is rounded.
func (c *cell) measure(from sheet.Cell) (sheet.Cell, *cause) {
	if from.Repeated {
		return sheet.Cell{}, &measureShared
	}
	n, err := strconv.ParseFloat(from.Text, 64)
	if from.Kind != sheet.Number || err != nil {
		return from, nil
	}
	if strings.HasSuffix(from.Shown, "%") {
		n *= 100
	}
	rounded := math.Round(n*float64(schema.FixedOne)) / float64(schema.FixedOne)
	from.Text = strconv.FormatFloat(rounded, 'f', -1, 64)
	if math.Abs(rounded-n) > 1e-6 { // more than what binary fractions add
		return from, &fractionRounded
	}
	return from, nil
}
