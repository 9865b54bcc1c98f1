package requests_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/server/requests"
	"github.com/vungxa/vungxa/node/testkit"
)

// runChecks has the office answer each check with findings, and returns the kinds that it ran.
func (f *fixture) runChecks(findings ...requests.CheckFinding) (ran []string) {
	testkit.Check(f.t, f.office.RunChecks(f.t.Context(), func(_ context.Context, kind string) []requests.CheckFinding {
		ran = append(ran, kind)
		return findings
	}))
	return ran
}

func (f *fixture) replies(id string) []requests.AskReply {
	f.sync()
	return testkit.Must(f.province.Ask(id)).Offices[0].Replies
}

func TestEachCheckRunsOnceAndAnswersAllRequestsOfItsKind(t *testing.T) {
	f := newFixture(t)
	var ids []string
	for _, kind := range []string{requests.Verify, requests.Doctor, requests.Verify, requests.Files} {
		ids = append(ids, testkit.Must(f.send(kind, "", both[0])))
	}
	f.sync()
	testkit.Must(f.office.Work(t.Context()))
	testkit.Refused(t, "an officer's reply", f.office.Reply(t.Context(), "Hoa", ids[0], "Xong"), node.Invalid)

	found := requests.CheckFinding{ID: "disk", Result: "warning", Finding: node.Text{VI: "Đầy", EN: "Full"}}
	testkit.Equal(t, "the first pass", f.runChecks(found), "[files doctor verify]")
	testkit.Equal(t, "the second pass", f.runChecks(found), "[]")
	for _, id := range ids {
		replies := f.replies(id)
		if len(replies) != 1 || replies[0].Machine != nil || replies[0].Report.Findings[0] != found {
			t.Errorf("the replies are %+v", replies)
		}
		testkit.Equal(t, "the state", f.counts(id), "map[answered:1]")
	}
}

func TestAnOfficeIsTroubledIfAnyOfItsMachinesFindsAProblem(t *testing.T) {
	f := newFixture(t)
	id := testkit.Must(f.send(requests.Doctor, "", both[0]))
	f.sync()
	for _, machine := range []struct{ name, result, want string }{
		{"box", "ok", "[0 false]"}, {"laptop", "warning", "[1 true]"}, {"pc", "ok", "[1 true]"},
	} {
		f.office.Device = machine.name
		f.runChecks(requests.CheckFinding{ID: "disk", Result: machine.result})
		f.sync()
		ask := testkit.Must(f.province.Ask(id))
		testkit.Equal(t, "after the "+machine.name, []any{ask.Troubled, ask.Offices[0].Troubled}, machine.want)
	}
}

func TestEveryMachineAnswersACheckUntilItsLastDay(t *testing.T) {
	f := newFixture(t)
	id := testkit.Must(f.send(requests.Doctor, "", both[0]))
	f.sync()
	f.runChecks()
	f.office.Device = "laptop"
	testkit.Equal(t, "a second machine", f.runChecks(), "[doctor]")
	f.Advance(48 * time.Hour)
	f.office.Device = "new"
	testkit.Equal(t, "a machine that joins afterwards", f.runChecks(), "[]")
	testkit.Equal(t, "replies", len(f.replies(id)), 2)
}

func TestALateCheckRunsUnlessItWasWithdrawn(t *testing.T) {
	f := newFixture(t)
	testkit.Must(f.send(requests.Doctor, "", both[0]))
	testkit.Check(t, f.province.Withdraw(t.Context(), "Lan", testkit.Must(f.send(requests.Verify, "", both[0]))))
	f.Advance(30 * 24 * time.Hour)
	f.sync()
	testkit.Equal(t, "checks", f.runChecks(), "[doctor]")
}

func TestACheckThatIsCutShortIsRunAgain(t *testing.T) {
	f := newFixture(t)
	id := testkit.Must(f.send(requests.Verify, "", both[0]))
	f.sync()
	ctx, cancel := context.WithCancel(t.Context())
	err := f.office.RunChecks(ctx, func(context.Context, string) []requests.CheckFinding { cancel(); return nil })
	testkit.Equal(t, "the error", err, context.Canceled)
	testkit.Equal(t, "replies", len(f.replies(id)), 0)
	testkit.Equal(t, "the next pass", f.runChecks(), "[verify]")
}

func TestALongReportKeepsItsFirstFindingsAndCountsTheRest(t *testing.T) {
	f := newFixture(t)
	id := testkit.Must(f.send(requests.Doctor, "", both[0]))
	f.sync()
	findings := make([]requests.CheckFinding, 40)
	for i := range findings {
		findings[i] = requests.CheckFinding{ID: "port", Result: "failed", Finding: node.Text{VI: strings.Repeat("ạ", 700)}}
	}
	findings[0].ID = "store"
	f.runChecks(findings...)
	report := f.replies(id)[0].Report
	testkit.Equal(t, "the report", []any{report.Findings[0].ID, len(report.Findings), report.Omitted}, "[store 10 30]")
}
