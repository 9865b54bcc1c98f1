package postgres

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAFailingDatabaseAndASilentExportAreNamedWhileTheyLast(t *testing.T) {
	server, now := testkit.NewWorld(t).Province("01290"), testkit.Now()
	start := func() *Mirrors { return NewMirrors(server, func() time.Time { return now }) }
	m := start()
	after := func(what string, wait time.Duration, want string, reports ...Report) {
		t.Helper()
		now = now.Add(wait)
		for _, r := range reports {
			testkit.Must(m.report(t.Context(), r))
		}
		var codes []trouble.Code
		for _, outage := range testkit.Must(m.Outages()) {
			codes = append(codes, outage.Code)
		}
		testkit.Equal(t, what, codes, want)
	}
	after("without a mirror", time.Hour, "[]")
	after("a mistyped address", 0, "[database]", Report{"typo", "no such host"})
	after("its correction", time.Hour, "[]", Report{Database: "a"}, Report{Database: "b"})
	after("one of two is down", time.Hour, "[database]", Report{"a", "refused"}, Report{Database: "b"})
	after("it is back", time.Minute, "[]", Report{Database: "a"})
	after("an export has died", silentAfter, "[mirror]", Report{Database: "a"})
	m = start()
	after("just after a restart", time.Minute, "[]")
	after("neither export is admitted", startsWithin, "[mirror mirror]")
	testkit.Must(m.forget(t.Context(), struct{}{}))
	after("one is given up", 0, "[]", Report{Database: "a"})
	after("the other is still watched", silentAfter, "[mirror]")
}
