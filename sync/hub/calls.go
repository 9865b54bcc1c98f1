package hub

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"github.com/hashicorp/raft"

	"github.com/vungxa/vungxa/crdt/wire"
)

// A call between members uses one stream for a request and its reply, each preceded by its length (four bytes, big
// endian). The caller then closes the stream.

// MaxCalls is how many concurrent calls a member makes to another.
const MaxCalls = 32

const (
	maxCall     = maxLongCommand + 1024
	aboutOrder  = "order"
	dialTimeout = 30 * time.Second // long, because a timeout closes the whole connection, which may only be busy
)

type message struct {
	_     struct{} `cbor:",toarray"`
	Epoch uint64
	Text  string // a request's topic, or a reply's error
	Body  []byte
}

// Call sends a request on the topic about to another member, and returns the reply from its Group.Answer.
func (h *Hub) Call(ctx context.Context, member, about string, question []byte) ([]byte, error) {
	g := h.group
	if g == nil {
		return nil, fmt.Errorf("hub: call %s: this member is alone", member)
	}
	limit := patience
	if about == aboutOrder {
		limit = busyPatience // The caller's context ends earlier, unless commands are being applied.
	}
	ctx, stop := context.WithTimeout(ctx, limit)
	defer stop()
	of, _ := g.calls.LoadOrStore(member, make(chan struct{}, MaxCalls))
	calls := of.(chan struct{})
	select {
	case calls <- struct{}{}:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	var answer message
	ended := make(chan error, 1)
	go func() { // Dial takes no context
		defer func() { <-calls }()
		ended <- g.exchange(ctx, member, message{Epoch: h.epoch, Text: about, Body: question}, &answer)
	}()
	select {
	case err := <-ended:
		if err == nil && answer.Text != "" {
			err = errors.New(answer.Text)
		}
		if err != nil {
			return nil, fmt.Errorf("hub: call %s about %s: %w", member, about, err)
		}
		return answer.Body, nil
	case <-ctx.Done():
		return nil, fmt.Errorf("hub: call %s about %s: %w", member, about, ctx.Err())
	}
}

func (g *group) exchange(ctx context.Context, member string, question message, answer *message) error {
	conn, err := g.Calls.Dial(raft.ServerAddress(member), dialTimeout)
	if err != nil {
		return err
	}
	hangUp := func() { _ = conn.Close() } // the call is finished or abandoned
	defer hangUp()
	defer context.AfterFunc(ctx, hangUp)()
	if err := send(conn, question); err != nil {
		return err
	}
	return receive(conn, answer)
}

// serve accepts other members' calls, and answers each in its own goroutine, until the hub closes.
func (g *group) serve() {
	for {
		conn, err := g.Calls.Accept()
		if err != nil {
			return
		}
		if !g.h.begin(func() { g.answer(conn) }) {
			_ = conn.Close() // the caller asks another
		}
	}
}

func (g *group) answer(conn net.Conn) {
	ctx, stop := context.WithCancel(g.ctx)
	defer stop()
	limit := time.AfterFunc(patience+time.Second, stop)
	defer limit.Stop()
	context.AfterFunc(ctx, func() { _ = conn.Close() }) // the caller notices
	var question message
	if receive(conn, &question) != nil {
		return
	}
	if question.Text == aboutOrder {
		limit.Reset(busyPatience)
	}
	answer, err := message{Epoch: g.h.epoch}, error(nil)
	if answer.Body, err = g.respond(ctx, conn.RemoteAddr().String(), question); err != nil {
		answer.Text = err.Error()
	}
	if send(conn, answer) == nil {
		_, _ = conn.Read(make([]byte, 1)) // wait for the caller to close: closing first drops unsent data
	}
}

func (g *group) respond(ctx context.Context, caller string, question message) ([]byte, error) {
	if !g.Admits(caller, question.Text) {
		return nil, errors.New("the caller is no member")
	}
	if question.Epoch != g.h.epoch {
		return nil, fmt.Errorf("the caller is of hub epoch %d, this member of %d", question.Epoch, g.h.epoch)
	}
	if question.Text != aboutOrder {
		return g.Answer(ctx, question.Text, question.Body)
	}
	o := &order{}
	if err := wire.Unmarshal(question.Body, maxCall, o); err != nil {
		return nil, err
	}
	d, err := g.lead(ctx, o)
	if err != nil {
		return nil, err
	}
	return wire.Marshal(d)
}

func send(w io.Writer, m message) error {
	m.Body = append([]byte{}, m.Body...)
	b, err := wire.Marshal(m)
	if err == nil {
		_, err = w.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(b))), b...))
	}
	return err
}

func receive(r io.Reader, m *message) error {
	var length [4]byte
	if _, err := io.ReadFull(r, length[:]); err != nil {
		return err
	}
	n := binary.BigEndian.Uint32(length[:])
	if n > maxCall {
		return fmt.Errorf("a message of %d bytes; at most %d", n, maxCall)
	}
	b := make([]byte, n)
	if _, err := io.ReadFull(r, b); err != nil {
		return err
	}
	return wire.Unmarshal(b, maxCall, m)
}
