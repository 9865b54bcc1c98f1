package journal

import (
	"context"
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
)

// kindRevocation is the kind of the local items with the revocations that have yet to be signed again. They are stored,
// because their batch isn't read again, and the server may stop before it can sign.
const kindRevocation = "journal-revocation"

// revocation is a revocation in a checkpoint that contradicts this server's own.
type revocation struct {
	_     struct{} `cbor:",toarray"`
	Scope crdt.Scope
	Cut   crdt.Cut
}

// keepRevocations stores those revocations of some refused checkpoints that aren't in force.
func (j *Journal) keepRevocations(s Server, refused []*crdt.Checkpoint) (err error) {
	kept := map[string][]byte{}
	for _, c := range refused {
		for _, cut := range c.Cuts {
			if _, inForce := s.Engine.Authority(c.Scope).Cut(crdt.LogID{Device: cut.Subject.Device, Scope: c.Scope}); inForce {
				continue
			}
			if kept[fmt.Sprint(c.Scope, cut.Subject)], err = wire.Marshal(revocation{Scope: c.Scope, Cut: cut}); err != nil {
				return err
			}
		}
	}
	return j.putLocals(kindRevocation, kept)
}

// repeatRevocations signs the stored revocations. One that fails doesn't hold up the others.
func (j *Journal) repeatRevocations(ctx context.Context, s Server) error {
	kept, failed := j.locals(kindRevocation)
	for name, encoded := range kept {
		var r revocation
		err := wire.Unmarshal(encoded, maxBatch, &r)
		if err == nil {
			err = s.Revoke(ctx, r.Scope, []crdt.Cut{r.Cut})
		}
		if err == nil {
			err = j.putLocals(kindRevocation, map[string][]byte{name: nil})
		}
		failed = errors.Join(failed, err)
	}
	return failed
}
