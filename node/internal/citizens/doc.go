// Package citizens holds a province's public side, which needs no sign-in: the look-up of a dossier, open data, and
// the page of a hamlet's phone.
//
// This is a group, whose code is in the packages inside it. It imports only the groups below it, which
// node/README.md lists in order.
package citizens
