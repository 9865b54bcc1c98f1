// Package datadir reads and writes a node's data directory, except for the contents of its store.
//
// The directory contains:
//
//   - node.json, the node's configuration and its known peers;
//   - the key file (package keyring), and the device's own keys, which are encrypted with it;
//   - certificates and attachments;
//   - the store, and a marker file that records that a store was created;
//   - on a hub, the Raft log;
//   - while the node runs, control.json, by which the command line finds it.
package datadir
