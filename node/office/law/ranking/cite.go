package ranking

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
)

// Citation is an article that a question names. Clause is empty if it names none.
type Citation struct {
	Article, Clause string
	Texts           []int // the texts that it may mean, the likeliest first
}

// Name is what a text is called, such as 60/2014/QH13 and Luật Hộ tịch. A consolidated text also goes by the number of
// its law.
type Name struct{ Number, Title, Consolidates string }

// These read a folded question.
var (
	citedArticle = lazyregexp.New(`(?:^|[ ,;(])(?:dieu|d)\.? ?0*(\d{1,4}[a-z]?)\b`)
	citedClause  = lazyregexp.New(`(?:\bdiem [a-z]\b\W*)?\b(?:khoan|k)\.? ?0*(\d{1,3}[a-z]?)\b`)
	// nextArticle matches a further article directly after a cited one, as in "Điều 16, 17 và khoản 2 Điều 18".
	nextArticle = lazyregexp.New(`^(?: ?[,;]| va)+ ?(?:(?:diem [a-z] )?khoan 0*(\d{1,3}[a-z]?),? dieu |dieu )?` +
		`0*(\d{1,3}[a-z]?)($|[ ,;?].*)`)
	citedYear   = lazyregexp.New(`(?:\bnam)? ((?:19|20)\d\d)(?:$|[ ,.?])`)
	citedNumber = lazyregexp.New(`(?:\bso:? ?)?(\d+(?:\.\d+)?[a-z]?(?:[/-][a-z0-9]+)*)`)
	// These match other ways to type a number, such as "56 / 2017 / nd – cp", "56/2017 nd-cp" and "56/2017/ndcp".
	looseSlash   = lazyregexp.New(` ?/ ?`)
	looseDash    = lazyregexp.New(`(/[a-z]+) ?[-–] ?`)
	joinedSymbol = lazyregexp.New(`(\d)[/ -](nd|nq|qd|tt)[ –-]?(cp|ttg|ubnd|hdnd)\b`)
	// afterNumber matches the day and the issuer with which a document cites a text.
	afterNumber = lazyregexp.New(` ngay \d+(?:[/-]| thang )\d+(?:[/-]| nam )\d{4}| cua (?:chinh phu|quoc hoi)`)
	// titleRemark matches what may follow a law's name in the plain words of its title.
	titleRemark = lazyregexp.New(`^(?:$| (?:so \d|\d|sua doi|(?:van )?(?:ban )?hop nhat|cua quoc hoi))`)
	aroundName  = lazyregexp.New(`^(?:(?:theo|tai|xem|cua|trong|noi dung) )+|` +
		` (?:(?:qui dinh|noi|la) gi|(?:qui dinh )?(?:nhu )?the nao)$`) // in plain words, where "quy" is "qui"
)

// kinds has each kind of text with its names, and with how the symbol in its number begins.
var kinds = []struct{ kind, names, symbol string }{
	{"ordinance", "phap lenh", "pl"}, {"decree", "nghi dinh", "nd"}, {"resolution", "nghi quyet", "nq"},
	{"circular", "thong tu lien tich,thong tu,tt", "tt"}, {"decision", "quyet dinh", "qd"},
	{"law", "bo luat,luat", "qh"},
}

// Cite reads a question such as "khoản 2 Điều 16 Luật Hộ tịch" or "Điều 16 và 17 NĐ 123/2015", and returns a citation
// for each article. It reports false if the question is no citation, or names none of the texts. It doesn't know
// whether they have those articles.
func Cite(question string, texts []Name) ([]Citation, bool) {
	folded := fold.Text(question)
	first := citedArticle.FindStringSubmatch(folded)
	if first == nil {
		return nil, false
	}
	all := []Citation{{Article: first[1]}}
	before, after, _ := strings.Cut(folded, first[0])
	for next := nextArticle.FindStringSubmatch(after); next != nil; next = nextArticle.FindStringSubmatch(after) {
		all, after = append(all, Citation{Article: next[2], Clause: next[1]}), next[3]
	}
	rest := before + " " + after
	all[0].Clause = take(&rest, citedClause.FindStringSubmatch(rest))
	named, _ := textsNamed(rest, texts, false)
	for i := range all {
		all[i].Texts = named
	}
	return all, named != nil
}

// NameTexts returns the texts whose number a question gives without an article, such as "Nghị định 56/2017/NĐ-CP", the
// likeliest first. It also reports whether the question only names them.
func NameTexts(question string, texts []Name) (named []int, only bool) {
	rest := fold.Text(question)
	if citedArticle.MatchString(rest) {
		return nil, false
	}
	return textsNamed(rest, texts, true)
}

// take removes a match from some words, and returns its first group.
func take(rest *string, found []string) string {
	if found == nil {
		return ""
	}
	*rest = strings.Replace(*rest, found[0], " ", 1)
	return found[1]
}

// textsNamed returns the texts that some folded words may mean, and whether all the words fit the first of them.
// Where only a number shows that a text is meant, it needs more than digits, as in "thôn 1" or "luật cho 15 ngày".
func textsNamed(rest string, texts []Name, byNumber bool) (named []int, fits bool) {
	rest = afterNumber.ReplaceAllString(rest, " ")
	rest = looseDash.ReplaceAllString(looseSlash.ReplaceAllString(rest, "/"), "$1-")
	rest = joinedSymbol.ReplaceAllString(rest, "$1/$2-$3")
	year := take(&rest, citedYear.FindStringSubmatch(rest))
	number := numberParts(take(&rest, citedNumber.FindStringSubmatch(rest)))
	kind, subject := splitKind(aroundName.ReplaceAllString(plainWords(rest), ""))
	if subject == "" && len(number) == 0 && year != "" { // "Quyết định 2014" is a number
		number, year = []string{year}, ""
	}
	if subject == "" && len(number) == 0 {
		return nil, false
	}
	distances, years := map[int]int{}, map[int]string{}
	for i, t := range texts {
		parts := numberParts(fold.Text(t.Number))
		if t.Consolidates != "" && (len(number) == 0 || !hasNumber(parts, number)) {
			parts = numberParts(fold.Text(t.Consolidates))
		}
		itsKind, itsSubject := kindOf(t.Title, parts)
		// A law's name begins its title. A law that only mentions it is another one, and so is one with a longer name.
		at := strings.Index(" "+itsSubject+" ", " "+subject+" ")
		titled := subject == "" || at == 0 || at > 0 && kind != "law"
		if at == 0 && subject != "" && kind == "law" && len(number) == 0 {
			titled = titleRemark.MatchString(itsSubject[len(subject):])
		}
		numbered := len(number) > 1 || len(number) == 1 && kind != ""
		if byNumber && !(titled && numbered || len(number) > 2 || len(number) > 1 && kind != "") {
			continue
		}
		if kind != "" && itsKind != "" && kind != itsKind || !titled && !numbered || !hasNumber(parts, number) ||
			year != "" && !slices.Contains(parts, year) && !strings.Contains(t.Title, year) {
			continue
		}
		if !titled {
			distances[i] = math.MaxInt32
		} else if subject != "" {
			distances[i] = len(itsSubject) - len(subject)
		}
		if len(parts) > 1 && len(parts[1]) == len("2015") {
			years[i] = parts[1]
		}
		named = append(named, i)
	}
	// A consolidated text has the present wording, so it comes before its law.
	slices.SortStableFunc(named, func(a, b int) int {
		return cmp.Or(distances[a]-distances[b], cmp.Compare(years[b], years[a]),
			cmp.Compare(texts[b].Consolidates, texts[a].Consolidates))
	})
	return named, named != nil && distances[named[0]] != math.MaxInt32
}

// plainWords returns a name's words without accents or abbreviations, and without those that people leave out.
func plainWords(name string) string {
	var all []string
	for _, spelling := range spellings(strings.ToUpper(name)) {
		if w := plain(spelling); w != "va" && w != "ve" {
			all = append(all, w)
		}
	}
	return strings.Join(all, " ")
}

// splitKind returns the kind of text with which plain words begin, if any, and the rest of them.
func splitKind(name string) (kind, subject string) {
	for _, k := range kinds {
		for prefix := range strings.SplitSeq(k.names, ",") {
			if rest, ok := strings.CutPrefix(name+" ", prefix+" "); ok {
				return k.kind, strings.TrimSpace(rest)
			}
		}
	}
	return "", name
}

// kindOf returns a text's kind, by its title or else by its number, and the rest of its title without a year.
func kindOf(title string, number []string) (kind, subject string) {
	kind, subject = splitKind(plainWords(citedYear.ReplaceAllString(fold.Text(title), " ")))
	symbol := slices.IndexFunc(number, func(part string) bool { return part[0] > '9' })
	for _, k := range kinds {
		if kind == "" && symbol >= 0 && strings.HasPrefix(number[symbol], k.symbol) {
			kind = k.kind
		}
	}
	return kind, subject
}

// numberParts cuts a folded number such as 05/2015/nd-cp into 5, 2015, nd and cp.
func numberParts(number string) []string {
	return strings.FieldsFunc(strings.TrimLeft(number, "0"), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '.'
	})
}

// hasNumber reports whether a text's number begins like the typed one, and has all its other parts.
func hasNumber(number, typed []string) bool {
	return len(typed) == 0 || len(number) > 0 && number[0] == typed[0] &&
		!slices.ContainsFunc(typed, func(part string) bool { return !slices.Contains(number, part) })
}
