package protection

import "github.com/vungxa/vungxa/node/base/jsontype"

// RecoverySheet is a sheet that a person has printed and typed back. The node keeps only a public key for it.
type RecoverySheet struct {
	Code  string `json:"code" maxLength:"200" doc:"As /recovery/new-code has drawn it."`
	Typed string `json:"typed" maxLength:"200" doc:"As a person has typed it from the paper."`
}

// Protection says what protects the data if the node's disk is stolen.
type Protection struct {
	Class    string         `json:"class" enum:"none,environment,key-file,password,unknown" doc:"What opens the store: the weakest of its key slots."`
	Says     jsontype.Label `json:"says" doc:"What that protects from, and what not."`
	Damaged  bool           `json:"damaged" doc:"A key slot is damaged."`
	Rotating bool           `json:"rotating" doc:"A change of the data key is unfinished."`
}
