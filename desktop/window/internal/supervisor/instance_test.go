package supervisor

import (
	"path/filepath"
	"testing"
)

func TestLaterStartsReachTheFirstUntilItIsReleased(t *testing.T) {
	home := filepath.Join(t.TempDir(), "new")
	mustClaim := func(home string) *Instance {
		t.Helper()
		instance, err := Claim(home, ToShow)
		if instance == nil {
			t.Fatalf("a free folder wasn't claimed: %v", err)
		}
		t.Cleanup(instance.Release)
		return instance
	}
	first := mustClaim(home)
	mustClaim(home + "-other")
	for _, start := range []Start{ToShow, ToQuit, ToShow} {
		if second, err := Claim(home, start); second != nil || err != nil {
			t.Fatalf("a second start got %v, %v", second, err)
		}
		if got := <-first.starts; got != start {
			t.Errorf("got start %d, want %d", got, start)
		}
	}
	first.Release()
	mustClaim(home)
}
