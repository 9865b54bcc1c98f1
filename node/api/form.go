package api

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/jsontype"
	"github.com/vungxa/vungxa/node/internal/feature/payload"
)

type (
	list[T any]     = jsontype.List[T]
	optional[T any] = jsontype.Optional[T]
	label           = payload.Label
)

func labelOf(t node.Text) label { return label(t) }
