package restore

import (
	"errors"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/testkit"
)

func (s *server) wantHeld(what string, err error) {
	s.t.Helper()
	if !errors.Is(err, downlink.ErrHeld) {
		s.t.Errorf("%s: %v; want it held", what, err)
	}
}

func (s *server) closeNotice() { testkit.Check(s.t, s.rollback.Close(s.t.Context(), "mau", false)) }

// The restored server's write would be later by the clock, and so would win over the withdrawal.
func TestLoopWritesNothingForAnOfficeUntilItIsHeard(t *testing.T) {
	s := newServer(t)
	restore := s.backUp()
	s.send(offers, "1.2.0", offer(), a)
	s.send(offers, "1.2.0", values{"DaRut": true}, a)
	s.contact(a)
	restore()
	s.contact(b)
	s.closeNotice()

	s.world.Advance(30 * 24 * time.Hour)
	s.wantHeld("an offer to an office that is unheard", s.derive(offers, "1.2.0", offer(), a, b))
	s.contact(a, b)
	testkit.Equal(t, "withdrawn at the unheard office", s.shown(a, offers, "DaRut"), "true")
	testkit.Equal(t, "offered at the heard office", s.shown(b, offers, "PhienBan"), "1.2.0")
	testkit.Equal(t, "the notice is open again", s.rollback.Open(), true)

	testkit.Refused(t, "closing it", s.rollback.Close(t.Context(), "mau", false), node.Conflict)
	s.wantHeld("an offer over what has come back", s.derive(offers, "1.2.0", offer(), a))
	s.decide(true)
	s.wantHeld("an offer over the confirmed withdrawal", s.derive(offers, "1.2.0", offer(), a))
	s.contact(a)
	testkit.Equal(t, "withdrawn in the end", s.shown(a, offers, "DaRut"), "true")
}

func TestOldReceiptDoesNotCountAsHearingAnOffice(t *testing.T) {
	s := newServer(t)
	s.send(asks, "q1", question(), a)
	s.contact(a)
	s.backUp()()
	s.wantHeld("with the receipt from the backup", s.derive(offers, "1.2.0", offer(), a))
	s.world.Push(s.Node, s.boxes[a])
	s.wantHeld("after a drive has gone one way", s.derive(offers, "1.2.0", offer(), a))
	s.contact(a)
	testkit.Check(t, s.derive(offers, "1.2.0", offer(), a))
}

func TestOfficeIsUnheardBeforeItsProbeIsWritten(t *testing.T) {
	s := newServer(t)
	testkit.Check(t, s.rollback.Notice(rollback.Restored, 1))
	s.wantHeld("a write before the first pass", s.derive(offers, "1.2.0", offer(), a))
}

func TestSecondRollbackNeedsEveryOfficeToBeHeardAgain(t *testing.T) {
	s := newServer(t)
	s.backUp()()
	s.contact(a)
	s.backUp()()
	s.wantHeld("after the second restore", s.derive(offers, "1.2.0", offer(), a))
}

func TestWritesThatReplaceNothingAreNotHeld(t *testing.T) {
	s := newServer(t)
	testkit.Check(t, s.derive(offers, "1.1.0", offer(), a))
	testkit.Equal(t, "probes without a rollback", len(s.All(probes.Name())), 0)
	s.backUp()()
	testkit.Check(t, s.derive("province_erasure_receipts", "", values{"May": "m"}, a))
	testkit.Check(t, s.derive(offers, "1.2.0", offer(), late))
	s.send(asks, "q1", question(), a)
}

func TestJournalEndsTheHoldAndEmptiesTheList(t *testing.T) {
	s := newServer(t)
	restore := s.backUp()
	s.send(asks, "q1", question(), a)
	s.contact(a)
	throughMS := s.world.Now().UnixMilli()
	s.send(offers, "1.2.0", offer(), a)
	s.contact(a)
	restore()
	s.contact(a)
	testkit.Check(t, s.rollback.Recovered(rollback.Recovery{ThroughMS: throughMS}))
	s.follow()
	testkit.Equal(t, "what the journal lacks", s.listed(), "sent 1.2.0 [01290] [01294 01297]")
	testkit.Check(t, s.derive(asks, "q1", values{"DaRut": true}, a))
	testkit.Check(t, s.derive(offers, "1.2.0", offer(), b))
}

func TestDecisionThatTheJournalLacksStartsTheHoldAgain(t *testing.T) {
	s := newServer(t)
	restore, throughMS := s.backUp(), s.world.Now().UnixMilli()
	s.send(asks, "q1", question(), a)
	s.contact(a)
	restore()
	testkit.Check(t, s.rollback.Recovered(rollback.Recovery{ThroughMS: throughMS}))
	s.contact(a)
	testkit.Equal(t, "decisions may be missing", s.rollback.Open(), true)
	s.wantHeld("a write for another office", s.derive(offers, "1.2.0", offer(), b))
}

func TestEntryThatComesBackProvesARollback(t *testing.T) {
	s := newServer(t)
	open := s.Backup()
	s.run(s.Node)
	s.send(asks, "q1", question(), a)
	s.contact(a)
	testkit.Equal(t, "a rollback before", s.rollback.Open(), false)
	s.run(open())
	s.contact(a)
	testkit.Equal(t, "the cause", s.rollback.State().Cause, rollback.PeerKnowsMore)
	s.wantHeld("a write for another office", s.derive(offers, "1.2.0", offer(), b))
}

func TestProbeOfARestoredCopyIsNoRollbackOfTheRunningServer(t *testing.T) {
	s := newServer(t)
	running, restore := s.Node, s.backUp()
	restore()
	s.contact(a)
	testkit.Equal(t, "probes at the office", len(s.boxes[a].All(probes.Name())), 1)

	s.run(running)
	s.contact(a)
	testkit.Equal(t, "probes that were passed on", len(s.All(probes.Name())), 1)
	testkit.Equal(t, "a rollback is noticed", s.rollback.Open(), false)
	testkit.Check(t, s.derive(offers, "1.2.0", offer(), a, b))
}
