package backups

import (
	"context"
	"strings"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/attach"
	"github.com/vungxa/vungxa/node/care"
	"github.com/vungxa/vungxa/node/internal/testkit"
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
	p.make = func(context.Context, care.BackupOrder) (care.BackupReport, error) {
		return care.BackupReport{Carried: []care.Finding{{}}}, syscall.ENOSPC
	}
	p.after(day)
	p.wantBackups(drive, "[1 2]")
}
