package reconcile

import "fmt"

// An aside is an opaque message of another package, such as a heartbeat (sync/fleet). It isn't counted or acknowledged,
// and older versions ignore it. It may go with the first message, so it must be safe to replay.

// Aside hands the driver an opaque message from the peer, such as a heartbeat. The driver answers with Kept.
type Aside struct{ Word []byte }

func (Aside) action() {}

// maxAside is the size limit in bytes of an opaque message such as a heartbeat, so that it fits a frame when wrapped.
const maxAside = MaxFrame - 8

type aside struct {
	_    struct{} `cbor:",toarray"`
	Kind uint8
	Word []byte
}

func (m *aside) check() error {
	if len(m.Word) == 0 || len(m.Word) > maxAside {
		return fmt.Errorf("an aside of %d bytes", len(m.Word))
	}
	return nil
}

// Say sends an opaque message, which the peer's driver receives as an [Aside].
func (s *Session) Say(word []byte) {
	if s.refusal != nil || len(word) == 0 || len(word) > maxAside {
		return
	}
	if !s.first {
		s.early = append(s.early, word)
	}
	s.say(aside{Kind: kindAside, Word: word})
}

// sayAgain repeats the asides that the peer dropped because it didn't remember this side.
func (s *Session) sayAgain() {
	for _, word := range s.early {
		s.say(aside{Kind: kindAside, Word: word})
	}
	s.early = nil
}

// Idle reports whether a low-priority aside would delay nothing: both sides are in sync, and the budget isn't spent.
func (s *Session) Idle() bool {
	return s.inStep() && !s.busy && !s.stale && !s.writing && len(s.outbox) == 0 && !s.overBudget()
}

func (s *Session) takeAside(m *aside) { s.question(Aside{Word: m.Word}, nil) }
