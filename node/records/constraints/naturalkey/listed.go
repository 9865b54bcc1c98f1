package naturalkey

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
)

// typedWithin is how long after its reception a dossier may be typed into the official system.
const typedWithin = 30 * 24 * time.Hour

// TypedInTime reports whether the portal's date of receipt may belong to a reception. It counts calendar days, each in
// its own time zone, since a list may have no hours.
func TypedInTime(received, listed time.Time) bool {
	late := dayOf(listed).Sub(dayOf(received))
	return 0 <= late && late <= typedWithin
}

func dayOf(t time.Time) time.Time {
	year, month, day := t.Date()
	return time.Date(year, month, day, 0, 0, 0, 0, time.UTC)
}

// dayInCode is the layout of the date that stands before the serial number in a portal code.
const dayInCode = "060102"

// NationalCode returns the national part of a procedure's code, such as 1.001193 of 1.001193.000.00.00.H14.
func NationalCode(code string) string {
	parts := strings.SplitN(code, ".", 3)
	return strings.Join(parts[:min(2, len(parts))], ".")
}

// Dossier is what ties a reception to its row in the portal's list, apart from the person. It outlasts an erasure.
type Dossier struct {
	Code     string // the portal's, or "" if it has none yet
	FromList bool   // its own number is the portal's code, so no machine of the office received it

	procedure string
	day       time.Time // of receipt, or else the one in a list's code; zero if it is unknown
}

// HasLists reports whether a collection's records may come from the portal's list.
func HasLists(c *schema.Collection) bool {
	return c.OfficialField != "" && c.Person != nil && c.Clock != nil && c.KPI != nil
}

// DossierOf reads a record of a collection for which [HasLists] holds.
func DossierOf(c *schema.Collection, values map[string]any) Dossier {
	number, _ := values[c.CodeField].(string)
	code, _ := values[c.OfficialField].(string)
	procedure, _ := values[c.Clock.Procedure].(string)
	number = schema.OfficialCode(number)
	d := Dossier{Code: cmp.Or(code, number), FromList: number != "", procedure: NationalCode(procedure)}
	if ms := c.Moment(c.KPI.Received, values); ms != nil {
		d.day = dayOf(time.UnixMilli(*ms).In(c.Zone()))
	} else if end := strings.LastIndex(number, "-"); end >= len(dayInCode) {
		if day, err := time.Parse(dayInCode, number[end-len(dayInCode):end]); err == nil {
			d.day = day
		}
	}
	return d
}

// MayCopy reports whether d came from a list, and may be a reception that hasn't got its code.
func (d Dossier) MayCopy(reception Dossier) bool {
	if !d.FromList || reception.Code != "" || d.procedure != reception.procedure {
		return false
	}
	return !d.day.IsZero() && TypedInTime(reception.day, d.day)
}

// CopiesReceived returns two moments between which any dossier was received that may copy d, or that d may copy. They
// leave a day on each side for the time zone.
func (d Dossier) CopiesReceived() (from, to time.Time) {
	if from = d.day; d.FromList {
		from = from.Add(-typedWithin)
	}
	return from.AddDate(0, 0, -1), from.Add(typedWithin).AddDate(0, 0, 2)
}

// terms adds to a [Listed] value each quarter in which the list may date the dossier. Finished dossiers keep the key,
// so a common name would otherwise soon have more of them than an index compares.
func (d Dossier) terms(value string) []string {
	term := func(day time.Time) string { return fmt.Sprintf("%s\x00%d %d", value, day.Year(), (day.Month()-1)/3) }
	if d.FromList {
		return []string{term(d.day)}
	}
	return slices.Compact([]string{term(d.day), term(d.day.Add(typedWithin))})
}

// listedValue is the value of a [Listed] key. A list may write a name without its accents.
func listedValue(c *schema.Collection, values map[string]any) string {
	name, _ := values[c.Person.Name].(string)
	d := DossierOf(c, values)
	if name == "" || d.Code != "" && !d.FromList {
		return ""
	}
	return strings.Join(fold.Words(name), " ") + "\x00" + d.procedure
}

// listedMatch reports whether one of two records with the same [Listed] value may be the list's copy of the other.
func listedMatch(c *schema.Collection, a, b map[string]any) bool {
	number := func(values map[string]any) string { // A spreadsheet drops leading zeros.
		return strings.TrimLeft(normalize(c, c.Person.Number, values), "0")
	}
	x, y := DossierOf(c, a), DossierOf(c, b)
	return (x.MayCopy(y) || y.MayCopy(x)) && (number(a) == "" || number(b) == "" || number(a) == number(b))
}
