package statute

import (
	"archive/zip"
	"cmp"
	"encoding/xml"
	"fmt"
	"strconv"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/node/base/formats/upload"
)

const listLevels = 9

// value is an element's attribute val.
type value struct{ Val string }

// UnmarshalXML refuses a long value, which would cost time again in every paragraph.
func (v *value) UnmarshalXML(d *xml.Decoder, e xml.StartElement) error {
	if v.Val = attribute(e, "val"); len(v.Val) > 1000 {
		return upload.ErrDamaged
	}
	return d.Skip()
}

// number returns a value between 0 and 9999, which keeps labels short, or otherwise fallback.
func (v value) number(fallback int) int {
	if n, err := strconv.Atoi(v.Val); err == nil && n >= 0 && n <= 9999 {
		return n
	}
	return fallback
}

type style struct {
	ID      string `xml:"styleId,attr"`
	Name    value  `xml:"name"`
	BasedOn value  `xml:"basedOn"`
	List    value  `xml:"pPr>numPr>numId"`
	Level   value  `xml:"pPr>numPr>ilvl"`

	Hidden      *value `xml:"rPr>vanish"`
	Struck      *value `xml:"rPr>strike"`
	StruckTwice *value `xml:"rPr>dstrike"`
	Align       *value `xml:"rPr>vertAlign"`
	Fonts       fonts  `xml:"rPr>rFonts"`
}

// look is what a run's formatting does to its meaning.
type look struct {
	bold, hidden, struck, struckTwice, raised, lifted bool
	fonts                                             fonts
}

// fonts names the font of a run's ASCII characters, and that of the others.
type fonts struct {
	ASCII string `xml:"ascii,attr"`
	Other string `xml:"hAnsi,attr"`
}

func (f *fonts) set(to fonts) { *f = fonts{cmp.Or(to.ASCII, f.ASCII), cmp.Or(to.Other, f.Other)} }

// show returns what a text looks like in these fonts, with one pointer for a row of unknown signs.
func (f *fonts) show(text string) string {
	var all strings.Builder
	last := ""
	for _, c := range text {
		font := f.Other
		if c <= unicode.MaxASCII {
			font = f.ASCII
		}
		if next := shown(c, font); next != seeOriginal || last != seeOriginal {
			all.WriteString(next)
			last = next
		}
	}
	return all.String()
}

func isOn(value string) bool { return value != "0" && value != "false" && value != "off" }

// apply gives a look what a style says, after what the styles say on which it is based.
func (l *lists) apply(to *look, id string, depth int) {
	s, ok := l.styles[id]
	if !ok || depth > 10 {
		return
	}
	l.apply(to, s.BasedOn.Val, depth+1)
	to.fonts.set(s.Fonts)
	for i, flag := range []*bool{&to.hidden, &to.struck, &to.struckTwice} {
		if set := []*value{s.Hidden, s.Struck, s.StruckTwice}[i]; set != nil {
			*flag = isOn(set.Val)
		}
	}
	if s.Align != nil {
		to.raised = s.Align.Val == "superscript"
	}
}

type listLevel struct {
	Index   uint      `xml:"ilvl,attr"`
	Start   value     `xml:"start"`
	Format  value     `xml:"numFmt"`
	Pattern value     `xml:"lvlText"`
	Style   value     `xml:"pStyle"`
	Restart value     `xml:"lvlRestart"`
	Decimal *struct{} `xml:"isLgl"`
}

type numberingPart struct {
	Definitions []struct {
		ID     string      `xml:"abstractNumId,attr"`
		Link   value       `xml:"numStyleLink"`
		Levels []listLevel `xml:"lvl"`
	} `xml:"abstractNum"`
	Lists []struct {
		ID         string `xml:"numId,attr"`
		Definition value  `xml:"abstractNumId"`
		Overrides  []struct {
			Index uint       `xml:"ilvl,attr"`
			Start value      `xml:"startOverride"`
			Level *listLevel `xml:"lvl"`
		} `xml:"lvlOverride"`
	} `xml:"num"`
}

// list is a numbered list. Lists of one definition go on counting from each other.
type list struct {
	levels   [listLevels]*listLevel
	restarts [listLevels]value // where a level starts when this list first uses it
	counts   *[listLevels]int  // each level's last number plus 1, or 0 before its first item
}

// lists writes the numbers that Word generates, which a file's text lacks.
type lists struct {
	styles map[string]style
	byID   map[string]*list
}

func decode(file *zip.File, into any) error {
	if file == nil {
		return nil
	}
	if file.UncompressedSize64 > maxPartBytes {
		return errTooLarge
	}
	content, err := upload.ReadPart(file)
	if err == nil && xml.Unmarshal(content, into) != nil {
		return upload.ErrDamaged
	}
	return err
}

func readLists(parts *upload.Zip) (*lists, error) {
	var numbering numberingPart
	var styles struct {
		All []style `xml:"style"`
	}
	err := cmp.Or(decode(parts.Part("word/numbering.xml"), &numbering), decode(parts.Part("word/styles.xml"), &styles))
	if err != nil {
		return nil, err
	}
	l := &lists{styles: map[string]style{}, byID: map[string]*list{}}
	for _, s := range styles.All {
		l.styles[s.ID] = s
	}
	definitions, links, definitionOf := map[string]list{}, map[string]string{}, map[string]string{}
	for _, d := range numbering.Definitions {
		defined := list{counts: new([listLevels]int)}
		for i, level := range d.Levels {
			defined.levels[min(level.Index, listLevels-1)] = &d.Levels[i]
		}
		definitions[d.ID], links[d.ID] = defined, l.styles[d.Link.Val].List.Val
	}
	for _, n := range numbering.Lists {
		definitionOf[n.ID] = n.Definition.Val
	}
	for _, n := range numbering.Lists {
		own, found := definitions[cmp.Or(definitionOf[links[n.Definition.Val]], n.Definition.Val)]
		for _, o := range n.Overrides {
			i := min(o.Index, listLevels-1)
			own.levels[i], own.restarts[i] = cmp.Or(o.Level, own.levels[i]), o.Start
		}
		if found {
			l.byID[n.ID] = &own
		}
	}
	return l, nil
}

// styleOf returns a style with the list that it inherits.
func (l *lists) styleOf(id string) style {
	s := l.styles[id]
	for parent, steps := s, 0; s.List.Val == "" && parent.BasedOn.Val != "" && steps < 10; steps++ {
		parent = l.styles[parent.BasedOn.Val]
		s.List, s.Level = parent.List, cmp.Or(s.Level, parent.Level)
	}
	return s
}

// next counts a paragraph, and returns its label, such as "Điều 3." or "b)".
func (l *lists) next(id, depth, styleID string) string {
	list := l.byID[id]
	if list == nil {
		return ""
	}
	at := min(value{depth}.number(0), listLevels-1)
	for i, level := range list.levels {
		if depth == "" && styleID != "" && level != nil && level.Style.Val == styleID {
			at = i
		}
	}
	own := list.levels[at]
	if own == nil {
		return ""
	}
	label := own.Pattern.Val
	for i, level := range list.levels {
		switch {
		case level == nil:
			continue
		case i > at:
			if at < level.Restart.number(i) {
				list.counts[i] = 0
			}
			continue
		case i == at && list.restarts[i].Val != "":
			list.counts[i], list.restarts[i] = list.restarts[i].number(1)+1, value{}
		case list.counts[i] == 0:
			list.counts[i] = level.Start.number(0) + 1
		case i == at:
			list.counts[i]++
		}
		format := level.Format.Val
		if own.Decimal != nil {
			format = "decimal"
		}
		label = strings.ReplaceAll(label, "%"+strconv.Itoa(i+1), numeral(list.counts[i]-1, format))
	}
	if own.Format.Val == "bullet" && strings.ContainsFunc(label, func(r rune) bool { return unicode.Is(unicode.Co, r) }) {
		return "-"
	}
	return label
}

// numeral writes a number as Word does. Its letters are English ones: authors type "đ)", or give it a list of its own,
// and the points after it must keep the letters by which they are cited.
func numeral(n int, format string) string {
	switch {
	case format == "none":
		return ""
	case format == "decimalZero":
		return fmt.Sprintf("%02d", n)
	case n < 1 || n > 399:
	case format == "lowerLetter":
		return strings.Repeat(string(rune('a'+(n-1)%26)), (n-1)/26+1)
	case format == "upperLetter":
		return strings.ToUpper(numeral(n, "lowerLetter"))
	case format == "lowerRoman":
		return strings.ToLower(numeral(n, "upperRoman"))
	case format == "upperRoman":
		units := []string{"", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"}
		tens := []string{"", "X", "XX", "XXX", "XL", "L", "LX", "LXX", "LXXX", "XC"}
		return strings.Repeat("C", n/100) + tens[n/10%10] + units[n%10]
	}
	return strconv.Itoa(n)
}
