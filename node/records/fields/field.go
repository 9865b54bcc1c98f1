package fields

import (
	"slices"

	"github.com/vungxa/vungxa/node/records/schema"
)

// Field is the name of a pack's field whose values have the type T.
type Field[T string | int64 | bool | []string] string

// The kinds of fields.
type (
	Text   = Field[string] // also a date or a code
	Number = Field[int64]  // an integer, or a time in milliseconds
	Flag   = Field[bool]
	List   = Field[[]string]
)

// Name returns the field's name in the pack.
func (f Field[T]) Name() string { return string(f) }

// Get returns the field's value in a record, or the zero value if it has none.
func (f Field[T]) Get(values map[string]any) T {
	v, _ := values[string(f)].(T)
	return v
}

// Lookup is like Get, and also reports whether the record has a value of the field's type.
func (f Field[T]) Lookup(values map[string]any) (T, bool) {
	v, ok := values[string(f)].(T)
	return v, ok
}

// Has reports whether the field has a value in a record. Unlike Get, it distinguishes 0 and false from nothing.
func (f Field[T]) Has(values map[string]any) bool { return values[string(f)] != nil }

// Set returns a value to write. An empty text or list clears the field, as it does when an officer saves one.
func (f Field[T]) Set(v T) Value {
	if list, isList := any(v).([]string); isList && len(list) == 0 || any(v) == "" {
		return Value{field: string(f)}
	}
	return Value{field: string(f), value: v}
}

// fits reports whether a field of the given type in the pack has values of type T.
func (Field[T]) fits(t schema.Type) bool {
	switch any(*new(T)).(type) {
	case string:
		return slices.Contains([]schema.Type{schema.Text, schema.Multiline, schema.Code, schema.Date}, t)
	case int64:
		return t == schema.Integer || t == schema.Datetime
	case bool:
		return t == schema.Bool
	}
	return t == schema.List
}

// anyField is a Field of any type.
type anyField interface {
	Name() string
	fits(schema.Type) bool
}

// Value is a field with the value to write in it.
type Value struct {
	field string
	value any
}

// In reports whether a record has this value already. It must not be that of a list.
func (v Value) In(values map[string]any) bool { return values[v.field] == v.value }

// Values returns values in the form that the engine takes. Of two values for one field, the later one counts.
func Values(values ...Value) map[string]any {
	byName := make(map[string]any, len(values))
	for _, v := range values {
		byName[v.field] = v.value
	}
	return byName
}
