package jsontype

import "github.com/vungxa/vungxa/node"

// Label is a text in both languages.
type Label struct {
	VI string `json:"vi" doc:"In Vietnamese."`
	EN string `json:"en" doc:"In English."`
}

// Text converts a label back to a node.Text, for callers outside the page.
func (l Label) Text() node.Text { return node.Text(l) }

// Reason converts an error into a message for a person. The result is empty if err is nil.
func Reason(err error) Optional[Label] {
	if err == nil {
		return Optional[Label]{}
	}
	return Optional[Label]{Value: new(Label(node.Reason(err)))}
}
