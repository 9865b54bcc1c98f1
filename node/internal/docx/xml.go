package docx

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strings"
)

// maxDepth limits the nesting of elements, and with it the recursion of everything that walks them.
const maxDepth = 120

// element is an XML element, or a piece of text if it has no name. Names keep their prefixes, as in "w:p", because
// Word refers to prefixes in attribute values, and encoding/xml would replace them when it writes.
type element struct {
	name     string
	attrs    []attribute
	children []*element
	text     string
	// placeholder is what stands between the braces, in a run that holds nothing else.
	placeholder string
}

type attribute struct{ name, value string }

// newElement returns an element with attributes, which are given as pairs of name and value.
func newElement(name string, attrs ...string) *element {
	e := &element{name: name}
	for pair := range slices.Chunk(attrs, 2) {
		e.set(pair[0], pair[1])
	}
	return e
}

// parse reads a part, and returns its root.
func parse(content []byte) (*element, error) {
	decoder := xml.NewDecoder(bytes.NewReader(content))
	open := []*element{{}}
	for {
		token, err := decoder.RawToken()
		if errors.Is(err, io.EOF) && len(open) == 1 && len(open[0].children) == 1 {
			return open[0].children[0], nil
		}
		if err != nil {
			return nil, ErrDamaged
		}
		parent := open[len(open)-1]
		switch token := token.(type) {
		case xml.StartElement:
			e := &element{name: qualified(token.Name)}
			for _, attr := range token.Attr {
				e.attrs = append(e.attrs, attribute{qualified(attr.Name), attr.Value})
			}
			parent.add(e)
			if open = append(open, e); len(open) > maxDepth {
				return nil, ErrDamaged
			}
		case xml.EndElement:
			if parent.name != qualified(token.Name) {
				return nil, ErrDamaged
			}
			parent.dropIndentation()
			open = open[:len(open)-1]
		case xml.CharData:
			if len(open) > 1 {
				parent.add(&element{text: string(token)})
			}
		case xml.Directive: // A document type may define entities, and Word never writes one.
			return nil, ErrDamaged
		}
	}
}

func qualified(name xml.Name) string {
	if name.Space == "" {
		return name.Local
	}
	return name.Space + ":" + name.Local
}

// dropIndentation removes the white space between child elements.
func (e *element) dropIndentation() {
	if slices.ContainsFunc(e.children, func(child *element) bool { return child.name != "" }) {
		e.children = slices.DeleteFunc(e.children, func(child *element) bool {
			return child.name == "" && strings.TrimSpace(child.text) == ""
		})
	}
}

const declaration = `<?xml version="1.0" encoding="UTF-8" standalone="yes"?>` + "\n"

// encode returns the part whose root e is.
func (e *element) encode() []byte {
	out := bytes.NewBufferString(declaration)
	e.write(out)
	return out.Bytes()
}

func (e *element) write(out *bytes.Buffer) {
	if e.name == "" {
		_ = xml.EscapeText(out, []byte(e.text)) // Writing to memory can't fail.
		return
	}
	e.writeStart(out)
	for _, child := range e.children {
		child.write(out)
	}
	e.writeEnd(out)
}

func (e *element) writeStart(out *bytes.Buffer) {
	out.WriteString("<" + e.name)
	for _, attr := range e.attrs {
		out.WriteString(" " + attr.name + `="`)
		_ = xml.EscapeText(out, []byte(attr.value))
		out.WriteByte('"')
	}
	out.WriteByte('>')
}

func (e *element) writeEnd(out *bytes.Buffer) { out.WriteString("</" + e.name + ">") }

func (e *element) add(children ...*element) *element {
	e.children = append(e.children, children...)
	return e
}

// get returns an attribute's value. Like child, it may be called on nil.
func (e *element) get(name string) string {
	if e != nil {
		for _, attr := range e.attrs {
			if attr.name == name {
				return attr.value
			}
		}
	}
	return ""
}

// set and unset never write into the old list of attributes, which copies of an element share.
func (e *element) set(name, value string) {
	e.unset(name)
	e.attrs = append(e.attrs, attribute{name, value})
}

func (e *element) unset(names ...string) {
	e.attrs = slices.DeleteFunc(slices.Clone(e.attrs), func(a attribute) bool { return slices.Contains(names, a.name) })
}

// child returns the first child with a name, or nil.
func (e *element) child(name string) *element {
	if e != nil {
		for _, child := range e.children {
			if child.name == name {
				return child
			}
		}
	}
	return nil
}

func (e *element) remove(names ...string) {
	e.children = slices.DeleteFunc(e.children, func(child *element) bool { return slices.Contains(names, child.name) })
}

// content returns the text that stands directly in the element.
func (e *element) content() string {
	var text strings.Builder
	for _, child := range e.children {
		text.WriteString(child.text)
	}
	return text.String()
}

// each calls visit for the element and all that it contains, in the order of the document.
func (e *element) each(visit func(*element)) {
	visit(e)
	for _, child := range e.children {
		child.each(visit)
	}
}

// shell returns a copy without children.
func (e *element) shell() *element { return &element{name: e.name, attrs: e.attrs, text: e.text} }

func (e *element) clone() *element {
	copied := e.shell()
	for _, child := range e.children {
		copied.add(child.clone())
	}
	return copied
}
