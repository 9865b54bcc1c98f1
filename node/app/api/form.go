package api

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
)

type (
	list[T any]     = jsontype.List[T]
	optional[T any] = jsontype.Optional[T]
	label           = jsontype.Label
)

func labelOf(t node.Text) label { return label(t) }
