package api

import (
	"encoding/json"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/jsontype"
	"github.com/vungxa/vungxa/node/internal/feature/payload"
	"github.com/vungxa/vungxa/node/schema"
)

type (
	list[T any]     = jsontype.List[T]
	optional[T any] = jsontype.Optional[T]
	label           = payload.Label
)

// confidence is a schema.Confidence in JSON: how well a definition is backed by its source ("V", "S", "?" or null).
type confidence schema.Confidence

func (c confidence) MarshalJSON() ([]byte, error) { return json.Marshal(jsontype.OrNull(string(c))) }

// Schema describes the type in the OpenAPI document as a nullable enumeration.
func (confidence) Schema(huma.Registry) *huma.Schema {
	return &huma.Schema{Type: huma.TypeString, Nullable: true, Enum: []any{"V", "S", "?", nil}}
}

func labelOf(t node.Text) label { return label(t) }
