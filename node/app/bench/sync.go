package bench

import (
	"errors"
	"time"
)

// SyncOptions selects what Sync measures.
type SyncOptions struct {
	Dir      string   // on the disk that the nodes use; a temporary directory is made in it
	Records  int      // of the first exchange
	Carriers []string // which of bundle, libp2p and thin; none: all
	Lines    []string // which links of SyncLines; none means all
	Up       string   // file with the uplink trace of a mobile connection; empty skips that link
	Down     string   // file with its downlink trace
	Seed     uint64   // of losses and of the records
	Now      func() time.Time
	Skipped  func(what, why string) // called for each measurement that is skipped
}

// The names of the sync transports that can be measured.
const (
	carrierLibp2p = "libp2p"
	carrierThin   = "thin"
	carrierBundle = "bundle"
)

// Names of the emulated links. The ruler link has a round trip of half a second and no other impairment, so its times
// are reported in round trips.
const (
	lineRuler     = "ruler"
	lineLAN       = "lan"
	lineSlow      = "64kbit_300ms_5pct"
	lineSatellite = "64kbit_1500ms_10pct"
	lineDrive     = "umts_drive"
)

// SyncLines lists the names of the emulated network links that Sync can measure on.
var SyncLines = []string{lineRuler, lineLAN, lineSlow, lineSatellite, lineDrive}

// Budgets of syncing, in bytes with IP and UDP headers; they are the thin link's.
const (
	budgetIdle   = 264
	budgetEdit   = 200 + 130
	budgetSaves  = 9262 / 2 // half of Automerge's on a LAN
	savesOffline = 300
	savesRecords = 100 // that these are spread over
)

// errNoTrace is the reason for skipping the mobile link.
var errNoTrace = errors.New("no trace is given (--up FILE --down FILE)")
