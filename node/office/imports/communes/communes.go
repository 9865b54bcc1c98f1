// Package communes finds which of a province's communes a row of a list names.
//
// A commune may be written by its code, or by its present or a former name, with or without its kind (Xã, Phường) and
// its accents. The package never guesses, because a wrong match sends people's data to the wrong office: a name that
// fits several communes, or has other accents than the commune's name, matches none.
package communes

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Index holds the names of one province's communes. It isn't safe for concurrent use.
type Index struct {
	// Office is the code of the commune at whose office a list is read. It is empty at the province.
	Office string

	suffix   string // what follows the codes of the Party's or the Front's offices
	changes  *succession.Map
	listed   map[string]string     // the names in the national list, by code
	byName   map[string][]spelling // by the names.Key of a name without its kind
	answered map[string][]string   // a list repeats the same few texts
}

type spelling struct{ code, kind, name string }

// AtProvince returns the index of a province. A commune that was merged away stands for its successor.
func AtProvince(code string, changes *succession.Map) *Index {
	x := &Index{
		changes: changes, listed: map[string]string{}, byName: map[string][]spelling{}, answered: map[string][]string{},
	}
	if slash := strings.Index(code, "/"); slash >= 0 {
		x.suffix = code[slash:]
	}
	_, all, _ := places.FindProvince(code)
	for _, c := range all {
		x.listed[c.Code] = c.Name
		x.add(c.Code, c.Name)
	}
	for _, step := range changes.Steps() {
		if step.Obstacle == "" && step.Name != "" {
			x.add(step.Into, step.Name)
		}
	}
	return x
}

// AtOffice returns the index of a commune's office, or nil if the national list lacks the code.
func AtOffice(code string, successors schema.Successors) *Index {
	own, ok := places.Find(code)
	if !ok {
		return nil
	}
	x := AtProvince(own.Province.Code, nil)
	x.Office = code
	for _, name := range append([]string{successors.OfficeName}, successors.FormerNames...) {
		x.add(code, name)
	}
	return x
}

func (x *Index) add(code, name string) {
	kind, bare := cutKind(committee.ReplaceAllString(name, ""))
	if key := names.Key(bare); key != "" {
		x.byName[key] = append(x.byName[key], spelling{x.changes.Successor(code), kind, bare})
	}
}

// Name returns today's name of the commune with a code.
func (x *Index) Name(code string) string { return x.changes.Name(code, x.listed[code]) }

// Match is the result of looking a row up.
type Match struct {
	Text string    // what the row says
	Code string    // empty unless that is exactly one commune
	Why  node.Text // why there is no code
}

// Find returns the commune that some cells of one row name, such as its code and its name. They must not disagree.
func (x *Index) Find(cells ...string) Match {
	var codes []string
	for _, cell := range cells {
		if _, seen := x.answered[cell]; !seen {
			x.answered[cell] = x.candidates(cell)
		}
		switch found := x.answered[cell]; {
		case len(codes) == 1 && slices.Contains(found, codes[0]): // It agrees, even if it fits others too.
		case len(found) == 1 && slices.Contains(codes, found[0]):
			codes = found
		default:
			codes = slices.Concat(codes, found)
		}
	}
	m := Match{Text: strings.TrimSpace(strings.Join(cells, " "))}
	switch {
	case len(codes) == 1:
		m.Code = codes[0]
	case m.Text == "":
		m.Why = node.Text{VI: "chưa ghi xã; hãy điền tên xã", EN: "no commune is given; fill in its name"}
	case len(codes) == 0:
		m.Why = node.Text{
			VI: "tỉnh không có xã nào tên như vậy; hãy xem lại dấu, ghi tên hiện nay hoặc mã xã",
			EN: "the province has no such commune; check the accents, or write its present name or its code",
		}
	default:
		m.Why = node.Textf("có thể là %s; hãy ghi đầy đủ tên hoặc mã xã",
			"it may be %s; write the full name or the code", x.describe(codes))
	}
	return m
}

func (x *Index) describe(codes []string) string {
	var all []string
	for _, code := range codes {
		all = append(all, fmt.Sprintf("%s (%s)", x.Name(code), code))
	}
	return strings.Join(all, ", ")
}

var (
	withCode  = lazyregexp.New(`^(\d{1,5})$|\b(\d{5})\b`)
	committee = lazyregexp.New(`(?i)^(?:ubnd|(?:ủy|uỷ|uy) ban nh[âa]n d[âa]n|[đd][ảa]ng (?:ủy|uỷ|uy)|mttq) `)
	remark    = lazyregexp.New(`(?i)(?:[,(]| (?:- )?(?:tỉnh|thành phố|tp\.?) ).*`)
	kindFirst = lazyregexp.New(`(?i)^(?:(x[ãa]|ph[ưu][ờo]ng|[đd][ặa]c khu|th[ịi] tr[ấa]n) |(x|p|đk|tt)[. ] ?)`)
)

// candidates returns the codes of the communes that a text may mean.
func (x *Index) candidates(text string) []string {
	text = committee.ReplaceAllString(norm.NFC.String(strings.Join(strings.Fields(text), " ")), "")
	if m := withCode.FindStringSubmatch(text); m != nil {
		if code := fmt.Sprintf("%05s", m[1]+m[2]) + x.suffix; x.listed[code] != "" { // Excel drops leading zeros.
			return []string{x.changes.Successor(code)}
		}
		return nil
	}
	hasAccents := accentsOf(text) != "" // So "Xã Thanh An" isn't Xã Thạnh An, while "Thanh An" may be.
	for _, name := range []string{text, remark.ReplaceAllString(text, "")} {
		if codes := x.called("", name, hasAccents); codes != nil { // Xa Dung begins with what looks like a kind.
			return codes
		}
		kind, bare := cutKind(name)
		if codes := x.called(kind, bare, hasAccents); codes != nil {
			return codes
		}
	}
	return nil
}

// cutKind splits a name into the first letter of its kind, if it has one, and the rest.
func cutKind(name string) (kind, bare string) {
	prefix := kindFirst.FindString(name)
	if prefix == "" {
		return "", name
	}
	return fold.Text(prefix)[:1], name[len(prefix):]
}

// called returns the communes with a name. Its kind, and the places of its accents, only decide among several.
func (x *Index) called(kind, name string, hasAccents bool) (codes []string) {
	found := slices.DeleteFunc(slices.Clone(x.byName[names.Key(name)]), func(s spelling) bool {
		return accentsOf(name) != "" && accentsOf(name) != accentsOf(s.name)
	})
	for _, differs := range []func(spelling) bool{
		func(s spelling) bool { return hasAccents && !names.SameWithAccents(s.name, name) },
		func(s spelling) bool { return kind != "" && s.kind != kind },
	} {
		if better := slices.DeleteFunc(slices.Clone(found), differs); len(better) > 0 {
			found = better
		}
	}
	for _, s := range found {
		if !slices.Contains(codes, s.code) {
			codes = append(codes, s.code)
		}
	}
	return codes
}

// accentsOf returns a name's accents, sorted, so that Hòa and Hoà have the same. It leaves out words that end in k,
// because Đắk and Đăk are both usual.
func accentsOf(name string) string {
	var accents []rune
	for word := range strings.FieldsSeq(norm.NFD.String(strings.ToLower(name))) {
		for _, r := range word {
			if unicode.Is(unicode.Mn, r) && !strings.HasSuffix(word, "k") {
				accents = append(accents, r)
			}
		}
	}
	slices.Sort(accents)
	return string(accents)
}
