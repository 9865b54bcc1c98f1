// Package joining holds the founding of a node, and how a machine joins its office and an office its province.
//
// This is a group, whose code is in the packages inside it. It imports only the groups below it, which
// node/README.md lists in order.
package joining
