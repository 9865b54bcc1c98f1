//go:build integration

package daemon_test

import (
	"path/filepath"
	"testing"

	"filippo.io/age"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/recovery"
)

// The first backup from the page hands out the key that opens it when the machine is gone;
// later ones don't, unless it is lost.
func TestABackupFromThePage(t *testing.T) {
	t.Parallel()
	dir, stick := filepath.Join(provision(t), "box"), t.TempDir()
	d := open(t, dir)
	defer closed(t, d)
	saveText(t, d, "Cần giữ")
	to := filepath.Join(stick, "box")
	if _, err := d.Backup(t.Context(), recovery.BackupOrder{To: to, Program: "test"}); err != nil { // by a command, without a recovery key
		t.Fatal(err)
	}
	var keys []string
	for _, o := range []backups.BackupOrder{{To: to}, {To: to}, {To: to, NewKey: true}} {
		made, err := d.BackUp(t.Context(), o)
		if err != nil || !made.Recovery {
			t.Fatalf("%+v, %v", made, err)
		}
		keys = append(keys, made.RecoveryKey)
	}
	if keys[0] == "" || keys[1] != "" || keys[2] == "" {
		t.Errorf("recovery keys were handed out %q; want one at first, and one when asked", keys)
	}
	if known, err := d.Backups(); err != nil || known.Last.Value == nil {
		t.Errorf("the newest backup: %+v, %v", known.Last, err)
	}
	for _, key := range []string{keys[0], keys[2]} {
		who, err := age.ParseX25519Identity(key)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := restore(filepath.Join(t.TempDir(), "new"), to, who); err != nil {
			t.Errorf("a key that was handed out doesn't restore: %v", err)
		}
	}
	if _, err := d.BackUp(t.Context(), backups.BackupOrder{To: filepath.Join(dir, "backups")}); node.CodeOf(err) != node.Invalid {
		t.Errorf("a backup within the node's own directory: %v", err)
	}
}
