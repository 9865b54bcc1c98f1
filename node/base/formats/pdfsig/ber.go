package pdfsig

import (
	"bytes"
	"encoding/asn1"
)

// The tags that are told apart here.
const (
	tagSet   = 0x31
	tagKeyID = 0x80 // [0], primitive
	tagFirst = 0xa0 // [0], constructed

	constructed = 0x20
	maxNesting  = 32
)

// element is a value in ASN.1's basic encoding. Package encoding/asn1 doesn't do, because some signing programs leave
// lengths open. The zero element stands for one that is missing or broken.
type element struct {
	tag          byte
	content, raw []byte
}

// readElement returns the element at the start of some bytes.
func readElement(data []byte, depth int) element {
	if len(data) < 2 || depth > maxNesting {
		return element{}
	}
	start, length := 2, int(data[1])
	switch {
	case length == 0x80:
		return readOpenElement(data, depth)
	case length > 0x80:
		start, length = 2+length&0x7f, 0
		for _, digit := range data[2:min(start, len(data))] {
			length = min(length<<8|int(digit), len(data))
		}
	}
	if start+length > len(data) {
		return element{}
	}
	return element{data[0], data[start : start+length], data[:start+length]}
}

// readOpenElement returns an element that has no length, and ends with two zeros.
func readOpenElement(data []byte, depth int) element {
	end := 2
	for !bytes.HasPrefix(data[end:], []byte{0, 0}) {
		child := readElement(data[end:], depth+1)
		if child.raw == nil {
			return element{}
		}
		end += len(child.raw)
	}
	return element{data[0], data[2:end], data[:end+2]}
}

// maxChildren is more than any element that is read here has in a real signature.
const maxChildren = 32

func (e element) children() (all []element) {
	for rest := e.content; e.tag&constructed != 0 && len(all) < maxChildren; {
		child := readElement(rest, 0)
		if child.raw == nil {
			break
		}
		all, rest = append(all, child), rest[len(child.raw):]
	}
	return all
}

// at returns the element that a path of indexes leads to.
func (e element) at(path ...int) element {
	for _, i := range path {
		children := e.children()
		if i >= len(children) {
			return element{}
		}
		e = children[i]
	}
	return e
}

// tagged returns the first child with a tag.
func (e element) tagged(tag byte) element {
	for _, child := range e.children() {
		if child.tag == tag {
			return child
		}
	}
	return element{}
}

// oid returns the object identifier with which an algorithm or an attribute begins, in dotted form, or "".
func (e element) oid() string {
	var id asn1.ObjectIdentifier
	if _, err := asn1.Unmarshal(e.at(0).raw, &id); err != nil {
		return ""
	}
	return id.String()
}
