// Package peers holds how a node finds, reaches and trusts other machines: addresses, discovery, transports, the
// province's checkpoints, and attachments in sync sessions.
//
// This is a group, whose code is in the packages inside it. It imports only the groups below it, which
// node/README.md lists in order.
package peers
