// Package feature holds what every feature is built from: the part that plugs it into a node, its HTTP routes, and the
// records that a province sends to its communes.
//
// This is a group, whose code is in the packages inside it. It imports only the groups below it, which
// node/README.md lists in order.
package feature
