package statute

import (
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

const (
	maxEffects       = 128
	maxSentenceBytes = 3000 // of the sentences that are shown beside an effect

	portionWords = `(?i:điều|khoản|điểm|chương|mục|phụ lục|mẫu|các (?:quy định|điều|khoản)) `
)

var (
	// Each of these matches a sentence about other texts. Its first group has their names.
	repeals = lazyregexp.New(`^(?:(?:` + kinds + `) này (?:.{0,160}?(?:và|,|;) )?(?:thay thế|bãi bỏ)|Bãi bỏ|Thay thế)` +
		`(?: cho| toàn bộ)?(.*)`)
	expires = lazyregexp.New(`^(?:(?:Kể từ|Từ|Khi) .{0,80}?(?:,| thì) |(?:` + kinds + `) này có hiệu lực.{0,80}?[,;] )?` +
		`(.*) (?:hết hiệu lực|bị bãi bỏ|được bãi bỏ)(.*)`)
	amends = lazyregexp.New(`^(?:(?:` + kinds + `) (?:này )?(?:về việc )?)?(?:[Ss]ửa đổi|[Bb]ổ sung)(.*)`)

	// notEnding matches words before "expires" that deny it, or that only use it to give a time.
	notEnding = lazyregexp.New(`có hiệu lực| (không|chưa)$| đến (khi|(ngày|thời điểm) \pL)`)
	// endsOutright matches what may follow "expires" if there is no limit, and the day is known.
	endsOutright = lazyregexp.New(`^( thi hành| pháp luật| toàn bộ)*( ?[.;:]|$|,? (và |theo |gồm|bao gồm)|` +
		`,? (kể )?(từ|vào|khi) (` + dateForm + `|ngày ký|.{0,60} này))`)
	// limitedAfter matches what limits a text right after its number, day and issuer, or lists its parts.
	limitedAfter = lazyregexp.New(`^(,? ` + dateForm + `)?( của Chính phủ)?,? (đối với|tại|ở) |gồm:? (các )?[Đđ]iều \d|:$`)
	staysInForce = lazyregexp.New(`^(?:Riêng )?((?:` + portionWords + `|[Qq]uy định ).*)` +
		`(?:tiếp tục|vẫn|còn) (?:(?:có |còn )?hiệu lực|(?:được )?(?:áp dụng|thực hiện)(?:\.?$| (?:cho )?đến ))`)

	// wholeName matches all that may stand before the number of a text that is meant as a whole.
	wholeName = lazyregexp.New(`^[ :]*(?:các )?(?:(?:` + kinds + `)|(?:Bộ luật|Luật|Pháp lệnh) [^\d]{1,150}?) ` +
		`(?:số:? ?)?$`)
	nextName = lazyregexp.New(`(?:[;,]| và) (?:và )?((` + kinds + `)(?: [^\d;,]{1,100}?)? (?:số:? ?)?)$`)
	portion  = lazyregexp.New(`(?i)(^| )(điều|khoản|điểm|chương|mục|phần) ([\dIVX]|\pL[ ,)])|phụ lục|mẫu|cụm từ|` +
		`một số|một phần|nội dung|(các|những) (quy định|điều)|^ ?quy định (tại|về)`)
	startsPortion = lazyregexp.New(`^ ?` + portionWords)
	nextPortion   = lazyregexp.New(`(?:,|(?:;| và)( sửa đổi(?:, bổ sung)?)?) ` +
		`((?i:(?:các )?(?:điều|khoản|chương|mục) [\dIVX]+|điểm \pL |phụ lục|mẫu số|các quy định))`)
	guidance    = lazyregexp.New(`hướng dẫn|chi tiết|thi hành|thực hiện`)
	reservation = lazyregexp.New(`[ (,;]trừ |^Trừ |tiếp tục|vẫn |(đối với|về) (phần|nội dung|các nội dung|các quy định)|` +
		`phần (quy định|liên quan)|cụm từ|(từ|chữ|câu) “”|“” (tại|trong|ở) `)
	exception    = lazyregexp.New(`(^Trừ|(,|, |ngoại )trừ) `)
	forSome      = lazyregexp.New(` (đối với|cho các|cho những) `)
	fromDay      = lazyregexp.New(`(?:[Tt]ừ|vào) ` + dateForm)
	quoted       = lazyregexp.New(`“[^”]*”|"[^"]*"`)
	limitedAside = lazyregexp.New(`\((?i:khoản|điểm|đoạn|phần|chỉ|riêng|nội dung|đối với) `)
	aside        = lazyregexp.New(` ?\([^()]*\)`)
	sentenceEnd  = lazyregexp.New(`\. `)

	startsException = lazyregexp.New(`^\(?(?i:(ngoại )?trừ) `)

	// These match the instructions of an amending text, which don't repeat the name of the text that they change.
	instruction = lazyregexp.New(`^(?:(Bãi bỏ)|Sửa đổi|Bổ sung|Thay|Bỏ)(.*)`)
	passive     = lazyregexp.New(`^((?:Điều|Khoản|Điểm|Các|Tên) .*?) (?:được|bị) (?:(bãi bỏ)|sửa đổi|bổ sung|thay)`)
	lawByName   = lazyregexp.New(`((?:Bộ luật|Luật|Pháp lệnh) [^\d:]+?)(?: như sau)?:?$`)

	enactment = lazyregexp.New(`(?m)^(?:Quốc hội|Chính phủ|Bộ trưởng|Thủ tướng|[ỦU][yỷ] ban).{0,80}? ban hành (.*)`)
	// consolidation matches the sentence with which a consolidated text begins.
	consolidation = lazyregexp.New(`(?m)^(?:` + kinds + `) [^\d\n]*(` + numberForm + `)(.*)được sửa đổi.{0,40} bởi ?:?$`)
)

// Proposal is what a text says about its own force and that of others.
type Proposal struct {
	Effects         []Effect
	LastDay         string // such as 2027-02-28
	LastDaySentence string
	Consolidates    string // the number of the text of which this one is the consolidated version
}

// relations collects what a text does to others. What is repealed vanishes from the search, so whatever may be partial
// counts as an amendment.
type relations struct {
	Proposal
	own      Draft
	preamble string
	found    []*finding
	kept     map[string][]string // by NumberKey, the texts of which something stays in force, with the articles named

	sentence, from string // what is being read, and the day that it gives
	isHeading      bool   // It only announces instructions.
	named          string // the text that it named last
}

// finding is an effect that may still gain articles.
type finding struct {
	Effect
	key       string
	articles  []string
	announced bool // Only headings name it, so any other effect on that text says more.
}

// Propose reads a text's force from its number, title, first day and articles. So it serves a stored text too.
func Propose(own Draft) Proposal {
	r := relations{own: own, preamble: firstText(own.Articles), kept: map[string][]string{}, isHeading: true}
	first := slices.IndexFunc(own.Articles, func(a Article) bool { return a.Number != "" })
	if m := consolidation.FindStringSubmatch(r.preamble); m != nil && NumberKey(m[1]) != NumberKey(own.Number) {
		r.Consolidates = tidyNumber(m[1])
	}
	enacted := ""
	if m := enactment.FindStringSubmatch(r.preamble); m != nil {
		enacted = m[1]
	}
	for _, r.sentence = range []string{own.Title, enacted} {
		if m := amends.FindStringSubmatch(strings.TrimSuffix(r.sentence, "…")); m != nil && r.Consolidates == "" {
			r.add(m[1], true)
		}
	}
	subject := ""
	if len(r.found) == 1 {
		subject = r.found[0].Number
	}
	for i, a := range own.Articles {
		if a.Number == "1" && i > first { // An attached regulation begins.
			break
		}
		if (a.Number != "" || first < 0) && speaksOfForce(a.Heading+a.Text) {
			r.read(a, subject)
		}
	}
	return r.proposal()
}

// speaksOfForce spares most of a text the patterns, which are slow.
func speaksOfForce(words string) bool {
	return slices.ContainsFunc([]string{"ửa đổi", "ổ sung", "ãi bỏ", "Bỏ ", "Thay ", " thay ", "hiệu lực", " này được ",
		"tiếp tục", "vẫn ", "ủy bỏ", "uỷ bỏ", "éo dài"}, func(sign string) bool { return strings.Contains(words, sign) })
}

// read notes the effects of an article. Its instructions mean the subject, unless it names another text for them.
func (r *relations) read(a Article, subject string) {
	var body []paragraph
	for line := range strings.SplitSeq(strings.TrimSpace(a.Heading+"\n"+a.Text), "\n") {
		body = append(body, paragraph{text: line})
	}
	markQuotations(body)
	var list struct { // the lead-in whose list is being read
		rank    int
		partial bool // It limits all the items.
		from    string
	}
	targets := [5]string{subject, subject, subject, subject, subject} // for each rank
	// A paragraph that begins with "except" may limit all above it.
	excepted := 0
	for i, p := range body {
		if text, _ := withoutLabel(p.text); !p.inert && startsException.MatchString(text) {
			excepted = i
		}
	}
	for i, p := range body {
		if p.inert || strings.Contains(p.text, " | ") {
			continue
		}
		text, rank := withoutLabel(p.text)
		r.sentence, r.named = text, ""
		text = quoted.ReplaceAllString(text, "“”")
		reserved := i < excepted || reservation.MatchString(text) || limitedAside.MatchString(text)
		text = aside.ReplaceAllString(text, "")
		leadsIn := strings.HasSuffix(text, ":") || i == 0 && a.Heading != ""
		r.isHeading = leadsIn && !namedDivision.MatchString(text)
		if list.rank > 0 && rank > list.rank {
			sure := r.readDay(text, list.from)
			r.add(text, list.partial || reserved || !sure)
			continue
		}
		list.rank = 0
		for _, sentence := range sentenceEnd.Split(text, -1) {
			if !speaksOfForce(sentence) {
				continue
			}
			partial := !r.readDay(sentence, "") || reserved
			r.readEnd(sentence)
			lead, listed := cutList(sentence)
			sentence = withUsualVerb(lead)
			if listed == "" && !namedKind.MatchString(sentence) && r.instruct(targets[rank], sentence, rank, partial) {
				continue
			}
			names := ""
			if m := amends.FindStringSubmatch(sentence); m != nil {
				names, partial = r.withNumber(m[1]), true
			} else if m := repeals.FindStringSubmatch(sentence); m != nil {
				names, partial = m[1], partial || strings.HasPrefix(sentence, "Thay") && strings.Contains(m[1], " bằng ")
			} else if m := expires.FindStringSubmatch(sentence); m != nil && !notEnding.MatchString(m[1]) {
				names, partial = m[1], partial || !endsOutright.MatchString(m[2])
			} else {
				r.limitIfKept(lead)
				continue
			}
			if listed != "" {
				r.add(listed, partial || limitsList(names))
				continue
			}
			opens := strings.HasSuffix(sentence, ":")
			if opens && !anyNumber.MatchString(names) {
				list.rank, list.partial, list.from = min(rank, 3), partial || limitsList(names), r.from
			}
			r.add(names, partial || opens)
		}
		target := targets[rank]
		if leadsIn && namedKind.MatchString(text) {
			target = r.named
		}
		for below := rank + 1; below < len(targets) && (rank > 1 || leadsIn); below++ {
			targets[below] = target
		}
		if i == 0 {
			targets[1] = target
		}
	}
}

// limitsList reports whether a lead-in says that only parts of the listed texts are meant.
func limitsList(names string) bool {
	return strings.Contains(names, " tại các ") || strings.Contains(names, " trong các ") ||
		portion.MatchString(strings.NewReplacer("các quy định sau", "", "các điều khoản sau", "").Replace(names))
}

// readDay notes the later day from which a sentence applies, and reports false if it gives several.
func (r *relations) readDay(sentence, otherwise string) bool {
	days := map[string]bool{}
	r.from = otherwise
	for _, m := range fromDay.FindAllStringSubmatch(sentence, 4) {
		if day := dateOf(m); !day.IsZero() && day.Format(time.DateOnly) > r.own.InForce {
			r.from = day.Format(time.DateOnly)
			days[r.from] = true
		}
	}
	return len(days) < 2
}

// withNumber adds its number to a law's name at the end of some words, if the preamble has it.
func (r *relations) withNumber(words string) string {
	if m := lawByName.FindStringSubmatchIndex(words); m != nil && !anyNumber.MatchString(words) {
		if _, rest, ok := strings.Cut(r.preamble, words[m[2]:m[3]]+" số "); ok {
			return words[:m[3]] + " số " + anyNumber.FindString(rest)
		}
	}
	return words
}

// instruct notes what a sentence does to the text that is being amended, and reports whether it is such an instruction.
func (r *relations) instruct(target, sentence string, rank int, partial bool) bool {
	words, repeal := "", ""
	if m := instruction.FindStringSubmatch(sentence); m != nil {
		repeal, words = m[1], m[2]
	} else if m := passive.FindStringSubmatch(sentence); m != nil {
		repeal, words = m[2], m[1]
	}
	if target == "" || words == "" || anyNumber.MatchString(sentence) || strings.Contains(words, "văn bản") {
		return false
	}
	// A point that names only a clause belongs to the article that its lead-in has named.
	if rank < 3 || namedArticles.MatchString(words) || namedDivision.MatchString(words) {
		r.noteParts(target, words, repeal == "" || partial || strings.HasSuffix(sentence, ":"))
	}
	return true
}

// noteParts notes the effects on the parts of a text that some words name.
func (r *relations) noteParts(number, words string, partial bool) {
	whole, partly, other := articlesIn(words)
	if whole != nil {
		r.note(number, !partial, whole)
	}
	if partly != nil {
		r.note(number, false, partly)
	}
	if other {
		r.note(number, false, nil)
	}
}

// note adds an effect, or adds its articles to one of the same kind.
func (r *relations) note(number string, repeals bool, articles []string) {
	key := NumberKey(number)
	if key == NumberKey(r.own.Number) || key == NumberKey(r.Consolidates) {
		return
	}
	r.named = number
	i := slices.IndexFunc(r.found, func(f *finding) bool {
		return f.key == key && f.Repeals == repeals && f.From == r.from && (f.articles == nil) == (articles == nil)
	})
	if i < 0 {
		if i = len(r.found); i == maxEffects {
			return
		}
		r.found = append(r.found, &finding{Effect: Effect{Number: number, Repeals: repeals, From: r.from}, key: key})
		r.found[i].announced = !repeals && articles == nil
	}
	f := r.found[i]
	if f.announced && !r.isHeading { // It is now an effect of its own, and takes its place in the text's order.
		f.announced, f.Sentence, r.found = false, "", append(slices.Delete(r.found, i, i+1), f)
	}
	f.articles = append(f.articles, articles...)
	if sentence := clip(r.sentence); len(f.Sentence) < maxSentenceBytes && !strings.HasSuffix(f.Sentence, sentence) {
		f.Sentence = strings.TrimSpace(f.Sentence + "\n" + sentence)
	}
}

func clip(sentence string) string {
	if len(sentence) > maxSentenceBytes {
		return strings.ToValidUTF8(sentence[:maxSentenceBytes], "") + "…"
	}
	return sentence
}

func (r *relations) proposal() Proposal {
	count := map[string]int{}
	for _, f := range r.found {
		count[f.key]++
	}
	for _, f := range r.found {
		if f.announced && count[f.key] > 1 {
			count[f.key]--
			r.kept[f.key] = append(r.kept[f.key], "")
			continue
		}
		kept, _ := ParseArticles(strings.Join(r.kept[f.key], " "))
		list, ok := ParseArticles(strings.Join(f.articles, ","))
		f.Articles = list.String()
		f.Repeals = f.Repeals && ok && !(f.Replaces() && count[f.key] > 1) && !list.overlaps(kept) &&
			!(f.Articles == "" && r.kept[f.key] != nil)
		r.Effects = append(r.Effects, f.Effect)
	}
	return r.Proposal
}

// limitIfKept notes the texts that a sentence keeps in force, wholly or in part.
func (r *relations) limitIfKept(sentence string) {
	m := staysInForce.FindStringSubmatch(sentence)
	if m == nil {
		return
	}
	end := 0
	for _, at := range anyNumber.FindAllStringIndex(m[1], maxEffects) {
		key, articles := NumberKey(m[1][at[0]:at[1]]), namedArticles.FindAllString(m[1][end:at[0]], maxEffects)
		r.kept[key], end = append(r.kept[key], strings.Join(articles, " ")), at[1]
	}
}

// withoutLabel returns a paragraph's words and its rank: 1 for an article or plain text, 2 for a clause, 3 for a point
// and 4 for a dash.
func withoutLabel(text string) (string, int) {
	if at := articleStart.FindStringSubmatch(text); at != nil && at[3] != " " {
		return text[len(at[0]):], 1
	}
	if !clauseStart.MatchString(text) {
		return text, 1
	}
	rank := 4
	if startsSmall(text) {
		rank = 3
	} else if text[0] >= '0' && text[0] <= '9' {
		rank = 2
	}
	if rank == 3 {
		text = text[strings.IndexAny(text, ".)"):]
	}
	return strings.TrimLeft(text, "0123456789.)-+•– "), rank
}

// add notes the texts in a list of names. A name's title may cite further texts, which aren't meant.
func (r *relations) add(names string, partial bool) {
	end, previous, afterPart := 0, "", false
	inAmendment, inTitle := false, false // whether a name may still belong to the title before it
	places := anyNumber.FindAllStringIndex(names, maxEffects)
	for i, at := range places {
		before, after := names[end:at[0]], names[at[1]:]
		if end = at[1]; i+1 < len(places) {
			after = names[end:places[i+1][0]]
		}
		if i > 0 {
			item := before[strings.LastIndex(before, ";")+1:]
			inAmendment = inAmendment || strings.Contains(before, "sửa đổi") || strings.Contains(before, "bãi bỏ")
			inTitle = inTitle && item == before
			next := nextName.FindStringSubmatch(before)
			// A circular on a statute and a decree is one text, but a circular and another circular are two.
			isCited := next == nil || inAmendment || inTitle ||
				item == before && guidance.MatchString(before) && !strings.HasPrefix(previous, next[2])
			part, title := nextPortion.FindStringSubmatchIndex(before), ""
			if part != nil {
				title = before[:part[0]]
			}
			switch {
			case item != before && startsPortion.MatchString(item):
				before = item
			case !isCited:
				before = next[1]
			case part != nil && !inTitle && (part[2] >= 0 || !inAmendment) &&
				!namedArticles.MatchString(title) && !namedClauses.MatchString(title):
				before, partial = before[part[4]:], partial || part[2] >= 0 || guidance.MatchString(title)
			default:
				inTitle = true
				continue
			}
		}
		previous = strings.TrimLeft(before, " :")
		isWhole := wholeName.MatchString(before) && !strings.Contains(before, " này ") &&
			!strings.Contains(before, " theo ")
		if !isWhole && !portion.MatchString(before) {
			return
		}
		// After a part of one text, a bare name may mean the same part of another.
		limited := partial || limitedAfter.MatchString(after)
		if number := tidyNumber(names[at[0]:at[1]]); isWhole || exception.MatchString(before) {
			r.note(number, isWhole && !limited && !afterPart, nil)
		} else {
			afterPart = true
			r.noteParts(number, before, limited)
		}
	}
}
