package statute

import (
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// Effect is what a text does to another text, or to some of its articles.
type Effect struct {
	Number   string `json:"number" maxLength:"200" doc:"Of the other text."`
	Repeals  bool   `json:"repeals,omitempty" doc:"Otherwise it amends, or repeals only parts of articles."`
	Articles string `json:"articles,omitempty" maxLength:"1500" doc:"Such as 19–50, 63. Absent: the whole text."`
	From     string `json:"from,omitempty" maxLength:"10" doc:"Absent: from this text's first day."`
	Sentence string `json:"sentence,omitempty" maxLength:"8000" doc:"The words behind a proposal. They aren't stored."`
}

// Replaces reports whether the effect ends the whole other text on this text's first day.
func (e Effect) Replaces() bool { return e.Repeals && e.Articles == "" && e.From == "" }

// Summarise returns the numbers of the texts that some effects replace, and those of all other texts that they touch.
func Summarise(effects []Effect) (replaces, amends []string) {
	seen := map[string]bool{}
	add := func(list *[]string, replaced bool) {
		for _, e := range effects {
			if key := NumberKey(e.Number); e.Replaces() == replaced && !seen[key] {
				seen[key], *list = true, append(*list, e.Number)
			}
		}
	}
	add(&replaces, true)
	add(&amends, false)
	return replaces, amends
}

// ArticleList has ranges of articles by their ranks. They are in order, and don't overlap.
type ArticleList [][2]int

// letters are those of inserted articles, in their order. The first stands for none.
var letters = []rune(" abcdđefghijklmnopqrstuvwxyz")

var (
	articleNumber = lazyregexp.New(`^(\d{1,4})([a-zđ]?)$`)
	rangeMark     = lazyregexp.New(` *[-–] *`)
	listWords     = strings.NewReplacer("điều", " ", "các", " ", "từ", " ", "hết", " ", "đến", "-",
		"và", " ", ",", " ", ";", " ")
)

// rankOf returns a number that puts article 5a between 5 and 6, or 0 for what is no article's number.
func rankOf(number string) int {
	m := articleNumber.FindStringSubmatch(number)
	if m == nil {
		return 0
	}
	n, _ := strconv.Atoi(m[1]) // at most four digits
	return n*len(letters) + slices.Index(letters, []rune(m[2] + " ")[0])
}

// ParseArticles reads a list such as "3, 5a, 19-50", and reports whether it is one. An empty text is an empty list.
func ParseArticles(typed string) (list ArticleList, ok bool) {
	var all ArticleList
	for item := range strings.FieldsSeq(rangeMark.ReplaceAllString(listWords.Replace(strings.ToLower(typed)), "-")) {
		from, to, isRange := strings.Cut(item, "-")
		if !isRange {
			to = from
		}
		span := [2]int{rankOf(from), rankOf(to)}
		if span[0] == 0 || span[1] < span[0] {
			return nil, false
		}
		all = append(all, span)
	}
	slices.SortFunc(all, func(a, b [2]int) int { return a[0] - b[0] })
	for _, span := range all {
		if last := len(list) - 1; last >= 0 && span[0] <= list[last][1] {
			list[last][1] = max(list[last][1], span[1])
		} else {
			list = append(list, span)
		}
	}
	return list, list != nil || strings.TrimSpace(typed) == ""
}

// Has reports whether the list has the article with that number.
func (l ArticleList) Has(number string) bool {
	rank := rankOf(number)
	return l.overlaps(ArticleList{{rank, rank}})
}

func (l ArticleList) overlaps(other ArticleList) bool {
	return slices.ContainsFunc(other, func(o [2]int) bool {
		i, _ := slices.BinarySearchFunc(l, o[0], func(span [2]int, rank int) int { return span[1] - rank })
		return i < len(l) && l[i][0] <= o[1]
	})
}

func (l ArticleList) String() string {
	name := func(rank int) string {
		return strings.TrimSpace(strconv.Itoa(rank/len(letters)) + string(letters[rank%len(letters)]))
	}
	items := make([]string, len(l))
	for i, span := range l {
		if items[i] = name(span[0]); span[1] > span[0] {
			items[i] += "–" + name(span[1])
		}
	}
	return strings.Join(items, ", ")
}

const articleForm = `\d{1,4}(?:đ|[a-z]\b|\b)`

var (
	namedArticles = lazyregexp.New(`[Đđ]iều ` + articleForm +
		`(?:(?:,? và |, ?| ?[-–] ?| đến (?:hết )?(?:[Đđ]iều )?)` + articleForm + `)*`)
	namedClauses  = lazyregexp.New(`(?i)(khoản|điểm)(,? (và |đến )?(\d+[a-zđ]?|[a-zđ]))+( của)?([ ,;]|$)`)
	namedDivision = lazyregexp.New(`(?i)(chương|mục|phần) [\dIVX]+|phụ lục|mẫu`)
	namedKind     = lazyregexp.New(`(?:Bộ luật|Luật|Pháp lệnh|Nghị quyết|Nghị định|Thông tư|Quyết định) `)
	onlyJoins     = lazyregexp.New(`^(?i:[ ,;:.“”]|và|các|những|từ|đến|điều|toàn bộ|quy định|tại|gồm)*$`)
	namesPart     = lazyregexp.New(`^(?:\.\d|(?: của)? (?i:khoản|điểm|đoạn|mẫu|phụ lục))`)
	// endsInClause matches a range of articles that ends within one.
	endsInClause = lazyregexp.New(`(?i)(điều (\d{1,4})[a-zđ]?) đến (?:hết )?` +
		`((?:(?:điểm|khoản) \S+ )+(?:của )?điều (\d{1,4}))`)
	// twoTexts matches a name without a number, which another text's name follows.
	twoTexts = lazyregexp.New(`(?:` + kinds + `) .*(?:(?:được|bị) sửa đổi|(?:[,;]| và) (?:` + kinds + `) )`)
)

// articlesIn returns the articles that some words name as a whole, and those of which they name only a part. It also
// reports whether they name something else, such as a chapter or an annex. In doubt, an article is named in part.
func articlesIn(words string) (whole, partly []string, other bool) {
	if head, listed, _ := strings.Cut(words, " gồm "); namedArticles.MatchString(listed) &&
		!namedArticles.MatchString(head) && !namedClauses.MatchString(head) {
		words = listed // A chapter's articles are spelled out.
	}
	words = endsInClause.ReplaceAllStringFunc(words, func(span string) string {
		m := endsInClause.FindStringSubmatch(span)
		if last := (value{m[4]}).number(0) - 1; last > (value{m[2]}).number(0) {
			return m[1] + "-" + strconv.Itoa(last) + ", " + m[3]
		}
		return span
	})
	end, limited := 0, false // Words such as "the rule on fees in" limit all that follows.
	places := namedArticles.FindAllStringIndex(words, maxEffects)
	for i, at := range places {
		before, after := words[end:at[0]], words[at[1]:]
		if end = at[1]; i+1 < len(places) {
			after = words[end:places[i+1][0]]
		}
		if namedKind.MatchString(before) { // The articles so far were another text's.
			whole, partly = nil, nil
		}
		plain := namedDivision.ReplaceAllString(before, "")
		hasClauses := namedClauses.MatchString(before)
		limited = limited || !onlyJoins.MatchString(namedClauses.ReplaceAllString(plain, "")) ||
			hasClauses && strings.HasSuffix(before, "các ")
		other = other || plain != before
		if limited || hasClauses || namesPart.MatchString(after) || i+1 == len(places) && namedClauses.MatchString(after) {
			partly = append(partly, words[at[0]:at[1]])
		} else {
			whole = append(whole, words[at[0]:at[1]])
		}
	}
	if twoTexts.MatchString(words[end:]) {
		return nil, nil, true
	}
	return whole, partly, other || len(places) == 0 || namedDivision.MatchString(words[end:])
}
