package members

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

const invitationLifetime = time.Hour

// Invitation lets one server become a member. It exists only in memory, because it holds the unsealed province's key.
type Invitation struct {
	admin   *Admin
	code    join.Code
	key     ed25519.PrivateKey
	expires time.Time
}

// InvitationCode is what the new server is given.
type InvitationCode struct {
	Code    string `json:"code"`
	UntilMS int64  `json:"until_ms"`
}

// Invite returns the code with which one server can join. It replaces any earlier code.
func (a *Admin) Invite(ctx context.Context, request ChangeRequest) (InvitationCode, error) {
	desk := a.cfg.Desk
	key, err := a.openKey(request)
	if err != nil {
		return InvitationCode{}, err
	}
	if !desk.Listening() {
		return InvitationCode{}, node.Errorf(node.Conflict, "Máy chủ này không mở cổng cho máy mới (node.json: join).",
			"this server has no port for machines that join (node.json: join)")
	}
	if err := desk.SetHost(request.Address); err != nil {
		return InvitationCode{}, err
	}
	roster, _, err := a.currentRoster(ctx)
	if err == nil {
		err = roster.MayAdd()
	}
	if err != nil {
		return InvitationCode{}, err
	}
	text, err := join.NewCode(a.cfg.Rand, join.Long, func(id [4]byte) bool {
		_, taken := desk.Secret(id)
		return taken
	})
	if err != nil {
		return InvitationCode{}, err
	}
	invitation := &Invitation{admin: a, key: key, expires: a.steady().Add(invitationLifetime)}
	if invitation.code, err = join.ParseCode(text); err != nil {
		return InvitationCode{}, err
	}
	a.setInvitation(invitation)
	until := a.cluster.cfg.Now().Add(invitationLifetime)
	return InvitationCode{Code: desk.JoinAddress() + "/" + text, UntilMS: until.UnixMilli()}, nil
}

func (a *Admin) steady() time.Time { return a.cluster.cfg.Clock.Or(a.cluster.cfg.Now).Steady() }

func (a *Admin) setInvitation(invitation *Invitation) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.invitation = invitation
}

// Invitation returns the invitation whose code has an ID, or nil if there is none or it has expired.
func (a *Admin) Invitation(id [4]byte) *Invitation {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.invitation != nil && a.steady().After(a.invitation.expires) {
		a.invitation = nil
	}
	if a.invitation != nil && a.invitation.code.ID == id {
		return a.invitation
	}
	return nil
}

// Secret returns the part of the code that the new server has to prove.
func (i *Invitation) Secret() []byte { return i.code.Secret }

// joinRequest and joinAnswer are each sent as JSON in one item; see sync/join/FORMAT.md.
type joinRequest struct {
	Machine join.MachineRequest `json:"machine"`
	Address string              `json:"address"`
	// KnowsPractice is false for a program from before 1.4.0, which would drop that mark from its configuration.
	KnowsPractice bool `json:"knows_practice,omitempty"`
	// OnlyPractice is set by a program that may not write real data.
	OnlyPractice bool `json:"only_practice,omitempty"`
}

type joinAnswer struct {
	Refused     *node.Text        `json:"refused,omitempty"`
	Config      *datadir.Config   `json:"config,omitempty"`
	Certificate []byte            `json:"certificate,omitempty"`
	Others      [][]byte          `json:"others,omitempty"`
	Key         map[string][]byte `json:"key,omitempty"` // the files of the province's key, sealed by its passphrase
}

var errNotAServer = level.Errorf(node.Invalid,
	"Mã này dành cho một máy chủ mới của {tỉnh}: vungxa {province} member join.",
	"this code is for a new member of the {province}: vungxa {province} member join")

// Answer admits or refuses a server that has proved the code. Only an admission uses the invitation up.
func (i *Invitation) Answer(ctx context.Context, message []byte) ([]byte, error) {
	var request joinRequest
	if json.Unmarshal(message, &request) != nil {
		return json.Marshal(joinAnswer{Refused: new(i.admin.reason(errNotAServer))})
	}
	answer, err := i.admin.admit(ctx, i.key, request)
	if err != nil {
		return json.Marshal(joinAnswer{Refused: new(i.admin.reason(err))})
	}
	i.admin.setInvitation(nil)
	return json.Marshal(answer)
}

// reason words a refusal for a province or for the centre.
func (a *Admin) reason(err error) node.Text {
	if own := a.cluster.self.Config.Province; own != nil {
		err = level.Of(own.Code).Select(err)
	}
	return node.Reason(err)
}

// checkKind refuses a server whose program can't become a node of the members' kind.
func (r joinRequest) checkKind(isPractice bool) error {
	switch {
	case isPractice && !r.KnowsPractice:
		return node.Errorf(node.Conflict, "Đây là máy chủ tập huấn, nên máy mới cần bản 1.4.0 trở lên.",
			"these are practice servers, so the new one needs release 1.4.0 or later")
	case !isPractice && r.OnlyPractice:
		return datadir.ErrUnpatched
	}
	return nil
}

// admit certifies a server, and commits a roster in which it is joining.
func (a *Admin) admit(ctx context.Context, key ed25519.PrivateKey, request joinRequest) (*joinAnswer, error) {
	c := a.cluster
	claims, err := request.Machine.Claims()
	if err == nil {
		err = errors.Join(checkAddress(request.Address), request.checkKind(c.self.Config.IsPractice()))
	}
	if err != nil {
		return nil, err
	}
	claims.Issuer, claims.Scopes, claims.Role = c.self.Claims.Issuer, c.self.Claims.Scopes, identity.RoleHub
	if _, err := io.ReadFull(a.cfg.Rand, claims.ID[:]); err != nil {
		return nil, fmt.Errorf("name a certificate: %w", err)
	}
	cert, err := identity.Issue(key, claims)
	if err != nil {
		return nil, err
	}
	member, err := c.rosterEntry(cert, request.Address)
	if err != nil {
		return nil, err
	}
	before, stored, err := a.currentRoster(ctx)
	if err != nil {
		return nil, err
	}
	roster, err := before.With(member)
	if err == nil {
		err = a.certify(&roster, key)
	}
	if err != nil {
		return nil, err
	}
	answer, err := c.welcome(before, cert)
	if err != nil {
		return nil, err
	}
	return answer, c.swapRoster(ctx, roster, stored)
}

func checkAddress(address string) error {
	host, _, err := net.SplitHostPort(address)
	if err != nil || host == "" || !ports.IsHost(host) || len(address) > MaxAddress {
		return node.Errorf(node.Invalid,
			"%q không phải là tên miền hay địa chỉ IP. Hãy viết không có cổng, ví dụ may2.tinh.gov.vn.",
			"%q is neither a name nor an IP address; write it without a port, such as two.example.vn", address)
	}
	return nil
}

// welcome gathers what a new member's data directory starts with. Everything else reaches it through Raft.
func (c *Cluster) welcome(existing Roster, cert []byte) (*joinAnswer, error) {
	config, err := datadir.ReadConfig(c.cfg.Dir)
	if err != nil {
		return nil, err
	}
	config.Peers, config.Proxy = nil, ""
	config.Group = &datadir.Group{HubEpoch: c.cfg.Raft().Epoch(), Serial: existing.Serial + 1}
	answer := &joinAnswer{Config: config, Certificate: cert, Key: map[string][]byte{}}
	for _, m := range existing.Members {
		answer.Others = append(answer.Others, m.Certificate)
		config.Group.Members = append(config.Group.Members, datadir.Peer{Device: m.Device, Address: m.Address})
	}
	if group := c.self.Directory.GroupCertificate(c.ownScope()); group != nil {
		answer.Others = append(answer.Others, group)
	}
	for _, name := range datadir.ProvinceKeyFiles(c.cfg.Dir) {
		if answer.Key[filepath.Base(name)], err = os.ReadFile(filepath.Join(c.cfg.Dir, name)); err != nil {
			return nil, err
		}
	}
	return answer, nil
}
