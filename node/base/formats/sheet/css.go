package sheet

import (
	"strings"

	"golang.org/x/net/html"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// look is what the styles of a web page's element say about its meaning.
type look struct{ struck, tinted, hidden bool }

func (l look) with(other look) look {
	return look{l.struck || other.struck, l.tinted || other.tinted, l.hidden || other.hidden}
}

// classes are the looks of a page's classes, by name. Only plain selectors such as .a and td.a are understood.
type classes map[string]look

var (
	cssComment  = lazyregexp.New(`(?s)/\*.*?\*/|<!--|-->`)
	cssSelector = lazyregexp.New(`^\w*\.([\w-]+)$`)
	colourNames = map[string]string{"red": "ff0000", "gray": "808080", "grey": "808080", "silver": "c0c0c0"}
)

// read adds the rules of a style sheet.
func (c classes) read(sheet string) {
	for rule := range strings.SplitSeq(cssComment.ReplaceAllString(sheet, ""), "}") {
		selectors, declarations, _ := strings.Cut(rule, "{")
		l := lookOf(declarations)
		for selector := range strings.SplitSeq(selectors, ",") {
			match := cssSelector.FindStringSubmatch(strings.TrimSpace(selector))
			if match != nil && l != (look{}) && len(c) < maxStyles {
				c[strings.Clone(match[1])] = c[match[1]].with(l)
			}
		}
	}
}

// of returns the look of an element.
func (c classes) of(t html.Token) (l look) {
	l.struck = t.Data == "s" || t.Data == "strike" || t.Data == "del"
	for _, a := range t.Attr {
		switch a.Key {
		case "class":
			for name := range strings.FieldsSeq(a.Val) {
				l = l.with(c[name])
			}
		case "style":
			l = l.with(lookOf(a.Val))
		case "color", "bgcolor":
			l = l.with(lookOf("color:" + a.Val))
		case "hidden":
			l.hidden = true
		}
	}
	return l
}

func lookOf(declarations string) (l look) {
	for declaration := range strings.SplitSeq(strings.ToLower(declarations), ";") {
		name, value, _ := strings.Cut(declaration, ":")
		switch value = strings.TrimSpace(value); strings.TrimSpace(name) {
		case "text-decoration", "text-decoration-line":
			l.struck = l.struck || strings.Contains(value, "line-through")
		case "text-line-through":
			l.struck = l.struck || value != "none"
		case "display":
			l.hidden = strings.HasPrefix(value, "none")
		case "color", "background", "background-color":
			if named, ok := colourNames[value]; ok {
				value = named
			}
			l.tinted = l.tinted || colour{RGB: strings.TrimPrefix(value, "#")}.isRedOrGrey()
		}
	}
	return l
}
