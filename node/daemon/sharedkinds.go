package daemon

import (
	"github.com/vungxa/vungxa/node/tokens"
)

// sharedKinds are the kinds of local items that all members of a province hold alike. A member stops at one
// of another kind, so a later program may write a new kind only once all members run it.
var sharedKinds = []string{
	kindInvitation,
	tokens.Kind,
}
