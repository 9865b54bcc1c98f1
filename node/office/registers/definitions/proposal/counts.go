package proposal

import (
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
)

// At most so many counts of each kind are proposed. A person adds the others.
const (
	maxShares = 2
	maxSums   = 3
)

var nouns = lazyregexp.New(`(?:^| )(hộ|học sinh|trẻ|cơ sở|công trình|trường|tuyến)(?: |$)`)

// countsOf proposes the number of records, split by the first choice, the shares of what was ticked, and the sums
// that the file has too.
func countsOf(fields []definitions.Field, kinds []kind, columns []column) []definitions.Count {
	noun := "mục"
	if m := nouns.FindStringSubmatch(strings.ToLower(fields[0].Label)); m != nil {
		noun = m[1]
	} else if kinds[0] == kindName {
		noun = "người"
	}
	counts := []definitions.Count{{ID: 1, Label: "Số " + noun, Kind: definitions.CountRecords}}
	add := func(count definitions.Count) {
		count.ID, count.Label = len(counts)+1, shorten(count.Label, definitions.MaxLabel)
		counts = append(counts, count)
	}
	shares, sums := 0, 0
	for i, f := range fields {
		switch k := kinds[i]; {
		case f.Personal, f.Type == definitions.Text, f.Type == definitions.Multiline:
		case (f.Type == definitions.OneChoice || f.Type == definitions.Status) && counts[0].By == 0:
			counts[0].By = f.ID
		case k == kindYesNo && shares < maxShares:
			shares++
			add(definitions.Count{
				Label: "Tỷ lệ " + noun + " " + lowerFirst(f.Label), Kind: definitions.CountShare,
				Where: []definitions.Condition{{Field: f.ID, Is: definitions.IsYes}},
			})
		case k >= kindInteger && sums < maxSums && !isPercent(f) && columns[i].hasTotal():
			sums++
			add(definitions.Count{Label: sumLabel(f), Kind: definitions.CountSum, Field: f.ID})
		}
	}
	return counts
}

func isPercent(f definitions.Field) bool {
	return f.Unit == units.Percent || units.Own(strings.Split(f.Label, ": ")...) == units.Percent
}

// hasTotal reports whether the file adds a column up. A row of totals may also hold an average or a rate, but that is
// never above the largest value. A total that is out of date still shows that the column is added up.
func (c column) hasTotal() bool {
	var sum, largest float64
	for _, cell := range c.cells {
		if n, _, ok := numberIn(cell); ok {
			sum, largest = sum+n, max(largest, n)
		}
	}
	return slices.ContainsFunc(c.totals, func(cell sheet.Cell) bool {
		total, _, ok := numberIn(cell)
		return ok && (total > largest || math.Abs(total-sum) < 0.005)
	})
}

func sumLabel(f definitions.Field) string {
	label := "Tổng " + strings.TrimPrefix(lowerFirst(f.Label), "tổng ")
	if f.Unit != "" {
		label += " (" + f.Unit + ")"
	}
	return label
}

// lowerFirst leaves an abbreviation as it is.
func lowerFirst(label string) string {
	runes := []rune(label)
	if len(runes) > 1 && !unicode.IsUpper(runes[1]) {
		runes[0] = unicode.ToLower(runes[0])
	}
	return string(runes)
}
