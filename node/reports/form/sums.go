package form

import (
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

// This file reduces the communes' answers to what may leave a province, and adds that up at the centre. Sums are
// written from numbers alone, so no typed text can be in them. A value is a sum ("12,5"), a sum that lacks a part
// ("≥12,5"), or how many communes made each of the template's choices and how many were counted ("2/1/3").

const lowerBound = "≥"

// Withheld returns why an input's answers never leave the province: "list", "communes" (it is about one commune),
// "outside" (it is in no table), "rate", "moment" or "text". It returns "" if their sum or count may leave.
func (in *Input) Withheld() string {
	switch t := in.Table; {
	case t.Grows() || in.unnamed:
		return "list"
	case in.Commune != "" || slices.ContainsFunc(in.Heads, communeName.MatchString):
		return "communes"
	case in.Kind != Number && !in.tallied():
		return string(in.Kind)
	case t == nil:
		return "outside"
	}
	return ""
}

func (in *Input) tallied() bool {
	return (in.Type == TypeYesNo || in.Type == TypeChoice) && len(in.Choices) > 0
}

// MayIdentify reports whether one commune's number is long enough to be a citizen's identity number. Those have 12
// digits, of which a number cell drops up to two leading zeros. The limit for counts, which are small, also catches
// telephone numbers and former identity numbers.
func (in *Input) MayIdentify(value string) bool {
	n, _ := ParseNumber(value)
	return in.Kind == Number && value != in.Preset && (math.Abs(n) >= 1e9 || in.Type == TypeCount && math.Abs(n) >= 1e7)
}

// Sums adds up the communes' answers in the inputs that aren't withheld. Words for a number make its sum a lower bound.
func (f *Form) Sums(communes []Part) Values {
	sums := Values{}
	for _, in := range f.inputs {
		switch {
		case in.Withheld() != "":
		case in.tallied():
			sums[in.Ref] = countChoices(in, communes)
		default:
			sums[in.Ref] = addNumbers(in, communes)
		}
	}
	return sums
}

func addNumbers(in *Input, communes []Part) string {
	sum, prefix, answered := 0.0, "", false
	for _, p := range communes {
		value := p.Values[in.Ref]
		if value == "" || value == in.Preset {
			continue
		}
		n, isNumber := ParseNumber(value)
		if !isNumber || p.atLeast[in.Ref] {
			prefix = lowerBound
		}
		sum, answered = sum+n, true
	}
	if !answered && in.Preset != "" {
		return ""
	}
	return prefix + FormatNumber(sum)
}

func countChoices(in *Input, communes []Part) string {
	counts, counted := map[string]int{}, 0
	for _, p := range communes {
		choice, known := in.choice(p.Values[in.Ref])
		counts[choice]++
		if known || len(in.Choices) == 1 { // A box that isn't ticked means no.
			counted++
		}
	}
	var encoded strings.Builder
	for _, choice := range in.Choices {
		encoded.WriteString(strconv.Itoa(counts[choice]) + "/")
	}
	return encoded.String() + strconv.Itoa(counted)
}

// readSums turns a province's sums into the values that are shown. It ignores whatever Sums can't have written.
func (f *Form) readSums(p Part) Part {
	sums := p.Values
	p.Values, p.atLeast, p.choices = Values{}, map[Ref]bool{}, map[Ref][]int{}
	for _, in := range f.inputs {
		switch value := sums[in.Ref]; {
		case in.Withheld() != "" || value == "":
			p.Values[in.Ref] = in.Preset
		case in.tallied():
			p.choices[in.Ref] = parseCounts(value, len(in.Choices)+1)
			p.Values[in.Ref] = addChoices(in, []Part{p})
		default:
			value, partial := strings.CutPrefix(value, lowerBound)
			n, isNumber := ParseNumber(value)
			p.Values[in.Ref], p.atLeast[in.Ref] = FormatNumber(n), partial || !isNumber
		}
	}
	return p
}

// parseCounts returns nil unless a value consists of exactly n counts.
func parseCounts(value string, n int) (counts []int) {
	for text := range strings.SplitSeq(value, "/") {
		count, err := strconv.ParseUint(text, 10, 16)
		if err != nil {
			return nil
		}
		counts = append(counts, int(count))
	}
	if len(counts) != n {
		return nil
	}
	return counts
}

// addChoices is like tally, for provinces that have counted their communes' choices.
func addChoices(in *Input, provinces []Part) string {
	counts, counted := map[string]int{}, 0
	for _, p := range provinces {
		for i, n := range p.choices[in.Ref] {
			if i == len(in.Choices) {
				counted += n
			} else if slices.Index(in.Choices, in.Choices[i]) == i { // A template may list a choice twice.
				counts[in.Choices[i]] += n
			}
		}
	}
	if counted == 0 {
		return ""
	}
	return formatTally(in, counts, counted)
}

// markWithheld keeps the template's sums over withheld numbers from showing as 0.
func (b *Book) markWithheld() {
	for _, in := range b.form.inputs {
		if in.Kind == Number && in.Withheld() != "" {
			b.atLeast[in.Ref] = true
		}
	}
}

// FillSums is like Fill, for the result of Sums.
func (f *Form) FillSums(province string, day time.Time, sums Values) (*Book, error) {
	p := f.readSums(Part{Values: sums})
	b, err := f.newBook(p.Values)
	if err != nil {
		return nil, err
	}
	maps.Copy(b.atLeast, p.atLeast)
	b.isTotal = true
	b.markWithheld()
	b.name(province, day)
	b.fill()
	return b, b.err
}

// NationalTotal is like Total, for provinces whose values come from Sums. name stands in place of the office's.
func (f *Form) NationalTotal(name string, day time.Time, provinces []Part, missing []string) (*Book, error) {
	parts := make([]Part, len(provinces))
	for i, p := range provinces {
		parts[i] = f.readSums(p)
	}
	return f.total(totalKind{name: name, details: "Từng tỉnh", ofSums: true}, day, parts, missing)
}
