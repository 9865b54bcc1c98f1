// Package replica runs sync sessions with the peers that the node's operator has configured. It decides which peers to
// dial and when to retry, and respects connections that the operator has switched off ([Replica.SetCut]).
//
// Each peer has one goroutine and at most one session. A reconcile.Session makes the protocol's decisions. This package
// sends its frames over a [Conn], and reads from or writes to the [Log] as the session asks. Failed dials are retried
// with backoff and jitter. An incoming connection is accepted if the peer is on the list. It replaces any existing one,
// because only the dialling side knows that the old connection is dead. A session that doesn't end in time is
// abandoned, so that it can't keep the next one waiting.
//
// What a session remembers about its peer, and any partly received items, are saved in [Notes]. This happens when the
// session begins (so that the session counter is durable before the peer sees it), every ten seconds during a transfer,
// and when it ends. Notes that can't be read or saved are discarded.
//
// The package declares the interfaces that it needs (Log, Notes, Files, Carrier, Conn, Hear, and the functions in
// [Config]). Packages node/records/engine, sync/link and sync/hub implement them.
package replica
