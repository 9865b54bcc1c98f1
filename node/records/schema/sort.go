package schema

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/collation"
)

// The first byte of a sort key. Missing values stand after all others in
// ascending order; a reader that goes backwards and wants them last again reads
// the keys that begin with SortPresent first.
const (
	SortPresent = 0x01
	SortMissing = 0xff
)

// SortKey returns bytes that sort as the values do. Texts follow the CLDR collation for Vietnamese. So do codes, but
// with runs of digits as numbers (10 follows 9). People's names sort by the last word first, numbers, dates and times
// by value, and false before true. Missing values come last.
func (f *Field) SortKey(v any) []byte {
	key := []byte{SortPresent}
	switch v := v.(type) {
	case string:
		switch {
		case f.Type == Date:
			return append(key, v...)
		case f.Generated == GeneratedYearly:
			return append(key, yearlyKey(v)...)
		case f.Person:
			return append(key, personKey(v)...)
		case f.Type == Code, f.Consecutive:
			return append(key, collation.NumericKey(v)...)
		}
		return append(key, collation.Key(v)...)
	case int64:
		return binary.BigEndian.AppendUint64(key, uint64(v)^1<<63)
	case Fixed:
		return f.SortKey(int64(v))
	case bool:
		if v {
			return append(key, 1)
		}
		return append(key, 0)
	}
	return []byte{SortMissing}
}

var yearly = lazyregexp.New(`^([1-9]\d{0,9})-(\d)/(\d{4})$`)

// yearlyKey orders numbers such as 117-1/2026 by year, book and count.
func yearlyKey(number string) []byte {
	if m := yearly.FindStringSubmatch(number); m != nil {
		number = fmt.Sprintf("%s/%s-%010s", m[3], m[2], m[1])
	}
	return collation.Key(number)
}

// personKey compares the last word of a name, including its tones, then the middle words, and then the first.
func personKey(name string) []byte {
	words := strings.Fields(name)
	if len(words) < 2 {
		return collation.Key(name)
	}
	last := len(words) - 1
	middle := strings.Join(words[1:last], " ")
	return slices.Concat(collation.Key(words[last]), collation.Key(middle), collation.Key(words[0]))
}
