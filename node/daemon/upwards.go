package daemon

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/centre"
	"github.com/vungxa/vungxa/node/internal/cluster"
	"github.com/vungxa/vungxa/node/internal/loop"
	"github.com/vungxa/vungxa/node/internal/part"
	"github.com/vungxa/vungxa/node/internal/provincejoin"
	"github.com/vungxa/vungxa/node/overview"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/province"
	"github.com/vungxa/vungxa/node/views/figures"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// A change goes up after sendSoon. A busy province sends once in sendEvery, after a first
// sendBurst: each sending stays in the centre's log.
const (
	sendSoon  = time.Second
	sendEvery = 5 * time.Minute
	sendBurst = 60
)

// keepSending sends the figures, and withdraws what may not stay, until ctx ends.
func (d *Daemon) keepSending(ctx context.Context) error {
	n := d.envoy.node
	var debt time.Duration // sendEvery for each sending, less the time that has passed
	for last := d.opts.Now(); ctx.Err() == nil; {
		records, lines, own, ownLine := d.engine.Changed(), d.replica.Changed(), n.engine.Changed(), n.replica.Changed()
		wait := centre.Refresh
		if d.cluster.CheckServing() != nil {
			wait = cluster.PollInterval
		} else if n.provinceName() != "" {
			err := d.sendUp(ctx)
			if err != nil && ctx.Err() == nil && !errors.Is(err, figures.ErrCounting) {
				d.opts.Log.Warn("what goes to the centre is tried again later", "error", err)
			}
			debt += sendEvery
		}
		select {
		case <-ctx.Done():
		case <-records:
		case <-lines:
		case <-own: // what an earlier envoy had sent may have come back
		case <-ownLine:
		case <-time.After(wait):
		}
		now := d.opts.Now()
		debt, last = max(0, debt-now.Sub(last).Abs()), now
		loop.Sleep(ctx, min(sendEvery, max(sendSoon, debt-sendBurst*sendEvery)))
	}
	return nil
}

// sendUp sends, unless another member has the envoy that counts.
func (d *Daemon) sendUp(ctx context.Context) error {
	if err := d.noteEnvoy(ctx, d.envoy.node); err != nil {
		return err
	}
	if other, err := d.envoyElsewhere(); err != nil || other != nil {
		return err
	}
	return errors.Join(d.envoy.post.Withdraw(ctx), d.envoy.post.SendFigures(ctx))
}

// upwards implements api.Joining and api.Upwards at a province, by its envoy.
type upwards struct{ d *Daemon }

// centreJoinPart lets a province join the centre, by the routes and the command with which an office joins a province.
func (d *Daemon) centreJoinPart() part.Part {
	u := upwards{d}
	return part.Part{
		Name: "centrejoin", API: func(cfg *api.Config) { cfg.Joining = u }, Jobs: []part.Job{part.NewJob("join", u.order)},
	}
}

var errByLine = node.Errorf(node.Conflict, "Tỉnh vào trung ương bằng đường truyền, không bằng USB.", "a province joins the centre over a line, not by stick")

// order is JoinBy, one level up.
func (u upwards) order(ctx context.Context, o JoinOrder) (out api.JoiningState, err error) {
	if o.Stick != "" {
		return out, errByLine
	}
	if _, _, err := provincejoin.ParseLetter(o.Code); err != nil && o.Code != "" {
		return out, err // before anything is founded
	}
	n, err := u.d.theEnvoy(o.Code != "")
	if err != nil {
		return api.JoiningState{Can: true}, err
	}
	if out.Can = true; n != nil {
		out, err = u.d.joinCentre(ctx, n, o)
	}
	if err == nil && out.SinceMS == nil {
		if other, err := u.d.envoyElsewhere(); other != nil {
			return api.JoiningState{Can: true, Why: api.Trouble(&node.Error{Message: other.Text})}, nil
		} else if err != nil || n == nil {
			return out, err
		}
	}
	if errors.Is(err, province.ErrCut) {
		return out, u.d.envoyAnew(errEnvoyCut)
	}
	if err == nil && o.Code == "" && out.SinceMS == nil { // a new code may mend a refusal
		if err := u.d.envoyRefused(n); err != nil {
			return out, err
		}
	}
	out = out.Raised()
	if out.Offer != "" {
		out.Why = api.Trouble(node.Errorf(node.Conflict,
			"Vào %s? Số liệu của cả tỉnh sẽ tự gửi tới đó; bản ghi thì chỉ gửi khi quản trị viên đã xem danh sách.",
			"Join %s? The province's figures will go to it by themselves; records only once an administrator has seen the list.", out.Offer))
	}
	return out, centre.Raised(err)
}

// joinCentre gives an order to the envoy. With a code that is taken, it becomes the one that counts.
func (d *Daemon) joinCentre(ctx context.Context, n *Daemon, o JoinOrder) (out api.JoiningState, err error) {
	if out, err = n.JoinBy(ctx, o); err != nil || o.Code == "" && o.Into == "" {
		return out, err
	}
	if err := n.engine.StoreLocal(kindEnvoy, nameNoted, []byte{}); err != nil {
		return out, err
	}
	return out, d.noteEnvoy(ctx, n)
}

func (u upwards) Joining() (api.JoiningState, error) {
	return u.order(context.Background(), JoinOrder{})
}

func (u upwards) Join(ctx context.Context, code string) (api.JoiningState, error) {
	return u.order(ctx, JoinOrder{Code: code})
}

func (u upwards) JoinByStick(context.Context, string) (api.JoiningState, error) {
	return api.JoiningState{}, errByLine
}

func (u upwards) EnterProvince(name string) (api.JoiningState, error) {
	return u.order(context.Background(), JoinOrder{Into: name})
}

func (u upwards) StopJoining() error {
	n, err := u.d.theEnvoy(false)
	if n == nil {
		return err
	}
	if n.provinceName() != "" { // a code that is given up moves nothing here
		err = n.engine.StoreLocal(kindEnvoy, nameNoted, []byte{1})
	}
	return errors.Join(err, n.StopJoining())
}

// inCentre gives the envoy once it has joined; else nil.
func (d *Daemon) inCentre() (*Daemon, error) {
	if !d.hasEnvoy() {
		return nil, api.ErrNoProvince
	}
	if other, err := d.envoyElsewhere(); other != nil {
		return nil, &node.Error{Code: node.Conflict, Message: other.Text}
	} else if err != nil {
		return nil, err
	}
	n, err := d.theEnvoy(false)
	if n == nil || n.provinceName() == "" {
		return nil, err
	}
	if err := d.envoyRefused(n); err != nil {
		return nil, err
	}
	return n, nil
}

var errEnvoyCut = node.Errorf(node.Forbidden, "trung ương đã cắt máy này", "the centre has cut this machine off")

// envoyRefused says that the centre takes nothing from an envoy any more. One that was away when
// it was cut off is never told so, and only finds that the centre hangs up.
func (d *Daemon) envoyRefused(n *Daemon) error {
	if n.checkpoints.IsRevoked(n.self.Claims.Device) {
		return d.envoyAnew(errEnvoyCut)
	}
	lines := n.replica.Peers()
	if slices.ContainsFunc(lines, func(s replica.State) bool { return n.refusals.RefusedBy(s.PeerKey) }) && !slices.ContainsFunc(lines, isConnected) {
		return d.envoyAnew(node.Errorf(node.Forbidden, "trung ương từ chối máy này, có thể đã cắt nó", "the centre refuses this machine, and may have cut it off"))
	}
	return nil
}

func isConnected(s replica.State) bool { return s.Connected }

// ForCentre implements api.Upwards.
func (d *Daemon) ForCentre() (centre.List, error) {
	n, err := d.inCentre()
	if n == nil {
		return centre.Announce(d.Pack()), err
	}
	l, err := d.envoy.post.List()
	l.Connected = slices.ContainsFunc(n.replica.Peers(), isConnected)
	return l, err
}

// SendToCentre implements api.Upwards.
func (d *Daemon) SendToCentre(ctx context.Context, by string, o api.SendOrder) (out api.SentUp, err error) {
	n, err := d.inCentre()
	if n == nil && err == nil {
		err = node.Errorf(node.Conflict, "Tỉnh chưa vào trung ương. Hãy gõ mã trên thư mời trước (vungxa join).", "the province hasn't joined the centre; type the code of its letter first (vungxa join)")
	}
	if err != nil {
		return out, err
	}
	if out.Sent, err = d.envoy.post.Send(ctx, o.Marks); err != nil || out.Sent == 0 {
		return out, err
	}
	return out, d.acts().Note(ctx, acts.Act{Kind: acts.Export, By: by, About: fmt.Sprintf("%s: %d", places.Country.Name, out.Sent)})
}

// SendFromConsole is SendToCentre for the command line.
func (d *Daemon) SendFromConsole(ctx context.Context, o api.SendOrder, _ func(any) error) (api.SentUp, error) {
	return d.SendToCentre(ctx, d.atConsole(), o)
}

// provinces are the centre's Writers. One whose envoy was cut off keeps what it had sent.
func (d *Daemon) provinces() ([]overview.Machine, error) {
	inTouch, connected := d.cluster.Connected(), map[string]bool{}
	for _, c := range d.self.Directory.All() {
		if code, ok := strings.CutPrefix(string(c.Scopes[0]), "c/"); ok && c.Role != identity.RoleHub {
			connected[code] = connected[code] || inTouch[c.Device]
		}
	}
	return centre.Provinces(d.engine, d.pack, connected, d.opts.Now())
}

var errNoWayDown = node.Errorf(node.ReadOnly, "Trung ương chỉ nhận từ các tỉnh, không gửi gì xuống.", "the centre only receives from provinces, and sends nothing down")
