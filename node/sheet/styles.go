package sheet

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/sheet/oldfont"
)

// style is what a cell's formatting says about its meaning.
type style struct {
	font             oldfont.Font
	date             bool
	digits, decimals int // shown at least, as by the format 000000000000 or 0.000000
}

var (
	formatLiterals = regexp.MustCompile(`"[^"]*"|\[[^\]]*\]|[\\_*].`)
	formatZeros    = regexp.MustCompile(`^(0[0#]*)(?:\.(0+))?$`)
)

func (w *workbook) readStyles(part string) error {
	var all struct {
		Formats []struct {
			ID   int    `xml:"numFmtId,attr"`
			Code string `xml:"formatCode,attr"`
		} `xml:"numFmts>numFmt"`
		Fonts []struct {
			Name struct {
				Value string `xml:"val,attr"`
			} `xml:"name"`
		} `xml:"fonts>font"`
		Cells []struct {
			Format int  `xml:"numFmtId,attr"`
			Font   uint `xml:"fontId,attr"`
		} `xml:"cellXfs>xf"`
	}
	err := w.unmarshal(part, &all)
	formats := map[int]style{}
	for _, f := range all.Formats {
		formats[f.ID] = styleOf(f.Code)
	}
	for _, c := range all.Cells {
		s, own := formats[c.Format]
		if id := c.Format; !own { // the built-in formats of dates and times
			s.date = 14 <= id && id <= 22 || 27 <= id && id <= 36 || 45 <= id && id <= 47 || 50 <= id && id <= 58
		}
		if c.Font < uint(len(all.Fonts)) {
			s.font = oldfont.OfFont(all.Fonts[c.Font].Name.Value)
		}
		w.styles = append(w.styles, s)
	}
	return err
}

func styleOf(format string) style {
	bare := strings.ToLower(formatLiterals.ReplaceAllString(format, ""))
	if zeros := formatZeros.FindStringSubmatch(bare); zeros != nil && len(bare) < 32 {
		return style{digits: len(zeros[1]), decimals: len(zeros[2])}
	}
	return style{date: strings.ContainsAny(bare, "dmyh")}
}

// number reads a stored number as the person who typed it sees it.
func (w *workbook) number(stored string, s style) Cell {
	const lastDay = 2958465 // of the year 9999
	n, err := strconv.ParseFloat(stored, 64)
	switch {
	case err != nil:
		return Cell{Text: stored}
	case s.date && n >= 0 && n < 1:
		return Cell{Text: FromSerial(n).Format("15:04")}
	case s.date && n >= 1 && n <= lastDay:
		if w.from1904 {
			n += 1462
		}
		return Cell{Text: FromSerial(n).Format(DateLayout), Kind: Date}
	case math.Abs(n) >= 1e15: // Excel keeps 15 digits; the others are lost
		return Cell{Text: strconv.FormatFloat(n, 'E', -1, 64), Kind: Number}
	}
	n, _ = strconv.ParseFloat(strconv.FormatFloat(n, 'g', 15, 64), 64)
	text := strconv.FormatFloat(n, 'f', -1, 64)
	if shown := fmt.Sprintf("%0*.*f", s.digits, s.decimals, n); len(shown) > len(text) && (s.decimals > 0 || n == math.Trunc(n)) {
		text = shown
	}
	return Cell{Text: text, Kind: Number}
}

// A workbook counts days from the end of 1899.
const (
	serialOf1970 = 25569
	dayMS        = 24 * 60 * 60 * 1000
)

// FromSerial returns the clock reading that a workbook's count of days means, to the millisecond.
func FromSerial(days float64) time.Time {
	return time.UnixMilli(int64(math.Round((days - serialOf1970) * dayMS))).UTC()
}

// toSerial drops the fraction of a minute's last second. A spreadsheet would round it up, and so show the end of a
// day as the next day.
func toSerial(t time.Time) float64 {
	if t.Second() == 59 {
		t = t.Truncate(time.Second)
	}
	_, offset := t.Zone()
	return float64(t.UnixMilli()+int64(offset)*1000)/dayMS + serialOf1970
}
