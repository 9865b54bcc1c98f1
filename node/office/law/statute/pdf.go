package statute

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

var errScan = invalid("Tệp PDF này là bản quét. Hãy tìm bản Word, hoặc bản PDF chọn được chữ.",
	"this PDF is a scan; find the text as a Word file, or as a PDF in which words can be selected")

var (
	gazetteHead = lazyregexp.New(`^(\d+ ?)?CÔNG BÁO ?/ ?Số [\d +]+/ ?Ngày [\d -]+$`)
	pageNumber  = lazyregexp.New(`^(?:Trang |- ?)?(\d{1,4})(?: ?/ ?\d+| ?-)?$`)
	// clipped matches the accents of a heading that a browser has printed across two pages.
	clipped = lazyregexp.New(`^[Ạ-Ỹ]( [^ -~])*$`)
	digits  = lazyregexp.New(`\d+`)
	stamp   = lazyregexp.New(`(?i)ký bởi|người ký|thời gian ký|scanned|camscanner`)
	// footnote matches how a consolidated text notes an amendment.
	footnote = lazyregexp.New(`^\d{1,3} ((Điều|Khoản|Điểm|Chương|Mục|Đoạn) này được (sửa|bổ|bãi|thay)|` +
		`(Cụm từ|Từ) [“"]|(` + kinds + `) số \S+ (sửa đổi|ngày))`)
	// unfinished matches a line that ends within a reference.
	unfinished   = lazyregexp.New(`(,| (tại|và|hoặc|của|theo|đến|các|Điều|khoản( \d+)?|điểm))$`)
	awaitsNumber = lazyregexp.New(` (số|khoản|Điều|ngày|tháng|năm)$`)
)

// FromPDF reads the text of a PDF. Each page has its lines, as they are printed.
func FromPDF(pages []string) (Draft, error) {
	size, count := 0, 0
	for _, page := range pages {
		size, count = size+len(page), count+1+strings.Count(page, "\n")
	}
	if size > MaxTextBytes || count > maxParagraphs {
		return Draft{}, errTooLong
	}
	lines := make([][]string, len(pages))
	for i, page := range pages {
		for line := range strings.Lines(page) {
			if line = tidy(strings.ToValidUTF8(line, "\ufffd")); line != "" {
				lines[i] = append(lines[i], line)
			}
		}
	}
	dropMargins(lines)
	if err := checkPages(lines); err != nil {
		return Draft{}, err
	}
	var body, notes []string
	isConsolidated := strings.Contains(strings.Join(lines[0], " "), "bổ sung bởi")
	for _, page := range lines {
		at := len(page)
		for i := len(page) - 1; isConsolidated && i > 0; i-- {
			if footnote.MatchString(page[i]) && !strings.HasSuffix(page[i-1], " khoản") {
				at = i
			}
		}
		body, notes = append(body, page[:at]...), append(notes, page[at:]...)
	}
	paragraphs := rejoin(body)
	for _, note := range rejoin(notes) {
		paragraphs = append(paragraphs, paragraph{text: note.text, isNote: true})
	}
	return draftOf(paragraphs)
}

// dropMargins removes page numbers and running heads: lines at a page's edge that recur, or count with the pages.
func dropMargins(pages [][]string) {
	atEdge := func(page []string, i int) bool { return (i < 2 || i >= len(page)-2) && len(page[i]) < 200 }
	seen := map[string]int{}
	for n, page := range pages {
		for i, line := range page {
			if atEdge(page, i) && slices.Index(page, line) == i {
				for _, key := range marginKeys(line, n) {
					seen[key]++
				}
			}
		}
	}
	for n, page := range pages {
		var kept []string
		for i, line := range page {
			needed := max(3, len(pages)/2+1)
			number := pageNumber.FindStringSubmatch(line)
			if number != nil && (i == 0 || i == len(page)-1) {
				if needed = 2; number[1] == strconv.Itoa(n+1) {
					needed = 1
				}
			}
			var keys []string
			switch {
			case !atEdge(page, i):
			case number != nil:
				keys = marginKeys(line, n)[1:]
			case !endsIn(line, ".;:") && !startsParagraph(line) && !strings.Contains(line, "TT "): // a table's head
				keys = marginKeys(line, n)
			}
			recurs := slices.ContainsFunc(keys, func(key string) bool { return seen[key] >= needed })
			if !recurs && !gazetteHead.MatchString(line) && !(clipped.MatchString(line) && inCapitals(line)) {
				kept = append(kept, line)
			}
		}
		pages[n] = kept
	}
}

// marginKeys returns a line, and its forms in which one number is counted from the page's.
func marginKeys(line string, page int) []string {
	keys := []string{line}
	for _, at := range digits.FindAllStringIndex(line, 8) {
		if n, err := strconv.Atoi(line[at[0]:at[1]]); err == nil {
			keys = append(keys, fmt.Sprintf("%s\n%d\n%s", line[:at[0]], n-page, line[at[1]:]))
		}
	}
	return keys
}

// checkPages refuses a file in which any page may be a picture. Only a last page after the signature may be empty.
func checkPages(pages [][]string) error {
	const fewestWords = 40 // A scan often has a few typed words from its signature.
	thin, missing, signed := 0, 0, false
	var misread error
	for n, page := range pages {
		text := strings.Join(page, " ")
		isThin := len(strings.Fields(text)) < fewestWords
		signed = signed || slices.ContainsFunc(page, lastWords.MatchString)
		isLast := n == len(pages)-1
		if isThin && !(signed && text != "") && !(signed && isLast) {
			thin++
			if missing == 0 && (text == "" || stamp.MatchString(text)) {
				missing = n + 1
			}
		}
		var l legibility
		if l.add(text); l.garbled > 0 && !signed {
			misread = errOldFont
		} else if misread == nil && !isThin && !signed && l.lacksAccents() {
			misread = errNoAccents
		}
	}
	switch {
	case thin == len(pages) || thin > 1 && thin*2 > len(pages):
		return errScan
	case missing > 0:
		return invalid("Trang %d của tệp PDF không có chữ, có thể là bản quét. Hãy tìm bản Word, hoặc bỏ trang đó "+
			"nếu là trang trắng.", "page %d of this PDF has no text, and may be a scan; find the text as a Word file, "+
			"or remove the page if it is blank", missing)
	}
	return misread
}

func startsParagraph(line string) bool {
	line = strings.TrimLeft(line, `“"`)
	_, isArticle := labelOf(paragraph{text: line})
	return isArticle || isDivision(line) || clauseStart.MatchString(line) || romanStart.MatchString(line) ||
		lastWords.MatchString(line) || annexStart.MatchString(line) || strings.HasPrefix(line, "Căn cứ ")
}

// rejoin makes paragraphs of printed lines. Their places are unknown, so it judges by their lengths and punctuation.
func rejoin(lines []string) []paragraph {
	lengths := []int{70}
	for _, line := range lines {
		lengths = append(lengths, utf8.RuneCountInString(line))
	}
	slices.Sort(lengths)
	width := max(60, lengths[len(lengths)*9/10])
	var text strings.Builder
	headed, inHeading := hasHeadings(lines, width), false
	for i, line := range lines {
		switch {
		case i == 0 || !continues(lines[i-1], line, width) ||
			inHeading && !unfinished.MatchString(lines[i-1]) && startsSentence(lines[i:]):
			text.WriteByte('\n')
			inHeading = headed && articleStart.MatchString(line)
		case !endsIn(lines[i-1], "-/") || strings.HasSuffix(lines[i-1], " -"): // but "NĐ-" and "CP" are one word
			text.WriteByte(' ')
		}
		text.WriteString(line)
	}
	var paragraphs []paragraph
	for line := range strings.Lines(strings.TrimSpace(text.String())) {
		paragraphs = append(paragraphs, paragraph{text: strings.TrimSpace(line)})
	}
	return paragraphs
}

// hasHeadings reports whether articles begin with a heading. Those of a decision begin with a sentence.
func hasHeadings(lines []string, width int) bool {
	articles, short := 0, 0
	for _, line := range lines {
		if articleStart.MatchString(line) {
			if articles++; utf8.RuneCountInString(line) < width*3/4 && !endsIn(line, ".:;") {
				short++
			}
		}
	}
	return short*3 >= articles
}

// startsSentence reports whether lines begin with a capital, and run on to a sentence's end as no heading does.
func startsSentence(lines []string) bool {
	if strings.IndexFunc(lines[0], unicode.IsUpper) != 0 {
		return false
	}
	for _, line := range lines[:min(len(lines), 3)] {
		if startsParagraph(line) {
			return false
		} else if endsIn(line, ".:;") {
			return true
		}
	}
	return true
}

func continues(before, line string, width int) bool {
	word, _, _ := strings.Cut(line, " ")
	filled := 100 * (utf8.RuneCountInString(before) + 1 + utf8.RuneCountInString(word)) / width
	isFull := filled >= 80
	switch {
	case strings.Trim(before, "-_") == "" || strings.Trim(line, "-_") == "":
		return false
	case strings.HasPrefix(line, "- "):
		return isFull && !endsIn(before, ".:;")
	case startsParagraph(line):
		return isFull && unfinished.MatchString(before) && !strings.HasSuffix(before, "; và")
	case startsSmall(line) || line[0] >= '0' && line[0] <= '9' && awaitsNumber.MatchString(before):
		return true
	case inCapitals(before) && !endsIn(before, "-/") && !strings.Contains(before, "/"):
		return inCapitals(line) && filled >= 60
	case endsIn(before, ".:"):
		return false
	}
	return isFull && (!inCapitals(line) || len(line) < 8 || endsIn(line, ".;,"))
}
