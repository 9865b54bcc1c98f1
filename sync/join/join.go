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

// Errors of Dial. Each has its own answer on the page.
var (
	ErrUnknown   = errors.New("nobody there has given out this code, or it is over")
	ErrWrong     = errors.New("the code is wrong")
	ErrVoid      = errors.New("the code was tried wrongly too often and is void")
	ErrBusy      = errors.New("too many call at once")
	ErrFormat    = errors.New("the other machine's program speaks another version")
	ErrNotJoined = errors.New("what answers there speaks something else")

	ErrUnreachable = errors.New("nobody can be called there")
)

// answers are what a host says to a greeting; the first lets the caller in.
var answers = []error{nil, ErrUnknown, ErrWrong, ErrVoid, ErrBusy, ErrFormat}

func answerOf(err error) byte {
	for i, known := range answers {
		if known != nil && errors.Is(err, known) {
			return byte(i)
		}
	}
	return 0
}

// Tries are how many wrong codes end an invitation whose code is Short.
const Tries = 10

const (
	maxCallers = 16 // at once

	greeting = 10 * time.Second // until both have met

	noRoom = 100 * time.Millisecond // until the next is accepted
)

// host is what one Serve knows.
type host struct {
	invited func(id [4]byte) (secret []byte, ok bool)
	tries   int
	meet    func(context.Context, *Conn)

	mu    sync.Mutex
	wrong map[[sha256.Size]byte]int // tries, by invitation
}

// Serve answers callers until ctx ends, which is no error, and closes the listener. invited
// gives the secret of an invitation that still holds, which so many tries with a wrong code end;
// 0: none do, since nobody finds a Long one by trying, and who mistypes it, or has only seen its
// ID, would shut an office out. meet speaks with who knows the secret, and the line is closed when
// it returns.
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
		if err != nil { // the system has no room for another line, say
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

// answer speaks with one caller.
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

// refuse says why, where there is a reason to say, and hangs up.
func refuse(line net.Conn, why error) {
	defer line.Close()
	n := answerOf(why)
	if n == 0 || line.SetDeadline(time.Now().Add(time.Second)) != nil {
		return
	}
	if _, err := line.Write([]byte{n, Format}); err == nil {
		io.CopyN(io.Discard, line, unread) //nolint:errcheck // closed with bytes unread, a line loses what it was told
	}
}

// unread is more than a caller says before it hears an answer.
const unread = 1 << 10

// secretOf is the secret of an invitation that may still be tried.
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
	h.wrong[name]++ // counted before the try, so that many at once are no more tries
	return secret, name, nil
}

// right takes a try back that was none.
func (h *host) right(name [sha256.Size]byte) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.wrong[name]--
}

// Dial calls the machine that has given the code out.
func Dial(ctx context.Context, address string, code Code) (*Conn, error) {
	line, err := (&net.Dialer{Timeout: greeting}).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, fmt.Errorf("call %s: %w: %w", address, ErrUnreachable, err)
	}
	return Call(ctx, line, code)
}

// Call is like [Dial], over a connection that is already open. It closes the connection if it fails.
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
