// Package home reads and writes a node's directory, apart from what is inside its store.
//
// The directory has node.json (what the node is and whom it knows), the key file
// (package keyring), the device's own keys, sealed with it, certificates, the store and a
// mark that there is one, attachments, raft's log on a hub, and while the node runs
// control.json, by which the command line finds it.
package home
