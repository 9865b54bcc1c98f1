package questions

import (
	_ "embed"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

//go:embed vocabulary.txt
var vocabularyFile string

var vocabulary = sync.OnceValue(func() []definition { return readDefinitions(vocabularyFile) })

// addVocabulary adds the sectors to a book and, for a leader, her words and the names of her units.
func (o Office) addVocabulary(b book) {
	for _, name := range o.Sectors {
		if w := wordingOf(name); len(w.spelled) > 1 && b.needs(w) {
			b.entry(w).add(meaning{list: bySector, value: name})
		}
	}
	for _, d := range vocabulary() {
		if !b.needs(d.wording) ||
			d.kind == bySector && !slices.Contains(o.Sectors, d.value) || d.kind != bySector && o.Leader == nil {
			continue
		}
		e, m := b.entry(d.wording), meaning{list: d.kind, value: d.value}
		isFree := len(e.meanings) == 0 || e.meanings[0].list == "filler"
		switch list := o.Pack.CodeLists[d.kind]; {
		case d.kind == bySector, d.kind == "with" && !isFree:
			e.add(m)
		case list != nil:
			item, _ := list.Item(d.value)
			e.meanings = []meaning{{d.kind, item.Code, item.Label}}
		case isFree || d.kind != "filler" && d.kind != "unknown":
			e.meanings = []meaning{m}
		}
	}
	if o.Leader == nil {
		return
	}
	addName := func(name string, m meaning) {
		for _, said := range []string{name, kindOfUnit.ReplaceAllString(name, "")} {
			if e := b.entry(wordingOf(said)); len(e.meanings) == 0 || e.meanings[0].list == "unit" && m.list == "unit" {
				e.add(m)
			}
		}
	}
	for code, name := range o.Leader.Units {
		addName(name, meaning{list: "unit", value: code})
	}
	addName(o.Leader.Home, meaning{list: "filler"})
}

var (
	kindOfUnit  = lazyregexp.New(`(?i)^(x[aã]|ph[uư][oờ]ng|đặc khu|t[iỉ]nh|thành phố) `)
	shortPeriod = lazyregexp.New(`(?i)(^|\s)([tq])(\d\d?)\b`)
	// A table shows all units with their values, so neither "top 5" nor "95 %" narrows it.
	topCount = lazyregexp.New(`(?i)\btop ?\d+|(^|tôi |toi |xem |sách |sach |kê |biết |anh |chị |, )` +
		`(?:\d+|ba|năm|mười) (x[aã]|t[iỉ]nh) `)
	percentage = lazyregexp.New(`(\d+([.,]\d+)? ?)?%`)
	// A negation before a punctuation mark only ends the first of two questions.
	endOfClause = lazyregexp.New(`(?i) (không|khong|ko|chưa|chua) ?[,?.;]+( *\pL)`)
	monthName   = lazyregexp.New(`([Tt]háng|[Qq]uý) (mười một|mười hai|` + strings.Join(numerals, "|") + `)($|\PL)`)
	numerals    = []string{"một", "hai", "ba", "tư", "năm", "sáu", "bảy", "tám", "chín", "mười", "mười một", "mười hai"}
)

// writeOut replaces a leader's shorthand by words that the book and the periods know.
func writeOut(text string) string {
	text = shortPeriod.ReplaceAllStringFunc(text, strings.NewReplacer(
		"t", "tháng ", "T", "tháng ", "q", "quý ", "Q", "quý ").Replace)
	text = monthName.ReplaceAllStringFunc(text, func(found string) string {
		parts := monthName.FindStringSubmatch(found)
		if parts[2] == "năm" { // It also means "year".
			return found
		}
		return parts[1] + " " + strconv.Itoa(slices.Index(numerals, parts[2])+1) + parts[3]
	})
	text = topCount.ReplaceAllString(text, "${1}top $2 ")
	text = endOfClause.ReplaceAllString(text, " $1 ạ,$2")
	return percentage.ReplaceAllString(text, " phần trăm ")
}

var capitalised = lazyregexp.New(`^\p{Lu}\p{Ll}+`)

// properNames returns the words that are capitalised within a sentence, in lower case. "Anh Cao" isn't "cao".
func properNames(text string) (names []string) {
	fields := strings.Fields(text)
	for i := 1; i < len(fields); i++ {
		word := strings.ToLower(capitalised.FindString(fields[i]))
		if word != "" && !strings.ContainsAny(fields[i-1], ".?!:,") && !kindOfUnit.MatchString(plain(word)+" ") {
			names = append(names, word)
		}
	}
	return names
}
