package doctor

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/replica"
)

func watching(m *clocktest.Machine) *PeerClocks {
	clocks := NewPeerClocks(silentAsides{}, func() {}, m.Now)
	clocks.Watch(m.Clock, func(device crdt.Device) clock.Peer { return clock.Peer{Device: device.String()} })
	return clocks
}

// exchange carries messages until both sides are silent, and counts them.
func exchange(t *testing.T, a, b replica.Talk) (count int) {
	for silent := 0; silent < 2; a, b = b, a {
		silent++
		if message := testkit.Must(a.Next(true)); message != nil {
			testkit.Check(t, b.Heard(message))
			count, silent = count+1, 0
		}
		if count > 20 {
			t.Fatal("the exchange doesn't end")
		}
	}
	return count
}

func TestOneAnswerEndsTheDoubtOnBothMachines(t *testing.T) {
	slow, right := clocktest.New(t, noon.AddDate(0, 0, -3)), clocktest.New(t, noon)
	a, b := watching(slow).Talk(server), watching(right).Talk(server)
	exchange(t, a, b)
	testkit.Equal(t, "both doubt", slow.Doubted() && right.Doubted(), true)
	testkit.Check(t, slow.Set(slow.Status().Peer.Time))
	exchange(t, a, b)
	testkit.Equal(t, "either doubts", slow.Doubted() || right.Doubted(), false)
}

func TestHeldTimeRaisesNoDoubtAtThePeer(t *testing.T) {
	dead, right := clocktest.New(t, noon.AddDate(-17, 0, 0)), clocktest.New(t, noon)
	exchange(t, watching(dead).Talk(server), watching(right).Talk(server))
	testkit.Equal(t, "the peer doubts", right.Doubted(), false)
	testkit.Equal(t, "the peer's time is offered", dead.Status().Peer.Time.Equal(noon), true)
}

func TestAgreeingPeerIsAskedEverySixHoursAndALateAnswerIsNotUsed(t *testing.T) {
	m := clocktest.New(t, noon)
	ours, older := watching(m), NewPeerClocks(silentAsides{}, func() {}, m.System).Talk(server)
	testkit.Equal(t, "messages in the first session", exchange(t, ours.Talk(server), older), 2)
	session := ours.Talk(server)
	testkit.Equal(t, "messages in the second", exchange(t, session, older), 0)

	m.Pass(askEvery)
	testkit.Check(t, older.Heard(testkit.Must(session.Next(true))))
	late := testkit.Must(older.Next(true))
	m.Pass(3 * time.Hour)
	testkit.Check(t, session.Heard(late))
	testkit.Equal(t, "a doubt after sleep", m.Doubted(), false)
	testkit.Equal(t, "messages after sleep", exchange(t, session, older), 2)
}

func TestAnswerFromBeforeASleepIsNotTakenForTheNextQuestions(t *testing.T) {
	m := clocktest.New(t, noon)
	session, peer := watching(m).Talk(server), NewPeerClocks(silentAsides{}, func() {}, m.System).Talk(server)
	testkit.Check(t, peer.Heard(testkit.Must(session.Next(true))))
	late := testkit.Must(peer.Next(true))
	m.Pass(2 * askEvery)
	testkit.Check(t, peer.Heard(testkit.Must(session.Next(true))))
	testkit.Check(t, session.Heard(late))
	testkit.Equal(t, "a doubt after sleep", m.Doubted(), false)
	exchange(t, session, peer)
	testkit.Equal(t, "the peer's time is known", m.Status().Peer.Time.Equal(m.Now()), true)
}

func TestDoctorNamesADoubtACorrectionAndAForeignTimeZone(t *testing.T) {
	s, m := healthy(), clocktest.New(t, noon)
	s.Clock, s.Zone = m.Status, deadline.Vietnam
	says := func(text string, want bool) {
		t.Helper()
		testkit.Equal(t, text, strings.Contains(fmt.Sprintf("%#v", New(s.Config).Doctor(t.Context())), text), want)
	}
	says("time zone", false)
	s.Zone = time.FixedZone("", -8*3600)
	says("time zone is UTC-08:00", true)
	m.Hear(clock.Peer{Name: "Box", Time: noon.AddDate(0, 0, 3)})
	says("3 days behind Box", true)
	m.SetSystem(noon.AddDate(1, 0, 0))
	says("2027-10-05 12:00, which is in doubt", true)
	testkit.Check(t, m.Set(noon))
	says("uses the corrected time", true)
}
