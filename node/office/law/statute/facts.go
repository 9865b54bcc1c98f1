package statute

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
)

const (
	kinds = `Bộ luật|Luật|Hiến pháp|Pháp lệnh|Nghị quyết liên tịch|Nghị quyết|Nghị định|Thông tư liên tịch|Thông tư|` +
		`Quyết định|Chỉ thị|Kế hoạch|Hướng dẫn|Quy chế|Quy định|Thông báo|Kết luận|Lệnh`
	numberForm = `\d{1,5}(?:\.\d{1,3})?[a-zA-Z]?(?: ?/ ?\d{2,4})?(?: ?/ ?|-)[A-ZĐ][A-ZĐa-z\d]*` +
		`(?:(?: ?[-–] ?|[/&])[A-ZĐ][A-ZĐ\d]+[a-z]?)*`
	dateForm = `(?i:ngày) ?(\d ?\d?) ?(?:(?i:tháng)|[/.-]) ?(\d ?\d?) ?(?:(?i:năm)|[/.-]) ?(\d{4})`
	maxTitle = 300
)

var (
	anyNumber = lazyregexp.New(numberForm)
	anyDate   = lazyregexp.New(dateForm)
	ownNumber = lazyregexp.New(`(?:(?i:số) ?: ?|^[(| ]*(?i:(?:(?:` + kinds + `) )?số) |Số )(` + numberForm + `)`)
	// signedOn matches the date beside the place, or beside the number.
	signedOn = lazyregexp.New(`(?:\pL ?, ?|^\(?(?i:số) \S+ )` + dateForm)
	kindLine = lazyregexp.New(`^(` + strings.ToUpper(kinds) + `)(?: |$)`)
	// afterTitle matches the issuer's name, and whatever else follows a title.
	afterTitle = lazyregexp.New(`^(Căn cứ|Theo đề nghị|Thực hiện|Kính gửi|LỜI NÓI ĐẦU|\(|(BỘ TRƯỞNG|THỦ TƯỚNG|CHỦ TỊCH|` +
		`CHÍNH PHỦ|QUỐC HỘI|[ỦU][YỶ] BAN (NHÂN|THƯỜNG)|HỘI ĐỒNG (NHÂN|THẨM)|GIÁM ĐỐC|THỐNG ĐỐC)\P{Ll}*$)`)
	numberAndDate = lazyregexp.New(`^(?i:số):? ?` + numberForm + `(?: ` + dateForm + `)?`)
	comesInForce  = lazyregexp.New(`(?:^|[.:)] ?)(` + kinds + `) này (?:(?:đã )?được .{1,200}(?: và|,) |sẽ |bắt đầu )?` +
		`có hiệu lực(?: thi hành| pháp luật| áp dụng)?,? (?:kể |bắt đầu )?(?:từ |vào )?`)
	fromSigning = lazyregexp.New(`^(?:sau (\d{1,3})(?: \(.{1,30}?\))? ngày,? (?:kể |tính )?từ )?ngày (?:ký|kí|ban hành)`)
)

// NumberKey returns the form in which the numbers of two texts compare equal, whatever their case, accents, spaces,
// dashes and leading zeros.
func NumberKey(number string) string {
	isMark := func(r rune) bool { return r == '/' || r == '_' || unicode.Is(unicode.Pd, r) || r == '−' }
	var key strings.Builder
	afterDigit := false
	for _, field := range strings.FieldsFunc(strings.ReplaceAll(fold.Text(number), " ", ""), isMark) {
		// Only a mark between two numbers matters: 1/12 isn't 11/2, but NĐ-CP is NĐCP.
		if rest := strings.TrimLeft(field, "0"); rest != "" {
			field = rest
		}
		if afterDigit && field[0] >= '0' && field[0] <= '9' {
			key.WriteByte('/')
		}
		key.WriteString(field)
		afterDigit = endsIn(field, "0123456789")
	}
	return key.String()
}

func tidyNumber(number string) string {
	return strings.NewReplacer(" ", "", "–", "-").Replace(number)
}

// head is what a text says of itself above its grounds.
type head struct {
	number, kind, title string
	signed              time.Time
}

func headOf(paragraphs []paragraph) head {
	var h head
	var subject []string
	for _, p := range paragraphs[:min(len(paragraphs), 25)] {
		text := p.text
		if h.kind != "" && h.number == "" {
			if m := ownNumber.FindStringSubmatchIndex(text); m != nil && m[0] == 0 && m[2] < len("(Số: ") {
				h.number, h.signed = tidyNumber(text[m[2]:m[3]]), dateOf(signedOn.FindStringSubmatch(text))
			}
		}
		if strings.HasPrefix(text, "Căn cứ") || articleStart.MatchString(text) || isDivision(text) ||
			consolidation.MatchString(text) {
			break
		}
		if h.kind != "" {
			// A title is in one case throughout, and no sentence.
			if afterTitle.MatchString(text) || romanStart.MatchString(text) || clauseStart.MatchString(text) ||
				len(subject) > 0 && (endsIn(text, ".;:") && !p.bold && !startsSmall(text) && !inCapitals(text) ||
					inCapitals(subject[0]) != inCapitals(text) && !anyNumber.MatchString(text)) {
				break
			}
			subject = append(subject, text)
		} else if m := kindLine.FindStringSubmatch(text); m != nil && !strings.Contains(text, ":") {
			if h.kind = capitalise(strings.ToLower(m[1])); len(text) > len(m[0]) {
				subject = append(subject, text[len(m[0]):])
			}
		} else {
			if m := ownNumber.FindStringSubmatch(text); m != nil && h.number == "" {
				h.number = tidyNumber(m[1])
			}
			if h.signed.IsZero() {
				h.signed = dateOf(signedOn.FindStringSubmatch(text))
			}
		}
	}
	if h.kind != "" {
		h.title = titleOf(h.kind, strings.Join(subject, " "), paragraphs)
	}
	return h
}

func titleOf(kind, subject string, paragraphs []paragraph) string {
	words := strings.Fields(strings.TrimRight(numberAndDate.ReplaceAllString(subject, ""), ".⁰¹²³"))
	words = words[:min(len(words), maxTitle/2)]
	if inCapitals(strings.Join(words, "")) {
		words = ordinaryCase(append([]string{kind}, words...), paragraphs)[1:]
	}
	if len(words) > 0 {
		words[0] = strings.ToLower(words[0])
		if isNamed := strings.HasSuffix(kind, "uật") || kind == "Pháp lệnh"; isNamed && words[0] != "sửa" {
			words[0] = capitalise(words[0])
		}
	}
	title := []rune(strings.Join(append([]string{kind}, words...), " "))
	if len(title) <= maxTitle {
		return string(title)
	}
	kept := string(title[:maxTitle-1])
	return kept[:strings.LastIndex(kept, " ")] + "…"
}

// ordinaryCase writes each word of a title in capitals as the text first does between the same neighbours.
func ordinaryCase(words []string, paragraphs []paragraph) []string {
	const marks = ",;.:“”\"()"
	var prose []string
	for _, p := range paragraphs[:min(len(paragraphs), 200)] {
		if !inCapitals(p.text) && len(prose) < 10_000 && len(p.text) < 10_000 {
			prose = append(prose, strings.Fields(p.text)...)
		}
	}
	same := func(a, b string) bool { return strings.EqualFold(strings.Trim(a, marks), strings.Trim(b, marks)) }
	cased := slices.Clone(words)
	for i, word := range words {
		if !strings.Contains(word, "/") {
			cased[i] = strings.ToLower(word)
		}
		best := 1
		for j := 1; j < len(prose); j++ {
			if !same(prose[j], word) || endsIn(prose[j-1], ".:;)") {
				continue
			}
			from, to := 0, 1
			for from < min(i, j, 4) && same(prose[j-from-1], words[i-from-1]) {
				from++
			}
			for to < min(len(words)-i, len(prose)-j, 5) && same(prose[j+to], words[i+to]) {
				to++
			}
			if from+to > best {
				best, cased[i] = from+to, strings.Replace(word, strings.Trim(word, marks), strings.Trim(prose[j], marks), 1)
			}
		}
	}
	return cased
}

func capitalise(word string) string {
	letters := []rune(word)
	return string(unicode.ToUpper(letters[0])) + string(letters[1:])
}

// dateOf returns the day that dateForm has matched, or zero if there is no such day.
func dateOf(match []string) time.Time {
	if match == nil {
		return time.Time{}
	}
	day, err := time.Parse("2/1/2006", strings.ReplaceAll(strings.Join(match[1:], "/"), " ", ""))
	if err != nil {
		return time.Time{}
	}
	return day
}

// dayOfForce returns the day from which the whole text applies. A day that is counted from the gazette is unknown.
func dayOfForce(body []paragraph, h head) string {
	var found time.Time
	for _, p := range body {
		if p.inert || !strings.Contains(p.text, "có hiệu lực") {
			continue
		}
		m := comesInForce.FindStringSubmatchIndex(p.text)
		if m == nil || !strings.HasPrefix(h.kind, p.text[m[2]:m[3]]) {
			continue
		}
		var day time.Time
		rest := p.text[m[1]:]
		if date := anyDate.FindStringSubmatch(rest); date != nil && strings.HasPrefix(rest, date[0]) {
			day = dateOf(date)
		} else if after := fromSigning.FindStringSubmatch(rest); after != nil && !h.signed.IsZero() {
			if days, err := strconv.Atoi("0" + after[1]); err == nil {
				day = h.signed.AddDate(0, 0, days)
			}
		}
		if day.IsZero() || !found.IsZero() && !day.Equal(found) {
			return ""
		}
		found = day
	}
	if found.IsZero() {
		return ""
	}
	return found.Format(time.DateOnly)
}
