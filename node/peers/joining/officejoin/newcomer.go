package officejoin

import (
	"bytes"
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"io"
	"log/slog"
	"net"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/machine/accounts/passwords"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

const (
	discoveryTimeout = 15 * time.Second // for finding the inviter on the local network
	maxAttempts      = 5                // when the connection keeps breaking
	attemptPause     = 2 * time.Second
	clockTolerance   = 24 * time.Hour
	maxCodeLength    = 64 // more than a code with all its dashes and spaces
)

// NewcomerConfig is what a Newcomer needs.
type NewcomerConfig struct {
	Dir     string // the data directory, which must be empty or not exist yet
	HTTP    string // host:port of the page; empty for the first free port from 8700 up
	Network string // this machine's address on the office's network; empty for all of its addresses
	Now     func() time.Time
	Rand    io.Reader
	Log     *slog.Logger
	// AsksForDate is set if the node will doubt a time before the program's date, so that a dead battery needn't stop it.
	AsksForDate bool
	// Practice refuses a real office. A machine that joins a practice office becomes a practice node in any case.
	Practice bool
}

// Newcomer is a machine that joins an existing office. It keeps its keys between attempts, so that the inviter
// recognises it.
type Newcomer struct {
	Dir  string // the data directory
	HTTP string // host:port of the page

	cfg       NewcomerConfig
	keys      datadir.Keys
	sheet     keyring.Secret
	opens     []keyring.Secret // the node that has been made, if it is protected
	sent      *sentRequest     // nil until the keys are saved
	confirmed *join.Office     // the office whose words a person has confirmed; nil before that
}

// NewNewcomer generates a machine's keys, or reads those of a request that is on a USB drive. Nothing is written until
// a person confirms the words, or the machine writes such a request.
func NewNewcomer(cfg NewcomerConfig) (*Newcomer, error) {
	n := &Newcomer{Dir: cfg.Dir, HTTP: cfg.HTTP, cfg: cfg}
	if err := n.loadSent(); err != nil {
		cfg.Log.Warn("the keys of an earlier request can't be read, so the machine makes new ones", "error", err)
	}
	var err error
	if n.sent == nil {
		n.keys, err = identity.NewKeys(cfg.Rand)
	}
	return n, err
}

// Request says which office a machine joins.
type Request struct {
	Code    string // as the inviter shows it
	Address string // of the inviter; empty to look for it on the local network
	Machine string // the name of this machine
}

// Comparison is what the people at both machines compare.
type Comparison struct {
	Office string // the commune's name
	Words  [4]string
}

// Join joins an office over the network, and writes the data directory. same shows the words to a person and returns
// her verdict. After that, a broken connection is retried. After an error, the same code can be tried again.
func (n *Newcomer) Join(
	ctx context.Context, r Request, same func(context.Context, Comparison) (bool, error),
) (*join.MachineAnswer, error) {
	code, err := join.ParseCode(r.Code)
	if err != nil || len(r.Code) > maxCodeLength {
		return nil, errMalformedCode
	}
	if err := errors.Join(datadir.MayFound(n.Dir), founding.CheckMachineName(r.Machine)); err != nil {
		return nil, err
	}
	a := attempt{newcomer: n, code: code, machine: r.Machine, compare: same}
	if a.address, err = n.findInviter(ctx, r.Address, code); err != nil {
		return nil, err
	}
	for range maxAttempts {
		var answer *join.MachineAnswer
		if answer, err = a.run(ctx); err == nil || n.confirmed == nil || !isBrokenConnection(err) {
			return answer, explain(err)
		}
		n.cfg.Log.Info("the connection to the office's machine broke; retrying", "error", err)
		if loop.Sleep(ctx, attemptPause); ctx.Err() != nil {
			return nil, ctx.Err()
		}
	}
	if errors.Is(err, join.ErrUnreachable) {
		return nil, explain(err)
	}
	return nil, errKeepsBreaking
}

// findInviter completes the address that a person has typed or, if there is none, searches the local network.
func (n *Newcomer) findInviter(ctx context.Context, typed string, code join.Code) (string, error) {
	if typed != "" {
		return ports.WithDefault(typed, ports.OfficeJoin), nil
	}
	ctx, stop := context.WithTimeout(ctx, discoveryTimeout)
	defer stop()
	address, err := join.Find(ctx, code.ID, n.cfg.Rand, n.cfg.Log)
	if err != nil {
		return "", errInviterNotFound
	}
	return address, nil
}

// attempt is one connection to the inviter.
type attempt struct {
	newcomer *Newcomer
	address  string
	code     join.Code
	machine  string
	compare  func(context.Context, Comparison) (bool, error) // nil if the code is this machine's own
}

func (a attempt) run(ctx context.Context) (*join.MachineAnswer, error) {
	conn, err := join.Dial(ctx, a.address, a.code)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	return a.converse(ctx, conn)
}

func (a attempt) converse(ctx context.Context, conn *join.Conn) (*join.MachineAnswer, error) {
	n := a.newcomer
	request, err := n.request(a.machine)
	if err != nil {
		return nil, err
	}
	var welcome join.Welcome
	if err := errors.Join(conn.Send(request), conn.Receive(&welcome)); err != nil {
		return nil, err
	}
	if err := n.checkWelcome(welcome); err != nil {
		return nil, err
	}
	if !welcome.Admitted {
		if err := a.confirm(ctx, conn, welcome.Office); err != nil {
			return nil, err
		}
	}
	var answer join.MachineAnswer
	if err := conn.Receive(&answer); err != nil {
		return nil, err
	}
	if refusal := refusals[answer.Refused]; refusal != nil {
		return nil, refusal
	}
	host, _, _ := net.SplitHostPort(a.address) // It has just been dialled.
	if err := n.enrol(n.confirmed, &answer, host); err != nil {
		return nil, err
	}
	if err := conn.Send(join.Agreed{Same: true}); err != nil { // This only lets the invitation end sooner.
		n.cfg.Log.Debug("the office's machine wasn't told that this one has joined", "error", err)
	}
	return &answer, nil
}

func (n *Newcomer) request(machine string) (join.MachineRequest, error) {
	if n.cfg.Practice {
		return join.NewPracticeRequest(n.keys, machine)
	}
	return join.NewSharedRequest(n.keys, machine)
}

// checkWelcome checks the inviter's first message, before any words are shown.
func (n *Newcomer) checkWelcome(w join.Welcome) error {
	if refusal := refusals[w.Refused]; refusal != nil {
		return refusal
	}
	if _, err := n.secretFor(w.Office); err != nil {
		return err
	}
	ours, theirs := n.cfg.Now(), time.UnixMilli(w.Office.NowMS)
	if willAsk := n.cfg.AsksForDate && ours.Before(clock.Built()); !willAsk && ours.Sub(theirs).Abs() > clockTolerance {
		return errClocksDiffer(ours, theirs)
	}
	if w.Admitted && n.confirmed == nil && n.sent != nil { // The program was stopped after the words.
		n.confirmed = n.sent.Confirmed
	}
	// Only the office whose words were confirmed on an earlier connection may skip the comparison.
	if w.Admitted && (n.confirmed == nil || !bytes.Equal(n.confirmed.Authority, w.Office.Authority)) {
		return errWordsDiffer
	}
	return nil
}

// UseSheet gives the machine a recovery sheet, which it needs in an office that doesn't share one.
func (n *Newcomer) UseSheet(sheet keyring.Secret) { n.sheet = sheet }

// secretFor returns what protects the machine's store in an office, or an error if it can't join that office. The
// secret is empty if the office sends one with its answer, or is for practice and isn't protected.
func (n *Newcomer) secretFor(office join.Office) (none keyring.Secret, err error) {
	switch format := office.BaseFormat(); {
	case format < join.MachineFormat || format > join.SharedFormat:
		return none, join.ErrFormat
	case n.cfg.Practice && !office.IsPractice():
		return none, errRealOffice
	case format == join.SharedFormat, format == join.MachineFormat && office.IsPractice():
		return none, nil
	case n.sheet.Kind != keyring.Sheet:
		return none, ErrNeedsSheet
	}
	return n.sheet, nil
}

// confirm asks the person at this machine about the words, and sends her verdict.
func (a attempt) confirm(ctx context.Context, conn *join.Conn, office join.Office) error {
	if a.compare == nil { // Nothing is saved, so this machine's keys are never on its disk unprotected.
		a.newcomer.confirmed = &office
		return conn.Send(join.Agreed{Same: true})
	}
	same, err := a.compare(ctx, Comparison{Office: office.Name, Words: conn.Words()})
	if err != nil {
		return err
	}
	// The inviter may admit these keys next. If this program is then stopped, it has to come back with the same ones.
	if same {
		sent := *cmp.Or(a.newcomer.sent, &sentRequest{Machine: a.machine})
		sent.Confirmed = &office
		if err := a.newcomer.saveKeys(sent); err != nil {
			return err
		}
	}
	if err := conn.Send(join.Agreed{Same: same}); err != nil {
		return err
	}
	if !same {
		return errWordsDiffer
	}
	a.newcomer.confirmed = &office
	conn.Wait(invitationLifetime) // The answer comes when the person at the inviter has confirmed too.
	return nil
}

// enrol writes the data directory of a machine that has been admitted. inviterHost is empty after joining by USB drive.
func (n *Newcomer) enrol(office *join.Office, answer *join.MachineAnswer, inviterHost string) (err error) {
	var access join.Access
	if answer.Office.BaseFormat() == join.SharedFormat {
		if access, err = answer.TakeAccess(n.keys.HPKE); err != nil {
			return err
		}
	}
	config, inviter, err := n.configFrom(office, answer, inviterHost)
	if err != nil {
		return err
	}
	if config.Sync, err = ports.OfficeAddress(n.cfg.Network); err != nil {
		return err
	}
	if config.HTTP, err = ports.PageAddress(n.HTTP); err != nil {
		return err
	}
	secret, err := n.secretFor(*office)
	if err != nil {
		return err
	}
	return founding.Create(n.Dir, func() (err error) {
		var ring *keyring.Ring
		if answer.Office.BaseFormat() == join.SharedFormat {
			ring, err = n.createSharedKeys(config, access, inviter)
		} else {
			ring, err = founding.Config{Dir: n.Dir, Now: n.cfg.Now, Rand: n.cfg.Rand}.CreateKeys(config, secret)
		}
		if err != nil {
			return err
		}
		if config.Protected {
			n.opens = []keyring.Secret{ring.Secret()}
		}
		if err := writeExpected(n.Dir, answer.Entries); err != nil {
			return err
		}
		return datadir.Enrol(n.Dir, config, n.keys, ring.Keys(), answer.Certificate, answer.Others...)
	})
}

// createSharedKeys creates a key file that the office's sheet and passwords open. A sheet that a person has given the
// machine anyway opens it too.
func (n *Newcomer) createSharedKeys(config *datadir.Config, access join.Access, inviter identity.Claims) (
	*keyring.Ring, error,
) {
	config.Protected = true
	machine := protection.SubjectOf(identity.DeviceOf(identity.Public(n.keys.Seal)))
	ring, err := keyring.Create(n.Dir, keyring.OfficeKey(access.SheetKey).For(machine), access.SheetDay, n.cfg.Rand)
	if err == nil && n.sheet.Kind == keyring.Sheet {
		_, err = ring.Add(n.sheet, protection.SheetLabel(n.cfg.Now()))
	}
	if err != nil {
		return nil, err
	}
	return ring, passwords.Install(ring, inviter, access.Credentials)
}

// Secrets returns what opens the node that the newcomer has become, if that is a protected one.
func Secrets(n *Newcomer) []keyring.Secret { return n.opens }

// configFrom checks that an answer comes from the office and is for this machine, and derives node.json from it.
func (n *Newcomer) configFrom(office *join.Office, a *join.MachineAnswer, inviterHost string) (
	_ *datadir.Config, inviter identity.Claims, err error,
) {
	directory, err := identity.New(office.Authority)
	if err != nil {
		return nil, inviter, err
	}
	own, err := directory.Add(a.Certificate)
	if err != nil {
		return nil, inviter, err
	}
	if !n.keys.Fit(&own) || len(own.Scopes) == 0 || len(a.Others) == 0 {
		return nil, inviter, errors.New("the office's answer is for another machine, or lacks something")
	}
	if own.Scopes[0] != downlink.ScopeOf(office.Commune) {
		return nil, inviter, errors.New("the office's answer is for another commune")
	}
	if inviter, err = directory.Add(a.Others[0]); err != nil {
		return nil, inviter, err
	}
	peer := datadir.Peer{Device: inviter.Device.String()}
	if inviterHost != "" {
		peer.Address = net.JoinHostPort(inviterHost, strconv.FormatUint(a.Port, 10))
	}
	return &datadir.Config{
		Scopes: own.Scopes[:1:1], Commune: &datadir.Commune{Code: office.Commune, Name: office.Name},
		Authority: hex.EncodeToString(office.Authority), Peers: []datadir.Peer{peer}, Practice: office.IsPractice(),
	}, inviter, nil
}
