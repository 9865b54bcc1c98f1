package payload

import "github.com/vungxa/vungxa/node/internal/base/jsontype"

// KeySlot is one way to open the encrypted store, such as a password or a key file.
type KeySlot struct {
	Number int    `json:"number"`
	Kind   string `json:"kind" enum:"password,key-file,environment,none,unknown,damaged,recovery-sheet,office-sheet,shared-passwords,province" doc:"none: a key beside the disk, which opens the store without asking."`
	Label  string `json:"label" doc:"What people call it."`
}

// Backups describes a node's latest backup and the possible destinations for the next.
type Backups struct {
	Last   jsontype.Optional[BackupNote] `json:"last" doc:"The newest; null: none is known."`
	Places jsontype.List[StickPlace]     `json:"places" doc:"Where a backup can go: a folder on each USB drive that is plugged in."`
}

// The newest backup's note is stored as a local item of this kind and name, by a backup and by a restore.
const BackupKind, LastBackup = "backup", "last"

// BackupNote is what a node remembers of its newest backup.
type BackupNote struct {
	To       string `json:"to" doc:"The directory."`
	MadeMS   int64  `json:"made_ms"`
	Recovery bool   `json:"recovery" doc:"A recovery key opens it, when this machine is gone."`
}

// BackupOrder is a request to make a backup in a directory.
type BackupOrder struct {
	To     string `json:"to" minLength:"1" maxLength:"4096" doc:"A directory, best on a USB drive or another disk. It is made, but not what it lies in."`
	NewKey bool   `json:"new_key,omitempty" doc:"Hand out another recovery key, where the first is lost."`
}

// BackupMade is the result of a backup.
type BackupMade struct {
	BackupNote
	Bytes       uint64               `json:"bytes" doc:"Written now."`
	RecoveryKey string               `json:"recovery_key" doc:"Of a first backup, or a new key: shown this once, to be printed or saved away from the backup. Else empty."`
	SameDisk    bool                 `json:"same_disk" doc:"It lies on the node's own disk, and is lost with it."`
	LeftOut     jsontype.List[Label] `json:"left_out" doc:"What is damaged here, and so not in it."`

	Carried int `json:"carried,omitempty" doc:"Files that have vanished here, and were taken from an older backup."`
}

// Damage summarizes the known corruption in the store.
type Damage struct {
	Count    int  // the number of damaged places
	ReadOnly bool // the extent is unknown, so the store accepts no saves
	SinceMS  *int64
}
