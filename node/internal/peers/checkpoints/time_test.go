package checkpoints

import (
	"testing"

	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/internal/testkit"
)

func TestRevocationTakesNoDateFromASignedLeap(t *testing.T) {
	now, nextYear := testkit.Start.UnixMilli(), testkit.Start.AddDate(1, 0, 0).UnixMilli()
	testkit.Equal(t, "after a leap", RevocationTime(nextYear, acts.Act{AtMS: now}), now)
	testkit.Equal(t, "without one", RevocationTime(now, acts.Act{AtMS: now - 5}), now)
	testkit.Equal(t, "without the event", RevocationTime(now, acts.Act{}), now)
}
