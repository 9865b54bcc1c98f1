package form

import (
	"slices"
	"strings"
)

// Merge makes one part of the reports of several offices whose communes were merged. Numbers are added up, and lists
// get the rows of all. A rate that the template computes follows from the sums, and a typed one is never averaged.
func (f *Form) Merge(commune string, offices []Part) Part {
	merged := Part{Commune: commune, At: offices[0].At, Values: Values{}, gaps: map[Ref]gap{}}
	for _, office := range offices {
		merged.offices = append(merged.offices, office.forms()...)
	}
	if len(offices) == 1 {
		merged.Values = offices[0].Values
		return merged
	}
	nextRow := map[*Table]int{}
	for _, office := range offices {
		if office.At.After(merged.At) {
			merged.At = office.At
		}
		rows := map[*Table]int{}
		for _, in := range f.Inputs(office.Values) {
			if value := office.Values[in.Ref]; in.Table.Grows() && value != "" {
				row := in.Table.Index(in.Ref)
				merged.Values[in.Table.At(nextRow[in.Table]+row, in.Col)] = value
				rows[in.Table] = max(rows[in.Table], row+1)
			}
		}
		for table, n := range rows {
			nextRow[table] += n
		}
	}
	for _, in := range f.Inputs(nil) {
		if !in.Table.Grows() {
			if merged.Values[in.Ref] = combine(in, offices); in.Type == TypeYesNo || in.Type == TypeChoice {
				merged.Values[in.Ref] = distinctAnswers(in, offices) // The total counts communes, not offices.
			}
			merged.gaps[in.Ref] = gapIf(in.Kind == Number &&
				slices.ContainsFunc(offices, func(p Part) bool { return in.pending(p.Values[in.Ref]) }))
		}
	}
	return merged
}

// distinctAnswers returns the answer on which offices agree, or all of theirs, as in "Có / Không".
func distinctAnswers(in *Input, offices []Part) string {
	var answers []string
	for _, office := range offices {
		if answer, _ := in.choice(office.Values[in.Ref]); answer != "" {
			answers = append(answers, answer)
		}
	}
	slices.Sort(answers)
	return strings.Join(slices.Compact(answers), " / ")
}
