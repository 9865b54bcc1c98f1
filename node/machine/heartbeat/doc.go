// Package heartbeat keeps heartbeats: this machine's own, measured at most once an hour, and those received from other
// machines. Package fleet defines their format, and calls a heartbeat a Beat. They are exchanged with peers in sync
// sessions and in USB bundles, as side messages (replica.Asides).
//
// The newest heartbeat is sent with the first message of a sync session. The receiver replies with what it has and
// which gap it wants filled, and those older heartbeats are sent when the connection is idle. A machine reports to the
// province's hub. Only while it has no connection to the hub does it report to the office's other machines, which then
// relay its heartbeats. The main machine always gives them its own and the others' newest, which is how they know of
// its backups and of a silent colleague.
// A province's members merge what each of them has received (members.go).
package heartbeat
