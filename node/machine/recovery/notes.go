package recovery

// The newest backup's note is stored as a local item of this kind and name, by a backup and by a restore.
const BackupKind, LastBackup = "backup", "last"

// BackupNote is what a node remembers of its newest backup.
type BackupNote struct {
	To       string `json:"to" doc:"The directory."`
	MadeMS   int64  `json:"made_ms"`
	Recovery bool   `json:"recovery" doc:"A recovery key opens it, when this machine is gone."`
}

// Damage summarizes the known corruption in the store.
type Damage struct {
	Count    int  // the number of damaged places
	ReadOnly bool // the extent is unknown, so the store accepts no saves
	SinceMS  *int64
}
