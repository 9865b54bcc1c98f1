package form

import (
	"cmp"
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
// A formula has a value if its results are added up, and "~12,5" is one that may be too large as well as too small.

// gapSigns begin the values that have each gap.
var gapSigns = []string{complete: "", atLeast: "≥", eitherWay: "~"}

func (r result) encode() string {
	n, _ := r.value.(float64)
	return gapSigns[r.gap] + FormatNumber(n)
}

// decodeResult reads what encode writes, and returns otherwise for anything else.
func decodeResult(value string, otherwise result) result {
	for g, sign := range slices.Backward(gapSigns) {
		if digits, found := strings.CutPrefix(value, sign); found {
			if n, isNumber := ParseNumber(digits); isNumber {
				return result{n, gap(g)}
			}
		}
	}
	return otherwise
}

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

// isPrivate reports whether not even a formula's result may tell the centre about an input.
func (in *Input) isPrivate() bool { return in.Withheld() == "list" || in.Withheld() == "communes" }

// sent returns the formulas whose sums a province sends, because the centre can't compute them from the other sums.
func (s *rules) sent() []Ref {
	return slices.DeleteFunc(slices.Clone(s.formulas), func(r Ref) bool {
		n, t := s.natures[r], s.form.stackAt(r)
		needed := n.rule == byResult || n.rule == linear && t != nil && n.has(beyondRow)
		return !needed || n.has(private) || t.Grows()
	})
}

func (in *Input) tallied() bool {
	return (in.Type == TypeYesNo || in.Type == TypeChoice) && len(in.Choices) > 0
}

// The least amount and the least count that may identify somebody.
const longAmount, longCount = 1e9, 1e7

// isLong reports whether one commune's number is long enough to be a citizen's identity number. Those have 12 digits,
// of which a number cell drops up to two leading zeros. The limit for counts, which are small, also catches telephone
// numbers and former identity numbers. It holds for amounts in large units too.
func (in *Input) isLong(value string) bool {
	n, _ := in.knownPart(value)
	if value == in.Preset || math.Abs(n) < longCount {
		return false
	}
	money, _ := in.ownMoneyUnit()
	isSmall := in.Type == TypeCount || in.Kind == Text || in.amountByUnit || money > 1
	return isSmall || math.Abs(n) >= longAmount
}

// unconfirmedNumber replaces a long number. Like any words for a number still to come, it makes its sums incomplete.
const unconfirmedNumber = "chưa xác nhận"

// Screen returns a function that prepares an office's answer for Sums. It leaves out each number that may identify a
// citizen, unless confirmed accepts it: those that are added up, those that formulas read, and the formulas' results.
func (f *Form) Screen() func(p Part, confirmed func(in *Input, value string) bool) Part {
	s := f.rules()
	sent := s.sent()
	inputs := slices.DeleteFunc(f.Inputs(nil), func(in *Input) bool {
		return in.Withheld() != "" && (len(sent) == 0 || !s.read[in.Ref] || in.isPrivate())
	})
	return func(p Part, confirmed func(*Input, string) bool) Part {
		out := Part{Commune: p.Commune, At: p.At, Values: Values{}, Undivided: p.Undivided, gaps: map[Ref]gap{}}
		for _, in := range inputs {
			value := p.Values[in.Ref]
			_, isNumber := ParseNumber(value)
			if !in.tallied() && in.isLong(value) && !confirmed(in, value) {
				value, out.gaps[in.Ref] = unconfirmedNumber, atLeast
			} else if in.Kind == Number && !isNumber && value != "" && value != in.Preset {
				out.gaps[in.Ref] = atLeast
			}
			out.Values[in.Ref] = value
		}
		if len(sent) > 0 {
			out.results = s.compute(&out)
		}
		for _, r := range sent {
			n, _ := out.results[r].value.(float64)
			if math.Abs(n) >= longAmount && !confirmed(s.describe(r), FormatNumber(n)) {
				out.results[r] = s.natures[r].missing()
			}
		}
		return out
	}
}

// Sums adds up the communes' answers in the inputs that aren't withheld, and their results of the formulas that the
// centre can't compute from those. Words for a number make its sum a lower bound. A sum that the province has switched
// off is sent as unknown.
func (f *Form) Sums(communes []Part) Values {
	sums := Values{}
	if len(communes) == 0 {
		return sums
	}
	a := f.rules().adder(communes, false)
	blanks := a.blanksInSums()
	for _, in := range cmp.Or(f.asSent, f).inputs {
		switch {
		case in.Withheld() != "":
		case in.tallied():
			sums[in.Ref] = countChoices(in, communes)
		case f.isSwitchedOff(in):
			sums[in.Ref] = result{gap: atLeast}.encode()
		default:
			sums[in.Ref] = addNumbers(in, communes, blanks[in.Ref])
		}
	}
	for _, r := range a.sent() {
		sums[r] = a.sum(r).encode()
	}
	return sums
}

// WithZeros returns the result of Sums with 0 for each sum of empty cells, and those zeros by themselves.
func (f *Form) WithZeros(sums Values) (all, zeros Values) {
	all, zeros = maps.Clone(sums), Values{}
	for _, in := range cmp.Or(f.asSent, f).inputs {
		if sum, isSent := sums[in.Ref]; isSent && sum == "" && in.Preset == "" {
			all[in.Ref], zeros[in.Ref] = "0", "0"
		}
	}
	return all, zeros
}

func addNumbers(in *Input, communes []Part, known gap) string {
	sum := result{gap: known}
	for _, p := range communes {
		if value := p.Values[in.Ref]; value != "" && value != in.Preset {
			n, _ := in.knownPart(value)
			_, isNumber := ParseNumber(value)
			sum = sum.plus(result{n, max(gapIf(!isNumber), p.gaps[in.Ref])})
		}
	}
	if sum.value == nil && (in.Preset != "" || sum.gap == complete) {
		return ""
	}
	return sum.encode()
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
// An older program sends no results of formulas, so those are missing.
func (s *rules) readSums(p Part) Part {
	sums := p.Values
	p.Values, p.gaps, p.choices, p.results = Values{}, map[Ref]gap{}, map[Ref][]int{}, map[Ref]result{}
	for r, n := range s.natures {
		if n.rule.added() {
			p.results[r] = n.missing()
		}
	}
	for _, r := range s.sent() {
		p.results[r] = decodeResult(sums[r], p.results[r])
	}
	for _, in := range s.form.inputs {
		switch value := sums[in.Ref]; {
		case in.Withheld() != "" || value == "":
			p.Values[in.Ref] = in.Preset
		case in.tallied():
			p.choices[in.Ref] = parseCounts(value, len(in.Choices)+1)
			p.Values[in.Ref] = addChoices(in, []Part{p})
		default:
			sum := decodeResult(value, result{0.0, atLeast})
			p.Values[in.Ref], p.gaps[in.Ref] = FormatNumber(sum.value.(float64)), sum.gap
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

// markWithheld keeps the template's formulas over withheld inputs from showing as 0.
func (b *Book) markWithheld() {
	for _, in := range b.form.inputs {
		if in.Kind == Number && in.Withheld() != "" || in.isPrivate() {
			b.gaps[in.Ref] = atLeast
		}
	}
}

// FillSums is like Fill, for the result of Sums.
func (f *Form) FillSums(province string, day time.Time, sums Values) (*Book, error) {
	s := f.rules()
	p, a := s.readSums(Part{Values: sums}), s.adder(nil, true)
	if len(sums) > 0 {
		a.parts = []Part{p}
	}
	for _, t := range f.Tables {
		if t.Shape == OwnRow {
			a.origins[t.At(0, 0)] = f.originsOf(t, &p)
		}
	}
	b, err := f.newBook(p.Values)
	if err != nil {
		return nil, err
	}
	maps.Copy(b.gaps, p.gaps)
	b.isTotal = true
	b.markWithheld()
	b.name(province, day)
	a.markConstants(b)
	a.replaceFormulas(b)
	b.fill()
	b.addReasons()
	return b, b.err
}

// NationalTotal is like Total, for provinces whose values come from Sums. name stands in place of the office's.
func (f *Form) NationalTotal(name string, day time.Time, provinces []Part, missing []string) (*Book, error) {
	s, parts := f.rules(), make([]Part, len(provinces))
	for i, p := range provinces {
		parts[i] = s.readSums(p)
	}
	return f.total(totalKind{name: name, details: "Từng tỉnh"}, day, s.adder(parts, true), missing)
}
