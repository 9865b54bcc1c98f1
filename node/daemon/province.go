package daemon

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"syscall"

	"github.com/vungxa/vungxa/internal/oserr"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/ports"
	"github.com/vungxa/vungxa/node/internal/provincejoin"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/province"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/sync/join"
)

// provinceDesk is where a province's hub lets its offices in: api.Province. Invitations are
// local items of this machine.
type provinceDesk struct {
	*province.Desk
	d        *Daemon
	listener net.Listener // for who joins; nil where nobody can call
}

// Kinds of local items.
const (
	kindInvitation = "invitation"
	kindProvince   = "province"
	nameAddress    = "address" // where offices call
)

// openDesk prepares it, where the node is a province's.
func (d *Daemon) openDesk() error {
	c := d.self.Config
	if c.Province == nil {
		return nil
	}
	p, communes, ok := places.Members(c.Province.Code)
	if !ok {
		return node.Errorf(node.Invalid, "node.json: không có tỉnh nào mang mã %q.", "node.json: no province has the code %q", c.Province.Code)
	}
	d.desk = &provinceDesk{d: d}
	d.desk.Desk = &province.Desk{
		Province: p, Communes: communes, Root: d.self.Authority, Hub: [][]byte{d.self.Certificate}, Peers: d.desk.peers,
		Items: invitations{d}, Believe: d.cluster.Trust, IsCut: d.checkpoints.IsRevoked, Now: d.opts.Now, Rand: d.opts.Rand,
	}
	return nil
}

// OpenDesk opens a node that isn't running as far as joining needs it: no line, no page.
func OpenDesk(dir string, opts Options) (*Daemon, error) {
	return OpenSticks(dir, opts)
}

// Province is where this node invites offices; node.NotFound where it is no province's.
func (d *Daemon) Province() (api.Province, error) {
	if d.desk == nil {
		return nil, errNoProvince
	}
	return d.desk, nil
}

var errNoProvince = node.Errorf(node.NotFound, "Thư mục này không phải của máy chủ tỉnh. Lệnh vungxa province new lập một máy chủ tỉnh.",
	"this directory isn't that of a province's server; vungxa province new founds one")

// atDesk is a job of a province's.
func atDesk[O, R any](d *Daemon, do func(api.Province, O) (R, error)) func(context.Context, O, func(any) error) (R, error) {
	return func(_ context.Context, o O, _ func(any) error) (r R, err error) {
		p, err := d.Province()
		if err != nil {
			return r, err
		}
		return do(p, o)
	}
}

// listenJoin opens the port for offices that join.
func (d *Daemon) listenJoin() (err error) {
	if d.desk == nil || d.self.Config.Join == "" {
		return nil
	}
	at := d.self.Config.Join
	d.desk.listener, err = net.Listen("tcp", at)
	if oserr.Is(err, syscall.EADDRINUSE) {
		return PortTaken(at, "node.json: join", err)
	}
	if err != nil {
		return fmt.Errorf("listen for offices that join on %s: %w", at, err)
	}
	d.onClose(func() error { return ignoreClosed(d.desk.listener.Close()) })
	return nil
}

// letOfficesIn speaks with who joins, until ctx ends.
func (d *Daemon) letOfficesIn(ctx context.Context) error {
	if d.desk == nil || d.desk.listener == nil {
		return nil
	}
	return join.Serve(ctx, d.desk.listener, d.joinSecret, 0, func(ctx context.Context, c *join.Conn) {
		var request, answer []byte
		err := c.Receive(&request)
		if i := d.admin.Invitation(c.ID()); err == nil && i != nil {
			answer, err = i.Answer(ctx, request)
		} else if err == nil {
			answer, _, err = d.desk.Answer(request)
		}
		if err == nil {
			err = c.Send(answer)
		}
		if err != nil {
			d.opts.Log.Warn("an office that asked to join got no answer", "error", err)
		}
	})
}

// invitations are the local items that keep them.
type invitations struct{ d *Daemon }

func (i invitations) Each(f func(string, []byte) error) error {
	return i.d.store.View(func(tx *store.Tx) error { return tx.Locals(kindInvitation, f) })
}

func (i invitations) Put(name string, b []byte) error {
	return i.d.Share(context.Background(), kindInvitation, name, b)
}

// host is where offices call the province, without a port.
func (p *provinceDesk) host() string {
	b, err := p.d.engine.Local(kindProvince, nameAddress)
	if err == nil && len(b) > 0 {
		return string(b)
	}
	if own, listed := p.d.cluster.OwnAddress(); listed {
		host, _, _ := net.SplitHostPort(own) // it was checked when the member joined
		return host
	}
	return ports.OwnHost(p.d.self.Config.Join)
}

// setHost remembers another one; "": none.
func (p *provinceDesk) setHost(host string) error {
	if host == "" || host == p.host() {
		return nil
	}
	if !ports.IsHost(host) {
		return node.Errorf(node.Invalid, "%q không phải là tên miền hay địa chỉ IP. Hãy viết không có cổng và dấu gạch chéo, ví dụ vungxa.tinh.gov.vn.",
			"%q is neither a name nor an IP address; write it without a port or a slash, such as vungxa.example.vn", host)
	}
	return p.d.engine.StoreLocal(kindProvince, nameAddress, []byte(host))
}

// address is what a letter names: without the port where that is the usual one.
func (p *provinceDesk) address() string {
	_, port, err := net.SplitHostPort(p.d.self.Config.Join)
	if err != nil || port == strconv.Itoa(PortJoin) {
		return p.host()
	}
	return net.JoinHostPort(p.host(), port)
}

func (p *provinceDesk) peers() []province.Peer {
	at := func(listen string) string {
		if _, port, err := net.SplitHostPort(listen); err == nil {
			return net.JoinHostPort(p.host(), port)
		}
		return ""
	}
	return []province.Peer{{Device: p.d.self.Claims.Device.String(), Address: at(p.d.self.Config.Sync), Thin: at(p.d.self.Config.Thin)}}
}

// keyPlaces are where the province's key may lie, sealed.
func (d *Daemon) keyPlaces(more string) []string {
	at := []string{d.dir}
	if more != "" {
		at = append(at, more)
	}
	for _, stick := range removable() {
		at = append(at, stick.Path)
	}
	return at
}

// Communes implements api.Province.
func (p *provinceDesk) Communes() (out api.ProvinceCommunes, err error) {
	all, err := p.List()
	if err != nil {
		return out, err
	}
	out.Name, out.Address, out.Key = p.Province.Name, p.host(), "away"
	out.Ports = Ports(p.d.self.Config)
	if slices.ContainsFunc(p.d.keyPlaces(""), province.HasKey) {
		out.Key = "here"
	}
	if until := p.OpenUntil(); !until.IsZero() {
		ms := until.UnixMilli()
		out.OpenMS = &ms
	}
	for _, stick := range removable() {
		out.Requests += len(provincejoin.RequestsOn(stick.Path))
	}
	for _, s := range all {
		c := api.ProvinceCommune{Code: s.Code, Name: s.Name, State: string(s.State), JoinedMS: since(s.JoinedMS)}
		if i := s.Newest; i != nil {
			c.UntilMS, c.Others = &i.UntilMS, i.Others
			if i.Used != nil {
				c.AskedMS, c.Machine = &i.Used.AskedMS, i.Used.Machine
			}
		}
		out.Communes = append(out.Communes, c)
	}
	return out, nil
}

// since is a time; nil where there is none.
func since(ms int64) *int64 {
	if ms == 0 {
		return nil
	}
	return &ms
}

// Ports are those that a firewall has to let in to a province.
func Ports(c *Config) (ports []string) {
	for _, at := range [][2]string{{"tcp", c.Sync}, {"udp", c.Thin}, {"tcp", c.Join}} {
		if _, port, err := net.SplitHostPort(at[1]); err == nil {
			ports = append(ports, at[0]+"/"+port)
		}
	}
	return ports
}

// Invite implements api.Province.
func (p *provinceDesk) Invite(by string, o api.InviteOrder) (out api.Invited, err error) {
	if err := p.setHost(o.Address); err != nil {
		return out, err
	}
	made, err := p.Desk.Invite(by, o.Communes, cmp.Or(o.Days, province.DaysDefault))
	for _, i := range made {
		out.Communes = append(out.Communes, i.Commune)
	}
	return out, err
}

// Code implements api.Province.
func (p *provinceDesk) Code(commune string) (string, error) {
	open, err := p.held([]string{commune})
	if err != nil {
		return "", err
	}
	return open[0].Typed(p.address()), nil
}

// Letters implements api.Province.
func (p *provinceDesk) Letters(communes []string) (string, error) {
	open, err := p.held(communes)
	if err != nil {
		return "", err
	}
	html, err := p.Desk.Letters(p.address(), open)
	return string(html), err
}

// held are the invitations that still hold, of some communes or all.
func (p *provinceDesk) held(communes []string) ([]*province.Invitation, error) {
	all, err := p.List()
	if err != nil {
		return nil, err
	}
	var wanted []*province.Invitation
	for _, s := range all {
		open := s.State == province.Invited || s.State == province.Anew
		if open && (len(communes) == 0 || slices.Contains(communes, s.Code)) {
			wanted = append(wanted, s.Newest)
		}
	}
	if wanted == nil {
		return nil, node.Errorf(node.NotFound, "Không có thư mời nào còn hạn để in. Hãy mời trước.", "there is no invitation that still holds; invite first")
	}
	return wanted, nil
}

// Certify implements api.Province.
func (p *provinceDesk) Certify(o api.CertifyOrder) (out api.Certifying, err error) {
	before, err := p.Joined()
	if err != nil {
		return out, err
	}
	defer func() { // while the key is open, an answer certifies too
		after, counting := p.Joined()
		out.Certified, err = after-before, errors.Join(err, counting)
	}()
	sticks := removable()
	if o.Stick != "" {
		sticks = append(sticks, api.StickPlace{Path: o.Stick})
	}
	if err := provincejoin.AnswerRequests(p.d.dir, p.Desk, sticks, &out); err != nil {
		return out, err
	}
	if o.Passphrase == "" {
		return out, nil
	}
	key, err := province.OpenKey(p.d.keyPlaces(o.Stick), p.Root, o.Passphrase, p.d.opts.Rand)
	if err != nil {
		return out, err
	}
	if _, err = p.Open(key); err != nil {
		return out, err
	}
	out.Problems = nil // told again, if they are still there
	return out, provincejoin.AnswerRequests(p.d.dir, p.Desk, sticks, &out)
}

// joinSecret is that of a member's code, or an office's.
func (d *Daemon) joinSecret(id [4]byte) ([]byte, bool) {
	if i := d.admin.Invitation(id); i != nil {
		return i.Secret(), true
	}
	return d.desk.Secret(id)
}

// The following implement cluster.Desk.

func (p *provinceDesk) OpenKey(folder, passphrase string) (ed25519.PrivateKey, error) {
	return province.OpenKey(p.d.keyPlaces(folder), p.Root, passphrase, p.d.opts.Rand)
}

func (p *provinceDesk) SetHost(host string) error { return p.setHost(host) }
func (p *provinceDesk) Listening() bool           { return p.listener != nil }
func (p *provinceDesk) JoinAddress() string       { return p.address() }
func (p *provinceDesk) SyncAddress() string       { return p.peers()[0].Address }
