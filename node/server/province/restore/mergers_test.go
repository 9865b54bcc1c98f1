package restore

import (
	"errors"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/mergers"
	"github.com/vungxa/vungxa/node/testkit"
)

func (s *server) merge(from, into, name string, merged ...string) {
	s.t.Helper()
	testkit.Must(s.mergers.Add(s.t.Context(), "mau", mergers.MergerDraft{From: from, Into: into, Name: name, Merged: merged}))
}

// publish makes a pass of the mergers' loop, and delivers what it has written.
func (s *server) publish(communes ...string) {
	s.t.Helper()
	s.contact(communes...)
	if err := s.mergers.Publish(downlink.Derived(s.t.Context())); !errors.Is(err, downlink.ErrHeld) {
		testkit.Check(s.t, err)
	}
	s.contact(communes...)
}

// standing returns the province's decisions that weren't withdrawn.
func (s *server) standing() string {
	var all []string
	for _, decision := range testkit.Must(s.mergers.List()).Decisions {
		if decision.State != "withdrawn" {
			all = append(all, decision.Says.VI)
		}
	}
	return strings.Join(all, "\n")
}

func (s *server) period(commune string) string {
	return s.shown(commune, mergers.PeriodCollection, "TuNgay", "MaXa", "Ten")
}

func TestMergerSurvivesAtTheOfficesAndIsRestoredOnConfirmation(t *testing.T) {
	s := newServer(t)
	restore := s.backUp()
	s.merge("2027-01-01", a, "Xã Mới", b)
	decided := s.standing()
	s.contact(b)
	restore()
	s.publish(a, b, c)
	testkit.Equal(t, "at the office that has it", s.period(b), "2027-01-01 01290 Xã Mới")
	testkit.Equal(t, "at the other", s.period(a), "")
	testkit.Equal(t, "the list", s.listed(), "sent Xã Mới [01294] []")

	s.decide(true)
	s.contact(a, b)
	testkit.Equal(t, "the province's decision", s.standing(), decided)
	testkit.Equal(t, "at the other afterwards", s.period(a), "2027-01-01 01290 Xã Mới")
	testkit.Equal(t, "the list afterwards", s.listed(), "")
}

func TestMergerIsCompletedByAnOfficeThatIsHeardLater(t *testing.T) {
	s := newServer(t)
	restore := s.backUp()
	s.merge("2027-01-01", a, "Xã Mới", b, c)
	s.contact(a, b, c)
	restore()
	s.publish(b)
	s.decide(true)
	s.closeNotice()
	s.publish(a, c)
	testkit.Equal(t, "the list", s.listed(), "sent Xã Mới [01297] []")
	s.decide(true)
	s.publish(a, b, c)
	for _, commune := range []string{a, b, c} {
		testkit.Equal(t, commune, s.period(commune), "2027-01-01 01290 Xã Mới")
	}
}

func TestReturnedMergerSaysWhichPartIsRecovered(t *testing.T) {
	for holder, want := range map[string]string{a: " is called Xã Mới. ", b: " is part of Xã Mới. "} {
		s := newServer(t)
		restore := s.backUp()
		s.merge("2027-01-01", a, "Xã Mới", b)
		s.contact(holder)
		restore()
		s.publish(holder)
		d := testkit.Must(s.decisions())[0]
		if want = "Only this is recovered: " + d.Holders[0].Name + want; !strings.HasPrefix(d.Note.EN, want) {
			t.Errorf("got %q, want it to begin with %q", d.Note.EN, want)
		}
	}
}

func TestNewMergerDoesNotWipeOneThatWaits(t *testing.T) {
	s := newServer(t)
	restore := s.backUp()
	s.merge("2027-01-01", a, "Xã Mới")
	s.contact(a)
	restore()
	s.contact(a, c)
	s.merge("2027-02-01", c, "Xã Khác")
	s.contact(a, c)
	testkit.Equal(t, "the one that waits", s.period(a), "2027-01-01 01290 Xã Mới")
	testkit.Equal(t, "the new one", s.period(c), "2027-02-01 01297 Xã Khác")
}

func TestReturnedMergerCanBeWithdrawn(t *testing.T) {
	s := newServer(t)
	restore := s.backUp()
	s.merge("2027-01-01", a, "Xã Mới", b)
	s.contact(a, b)
	restore()
	s.publish(a, b)
	s.decide(false)
	s.contact(a, b)
	testkit.Equal(t, "at the offices", s.period(a)+s.period(b), "<nil> <nil> <nil><nil> <nil> <nil>")
	testkit.Equal(t, "the province's decisions", s.standing(), "")
}

func TestWithdrawnMergerIsNotRevivedByTheRestoredServer(t *testing.T) {
	s := newServer(t)
	s.merge("2027-01-01", a, "Xã Mới", b)
	s.contact(a, b)
	restore := s.backUp()
	testkit.Must(s.mergers.Withdraw(t.Context(), "mau", testkit.Must(s.mergers.List()).Decisions[0].ID))
	s.contact(b)
	restore()
	s.publish(a, b)
	testkit.Equal(t, "at the office that knows", s.period(b), "<nil> <nil> <nil>")
	testkit.Equal(t, "the list", s.listed(), "withdrawn  [01294] []")
	s.decide(true)
	s.contact(a)
	testkit.Equal(t, "the province's decisions", s.standing(), "")
	testkit.Equal(t, "at the other office", s.period(a), "<nil> <nil> <nil>")
}

func TestLaterMergerIsRestoredOnTopOfAnEarlierOne(t *testing.T) {
	s := newServer(t)
	s.merge("2027-01-01", a, "Xã Mới", b)
	restore := s.backUp()
	s.merge("2027-06-01", c, "Xã Lớn", a)
	decided := s.standing()
	s.contact(b)
	restore()
	s.publish(a, b, c)
	testkit.Equal(t, "the list", s.listed(), "sent Xã Lớn [01294] []")
	s.decide(true)
	testkit.Equal(t, "the province's decisions", s.standing(), decided)
}
