package form

import (
	"fmt"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

var (
	opening  = lazyregexp.New(`\bdau (nam|ky|thang|quy|tuan)\b`)
	previous = lazyregexp.New(`\b(nam|ky|thang|quy|tuan) truoc\b`)
	closing  = lazyregexp.New(`\b(dang|chua) (giai quyet|xu ly|thuc hien)\b|\bky sau\b|\bcon ton\b|\bcuoi (nam|ky|thang|quy|tuan)\b`)
	dated    = lazyregexp.New(`\b(nam|thang|tuan|quy|ngay)( \d+| [ivx]+\b)+`)
)

// meaning identifies a cell by its words, so that it is found again after the clerk has moved
// it, or the hamlets are in another order.
type meaning struct{ row, column string }

func (f *Form) meaningOf(in *Input, v Values) meaning {
	row, table := in.Section+" "+strings.Join(in.Labels, " "), -1
	for i, t := range f.Tables {
		if t == in.Table {
			table = i
		}
	}
	if t := in.Table; t.Grows() {
		row = v[t.At(t.Index(in.Ref), t.NameColumn)]
	}
	return meaning{fmt.Sprint(table, " ", dated.ReplaceAllString(Plain(row), "$1")), dated.ReplaceAllString(Plain(strings.Join(in.Heads, " ")), "$1")}
}

// Carry returns the numbers of an earlier period's report as values for this form's cells; v names the rows of its
// lists. An opening balance is the earlier closing one, and a cell for "last month" is the earlier "this month".
func (f *Form) Carry(earlier *Book, v Values) Values {
	old := earlier.form
	had, left := map[meaning][]string{}, map[string]string{}
	for _, in := range append(old.expand(old.sums, earlier.values), old.Inputs(earlier.values)...) {
		m, value := old.meaningOf(in, earlier.values), earlier.values[in.Ref]
		_, isPartial := in.LowerBound(value)
		if n, is := earlier.shown[in.Ref].(float64); is && !isPartial {
			value = old.cell(in.Ref).value(n)
		}
		if value == in.Preset {
			value = "" // the province's words were no answer
		}
		had[m] = append(had[m], value)
		whole := len(in.Heads) == 1 || strings.HasSuffix(m.column, "tong so") || strings.HasSuffix(m.column, "tong")
		if left[m.row] == "" && whole && closing.MatchString(m.column) {
			left[m.row] = value
		}
	}
	carried, seen := Values{}, map[meaning]int{}
	for _, in := range f.Inputs(v) {
		m := f.meaningOf(in, v)
		nth := seen[m] // among cells with the same words
		seen[m]++
		find := func(words *lazyregexp.Regexp, with string) bool {
			values := had[meaning{words.ReplaceAllString(m.row, with), words.ReplaceAllString(m.column, with)}]
			if nth < len(values) {
				carried[in.Ref] = values[nth]
			}
			return nth < len(values)
		}
		switch words := m.row + " " + m.column; {
		case in.Kind != Number && in.Kind != Rate, in.Table.Grows() && v[in.Table.At(in.Table.Index(in.Ref), in.Table.NameColumn)] == "":
		case previous.MatchString(words) && !strings.Contains(words, "cung ky"):
			if carried[in.Ref] = left[m.row]; left[m.row] == "" {
				_ = find(previous, "$1 nay") || find(previous, "trong $1") || find(previous, "$1 bao cao")
			}
		default:
			_ = find(opening, "cuoi $1") || find(opening, "$0")
		}
	}
	return carried
}
