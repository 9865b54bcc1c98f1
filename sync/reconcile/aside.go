package reconcile

import "fmt"

// An aside is a word beside the entries that another package specifies (sync/fleet): it is
// passed on as it is, counted by nobody, and passed over by programs that don't know it. It may
// go with the first word, so it says nothing that may not be heard twice.

// Aside wants the driver to take the peer's aside. The answer is Kept.
type Aside struct{ Word []byte }

func (Aside) action() {}

// maxAside is the longest one: with what is around it, it fits a frame.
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

// Say says an aside to the peer.
func (s *Session) Say(word []byte) {
	if s.refusal != nil || len(word) == 0 || len(word) > maxAside {
		return
	}
	if !s.first {
		s.early = append(s.early, word)
	}
	s.say(aside{Kind: kindAside, Word: word})
}

// sayAgain repeats what the peer has passed over, as it didn't remember this side.
func (s *Session) sayAgain() {
	for _, word := range s.early {
		s.say(aside{Kind: kindAside, Word: word})
	}
	s.early = nil
}

// Idle says whether an aside that can wait hinders nothing: both sides hold the same, and the
// contact may go on.
func (s *Session) Idle() bool {
	return s.inStep() && !s.busy && !s.stale && !s.writing && len(s.outbox) == 0 && !s.overBudget()
}

func (s *Session) takeAside(m *aside) { s.question(Aside{Word: m.Word}, nil) }
