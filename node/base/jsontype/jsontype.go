// Package jsontype has the generic types that make the API's JSON agree with its OpenAPI document.
//
// Go encodes a nil slice as null, and huma describes a pointer to a struct as never null. The page's types are
// generated from the document, so an answer uses [List] and [Optional] instead.
package jsontype

import (
	"encoding/json"
	"reflect"

	"github.com/danielgtaylor/huma/v2"
)

// List is an array that is never null, neither in an answer nor in the document.
type List[T any] []T

// MarshalJSON implements json.Marshaler.
func (l List[T]) MarshalJSON() ([]byte, error) {
	if l == nil {
		return []byte("[]"), nil
	}
	return json.Marshal([]T(l))
}

// Schema implements huma.SchemaProvider.
func (List[T]) Schema(r huma.Registry) *huma.Schema {
	return &huma.Schema{Type: huma.TypeArray, Items: r.Schema(reflect.TypeFor[T](), true, "")}
}

// Optional is an object or null. Huma doesn't document a pointer to a struct as that.
type Optional[T any] struct{ Value *T }

// Get returns the value, or false if there is none.
func (o Optional[T]) Get() (v T, ok bool) {
	if o.Value == nil {
		return v, false
	}
	return *o.Value, true
}

// MarshalJSON implements json.Marshaler.
func (o Optional[T]) MarshalJSON() ([]byte, error) { return json.Marshal(o.Value) }

// UnmarshalJSON implements json.Unmarshaler.
func (o *Optional[T]) UnmarshalJSON(b []byte) error { return json.Unmarshal(b, &o.Value) }

// Schema implements huma.SchemaProvider.
func (Optional[T]) Schema(r huma.Registry) *huma.Schema {
	return &huma.Schema{AnyOf: []*huma.Schema{r.Schema(reflect.TypeFor[T](), true, ""), {Type: "null"}}}
}

// OrNull returns a pointer to s, or nil if s is empty, so that JSON shows null.
func OrNull(s string) *string {
	if s == "" {
		return nil
	}
	return &s
}
