package schema

import (
	"encoding/json"
	"errors"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/numbers"
	"github.com/vungxa/vungxa/node/base/text/units"
)

// Fixed is the value of a decimal field, as a count of ten-thousandths, so that sums and comparisons are exact. Four
// places are enough to say square metres in hectares.
type Fixed int64

// The precision and the range of a decimal field. Together they stay within the 15 digits that a JSON number and a
// spreadsheet's cell keep exactly.
const (
	FixedPlaces       = 4
	FixedOne    Fixed = 10_000
	maxFixed          = 1_000_000_000*FixedOne - 1

	// maxMoney is the most that a figure adds up for one record.
	maxMoney = 1_000_000_000_000
	// maxUnit is the length of a unit, in characters.
	maxUnit = 20
)

// Plain writes the number for programs, with a point and without grouping: 1500.25.
func (n Fixed) Plain() string {
	digits, sign := strconv.FormatInt(int64(n), 10), ""
	if n < 0 {
		digits, sign = digits[1:], "-"
	}
	digits = strings.Repeat("0", max(0, FixedPlaces+1-len(digits))) + digits
	point := len(digits) - FixedPlaces
	return sign + strings.TrimSuffix(digits[:point]+"."+strings.TrimRight(digits[point:], "0"), ".")
}

// String writes the number for Vietnamese readers, with a comma and without grouping: 1500,25.
func (n Fixed) String() string { return strings.Replace(n.Plain(), ".", ",", 1) }

// Float returns the nearest float64, whose shortest form has the same digits.
func (n Fixed) Float() float64 { return float64(n) / float64(FixedOne) }

// MarshalJSON writes the decimal as a JSON number, such as 1500.25.
func (n Fixed) MarshalJSON() ([]byte, error) { return []byte(n.Plain()), nil }

// IsNumber reports whether the type is integer, decimal or money.
func (t Type) IsNumber() bool { return t == Integer || t == Decimal || t == Money }

// UnitYear is the Field.Unit of an integer that is a calendar year. It isn't shown beside the number.
const UnitYear = "năm dương lịch"

// LabelWithUnit returns the label for the heading of a column whose cells are bare numbers: "Diện tích (ha)".
func (f *Field) LabelWithUnit() node.Text {
	unit := f.Unit
	if f.Type == Money {
		unit = "đồng"
	}
	suffix := " (" + unit + ")"
	if unit == "" || unit == UnitYear {
		return f.Label
	}
	return node.Text{
		VI: strings.TrimSuffix(f.Label.VI, suffix) + suffix,
		EN: strings.TrimSuffix(f.Label.EN, suffix) + suffix,
	}
}

func readFixed(text string, notation numbers.Notation) (Fixed, error) {
	n, err := numbers.Read(text, notation)
	if err != nil {
		return 0, err
	}
	scaled, err := n.Scaled(FixedPlaces)
	return Fixed(scaled), err
}

// anyFixed reads a number of JSON or YAML, or a typed text, which may end in the unit.
func anyFixed(v any, unit string) (Fixed, error) {
	switch n := v.(type) {
	case Fixed:
		return n, nil
	case string:
		return readFixed(strings.TrimSuffix(strings.ToLower(n), strings.ToLower(unit)), numbers.Typed)
	case json.Number:
		if parsed, err := n.Float64(); err == nil {
			return anyFixed(parsed, unit)
		}
	case float64:
		return readFixed(strconv.FormatFloat(n, 'f', -1, 64), numbers.English)
	}
	if n, ok := integer(v); ok {
		return readFixed(strconv.FormatInt(n, 10), numbers.English)
	}
	return 0, numbers.ErrNoNumber
}

func (f *Field) parseDecimal(v any) (any, *node.FieldError) {
	if text, ok := v.(string); ok {
		if v = strings.TrimSpace(text); v == "" {
			return nil, nil
		}
	}
	switch n, err := anyFixed(v, f.Unit); {
	case errors.Is(err, numbers.ErrAmbiguous):
		return nil, f.fault("không rõ dấu này là hàng nghìn hay phần lẻ; hãy viết liền như 1500, hoặc viết như 1,5",
			"the separator could mean thousands or a fraction; write it like 1500, or like 1,5")
	case errors.Is(err, numbers.ErrPlaces):
		return nil, f.fault("tối đa %d chữ số sau dấu phẩy", "at most %d decimal places", FixedPlaces)
	case err != nil || n > maxFixed || n < -maxFixed:
		return nil, f.fault("cần một số dưới một tỷ, ví dụ 1,5", "this must be a number below a billion, such as 1,5")
	default:
		return n, nil
	}
}

func (f *Field) parseMoney(v any) (any, *node.FieldError) {
	n, ok := integer(v)
	if text, typed := v.(string); typed {
		if text = strings.TrimSpace(text); text == "" {
			return nil, nil
		}
		amount, unit, err := numbers.Cut(text, numbers.Whole)
		n, ok = amount.Int()
		ok = ok && err == nil && units.IsDong(unit)
	}
	if !ok || n > maxMoney || n < -maxMoney {
		return nil, f.fault("cần số tiền tính bằng đồng, không có phần lẻ, tối đa một nghìn tỷ; ví dụ 1.500.000",
			"this must be whole đồng, at most a thousand billion, such as 1.500.000")
	}
	return n, nil
}

// IsMoney reports whether a field holds đồng: by its type, or as an integer with that unit. Only an integer that
// declares no unit is judged by its label, as in "Phí (đồng)", because older packs could say it nowhere else.
func (f *Field) IsMoney() bool {
	if f.Type != Integer {
		return f.Type == Money
	}
	return units.HoldsDong(f.Unit, f.Label.VI)
}
