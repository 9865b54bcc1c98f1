package docx

import (
	"bufio"
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/formats/upload"
)

// element is an XML element. Without a name, it stands only for its text or its children. Names keep their prefixes, as
// in "w:p", because Word refers to prefixes in attribute values, and encoding/xml would replace them when it writes.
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

// parse reads a part, and returns its root. It adds the part's nodes to a count.
func (l limits) parse(content []byte, nodes *int) (*element, error) {
	return l.stream(content, nodes, nil)
}

// stream is like parse. Unless take is nil, it gets each element that has ended, after those around it. An element
// that it takes is left out of the count, and out of the tree with all that its parent holds so far.
func (l limits) stream(content []byte, nodes *int, take func(path []*element) bool) (*element, error) {
	for tag := range bytes.SplitSeq(content, []byte("<")) {
		if bytes.Count(tag, []byte("=")) > l.nodes { // The decoder reads all attributes of an element at once.
			return nil, errNodes
		}
	}
	decoder := xml.NewDecoder(bytes.NewReader(content))
	open, before := []*element{{}}, []int{0} // with the count at the start of each
	for *nodes <= l.nodes {
		token, err := decoder.RawToken()
		if errors.Is(err, io.EOF) && len(open) == 1 && len(open[0].children) == 1 {
			return open[0].children[0], nil
		}
		if err != nil {
			return nil, upload.ErrDamaged
		}
		parent := open[len(open)-1]
		switch token := token.(type) {
		case xml.StartElement:
			before = append(before, *nodes)
			*nodes += 1 + len(token.Attr)
			e := &element{name: qualified(token.Name), attrs: make([]attribute, 0, len(token.Attr))}
			for _, attr := range token.Attr {
				e.attrs = append(e.attrs, attribute{qualified(attr.Name), attr.Value})
			}
			parent.add(e)
			if open = append(open, e); len(open) > maxDepth {
				return nil, errDepth
			}
		case xml.EndElement:
			if parent.name != qualified(token.Name) {
				return nil, upload.ErrDamaged
			}
			parent.dropIndentation()
			last := len(open) - 1
			if take != nil && take(open[1:]) {
				open[last-1].children, *nodes = nil, before[last]
			}
			open, before = open[:last], before[:last]
		case xml.CharData:
			if *nodes++; len(open) > 1 {
				parent.add(&element{text: string(token)})
			}
		case xml.Directive: // A document type may define entities, and Word never writes one.
			return nil, upload.ErrDamaged
		default:
			*nodes++
		}
	}
	return nil, errNodes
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

// write leaves errors to the buffer, which keeps the first one until it is flushed.
func (e *element) write(out *bufio.Writer) {
	if e.name == "" {
		writeEscaped(out, e.text)
	} else {
		e.writeStart(out)
	}
	for _, child := range e.children {
		child.write(out)
	}
	if e.name != "" {
		e.writeEnd(out)
	}
}

func (e *element) writeStart(out *bufio.Writer) {
	writeAll(out, "<", e.name)
	for _, attr := range e.attrs {
		writeAll(out, " ", attr.name, `="`)
		writeEscaped(out, attr.value)
		writeAll(out, `"`)
	}
	writeAll(out, ">")
}

func (e *element) writeEnd(out *bufio.Writer) { writeAll(out, "</", e.name, ">") }

func writeAll(out *bufio.Writer, texts ...string) {
	for _, text := range texts {
		_, _ = out.WriteString(text)
	}
}

// escaper needn't drop any character: the decoder refuses those that XML can't hold, and printable drops them.
var escaper = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", `"`, "&#34;",
	"\t", "&#x9;", "\n", "&#xA;", "\r", "&#xD;")

func writeEscaped(out *bufio.Writer, text string) { _, _ = escaper.WriteString(out, text) }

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
	e.attrs = append(slices.Clip(e.attrs), attribute{name, value})
}

func (e *element) unset(names ...string) {
	isNamed := func(a attribute) bool { return slices.Contains(names, a.name) }
	if slices.ContainsFunc(e.attrs, isNamed) {
		e.attrs = slices.DeleteFunc(slices.Clone(e.attrs), isNamed)
	}
}

// erase makes an element stand for nothing, and unwrap only for its children.
func (e *element) erase()  { *e = element{} }
func (e *element) unwrap() { *e = element{children: e.children} }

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
	if len(e.children) == 1 {
		return e.children[0].text
	}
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

// isFormat reports whether an element only describes a run or a cell. Filled copies share these with the template.
func (e *element) isFormat() bool { return e.name == "w:rPr" || e.name == "w:tcPr" }

// eachOwn is like each, for a filled copy. It leaves out what the copy shares, and so must not change.
func (e *element) eachOwn(visit func(*element)) {
	if !e.isFormat() {
		visit(e)
		for _, child := range e.children {
			child.eachOwn(visit)
		}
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

// insertBefore adds a child before the first one that has one of some names, or at the end. Word insists on the order.
func insertBefore(parent, child *element, later ...string) {
	at := slices.IndexFunc(parent.children, func(e *element) bool { return slices.Contains(later, e.name) })
	if at < 0 {
		at = len(parent.children)
	}
	parent.children = slices.Insert(parent.children, at, child)
}

// insertAfter adds a child after the last one that has one of some names, or at the beginning.
func insertAfter(parent, child *element, earlier ...string) {
	at := len(parent.children)
	for at > 0 && !slices.Contains(earlier, parent.children[at-1].name) {
		at--
	}
	parent.children = slices.Insert(parent.children, at, child)
}

// ensure returns the child with a name. If there is none, it adds one as insertAfter does.
func (e *element) ensure(name string, earlier ...string) *element {
	if e.child(name) == nil {
		insertAfter(e, newElement(name), earlier...)
	}
	return e.child(name)
}

// find returns the child in which an attribute has a value, or nil.
func find(list *element, attribute, value string) *element {
	if i := slices.IndexFunc(list.children, func(e *element) bool { return e.get(attribute) == value }); i >= 0 {
		return list.children[i]
	}
	return nil
}
