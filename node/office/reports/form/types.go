package form

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// Type is what the clerk sees of an input's Kind. It tells counts from amounts, and answers that are counted from
// texts that are listed.
type Type string

// The types. NoInput takes a cell out of the form.
const (
	TypeCount  Type = "count"
	TypeAmount Type = "amount"
	TypeRate   Type = "rate"
	TypeMoment Type = "moment"
	TypeYesNo  Type = "yesno"
	TypeChoice Type = "choice"
	TypeText   Type = "text"
	NoInput    Type = MarkFixed
)

// types lists all Types by rising precedence, for where a row's type meets a column's: what can't be added up wins.
var types = []Type{TypeCount, TypeAmount, TypeRate, TypeMoment, TypeYesNo, TypeChoice, TypeText, NoInput}

// Known reports whether t is one of the types.
func (t Type) Known() bool { return slices.Contains(types, t) }

func (t Type) kind() Kind {
	switch t {
	case TypeCount, TypeAmount:
		return Number
	case TypeRate:
		return Rate
	case TypeMoment:
		return Moment
	}
	return Text
}

// mark is the correction that gives a cell this type. An older program reads the kind, and ignores what follows it.
func (t Type) mark() string {
	if t == NoInput || string(t) == string(t.kind()) {
		return string(t)
	}
	return string(t.kind()) + ":" + string(t)
}

func (in *Input) setType(t Type) {
	in.Type, in.Kind = t, t.kind()
	if t == TypeYesNo && len(in.Choices) == 0 {
		in.Choices = []string{"Có", "Không"}
	}
}

// applyMark gives an input the kind that a correction names, and the type if it names one.
func (in *Input) applyMark(mark string) {
	kind, detail, _ := strings.Cut(mark, ":")
	switch in.Mark = mark; {
	case Type(detail).Known():
		in.setType(Type(detail))
		in.whole = in.Type == TypeCount
	case Kind(kind) == in.Kind:
	case Kind(kind) == Number:
		in.setType(TypeAmount)
	case Kind(kind) == Rate || Kind(kind) == Moment:
		in.setType(Type(kind))
	default:
		in.setType(TypeText)
	}
}

var zeroAndDigits = lazyregexp.New(`^0([ .]?\d){8,11}$`)

// keepsZeros reports whether a value in a list is a telephone or an identity number, whatever its column's type is.
func (in *Input) keepsZeros(value string) bool {
	return in.Table != nil && in.Table.Shape == List && !strings.HasPrefix(value, "0.") &&
		zeroAndDigits.MatchString(value)
}

// Figure returns the id of the figure that the input's correction names, if any.
func (in *Input) Figure() string {
	if _, detail, _ := strings.Cut(in.Mark, ":"); !Type(detail).Known() {
		return detail
	}
	return ""
}

// These patterns guess an input's type from its headings. They match lower-case text with its accents, where Plain
// would confuse words such as "số" and "so".
var (
	measured = lazyregexp.New(`(^|[\s(,/])(ha|km|m|m2|m3|m²|m³|mét|tấn|tạ|kg|lít|kinh phí|diện tích|` +
		`số tiền|giá trị|khối lượng|sản lượng|chiều dài|vốn|lệ phí)($|[\s),/])`)
	countHead = lazyregexp.New(`^(số|tổng|tử số|mẫu số)( |$)`)
	valueHead = lazyregexp.New(`^số (liệu|lượng|báo cáo|thực hiện|kỳ|năm|tháng|quý)( |$)`)
	eitherOr  = lazyregexp.New(`(có|đạt|đã|đúng|rồi)\s*(?:/|hoặc|hay)\s*((?:không|chưa|sai)(?: đạt| có)?)`)
	question  = lazyregexp.New(`(không|chưa)\s*\?$|hay (không|chưa)$`)
	tickBox   = lazyregexp.New(`(đánh|tích) dấu ["“'(]?x`)
)

// These patterns recognise yes and no, and headings that suggest an input's type, in text normalised by Plain.
var (
	yesWord    = lazyregexp.New(`^(co|dat|da|roi|dung|x|yes|hoan thanh)\b`)
	noWord     = lazyregexp.New(`^(khong|chua|sai|no)\b`)
	targetHead = lazyregexp.New(`\b(ke hoach|kh|chi tieu|muc tieu|du toan|giao|cung ky|truoc|dau (nam|ky))\b`)
	planHead   = lazyregexp.New(`^(ke hoach|chi tieu|muc tieu|du toan)\b`)
	wordsHead  = lazyregexp.New(`^(tinh trang|hien trang|mo ta|xep loai|minh chung|tai lieu kiem chung|` +
		`(don vi|co quan|nguoi|can bo) (chu tri|phu trach|thuc hien|phoi hop|dau moi))$`)
	wordsLabel = lazyregexp.New(`^(ho (va )?ten|ten|dia chi|so dien thoai|kho khan|nguyen nhan|mo ta|nhan xet|` +
		`kien nghi de xuat|de xuat kien nghi)\b`)
	// digitsLabel names digits that mean nothing once they are added up: a number to call, or a calendar year.
	digitsLabel = lazyregexp.New(`^(sdt|so tai khoan|ma so thue|dien thoai (lien he|lien lac|can bo|nguoi|cua)|` +
		`nam (sinh|dat|duoc|thanh lap|xay dung|cong nhan|dua vao))\b`)
)

// refineType proposes an input's type, once its kind has been read from its format and its place.
func (in *Input) refineType(c *cell) {
	if c.format == "@" {
		in.Kind, in.unformatted = Text, in.Kind
	}
	words, own := in.Name()+" "+in.Unit, slices.Concat(last(in.Labels), last(in.Heads))
	if head := strings.Join(last(in.Heads), ""); in.Kind == Text && remarkHead.MatchString(Plain(head)) {
		words, own = head, []string{head} // A remark doesn't answer its row's question.
	}
	words = strings.ToLower(strings.TrimSpace(words))
	either := eitherOr.FindStringSubmatch(words)
	open := !c.numeric() && c.limit == nil && in.Kind != Moment
	asks := slices.ContainsFunc(own, func(text string) bool {
		return question.MatchString(strings.ToLower(text))
	})
	switch {
	case len(in.Choices) > 0 && areYesAndNo(in.Choices):
		in.setType(TypeYesNo)
	case len(in.Choices) > 0:
		in.setType(TypeChoice)
	case open && either != nil:
		in.Choices = []string{capitalised(either[1]), capitalised(either[2])}
		in.setType(TypeYesNo)
	case open && tickBox.MatchString(words):
		in.Choices = []string{"x"}
		in.setType(TypeYesNo)
	case open && asks:
		in.setType(TypeYesNo)
	case in.Kind != Number:
		in.setType(Type(in.Kind))
	case !in.whole && !c.showsWhole() && (c.numeric() || c.limit != nil), in.isMeasured():
		in.setType(TypeAmount)
	default:
		in.setType(TypeCount)
	}
}

// last returns a list of only the last text, or an empty one.
func last(texts []string) []string { return texts[max(len(texts)-1, 0):] }

func capitalised(s string) string {
	letters := []rune(s)
	return strings.ToUpper(string(letters[:1])) + string(letters[1:])
}

func areYesAndNo(choices []string) bool {
	yes, no := 0, 0
	for _, choice := range choices {
		if words := Plain(choice); noWord.MatchString(words) {
			no++
		} else if yesWord.MatchString(words) {
			yes++
		}
	}
	return yes == 1 && yes+no == len(choices) && no <= 1
}

// choice returns the choice that was meant by what was typed, in whatever capitals and accents.
func (in *Input) choice(typed string) (string, bool) {
	if slices.Contains(in.Choices, typed) {
		return typed, true
	}
	words := Plain(typed)
	i := slices.IndexFunc(in.Choices, func(choice string) bool { return words != "" && Plain(choice) == words })
	if i < 0 && in.Type == TypeYesNo {
		i = slices.IndexFunc(in.Choices, func(choice string) bool {
			if noWord.MatchString(Plain(choice)) {
				return typed == "-" || slices.Contains([]string{"khong", "khong co", "chua", "chua co", "0"}, words)
			}
			return slices.Contains([]string{"co", "da co", "roi", "x", "1"}, words)
		})
	}
	if i < 0 {
		return typed, false
	}
	return in.Choices[i], true
}

// holdsCounts reports whether a cell in a row that is named like a rate is one of the counts behind that rate.
func (b *block) holdsCounts(c *cell) bool {
	heads := b.columns[c.left].heads
	if targetHead.MatchString(Plain(strings.Join(heads, " "))) {
		return false
	}
	if leaf := strings.ToLower(strings.Join(last(heads), "")); countHead.MatchString(leaf) &&
		!valueHead.MatchString(leaf) {
		return true
	}
	return slices.ContainsFunc(b.row(c.top), func(other *cell) bool {
		part, whole, ok := b.quotient(other)
		return ok && (part == c || whole == c)
	})
}

var division = lazyregexp.New(`\b([A-Z]{1,2}\d+)(?:\*100)?/([A-Z]{1,2}\d+)\b`)

// quotient returns the two cells of which a formula takes a share, unless it compares with a target or another period.
func (b *block) quotient(c *cell) (part, whole *cell, ok bool) {
	m := division.FindStringSubmatch(strings.NewReplacer("$", "", " ", "").Replace(c.formula))
	if m == nil || strings.Contains(c.formula, "!") {
		return nil, nil, false
	}
	over, under := areaOf(m[1]), areaOf(m[2])
	k := b.columns[under.left]
	if k == nil || over.top != c.top || under.top != c.top ||
		targetHead.MatchString(Plain(strings.Join(k.heads, " "))) {
		return nil, nil, false
	}
	return b.at(over.top, over.left), b.at(under.top, under.left), true
}
