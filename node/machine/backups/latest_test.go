package backups

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestADriveWithAForgottenBackupIsReportedBeforeTheNextOne(t *testing.T) {
	p, drive := newPC(t), t.TempDir()
	var forgotten []int64
	p.cfg.KnowsMore = func(madeMS int64) error {
		forgotten = append(forgotten, madeMS)
		return nil
	}
	testkit.Must(p.choose(drive))
	p.after(0)
	image := testkit.Must(p.load())
	p.after(day)
	check(t, p.compareAll(t.Context()))
	equal(t, "forgotten backups", len(forgotten), 0)

	lostMS := p.now.UnixMilli()
	check(t, p.edit(func(plan *schedule) error { *plan = image; return nil }))
	check(t, p.compareAll(t.Context()))
	p.after(day)
	p.after(day)
	equal(t, "forgotten backups, at the start and before the next", forgotten, []int64{lostMS, lostMS})
}
