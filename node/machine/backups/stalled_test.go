package backups

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestADriveThatHangsIsDisconnectedUntilItAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, drive, other, answer := newPC(t), t.TempDir(), t.TempDir(), make(chan error)
		testkit.Must(p.choose(drive))
		testkit.Must(p.choose(other))
		p.after(0)
		folder := p.folder(drive)
		p.make = func(ctx context.Context, request recovery.BackupOrder) (recovery.BackupReport, error) {
			hung := drivefs.Place(request.To).Do(func(drivefs.Step) error { return <-answer })
			equal(t, "it has stalled", errors.Is(hung, drivefs.ErrStalled), true)
			p.make = p.cfg.Make
			report, err := p.make(ctx, request)
			equal(t, "the failure", node.CodeOf(err), node.Unavailable)
			return report, err
		}
		p.after(day)
		p.wantBackups(other, "[1 2]")
		equal(t, "connected", p.destination().Connected, false)
		equal(t, "it says why", strings.Contains(p.destination().Problem.EN, "doesn't answer"), true)
		equal(t, "the sets for the journal", len(testkit.Must(p.Sets()).Own), 1)
		equal(t, "the set's folder", p.folder(drive), folder)

		close(answer)
		synctest.Wait()
		p.after(retryStalledAfter)
		p.wantBackups(drive, "[1 2]")
		equal(t, "all is well", p.destination().Connected && p.destination().Problem == nil, true)
	})
}
