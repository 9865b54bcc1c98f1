package checkpoints

import (
	"fmt"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Kinds of local items received from other nodes. KindSigned holds a checkpoint's signatures, by [Name], so that it can
// be passed on. KindTwoFaced holds, by name and hash, a signed chain that contradicts the stored checkpoints, as
// evidence that the hub has equivocated.
const (
	KindSigned   = "checkpointsigned"
	KindTwoFaced = "checkpointother"
)

type storedSignatures struct {
	_          struct{} `cbor:",toarray"`
	Epoch      uint64
	Signatures []identity.MemberSignature
}

// Signatures encodes the signatures of a chain's last checkpoint, for storing.
func Signatures(c *identity.Chain) ([]byte, error) {
	return wire.Marshal(storedSignatures{Epoch: c.Epoch, Signatures: c.Signatures})
}

// PutSigned stores a checkpoint's encoded signatures. It does nothing if signed is nil.
func PutSigned(tx *store.Tx, c *crdt.Checkpoint, signed []byte) error {
	if signed == nil {
		return nil
	}
	return tx.PutLocal(KindSigned, Name(c), signed)
}

// Newest returns the position and hash of a scope's newest checkpoint, or zero if there is none.
func (d *Book) Newest(scope crdt.Scope) (reconcile.Checkpoint, error) {
	a := d.Authority(scope)
	if a == nil {
		return reconcile.Checkpoint{}, nil
	}
	c := reconcile.Checkpoint{At: a.Newest, Hash: a.Hash()}
	err := d.Store.View(func(tx *store.Tx) error {
		by, err := signedBy(tx, &crdt.Checkpoint{Scope: scope, At: c.At})
		c.Signed = by.Epoch
		return err
	})
	if node.CodeOf(err) == node.Damaged {
		err = nil // it can't be passed on; all else can
	}
	return c, err
}

// Chain returns a scope's checkpoints after the one that a peer has, signed by a majority of the group and at most most
// bytes long, or nil if there are none. It reads no more than it may return.
func (d *Book) Chain(g *identity.Group, scope crdt.Scope, after reconcile.Named, most int) (*identity.Chain, error) {
	a := d.Authority(scope)
	if a == nil {
		return nil, nil
	}
	held := map[crdt.Hash]*identity.Signed{}
	var last crdt.Hash
	err := d.Store.View(func(tx *store.Tx) (failed error) {
		size := 0
		for c, hash := range a.Using(archiveIn(tx, scope), &failed).After(after.Hash) {
			s, err := signed(tx, c)
			if err != nil || wire.CheckpointHash(s.Bytes) != hash {
				return err // one that was made otherwise than from its bytes can't be passed on, nor what follows it
			}
			held[hash], last = s, hash
			if size += len(s.Bytes); size > most {
				break
			}
		}
		return failed
	})
	if err != nil {
		return nil, err
	}
	get := func(h crdt.Hash) *identity.Signed { return held[h] }
	none := func([16]byte) (crdt.Hash, bool) { return crdt.Hash{}, false }
	return identity.ChainTo(g, scope, last, after.Hash, most, get, none), nil
}

// signed returns a checkpoint's encoding with its stored signatures, as it is sent to peers.
func signed(tx *store.Tx, c *crdt.Checkpoint) (*identity.Signed, error) {
	body, err := wire.EncodeCheckpoint(c)
	if err != nil {
		return nil, err
	}
	by, err := signedBy(tx, c)
	return &identity.Signed{Bytes: body, Prev: c.Prev, Epoch: by.Epoch, Signatures: by.Signatures}, err
}

// signedBy returns the stored signatures of a checkpoint.
func signedBy(tx *store.Tx, c *crdt.Checkpoint) (by storedSignatures, err error) {
	raw, err := tx.Local(KindSigned, Name(c))
	if err == nil && raw != nil {
		err = wire.Unmarshal(raw, identity.MaxChain, &by)
	}
	return by, err
}

// MaxTwoFaced is how many contradicting chains are kept for a scope. The first ones are proof enough.
const MaxTwoFaced = 16

// KeepTwoFaced stores a chain that contradicts the stored checkpoints as evidence, from the contradicting checkpoint at
// index from to the signed one.
func (d *Book) KeepTwoFaced(b reconcile.Believe, from int) error {
	last := len(b.Checkpoints) - 1
	c := b.Checkpoints[last]
	chain, err := evidence(b.Chain, from)
	if err != nil {
		return fmt.Errorf("keep the evidence of two checkpoints: %w", err)
	}
	err = d.Store.Update(func(tx *store.Tx) error {
		held := 0
		err := tx.Locals(KindTwoFaced, func(name string, _ []byte) error {
			if strings.HasPrefix(name, string(c.Scope)+"/") {
				held++
			}
			return nil
		})
		if err != nil || held >= MaxTwoFaced {
			return err
		}
		return tx.PutLocal(KindTwoFaced, fmt.Sprintf("%s/%x", Name(c), b.Hashes[last]), chain)
	})
	if err != nil {
		return fmt.Errorf("keep the evidence of two checkpoints: %w", err)
	}
	return nil
}

// evidence encodes the end of a signed chain. If that is too large for one value, it keeps only the last checkpoint,
// which is the signed one.
func evidence(c *identity.Chain, from int) ([]byte, error) {
	end := *c
	end.Checkpoints = c.Checkpoints[from:]
	b, err := end.Encode()
	if err != nil || len(b) <= store.MaxValue {
		return b, err
	}
	end.Checkpoints = c.Checkpoints[len(c.Checkpoints)-1:]
	return end.Encode()
}
