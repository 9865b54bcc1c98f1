package review

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file weighs two descriptions of a person. Many people of a hamlet share a name and a year of birth, so those two
// never suffice: a pair also needs one identity number, one household, one whole date of birth or one telephone.

// generation is how many years apart two births must be to be taken for a parent's and a child's.
const generation = 15

// facts is what one record says of a person. All fields may be empty but the name.
type facts struct {
	name, number, phone, address, born string
	sex, household                     string // of a resident
}

// year returns the year of birth, or 0.
func (f facts) year() int {
	year, _ := strconv.Atoi(f.born[:min(4, len(f.born))]) // 0 for an empty text
	return year
}

// day returns the whole date of birth, or "". Papers give 1 January to everybody whose day is unknown, so that counts
// as the year alone.
func (f facts) day() string {
	if len(f.born) != len("2006-01-02") || strings.HasSuffix(f.born, "-01-01") {
		return ""
	}
	return f.born
}

// identity returns the digits of the identity number, or "" if there is none or it is a filler such as 000000000.
func (f facts) identity() string { return schema.Number(households.WithoutFiller(f.number)) }

// likeness says how two names compare.
type likeness int

const (
	otherName likeness = iota
	slip               // a letter is doubled, two are swapped, or the middle name is left out
	accents            // they differ only in accents
	sameName
)

// compareNames doesn't take one other letter for a slip, because that is how twins are named: Lan and Loan. For
// the same reason a slip must keep the accents, or Sửu would be one for Sử, and Hảo for Hoa.
func compareNames(a, b facts) likeness {
	first, second := []rune(strings.ToLower(a.name)), []rune(strings.ToLower(b.name))
	switch {
	case names.SameWithAccents(a.name, b.name):
		return sameName
	case names.Same(a.name, b.name):
		return accents
	case isSwapped(first, second), slices.Equal(slices.Compact(first), slices.Compact(second)):
		return slip
	case lacksMiddleName(a.name, b.name), lacksMiddleName(b.name, a.name):
		return slip
	}
	return otherName
}

// lacksMiddleName reports whether a name is another one without its second word.
func lacksMiddleName(short, full string) bool {
	words := fold.Words(full)
	return len(words) > 2 && names.Same(short, strings.Join(slices.Delete(words, 1, 2), " "))
}

// isSwapped reports whether two texts differ only in the order of two neighbouring letters.
func isSwapped(a, b []rune) bool {
	for i := 0; len(a) == len(b) && i+1 < len(a); i++ {
		if a[i] != b[i] {
			return a[i] == b[i+1] && a[i+1] == b[i] && slices.Equal(a[i+2:], b[i+2:])
		}
	}
	return false
}

// births says how two dates of birth compare.
type births int

const (
	otherBirth   births = iota
	unknownBirth        // one has not even a year
	sameYear            // and one has no more
	swappedDate         // one's day is the other's month
	sameDate
)

func compareBirths(a, b facts) births {
	x, y := a.day(), b.day()
	switch {
	case a.year() == 0 || b.year() == 0:
		return unknownBirth
	case a.year() != b.year():
		return otherBirth
	case x == "" || y == "":
		return sameYear
	case x == y:
		return sameDate
	case x[5:7] == y[8:] && x[8:] == y[5:7]:
		return swappedDate
	}
	return otherBirth
}

// evidence is what two descriptions have in common, and how they differ.
type evidence struct {
	name                     likeness
	birth                    births
	number, household, phone bool // they share it
	otherNumber, otherSex    bool
	otherHousehold           bool
	numbers                  int // how many of the two have an identity number
	yearsApart               int
}

func weigh(a, b facts) evidence {
	share := func(x, y string) bool { return x != "" && x == y }
	differ := func(x, y string) bool { return x != "" && y != "" && x != y }
	e := evidence{
		name: compareNames(a, b), birth: compareBirths(a, b),
		number: share(a.identity(), b.identity()), otherNumber: households.NumbersDiffer(a.number, b.number),
		household: share(a.household, b.household), otherHousehold: differ(a.household, b.household),
		phone: share(schema.Number(a.phone), schema.Number(b.phone)), otherSex: differ(a.sex, b.sex),
		numbers: min(1, len(a.identity())) + min(1, len(b.identity())),
	}
	if e.birth != unknownBirth {
		e.yearsApart = max(a.year()-b.year(), b.year()-a.year())
	}
	return e
}

// mayBeTwins reports whether two people of one household have one birth and different names.
func (e evidence) mayBeTwins() bool { return e.household && e.name == otherName && e.birth >= sameYear }

// proposes reports whether an officer should look at the pair.
func (e evidence) proposes() bool {
	switch {
	case e.otherNumber || e.yearsApart >= generation || e.mayBeTwins():
		return false
	case e.number: // A number under another name was most often copied from a relative's card.
		return e.name != otherName || e.birth == sameDate && !e.otherSex
	case e.otherSex || e.birth == otherBirth || e.name == otherName:
		return false
	case e.household:
		return e.birth != unknownBirth
	case e.phone:
		return e.name >= accents || e.birth == sameDate
	}
	return e.birth == sameDate && e.name >= accents
}

// isLikely reports whether little doubt is left.
func (e evidence) isLikely() bool {
	if e.number {
		return e.name != otherName && e.birth != otherBirth && !e.otherSex
	}
	return (e.household || e.phone) && e.name == sameName && e.birth == sameDate
}

// reason says in one sentence what speaks for one person.
func (e evidence) reason() node.Text {
	var vi, en []string
	say := func(holds bool, reasonVI, reasonEN string) {
		if holds {
			vi, en = append(vi, reasonVI), append(en, reasonEN)
		}
	}
	say(e.number, "cùng số định danh", "same identity number")
	say(e.household, "cùng hộ", "same household")
	say(e.phone, "cùng số điện thoại", "same telephone")
	say(e.birth == sameDate, "cùng ngày sinh", "same date of birth")
	say(e.birth == sameYear, "cùng năm sinh", "same year of birth")
	say(e.birth == swappedDate, "ngày và tháng sinh đảo cho nhau", "day and month of birth swapped")
	say(e.name == sameName, "cùng họ tên", "same name")
	say(e.name == accents, "tên chỉ khác dấu", "names differ only in accents")
	say(e.name == slip, "tên gần giống nhau", "nearly the same name")
	say(e.number && e.otherHousehold, "có tên ở hai hộ", "listed in two households")
	say(len(vi) == 0, "không có điểm nào trùng nhau", "nothing in common")
	capital := func(parts []string) string {
		sentence := strings.Join(parts, ", ")
		return strings.ToUpper(sentence[:1]) + sentence[1:] // Each part begins with a letter of ASCII.
	}
	return node.Text{VI: capital(vi), EN: capital(en)}
}

// sureness says how sure a proposal is, and why.
func (e evidence) sureness() node.Text {
	switch {
	case e.isLikely() && e.number:
		return node.Text{VI: "khá chắc: mỗi người chỉ có một số định danh", EN: "fairly sure: a number is one person's"}
	case e.isLikely():
		return node.Text{VI: "khá chắc: họ tên và ngày sinh trùng hẳn", EN: "fairly sure: name and birth are identical"}
	case e.number:
		return node.Text{
			VI: "chưa chắc: số có thể bị chép nhầm, nên xem thẻ căn cước",
			EN: "not sure: the number may have been miscopied, so look at the card",
		}
	}
	lack := [...]node.Text{
		{VI: "cả hai đều thiếu số định danh", EN: "neither has an identity number"},
		{VI: "một mục thiếu số định danh", EN: "one lacks an identity number"},
		{VI: "một số cũ, một số mới", EN: "one number is of the old kind"},
	}[e.numbers]
	return node.Text{
		VI: "chưa chắc: " + lack.VI + ", nên hỏi trưởng thôn", EN: "not sure: " + lack.EN + ", so ask the hamlet's head",
	}
}

// warnings returns what speaks against one person.
func (e evidence) warnings() (all []node.Text) {
	warn := func(holds bool, vi, en string) {
		if holds {
			all = append(all, node.Text{VI: vi, EN: en})
		}
	}
	warn(e.mayBeTwins(), "Cùng hộ, sinh cùng lúc mà khác tên: có thể là anh chị em sinh đôi.",
		"One household and one birth, but different names: they may be twins.")
	warn(e.name == otherName && !e.mayBeTwins(), "Họ tên khác nhau.", "The names differ.")
	warn(e.birth == otherBirth, "Ngày hoặc năm sinh khác nhau.", "The dates or years of birth differ.")
	warn(e.otherSex, "Giới tính khác nhau.", "The sexes differ.")
	warn(len(all) == 0 && !e.proposes(),
		"Trùng tên hoặc năm sinh là chưa đủ: trong một thôn có nhiều người như vậy.",
		"A name or a year of birth isn't enough: many people of a hamlet share them.")
	return all
}

var errGeneration = node.Errorf(node.Conflict,
	"Hai người sinh cách nhau từ %d năm, như cha mẹ và con, nên không gộp được. Nếu năm sinh bị gõ sai, hãy sửa trước.",
	"people born %d or more years apart, like a parent and a child, can't be merged; correct a mistyped year first",
	generation)

// refusal returns why the two are plainly different people, or nil.
func (e evidence) refusal() error {
	switch {
	case e.otherNumber:
		return duplicates.ErrNumbers
	case e.yearsApart >= generation:
		return errGeneration
	}
	return nil
}

// blocks returns the keys under which a description is filed. Any two that proposes accepts share one.
func (f facts) blocks() (keys []string) {
	add := func(kind, value string) {
		if value != "" {
			keys = append(keys, kind+value)
		}
	}
	add("number ", f.identity())
	add("household "+strconv.Itoa(f.year()), f.household)
	add("phone ", schema.Number(f.phone))
	if f.day() != "" {
		add("birth "+f.day(), cmp.Or(names.Key(f.name), f.name))
	}
	return keys
}
