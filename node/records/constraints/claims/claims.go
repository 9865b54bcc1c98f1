// Package claims names the numbers that only one record of a collection should have: that of a document in its year,
// and that of an answer to a report. Machines that are apart may still give one twice, and no save can refuse that.
// So the search index has a row for each claim, and lists the records that share one (package subset).
package claims

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/records/schema"
)

// Version counts the changes to what [Of] returns, so that an index with other claims is rebuilt.
const Version = 1

// The collection of the answers to reports, and the fields with an answer's report and its number.
const answers, answerReport, answerNumber = "report_answers", "Ma", "Lan"

// Claim is something that no two records of a collection should share. An answer's has no year.
type Claim struct{ Year, What string }

// Fields returns the fields from which a collection's claims follow, or nil if its records have none.
func Fields(c *schema.Collection) []string {
	if n := c.Numbering; n != nil {
		return []string{n.Number, n.Series, n.Date}
	}
	if c.ID == answers {
		return []string{answerReport, answerNumber}
	}
	return nil
}

// Of returns the claims of a record whose collection has [Fields].
//
// A document claims its printed number and its place in a series. They count in the year of its date, where a reader
// sees them, and in the year for which they were given. Those differ after a wrong clock's date was corrected, or if a
// restored machine has numbered the document again in January.
func Of(c *schema.Collection, madeMS int64, values map[string]any) (all []Claim) {
	if c.Numbering == nil {
		return []Claim{{What: fmt.Sprint(values[answerReport], " ", values[answerNumber])}}
	}
	number, _ := values[c.Numbering.Number].(string)
	if number == "" {
		return nil
	}
	run, _ := values[c.Numbering.Series].(string)
	series, givenFor, isGiven := strings.Cut(run, "/")
	digits, _, _ := strings.Cut(number, "/")
	digits, _, _ = strings.Cut(digits, "-") // The Party writes 47-KH/ĐU.
	dated := Year(c, madeMS, values)
	for _, year := range slices.Compact([]string{dated, cmp.Or(givenFor, dated)}) {
		all = append(all, Printed(year, number))
		if place, err := strconv.ParseInt(digits, 10, 64); err == nil && isGiven {
			all = append(all, Place(series+"/"+year, place))
		}
	}
	return all
}

// Year returns the year of a document's date, or else that in which it was made.
func Year(c *schema.Collection, madeMS int64, values map[string]any) string {
	return time.UnixMilli(*cmp.Or(c.Moment(c.Numbering.Date, values), &madeMS)).In(c.Zone()).Format("2006")
}

// Printed is the same for two numbers that a reader takes for one: "5/QĐ-UBND" and "05/qđ-UBND" of one year.
func Printed(year, number string) Claim {
	return Claim{year, strings.TrimLeft(strings.ToUpper(strings.Join(strings.Fields(number), "")), "0")}
}

// Place is the same for two numbers of one run, which is "SERIES/YEAR", whatever their symbols.
func Place(run string, number int64) Claim {
	series, year, _ := strings.Cut(run, "/")
	return Claim{year, fmt.Sprintf("%s %d", series, number)}
}
