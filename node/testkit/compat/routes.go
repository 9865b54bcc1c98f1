package compat

import (
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/testkit/compat/outline"
)

// openAPI is the part of an OpenAPI 3.1 document that clients depend on.
type openAPI struct {
	Paths      map[string]map[string]operation
	Components struct{ Schemas map[string]*jsonSchema }
}

type operation struct {
	OperationID string
	Parameters  []struct {
		In, Name string
		Required bool
		Schema   *jsonSchema
	}
	RequestBody *body
	Responses   map[string]body
}

type body struct {
	Required bool
	Content  map[string]struct{ Schema *jsonSchema }
}

type jsonSchema struct {
	Ref                  string `json:"$ref"`
	Type                 any    // a name or a list of names
	Format, Pattern      string
	Enum                 []any
	AnyOf                []*jsonSchema
	Items                *jsonSchema
	Properties           map[string]*jsonSchema
	AdditionalProperties *jsonSchema
	Required             []string

	Minimum, Maximum, MinLength, MaxLength, MinItems, MaxItems, MaxProperties json.Number

	forbidden bool // the schema is false
}

// UnmarshalJSON also accepts the schemas true and false.
func (s *jsonSchema) UnmarshalJSON(text []byte) error {
	if string(text) == "true" || string(text) == "false" {
		s.forbidden = string(text) == "false"
		return nil
	}
	type fields jsonSchema
	return json.Unmarshal(text, (*fields)(s))
}

// describeRoutes returns the routes of an OpenAPI document.
func describeRoutes(document []byte) (*outline.Item, error) {
	var spec openAPI
	if err := json.Unmarshal(document, &spec); err != nil {
		return nil, fmt.Errorf("read the OpenAPI document: %w", err)
	}
	root := outline.New()
	request := schemaWriter{root, spec.Components.Schemas, "request"}
	response := schemaWriter{root, spec.Components.Schemas, "response"}
	for address, methods := range spec.Paths {
		for method, op := range methods {
			route := root.Child(strings.ToUpper(method)+":"+address).Set("id", op.OperationID)
			for _, p := range op.Parameters {
				request.write(route.Child(p.In+":"+p.Name).Mark("required", p.Required), p.Schema)
			}
			if op.RequestBody != nil {
				request.body(route.Child("body").Mark("required", op.RequestBody.Required), *op.RequestBody)
			}
			for status, b := range op.Responses {
				response.body(route.Child(status), b)
			}
		}
	}
	return root, nil
}

// schemaWriter describes schemas for one direction. A request may accept more than it did and a response may
// promise more than it did, so a type that travels both ways is described twice.
type schemaWriter struct {
	root      *outline.Item
	schemas   map[string]*jsonSchema
	direction string // "request" or "response"
}

func (w schemaWriter) body(it *outline.Item, b body) {
	for mediaType, content := range b.Content {
		w.write(it.Child(mediaType), content.Schema)
	}
}

func (w schemaWriter) write(it *outline.Item, s *jsonSchema) {
	if s == nil {
		return
	}
	for _, alternative := range s.AnyOf { // always a type or null
		w.write(it, alternative)
	}
	if s.Ref != "" {
		w.refer(it, path.Base(s.Ref))
	}
	w.types(it, s)
	if w.direction == "request" {
		writeLimits(it, s)
	}
	if s.Items != nil {
		w.write(it.Child("[]"), s.Items)
	}
	if s.AdditionalProperties != nil && !s.AdditionalProperties.forbidden {
		w.write(it.Child("*"), s.AdditionalProperties)
	}
	for name, property := range s.Properties {
		required := slices.Contains(s.Required, name)
		w.write(it.Child(name).Mark(w.pick("required", "always"), required), property)
	}
}

// refer points an item at a named schema, which is described on first use.
func (w schemaWriter) refer(it *outline.Item, schema string) {
	name := w.direction + ":" + schema
	it.Set("see", name)
	if w.root.Children["#"+name] == nil {
		w.write(w.root.Child("#"+name), w.schemas[schema])
	}
	maps.Copy(it.Attributes, w.root.Children["#"+name].Attributes)
	w.types(it, w.schemas[schema]) // not among those yet if the schema is recursive
}

func (w schemaWriter) types(it *outline.Item, s *jsonSchema) {
	names, several := s.Type.([]any)
	if !several {
		names = []any{s.Type}
	}
	for _, name := range names {
		if name == "null" {
			it.Mark(w.pick("takes-null", "nullable"), true)
		} else if name != nil {
			it.Set("type", fmt.Sprint(name))
		}
	}
	if s.Format != "int32" && s.Format != "int64" && s.Format != "double" { // these are the same in JSON
		it.Set("format", s.Format)
	}
	var values []string
	for _, value := range s.Enum {
		values = append(values, fmt.Sprint(value))
	}
	it.Set("one-of", strings.Join(values, "|"))
}

func (w schemaWriter) pick(inRequest, inResponse string) string {
	if w.direction == "request" {
		return inRequest
	}
	return inResponse
}

func writeLimits(it *outline.Item, s *jsonSchema) {
	it.Set("pattern", s.Pattern)
	for key, limit := range map[string]json.Number{
		"minimum": s.Minimum, "maximum": s.Maximum, "minLength": s.MinLength, "maxLength": s.MaxLength,
		"minItems": s.MinItems, "maxItems": s.MaxItems, "maxProperties": s.MaxProperties,
	} {
		it.Set(key, limit.String())
	}
}
