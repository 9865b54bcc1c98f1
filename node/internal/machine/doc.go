// Package machine holds the upkeep and protection of one machine: signing in, the audit and access logs, backups,
// updates and USB drives.
//
// This is a group, whose code is in the packages inside it. It imports only the groups below it, which
// node/README.md lists in order.
package machine
