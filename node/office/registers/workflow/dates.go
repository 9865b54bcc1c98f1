package workflow

import (
	"strconv"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
)

// written matches "trước 15/1", "ngày 15-01-2027" and "ngày 15 tháng 1 năm 2027" in folded
// text. The word before it keeps out fractions and the numbers of documents.
var written = lazyregexp.New(`\b(?:ngay|truoc|han|den|nhat|vao):? (\d{1,2})(?:[/.-]| thang )(\d{1,2})(?:(?:[/.-]| nam )(\d{4}|\d{2}))?\b`)

// dateIn returns the last day that a text names, unless it lies before the day of writing. A
// day without a year is the next such day within nine months.
func dateIn(text string, wrote time.Time) (day time.Time, ok bool) {
	from := time.Date(wrote.Year(), wrote.Month(), wrote.Day(), 0, 0, 0, 0, wrote.Location())
	number := func(s string) int { n, _ := strconv.Atoi(s); return n } // digits, by the pattern
	for _, m := range written.FindAllStringSubmatch(fold.Text(text), -1) {
		years, until := []int{from.Year(), from.Year() + 1}, from.AddDate(0, 9, 0)
		if m[3] != "" {
			years, until = []int{number(m[3]), 2000 + number(m[3])}, from.AddDate(10, 0, 0)
		}
		for _, year := range years {
			t := time.Date(year, time.Month(number(m[2])), number(m[1]), 0, 0, 0, 0, from.Location())
			if int(t.Month()) == number(m[2]) && !t.Before(from) && t.Before(until) {
				day, ok = t, true
			}
		}
	}
	return day, ok
}
