package sheet

import (
	"cmp"
	"encoding/xml"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/oldfont"
)

// run is a piece of a cell's text, which may name a font of its own.
type run struct {
	text  string
	font  oldfont.Font
	named bool

	styled, struck bool // it has properties of its own, and they strike it through
}

// strikeOf returns how much of a text is struck through, given whether its cell's font is.
func strikeOf(runs []run, cell bool) Strike {
	struck, clear := false, false
	for _, r := range runs {
		if strings.TrimSpace(r.text) != "" {
			is := r.struck || cell && !r.styled
			struck, clear = struck || is, clear || !is
		}
	}
	switch {
	case struck && clear:
		return PartlyStruck
	case struck:
		return WhollyStruck
	}
	return NotStruck
}

// isOn reads the value of a property such as strike, which is on unless it says otherwise.
func isOn(value string) bool { return value != "0" && value != "false" }

// readRuns reads the text of a cell or a shared string up to the end of element, and reports whether it has a formula.
func readRuns(d *xml.Decoder, element string) (runs []run, formula bool, err error) {
	var next run
	var text []byte // of the open run, which comments may cut into any number of pieces
	inText, phonetic := false, false
	for {
		token, err := d.RawToken()
		if err != nil || ends(token, element) {
			return runs, formula, err
		}
		switch t := token.(type) {
		case xml.StartElement:
			switch t.Name.Local {
			case "t", "v":
				inText, text = !phonetic, text[:0]
			case "f":
				formula = true
			case "r":
				next = run{}
			case "rFont":
				next.font, next.named = oldfont.OfFont(attribute(t, "val")), true
			case "rPr":
				next.styled = true
			case "strike":
				next.struck = isOn(attribute(t, "val"))
			case "rPh":
				phonetic = true
			}
		case xml.CharData:
			if inText {
				text = append(text, t...)
			}
		case xml.EndElement:
			if inText && (len(text) > 0 || runs == nil) {
				next.text = unescape(string(text))
				runs = append(runs, next)
			}
			inText = false
		}
	}
}

// escaped is how a workbook writes a character that XML can't hold.
var escaped = lazyregexp.New(`_x[0-9A-Fa-f]{4}_`)

func unescape(text string) string {
	if !strings.Contains(text, "_x") {
		return text
	}
	return escaped.ReplaceAllStringFunc(text, func(code string) string {
		r, _ := strconv.ParseUint(code[2:6], 16, 16)
		return string(rune(r))
	})
}

func joined(runs []run) string {
	if len(runs) == 1 {
		return runs[0].text
	}
	var text strings.Builder
	for _, r := range runs {
		text.WriteString(r.text)
	}
	return text.String()
}

// textCell reads each run in its own font, or else in the cell's.
func (m *memo) textCell(runs []run, font oldfont.Font) Cell {
	shown := slices.Clone(runs)
	for i, r := range shown {
		if !r.named {
			r.font = font
		}
		shown[i].text = m.convert(conversion{r.text, r.font, true})
	}
	if slices.Equal(shown, runs) {
		return Cell{Text: joined(runs)}
	}
	return Cell{Text: joined(shown), Was: joined(runs)}
}

// sharedStrings are the texts that cells refer to by number.
type sharedStrings struct {
	texts []string
	mixed map[int][]run // the few that name an old font or strike text through
	size  int
}

func (w *workbook) readSharedStrings(r io.Reader) error {
	work := meter{file: w.content}
	return eachElement(work.markup(r), "sst", "si", func(d *xml.Decoder, _ xml.StartElement) error {
		runs, _, err := readRuns(d, "si")
		return cmp.Or(err, w.shared.add(runs))
	})
}

func (s *sharedStrings) add(runs []run) error {
	const overhead = 16 // bytes that a string takes beside its text
	if slices.ContainsFunc(runs, func(r run) bool { return r.font != oldfont.Unicode || r.struck }) {
		if s.mixed == nil {
			s.mixed = map[int][]run{}
		}
		s.mixed[len(s.texts)] = runs
	}
	text := joined(runs)
	s.texts = append(s.texts, text)
	if s.size += len(text) + overhead*max(1, len(runs)); s.size > maxStrings {
		return errTooManyStrings
	}
	return nil
}

// named returns a text by its number as .xlsx writes it.
func (s *sharedStrings) named(number string) ([]run, error) {
	i, err := strconv.Atoi(strings.TrimSpace(number))
	if err != nil {
		return nil, errBroken
	}
	return s.at(i)
}

func (s *sharedStrings) at(i int) ([]run, error) {
	if i < 0 || i >= len(s.texts) {
		return nil, errBroken
	}
	if runs, ok := s.mixed[i]; ok {
		return runs, nil
	}
	return []run{{text: s.texts[i]}}, nil
}
