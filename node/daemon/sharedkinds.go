package daemon

import "github.com/vungxa/vungxa/node/submit"

// sharedKinds are the kinds of local items that all members of a province hold alike.
var sharedKinds = []string{
	kindInvitation,
	submit.Kind,
}
