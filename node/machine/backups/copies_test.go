package backups

import (
	"context"
	"strings"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestCopiesFindsALargeFileOnceAmongTheDailyBackups(t *testing.T) {
	p, scan := newPC(t), strings.Repeat("a scan ", 200_000)
	h, _, err := p.cfg.Node.Attached.Put(t.Context(), strings.NewReader(scan))
	check(t, err)
	testkit.Must(p.choose(t.TempDir()))
	testkit.Must(p.choose(t.TempDir()))
	p.after(0)
	check(t, p.cfg.Node.Attached.Evict(h))
	p.after(day)
	var whole []bool
	check(t, p.Copies(t.Context(), []attach.Hash{h, {1}}, func(_ attach.Hash, content []byte) error {
		whole = append(whole, string(content) == scan)
		return nil
	}))
	equal(t, "the copies", whole, "[true]")
}

func TestAFullDriveKeepsItsBackupsWhileOnlyTheyHaveAFile(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	testkit.Must(p.choose(drive))
	p.after(0)
	p.after(day)
	p.make = func(context.Context, recovery.BackupOrder) (recovery.BackupReport, error) {
		return recovery.BackupReport{Carried: []recovery.Finding{{}}}, syscall.ENOSPC
	}
	p.after(day)
	p.wantBackups(drive, "[1 2]")
}
