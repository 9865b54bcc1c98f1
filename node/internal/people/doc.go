// Package people holds what an office knows of the people who live in its commune: households, residents, people who
// are recorded twice, and who is owed a pension.
//
// This is a group, whose code is in the packages inside it. It imports only the groups below it, which
// node/README.md lists in order.
package people
