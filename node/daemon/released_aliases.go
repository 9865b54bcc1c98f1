package daemon

import (
	"github.com/vungxa/vungxa/node/care"
	"github.com/vungxa/vungxa/node/home"
)

// Aliases for types of packages home and care, which keep their released names working.
type (
	Config  = home.Config
	Commune = home.Commune
	Peer    = home.Peer
	Officer = home.Officer
	Terms   = home.Terms
	Keys    = home.Keys

	BackupOrder  = care.BackupOrder
	BackupReport = care.BackupReport
	Finding      = care.Finding
	Verified     = care.Verified
	RepairOrder  = care.RepairOrder
	Repaired     = care.Repaired
	Span         = care.Span
	RestoreOrder = care.RestoreOrder
	Restored     = care.Restored
)

// Aliases for functions of the same packages.
var (
	ReadConfig = home.ReadConfig
	ReadDevice = home.ReadDevice
	IsNode     = home.IsNode
	Enrol      = home.Enrol
	Introduce  = home.Introduce
	Lock       = home.Lock
	MayFound   = home.MayFound
	SameDisk   = home.SameDisk

	BackupPlace   = care.BackupPlace
	Inside        = care.Inside
	Unopened      = care.Unopened
	VerifyBackups = care.VerifyBackups
	OlderSays     = care.OlderSays
)
