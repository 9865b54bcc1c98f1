// Package relay takes the centre's directives, report requests and rules through a province to its communes.
//
// The centre sends them with a province's own code, so each is a record in the province's uplink, like the one that a
// commune gets from its province. This package calls such a record a message. The days of a year's calendar are one
// message. The centre can amend or withdraw a message, which gives it a new edition.
//
// Nothing goes further by itself. Each edition waits until a person at the province passes it on or declines it.
// Passing on copies the records into the chosen communes' scopes, under the same keys and marked with their origin, so
// repeating it on any member gives no commune a second copy. The decision is saved after the copies, and so a message
// still waits after an interrupted attempt. No step compares clocks.
//
// The province's leader tells the centre each message's state and two counts. It names no commune and no officer.
package relay
