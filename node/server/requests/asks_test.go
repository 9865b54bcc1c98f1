package requests_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/server/requests"
	"github.com/vungxa/vungxa/node/testkit"
)

const today = "2026-11-23"

var both = []places.Commune{{Code: "00001"}, {Code: "00002"}}

// machine is a machine whose backups the test decides.
type machine struct {
	backupMS int64
	outcome  string // of the next attempt
	attempts int
}

func (m *machine) State() requests.MachineState       { return requests.MachineState{Version: "1.2.3"} }
func (m *machine) LastBackup() (int64, string, error) { return m.backupMS, requests.BackedUp, nil }

func (m *machine) BackUpAgain(context.Context) string {
	m.attempts++
	return m.outcome
}

// fixture is a province with two communes, and the box of the first.
type fixture struct {
	*testkit.World
	t        *testing.T
	hub, box *testkit.Node
	province *requests.Province
	office   *requests.Office
	machine  *machine
}

func newFixture(t *testing.T) *fixture {
	t.Parallel()
	f := &fixture{World: testkit.NewWorld(t), t: t, machine: &machine{outcome: requests.BackedUp}}
	f.hub, f.box = f.Province("00001", "00002"), f.Box("00001")
	pack := testkit.Pack(t)
	f.province = &requests.Province{Reader: requests.Reader{Records: f.hub, Pack: pack, Now: f.Now}, SaveIn: f.hub.SaveIn}
	f.office = &requests.Office{
		Reader: requests.Reader{Records: f.box, Pack: pack, Now: f.Now}, Engine: f.box, Machine: f.machine, Device: "box",
	}
	return f
}

func (f *fixture) send(kind, text string, to ...places.Commune) (string, error) {
	return f.province.Send(f.t.Context(), requests.Ask{Kind: kind, Text: text, Due: today, By: "Lan"}, to)
}

func (f *fixture) sync() { f.Sync(f.hub, f.box) }

func (f *fixture) counts(id string) map[string]int { return testkit.Must(f.province.Ask(id)).Counts }

func TestSendRefusesAnIncompleteAskAndSavesNothing(t *testing.T) {
	f := newFixture(t)
	for name, c := range map[string]struct {
		ask requests.Ask
		to  []places.Commune
	}{
		"no commune":       {requests.Ask{Kind: requests.Log, Due: today}, nil},
		"a blank question": {requests.Ask{Kind: requests.Question, Text: " \n", Due: today}, both},
		"a past day":       {requests.Ask{Kind: requests.Log, Due: "2026-11-22"}, both},
		"no such day":      {requests.Ask{Kind: requests.Log, Due: "2027-02-30"}, both},
		"a long text":      {requests.Ask{Kind: requests.Message, Text: strings.Repeat("ạ", 2001), Due: today}, both},
	} {
		_, err := f.province.Send(t.Context(), c.ask, c.to)
		testkit.Refused(t, name, err, node.Invalid)
	}
	testkit.Equal(t, "records", len(f.hub.All(requests.Collection)), 0)
}

func TestAQuestionIsQueuedThenArrivesThenIsAnswered(t *testing.T) {
	f := newFixture(t)
	id := testkit.Must(f.send(requests.Question, "Có điện chưa?", both...))
	testkit.Equal(t, "at first", f.counts(id), "map[queued:2]")
	f.sync()
	testkit.Equal(t, "after a contact", f.counts(id), "map[arrived:1 queued:1]")
	testkit.Refused(t, "a blank answer", f.office.Reply(t.Context(), "Hoa", id, " "), node.Invalid)
	testkit.Refused(t, "an unknown ask", f.office.Reply(t.Context(), "Hoa", "none", "Có"), node.NotFound)
	testkit.Check(t, f.office.Reply(t.Context(), "Hoa", id, "Có rồi"))
	f.sync()
	testkit.Equal(t, "after the answer", f.counts(id), "map[answered:1 queued:1]")

	answered := testkit.Must(f.province.Asks("00001"))[0]
	testkit.Equal(t, "the answer", answered.Offices[0].Replies[0].Text, "Có rồi")
	testkit.Equal(t, "open for the commune that answered", answered.Open, false)
	testkit.Equal(t, "open for the other", testkit.Must(f.province.Asks("00002"))[0].Open, true)
}

func TestAnAskIsOverdueFromMidnightInVietnam(t *testing.T) {
	f := newFixture(t)
	id := testkit.Must(f.send(requests.Message, "Nghỉ lễ", both...))
	f.Advance(14*time.Hour + 29*time.Minute)
	testkit.Equal(t, "overdue at 23:59", testkit.Must(f.province.Ask(id)).Overdue, false)
	f.Advance(time.Minute)
	testkit.Equal(t, "overdue at 00:00", testkit.Must(f.province.Ask(id)).Overdue, true)
	testkit.Check(t, f.province.Withdraw(t.Context(), "Lan", id))
	testkit.Equal(t, "overdue once withdrawn", testkit.Must(f.province.Ask(id)).Overdue, false)
}

func TestAnInterruptedAskIsCompletedByARetryAfterARestart(t *testing.T) {
	f := newFixture(t)
	f.hub.FailAfter(1)
	_, err := f.send(requests.Log, "", both...)
	testkit.Refused(t, "the first attempt", err, node.Unavailable)
	f.sync()
	testkit.Must(f.office.Work(t.Context())) // The commune that got it replies meanwhile.
	f.sync()

	f.hub.Restart()
	f.Advance(time.Hour)
	id := testkit.Must(f.province.Send(t.Context(), requests.Ask{Kind: requests.Log, Due: today, By: "Minh"}, both))
	testkit.Equal(t, "asks", len(testkit.Must(f.province.Asks(""))), 1)
	testkit.Equal(t, "offices", f.counts(id), "map[answered:1 queued:1]")
	testkit.Equal(t, "the author of the late copy", testkit.Must(f.province.Asks("00002"))[0].By, "Lan")
}

func TestTheSameAskIsNewOnlyOnceTheEarlierOneIsOver(t *testing.T) {
	f := newFixture(t)
	question, log := testkit.Must(f.send(requests.Question, "Ổn không?", both...)), testkit.Must(f.send(requests.Log, "",
		both...))
	f.sync()
	testkit.Check(t, f.office.Reply(t.Context(), "Hoa", question, "Ổn"))
	f.sync()
	testkit.Equal(t, "a question that one office still owes",
		testkit.Must(f.send(requests.Question, " Ổn không? ", both...)), question)
	testkit.Equal(t, "a second request for a log is new", testkit.Must(f.send(requests.Log, "", both...)) != log,
		true)
	testkit.Check(t, f.province.Withdraw(t.Context(), "Lan", question))
	testkit.Equal(t, "a withdrawn question is new",
		testkit.Must(f.send(requests.Question, "Ổn không?", both...)) != question, true)
}

func TestAMachineSendsItsLogOnceAndIgnoresAWithdrawnRequest(t *testing.T) {
	f := newFixture(t)
	log, backup := testkit.Must(f.send(requests.Log, "", both[0])), testkit.Must(f.send(requests.Backup, "", both[0]))
	testkit.Check(t, f.province.Withdraw(t.Context(), "Lan", backup))
	f.sync()
	testkit.Refused(t, "an officer's reply to it", f.office.Reply(t.Context(), "Hoa", log, "Xong"), node.Invalid)
	testkit.Must(f.office.Work(t.Context()))
	testkit.Must(f.office.Work(t.Context()))
	f.sync()
	replies := testkit.Must(f.province.Ask(log)).Offices[0].Replies
	testkit.Equal(t, "replies", len(replies), 1)
	testkit.Equal(t, "the machine's version", replies[0].Machine.Version, "1.2.3")
	testkit.Equal(t, "backups", f.machine.attempts, 0)
}

func TestAFailedBackupIsTriedOnceAndSettledWhenAPersonMakesOne(t *testing.T) {
	f := newFixture(t)
	f.machine.backupMS, f.machine.outcome = 1000, requests.Unplugged
	id := testkit.Must(f.send(requests.Backup, "", both[0]))
	f.sync()
	testkit.Must(f.office.Work(t.Context()))
	testkit.Equal(t, "waits for a person", testkit.Must(f.office.Work(t.Context())), true)
	f.sync()
	testkit.Equal(t, "after the failure", f.counts(id), "map[failed:1]")

	f.machine.backupMS = 500 // Another backup counts even if the clock was put back.
	testkit.Must(f.office.Work(t.Context()))
	f.sync()
	testkit.Equal(t, "after a person's backup", f.counts(id), "map[answered:1]")
	testkit.Equal(t, "attempts", f.machine.attempts, 1)
}

func TestARequestForHelpGoesUpAndACorrectedAnswerIsUnreadAgain(t *testing.T) {
	f, ctx := newFixture(t), t.Context()
	state := func() string { return testkit.Must(f.office.Helps(ctx, "hoa"))[0].State }
	testkit.Refused(t, "a blank request", f.office.AskHelp(ctx, "hoa", "Hoa", "/", " "), node.Invalid)
	testkit.Check(t, f.office.AskHelp(ctx, "hoa", "Hoa", "/reports", "Không in được"))
	testkit.Equal(t, "before a contact", state(), "saved")
	f.sync()
	testkit.Equal(t, "after a contact", state(), "asked")
	id := testkit.Must(f.province.Helps("00001"))[0].ID
	testkit.Refused(t, "reading before there is an answer", f.office.MarkRead(ctx, "hoa", id), node.NotFound)

	for _, answer := range []string{"Thay mực", "Thay giấy"} { // The clock stands still between the two.
		testkit.Check(t, f.province.Answer(ctx, "Lan", id, answer))
		f.sync()
		testkit.Equal(t, "after "+answer, state(), "arrived")
		testkit.Refused(t, "another officer reading it", f.office.MarkRead(ctx, "minh", id), node.NotFound)
		testkit.Check(t, f.office.MarkRead(ctx, "hoa", id))
		testkit.Equal(t, "once read", state(), "read")
	}
	testkit.Equal(t, "another officer's requests", len(testkit.Must(f.office.Helps(ctx, "minh"))), 0)
	testkit.Equal(t, "another commune's requests", len(testkit.Must(f.province.Helps("00002"))), 0)
}
