package replica

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Statements lets a node that can't store say why, although it can have no session. After its refusal the peer sends a
// challenge, which it answers with a signed statement. The methods are called concurrently.
type Statements interface {
	// Challenge returns a challenge that contains nonce, or nil if the peer isn't asked.
	Challenge(peer crdt.Device, nonce [16]byte) []byte
	// State returns the answer to a peer's challenge, or nil if that peer is told nothing.
	State(peer crdt.Device, challenge []byte) ([]byte, error)
	// TakeStatement verifies and keeps a peer's answer.
	TakeStatement(peer crdt.Device, challenge, statement []byte) error
}

// The kinds of the messages that matter after a refusal, as PROTOCOL.md numbers them.
const (
	kindRefuse    = 5
	kindChallenge = 70
	kindStatement = 71
)

// lateMessage is a challenge or a statement.
type lateMessage struct {
	_    struct{} `cbor:",toarray"`
	Kind uint8
	Body []byte
}

// bodyOf returns the body of a frame if that is a lateMessage of a kind, and otherwise nil.
func bodyOf(frame []byte, kind uint8) []byte {
	var m lateMessage
	if wire.Unmarshal(frame, reconcile.MaxFrame, &m) != nil || m.Kind != kind {
		return nil
	}
	return m.Body
}

// unavailable returns the refusal by which a peer learns of a failure of this node's store.
func (r *Replica) unavailable(err error) *reconcile.Refusal {
	if r.cfg.DiskFull != nil && r.cfg.DiskFull(err) {
		return reconcile.Refuse(reconcile.Unavailable, reconcile.WhereDiskFull)
	}
	return reconcile.Refuse(reconcile.Unavailable, "store")
}

// refuseUnopened tells the peer that a session can't even be prepared, as when a receipt that is owed can't be stored.
func (d *drive) refuseUnopened(ctx context.Context, cause error) error {
	refusal := d.r.unavailable(cause)
	frame, err := refusal.Frame()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, helloWait)
	defer cancel()
	d.writes <- [][]byte{frame}
	select {
	case <-d.wrote:
		return d.afterRefusal(ctx, refusal)
	case err = <-d.unwritten:
	case <-ctx.Done():
	}
	return err
}

// afterRefusal gives or asks for a statement, if one side has ended the session because it can't store.
func (d *drive) afterRefusal(ctx context.Context, refusal *reconcile.Refusal) error {
	if d.alone || d.r.cfg.Statements == nil || refusal.Code != reconcile.Unavailable || ctx.Err() != nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, helloWait)
	defer cancel()
	if refusal.Remote {
		return d.askForStatement(ctx)
	}
	if d.r.hub { // Nobody asks a server.
		return nil
	}
	return d.giveStatement(ctx)
}

func (d *drive) askForStatement(ctx context.Context) error {
	var nonce [16]byte
	d.r.mu.Lock()
	_, err := io.ReadFull(d.r.cfg.Rand, nonce[:])
	d.r.mu.Unlock()
	if err != nil {
		return fmt.Errorf("draw a challenge: %w", err)
	}
	challenge := d.r.cfg.Statements.Challenge(d.p.Device, nonce)
	if challenge == nil {
		return nil
	}
	if err := d.sendLate(ctx, kindChallenge, challenge); err != nil {
		return err
	}
	statement := d.awaitLate(ctx, kindStatement)
	if statement == nil { // An older program has hung up.
		return nil
	}
	return d.r.cfg.Statements.TakeStatement(d.p.Device, challenge, statement)
}

func (d *drive) giveStatement(ctx context.Context) error {
	challenge := d.awaitLate(ctx, kindChallenge)
	if challenge == nil {
		return nil
	}
	statement, err := d.r.cfg.Statements.State(d.p.Device, challenge)
	if statement != nil {
		err = errors.Join(err, d.sendLate(ctx, kindStatement, statement))
		d.awaitLate(ctx, kindRefuse) // The peer hangs up when it has read it.
	}
	return err
}

func (d *drive) sendLate(ctx context.Context, kind uint8, body []byte) error {
	frame, err := wire.Marshal(lateMessage{Kind: kind, Body: body})
	if err != nil {
		return err
	}
	select {
	case d.writes <- [][]byte{frame}:
	case <-ctx.Done():
	}
	return nil
}

// awaitLate returns the body of the peer's next message of a kind, and drops all before it. It returns nil if the peer
// refuses too, or the connection or ctx ends.
func (d *drive) awaitLate(ctx context.Context, kind uint8) []byte {
	frame := d.lastFrame // A challenge may have been read while the refusal still counted as being written.
	if kind != kindChallenge {
		frame = nil
	}
	for {
		if body := bodyOf(frame, kind); body != nil || len(frame) > 1 && frame[1] == kindRefuse {
			return body
		}
		select {
		case frame = <-d.frames:
		case <-d.wrote:
		case err := <-d.unread:
			if d.unread <- err; len(d.frames) == 0 {
				return nil
			}
		case <-ctx.Done():
			return nil
		}
	}
}
