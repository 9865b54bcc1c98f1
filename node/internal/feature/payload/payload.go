// Package payload has the requests and answers that features exchange with the page and the command line through
// routes that package api serves. They lie here, below both, so that those features need not import the HTTP layer.
// Each file is named after the feature that uses it.
//
// These types are released under aliases in package api, and their names are those of the OpenAPI document. A feature
// that declares its own routes keeps its types to itself, so nothing new belongs here.
package payload

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/jsontype"
)

// Label is a text in both languages.
type Label struct {
	VI string `json:"vi" doc:"In Vietnamese."`
	EN string `json:"en" doc:"In English."`
}

// Text converts a label back to a node.Text, for callers outside the page.
func (l Label) Text() node.Text { return node.Text(l) }

// Trouble converts an error into a message for a person. The result is empty if err is nil.
func Trouble(err error) jsontype.Optional[Label] {
	if err == nil {
		return jsontype.Optional[Label]{}
	}
	return jsontype.Optional[Label]{Value: new(Label(node.Reason(err)))}
}
