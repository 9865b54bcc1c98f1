package province

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"net"
	"syscall"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/peers/connections/wstransport"
	"github.com/vungxa/vungxa/node/peers/joining/admission"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/join"
)

// The kinds and names of the desk's local items. Invitations are shared between members, but each has its own address.
const (
	kindInvitation = "invitation"
	kindProvince   = "province"
	nameHost       = "address"
)

// The names of the jobs behind `vungxa province`.
const (
	jobCommunes = "province"
	jobInvite   = "province-invite"
	jobLetters  = "province-letters"
	jobCertify  = "province-certify"
)

// CodesJob looks communes up by their present names.
const CodesJob = "commune-codes"

// ErrNoProvince refuses a province's command on any other node.
var ErrNoProvince = level.Errorf(node.NotFound,
	"Thư mục này không phải của máy chủ {tỉnh}. Lệnh vungxa {province} new lập một máy chủ {tỉnh}.",
	"this directory isn't that of {a province}'s server; vungxa {province} new founds one")

// DeskConfig is what a Desk needs.
type DeskConfig struct {
	part.Env // Without its Pack, the communes have the names of the national list.

	Dir         string // the data directory
	Self        *datadir.Self
	Store       *store.Store
	Cluster     *members.Cluster
	Checkpoints *checkpointsync.Follower
	Writer      *Writer
	Rollback    *rollback.Service
	Console     string                       // the audit log's name for whoever uses the command line
	Drives      func() []usbdrive.StickPlace // returns the USB drives that are plugged in
	// LastContacts, unless nil, returns when each machine was last in touch, in milliseconds.
	LastContacts func() map[crdt.Device]int64
	// MemberInvitation returns the invitation for a new member that has an ID, or nil.
	MemberInvitation func(id [4]byte) *members.Invitation
	// Meet takes the proof of an office that believes it has joined, and that this server refuses.
	Meet func(ctx context.Context, proof []byte) error
	// Forgotten, unless nil, returns the communes for which such an office waits to be taken back.
	Forgotten func() (map[string]bool, error)
	// AcceptTunnel takes an office that comes to sync by WebSocket.
	AcceptTunnel func(net.Conn) error
}

// Desk is where a province's server admits offices. It implements api.Province and members.Desk.
type Desk struct {
	*invitations.Desk
	cfg      DeskConfig
	listener net.Listener // nil until the part is opened, and if node.json names no port for joining
}

// NewDesk returns the Desk of the province that node.json names.
func NewDesk(cfg DeskConfig) (*Desk, error) {
	code := cfg.Self.Config.Province.Code
	own, communes, ok := places.Members(code)
	if !ok {
		return nil, node.Errorf(node.Invalid, "node.json: không có tỉnh nào mang mã %q.",
			"node.json: no province has the code %q", code)
	}
	d := &Desk{cfg: cfg}
	d.Desk = &invitations.Desk{
		Province: own, Communes: communes, Root: cfg.Self.Authority, Hub: [][]byte{cfg.Self.Certificate},
		Items: invitationItems{cfg.Store, cfg.Cluster}, Believe: cfg.Cluster.Trust, IsCut: cfg.Checkpoints.IsRevoked,
		Peers: d.peers, Now: cfg.Now, Clock: cfg.Clock, Rand: cfg.Rand, Renamed: d.communeName,
		AdmissionKey: d.admissionKey, Admitting: d.recordAdmission, Holds: d.holds,
		Practice: cfg.Self.Config.IsPractice(),
	}
	cfg.Rollback.AddChecks(d.rollbackChecks)
	return d, nil
}

// Part returns the desk's commands, its API and its port for joining.
func (d *Desk) Part() part.Part {
	p := part.Part{
		Name:  "desk",
		Items: []part.Item{{Kind: kindInvitation}, {Kind: admission.ItemKind, Withheld: true}},
		Loops: []loop.Loop{{
			Name: "invitations.expire", Every: time.Hour, LeaderOnly: true,
			Changed: []func() <-chan struct{}{d.Clock.Or(d.Now).Changed},
			Run:     func(context.Context) error { return store.IgnoreReadOnly(d.MarkExpired()) },
		}, d.holdLoop()},
		Jobs: []part.Job{
			newJob(jobCommunes, func(struct{}) (ProvinceCommunes, error) { return d.Communes() }),
			part.NewJob(jobInvite, func(ctx context.Context, r InviteOrder) (Invited, error) {
				return d.Invite(cmp.Or(cmdguard.OperatorOf(ctx).Name, d.cfg.Console), r)
			}),
			newJob(CodesJob, d.CodesOf),
			newJob(jobLetters, d.Letters),
			newJob(jobCertify, d.Certify),
			part.NewJob(AdmissionJob, d.SetAdmission),
		},
	}
	if d.cfg.Self.Config.Join != "" {
		p.Open, p.Close, p.Loops = d.listen, d.stopListening, append(p.Loops, loop.Service("desk.serve", d.serve))
	}
	return p
}

// NoDesk returns the part of a node that admits no offices. It refuses the commands.
func NoDesk() part.Part {
	refused := part.RefusedJobs(ErrNoProvince, jobCommunes, jobInvite, jobLetters, jobCertify, CodesJob, AdmissionJob)
	return part.Part{Name: "desk", Jobs: refused}
}

// newJob returns a job that can't be cancelled.
func newJob[Request, Result any](name string, run func(Request) (Result, error)) part.Job {
	return part.NewJob(name, func(_ context.Context, request Request) (Result, error) { return run(request) })
}

// listen opens the port for joining, to which a reverse proxy also passes WebSocket.
func (d *Desk) listen() error {
	address := d.cfg.Self.Config.Join
	port, err := net.Listen("tcp", address)
	if osfile.IsError(err, syscall.EADDRINUSE) {
		return ports.Taken(address, "node.json: join", err)
	}
	if err != nil {
		return fmt.Errorf("listen for offices that join on %s: %w", address, err)
	}
	d.listener = wstransport.Listen(port, d.cfg.AcceptTunnel, d.cfg.Log)
	return nil
}

func (d *Desk) stopListening() error {
	if err := d.listener.Close(); !errors.Is(err, net.ErrClosed) {
		return err
	}
	return nil
}

// Listening reports whether the port for joining is open.
func (d *Desk) Listening() bool { return d.listener != nil }

// serve answers offices and new members that ask to join, until ctx ends.
func (d *Desk) serve(ctx context.Context) error {
	secret := func(id [4]byte) ([]byte, bool) {
		if code := provincejoin.ProofCode(d.Root); id == code.ID {
			return code.Secret, true
		}
		if invitation := d.cfg.MemberInvitation(id); invitation != nil {
			return invitation.Secret(), true
		}
		return d.Secret(id)
	}
	return join.Serve(ctx, d.listener, secret, 0, func(ctx context.Context, conn *join.Conn) {
		if err := d.answerOver(ctx, conn); err != nil {
			d.cfg.Log.Warn("an office that asked to join got no answer", "error", err)
		}
	})
}

func (d *Desk) answerOver(ctx context.Context, conn *join.Conn) (err error) {
	var request, answer []byte
	if err := conn.Receive(&request); err != nil {
		return err
	}
	if conn.ID() == provincejoin.ProofCode(d.Root).ID {
		answer, err = []byte{}, d.meet(ctx, request)
	} else if invitation := d.cfg.MemberInvitation(conn.ID()); invitation != nil {
		answer, err = invitation.Answer(ctx, request)
	} else if err = d.catchUpToAdmit(ctx); err == nil {
		answer, err = provincejoin.Answer(d.Desk, conn.ID(), request)
	}
	if err != nil {
		return err
	}
	return conn.Send(answer)
}

// OpenKey unseals the province's key. folder is one more place to look for it, or empty.
func (d *Desk) OpenKey(folder, passphrase string) (ed25519.PrivateKey, error) {
	return invitations.OpenKey(keyFolders(d.cfg.Dir, folder, d.cfg.Drives()), d.Root, passphrase, d.cfg.Rand)
}

// FirewallPorts returns the ports that a firewall has to let in to a province's server, such as "tcp/8740".
func FirewallPorts(config *datadir.Config) (open []string) {
	for _, at := range [][2]string{{"tcp", config.Sync}, {"udp", config.Thin}, {"tcp", config.Join}} {
		if _, port, err := net.SplitHostPort(at[1]); err == nil {
			open = append(open, at[0]+"/"+port)
		}
	}
	return open
}

// invitationItems implements invitations.Items with shared items.
type invitationItems struct {
	store   *store.Store
	cluster *members.Cluster
}

func (i invitationItems) Each(f func(name string, value []byte) error) error {
	return i.store.View(func(tx *store.Tx) error { return tx.Locals(kindInvitation, f) })
}

func (i invitationItems) Put(name string, value []byte) error {
	return i.cluster.Share(context.Background(), kindInvitation, name, value)
}
