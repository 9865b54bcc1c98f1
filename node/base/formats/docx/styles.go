package docx

import (
	"cmp"
	"path"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// style is what this package needs to know of a style, including what it inherits.
type style struct {
	font        string
	list, level string   // of the numbered list that its paragraphs belong to
	indent      *element // if it overrides the list's
}

// styles has a template's styles by their ids. The empty id is that of a paragraph which names none.
type styles struct {
	byID        map[string]style
	defaultFont string
}

func (s styles) ofParagraph(paragraph *element) style {
	if named, ok := s.byID[paragraph.child("w:pPr").child("w:pStyle").get("w:val")]; ok {
		return named
	}
	return s.byID[""]
}

func (t *Template) readStyles() error {
	for _, rel := range t.relationships(t.main) {
		name := resolve(t.main, rel.get("Target"))
		if path.Base(rel.get("Type")) == "styles" && t.parts[name] != nil {
			root, err := t.limits.parse(t.parts[name], &t.nodes) // It is never changed, so the part is copied as it is.
			if err == nil {
				t.styles = stylesOf(root)
			}
			return err
		}
	}
	return nil
}

func stylesOf(root *element) styles {
	defaults := root.child("w:docDefaults").child("w:rPrDefault").child("w:rPr")
	all, unread := styles{map[string]style{}, fontOf(defaults)}, map[string]*element{}
	var read func(id string) style
	read = func(id string) style {
		if e := unread[id]; e != nil && id != "" {
			delete(unread, id) // first, in case it is based on itself
			all.byID[id] = read(e.child("w:basedOn").get("w:val")).changedBy(e)
		}
		return all.byID[id]
	}
	for _, e := range root.children {
		unread[e.get("w:styleId")] = e
	}
	var usual style
	for _, e := range root.children {
		if s := read(e.get("w:styleId")); e.get("w:type") == "paragraph" && e.get("w:default") == "1" {
			usual = s
		}
	}
	all.byID[""] = usual
	return all
}

// changedBy returns the style that a definition makes of the one that it is based on.
func (s style) changedBy(definition *element) style {
	format := definition.child("w:pPr")
	if list := format.child("w:numPr").child("w:numId"); list != nil {
		s.list, s.indent = list.get("w:val"), nil
	}
	s.level = cmp.Or(format.child("w:numPr").child("w:ilvl").get("w:val"), s.level)
	s.indent = cmp.Or(format.child("w:ind"), s.indent)
	s.font = cmp.Or(fontOf(definition.child("w:rPr")), s.font)
	return s
}

// fontOf returns the font that a run's format sets for Latin letters, or "".
func fontOf(format *element) string {
	fonts := format.child("w:rFonts")
	name := cmp.Or(fonts.get("w:hAnsiTheme"), fonts.get("w:hAnsi"), fonts.get("w:asciiTheme"), fonts.get("w:ascii"))
	return name[:min(len(name), 64)]
}

// The fonts of TCVN3 (.VnTime), VNI and VPS show other letters than Unicode has at the same codes.
var (
	oldFont  = lazyregexp.New(`(?i)^(\.?vn|vps)`)
	sansFont = lazyregexp.New(`(?i)arial|helve`)
)

const serifFont = "Times New Roman"

// unicodeFontFor returns the font that replaces an old one, or "" for any other.
func unicodeFontFor(font string) string {
	switch {
	case !oldFont.MatchString(font):
		return ""
	case sansFont.MatchString(font):
		return "Arial"
	}
	return serifFont
}

func fontsNamed(font string) *element {
	return newElement("w:rFonts", "w:ascii", font, "w:hAnsi", font, "w:eastAsia", font, "w:cs", font)
}

// withUnicodeFont returns the format for a value whose placeholder has some format, which may be nil.
func (t *Template) withUnicodeFont(format *element, around style) *element {
	font := fontOf(format)
	if id := format.child("w:rStyle").get("w:val"); id != "" {
		font = cmp.Or(font, t.styles.byID[id].font)
	}
	font = cmp.Or(font, around.font, t.styles.defaultFont)
	if unicodeFontFor(font) == "" {
		return format
	}
	changed := newElement("w:rPr")
	if format != nil {
		changed.add(format.children...)
	}
	changed.remove("w:rFonts")
	insertAfter(changed, fontsNamed(unicodeFontFor(font)), "w:rStyle")
	if strings.HasPrefix(font, ".") && strings.HasSuffix(font, "H") { // .VnTimeH and its like have only capitals.
		changed.remove("w:caps")
		insertAfter(changed, newElement("w:caps"), "w:rFonts", "w:b", "w:bCs", "w:i", "w:iCs")
	}
	return changed
}

var watermarkFont = lazyregexp.New(`font-family:["']?([^;"']*)["']?`)

func useUnicodeFontInWatermark(e *element) {
	look := e.get("style")
	if match := watermarkFont.FindStringSubmatch(look); match != nil && unicodeFontFor(match[1]) != "" {
		e.set("style", strings.Replace(look, match[0], `font-family:"`+unicodeFontFor(match[1])+`"`, 1))
	}
}
