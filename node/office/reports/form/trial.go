package form

import (
	"strconv"
	"time"
)

// Trial returns the total of two made-up answers, and what each of them has in the numbers and formulas outside lists.
// If national is set, they come from two provinces, and the total is the centre's.
func (f *Form) Trial(day time.Time, national bool) (total *Book, answers map[Ref][]string, err error) {
	parts := []Part{f.madeUp("Xã A", day, 0), f.madeUp("Xã B", day, 1)}
	answers = map[Ref][]string{}
	for _, p := range parts {
		b := f.bookWithoutFile(p.Values)
		b.fill()
		for r, value := range b.shown {
			if _, isNumber := value.(float64); isNumber && f.stackAt(r) == nil {
				answers[r] = append(answers[r], b.Text(r))
			}
		}
	}
	if !national {
		total, err = f.Total(day, parts, nil)
		return total, answers, err
	}
	for i, name := range []string{"Tỉnh A", "Tỉnh B"} {
		parts[i] = Part{Commune: name, At: day, Values: f.Sums(parts[i : i+1])}
	}
	total, err = f.NationalTotal("Toàn quốc", day, parts, nil)
	return total, answers, err
}

// madeUp returns the n-th made-up answer. It has one row in each list, and numbers that are easy to add in the head.
func (f *Form) madeUp(commune string, day time.Time, n int) Part {
	v, communes := Values{}, map[string]int{}
	for _, in := range f.inputs {
		if _, seen := communes[in.Commune]; !seen && in.Commune != "" {
			communes[in.Commune] = len(communes)
		}
		switch {
		case in.Table.Grows() && in.Row > in.Table.First, in.Commune != "" && communes[in.Commune] != n:
		case in.Kind == Number || in.Kind == Rate:
			v[in.Ref] = strconv.Itoa(10 * (n + 1))
		case in.Kind == Moment:
			v[in.Ref] = day.AddDate(0, 0, n).Format(DayLayout)
		case len(in.Choices) > 0:
			v[in.Ref] = in.Choices[n%len(in.Choices)]
		default:
			v[in.Ref] = "ví dụ"
		}
	}
	return Part{Commune: commune, At: day, Values: v}
}
