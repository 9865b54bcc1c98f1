// Package provincejoin is an office's side of joining its province. A province's uplink joins the centre the same way.
//
// The province sends the office a letter with an address and a one-time code. Joining then takes three steps:
//
//  1. The office sends a request, signed by its authority key, with the certificates of its machines. The request
//     travels over the network or, as a file, on a USB drive.
//  2. The province certifies the office's key and answers. Its own key may be sealed, and the network may be down, so
//     the office keeps the code as a local item and retries in the background, also after a restart.
//  3. A person confirms the province's name, because whoever wrote the letter chose where it leads. Only then does the
//     office trust the province's servers and sync with them. An office that was founded with the letter skips this.
//
// Package province has the messages and the province's rules, and sync/join has the channel.
package provincejoin

import (
	"context"
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// The wait between two requests starts at retryMin, and doubles up to retryMax.
const (
	retryMin = 5 * time.Second
	retryMax = 5 * time.Minute
)

// Config is what a Joiner needs.
type Config struct {
	Dir   string // the data directory
	Self  *datadir.Self
	Items Items
	// Ways has the HTTP proxy, and keeps a letter's web address for syncing.
	Ways connections.Settings
	// Level words the texts that the Joiner stores. It is level.Centre in a province's uplink.
	Level level.Level
	// Trust adds a certificate to Self.Directory, and stores it.
	Trust func(cert []byte) error
	// Revoked, unless nil, returns why this machine is revoked, or nil if it isn't.
	Revoked func() error
	// Connect starts syncing with a server of the province.
	Connect func(replica.Peer) error
	// Announced returns the addresses of a server's announcements, the newest first. Only Credentials calls it.
	Announced func(server crdt.Device) ([][]string, error)
	// Drives, unless nil, returns the USB drives that are plugged in. An answer on one of them is taken by itself.
	Drives func() []usbdrive.StickPlace
	Zone   *time.Location // for dates in messages
	Now    func() time.Time
	Rand   io.Reader
}

// Items keeps a node's local items. The engine implements it.
type Items interface {
	Local(kind, name string) ([]byte, error)
	StoreLocal(kind, name string, value []byte) error
}

// Joiner takes an office into its province. It implements api.Joining.
type Joiner struct {
	cfg      Config
	exchange exchangeFunc

	mu sync.Mutex // held during an exchange with the province, and while its answer is applied

	refused   chan string // the address of a server that has hung up on this machine
	wake      loop.Signal
	justAsked atomic.Bool   // a person's request has just been sent, so the next retry is a whole retryMin away
	delay     time.Duration // before the next retry; only the loop uses it
}

// New returns a Joiner.
func New(cfg Config) *Joiner {
	j := &Joiner{cfg: cfg, exchange: exchangeWith(cfg.Ways), wake: loop.NewSignal(), refused: make(chan string, 1)}
	j.justAsked.Store(true) // After a restart, too, the first retry waits.
	return j
}

// Part returns what joining adds to an office. On a node that can't join, its routes and its job say why.
func (j *Joiner) Part() part.Part {
	return part.Part{
		Name:  "provincejoin",
		Jobs:  []part.Job{part.NewJob("join", j.Do)},
		Loops: []loop.Loop{j.Loop(), j.PresentLoop()},
	}
}

// Loop returns the loop that repeats a waiting request.
func (j *Joiner) Loop() loop.Loop {
	return loop.Loop{
		Name: "provincejoin.retry", Wake: j.wake, Backoff: loop.Backoff{Min: retryMin, Max: retryMax},
		Run: func(ctx context.Context) error {
			if j.justAsked.Swap(false) {
				j.delay = retryMin
				return nil
			}
			j.delay = min(2*j.delay, retryMax)
			return j.Retry(ctx)
		},
		Next: func() time.Duration {
			if p, err := j.pending(); err == nil && !p.needsRetry() {
				return 0 // Only a new code wakes the loop.
			}
			return j.delay
		},
	}
}

// Request is what the command line asks for. With no field set, it only asks for the state.
type Request struct {
	Code  string `json:"code"`            // as printed on the letter
	Stick string `json:"stick"`           // the path of a USB drive to use instead of the network
	Yes   bool   `json:"yes,omitempty"`   // confirms whichever province the code leads to
	Into  string `json:"into,omitempty"`  // confirms the province of this name, which has answered
	Proxy string `json:"proxy,omitempty"` // with Code: the HTTP proxy to use from now on
	// Refresh repeats a waiting request at once, so that the state isn't that of the last retry.
	Refresh bool `json:"refresh,omitempty"`
}

// Do carries out a request of the command line.
func (j *Joiner) Do(ctx context.Context, r Request) (JoiningState, error) {
	switch {
	case r.Into != "":
		return j.EnterProvince(r.Into)
	case r.Stick == "" && r.Code == "" && !r.Refresh:
		return j.Joining()
	case r.Stick == "" && r.Code == "":
		return j.refresh(ctx)
	case r.Code != "":
		if err := j.saveCode(r); err != nil {
			return JoiningState{}, err
		}
	}
	if r.Stick != "" {
		state, err := j.JoinByStick(ctx, r.Stick)
		if err == nil && r.Yes && state.Offer != "" {
			return j.EnterProvince(state.Offer)
		}
		return state, err
	}
	if err := j.Retry(ctx); err != nil {
		return JoiningState{}, err
	}
	j.justAsked.Store(true)
	j.wake.Notify()
	return j.Joining()
}

// refresh returns the present state. It fails on a revoked machine, which is no longer in its province.
func (j *Joiner) refresh(ctx context.Context) (JoiningState, error) {
	if j.cfg.Revoked != nil && j.cfg.Revoked() != nil {
		return JoiningState{}, j.cfg.Revoked()
	}
	if err := j.Retry(ctx); err != nil {
		return JoiningState{}, err
	}
	return j.Joining()
}

// Join sends a request over the network. If it has to wait, the loop repeats it.
func (j *Joiner) Join(ctx context.Context, code string) (JoiningState, error) {
	if err := j.check(code); err != nil { // Do would take an empty code for a question about the state.
		return JoiningState{}, err
	}
	return j.Do(ctx, Request{Code: code})
}

// Joining returns how far the office has come.
func (j *Joiner) Joining() (JoiningState, error) {
	state := JoiningState{Province: ProvinceName(j.cfg.Self), Can: j.cfg.Self.Keys.Office != nil}
	p, err := j.pending()
	if err != nil {
		return state, err
	}
	if p != nil {
		state.SinceMS, state.Why = &p.SinceMS, jsontype.Reason(&node.Error{Message: p.Why})
		if p.Offer != nil {
			state.Offer = p.Offer.Province
		}
	}
	warning, err := load[node.Text](j.cfg.Items, itemClock)
	if warning != nil {
		state.Clock = jsontype.Reason(&node.Error{Message: *warning})
	}
	return state, err
}

// RetrySoon makes the loop repeat a waiting request without its usual delay.
func (j *Joiner) RetrySoon() { j.wake.Notify() }

// StopJoining forgets the code.
func (j *Joiner) StopJoining() error { return j.setPending(nil) }

// ProvinceName returns the province that a node serves or has joined, or "".
func ProvinceName(self *datadir.Self) string {
	if self.Config.Province != nil {
		return self.Config.Province.Name
	}
	if above := self.Directory.Above(identity.AuthorityProvince); len(above) > 0 {
		return above[0].Name
	}
	return ""
}

// saveCode starts a new attempt, in place of any earlier one.
func (j *Joiner) saveCode(r Request) error {
	if err := j.check(r.Code); err != nil {
		return err
	}
	proxy, err := connections.ParseProxy(r.Proxy)
	if proxy != nil {
		err = j.cfg.Ways.SetProxy(proxy)
	}
	if err != nil {
		return err
	}
	return j.setPending(&pending{Code: r.Code, SinceMS: j.cfg.Now().UnixMilli(), Confirmed: r.Yes})
}

// check returns an error if this machine can't ask on behalf of an office, or the code is malformed.
func (j *Joiner) check(code string) error {
	self := j.cfg.Self
	switch c := self.Config; {
	case c.Province != nil && c.Province.Code == places.Country.Code:
		return errCentre
	case c.Province != nil && packs.Organisation(c.Province.Code) != "":
		return errNoCentre
	case c.Commune == nil || self.Claims.Role == identity.RoleHub:
		return errProvinceServer
	case self.Keys.Office == nil:
		return errNoOfficeKey
	}
	_, _, err := ParseLetter(code)
	return err
}

// Retry sends the waiting request once, if there is one. An unreachable province is no error, but a refusal is.
//
// If the request has waited before, the person who typed the code has probably left. A refusal is then also kept with
// the code, so that the page shows it to whoever looks next.
func (j *Joiner) Retry(ctx context.Context) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	p, err := j.pending()
	if err != nil || !p.needsRetry() {
		return err
	}
	hasWaited := p.Why != node.Text{}
	if err = j.send(ctx, p); err == nil || !hasWaited {
		return err
	}
	p.Why = node.Reason(j.cfg.Level.Select(err))
	// What isn't a province's server may be the sign-in page of a Wi-Fi network, which goes away.
	p.Refused = node.CodeOf(err) != node.Internal && !errors.Is(err, errNotProvince)
	return errors.Join(err, j.setPending(p))
}

// send sends the request over the network, and acts on the answer.
func (j *Joiner) send(ctx context.Context, p *pending) error {
	_, code, err := ParseLetter(p.Code)
	if err != nil {
		return errors.Join(err, j.setPending(nil))
	}
	if answer := j.answerOnDrives(p, code); answer != nil {
		return j.receive(p, code, answer)
	}
	request, err := j.request(code)
	if err != nil {
		return err
	}
	answer, address, err := tryAddresses(ctx, p.Code, request, j.exchange)
	switch refusal := channelRefusal(err); {
	case err == nil:
		p.Address = address
		return j.receive(p, code, answer)
	case refusal != nil:
		return errors.Join(refusal, j.setPending(nil))
	case p.OnDrive:
		return nil // It goes on waiting for the USB drive.
	}
	p.Why = textUnreachable(j.cfg.Level, addressesOn(p.Code)[0], err)
	return j.setPending(p)
}
