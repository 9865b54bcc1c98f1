package statute

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

const (
	maxHeadingBytes = 700
	maxPartText     = 4000 // bytes, of a part that is no article
)

var (
	articleStart = lazyregexp.New(`^(?:Điều|ĐIỀU) ?(\d{1,4})([a-zđ]?)[⁰¹²³⁴-⁹]*( ?[.:]| [-–]|$| )[⁰¹²³⁴-⁹]* ?`)
	clauseStart  = lazyregexp.New(`^(\d{1,3}[a-zđ]?(\.\d{1,2})*\.( |\pL)|[a-zđ]\d?\)|[a-zđ]\. |[-+•–] )`)
	romanStart   = lazyregexp.New(`^([IVX]{1,5}|[A-E]) ?[.-] `)
	shortNumber  = lazyregexp.New(`^\d{1,2}\. .{1,120}[^.;,]$`)
	division     = lazyregexp.New(`^(?i:phần|chương|mục|tiểu mục) (?:[IVXLC]+|\d+|[A-E]|(?i:thứ) \pL+)[a-z]?` +
		`( ?[.:–-]|$| )`)
	contentsLine = lazyregexp.New(`(\.{4}|…{2}) ?\d+$`)
	// lastWords and signer match what follows the last article.
	lastWords = lazyregexp.New(`^Nơi nhận ?(:|$)|^(` + kinds + `) này (đã )?được (Quốc hội|Hội đồng|HĐND|[ỦU][yỷ] ban)|` +
		`^\(Xem tiếp Công báo`)
	signer = lazyregexp.New(`^[| ]*((TM|KT|TL|TUQ|Q|T/M|K/T)[. ] ?\p{Lu}{2}|CHỦ TỊCH|BỘ TRƯỞNG|THỦ TƯỚNG|THỐNG ĐỐC|` +
		`CHÁNH ÁN|VIỆN TRƯỞNG|GIÁM ĐỐC|TỔNG (KIỂM|THANH)|XÁC THỰC|Nơi nhận ?:)`)
	annexStart = lazyregexp.New(`^[| ]*(PHỤ LỤC|MẪU SỐ|(Phụ lục|Mẫu)( số)?( [\dIVX]\S*)?($|[.:]| [-–(|]| \p{Lu}{2}))`)
	attachment = lazyregexp.New(`^(QUY CHẾ|QUY ĐỊNH|ĐIỀU LỆ|NỘI QUY|QUY TRÌNH|QUY TẮC|THỂ LỆ|HƯƠNG ƯỚC|QUY ƯỚC)`)
	// newWording matches the words that introduce another text's article.
	newWording = lazyregexp.New(`(?i)(sửa đổi|bổ sung|thay thế).* (như sau|sau đây) ?:$`)
)

// label is the beginning of a paragraph that looks like an article's.
type label struct {
	number int
	letter string
	rest   string
	at     int // the paragraph
	run    int // how often the numbers have started at 1
}

func labelOf(p paragraph) (label, bool) {
	m := articleStart.FindStringSubmatch(p.text)
	if m == nil || p.inert || p.row {
		return label{}, false
	}
	rest := p.text[len(m[0]):]
	isReference := m[3] == " " && (!p.bold || startsSmall(rest)) ||
		strings.HasSuffix(m[0], ".") && strings.IndexAny(rest, "0123456789") == 0
	number, err := strconv.Atoi(m[1])
	ok := err == nil && !isReference && !contentsLine.MatchString(rest)
	return label{number: number, letter: m[2], rest: rest}, ok
}

func isDivision(text string) bool {
	m := division.FindStringSubmatch(text)
	return m != nil && (m[1] != " " || inCapitals(text[len(m[0]):]))
}

// markQuotations marks the new wording that an amending text gives to another. A quotation that is never closed ends
// with its paragraph.
func markQuotations(paragraphs []paragraph) {
	from, depth := 0, 0
	for i, p := range paragraphs {
		change, before := 0, ' '
		for _, r := range p.text {
			if r == '“' || r == '"' && strings.ContainsRune(" (:", before) {
				change++
			} else if r == '”' || r == '"' {
				change--
			}
			before = r
		}
		opens := strings.IndexAny(p.text, `“"`) == 0
		introduced := i > 0 && strings.HasSuffix(paragraphs[i-1].text, ":") && newWording.MatchString(paragraphs[i-1].text)
		paragraphs[i].inert = p.inert || opens || introduced && articleStart.MatchString(p.text)
		if change > 0 && (opens || strings.Contains(p.text, ": “") || strings.Contains(p.text, `: "`)) {
			from, depth = i+1, change
		} else if depth > 0 {
			for depth += change; depth <= 0 && from <= i; from++ {
				paragraphs[from].inert = true
			}
		}
	}
}

// labelsOf returns the paragraphs that may start an article, without a table of contents.
func labelsOf(paragraphs []paragraph) []label {
	var labels []label
	run := 0
	for i, p := range paragraphs {
		l, ok := labelOf(p)
		if !ok {
			continue
		}
		if len(labels) > 0 {
			labels = append(labels, labelsInGap(paragraphs[:i], labels[len(labels)-1], l.number)...)
		}
		if l.number == 1 && l.letter == "" {
			// Contents repeat the first heading, and have hardly more lines than entries.
			if run++; run == 2 && len(labels) > 2 && l.rest != "" && strings.HasPrefix(labels[0].rest, l.rest) &&
				labels[2].at-labels[0].at == 2 && labels[len(labels)-1].at-labels[0].at < len(labels)*3/2 {
				for j := labels[0].at; j <= labels[len(labels)-1].at; j++ {
					paragraphs[j].inert = true
				}
				labels = nil
			}
		}
		l.at, l.run = i, run
		labels = append(labels, l)
	}
	return labels
}

// labelsInGap returns the headings without a full stop, such as "Điều 49 Phí", that have the numbers which are missing
// between the last label and the next one.
func labelsInGap(paragraphs []paragraph, last label, next int) (found []label) {
	for i := last.at + 1; i < len(paragraphs) && last.number+1 < next; i++ {
		p := paragraphs[i]
		p.bold = !endsIn(p.text, ".;:,")
		if l, ok := labelOf(p); ok && l.number == last.number+1 {
			l.at, l.run = i, last.run
			found, last = append(found, l), l
		}
	}
	return found
}

// cutText is a text in parts. Its body ends before the first signature.
type cutText struct {
	parts   []Article
	gaps    []string
	bodyEnd int
}

type cutter struct {
	cutText
	ahead  []label        // the labels that haven't been passed
	latest map[[2]int]int // the last paragraph of each run and number
	last   label          // the latest article of the present body
	closed bool           // The present body has ended.
	annex  bool           // An annex has begun, in which articles are those of forms.

	part     Article
	lines    []string
	divides  bool // The part is a chapter's or a section's heading.
	boldHead bool
}

func cut(paragraphs []paragraph) cutText {
	c := cutter{ahead: labelsOf(paragraphs), latest: map[[2]int]int{}}
	c.bodyEnd = len(paragraphs)
	for _, l := range c.ahead {
		c.latest[[2]int{l.run, l.number}] = l.at
	}
	for i, p := range paragraphs {
		if len(c.ahead) > 0 && c.ahead[0].at == i {
			l := c.ahead[0]
			if c.ahead = c.ahead[1:]; !c.closed && !p.isNote && c.isOwn(l) {
				c.startArticle(l, p.bold)
				continue
			}
		}
		if !c.closed && c.closes(paragraphs, i) {
			c.flush()
			c.closed, c.bodyEnd = true, min(c.bodyEnd, i)
			if strings.HasPrefix(p.text, "(Xem tiếp") { // The rest is in the gazette's next issue.
				c.gaps = append(c.gaps, fmt.Sprintf("%d–…", c.last.number+1))
			}
		}
		c.place(p, i)
	}
	c.flush()
	return c.cutText
}

// isOwn reports whether a label continues the text's own articles.
func (c *cutter) isOwn(l label) bool {
	next := label{}
	if len(c.ahead) > 0 && c.ahead[0].run == l.run {
		next = c.ahead[0]
	}
	switch {
	case l.number <= c.last.number:
		return l.number == c.last.number && l.letter != "" && l.letter != c.last.letter
	case l.number == c.last.number+1:
		return true
	case c.last.number == 0:
		return next.number == l.number+1 && c.latest[[2]int{l.run + 1, 1}] == 0
	}
	comesBack := c.latest[[2]int{l.run, c.last.number + 1}] > l.at ||
		next.number > c.last.number && next.number < l.number
	return !comesBack
}

func (c *cutter) startArticle(l label, bold bool) {
	c.flush()
	if from, to := c.last.number+1, l.number-1; from == to {
		c.gaps = append(c.gaps, strconv.Itoa(from))
	} else if from < to {
		c.gaps = append(c.gaps, fmt.Sprintf("%d–%d", from, to))
	}
	c.last, c.boldHead = l, bold
	c.part = Article{Number: strconv.Itoa(l.number) + l.letter, Heading: l.rest}
}

// closes reports whether a paragraph is the first after the body.
func (c *cutter) closes(paragraphs []paragraph, i int) bool {
	p := paragraphs[i]
	goesOn := len(c.ahead) > 0 && c.ahead[0].number > c.last.number && c.ahead[0].number <= c.last.number+10
	switch {
	case p.isNote:
		return true
	case p.inert:
		return false
	case c.last.number == 0: // The head names the signer too.
		return i > 0 && (lastWords.MatchString(p.text) || i > 15 && annexStart.MatchString(p.text) ||
			strings.HasSuffix(paragraphs[i-1].text, "./."))
	}
	return !goesOn && (lastWords.MatchString(p.text) || signer.MatchString(p.text) || annexStart.MatchString(p.text) ||
		attachment.MatchString(p.text) || strings.HasSuffix(paragraphs[i-1].text, "./."))
}

// place adds a paragraph that starts no article to the present part, or starts another part with it.
func (c *cutter) place(p paragraph, i int) {
	canHead := !p.inert && !p.row && len(p.text) <= maxHeadingBytes
	toArticle := -1
	if !c.closed && len(c.ahead) > 0 {
		toArticle = c.ahead[0].at - i
	}
	hasArticles := c.last.number > 0 || toArticle > 0 && toArticle < 40
	isBare := len(c.lines) == 0 && c.part.Number == "" && c.part.Heading != "" &&
		len(c.part.Heading)+len(p.text) < maxHeadingBytes
	starts := false
	switch {
	case c.closed && !p.inert && annexStart.MatchString(p.text):
		c.annex, starts = true, true
	case !canHead:
	case c.closed && !c.annex && attachment.MatchString(p.text):
		c.closed, c.last, starts = false, label{}, true // An attached regulation counts its own articles.
	case c.closed:
		starts = isDivision(p.text) || romanStart.MatchString(p.text) || articleStart.MatchString(p.text)
	case !hasArticles:
		starts = isDivision(p.text) || romanStart.MatchString(p.text) || shortNumber.MatchString(p.text) ||
			p.bold && !isBare
	case isDivision(p.text) && toArticle > 0 && toArticle <= 8:
		c.flush()
		c.part.Heading, c.divides = p.text, true
		return
	default:
		starts = c.part.Number != "" && toArticle == 1 && inCapitals(p.text) && !endsIn(p.text, ".;")
	}
	if starts {
		c.flush()
	}
	switch {
	case starts && canHead:
		c.part.Heading = p.text
	case isBare && canHead && (inCapitals(p.text) || p.bold || c.divides && !endsIn(p.text, ".;:")):
		c.part.Heading += " " + p.text
	default:
		c.lines = append(c.lines, p.text)
	}
}

func (c *cutter) flush() {
	part, lines := c.part, c.lines
	c.part, c.lines, c.divides = Article{}, nil, false
	part.Text = strings.Join(lines, "\n")
	if part.Number != "" {
		// The articles of a decision have no heading, and begin with their first sentence.
		if h := part.Heading; len(lines) == 0 || len(h) > maxHeadingBytes || clauseStart.MatchString(h) ||
			endsIn(h, ".:;") && !c.boldHead {
			part.Heading, part.Text = "", strings.TrimSpace(h+"\n"+part.Text)
		}
		c.parts = append(c.parts, part)
		return
	}
	for len(part.Text) > maxPartText {
		end := -1
		for _, boundary := range []string{"\n", ". ", " "} {
			if at := strings.LastIndex(part.Text[:maxPartText], boundary); end < 0 && at > 0 {
				end = at + len(boundary)
			}
		}
		if end < 0 {
			end = len(strings.ToValidUTF8(part.Text[:maxPartText], ""))
		}
		c.parts = append(c.parts, Article{Heading: part.Heading, Text: strings.TrimSpace(part.Text[:end])})
		part = Article{Text: part.Text[end:]}
	}
	if part != (Article{}) {
		c.parts = append(c.parts, part)
	}
}
