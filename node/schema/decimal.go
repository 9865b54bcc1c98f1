package schema

import (
	"encoding/json"
	"errors"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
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

var (
	errNoNumber  = errors.New("not a number")
	errAmbiguous = errors.New("the separator may group thousands or begin the fraction")
	errPlaces    = errors.New("too many decimal places")

	plainNumber = lazyregexp.New(`^([+-]?\d+)(?:[.,](\d+))?$`)
	// The fraction of a grouped number begins with the sign that doesn't group it.
	groupedNumbers = []*lazyregexp.Regexp{
		lazyregexp.New(`^([+-]?[1-9]\d{0,2}(?:\.\d{3})+)(?:,(\d+))?$`),
		lazyregexp.New(`^([+-]?[1-9]\d{0,2}(?:,\d{3})+)(?:\.(\d+))?$`),
		lazyregexp.New(`^([+-]?[1-9]\d{0,2}(?: \d{3})+)(?:[.,](\d+))?$`),
	}
	oneSeparator = lazyregexp.New(`^[+-]?[1-9]\d{0,2}([.,])\d\d(\d)$`)
	currency     = lazyregexp.New(`(?i)\s*(?:đ|₫|đồng|vn[dđ])$`)
	ungroup      = strings.NewReplacer(".", "", ",", "", " ", "")
)

// splitTyped divides a number as people type it into its whole part and its fraction. One separator before three
// digits is taken to group thousands.
func splitTyped(text string) (whole, fraction string, err error) {
	for _, form := range groupedNumbers {
		if m := form.FindStringSubmatch(text); m != nil {
			return ungroup.Replace(m[1]), m[2], nil
		}
	}
	if m := plainNumber.FindStringSubmatch(text); m != nil {
		return m[1], m[2], nil
	}
	return "", "", errNoNumber
}

// typedFixed reads a decimal number as people type it. Offices use both the Vietnamese and the English separators, so
// 1.500 and 1,500 are refused. 1,125 is read the Vietnamese way, because it has no shorter form.
func typedFixed(text string) (Fixed, error) {
	if m := oneSeparator.FindStringSubmatch(text); m != nil {
		if m[1] == "." || m[2] == "0" {
			return 0, errAmbiguous
		}
		whole, fraction, _ := strings.Cut(text, ",")
		return fixedOf(whole, fraction)
	}
	whole, fraction, err := splitTyped(text)
	if err != nil {
		return 0, err
	}
	return fixedOf(whole, fraction)
}

func fixedOf(whole, fraction string) (Fixed, error) {
	if fraction = strings.TrimRight(fraction, "0"); len(fraction) > FixedPlaces {
		return 0, errPlaces
	}
	n, err := strconv.ParseInt(whole+fraction+strings.Repeat("0", FixedPlaces-len(fraction)), 10, 64)
	return Fixed(n), err
}

// anyFixed reads a number of JSON or YAML, or a typed text, which may end in the unit.
func anyFixed(v any, unit string) (Fixed, error) {
	switch n := v.(type) {
	case Fixed:
		return n, nil
	case string:
		return typedFixed(strings.TrimSpace(strings.TrimSuffix(strings.ToLower(n), strings.ToLower(unit))))
	case json.Number:
		if parsed, err := n.Float64(); err == nil {
			return anyFixed(parsed, unit)
		}
	case float64:
		whole, fraction, _ := strings.Cut(strconv.FormatFloat(n, 'f', -1, 64), ".")
		return fixedOf(whole, fraction)
	}
	if n, ok := integer(v); ok {
		return fixedOf(strconv.FormatInt(n, 10), "")
	}
	return 0, errNoNumber
}

func (f *Field) parseDecimal(v any) (any, *node.FieldError) {
	if text, ok := v.(string); ok {
		if v = strings.TrimSpace(text); v == "" {
			return nil, nil
		}
	}
	switch n, err := anyFixed(v, f.Unit); {
	case errors.Is(err, errAmbiguous):
		return nil, f.fault("không rõ dấu này là hàng nghìn hay phần lẻ; hãy viết liền như 1500, hoặc viết như 1,5",
			"the separator could mean thousands or a fraction; write it like 1500, or like 1,5")
	case errors.Is(err, errPlaces):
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
		whole, fraction, _ := splitTyped(currency.ReplaceAllString(text, ""))
		parsed, err := strconv.ParseInt(whole, 10, 64)
		n, ok = parsed, err == nil && len(fraction) < 3 && strings.Trim(fraction, "0") == ""
	}
	if !ok || n > maxMoney || n < -maxMoney {
		return nil, f.fault("cần số tiền tính bằng đồng, không có phần lẻ, tối đa một nghìn tỷ; ví dụ 1.500.000",
			"this must be whole đồng, at most a thousand billion, such as 1.500.000")
	}
	return n, nil
}

// dongAsUnit matches a label that gives đồng as its unit. The word is set off by punctuation, or follows words about
// money. That leaves out "hợp đồng", "đồng bào", and "trên 500.000 đồng".
var dongAsUnit = lazyregexp.New(`(?i)` +
	`(?:^|[(\[,;:/–—-]|tính|đơn vị|đvt|tiền|phí|giá|giá trị|thuế|lương|hưởng|trợ cấp|hỗ trợ|thu|nộp|nợ|vốn|vay|` +
	`chi|dư|thu nhập|phụ cấp|phạt|toán|ngân sách|quỹ|mức)\s*` +
	`(?:bằng |theo )?(?:(?:việt nam |vn )?đồng(?: việt nam)?|vn[dđ])\s*(?:$|[()\[\],;:./*]|(?:một|mỗi|trên) )`)

// dongInLabel matches the further units of a label: thousands or millions of đồng, and đồng per something. Imports have
// always stored these as đồng. They never multiplied billions, so a field labelled "tỷ đồng" goes on counting in those.
var dongInLabel = lazyregexp.New(`(?:(?:^|[(\[,;:/–—-]|\pL |năm \d{4} )\s*(?i:nghìn|ngàn|triệu|tr\.?)|` +
	`(?:[(\[:x]|, |tính)\s*1(?:[., ]?000)+) ?đồng\s*(?:$|[()\[\],;:./*]|(?:một|mỗi|trên) )|\pL đồng ?/`)

// notDong matches what dongInLabel must not take for a unit: compound words, amounts, and billions.
var notDong = lazyregexp.New(`(?i)(?:hợp|hội|cộng|cánh|nội|nhi|t[ỷỉ]|` +
	`(?:\b\d{1,3}|một|hai|ba|bốn|năm|sáu|bảy|tám|chín|mười|mươi|lăm|chục|trăm|nửa) ?(?:nghìn|ngàn|triệu)) đồng`)

// IsMoney reports whether a field holds đồng: by its type, or as an integer with that unit. Only an integer that
// declares no unit is judged by its label, as in "Phí (đồng)", because older packs could say it nowhere else.
func (f *Field) IsMoney() bool {
	if f.Type != Integer {
		return f.Type == Money
	}
	if f.Unit == "" {
		return dongAsUnit.MatchString(f.Label.VI) || dongInLabel.MatchString(notDong.ReplaceAllString(f.Label.VI, ""))
	}
	unit, _, _ := strings.Cut(f.Unit, "/")
	return unit == "đ" || unit == "₫" || dongAsUnit.MatchString(unit)
}
