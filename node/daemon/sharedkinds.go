package daemon

// sharedKinds are the kinds of local items that all members of a province hold alike.
var sharedKinds = []string{
	kindInvitation,
}
