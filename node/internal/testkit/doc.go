// Package testkit holds what tests and benchmarks share. None of it is in the program.
//
// This is a group, whose code is in the packages inside it. It imports only the groups below it, which
// docs/architecture.md lists in order.
package testkit
