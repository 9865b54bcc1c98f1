package timekeeper

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/audit/auditlog"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

var today = time.Date(2026, 12, 30, 1, 0, 0, 0, time.UTC)

// startedAt returns a node that last ran today, and its audit events. A role is named after its one right.
func startedAt(t *testing.T, system time.Time) (*Service, *[]audit.Act) {
	machine, events := clocktest.New(t, today), new([]audit.Act)
	machine.Reboot(system)
	return &Service{
		Env: part.Env{
			Clock: machine.Clock, Log: slog.New(slog.DiscardHandler),
			Audit: func(_ context.Context, event audit.Act) error {
				*events = append(*events, event)
				return nil
			},
		},
		ConsoleUser: func() string { return "console:root" },
		Rights:      func(roles []string) []schema.Right { return []schema.Right{schema.Right(roles[0])} },
	}, events
}

func answer(t *testing.T, s *Service, right schema.Right, now time.Time) (ClockState, error) {
	caller := route.Caller{Officer: auth.Officer{Name: "Hoa", Roles: []string{string(right)}}}
	return s.post(t.Context(), caller, &struct{ Body ClockAnswer }{ClockAnswer{now.UnixMilli()}})
}

func TestOfficerAnswersADoubtAndCorrectsHerAnswer(t *testing.T) {
	nextYear, tomorrow := today.AddDate(1, 0, 0), today.AddDate(0, 0, 1)
	s, events := startedAt(t, nextYear)
	testkit.Equal(t, "the doubt", testkit.Must(answer(t, s, schema.Write, nextYear)).Doubt, "")
	testkit.Equal(t, "the time", testkit.Must(answer(t, s, schema.Write, tomorrow)).NowMS, tomorrow.UnixMilli())
	testkit.Equal(t, "the second event", auditlog.Sentence(testkit.Pack(t), (*events)[1]).EN,
		"Hoa set the time to 31/12/2026 08:00; Vùng Xa had taken it to be 30/12/2027 08:00, "+
			"and the system's clock said 30/12/2027 08:00.")
}

func TestOnlyAnAdministratorSetsATrustedClockOrAServers(t *testing.T) {
	for name, c := range map[string]struct {
		system   time.Time
		isServer bool
		right    schema.Right
	}{
		"a trusted clock": {today, false, schema.Write},
		"a server":        {today.AddDate(1, 0, 0), true, schema.Write},
		"a reader":        {today.AddDate(1, 0, 0), false, schema.Read},
	} {
		s, events := startedAt(t, c.system)
		s.IsServer = c.isServer
		_, err := answer(t, s, c.right, today.Add(-time.Hour))
		testkit.Equal(t, name, node.CodeOf(err), node.Forbidden)
		testkit.Equal(t, name+": the time stays", s.Clock.Now().Equal(today), true)
		testkit.Must(answer(t, s, schema.Manage, today))
		testkit.Equal(t, name+": the events", len(*events), 1)
	}
}

func TestCommandOnlyReadsUnlessItConfirms(t *testing.T) {
	later := today.AddDate(0, 2, 0)
	s, events := startedAt(t, later)
	testkit.Equal(t, "the doubt", testkit.Must(s.Command(t.Context(), Request{})).Doubt, "long_downtime")
	testkit.Equal(t, "the time", testkit.Must(s.Command(t.Context(), Request{Confirm: true})).NowMS, later.UnixMilli())
	testkit.Equal(t, "who did it", (*events)[0].By, "console:root")
}
