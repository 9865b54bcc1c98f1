package checkpointsync

import (
	"testing"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestRevocationTakesNoDateFromASignedLeap(t *testing.T) {
	now, nextYear := testkit.Start.UnixMilli(), testkit.Start.AddDate(1, 0, 0).UnixMilli()
	testkit.Equal(t, "after a leap", RevocationTime(nextYear, audit.Act{AtMS: now}), now)
	testkit.Equal(t, "without one", RevocationTime(now, audit.Act{AtMS: now - 5}), now)
	testkit.Equal(t, "without the event", RevocationTime(now, audit.Act{}), now)
}
