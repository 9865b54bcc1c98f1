// Package join is the secure pairing channel between two machines that don't know each other yet. One issues an
// invitation code, a person carries the code to the other, and that machine connects with it.
//
// The channel guarantees only that both sides know the code, and that nobody else can read their messages. An
// eavesdropper could guess a code that is short enough to type quickly, so with such a code people must compare four
// words on both machines ([Conn.Words]) before anything is trusted. No private key is sent: the joining machine
// generates its own. FORMAT.md specifies the messages.
package join

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"time"
)

// Errors of Dial. The page has a message for each.
var (
	ErrUnknown   = errors.New("nobody there has given out this code, or it is over")
	ErrWrong     = errors.New("the code is wrong")
	ErrVoid      = errors.New("the code was tried wrongly too often and is void")
	ErrBusy      = errors.New("too many call at once")
	ErrFormat    = errors.New("the other machine's program speaks another version")
	ErrNotJoined = errors.New("what answers there speaks something else")

	ErrUnreachable = errors.New("nobody can be called there")
)

// answers maps the host's reply byte to an error. The first admits the caller.
var answers = []error{nil, ErrUnknown, ErrWrong, ErrVoid, ErrBusy, ErrFormat}

func answerOf(err error) byte {
	for i, known := range answers {
		if known != nil && errors.Is(err, known) {
			return byte(i)
		}
	}
	return 0
}

// Tries is how many wrong attempts void an invitation with a Short code.
const Tries = 10

const (
	maxCallers = 16 // at once

	greeting = 10 * time.Second // timeout for the handshake

	noRoom = 100 * time.Millisecond // pause after a failed Accept
)

// host is the inviting side of pairing, run by Serve. It checks callers' codes, and counts wrong attempts at each.
type host struct {
	invited func(id [4]byte) (secret []byte, ok bool)
	tries   int
	meet    func(context.Context, *Conn)

	mu    sync.Mutex
	wrong map[[sha256.Size]byte]int // tries, by invitation
}

// Serve accepts callers until ctx ends, then closes the listener and returns nil. invited returns the secret of a valid
// invitation. After tries wrong codes an invitation is void. Pass 0, for no limit, with Long codes: they can't be
// guessed, and typos or someone who saw only the ID could lock an office out. meet handles each caller that knows the
// secret, and the connection is closed when it returns.
func Serve(ctx context.Context, l net.Listener, invited func(id [4]byte) (secret []byte, ok bool), tries int, meet func(context.Context, *Conn)) error {
	h := &host{invited: invited, tries: tries, meet: meet, wrong: map[[sha256.Size]byte]int{}}
	stop := context.AfterFunc(ctx, func() { l.Close() }) // ends Accept
	defer stop()
	var callers sync.WaitGroup
	defer callers.Wait()
	places := make(chan struct{}, maxCallers)
	for {
		line, err := l.Accept()
		if ctx.Err() != nil {
			return nil
		}
		if errors.Is(err, net.ErrClosed) {
			return fmt.Errorf("wait for who joins: %w", err)
		}
		if err != nil { // out of file descriptors, for example
			select {
			case <-time.After(noRoom):
			case <-ctx.Done():
			}
			continue
		}
		select {
		case places <- struct{}{}:
			callers.Go(func() {
				h.answer(ctx, line)
				<-places
			})
		default:
			callers.Go(func() { refuse(line, ErrBusy) })
		}
	}
}

// answer runs the pairing handshake with one caller, and passes the connection to meet, or sends a refusal.
func (h *host) answer(ctx context.Context, line net.Conn) {
	defer line.Close()
	defer context.AfterFunc(ctx, func() { line.Close() })()
	c, err := h.greet(line)
	if err != nil {
		refuse(line, err)
		return
	}
	h.meet(ctx, c)
}

// refuse sends the reason, if it is one of answers, and closes the connection.
func refuse(line net.Conn, why error) {
	defer line.Close()
	n := answerOf(why)
	if n == 0 || line.SetDeadline(time.Now().Add(time.Second)) != nil {
		return
	}
	if _, err := line.Write([]byte{n, Format}); err == nil {
		io.CopyN(io.Discard, line, unread) //nolint:errcheck // closing with unread input can discard the reply
	}
}

// unread is how many bytes to drain from a refused caller: more than it sends before it reads the reply.
const unread = 1 << 10

// secretOf returns the secret of an invitation that may still be tried, and counts the attempt as wrong until right is
// called with name, the invitation's key in h.wrong.
func (h *host) secretOf(id [4]byte) (secret []byte, name [sha256.Size]byte, err error) {
	secret, ok := h.invited(id)
	if !ok {
		return nil, name, ErrUnknown
	}
	name = sha256.Sum256(append(id[:], secret...))
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.tries > 0 && h.wrong[name] >= h.tries {
		return nil, name, ErrVoid
	}
	h.wrong[name]++ // counted in advance, so that parallel attempts can't exceed the limit
	return secret, name, nil
}

// right takes back the wrong attempt that secretOf counted for an invitation, once the caller has proved the code.
func (h *host) right(name [sha256.Size]byte) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.wrong[name]--
}

// Dial connects to the machine that issued the code.
func Dial(ctx context.Context, address string, code Code) (*Conn, error) {
	line, err := (&net.Dialer{Timeout: greeting}).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, fmt.Errorf("call %s: %w: %w", address, ErrUnreachable, err)
	}
	return Call(ctx, line, code)
}

// Call pairs with the machine that issued the code, like [Dial], over an open connection, which it closes on failure.
func Call(ctx context.Context, line net.Conn, code Code) (*Conn, error) {
	stop := context.AfterFunc(ctx, func() { line.Close() })
	c, err := call(line, code)
	if err != nil {
		stop()
		return nil, errors.Join(err, ctx.Err(), line.Close())
	}
	c.stop = stop
	return c, nil
}
