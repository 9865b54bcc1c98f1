package sheet

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/oldfont"
)

// style is what a cell's formatting says about its meaning.
type style struct {
	font             oldfont.Font
	date             bool
	digits, decimals int // shown at least, as by the format 000000000000 or 0.000000
	struck, tinted   bool
	month            bool   // a date that is shown without its day
	percent          bool   // the number is shown times 100
	before, after    string // literal texts around a number, as in 0" nghìn"
}

// colour is a font's or a fill's colour, in one of the three ways in which a workbook names it.
type colour struct {
	RGB     string  `xml:"rgb,attr"`
	Indexed int     `xml:"indexed,attr"`
	Theme   *int    `xml:"theme,attr"`
	Tint    float64 `xml:"tint,attr"`
}

// isRedOrGrey reports whether this is one of the colours with which people mark what no longer counts.
func (c colour) isRedOrGrey() bool {
	if c.Theme != nil { // the first two are white and black
		return *c.Theme == 0 && c.Tint < -0.1 || *c.Theme == 1 && c.Tint > 0.3
	}
	if rgb, err := strconv.ParseUint(shortened(c.RGB), 16, 32); err == nil {
		r, g, b := rgb>>16&0xff, rgb>>8&0xff, rgb&0xff
		return r >= 0xb0 && max(g, b) <= 0x50 || r == g && g == b && r >= 0x70 && r <= 0xdd
	}
	return slices.Contains([]int{2, 10, 22, 23, 55}, c.Indexed)
}

var (
	formatLiterals = lazyregexp.New(`"[^"]*"|\[[^\]]*\]|[\\_*].`)
	unquote        = strings.NewReplacer(`"`, "", `\`, "").Replace
	formatZeros    = lazyregexp.New(`^(0[0#]*)(?:\.(0+))?$`)
	formatAround   = lazyregexp.New(`^((?:"[^"]*"|\\.)*)(?:General|[0#,]*[0#](?:\.[0#]+)?)((?:"[^"]*"|\\.|` +
		` )*)(?:;|$)`)
)

// styleTable is the formatting that a workbook stores. It has the shape of the part of an .xlsx file.
type styleTable struct {
	Formats []formatEntry `xml:"numFmts>numFmt"`
	Fonts   []fontEntry   `xml:"fonts>font"`
	Fills   []fillEntry   `xml:"fills>fill"`
	Cells   []cellEntry   `xml:"cellXfs>xf"`
}

type formatEntry struct {
	ID   int    `xml:"numFmtId,attr"`
	Code string `xml:"formatCode,attr"`
}

type fontEntry struct {
	Name   property  `xml:"name"`
	Strike *property `xml:"strike"`
	Colour colour    `xml:"color"`
}

func (f fontEntry) isStruck() bool { return f.Strike != nil && isOn(f.Strike.Value) }

type property struct {
	Value string `xml:"val,attr"`
}

type fillEntry struct {
	Colour colour `xml:"patternFill>fgColor"`
}

type cellEntry struct {
	Format int  `xml:"numFmtId,attr"`
	Font   uint `xml:"fontId,attr"`
	Fill   uint `xml:"fillId,attr"`
}

// longestName is how much of a number format, a font's name or a colour is read. Excel allows no more.
const longestName = 255

func shortened(name string) string { return name[:min(len(name), longestName)] }

// styles returns the meaning of each cell format.
func (all *styleTable) styles() []style {
	styles := make([]style, 0, len(all.Cells))
	formats := map[int]style{}
	for _, f := range all.Formats {
		formats[f.ID] = styleOf(shortened(f.Code))
	}
	for _, c := range all.Cells {
		s, own := formats[c.Format]
		if id := c.Format; !own { // the built-in formats of dates and times
			s.date = 14 <= id && id <= 22 || 27 <= id && id <= 36 || 45 <= id && id <= 47 || 50 <= id && id <= 58
			s.month, s.percent = id == 17, id == 9 || id == 10
		}
		if c.Font < uint(len(all.Fonts)) {
			font := all.Fonts[c.Font]
			s.font, s.tinted = oldfont.OfFont(shortened(font.Name.Value)), font.Colour.isRedOrGrey()
			s.struck = font.isStruck()
		}
		s.tinted = s.tinted || c.Fill < uint(len(all.Fills)) && all.Fills[c.Fill].Colour.isRedOrGrey()
		styles = append(styles, s)
	}
	return styles
}

func styleOf(format string) style {
	bare := strings.ToLower(formatLiterals.ReplaceAllString(format, ""))
	s := style{percent: strings.HasSuffix(bare, "%")}
	if m := formatAround.FindStringSubmatch(format); m != nil && len(format) < 64 {
		s.before, s.after = unquote(m[1]), unquote(m[2])
	}
	if zeros := formatZeros.FindStringSubmatch(bare); zeros != nil && len(bare) < 32 {
		s.digits, s.decimals = len(zeros[1]), len(zeros[2])
		return s
	}
	s.date = strings.ContainsAny(bare, "dmyh")
	s.month = strings.Contains(bare, "m") && strings.Contains(bare, "y") && !strings.ContainsAny(bare, "dh")
	return s
}

// shown returns a number as its format shows it, if that says more than the number does.
func (s style) shown(n float64, text string) string {
	switch {
	case s.percent:
		return strconv.FormatFloat(n*100, 'g', 6, 64) + "%"
	case strings.TrimSpace(s.before+s.after) != "":
		return strings.TrimSpace(s.before + text + s.after)
	}
	return ""
}

// number reads a stored number as the person who typed it sees it.
func (c *catalog) number(stored string, s style) Cell {
	const lastDay = 2958465 // of the year 9999
	n, err := strconv.ParseFloat(stored, 64)
	switch {
	case err != nil:
		return Cell{Text: stored}
	case s.date && n >= 0 && n < 1:
		return Cell{Text: FromSerial(n).Format("15:04")}
	case s.date && n >= 1 && n <= lastDay:
		if c.from1904 {
			n += 1462
		}
		cell := Cell{Text: FromSerial(n).Format(DateLayout), Kind: Date}
		if s.month && FromSerial(n).Day() == 1 { // what Excel makes of a typed 12/2026
			cell.Shown = FromSerial(n).Format("1/2006")
		}
		return cell
	case math.Abs(n) >= 1e15: // Excel keeps 15 digits; the others are lost
		return Cell{Text: strconv.FormatFloat(n, 'E', -1, 64), Kind: Number}
	}
	n, _ = strconv.ParseFloat(strconv.FormatFloat(n, 'g', 15, 64), 64)
	text := strconv.FormatFloat(n, 'f', -1, 64)
	if shown := fmt.Sprintf("%0*.*f", s.digits, s.decimals, n); len(shown) > len(text) && (s.decimals > 0 || n == math.Trunc(n)) {
		text = shown
	}
	return Cell{Text: text, Kind: Number, Shown: s.shown(n, text)}
}

// isoDate reads a date that is stored as 2026-12-15T08:30:00.000, with or without its time.
func isoDate(stored string, s style) Cell {
	for _, layout := range []string{"2006-01-02T15:04:05", "2006-01-02 15:04:05", "2006-01-02T15:04", time.DateOnly} {
		t, err := time.Parse(layout, strings.TrimSuffix(stored, "Z"))
		switch {
		case err != nil:
			continue
		case t.Year() == 1899 && t.YearDay() >= 364: // the day that a time alone is given
			return Cell{Text: t.Format("15:04")}
		case s.month && t.Day() == 1:
			return Cell{Text: t.Format(DateLayout), Kind: Date, Shown: t.Format("1/2006")}
		}
		return Cell{Text: t.Format(DateLayout), Kind: Date}
	}
	return Cell{Text: stored}
}

// These convert between Unix time and a workbook's dates, which count days from the end of 1899.
const (
	serialOf1970 = 25569
	dayMS        = 24 * 60 * 60 * 1000
)

// FromSerial returns the clock reading that a workbook's count of days means, to the millisecond.
func FromSerial(days float64) time.Time {
	return time.UnixMilli(int64(math.Round((days - serialOf1970) * dayMS))).UTC()
}

// toSerial converts a time to a workbook's count of days. It drops the fraction of a minute's last second, which a
// spreadsheet would round up, and so show the end of a day as the next day.
func toSerial(t time.Time) float64 {
	if t.Second() == 59 {
		t = t.Truncate(time.Second)
	}
	_, offset := t.Zone()
	return float64(t.UnixMilli()+int64(offset)*1000)/dayMS + serialOf1970
}
