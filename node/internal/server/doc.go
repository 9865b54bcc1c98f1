// Package server holds what only the server of a province or of the centre runs: admitting and revoking, the cluster of
// members, monitoring, the object store and the uplink to the centre.
//
// This is a group, whose code is in the packages inside it. It imports only the groups below it, which
// node/README.md lists in order.
package server
