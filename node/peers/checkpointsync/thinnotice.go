package checkpointsync

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// The thin link has no streams, so a notice travels in place of a sync session: first the protocol's own refusal, which
// older programs understand, and then the notice in pieces.

const (
	// noticeEvery spares a metered connection, since an older program calls again every few seconds.
	noticeEvery   = 10 * time.Minute
	maxThinNotice = 2 << 20
)

// thinCarrier gives notices to the revoked machines that call, and takes this machine's own.
type thinCarrier struct {
	replica.Carrier
	notices *Notices
	refusal []byte // the frame that precedes a notice
	now     func() time.Time

	mu   sync.Mutex           // guards told
	told map[string]time.Time // by peer key
}

// OverThinLink wraps a thin link that lets revoked machines call. Their connections never come out of its Accept.
func (n *Notices) OverThinLink(link replica.Carrier, now func() time.Time) replica.Carrier {
	refusal, _ := reconcile.Refuse(reconcile.Revoked, "notice").Frame() // Numbers and texts always encode.
	return &thinCarrier{Carrier: link, notices: n, refusal: refusal, now: now, told: map[string]time.Time{}}
}

// Accept implements replica.Carrier.
func (c *thinCarrier) Accept(ctx context.Context) (replica.Conn, error) {
	for {
		conn, err := c.Carrier.Accept(ctx)
		if err != nil || !c.notices.Has(conn.PeerKey()) {
			return conn, err
		}
		go c.refuse(conn) // It ends when the link stalls or closes, at the latest.
	}
}

func (c *thinCarrier) refuse(conn replica.Conn) {
	frames := [][]byte{c.refusal}
	if c.isDue(conn.PeerKey()) {
		notice, _ := c.notices.For(conn.PeerKey()) // Without a notice, the refusal goes alone.
		frames = slices.AppendSeq(frames, slices.Chunk(notice, reconcile.MaxFrame))
	}
	_ = conn.WriteFrames(frames) // If this fails, the machine calls again.
	_ = conn.Close()
}

func (c *thinCarrier) isDue(peer ed25519.PublicKey) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if last, ok := c.told[string(peer)]; ok && c.now().Sub(last).Abs() < noticeEvery {
		return false
	}
	c.told[string(peer)] = c.now()
	return true
}

// Dial implements replica.Carrier. A machine that knows of its revocation spends nothing more on calls.
func (c *thinCarrier) Dial(ctx context.Context, address string, peer ed25519.PublicKey) (replica.Conn, error) {
	if c.notices.RevokedAtMS() != 0 {
		return nil, ErrRevoked
	}
	conn, err := c.Carrier.Dial(ctx, address, peer)
	if err != nil {
		return nil, err
	}
	return noticeReader{conn, c}, nil
}

type noticeReader struct {
	replica.Conn
	carrier *thinCarrier
}

// ReadFrame implements replica.Conn. It reads a notice to its end before it hands the refusal to the session, which
// would hang up.
func (r noticeReader) ReadFrame() ([]byte, error) {
	frame, err := r.Conn.ReadFrame()
	if err != nil || !bytes.Equal(frame, r.carrier.refusal) {
		return frame, err
	}
	var notice []byte
	for len(notice) < maxThinNotice {
		piece, err := r.Conn.ReadFrame()
		if err != nil {
			break
		}
		notice = append(notice, piece...)
	}
	if len(notice) > 0 {
		_ = r.carrier.notices.Accept(notice) // It logs a notice that proves nothing, and the refusal stands.
	}
	return frame, nil
}
