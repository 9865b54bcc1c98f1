package ranking

import (
	"strconv"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// clause is a numbered clause (khoản), with its points and all else up to the next one.
type clause struct{ number, text string }

var (
	clauseNumber = lazyregexp.New(`^\s*((\d{1,3})[a-zđ]?)\.(?:\D|$)`)
	amendingVerb = lazyregexp.New(`(?i)sửa đổi|bổ sung|bãi bỏ|thay thế`)
)

// clausesOf cuts an article's text into its lead-in and its own clauses. A text without clauses is all lead-in.
func clausesOf(text string) (lead string, clauses []clause) {
	quotations := quotationsIn(text)
	var starts []int
	at, own, inner := 0, 0, 0 // the last number of the article's own, and that of a list inside its clause
	for line := range strings.Lines(text) {
		start := at
		at += len(line)
		found := clauseNumber.FindStringSubmatch(line)
		if found == nil || quotations.contain(start) {
			continue
		}
		n, _ := strconv.Atoi(found[2]) // at most three digits
		inserted := n == own && found[1] != found[2]
		if !inserted && (n <= own || inner > 0 && n == inner+1 && !amendingVerb.MatchString(line)) {
			inner = n
			continue
		}
		own, inner = n, 0
		starts, clauses = append(starts, start), append(clauses, clause{number: found[1]})
	}
	for i := len(starts) - 1; i >= 0; i-- {
		text, clauses[i].text = text[:starts[i]], strings.TrimSpace(text[starts[i]:])
	}
	return strings.TrimSpace(text), clauses
}

// ranges are parts of a text, each from one byte to another.
type ranges [][2]int

func (r ranges) contain(at int) bool {
	for _, part := range r {
		if part[0] < at && at < part[1] {
			return true
		}
	}
	return false
}

// quotationsIn returns what stands between quotation marks. A mark that is never closed quotes nothing.
func quotationsIn(text string) (quotations ranges) {
	var open []int
	previous := ' '
	for i, r := range text {
		switch {
		case r == '“', r == '"' && (unicode.IsSpace(previous) || previous == '(' || previous == ':'):
			open = append(open, i)
		case (r == '”' || r == '"') && len(open) > 0:
			quotations, open = append(quotations, [2]int{open[len(open)-1], i}), open[:len(open)-1]
		}
		previous = r
	}
	return quotations
}
