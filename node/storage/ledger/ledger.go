// Package ledger maintains a node's logs: their hash chains, seals (signatures) and salts, the segments in which
// entries are sent, the gaps left by damage, and the entries from the losing side of a fork ([Aside]).
//
// It never merges an entry or reads a record's values; package engine does that. Functions run inside the caller's
// transaction. Methods of [Ledger] open their own transaction unless they are given one.
package ledger

import (
	"io"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Ledger manages the logs in one store, on behalf of the device that owns it.
type Ledger struct {
	Store  *store.Store
	Device crdt.Device
	Sign   func(message []byte) []byte // under the device's seal key
	Rand   io.Reader                   // for salts
	NowMS  func() int64
	// Write is the lock that all writers of the store share. Heads and CheckLate take it;
	// callers of the other methods that write must hold it.
	Write sync.Locker
	Tell  func() // wakes whoever waits for a change
}

// storedLog is a crdt.LogID as local items encode it, without the scope, which they store separately.
type storedLog struct {
	_           struct{} `cbor:",toarray"`
	Device      crdt.Device
	Incarnation crdt.Incarnation
	Class       uint8
}

func stored(log crdt.LogID) storedLog {
	return storedLog{Device: log.Device, Incarnation: log.Incarnation, Class: uint8(log.Class)}
}

func (l storedLog) in(scope string) crdt.LogID {
	return crdt.LogID{Device: l.Device, Incarnation: l.Incarnation, Scope: crdt.Scope(scope), Class: crdt.Class(l.Class)}
}
