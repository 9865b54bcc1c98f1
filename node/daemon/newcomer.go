package daemon

import (
	"context"
	"encoding/hex"
	"errors"
	"net"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/internal/founding"
	"github.com/vungxa/vungxa/node/internal/ports"
	"github.com/vungxa/vungxa/node/store/keyring"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

// Newcomer is a machine that joins an office that is there. Its keys are made once, so that it is
// the same machine when it tries again.
type Newcomer struct {
	Dir  string
	HTTP string // host:port of the page; "": the first free port from 8700 on
	opts Options
	keys Keys

	sent   *underWay    // by stick; nil: nothing was
	office *join.Office // whose words a person has found to be the same; nil: none yet
}

// NewNewcomer makes a machine's keys, or reads those that have gone to the office by stick. Nothing
// is written before the machine joins, or such a stick leaves.
func NewNewcomer(dir, http string, opts Options) (*Newcomer, error) {
	n := &Newcomer{Dir: dir, HTTP: http, opts: opts}
	err := n.recall()
	if err != nil {
		opts.Log.Warn("the keys that went by stick can't be read; the machine makes others", "error", err)
	}
	if n.sent == nil {
		n.keys, err = identity.NewKeys(opts.Rand)
	}
	return n, err
}

// EnterOrder says which office a machine joins.
type EnterOrder struct {
	Code    string // as the office's machine shows it
	Address string // of that machine; "": it is looked for on the local network
	Machine string // what people call this one
}

// Met is what people compare before a machine joins.
type Met struct {
	Office string // the commune's name
	Words  [4]string
}

const (
	looking   = 15 * time.Second // for the office's machine on the local network
	callAgain = 5                // times where the line breaks
	callPause = 2 * time.Second
	clocksOff = 24 * time.Hour
)

// Join joins the office whose code is given. same shows the words, and gives what the person says
// of them. A line that breaks is called again; after another error the same code can be tried again.
func (n *Newcomer) Join(ctx context.Context, o EnterOrder, same func(context.Context, Met) (bool, error)) (*join.MachineAnswer, error) {
	code, err := join.ParseCode(o.Code)
	if err != nil || len(o.Code) > maxCodeTyped {
		return nil, errCodeMistyped
	}
	if err := errors.Join(MayFound(n.Dir), founding.CheckMachineName(o.Machine)); err != nil {
		return nil, err
	}
	address := ports.WithDefault(o.Address, ports.OfficeJoin)
	if o.Address == "" {
		finding, stop := context.WithTimeout(ctx, looking)
		address, err = join.Find(finding, code.ID, n.opts.Rand, n.opts.Log)
		stop()
		if err != nil {
			return nil, errNotFound
		}
	}
	v := &visit{n: n, machine: o.Machine, same: same}
	for range callAgain {
		var answer *join.MachineAnswer
		answer, err = v.call(ctx, address, code)
		if err == nil || n.office == nil || !broken(err) {
			return answer, joinTrouble(err)
		}
		n.opts.Log.Info("the line to the office's machine broke; it is called again", "error", err)
		select {
		case <-time.After(callPause):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	if errors.Is(err, join.ErrUnreachable) {
		return nil, joinTrouble(err)
	}
	return nil, errLineBreaks
}

// maxCodeTyped is more than a code with all its dashes and spaces.
const maxCodeTyped = 64

// visit is one try to join, over as many lines as it takes.
type visit struct {
	n       *Newcomer
	machine string
	same    func(context.Context, Met) (bool, error)
}

func (v *visit) call(ctx context.Context, address string, code join.Code) (*join.MachineAnswer, error) {
	c, err := join.Dial(ctx, address, code)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	r, err := join.NewMachineRequest(v.n.keys, v.machine)
	if err != nil {
		return nil, err
	}
	var w join.Welcome
	if err := errors.Join(c.Send(r), c.Receive(&w)); err != nil {
		return nil, err
	}
	if err := v.welcomed(&w); err != nil {
		return nil, err
	}
	if !w.Admitted {
		if err := v.compare(ctx, c, w.Office); err != nil {
			return nil, err
		}
	}
	var a join.MachineAnswer
	if err := c.Receive(&a); err != nil {
		return nil, err
	}
	if why := officeRefusals[a.Refused]; why != nil {
		return nil, why
	}
	host, _, _ := net.SplitHostPort(address)
	if err := v.n.enrol(v.n.office, &a, host); err != nil {
		return nil, err
	}
	if err := c.Send(join.Agreed{Same: true}); err != nil { // it only ends the invitation earlier
		v.n.opts.Log.Debug("the office's machine wasn't told that this one has joined", "error", err)
	}
	return &a, nil
}

// welcomed looks at what the office says before people do.
func (v *visit) welcomed(w *join.Welcome) error {
	if why := officeRefusals[w.Refused]; why != nil {
		return why
	}
	if w.Office.Format != join.MachineFormat {
		return join.ErrFormat
	}
	here, there := v.n.opts.Now(), time.UnixMilli(w.Office.NowMS)
	if here.Sub(there).Abs() > clocksOff {
		return node.Errorf(node.Invalid,
			"Đồng hồ hai máy lệch nhau: máy này là %[1]s, máy kia là %[2]s. Hãy chỉnh lại máy sai trong cài đặt ngày giờ của nó, rồi thử lại.",
			"the two clocks differ: it is %[1]s here and %[2]s there; set the wrong one right, and try again", here.Format("02/01/2006 15:04"), there.Format("02/01/2006 15:04"))
	}
	if w.Admitted && (v.n.office == nil || string(v.n.office.Authority) != string(w.Office.Authority)) {
		return errOtherWords // nobody has compared anything with this one
	}
	return nil
}

// compare has the person here look at the words, and waits for the one at the office's machine.
func (v *visit) compare(ctx context.Context, c *join.Conn, office join.Office) error {
	same, err := v.same(ctx, Met{Office: office.Name, Words: c.Words()})
	if err != nil {
		return err
	}
	if err := c.Send(join.Agreed{Same: same}); err != nil {
		return err
	}
	if !same {
		return errOtherWords
	}
	v.n.office = &office
	c.Wait(invitationLife)
	return nil
}

// enrol writes what makes this machine one of the office's. host is where its other machine was
// called; "": it can't be.
func (n *Newcomer) enrol(office *join.Office, a *join.MachineAnswer, host string) (err error) {
	directory, err := identity.New(office.Authority)
	if err != nil {
		return err
	}
	own, err := directory.Add(a.Certificate)
	if err != nil {
		return err
	}
	if !n.keys.Fit(&own) || len(own.Scopes) == 0 || len(a.Others) == 0 {
		return errors.New("the office's answer is for another machine, or lacks something")
	}
	inviter, err := directory.Add(a.Others[0])
	if err != nil {
		return err
	}
	peer := Peer{Device: inviter.Device.String()}
	if host != "" {
		peer.Address = net.JoinHostPort(host, strconv.FormatUint(a.Port, 10))
	}
	c := &Config{
		Scopes: own.Scopes[:1:1], Commune: &Commune{Code: office.Commune, Name: office.Name}, HTTP: n.HTTP, Authority: hex.EncodeToString(office.Authority), Peers: []Peer{peer},
	}
	if c.Scopes[0] != crdt.Scope("c/"+office.Commune) {
		return errors.New("the office's answer is for another commune")
	}
	if c.Sync, err = ports.OfficeAddress(n.opts.Network); err != nil {
		return err
	}
	if c.HTTP == "" {
		if c.HTTP, err = ports.PageAddress(""); err != nil {
			return err
		}
	}
	return n.write(c, a)
}

func (n *Newcomer) write(c *Config, a *join.MachineAnswer) error {
	unlock, err := Lock(n.Dir)
	if err != nil {
		return err
	}
	if err := home.Begin(n.Dir, home.FileFounding); err != nil {
		return errors.Join(err, unlock())
	}
	ring, err := keyring.Create(n.Dir, keyring.BesideSecret(), "", n.opts.Rand)
	if err == nil {
		err = writeArriving(n.Dir, a.Entries)
	}
	if err == nil {
		err = Enrol(n.Dir, c, n.keys, ring.Keys(), a.Certificate, a.Others...)
	}
	if err != nil {
		return errors.Join(err, home.ClearAway(n.Dir, ""), unlock())
	}
	return errors.Join(home.Finish(n.Dir), unlock())
}
