package daemon

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/internal/founding"
	"github.com/vungxa/vungxa/node/internal/ports"
	"github.com/vungxa/vungxa/node/internal/provincejoin"
	"github.com/vungxa/vungxa/node/members"
	"github.com/vungxa/vungxa/node/province"
	"github.com/vungxa/vungxa/node/store/durable"
	"github.com/vungxa/vungxa/node/store/keyring"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

// memberInvitation lets one machine become a member. It lies in memory only, with the open key.
type memberInvitation struct {
	code  join.Code
	key   ed25519.PrivateKey
	until time.Time
}

const memberCodeLife = time.Hour

// MemberInvited is what the new machine is given.
type MemberInvited struct {
	Code    string `json:"code"`
	UntilMS int64  `json:"until_ms"`
}

// AddMember makes the code by which one machine joins the province's members, in place of any before.
func (d *Daemon) AddMember(ctx context.Context, o MemberOrder) (out MemberInvited, err error) {
	key, err := d.provinceKey(o)
	if err != nil {
		return out, err
	}
	if d.desk.listener == nil {
		return out, node.Errorf(node.Conflict, "Máy chủ này không mở cổng cho máy mới (node.json: join).", "this server has no port for machines that join (node.json: join)")
	}
	if err := d.desk.setHost(o.Address); err != nil {
		return out, err
	}
	r, _, err := d.currentRoster(ctx)
	if err == nil {
		err = r.MayAdd()
	}
	if err != nil {
		return out, err
	}
	text, err := join.NewCode(d.opts.Rand, join.Long, func(id [4]byte) bool { _, taken := d.desk.Secret(id); return taken })
	if err != nil {
		return out, err
	}
	i := &memberInvitation{key: key, until: d.opts.Now().Add(memberCodeLife)}
	if i.code, err = join.ParseCode(text); err != nil {
		return out, err
	}
	d.members.mu.Lock()
	d.members.invited = i
	d.members.mu.Unlock()
	return MemberInvited{Code: d.desk.address() + "/" + text, UntilMS: i.until.UnixMilli()}, nil
}

// memberInvited is the invitation of an ID, while it holds; else nil.
func (d *Daemon) memberInvited(id [4]byte) *memberInvitation {
	d.members.mu.Lock()
	defer d.members.mu.Unlock()
	if i := d.members.invited; i != nil && d.opts.Now().After(i.until) {
		d.members.invited = nil
	}
	if i := d.members.invited; i != nil && i.code.ID == id {
		return i
	}
	return nil
}

// joinSecret is that of a member's code, or an office's.
func (d *Daemon) joinSecret(id [4]byte) ([]byte, bool) {
	if i := d.memberInvited(id); i != nil {
		return i.code.Secret, true
	}
	return d.desk.Secret(id)
}

// memberRequest and memberAnswer go as JSON, each in one item (sync/join/FORMAT.md).
type memberRequest struct {
	Machine join.MachineRequest `json:"machine"`
	Address string              `json:"address"`
}

type memberAnswer struct {
	Refused     *node.Text        `json:"refused,omitempty"`
	Config      *Config           `json:"config,omitempty"`
	Certificate []byte            `json:"certificate,omitempty"`
	Others      [][]byte          `json:"others,omitempty"`
	Key         map[string][]byte `json:"key,omitempty"` // the files of the province's key, sealed by its passphrase
}

// letMemberIn answers who has proved a member's code.
func (d *Daemon) letMemberIn(ctx context.Context, i *memberInvitation, request []byte) ([]byte, error) {
	var r memberRequest
	a, err := &memberAnswer{}, json.Unmarshal(request, &r)
	if err != nil {
		err = node.Errorf(node.Invalid, "Mã này dành cho một máy chủ mới của tỉnh: vungxa province member join.", "this code is for a new member of the province: vungxa province member join")
	} else {
		a, err = d.admitMember(ctx, i, r)
	}
	if err != nil {
		return json.Marshal(memberAnswer{Refused: new(node.Reason(err))})
	}
	d.members.mu.Lock()
	defer d.members.mu.Unlock()
	d.members.invited = nil
	return json.Marshal(a)
}

func (d *Daemon) admitMember(ctx context.Context, i *memberInvitation, request memberRequest) (*memberAnswer, error) {
	claims, err := request.Machine.Claims()
	if err == nil {
		err = checkMemberAddress(request.Address)
	}
	if err != nil {
		return nil, err
	}
	claims.Issuer, claims.Scopes, claims.Role = d.self.Claims.Issuer, d.self.Claims.Scopes, identity.RoleHub
	if _, err := io.ReadFull(d.opts.Rand, claims.ID[:]); err != nil {
		return nil, fmt.Errorf("name a certificate: %w", err)
	}
	cert, err := identity.Issue(i.key, claims)
	if err != nil {
		return nil, err
	}
	m, err := d.memberOf(cert, request.Address)
	if err != nil {
		return nil, err
	}
	before, read, err := d.currentRoster(ctx)
	if err != nil {
		return nil, err
	}
	r, err := before.With(m)
	if err == nil {
		err = d.certifyRoster(&r, i.key)
	}
	if err != nil {
		return nil, err
	}
	a, err := d.welcomeMember(before, cert)
	if err != nil {
		return nil, err
	}
	return a, d.swapRoster(ctx, r, read)
}

func checkMemberAddress(address string) error {
	if host, _, err := net.SplitHostPort(address); err != nil || host == "" || !goodHost(host) || len(address) > members.MaxAddress {
		return node.Errorf(node.Invalid, "%q không phải là tên miền hay địa chỉ IP. Hãy viết không có cổng, ví dụ may2.tinh.gov.vn.",
			"%q is neither a name nor an IP address; write it without a port, such as two.example.vn", address)
	}
	return nil
}

// welcomeMember gathers what a new member's directory is made of. All else comes by raft.
func (d *Daemon) welcomeMember(others members.Roster, cert []byte) (a *memberAnswer, err error) {
	a = &memberAnswer{Certificate: cert, Key: map[string][]byte{}}
	if a.Config, err = ReadConfig(d.dir); err != nil {
		return nil, err
	}
	a.Config.Group = &home.Group{HubEpoch: d.hub.Epoch(), Serial: others.Serial + 1}
	for _, m := range others.Members {
		a.Others = append(a.Others, m.Certificate)
		a.Config.Group.Members = append(a.Config.Group.Members, Peer{Device: m.Device, Address: m.Address})
	}
	if group := d.self.Directory.GroupCertificate(d.self.Config.Scopes[0]); group != nil {
		a.Others = append(a.Others, group)
	}
	a.Config.Peers, a.Config.Proxy = nil, ""
	for _, name := range province.KeyFiles(d.dir) {
		if a.Key[filepath.Base(name)], err = os.ReadFile(filepath.Join(d.dir, name)); err != nil {
			return nil, err
		}
	}
	return a, nil
}

// MemberJoining is what makes a machine a member of a province.
type MemberJoining struct {
	Code    string // as `vungxa province member add` has printed it
	Machine string // what people call it
	Listen  string // as in ProvinceFounding
	Address string // the name or IP address at which offices and members call it; "": its own
}

// JoinMembers makes a new directory that of a further member. It fills itself when it runs. An error
// leaves the directory empty.
func JoinMembers(ctx context.Context, dir string, j MemberJoining, opts Options) (err error) {
	j.Machine = strings.TrimSpace(norm.NFC.String(j.Machine))
	own := &Config{}
	own.Sync, own.Join, err = ports.ProvinceAddresses(j.Listen)
	if err := errors.Join(founding.CheckMachineName(j.Machine), err); err != nil {
		return err
	}
	own.Thin = own.Sync
	return founding.Create(dir, func() error { return joinMembers(ctx, dir, j, own, opts) })
}

func joinMembers(ctx context.Context, dir string, j MemberJoining, own *Config, opts Options) (err error) {
	keys, err := identity.NewKeys(opts.Rand)
	if err != nil {
		return err
	}
	if own.HTTP, err = ports.PageAddress(""); err != nil {
		return err
	}
	ring, err := keyring.Create(dir, keyring.BesideSecret(), "", opts.Rand)
	if err != nil {
		return err
	}
	r := memberRequest{Address: net.JoinHostPort(cmp.Or(j.Address, ownAddress(own.Sync)), fmt.Sprint(ports.Of(own.Sync)))}
	if r.Machine, err = join.NewMachineRequest(keys, j.Machine); err != nil {
		return err
	}
	a, err := askToBeMember(ctx, j.Code, r)
	if err != nil {
		return err
	}
	for name, b := range a.Key {
		if err := durable.WriteFile(filepath.Join(dir, province.KeyFolder, filepath.Base(name)), b); err != nil {
			return err
		}
	}
	c := a.Config
	c.HTTP, c.Sync, c.Thin, c.Join = own.HTTP, own.Sync, own.Thin, own.Join
	return Enrol(dir, c, keys, ring.Keys(), a.Certificate, a.Others...)
}

func askToBeMember(ctx context.Context, typed string, r memberRequest) (*memberAnswer, error) {
	address, code, err := provincejoin.ParseLetter(typed)
	if err != nil {
		return nil, err
	}
	b, err := json.Marshal(r)
	if err == nil {
		b, err = provincejoin.Exchange(ctx, address, code, b)
	}
	a := &memberAnswer{}
	if err == nil {
		err = json.Unmarshal(b, a)
	}
	switch {
	case errors.Is(err, join.ErrUnreachable):
		return nil, node.Errorf(node.Unavailable, "Không gọi được máy chủ ở %s. Hãy xem nó có chạy và tường lửa có mở cổng đó không.",
			"the server at %s can't be reached; see that it runs, and that the firewall lets that port in", address)
	case err != nil, a.Refused == nil && (a.Config == nil || a.Config.Group == nil):
		return nil, &node.Error{Code: node.Forbidden, Err: err, Message: node.Text{
			VI: "Máy chủ không nhận mã này: gõ sai, đã dùng, hoặc quá một giờ. Hãy lấy mã mới: vungxa province member add.",
			EN: "the server doesn't take this code: it is mistyped, used, or more than an hour old; get another by vungxa province member add",
		}}
	case a.Refused != nil:
		return nil, &node.Error{Code: node.Conflict, Message: *a.Refused}
	}
	return a, nil
}
