package schema

import (
	"fmt"
	"math"

	"github.com/vungxa/vungxa/crdt/wire"
)

// cborNull is what a missing value is written as.
var cborNull = []byte{0xf6}

// Encode returns the value's canonical CBOR: null, text, bool, integer, or an array of texts. A decimal is an integer
// of ten-thousandths. v must have the field's Go form; anything else is a bug and panics.
func (f *Field) Encode(v any) []byte {
	if v == nil {
		return cborNull
	}
	if !f.fits(v) {
		panic(fmt.Sprintf("schema: %s is a %s and can't hold a %T", f.Name, f.Type, v))
	}
	b, err := wire.Marshal(v)
	if err != nil {
		panic(fmt.Sprintf("schema: %s: %v", f.Name, err))
	}
	return b
}

// Decode reads what Encode wrote. It checks only the value's type, so that a value written under another version of the
// pack, with other codes or limits, is still read. A value of another type is an error.
func (f *Field) Decode(b []byte) (any, error) {
	var raw any
	if err := wire.Unmarshal(b, len(b), &raw); err != nil {
		return nil, fmt.Errorf("field %s: %w", f.Name, err)
	}
	v := goForm(raw)
	if n, ok := v.(int64); ok && f.Type == Decimal {
		v = Fixed(n)
	}
	if v != nil && !f.fits(v) {
		return nil, fmt.Errorf("field %s: the stored value is no %s; it was written by a newer program or is damaged", f.Name, f.Type)
	}
	return v, nil
}

// EncodeElem gives the canonical CBOR of one item of a set.
func (f *Field) EncodeElem(item string) (b []byte, err error) {
	if f.Type == Files {
		b, err = encodeFile(item)
	} else {
		b, err = wire.Marshal(item)
	}
	if err != nil {
		return nil, fmt.Errorf("field %s: %w", f.Name, err)
	}
	return b, nil
}

// DecodeElem decodes one item of a set field from its canonical CBOR.
func (f *Field) DecodeElem(b []byte) (item string, err error) {
	if f.Type == Files {
		item, err = decodeFile(b)
	} else {
		err = wire.Unmarshal(b, len(b), &item)
	}
	if err != nil {
		return "", fmt.Errorf("field %s: an item: %w", f.Name, err)
	}
	return item, nil
}

// goForm converts a value from the CBOR decoder to the Go type that field values use, where there is one.
func goForm(raw any) any {
	switch v := raw.(type) {
	case uint64:
		if v <= math.MaxInt64 {
			return int64(v)
		}
	case []any:
		if list, ok := texts(v); ok {
			return list
		}
	}
	return raw
}

// fits reports whether a non-nil v has the Go form of the field's type. An empty text or list doesn't: it is written as
// null.
func (f *Field) fits(v any) bool {
	switch f.Type {
	case Text, Multiline, Code:
		s, ok := v.(string)
		return ok && s != ""
	case Date:
		s, _ := v.(string)
		_, ok := day(s)
		return ok
	case Bool:
		_, ok := v.(bool)
		return ok
	case Decimal:
		n, ok := v.(Fixed)
		return ok && n <= maxFixed && n >= -maxFixed
	case Integer, Money:
		n, ok := v.(int64)
		return ok && n <= maxInteger && n >= -maxInteger
	case Datetime:
		n, ok := v.(int64)
		return ok && n >= minMillis && n <= maxMillis
	case List, Files:
		l, ok := v.([]string)
		return ok && len(l) > 0
	}
	return false
}
