package statute

import (
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

const maxRelations = 200

var (
	// Each of these matches a sentence about other texts. Its first group has their names.
	repeals = lazyregexp.New(`^(?:(?:` + kinds + `) này (?:.{0,160}?(?:và|,|;) )?(?:thay thế|bãi bỏ)|Bãi bỏ|Thay thế)` +
		`(?: cho| toàn bộ)?(.*)`)
	expires = lazyregexp.New(`^(?:(?:Kể từ|Từ|Khi) .{0,80}?(?:,| thì) |(?:` + kinds + `) này có hiệu lực.{0,80}?[,;] )?` +
		`(.*) (?:hết hiệu lực|bị bãi bỏ|được bãi bỏ)`)
	amends = lazyregexp.New(`^(?:(?:` + kinds + `) (?:này )?(?:về việc )?)?(?:[Ss]ửa đổi|[Bb]ổ sung)(.*)`)

	// wholeName matches all that may stand before the number of a text that is meant as a whole.
	wholeName = lazyregexp.New(`^[ :]*(?:các )?(?:(?:` + kinds + `)|(?:Bộ luật|Luật|Pháp lệnh) [^\d]{1,150}?) ` +
		`(?:số:? ?)?$`)
	nextName = lazyregexp.New(`(?:[;,]| và) (?:và )?((` + kinds + `)(?: [^\d;,]{1,100}?)? (?:số:? ?)?)$`)
	portion  = lazyregexp.New(`(?i)(^| )(điều|khoản|điểm|chương|mục|phần) ([\dIVX]|\pL[ ,)])|phụ lục|mẫu|cụm từ|` +
		`một số|một phần|nội dung|(các|những) (quy định|điều)|^ ?quy định (tại|về)`)
	startsPortion = lazyregexp.New(`^ ?(?i:điều|khoản|điểm|chương|mục|phụ lục|mẫu|các (quy định|điều|khoản)) `)
	guidance      = lazyregexp.New(`hướng dẫn|chi tiết|thi hành|thực hiện`)
	reservation   = lazyregexp.New(`[ (]trừ |tiếp tục|vẫn |(đối với|về) (phần|nội dung|các nội dung|các quy định)|` +
		`phần (quy định|liên quan)`)
	fromDay     = lazyregexp.New(` từ ngày .*`)
	aside       = lazyregexp.New(` ?\([^()]*\)`)
	sentenceEnd = lazyregexp.New(`\. `)
)

// relations collects what a text does to others. A text that is replaced vanishes from the search, so whatever may be
// partial or come later counts as an amendment.
type relations struct {
	numbers []string
	partial map[string]bool // by NumberKey
	kept    map[string]bool // those of which something stays in force
}

func relationsOf(body []paragraph, own Draft) (replaced, amended []string) {
	r := relations{partial: map[string]bool{}, kept: map[string]bool{}}
	if m := amends.FindStringSubmatch(strings.TrimSuffix(own.Title, "…")); m != nil {
		r.add(m[1], true)
	}
	listed, listPartial := 0, false // the rank of a lead-in whose list is being read, and whether it limits them all
	for _, p := range body {
		if p.inert || p.row {
			continue
		}
		text, rank := withoutLabel(p.text)
		reserved := reservation.MatchString(text)
		text = aside.ReplaceAllString(text, "")
		if listed > 0 && rank > listed {
			r.add(text, listPartial || reserved)
			continue
		}
		listed = 0
		for _, sentence := range sentenceEnd.Split(text, -1) {
			names, partial := "", reserved
			if m := amends.FindStringSubmatch(sentence); m != nil {
				names, partial = m[1], true
			} else if m := repeals.FindStringSubmatch(sentence); m != nil {
				day := dateOf(anyDate.FindStringSubmatch(fromDay.FindString(m[1])))
				names, partial = m[1], partial || !day.IsZero() && day.Format(time.DateOnly) != own.InForce
			} else if m := expires.FindStringSubmatch(sentence); m != nil && !strings.Contains(m[1], "có hiệu lực") {
				day := dateOf(anyDate.FindStringSubmatch(sentence[len(m[0]):]))
				names, partial = m[1], partial || !day.IsZero() && day.Format(time.DateOnly) != own.InForce
			} else {
				r.limitIfKept(sentence)
				continue
			}
			leadsIn := strings.HasSuffix(sentence, ":")
			if leadsIn && !anyNumber.MatchString(names) {
				listed, listPartial = min(rank, 3), partial || portion.MatchString(names)
			}
			r.add(names, partial || leadsIn)
		}
	}
	for _, number := range r.numbers {
		if key := NumberKey(number); key != NumberKey(own.Number) && (r.partial[key] || r.kept[key]) {
			amended = append(amended, number)
		} else if key != NumberKey(own.Number) {
			replaced = append(replaced, number)
		}
	}
	return replaced, amended
}

// limitIfKept notes the texts that a sentence keeps in force, wholly or in part.
func (r *relations) limitIfKept(sentence string) {
	if before, _, keeps := strings.Cut(sentence, "tiếp tục có hiệu lực"); keeps && startsPortion.MatchString(before) {
		for _, number := range anyNumber.FindAllString(before, maxRelations) {
			r.kept[NumberKey(number)] = true
		}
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
	end, previous := 0, ""
	inAmendment, inTitle := false, false // whether a name may still belong to the title before it
	for i, at := range anyNumber.FindAllStringIndex(names, maxRelations) {
		before := names[end:at[0]]
		end = at[1]
		if i > 0 {
			item := before[strings.LastIndex(before, ";")+1:]
			inAmendment = inAmendment || strings.Contains(before, "sửa đổi") || strings.Contains(before, "bãi bỏ")
			inTitle = inTitle && item == before
			next := nextName.FindStringSubmatch(before)
			// A circular on a statute and a decree is one text, but a circular and another circular are two.
			isCited := next == nil || inAmendment || inTitle ||
				item == before && guidance.MatchString(before) && !strings.HasPrefix(previous, next[2])
			switch last := item[strings.LastIndex(item, " và ")+1:]; {
			case item != before && startsPortion.MatchString(item):
				before = item
			case !isCited:
				before = next[1]
			case !inAmendment && !inTitle && last != item && startsPortion.MatchString(last[len("và"):]):
				before = last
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
		partial = partial || !isWhole
		number := tidyNumber(names[at[0]:at[1]])
		key := NumberKey(number)
		if _, known := r.partial[key]; !known {
			if len(r.numbers) == maxRelations {
				return
			}
			r.numbers = append(r.numbers, number)
		}
		r.partial[key] = r.partial[key] || partial
	}
}
