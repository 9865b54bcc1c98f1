package officejoin

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/peers/discovery"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

// invitationLifetime is how long a code is valid.
const invitationLifetime = 10 * time.Minute

// invitation serves one code over the network, until a machine has joined with it or it has failed.
type invitation struct {
	inviter *Inviter
	officer string // who invites
	code    join.Code
	name    string // of the machine, if the code is one that it shows; there are no words to compare then
	stop    context.CancelFunc
	serving sync.WaitGroup

	mu      sync.Mutex // guards the rest
	state   Invitation
	changed chan struct{}       // closed and replaced when state changes
	verdict chan bool           // takes the verdict on the words that are shown; nil while none are
	caller  crdt.Device         // the machine whose words are shown
	answer  *join.MachineAnswer // set once a machine has been admitted
}

// isOpen reports whether a machine can still join by an invitation.
func isOpen(i Invitation) bool { return i.State == stateWaiting || i.State == stateWords }

// newCode returns a random code of the given length. Only one is in use at a time, so it can't collide.
func newCode(rand io.Reader, length int) (string, error) {
	return join.NewCode(rand, length, func([4]byte) bool { return false })
}

func (v *Inviter) startInvitation(officer string) (*invitation, error) {
	text, err := newCode(v.cfg.Rand, join.Short)
	if err != nil {
		return nil, err
	}
	code, err := join.ParseCode(text)
	if err != nil {
		return nil, err
	}
	i := &invitation{officer: officer, code: code, state: Invitation{Code: text}}
	return i, v.start(i)
}

// start completes an invitation, and serves it.
func (v *Inviter) start(i *invitation) error {
	l, err := v.listen()
	if err != nil {
		return err
	}
	ctx, stop := context.WithTimeout(context.Background(), invitationLifetime)
	i.inviter, i.stop, i.changed = v, stop, make(chan struct{})
	i.state.State, i.state.Addresses = stateWaiting, ports.Advertised(l.Addr())
	i.state.UntilMS = v.cfg.Now().Add(invitationLifetime).UnixMilli()
	i.serving.Go(func() { i.serve(ctx, l) })
	if port, announce := discovery.AnnouncedPort(l.Addr().String(), v.cfg.Self.Config.MDNSOff); announce {
		i.serving.Go(func() {
			if err := join.Announce(ctx, i.code.ID, port, v.cfg.Rand, v.cfg.Log); err != nil {
				v.cfg.Log.Debug("the invitation can't be announced", "error", err)
			}
		})
	}
	return nil
}

// finishedInvitation returns an invitation that only reports a result.
func finishedInvitation(result Invitation) *invitation {
	return &invitation{state: result, stop: func() {}, changed: make(chan struct{})}
}

// close stops serving, and waits until that has happened.
func (i *invitation) close() {
	i.stop()
	i.serving.Wait()
}

// snapshot returns the state, and a channel that is closed when it changes.
func (i *invitation) snapshot() (Invitation, <-chan struct{}) {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.state, i.changed
}

// update calls change with the lock held, and wakes those who wait for a change.
func (i *invitation) update(change func(*Invitation)) {
	i.mu.Lock()
	defer i.mu.Unlock()
	change(&i.state)
	close(i.changed)
	i.changed = make(chan struct{})
}

func (i *invitation) fail(err error) {
	i.update(func(s *Invitation) { s.State, s.Problem = stateFailed, jsontype.Reason(err) })
}

// giveVerdict passes on whether the words match, and reports whether a verdict was awaited.
func (i *invitation) giveVerdict(same bool) bool {
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.state.Agreed {
		return false
	}
	select {
	case i.verdict <- same:
		i.state.Agreed = same
		return true
	default: // No words are shown, or a verdict has been given.
		return false
	}
}

// serve answers connections until ctx ends.
func (i *invitation) serve(ctx context.Context, l net.Listener) {
	defer i.stop()
	secret := func(id [4]byte) ([]byte, bool) { return i.code.Secret, id == i.code.ID }
	tries, expired := join.Tries, errExpired
	if i.name != "" {
		tries, expired = 0, errNoCall
	}
	if err := join.Serve(ctx, l, secret, tries, i.handle); err != nil {
		i.fail(err)
		return
	}
	i.update(func(s *Invitation) {
		if isOpen(*s) {
			s.State, s.Problem = stateFailed, jsontype.Reason(expired)
		}
	})
}

// handle serves a connection whose caller knows the code. If it breaks over the words, the code can be used again.
func (i *invitation) handle(ctx context.Context, conn *join.Conn) {
	verdict := make(chan bool, 1)
	err := i.converse(ctx, conn, verdict)
	if errors.Is(err, errDisconnected) && i.name != "" {
		err = errHungUp
	} else if errors.Is(err, errDisconnected) && i.inviter.protectsNewcomers() {
		err = errMayReturn // A newcomer hangs up when it learns that it needs a recovery sheet.
	}
	i.update(func(s *Invitation) {
		if i.verdict != verdict {
			return // The words that are shown belong to another connection.
		}
		i.verdict = nil
		if err != nil && s.State == stateWords {
			s.State, s.Words, s.Agreed, s.Problem = stateWaiting, nil, false, jsontype.Reason(err)
		}
	})
}

func (i *invitation) converse(ctx context.Context, conn *join.Conn, verdict chan bool) error {
	var request join.MachineRequest
	if err := conn.Receive(&request); err != nil {
		return err
	}
	claims, err := request.Claims()
	if err != nil {
		return err
	}
	claims.Name = cmp.Or(i.name, claims.Name)
	welcome, answer := i.welcome(claims, conn.Words(), verdict)
	welcome.Office = i.inviter.describeOffice(request.Format)
	if err := conn.Send(welcome); err != nil || welcome.Refused != 0 {
		return errors.Join(errDisconnected, err)
	}
	if !welcome.Admitted {
		if err := i.awaitVerdicts(ctx, conn, verdict); err != nil {
			return err
		}
		var slip *FirstSlip
		if answer, slip, err = i.inviter.admit(ctx, i.officer, claims, welcome.Office); err != nil {
			i.fail(err)
			return errors.Join(conn.Send(join.MachineAnswer{Refused: join.RefusedFailed}), err)
		}
		i.update(func(s *Invitation) {
			i.answer, s.State, s.Device, s.Slip = answer, stateJoined, claims.Device.String(), slip
			s.Shared = answer.Office.BaseFormat() == join.SharedFormat
		})
	}
	if err := conn.Send(answer); err != nil {
		return err
	}
	if err := conn.Receive(&join.Agreed{}); err != nil {
		return err // The newcomer may lack the answer, so the port stays open for it.
	}
	i.stop()
	return nil
}

// welcome decides how a caller goes on. A machine that has lost its connection may resume: with new words or, if it
// has been admitted, with the earlier answer. Any other machine is refused while the invitation is taken.
func (i *invitation) welcome(
	caller identity.Claims, words [4]string, verdict chan bool,
) (welcome join.Welcome, earlier *join.MachineAnswer) {
	i.update(func(s *Invitation) {
		switch {
		case i.answer != nil && s.Device == caller.Device.String():
			welcome.Admitted, earlier = true, i.answer
		case i.answer != nil:
			welcome.Refused = join.RefusedUsed
		case s.State == stateWaiting || s.State == stateWords && i.caller == caller.Device:
			s.State, s.Machine, s.Words = stateWords, caller.Name, words[:]
			s.Agreed, s.Problem = false, jsontype.Reason(nil)
			i.verdict, i.caller = verdict, caller.Device
			if i.name != "" { // The administrator has agreed by typing the code.
				s.Words, s.Agreed = nil, true
				verdict <- true
			}
		default:
			welcome.Refused = join.RefusedBusy
		}
	})
	return welcome, earlier
}

// awaitVerdicts waits until the people at both machines have said that the words match. If either says that they
// don't, the invitation ends.
func (i *invitation) awaitVerdicts(ctx context.Context, conn *join.Conn, local <-chan bool) error {
	conn.Wait(invitationLifetime)
	remote, answered := make(chan error, 1), make(chan struct{})
	go func() {
		defer close(answered)
		var verdict join.Agreed
		err := conn.Receive(&verdict)
		if err == nil && !verdict.Same {
			err = errWordsDiffer
		}
		remote <- err
	}()
	for range 2 {
		select {
		case same := <-local:
			if !same {
				return i.reject(ctx, conn, answered)
			}
		case err := <-remote:
			if errors.Is(err, errWordsDiffer) {
				i.fail(err)
				i.stop()
				return err
			}
			if err != nil {
				return errDisconnected
			}
		case <-ctx.Done():
			return errExpired
		}
	}
	conn.Wait(join.Patience)
	return nil
}

// reject ends the invitation because the person here says that the words differ. The connection stays open until the
// person at the newcomer has answered too, because only then does the newcomer read the refusal.
func (i *invitation) reject(ctx context.Context, conn *join.Conn, answered <-chan struct{}) error {
	i.fail(errWordsDiffer)
	err := conn.Send(join.MachineAnswer{Refused: join.RefusedDifferent})
	select {
	case <-answered:
	case <-ctx.Done():
	}
	i.stop()
	return errors.Join(errWordsDiffer, err)
}
