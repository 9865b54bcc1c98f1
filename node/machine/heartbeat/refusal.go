package heartbeat

import (
	"context"
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/replica"
)

// Statements returns the keeper's statements, with a measurement before each. The last heartbeat may be from before
// the disk filled, and would then call the machine well.
func (s *Sender) Statements() replica.Statements { return measured{s.cfg.Keeper, s} }

type measured struct {
	replica.Statements
	sender *Sender
}

func (m measured) State(peer crdt.Device, challenge []byte) ([]byte, error) {
	unstored := m.sender.send(context.Background(), false)
	statement, err := m.Statements.State(peer, challenge)
	return statement, errors.Join(unstored, err)
}
