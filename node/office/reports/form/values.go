package form

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/dates"
	"github.com/vungxa/vungxa/node/base/text/numbers"
)

// Ref is a cell's place in the template, which stays the same when rows are added above it.
// Sheets count from 0, rows and columns from 1. Extra counts the rows added after a list's last.
type Ref struct{ Sheet, Row, Col, Extra int }

// Cell is the address within the sheet, as "D14".
func (r Ref) Cell() string { return address(r.Row, r.Col) }

// String is "D14" on the first sheet, "1D14" on the second, "D24+3" in an added row.
func (r Ref) String() string {
	s := r.Cell()
	if r.Sheet > 0 {
		s = strconv.Itoa(r.Sheet) + s
	}
	if r.Extra > 0 {
		s += "+" + strconv.Itoa(r.Extra)
	}
	return s
}

const maxExtra = 999 // rows that a commune adds to a list; refPattern has three digits for them

var refPattern = lazyregexp.New(`^(\d{0,3})([A-Z]{1,2})([1-9]\d{0,3})(?:\+(\d{1,3}))?$`)

// ParseRef reads what String writes.
func ParseRef(s string) (Ref, error) {
	m := refPattern.FindStringSubmatch(s)
	if m == nil {
		return Ref{}, invalid("Biểu không có ô %.20q.", "the form has no cell %.20q", s)
	}
	return Ref{Sheet: atoi(m[1]), Col: columnNumber(m[2]), Row: atoi(m[3]), Extra: atoi(m[4])}, nil
}

func (r Ref) compare(o Ref) int {
	return cmp.Or(r.Sheet-o.Sheet, r.Row-o.Row, r.Extra-o.Extra, r.Col-o.Col)
}

func (r Ref) below() Ref {
	if r.Extra > 0 {
		r.Extra++
	} else {
		r.Row++
	}
	return r
}

func atoi(s string) int { n, _ := strconv.Atoi(s); return n }

func columnNumber(s string) int { n, _ := excelize.ColumnNameToNumber(s); return n }

func columnName(col int) string { s, _ := excelize.ColumnNumberToName(col); return s }

func address(row, col int) string { return columnName(col) + strconv.Itoa(row) }

// Values holds the contents of inputs, with numbers in Vietnamese notation: "1234,5".
type Values map[Ref]string

var (
	escape   = strings.NewReplacer("%", "%25", ";", "%3B", "|", "%7C")
	unescape = strings.NewReplacer("%25", "%", "%3B", ";", "%7C", "|")
)

// Encode writes values compactly, for slow links, as runs down the columns: "E15=3;1;4|F24=120,5".
func (v Values) Encode() string {
	var out strings.Builder
	var next Ref
	byColumn := func(a, b Ref) int { return cmp.Or(a.Sheet-b.Sheet, a.Col-b.Col, a.compare(b)) }
	for _, r := range slices.SortedFunc(maps.Keys(v), byColumn) {
		switch {
		case v[r] == "":
			continue
		case r == next:
			out.WriteByte(';')
		default:
			fmt.Fprintf(&out, "|%s=", r)
		}
		out.WriteString(escape.Replace(v[r]))
		next = r.below()
	}
	return strings.TrimPrefix(out.String(), "|")
}

// Decode reads what Encode writes.
func Decode(s string) (Values, error) {
	v := Values{}
	for run := range strings.FieldsFuncSeq(s, func(r rune) bool { return r == '|' }) {
		start, values, _ := strings.Cut(run, "=")
		r, err := ParseRef(start)
		if err != nil {
			return nil, err
		}
		for value := range strings.SplitSeq(values, ";") {
			if r.Row > MaxRows || r.Extra > maxExtra {
				return nil, invalid("Biểu không có ô %s.", "the form has no cell %s", r)
			}
			v[r] = unescape.Replace(value)
			r = r.below()
		}
	}
	return v, nil
}

var (
	nothing = lazyregexp.New(`(?i)^([-–—]|không( có| phát sinh)?|khong)$`)
	pending = lazyregexp.New(`^(dang|chua) |^khong ro|^$|\d`)
)

// beyondDigits is the first number with more digits than a spreadsheet keeps.
const beyondDigits = 1e15

// ParseNumber reads a stored value, in which a comma is always the decimal mark: "1.234,5", "1,125", "12.5" and "12 ".
// It reads "-" or "Không" as 0. Machines of all releases must agree on which texts are numbers, so the further
// spellings that [Input.Clean] understands are none here.
func ParseNumber(s string) (float64, bool) {
	s = strings.TrimSpace(s)
	read, err := numbers.Read(s, numbers.Vietnamese)
	_, fraction, _ := strings.Cut(s, ",")
	if n := read.Float(); err == nil && math.Abs(n) < beyondDigits && !strings.ContainsAny(fraction, ".,") &&
		strings.Trim(s, "-0123456789., ") == "" {
		return n, true
	}
	return 0, nothing.MatchString(s)
}

// FormatNumber writes a number as a value, with at most six decimals.
func FormatNumber(n float64) string {
	s := strings.TrimSuffix(strings.TrimRight(strconv.FormatFloat(n, 'f', 6, 64), "0"), ".")
	return strings.Replace(s, ".", ",", 1)
}

// unknown reports whether words stand for a number that isn't known yet: "Đang thống kê", "khoảng 20".
func unknown(s string) bool {
	_, number := ParseNumber(s)
	return s != "" && !number && pending.MatchString(Plain(s))
}

// pending reports whether an input's value stands for a number still to come. The template's own text never does.
func (in *Input) pending(value string) bool { return value != in.Preset && unknown(value) }

func oneLine(s string) string {
	return strings.Join(strings.FieldsFunc(norm.NFC.String(s), func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }), " ")
}

// Clean brings what was typed into its usual form, or says what is wrong with it. Words may
// stand for a number, but not "12 con", which a sum would silently leave out, unless "con" is the cell's own unit.
func (in *Input) Clean(typed string) (string, *node.Text) {
	s := oneLine(typed)
	choice, chosen := in.choice(s)
	bound, isBound := cutAtLeast(s)
	switch {
	case s == in.Preset: // the province's own words are never a fault
		return s, nil
	case in.Kind == Text && chosen:
		return choice, nil
	case in.Type == TypeYesNo && s != "":
		choices := strings.Join(in.Choices, ", ")
		return s, &node.Text{VI: "Hãy chọn: " + choices + ".", EN: "Choose from: " + choices + "."}
	case utf8.RuneCountInString(s) > MaxText:
		return s, &node.Text{VI: fmt.Sprintf("Dài quá %d ký tự.", MaxText), EN: fmt.Sprintf("Longer than %d characters.", MaxText)}
	case s == "" || in.Kind == Text || in.keepsZeros(s):
		return s, nil
	case in.Kind == Number && isBound && bound != "":
		return in.cleanLowerBound(bound)
	case in.Kind == Moment:
		if t, ok := dates.Read(s); ok {
			return formatMoment(t), nil
		}
		return s, &node.Text{VI: "Hãy ghi như 25/12/2026 hoặc 16:00 25/12/2026.", EN: "Write it like 25/12/2026 or 16:00 25/12/2026."}
	}
	n, unit, err := numbers.InCell(s, false, in.notationFor(s))
	ok := err == nil && in.isOwnUnit(unit) && math.Abs(n) < beyondDigits || nothing.MatchString(s)
	switch {
	case errors.Is(err, numbers.ErrAmbiguous) && in.isOwnUnit(unit):
		return s, askWhich(strings.TrimSuffix(s, unit))
	case ok && in.whole && n != math.Trunc(n):
		return s, &node.Text{VI: "Ô này cần số nguyên.", EN: "This cell takes a whole number."}
	case ok:
		return FormatNumber(n), nil
	case strings.IndexAny(s, "0123456789") == 0 || in.formatted && strings.ContainsAny(s, "0123456789"):
		return s, &node.Text{VI: "Chỉ ghi số, như 1.234,5, không kèm đơn vị.", EN: "Write only the number, like 1.234,5, without a unit."}
	}
	return s, nil
}

// askWhich returns the question about a number such as 1.500, with a spelling for each of its readings.
func askWhich(typed string) *node.Text {
	n, _, _ := numbers.InCell(typed, false, numbers.Whole) // It is known to be a number.
	return new(node.Textf("Số này có hai cách đọc. Hãy ghi %s hoặc %s.",
		"This number can be read in two ways. Write %s or %s.", FormatNumber(n), FormatNumber(n/1000)))
}

// AsTyped returns what has to be typed to give a value that is stored or computed. Among people, a typed 1,125 is 1125,
// while a stored one is a fraction and stays one.
func (in *Input) AsTyped(value string) string {
	if n, is := in.LowerBound(value); is {
		return atLeast.mark(in.AsTyped(FormatNumber(n)))
	}
	n, err := numbers.Read(value, numbers.Typed)
	if err == nil && in.Kind != Text && value != in.Preset && in.notationFor(value) == numbers.Whole {
		return FormatNumber(n.Float()) + "0"
	}
	return value
}

// MarshalText lets a Ref be a key in JSON.
func (r Ref) MarshalText() ([]byte, error) { return []byte(r.String()), nil }

// UnmarshalText parses a cell reference in the form that String writes.
func (r *Ref) UnmarshalText(text []byte) (err error) {
	*r, err = ParseRef(string(text))
	return err
}
