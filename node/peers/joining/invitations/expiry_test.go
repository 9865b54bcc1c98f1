package invitations

import (
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/testkit"
)

func (w *world) onMachine(t *testing.T) *clocktest.Machine {
	m := clocktest.New(t, w.now)
	w.Now, w.Clock = m.Now, m.Clock
	return m
}

func (w *world) stateOf(commune string) State {
	all := testkit.Must(w.List())
	return all[slices.IndexFunc(all, func(s Standing) bool { return s.Code == commune })].State
}

func TestAnInvitationExpiresWhileTheTimeIsHeldAndIsNotRevived(t *testing.T) {
	w := newWorld(t, "04")
	m := w.onMachine(t)
	code := w.invite(t, "01290")[0].Code
	m.SetSystem(w.now.AddDate(1, 0, 0))
	testkit.Equal(t, "after a leap", w.stateOf("01290"), Invited)
	m.Pass((DaysDefault + 1) * 24 * time.Hour)
	testkit.Equal(t, "after its days", w.stateOf("01290"), Old)

	testkit.Check(t, m.Set(w.now.Add(-time.Hour)))
	testkit.Check(t, w.MarkExpired())
	m.Pass(2 * time.Hour)
	_, err := newCommune(t, "01290").ask(t, w, code)
	testkit.Refused(t, "the expired invitation", err, node.Conflict)
	testkit.Must(newCommune(t, "01290").ask(t, w, w.invite(t, "01290")[0].Code))
}

func TestAnInvitationFromNextYearDoesNotHideANewOne(t *testing.T) {
	w := newAdmittingWorld(t)
	m := w.onMachine(t)
	testkit.Check(t, m.Set(w.now.AddDate(1, 0, 0)))
	testkit.Must(newCommune(t, "01290").ask(t, w, w.invite(t, "01290")[0].Code))
	testkit.Check(t, m.Set(w.now))
	testkit.Equal(t, "after the correction", w.stateOf("01290"), Joined)
	w.invite(t, "01290")
	testkit.Equal(t, "with a new invitation", w.stateOf("01290"), Anew)
}
