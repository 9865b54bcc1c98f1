// Package invitations enrols offices in a province. It keeps the key that certifies offices and the invitations by
// which they join, and defines the messages that are exchanged when one does.
//
// A joining office keeps its own key, its machines and all its data. The two sides cross-certify. The province
// certifies the office's key for that commune's machines, so that the hub trusts them. The office certifies the
// province's key, so that its machines trust the hub. Only these two certificates are needed, and no private key is
// ever transferred.
//
// A [Request] and its [Answer] are the same bytes over the network and on a USB drive. Each uses the invitation's
// secret to prove that its sender has the invitation letter.
package invitations
