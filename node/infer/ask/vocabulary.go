package ask

import (
	_ "embed"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/infer/words"
	"github.com/vungxa/vungxa/node/schema"
)

//go:embed vocabulary.txt
var vocabularyFile string

// exactly begins the key of a single word that matches only as it is spelled.
const exactly = "="

// vocabulary returns the meanings in vocabulary.txt, by their keys in the book.
var vocabulary = sync.OnceValue(func() map[string][]meaning {
	book, bare := map[string][]meaning{}, map[string][]meaning{}
	for line := range strings.Lines(vocabularyFile) {
		head, phrases, found := strings.Cut(strings.TrimSpace(line), ": ")
		if !found || strings.HasPrefix(line, "#") {
			continue
		}
		kind, value, _ := strings.Cut(head, " ")
		for phrase := range strings.SplitSeq(phrases, "|") {
			key, m := plain(phrase), meaning{list: kind, value: value}
			if !strings.Contains(key, " ") {
				if other, taken := accented()[key]; !taken || other == phrase {
					bare[exactly+key] = append(bare[exactly+key], m)
				}
				key = exactly + phrase
			}
			book[key] = append(book[key], m)
		}
	}
	for key, all := range bare {
		if book[key] == nil && !slices.ContainsFunc(all, func(m meaning) bool { return m.list != all[0].list }) {
			book[key] = all[:1]
		}
	}
	return book
})

// spelling returns the key of a word as it was typed, or as it is written out if it is an abbreviation.
func spelling(w words.Word) string {
	if schema.Fold(w.Typed) != w.Plain {
		return exactly + w.Plain
	}
	return exactly + w.Typed
}

// addVocabulary adds the sectors to a book and, for a leader, her words and the names of her units.
func (o Office) addVocabulary(book map[string][]meaning) {
	for _, name := range o.Sectors {
		if key := plain(name); strings.Contains(key, " ") {
			book[key] = append(book[key], meaning{list: bySector, value: name})
		}
	}
	for key, meanings := range vocabulary() {
		for _, m := range meanings {
			value, _ := m.value.(string)
			switch list := o.Pack.CodeLists[m.list]; {
			case m.list == bySector:
				if slices.Contains(o.Sectors, value) && !slices.Contains(book[key], m) {
					book[key] = append(book[key], m)
				}
			case o.Leader == nil:
			case list != nil:
				item, _ := list.Item(value)
				book[key] = []meaning{{m.list, item.Code, item.Label}}
			case book[key] == nil || !slices.Contains([]string{"filler", "aside", "unknown"}, m.list):
				book[key] = []meaning{m}
			}
		}
	}
	if o.Leader == nil {
		return
	}
	addName := func(name string, m meaning) {
		full := plain(name)
		for _, key := range slices.Compact([]string{full, kindOfUnit.ReplaceAllString(full, "")}) {
			if book[key] == nil || book[key][0].list == "unit" && m.list == "unit" {
				book[key] = append(book[key], m)
			}
		}
	}
	for code, name := range o.Leader.Units {
		addName(name, meaning{list: "unit", value: code})
	}
	addName(o.Leader.Home, meaning{list: "filler"})
}

var (
	kindOfUnit  = lazyregexp.New(`^(xa|phuong|dac khu|tinh|thanh pho) `)
	shortPeriod = lazyregexp.New(`(?i)(^|\s)([tq])(\d\d?)\b`)
	// A table shows all units with their values, so neither "top 5" nor "95 %" narrows it.
	topCount   = lazyregexp.New(`(?i)\btop ?\d+|(^|tôi |toi |xem |sách |sach |kê )(?:\d+|ba|năm|mười) (x[aã]|t[iỉ]nh) `)
	percentage = lazyregexp.New(`(\d+([.,]\d+)? ?)?%`)
	// A negation before a punctuation mark only ends the first of two questions.
	endOfClause = lazyregexp.New(`(?i) (?:không|khong|ko|chưa|chua) ?[,?.;]+( *\pL)`)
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
	text = endOfClause.ReplaceAllString(text, ",$1")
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
