package daemon

import (
	"context"
	"net"
	"net/netip"
	"strconv"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/ports"
	"github.com/vungxa/vungxa/sync/join"
)

// invitationLife is how long a code can be typed on another machine.
const invitationLife = 10 * time.Minute

// invitedMachines are what this machine has given out: one at a time.
type invitedMachines struct {
	mu  sync.Mutex
	now *invitation // nil: none
}

// invitation is a machine on its way into the office.
type invitation struct {
	d       *Daemon
	officer string // who invites
	code    join.Code
	end     context.CancelFunc
	ended   chan struct{} // closed when nobody is answered any more

	mu     sync.Mutex // guards the rest
	shown  api.Invitation
	told   chan struct{} // closed when shown changes
	person chan bool     // what the person here says of the words; nil while there are none
	asks   crdt.Device   // whose words they are
	answer *join.MachineAnswer
}

// Invite implements api.Inviting.
func (d *Daemon) Invite(ctx context.Context, officer string) (api.Invitation, error) {
	if err := d.mayInvite(); err != nil {
		return api.Invitation{}, err
	}
	if d.self.Config.Sync == ports.LocalOnly {
		return api.Invitation{State: "opening"}, d.openToOffice(ctx)
	}
	d.invited.mu.Lock()
	defer d.invited.mu.Unlock()
	if i := d.invited.now; i != nil {
		if i.holds() {
			return i.state(), nil
		}
		i.end()
		<-i.ended
	}
	if err := d.acts().Note(ctx, acts.Act{Kind: acts.InviteMachine, By: officer}); err != nil {
		return api.Invitation{}, err
	}
	i, err := d.begin(officer)
	if err != nil {
		return api.Invitation{}, err
	}
	d.invited.now = i
	return i.state(), nil
}

// mayInvite says why this machine takes no other one in.
func (d *Daemon) mayInvite() error {
	if d.self.Keys.Office != nil && d.self.Config.Commune != nil {
		return nil
	}
	return node.Errorf(node.Unavailable,
		"Máy mới được mời từ máy đã lập văn phòng: khóa của văn phòng nằm ở đó. Hãy bấm Thêm máy trên máy ấy.",
		"machines are invited from the one that founded the office: its key is there; invite from that machine")
}

// openToOffice has the node opened anew, at a port where the office's other machines call it from
// then on.
func (d *Daemon) openToOffice(ctx context.Context) error {
	address, err := ports.OfficeAddress(d.opts.Network)
	if err != nil {
		return err
	}
	return d.Reopen(ctx, func(dir string) error {
		c, err := ReadConfig(dir)
		if err != nil {
			return err
		}
		c.Sync = address
		return c.Write(dir)
	})
}

// begin gives a code out, and answers who calls with it.
func (d *Daemon) begin(officer string) (*invitation, error) {
	text, err := join.NewCode(d.opts.Rand, join.Short, func([4]byte) bool { return false })
	if err != nil {
		return nil, err
	}
	code, err := join.ParseCode(text)
	if err != nil {
		return nil, err
	}
	l, err := d.listenInvited()
	if err != nil {
		return nil, err
	}
	ctx, end := context.WithTimeout(context.Background(), invitationLife)
	i := &invitation{d: d, officer: officer, code: code, end: end, ended: make(chan struct{}), told: make(chan struct{})}
	i.shown = api.Invitation{State: "waiting", Code: text, Addresses: ports.Advertised(l.Addr()), UntilMS: d.opts.Now().Add(invitationLife).UnixMilli()}
	go i.run(ctx, l)
	return i, nil
}

// listenInvited opens the port after the one for other nodes, or a free one.
func (d *Daemon) listenInvited() (net.Listener, error) {
	host, port, err := net.SplitHostPort(d.host.Addr())
	if err != nil {
		return nil, err
	}
	number, err := strconv.Atoi(port)
	if err != nil {
		return nil, err
	}
	l, err := net.Listen("tcp", net.JoinHostPort(host, strconv.Itoa(number+1)))
	if err != nil {
		l, err = net.Listen("tcp", net.JoinHostPort(host, "0"))
	}
	return l, err
}

// run answers who calls until ctx ends.
func (i *invitation) run(ctx context.Context, l net.Listener) {
	defer close(i.ended)
	defer i.end()
	var announced sync.WaitGroup
	defer announced.Wait()
	if at, err := netip.ParseAddrPort(l.Addr().String()); err == nil && i.d.findsOffice() {
		announced.Go(func() {
			if err := join.Announce(ctx, i.code.ID, at.Port(), i.d.opts.Rand, i.d.opts.Log); err != nil {
				i.d.opts.Log.Debug("the invitation can't be announced", "error", err)
			}
		})
	}
	invited := func(id [4]byte) ([]byte, bool) { return i.code.Secret, id == i.code.ID }
	if err := join.Serve(ctx, l, invited, join.Tries, i.meet); err != nil {
		i.fail(err)
		return
	}
	i.change(func(s *api.Invitation) {
		if s.State == "waiting" || s.State == "words" {
			s.State, s.Problem = "failed", api.Trouble(errInvitationOver)
		}
	})
}

var errInvitationOver = node.Errorf(node.Unavailable, "Mã đã hết hạn (10 phút) mà chưa máy nào vào. Hãy lấy mã mới.",
	"the code's 10 minutes are over, and no machine has joined; get a new one")

// holds says whether a machine may still join by the invitation.
func (i *invitation) holds() bool {
	state := i.state().State
	return state == "waiting" || state == "words"
}

func (i *invitation) state() api.Invitation {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.shown
}

// change changes what is shown, and tells who waits for that.
func (i *invitation) change(f func(*api.Invitation)) {
	i.mu.Lock()
	defer i.mu.Unlock()
	f(&i.shown)
	close(i.told)
	i.told = make(chan struct{})
}

func (i *invitation) fail(err error) {
	i.change(func(s *api.Invitation) { s.State, s.Problem = "failed", api.Trouble(err) })
}

// Invited implements api.Inviting.
func (d *Daemon) Invited() api.Invitation {
	if i := d.invitation(); i != nil {
		return i.state()
	}
	return api.Invitation{State: "none"}
}

func (d *Daemon) invitation() *invitation {
	d.invited.mu.Lock()
	defer d.invited.mu.Unlock()
	return d.invited.now
}

// AgreeWords implements api.Inviting.
func (d *Daemon) AgreeWords(same bool) error {
	i := d.invitation()
	if i == nil {
		return errNoWords
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.person == nil || i.shown.Agreed {
		return errNoWords
	}
	select {
	case i.person <- same:
		i.shown.Agreed = same
		return nil
	default: // who is asked has answered already
		return errNoWords
	}
}

var errNoWords = node.Errorf(node.Conflict, "Không có từ nào đang chờ so: máy kia đã ngắt. Hãy gõ lại mã trên máy đó.",
	"there are no words to compare: the other machine has gone; type the code there again")

// Uninvite implements api.Inviting.
func (d *Daemon) Uninvite() {
	d.invited.mu.Lock()
	i := d.invited.now
	d.invited.now = nil
	d.invited.mu.Unlock()
	if i != nil {
		i.end()
		<-i.ended
	}
}

// endInvitation is for a node that closes.
func (d *Daemon) endInvitation() error {
	d.Uninvite()
	return nil
}

// WordsOrder is what the command line says of the words.
type WordsOrder struct {
	Same bool `json:"same"`
}

// followInvitation invites a machine for the command line, tells whatever happens, and gives what
// came of it. Without the command the invitation ends.
func (d *Daemon) followInvitation(ctx context.Context, _ struct{}, tell func(any) error) (api.Invitation, error) {
	now, err := d.Invite(ctx, d.opts.Importer)
	i := d.invitation()
	if err != nil || i == nil {
		return now, err
	}
	for {
		i.mu.Lock()
		told := i.told
		now = i.shown
		i.mu.Unlock()
		if now.State == "joined" || now.State == "failed" {
			return now, nil
		}
		if err := tell(now); err != nil {
			d.Uninvite()
			return now, err
		}
		select {
		case <-told:
		case <-ctx.Done():
			d.Uninvite()
			return now, ctx.Err()
		}
	}
}
