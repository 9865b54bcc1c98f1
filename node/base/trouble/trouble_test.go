package trouble

import (
	"fmt"
	"strings"
	"testing"
)

func TestBitsKeepTheirMeaning(t *testing.T) {
	const want = "[copied disk-full cannot-store damage files disk unflushed key-file identity refused clock-early " +
		"system-clock rollback temporary-codes view task task-retried unreadable drive backup-failed journal " +
		"sole-backup update firewall object-store database mirror recoveries crashes withheld unknown]"
	if got := fmt.Sprint(Set(1<<31 - 1).Codes()); got != want {
		t.Errorf("got %s", got)
	}
}

func TestDeclarationsAreDistinctAndCausesComeFirst(t *testing.T) {
	var taken Set
	for i, declared := range All {
		if Rank(declared.Code) != i || taken&declared.Set() != 0 || declared.Bit > 64 {
			t.Errorf("%s shares its code or its bit", declared.Code)
		}
		if declared.Gravity == Advisory && declared.Bit != 0 {
			t.Errorf("an older province would raise an alarm for %s", declared.Code)
		}
		taken |= declared.Set()
		for _, cause := range declared.ExplainedBy {
			if Rank(cause) >= i { // So no troubles can hide each other.
				t.Errorf("%s stands before its cause %s", declared.Code, cause)
			}
		}
	}
}

// A heartbeat has one bit for every drive that takes no backup, so the province can't tell a full one from the others.
func TestADrivesTroubleAllowsForAFullOne(t *testing.T) {
	for _, said := range []string{Of(Drive).Text.EN, Of(Drive).Detailed.EN} {
		if !strings.Contains(said, "full") {
			t.Errorf("it says %q", said)
		}
	}
}
