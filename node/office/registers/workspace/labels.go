package workspace

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Confidence is a schema.Confidence in JSON: how well a definition is backed by its source ("V", "S", "?" or null).
type Confidence schema.Confidence

// MarshalJSON implements json.Marshaler.
func (c Confidence) MarshalJSON() ([]byte, error) { return json.Marshal(jsontype.OrNull(string(c))) }

// Schema describes the type in the OpenAPI document as a nullable enumeration.
func (Confidence) Schema(huma.Registry) *huma.Schema {
	return &huma.Schema{Type: huma.TypeString, Nullable: true, Enum: []any{"V", "S", "?", nil}}
}

// ReasonOf returns an error's message in both languages.
func ReasonOf(err error) *jsontype.Label {
	reason := jsontype.Label(node.Reason(err))
	return &reason
}

// Joined puts the parts that aren't empty on one line.
func Joined(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), " · ")
}
