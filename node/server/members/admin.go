package members

import (
	"context"
	"crypto/ed25519"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
)

// The names of the jobs behind `vungxa province member`.
const (
	jobStatus  = "province-members"
	jobAdd     = "province-member-add"
	jobRemove  = "province-member-remove"
	jobRecover = "province-member-recover"
)

// Desk is where machines apply to join the province. A new member uses the same port as a new office.
type Desk interface {
	// OpenKey unseals the province's key. folder is one more place to look for it, or empty.
	OpenKey(folder, passphrase string) (ed25519.PrivateKey, error)
	// SetHost stores the name or IP address at which others reach this server. Empty keeps the current one.
	SetHost(host string) error
	// Listening reports whether the port for joining is open.
	Listening() bool
	// JoinAddress and SyncAddress return where others reach this server, to join and to sync.
	JoinAddress() string
	SyncAddress() string
	// Secret returns the secret of an office's invitation, if one has this ID.
	Secret(id [4]byte) ([]byte, bool)
}

// AdminConfig is what an Admin needs.
type AdminConfig struct {
	Cluster *Cluster
	Desk    Desk
	Rand    io.Reader
	// UplinkDevice returns the only member that has an uplink, or "" if all have one or none has.
	UplinkDevice func() (string, error)
	// UplinkProblem explains why nothing goes to the centre. It returns nil if all is well.
	UplinkProblem func() (*node.Text, error)
	// WhileClosed opens the closed node in dir without Raft, calls change with its Cluster and the items of its parts,
	// and closes it again.
	WhileClosed func(dir string, change func(*Cluster, []part.Item) error) error
}

// Admin carries out an administrator's commands about the members. Each change needs the province's key, which signs
// the certificate of the resulting group.
type Admin struct {
	cfg     AdminConfig
	cluster *Cluster

	mu         sync.Mutex // guards invitation
	invitation *Invitation
}

// NewAdmin returns an Admin.
func NewAdmin(cfg AdminConfig) *Admin { return &Admin{cfg: cfg, cluster: cfg.Cluster} }

// Part returns the commands and the API for the members.
func (a *Admin) Part() part.Part {
	status := func(ctx context.Context, _ struct{}) (ProvinceMembers, error) { return a.Members(ctx) }
	return part.Part{
		Name: "cluster-admin",
		Jobs: []part.Job{
			part.NewJob(jobStatus, status), part.NewJob(jobAdd, a.Invite),
			part.NewJob(jobRemove, a.Remove), part.NewJob(jobRecover, a.Recover),
		},
	}
}

// NoAdmin returns the part of a node that has no members to manage. It refuses the commands with err.
func NoAdmin(err error) part.Part {
	return part.Part{Name: "cluster-admin", Jobs: part.RefusedJobs(err, jobStatus, jobAdd, jobRemove, jobRecover)}
}

// ChangeRequest asks for a change of the members.
type ChangeRequest struct {
	Passphrase string `json:"passphrase"` // of the province's key
	Stick      string `json:"stick"`      // a USB drive or folder that may hold the key
	Address    string `json:"address"`    // to add a member: this server's name or IP address, without a port
	Member     string `json:"member"`     // to remove a member: its name or device ID
}

// Removal is the outcome of removing a member.
type Removal struct {
	Name   string `json:"name"`
	Device string `json:"device"`
	Done   bool   `json:"done"`  // if false, the removal goes on in the background
	Stay   int    `json:"stay"`  // how many members remain
	Envoy  bool   `json:"envoy"` // whether it had the only uplink, so that nothing goes to the centre now
}

// removalTimeout is how long Remove waits for the removal to finish.
const removalTimeout = 30 * time.Second

// Remove takes a member out of the cluster, whether or not it is running.
func (a *Admin) Remove(ctx context.Context, request ChangeRequest) (Removal, error) {
	c := a.cluster
	key, err := a.openKey(request)
	if err != nil {
		return Removal{}, err
	}
	roster, stored, err := a.currentRoster(ctx)
	if err != nil {
		return Removal{}, err
	}
	member, err := findMember(roster, request.Member)
	if err != nil {
		return Removal{}, err
	}
	uplink, err := a.cfg.UplinkDevice()
	if err != nil {
		return Removal{}, err
	}
	reports := c.poll(ctx)
	roster, err = roster.Without(member.Device, func(m Member) bool { return reports[m.Device].Able() })
	if err != nil {
		return Removal{}, err
	}
	if err := a.certify(&roster, key); err != nil {
		return Removal{}, err
	}
	if err := c.swapRoster(ctx, roster, stored); err != nil {
		return Removal{}, err
	}
	return Removal{
		Name: member.Name, Device: member.Device, Stay: len(roster.Members) - 1, Envoy: uplink == member.Device,
		Done: c.awaitRemoval(ctx, member, roster.Serial),
	}, nil
}

// awaitRemoval reports whether a later roster replaces the one in which a member leaves, within removalTimeout.
func (c *Cluster) awaitRemoval(ctx context.Context, leaving Member, serial uint64) bool {
	ctx, cancel := context.WithTimeout(ctx, removalTimeout)
	defer cancel()
	for Pause(ctx, FastPollInterval/3, nil) {
		if leaving.Device == c.device() { // Raft tells a dismissed member nothing, so it has to ask.
			c.poll(ctx)
		}
		if roster, _ := c.known(); roster.Serial > serial {
			return true
		}
	}
	return false
}

// findMember returns the member that has a device ID or a name. Case and accents don't matter.
func findMember(roster Roster, text string) (Member, error) {
	wanted := strings.TrimSpace(text)
	var names []string
	for _, m := range roster.Members {
		if m.Device == wanted || fold.Text(m.Name) == fold.Text(wanted) {
			return m, nil
		}
		names = append(names, m.Name)
	}
	return Member{}, level.Errorf(node.NotFound, "Không có máy chủ nào là %q. {Tỉnh} có: %s.",
		"no member is %q; the {province} has: %s", text, strings.Join(names, ", "))
}

func (a *Admin) openKey(request ChangeRequest) (ed25519.PrivateKey, error) {
	if a.cluster.Clustered() && a.cluster.removed() {
		return nil, level.Errorf(node.Conflict,
			"Máy này không còn là máy chủ của {tỉnh}. Hãy làm việc này ở một máy chủ khác.",
			"this machine is no member any more; do this at one that is")
	}
	return a.cfg.Desk.OpenKey(request.Stick, request.Passphrase)
}

// currentRoster returns the committed roster and its stored bytes. For a single server, the roster lists that server
// at its current address.
func (a *Admin) currentRoster(ctx context.Context) (roster Roster, stored []byte, err error) {
	c := a.cluster
	if err := c.CatchUp(ctx); err != nil {
		return roster, nil, err
	}
	if roster, stored, err = c.storedRoster(); err != nil || len(roster.Members) > 1 {
		return roster, stored, err
	}
	if len(c.certifiedGroup().Members) > 1 || !c.InGroup(c.self.Claims.Device) {
		return roster, nil, ErrOutdated
	}
	own, err := c.rosterEntry(c.self.Certificate, a.cfg.Desk.SyncAddress())
	roster.Members = []Member{own}
	return roster, stored, err
}

// rosterEntry returns the roster's entry for the server that has a certificate.
func (c *Cluster) rosterEntry(cert []byte, address string) (Member, error) {
	claims, err := c.self.Directory.Verify(cert)
	if err != nil {
		return Member{}, err
	}
	name, err := link.RaftAddress(claims.PeerKey)
	return Member{
		Device: claims.Device.String(), Name: claims.Name, Raft: string(name), Address: address, Certificate: cert,
	}, err
}

// certify signs the certificate of the group that a roster leads to.
func (a *Admin) certify(roster *Roster, key ed25519.PrivateKey) error {
	self := a.cluster.self
	group, ok := self.Directory.Group(a.cluster.ownScope())
	if !ok { // The province was founded before there were checkpoints.
		group = identity.Group{Issuer: self.Claims.Issuer, Name: self.Claims.Issuer, Scopes: self.Claims.Scopes}
	}
	return roster.Certify(key, self.Directory, group, a.cluster.cfg.Now(), a.cfg.Rand)
}
