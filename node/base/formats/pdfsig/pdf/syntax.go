package pdf

import (
	"bytes"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// A value is one of these types, an int, a []byte for a string, an []any for an array, or nil.
type (
	name    string
	keyword string // also a fraction, a closing bracket, and whatever makes no sense
	ref     int    // an object's number
	dict    map[name]any
)

// What the budget for memory is charged, beside the bytes of a string or a name.
const (
	valueCost = 64
	dictCost  = 384
	placeCost = 96
)

const (
	spaces     = " \n\r\t\f\x00"
	delimiters = "()<>[]{}/%"
)

// parser reads values from the file, or from a decompressed stream of it. Like a viewer, it skips over what is wrong.
type parser struct {
	file *File
	rest []byte
}

func (f *File) parserAt(data []byte, offset int) *parser {
	if offset < 0 || offset > len(data) {
		return &parser{f, nil}
	}
	return &parser{f, data[offset:]}
}

func (p *parser) done() bool { return len(p.rest) == 0 || p.file.exhausted() }

func (p *parser) take(n int) []byte {
	taken := p.rest[:min(n, len(p.rest))]
	p.rest = p.rest[len(taken):]
	p.file.scanned += len(taken) + 1
	return taken
}

// takeUntil takes the bytes before the first of some, or all that are left.
func (p *parser) takeUntil(stops string) []byte {
	n := 0
	for n < len(p.rest) && strings.IndexByte(stops, p.rest[n]) < 0 {
		n++
	}
	return p.take(n)
}

// skip takes white space and comments, and then a prefix if that follows. It reports whether it did.
func (p *parser) skip(prefix string) bool {
	for !p.done() {
		p.take(len(p.rest) - len(bytes.TrimLeft(p.rest, spaces)))
		if len(p.rest) == 0 || p.rest[0] != '%' {
			break
		}
		p.takeUntil("\r\n")
	}
	found := !p.done() && bytes.HasPrefix(p.rest, []byte(prefix))
	if found {
		p.take(len(prefix))
	}
	return found
}

// number takes a whole number that isn't negative. Otherwise it takes only white space, and returns -1.
func (p *parser) number() int {
	p.skip("")
	ahead := *p
	word := ahead.takeUntil(spaces + delimiters)
	if p.done() || len(word) == 0 || len(word) > 20 || word[0] < '0' || word[0] > '9' {
		return -1
	}
	n, err := strconv.ParseInt(string(word), 10, 32)
	if err != nil {
		return -1
	}
	*p = ahead
	return int(n)
}

// value takes the next value. It always takes something, unless the parser is done.
func (p *parser) value(depth int) any {
	p.file.memory += valueCost
	switch {
	case depth > maxDepth:
		p.file.memory = maxMemory + 1
		return nil
	case p.skip("<<"):
		return p.dict(depth + 1)
	case p.skip("["):
		return p.array(depth + 1)
	case p.skip("<"):
		return p.hexString()
	case p.skip("("):
		return p.literalString()
	case p.skip("/"):
		return p.name()
	case p.done():
		return nil
	}
	return p.word()
}

// word takes a number, a reference or a keyword.
func (p *parser) word() any {
	if n := p.number(); n >= 0 {
		if ahead := *p; ahead.skipGeneration("R") {
			*p = ahead
			return ref(n)
		}
		return n
	}
	word := p.takeUntil(spaces + delimiters)
	if len(word) == 0 {
		word = p.take(1)
	}
	return keyword(word[:min(len(word), len("endstream"))])
}

// skipGeneration reads what follows an object's number: its generation and a keyword.
func (p *parser) skipGeneration(word string) bool {
	generation := p.number()
	if generation < 0 || !p.skip(word) {
		return false
	}
	p.file.hasGenerations = p.file.hasGenerations || generation > 0
	return true
}

func (p *parser) dict(depth int) dict {
	p.file.memory += dictCost
	entries := dict{}
	for !p.skip(">>") && !p.done() {
		key := p.value(depth)
		if key, ok := key.(name); ok {
			entries[key] = p.value(depth)
		}
		if key == keyword("endobj") {
			break
		}
	}
	return entries
}

func (p *parser) array(depth int) (items []any) {
	for !p.skip("]") && !p.done() {
		items = append(items, p.value(depth))
	}
	return items
}

func (p *parser) name() name {
	raw := p.takeUntil(spaces + delimiters)
	raw = raw[:min(len(raw), 127)] // The standard allows no more.
	p.file.memory += len(raw)
	decoded := make([]byte, 0, len(raw))
	for i := 0; i < len(raw); i++ {
		c := raw[i]
		if c == '#' && i+2 < len(raw) {
			c = hexDigit(raw[i+1])<<4 | hexDigit(raw[i+2])
			i += 2
		}
		decoded = append(decoded, c)
	}
	return name(decoded)
}

// hexDigit returns a digit's value, or 0 for any other byte.
func hexDigit(c byte) byte { return byte(max(0, strings.IndexByte("0123456789abcdef", c|0x20))) }

func (p *parser) hexString() []byte {
	digits := p.takeUntil(">")
	p.take(1)
	p.file.memory += len(digits) / 2
	decoded, high := make([]byte, 0, len(digits)/2+1), true
	for _, c := range digits {
		switch {
		case strings.IndexByte(spaces, c) >= 0:
		case high:
			decoded, high = append(decoded, hexDigit(c)<<4), false
		default:
			decoded[len(decoded)-1] |= hexDigit(c)
			high = true
		}
	}
	return decoded
}

// literalString takes a string up to its closing parenthesis. It leaves escapes as they are, since it is only dates
// that are read from such strings.
func (p *parser) literalString() []byte {
	n := 0
	for open := 1; open > 0 && n < len(p.rest); n++ {
		switch p.rest[n] {
		case '\\':
			n++
		case '(':
			open++
		case ')':
			open--
		}
	}
	return bytes.TrimSuffix(p.take(n), []byte(")"))
}

var stringEscape = lazyregexp.New(`\\([0-7]{1,3}|.)`)

// Unescape resolves the escapes of a date: octal codes, and a backslash before a plain character.
func Unescape(date string) string {
	return stringEscape.ReplaceAllStringFunc(date, func(escape string) string {
		if code, err := strconv.ParseUint(escape[1:], 8, 8); err == nil {
			return string(rune(code))
		}
		return escape[1:]
	})
}
