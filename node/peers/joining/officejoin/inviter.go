package officejoin

import (
	"cmp"
	"context"
	"net"
	"strconv"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

// InviterConfig is what an Inviter needs.
type InviterConfig struct {
	part.Env
	Dir     string // the data directory
	Self    *datadir.Self
	Records Records
	Digits  Digits
	Revoked func(crdt.Device) bool
	// Complaints keeps an office's restricted records from a second machine that isn't meant to read them.
	Complaints Complaints
	// Sheet returns the key of the office's sheet and its day, if the office shares its access. It may be nil.
	Sheet func() (key keyring.OfficeKey, day string, ok bool)
	// Credentials returns the officers' shared credentials. If the administrator who invites has no password among
	// them, it first makes her a slip, so that somebody can unlock the new machine.
	Credentials func(ctx context.Context, officer string) ([]byte, *FirstSlip, error)

	Network     string        // this machine's address on the office's network; empty for all of its addresses
	SyncAddress func() string // where the node listens for its peers
	// Reopen closes the node, lets change write to its directory, and opens it again.
	Reopen func(ctx context.Context, change func(dir string) error) error
	// Export writes the office's records to a USB drive.
	Export func(context.Context, usbdrive.Request) (usbdrive.StickSwapped, error)

	ConsoleUser string // who invites from the command line, for the audit log
}

// Records is what this package needs of the engine.
type Records interface {
	Devices() ([]engine.Device, error)
	StoreCertificate(cert []byte) error
	Changed() <-chan struct{}
}

// Complaints is asked before each invitation, and again before a machine gets anything.
type Complaints interface {
	// CheckNewcomer returns why no machine can be added now, or nil.
	CheckNewcomer(context.Context) error
	// Admit is told of a machine that has been certified.
	Admit(context.Context, crdt.Device) error
}

// Digits assigns the digit that keeps one machine's dossier numbers apart from another's.
type Digits interface {
	Digits() (byDevice map[string]int, err error)
	Give(ctx context.Context, officer, device string, digit int) error
}

// The states of an Invitation.
const (
	stateNone    = "none"
	stateOpening = "opening"
	stateWaiting = "waiting"
	stateWords   = "words"
	stateJoined  = "joined"
	stateFailed  = "failed"
)

// Inviter lets machines into an office, one at a time. It implements api.Inviting.
type Inviter struct {
	cfg InviterConfig

	mu      sync.Mutex  // guards current
	current *invitation // the latest invitation, also after it has ended; nil if there is none
}

// NewInviter returns an Inviter.
func NewInviter(cfg InviterConfig) *Inviter { return &Inviter{cfg: cfg} }

// WordsRequest is the command line's verdict on the four words.
type WordsRequest struct {
	Same bool `json:"same"`
}

// Part returns what inviting adds to a node. On a machine without an office's key, its routes and jobs say so.
func (v *Inviter) Part() part.Part {
	return part.Part{
		Name: "officejoin.invite",
		Jobs: []part.Job{
			part.NewStreamingJob("invite", v.inviteFromConsole),
			part.NewJob("invite-words", func(_ context.Context, r WordsRequest) (struct{}, error) {
				return struct{}{}, v.AgreeWords(r.Same)
			}),
		},
		Close: func() error {
			v.Uninvite()
			return nil
		},
	}
}

// Invite starts an invitation, or returns the one that is still open.
func (v *Inviter) Invite(ctx context.Context, officer string) (Invitation, error) {
	if state, ready, err := v.prepare(ctx); !ready {
		return state, err
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.current != nil {
		if state, _ := v.current.snapshot(); isOpen(state) {
			return state, nil
		}
		v.current.close()
	}
	if err := v.cfg.Audit(ctx, audit.Act{Kind: audit.InviteMachine, By: officer}); err != nil {
		return Invitation{}, err
	}
	started, err := v.startInvitation(officer)
	if err != nil {
		return Invitation{}, err
	}
	v.current = started
	state, _ := started.snapshot()
	return state, nil
}

// OpenPort reopens a node that listens only on loopback, on a port that the office's other machines can reach.
func (v *Inviter) OpenPort(ctx context.Context) error {
	_, _, err := v.openPort(ctx)
	return err
}

// prepare reports whether this machine is ready to invite.
func (v *Inviter) prepare(ctx context.Context) (state Invitation, ready bool, err error) {
	if err := v.cfg.Complaints.CheckNewcomer(ctx); err != nil {
		return state, false, err
	}
	return v.openPort(ctx)
}

// openPort reports whether others can reach this machine. An office's only machine listens on loopback, so before its
// first invitation the node is reopened on a port that others can reach. The caller then has to ask again.
func (v *Inviter) openPort(ctx context.Context) (state Invitation, ready bool, err error) {
	self := v.cfg.Self
	if self.Keys.Office == nil || self.Config.Commune == nil {
		return state, false, errNoOfficeKey
	}
	if self.Config.Sync != ports.LocalOnly {
		return state, true, nil
	}
	state.State = stateOpening
	address, err := ports.OfficeAddress(v.cfg.Network)
	if err != nil {
		return state, false, err
	}
	return state, false, v.cfg.Reopen(ctx, func(dir string) error {
		config, err := datadir.ReadConfig(dir)
		if err != nil {
			return err
		}
		config.Sync = address
		return config.Write(dir)
	})
}

// listen opens the port after the one for syncing or, if that is taken, any free port.
func (v *Inviter) listen() (net.Listener, error) {
	address := v.cfg.SyncAddress()
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	l, err := net.Listen("tcp", net.JoinHostPort(host, strconv.Itoa(ports.Number(address)+1)))
	if err != nil {
		return net.Listen("tcp", net.JoinHostPort(host, "0"))
	}
	return l, nil
}

// Invited returns the state of the latest invitation.
func (v *Inviter) Invited() Invitation {
	i := v.latest()
	if i == nil {
		return Invitation{State: stateNone}
	}
	state, _ := i.snapshot()
	return state
}

// AgreeWords takes the verdict of the person at this machine on the four words.
func (v *Inviter) AgreeWords(same bool) error {
	if i := v.latest(); i != nil && i.giveVerdict(same) {
		return nil
	}
	return ErrNoWords
}

// Uninvite ends the invitation, and waits until its port is closed.
func (v *Inviter) Uninvite() { v.replace(nil) }

func (v *Inviter) replace(next *invitation) {
	v.mu.Lock()
	previous := v.current
	v.current = next
	v.mu.Unlock()
	if previous != nil {
		previous.close()
	}
}

func (v *Inviter) latest() *invitation {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.current
}

// inviteFromConsole invites a machine, sends each state to the command, and returns the last one. The invitation ends
// if the command goes away.
func (v *Inviter) inviteFromConsole(ctx context.Context, _ struct{}, send func(any) error) (Invitation, error) {
	state, err := v.Invite(ctx, cmp.Or(cmdguard.OperatorOf(ctx).Name, v.cfg.ConsoleUser))
	i := v.latest()
	if err != nil || i == nil {
		return state, err
	}
	for {
		state, changed := i.snapshot()
		if !isOpen(state) {
			return state, nil
		}
		if err := send(state); err != nil {
			v.Uninvite()
			return state, err
		}
		select {
		case <-changed:
		case <-ctx.Done():
			v.Uninvite()
			return state, ctx.Err()
		}
	}
}

// describeOffice returns what a newcomer is told about the office, given the format of its request.
func (v *Inviter) describeOffice(asked uint64) join.Office {
	self, format := v.cfg.Self, uint64(join.MachineFormat)
	if v.protectsNewcomers() {
		format = join.ProtectedFormat
	}
	if self.Config.Protected && asked >= join.SharedFormat && v.cfg.Sheet != nil {
		if _, _, shares := v.cfg.Sheet(); shares {
			format = join.SharedFormat
		}
	}
	if self.Config.IsPractice() {
		format |= join.PracticeFlag
	}
	return join.Office{
		Format: format, NowMS: v.cfg.Now().UnixMilli(), Authority: self.Authority,
		Commune: self.Config.Commune.Code, Name: self.Config.Commune.Name,
	}
}

// protectsNewcomers reports whether a new machine has to be protected. In a real office it has to, even if this machine
// is from an earlier release and isn't protected yet.
func (v *Inviter) protectsNewcomers() bool {
	return v.cfg.Self.Config.Protected || !v.cfg.Self.Config.IsPractice()
}

// admit certifies a machine, and returns what it needs to become a node, with the slip that was made for it if any.
func (v *Inviter) admit(ctx context.Context, officer string, claims identity.Claims, office join.Office) (
	answer *join.MachineAnswer, slip *FirstSlip, err error,
) {
	if err := v.cfg.Complaints.CheckNewcomer(ctx); err != nil {
		return nil, nil, err
	}
	var access join.Access
	if office.BaseFormat() == join.SharedFormat {
		access.SheetKey, access.SheetDay, _ = v.cfg.Sheet()
		if access.Credentials, slip, err = v.cfg.Credentials(ctx, officer); err != nil {
			return nil, nil, err
		}
	}
	if answer, err = v.certify(ctx, officer, claims); err != nil {
		return nil, nil, err
	}
	if err := v.cfg.Complaints.Admit(ctx, claims.Device); err != nil {
		return nil, nil, err
	}
	if answer.Office = office; office.BaseFormat() == join.SharedFormat {
		err = answer.AddAccess(access, claims.HPKEKey)
	}
	return answer, slip, err
}

// certify makes a machine one of the office's, even if the answer never reaches it.
func (v *Inviter) certify(ctx context.Context, officer string, claims identity.Claims) (*join.MachineAnswer, error) {
	if v.cfg.Revoked(claims.Device) {
		return nil, errRevoked
	}
	self := v.cfg.Self
	claims.Role = identity.RoleLaptop
	cert, err := founding.OfficeKey{Key: self.Keys.Office, Commune: *self.Config.Commune}.Issue(claims, v.cfg.Rand)
	if err != nil {
		return nil, err
	}
	event := audit.Act{Kind: audit.CertifyMachine, By: officer, About: claims.Name, Device: claims.Device.String()}
	if err := v.cfg.Audit(ctx, event); err != nil {
		return nil, err
	}
	if err := v.cfg.Records.StoreCertificate(cert); err != nil {
		return nil, err
	}
	if err := self.Directory.Learn(cert); err != nil {
		return nil, err
	}
	if err := v.assignDigit(ctx, officer, claims.Device.String()); err != nil {
		return nil, err
	}
	entries, err := countEntries(v.cfg.Records)
	return &join.MachineAnswer{
		Certificate: cert, Others: [][]byte{self.Certificate},
		Port: uint64(ports.Number(v.cfg.SyncAddress())), Entries: entries,
	}, err
}

// assignDigit gives a device the lowest free digit, unless it has one.
func (v *Inviter) assignDigit(ctx context.Context, officer, device string) error {
	digits, err := v.cfg.Digits.Digits()
	if err != nil || digits[device] != 0 {
		return err
	}
	taken := map[int]bool{}
	for _, digit := range digits {
		taken[digit] = true
	}
	for digit := 1; digit <= 9; digit++ {
		if !taken[digit] {
			return v.cfg.Digits.Give(ctx, officer, device, digit)
		}
	}
	return nil // All nine are taken. An administrator can move one from a machine that doesn't need it.
}
