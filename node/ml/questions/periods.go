package questions

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/spelling"
	"github.com/vungxa/vungxa/node/ml/tokenize"
)

const (
	recently = `(qua|gan day|gan nhat|vua qua|vua roi|nay|toi)`
	year     = `(?: (?:nam )?(20\d\d|nay|ngoai|truoc))?`
	// day matches 5/11 and 5/11/2026, whose slashes are spaces by now, and "5 tháng 11 năm 2026".
	day = `(?:ngay )?(\d\d?) (?:thang )?(\d\d?)` + year
)

// periods lists the patterns that name a period of time. A longer pattern comes before any that it begins with.
var periods = []struct {
	says *lazyregexp.Regexp
	is   func(said []string, today tally.Day) tally.Range
}{
	{starts(`tu ` + day + ` (?:den|toi) ` + day), func(s []string, today tally.Day) tally.Range {
		return tally.Range{From: date(s[1:], today), To: date(s[4:], today)}
	}},
	{starts(`tu ` + day + `(?: (?:den|toi) nay)?`), func(s []string, today tally.Day) tally.Range { return tally.Range{From: date(s[1:], today), To: today} }},
	{starts(`tu thang (\d\d?)` + year + ` (?:den|toi) (?:het )?thang (\d\d?)` + year), func(s []string, today tally.Day) tally.Range {
		return tally.Range{From: month(s[1], cmp.Or(s[2], s[4]), today).From, To: month(s[3], s[4], today).To}
	}},
	{starts(`tu thang (\d\d?)` + year + `(?: (?:den|toi) nay)?`), func(s []string, today tally.Day) tally.Range {
		return tally.Range{From: month(s[1], s[2], today).From, To: today}
	}},
	{starts(`tu dau (tuan|thang|quy|nam)(?: nay)?(?: (?:den|toi) nay)?`), current},
	{starts(`dau (tuan|thang|quy|nam) (?:den|toi) (?:nay|gio)`), current},
	{starts(`tu (sang) (?:den|toi) (?:nay|gio)`), current},
	{starts(`ca (tuan|thang|quy|nam)$`), current},
	{starts(`(?:6 thang|sau thang|nua) (dau|cuoi)(?: nam)?` + year), func(s []string, today tally.Day) tally.Range {
		return parsed("%d-H%d", yearOf(s[2], today), map[string]int{"dau": 1, "cuoi": 2}[s[1]])
	}},
	{starts(`(\d\d?) thang dau(?: nam)?` + year), func(s []string, today tally.Day) tally.Range {
		return tally.Range{From: parsed("%d", yearOf(s[2], today)).From, To: parsed("%d-%02d", yearOf(s[2], today), number(s[1])).To}
	}},
	{starts(`(\d{1,3}) (ngay|tuan|thang) ` + recently), func(s []string, today tally.Day) tally.Range {
		days := tally.Day(number(s[1]) * map[string]int{"ngay": 1, "tuan": 7, "thang": 30}[s[2]])
		if s[3] == "toi" {
			return tally.Range{From: today, To: today + days}
		}
		return tally.Range{From: today - days + 1, To: today}
	}},
	{starts(`thang (\d\d?) vua (?:qua|roi)`), func(s []string, today tally.Day) tally.Range {
		if r := month(s[1], "nay", today); r.From <= today {
			return r
		}
		return month(s[1], "truoc", today)
	}},
	{starts(`thang (\d\d?)` + year), func(s []string, today tally.Day) tally.Range { return month(s[1], s[2], today) }},
	{starts(`quy ([1-4]|i{1,3}|iv)` + year), func(s []string, today tally.Day) tally.Range {
		n := max(number(s[1]), map[string]int{"i": 1, "ii": 2, "iii": 3, "iv": 4}[s[1]])
		return lately(s[2], today, func(year int) tally.Range { return parsed("%d-Q%d", year, n) })
	}},
	{starts(`nam (20\d\d)`), func(s []string, _ tally.Day) tally.Range { return parsed("%s", s[1]) }},
	{starts(`(hom|ngay|sang|chieu|tuan|thang|quy|nam) (nay|truoc|qua|vua qua|roi|vua roi|ngoai|sau|toi|mai|kia)`), func(s []string, today tally.Day) tally.Range {
		steps, ahead := map[string]int{"nay": 0, "sau": 1, "toi": 1, "mai": 1, "kia": -2}[s[2]]
		if !ahead {
			steps = -1
		}
		return around(s[1], today).Shift(steps)
	}},
	{starts(`trong (ngay|tuan|thang|quy|nam)$`), current},
	{starts(day), func(s []string, today tally.Day) tally.Range { return around("ngay", date(s[1:], today)) }},
}

func current(said []string, today tally.Day) tally.Range { return around(said[1], today) }

func starts(pattern string) *lazyregexp.Regexp { return lazyregexp.New(`^` + pattern + `\b`) }

// periodSpellings are the words of the patterns that have accents.
var periodSpellings = strings.Fields("từ đến tới hết đầu cuối cả nửa giờ hôm ngày sáng chiều tuần tháng quý quí " +
	"năm này ngoái trước vừa rồi gần đây nhất hạn")

var digits = map[string]string{"hai": "2", "ba": "3", "bốn": "4", "sáu": "6", "bảy": "7", "chín": "9", "mười": "10"}

// periodText writes words as the patterns expect them. It ends at a word with other accents, such as "tôi".
func periodText(all []tokenize.Word) string {
	var parts []string
	for _, w := range all {
		if digits[w.Typed] == "" && spelling.Accents(w.Typed) != "" && !slices.Contains(periodSpellings, w.Typed) {
			return strings.Join(append(parts, "_"), " ")
		}
		parts = append(parts, cmp.Or(digits[w.Typed], w.Plain))
	}
	return strings.Join(parts, " ")
}

// readPeriod returns the period with which some words begin, and how many of them name it.
func readPeriod(all []tokenize.Word, today tally.Day) (_ tally.Range, n int) {
	text := periodText(all)
	for _, p := range periods {
		if said := p.says.FindStringSubmatch(text); said != nil {
			if strings.HasSuffix(said[0], " qua") && strings.HasPrefix(text[len(said[0]):]+" ", " han ") {
				break // "Quá hạn" is no past month.
			}
			if r := p.is(said, today); r.From > 0 && r.From <= r.To {
				return r, len(strings.Fields(said[0]))
			}
			break
		}
	}
	if len(all) > 2 && (all[0].Plain == "trong" || all[0].Plain == "ca") && number(all[2].Plain) == 0 {
		if _, n := readPeriod(all[1:], today); n == 0 {
			return readPeriod(all[:2], today) // "Trong tháng" is this month, unless a month follows.
		}
	}
	return tally.Range{}, 0
}

// parsed formats its arguments and parses the result as a period. It returns the zero Range if there is no such period.
func parsed(format string, parts ...any) tally.Range {
	r, err := tally.ParseRange(fmt.Sprintf(format, parts...))
	if err != nil {
		return tally.Range{}
	}
	return r
}

func number(digits string) int {
	n, _ := strconv.Atoi(digits) // 0 if they are none
	return n
}

func yearOf(said string, today tally.Day) int {
	if n := number(said); n > 0 {
		return n
	}
	if said == "ngoai" || said == "truoc" {
		return today.Start(time.UTC).Year() - 1
	}
	return today.Start(time.UTC).Year()
}

// lately returns the period that in gives for the year said, or else for the likeliest year: in January, "tháng 12" is
// last year's.
func lately(said string, today tally.Day, in func(year int) tally.Range) tally.Range {
	r := in(yearOf(said, today))
	if said == "" && r.From > today+92 {
		return in(yearOf(said, today) - 1)
	}
	return r
}

func month(n, saidYear string, today tally.Day) tally.Range {
	return lately(saidYear, today, func(year int) tally.Range { return parsed("%d-%02d", year, number(n)) })
}

func date(said []string, today tally.Day) tally.Day {
	return lately(said[2], today, func(year int) tally.Range { return parsed("%d-%02d-%02d", year, number(said[1]), number(said[0])) }).From
}

// around returns the week, month, quarter or year of a day, or else the day itself.
func around(unit string, d tally.Day) tally.Range {
	t := d.Start(time.UTC)
	switch unit {
	case "tuan":
		year, week := t.ISOWeek()
		return parsed("%d-W%02d", year, week)
	case "thang":
		return d.Month()
	case "quy":
		return parsed("%d-Q%d", t.Year(), (t.Month()+2)/3)
	case "nam":
		return parsed("%d", t.Year())
	}
	return tally.Range{From: d, To: d}
}

func periodWords(r tally.Range) node.Text {
	from, to := r.From.Start(time.UTC).Format("02/01/2006"), r.To.Start(time.UTC).Format("02/01/2006")
	switch r {
	case r.From.Month():
		return node.Text{VI: "trong tháng " + from[3:], EN: "in " + from[3:]}
	case around("ngay", r.From):
		return node.Text{VI: "ngày " + from, EN: "on " + from}
	}
	return node.Text{VI: "từ " + from + " đến " + to, EN: "from " + from + " to " + to}
}
