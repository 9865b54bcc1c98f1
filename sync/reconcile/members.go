package reconcile

import (
	"slices"

	"github.com/vungxa/vungxa/sync/identity"
)

// Raft brings each member of a province the entries of all other devices. A session between two members
// (Config.SharesRaft) therefore doesn't send those that arrive while it runs, but only their receipts. It always
// begins with the heads, and what a member lacks then, or asks for later, is sent as to any peer.
//
// A receipt can then arrive before the entries that it names, so it waits for them. For the same reason it is sent
// whole: a delta could be read only once both its base and its entries are there.

// leaveToRaft avoids sending another hub member entries that Raft brings it anyway. It marks as sent those that arrived
// since the view before, in logs where the peer had all earlier ones. They don't count as confirmed, so if the peer
// states its heads or asks for entries, what it lacks is sent after all.
func (s *Session) leaveToRaft(before View) {
	if !s.config.SharesRaft || !s.informed {
		return
	}
	s.ahead.due = len(s.ahead.receipts) > 0
	s.caughtUp = s.caughtUp || s.holdsAllGiven()
	for _, scope := range s.scopes {
		for log, head := range s.view[scope].Heads {
			was := before[scope].Heads[log].Seq
			if head.Seq <= was || log.Device == s.own.Device { // A member stores its own saves before Raft has them.
				continue
			}
			if _, held := s.held[log]; !held && s.out.sent[log].Seq >= was && s.out.sent[log].Seq < head.Seq {
				s.out.sent[log] = Known{head.Seq, short(head.Hash)}
			}
		}
	}
}

func (s *Session) holdsAllGiven() bool {
	for log, given := range s.out.given {
		if s.head(log).Seq < given.Seq {
			return false
		}
	}
	return true
}

// inStep reports whether the logs are synced far enough for attachments and heartbeats to be sent. Two hub members need
// only have caught up: while offices keep saving, they may never hold the same entries at one moment.
func (s *Session) inStep() bool { return s.met || s.caughtUp }

// aheadReceipts are receipts that name entries which Raft has yet to bring. They aren't verified yet.
type aheadReceipts struct {
	receipts []*identity.Receipt // the newest of each signer and scope
	due      bool                // the view has changed since they were looked at
}

// waitsForRaft sets a receipt aside if it names entries that aren't held yet, and reports whether it did.
func (s *Session) waitsForRaft(r *identity.Receipt) bool {
	if !s.config.SharesRaft || !s.isAhead(r) {
		return false
	}
	if _, _, known := s.writer(r.Signer, r.Scope); !known { // This also bounds how many can wait.
		return false
	}
	s.ahead.receipts = append(slices.DeleteFunc(s.ahead.receipts, func(old *identity.Receipt) bool {
		return old.Signer == r.Signer && old.Scope == r.Scope
	}), r)
	return true
}

func (s *Session) isAhead(r *identity.Receipt) bool {
	return slices.ContainsFunc(r.Heads, func(h identity.LogHead) bool { return s.head(h.Log).Seq < h.Head.Seq })
}

// takeCaughtUp takes in one waiting receipt whose entries have arrived, and reports whether there was one.
func (s *Session) takeCaughtUp() bool {
	if !s.ahead.due {
		return false
	}
	i := slices.IndexFunc(s.ahead.receipts, func(r *identity.Receipt) bool { return !s.isAhead(r) })
	if s.ahead.due = i >= 0; !s.ahead.due {
		return false
	}
	r := s.ahead.receipts[i]
	s.ahead.receipts = slices.Delete(s.ahead.receipts, i, i+1)
	s.weighWhole(r)
	return true
}
