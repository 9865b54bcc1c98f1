package backups

import (
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
)

// KeySlot is one way to open the encrypted store, such as a password or a key file.
type KeySlot struct {
	Number int    `json:"number"`
	Kind   string `json:"kind" enum:"password,key-file,environment,none,unknown,damaged,recovery-sheet,office-sheet,shared-passwords,province" doc:"none: a key beside the disk, which opens the store without asking."`
	Label  string `json:"label" doc:"What people call it."`
}

// Backups describes a node's latest backup and the possible destinations for the next.
type Backups struct {
	Last   jsontype.Optional[recovery.BackupNote] `json:"last" doc:"The newest; null: none is known."`
	Places jsontype.List[usbdrive.StickPlace]     `json:"places" doc:"Where a backup can go: a folder on each USB drive that is plugged in."`
}

// BackupOrder is a request to make a backup in a directory.
type BackupOrder struct {
	To     string `json:"to" minLength:"1" maxLength:"4096" doc:"A directory, best on a USB drive or another disk. It is made, but not what it lies in."`
	NewKey bool   `json:"new_key,omitempty" doc:"Hand out another recovery key, where the first is lost."`
}

// BackupMade is the result of a backup.
type BackupMade struct {
	recovery.BackupNote
	Bytes       uint64                        `json:"bytes" doc:"Written now."`
	RecoveryKey string                        `json:"recovery_key" doc:"Of a first backup, or a new key: shown this once, to be printed or saved away from the backup. Else empty."`
	SameDisk    bool                          `json:"same_disk" doc:"It lies on the node's own disk, and is lost with it."`
	LeftOut     jsontype.List[jsontype.Label] `json:"left_out" doc:"What is damaged here, and so not in it."`

	Carried int `json:"carried,omitempty" doc:"Files that have vanished here, and were taken from an older backup."`
}
