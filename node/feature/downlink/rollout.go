package downlink

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/fleet"
)

// Commune is what a province knows of one of its communes.
type Commune struct {
	Code, Name string
	Joined     bool
	Region     int
	Line       string                        // the cable or mast that it shares
	HeardMS    int64                         // the last contact
	BackupMS   *int64                        // the newest backup; nil if none is known
	Machines   map[crdt.Device]fleet.Machine // that aren't revoked
}

// Outcome is what the machines of a commune have said of a register's version.
type Outcome struct {
	InUse bool   // the commune uses the version
	Fault string // what went wrong; empty if nothing did
}
