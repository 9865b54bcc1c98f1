package daemon

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/internal/founding"
	"github.com/vungxa/vungxa/node/members"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
	"github.com/vungxa/vungxa/sync/replica"
)

// membership is what a member of a province knows of the others, and an office of the members.
type membership struct {
	mu      sync.Mutex // guards the next six
	roster  members.Roster
	group   home.Group                 // as node.json is to have it
	reports map[string]*members.Report // by device; of those that answered last time
	invited *memberInvitation
	told    map[crdt.Device]int   // how often an office was told of this roster
	own     map[crdt.LogID]uint64 // how far this member's logs are known to be committed

	running atomic.Bool // the node is open, and answers calls
	door    *members.Door
	beats   chan passedBeat // to be passed on to the other members

	listed, surveyed, regrouped, placed, answered alarmClock
}

// alarmClock wakes one goroutine, now or when it next waits.
type alarmClock struct {
	once sync.Once
	c    chan struct{}
}

func (a *alarmClock) rings() chan struct{} {
	a.once.Do(func() { a.c = make(chan struct{}, 1) })
	return a.c
}

func (a *alarmClock) wake() {
	select {
	case a.rings() <- struct{}{}:
	default: // it has been told
	}
}

// pauseFor waits for a time or until woken; false: ctx has ended.
func pauseFor(ctx context.Context, most time.Duration, woken <-chan struct{}) bool {
	t := time.NewTimer(most)
	defer t.Stop()
	select {
	case <-ctx.Done():
	case <-t.C:
	case <-woken:
	}
	return ctx.Err() == nil
}

// memberStreams is how many streams a member has with another: calls both ways, raft, a session.
const memberStreams = 2*hub.MaxCalls + 32

// amongOthers reads who the members are, and adds to a hub's configuration what it needs to be one.
func (d *Daemon) amongOthers(c *hub.Config) error {
	if d.together() && d.host == nil {
		return errAtRest
	}
	if d.together() {
		d.members.group = *d.self.Config.Group
	}
	r, _, err := d.storedRoster()
	if err != nil {
		return err
	}
	if len(r.Members) > 0 {
		d.hearRoster(r)
	}
	if !d.together() {
		return nil
	}
	d.members.beats = make(chan passedBeat, beatsWaiting)
	c.Epoch, c.Layer = d.self.Config.Group.HubEpoch, d.host.RaftLayer(d.fellow)
	c.Group = &hub.Group{Calls: d.host.CallLayer(d.fellowOnce), Admits: d.admits, Answer: d.answerMember, Committed: d.committed}
	return nil
}

func (d *Daemon) storedRoster() (r members.Roster, read []byte, err error) {
	if read, err = d.engine.Local(kindMembers, nameRoster); err != nil {
		return r, nil, err
	}
	r, err = members.Read(read)
	return r, read, err
}

// hearRoster takes a roster that isn't older than the one known. An address that node.json has
// for a member stays: members may have a network of their own.
func (d *Daemon) hearRoster(r members.Roster) {
	m := &d.members
	m.mu.Lock()
	defer m.mu.Unlock()
	if r.Serial < m.group.Serial {
		return
	}
	var others []Peer
	for _, member := range r.Members {
		if err := d.self.Directory.Learn(member.Certificate); err != nil {
			d.opts.Log.Warn("a member's certificate isn't believed here", "member", member.Device, "error", err)
			continue
		}
		if i := slices.IndexFunc(m.group.Members, func(p Peer) bool { return p.Device == member.Device }); i >= 0 {
			others = append(others, m.group.Members[i])
		} else if member.Device != d.device() {
			others = append(others, Peer{Device: member.Device, Address: member.Address})
		}
	}
	m.roster, m.group.Serial, m.group.Members, m.told = r, r.Serial, others, nil
	m.listed.wake()
	m.surveyed.wake()
}

func (d *Daemon) device() string { return d.self.Claims.Device.String() }

// known is the newest roster that was heard of, and the other members. Both are shared.
func (d *Daemon) known() (members.Roster, home.Group) {
	d.members.mu.Lock()
	defer d.members.mu.Unlock()
	return d.members.roster, d.members.group
}

// fellow says whether a key is another member's, and where that is called.
func (d *Daemon) fellow(key ed25519.PublicKey) (address string, ok bool) {
	claims, ok := d.self.Directory.ByPeerKey(key)
	_, g := d.known()
	if i := slices.IndexFunc(g.Members, func(p Peer) bool { return p.Device == claims.Device.String() }); ok && i >= 0 {
		return g.Members[i].Address, true
	}
	return "", false
}

// fellowOnce is fellow, and true for former members too: they may ask whether they still are.
func (d *Daemon) fellowOnce(key ed25519.PublicKey) (string, bool) {
	address, _ := d.fellow(key)
	claims, ok := d.self.Directory.ByPeerKey(key)
	return address, ok && claims.Role == identity.RoleHub && claims.Covers(d.self.Config.Scopes[0])
}

// otherMember is another member as it is called.
type otherMember struct {
	identity.Claims
	raft, address string
}

func (d *Daemon) otherMembers() (all []otherMember) {
	_, g := d.known()
	for _, p := range g.Members {
		device, err := crdt.ParseDevice(p.Device)
		claims, ok := d.self.Directory.ByDevice(device)
		if err != nil || !ok {
			continue // its certificate comes with the next roster
		}
		if name, err := link.RaftAddress(claims.PeerKey); err == nil {
			all = append(all, otherMember{claims, string(name), p.Address})
		}
	}
	return all
}

// What members ask of each other.
const (
	aboutReport   = "report"
	aboutSign     = "sign"
	aboutBeat     = "beat"
	aboutParts    = "parts"
	aboutMachines = "machines"
)

func (d *Daemon) admits(caller, about string) bool {
	return about == aboutReport || slices.ContainsFunc(d.otherMembers(), func(m otherMember) bool { return m.raft == caller })
}

func (d *Daemon) answerMember(ctx context.Context, about string, question []byte) ([]byte, error) {
	switch {
	case !d.members.running.Load():
		return nil, errors.New("this member is starting or stopping")
	case about == aboutReport:
		var serial uint64
		if err := json.Unmarshal(question, &serial); err != nil {
			return nil, err
		}
		return json.Marshal(d.report(serial))
	case about == aboutSign:
		return d.countersign(ctx, question)
	case about == aboutBeat:
		return nil, d.takeBeat(question)
	case about == aboutParts:
		return d.updater.CountMissing(question)
	case about == aboutMachines:
		return d.health.Answer(question)
	}
	return nil, fmt.Errorf("this member's program (%s) doesn't know that question", d.opts.Program)
}

// committed says whether raft has brought a segment here. What this member writes for itself, such as
// its log of administration, it holds before raft has seen it.
func (d *Daemon) committed(s *wire.Segment) bool {
	held, err := d.engine.Holds(s)
	return held && err == nil && s.Log.Device != d.self.Claims.Device
}

// offer has segments committed among several members. Their sessions with each other bring what
// raft is just bringing too; that isn't logged again.
func (d *Daemon) offer(ctx context.Context, segments []*wire.Segment) (done bool, err error) {
	if !slices.ContainsFunc(segments, func(s *wire.Segment) bool { return !d.committed(s) }) {
		return true, nil
	}
	_, err = d.hub.Offer(ctx, segments)
	return err == nil && d.taken(segments) == nil, err
}

// keepMembers does what there being several members takes, until ctx ends.
func (d *Daemon) keepMembers(ctx context.Context) error {
	if d.hub == nil {
		return d.followPlaces(ctx)
	}
	d.members.running.Store(true)
	defer d.members.running.Store(false)
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error { return d.followRoster(ctx) })
	if d.together() {
		group.Go(func() error { return d.WhileLeading(ctx, d.changeMembers) })
		group.Go(func() error { return d.keepSurveying(ctx) })
		group.Go(func() error { return d.keepDoor(ctx) })
		group.Go(func() error { return d.passBeats(ctx) })
		group.Go(func() error { return d.keepExchanging(ctx) })
		group.Go(func() error { return d.keepSigningForLeader(ctx) })
	}
	return group.Wait()
}

// Times of members.
const (
	soon       = 300 * time.Millisecond // between looks while a change is under way
	surveyed   = 5 * time.Second        // between other looks
	leaderless = 5 * time.Second        // after which offices are sent to another member: longer than an election
	rarely     = time.Hour
)

// followRoster lets node.json and the lines to other members follow the roster, and has the node
// opened anew when it goes from one member to several, or back.
func (d *Daemon) followRoster(ctx context.Context) error {
	var before []otherMember
	for wait := time.Duration(0); pauseFor(ctx, wait, d.members.listed.rings()); {
		wait = rarely
		r, g := d.known()
		if r.Serial > 0 {
			d.replica.Speak()
		}
		now := d.otherMembers()
		if err := errors.Join(d.meetMembers(before, now), d.keepRoster(ctx, r, g)); err != nil && ctx.Err() == nil {
			d.opts.Log.Error("this member can't follow the list of members; it tries again", "error", err)
			wait = surveyed
		}
		before = now
	}
	return nil
}

// meetMembers gives members sessions with each other. These bring what is in no command: receipts,
// earlier checkpoints, attachments, and what fills holes.
func (d *Daemon) meetMembers(before, now []otherMember) (err error) {
	for _, m := range now {
		p := replica.Peer{Device: m.Device, PeerKey: m.PeerKey}
		if bytes.Compare(d.self.Claims.PeerKey, m.PeerKey) < 0 { // calls that cross would end the connection, which raft shares
			p.Address = m.address
		}
		err = errors.Join(err, d.replica.Add(p))
	}
	for _, m := range before {
		if _, stays := d.fellow(m.PeerKey); !stays {
			err = errors.Join(err, d.replica.SetCut(m.Device, true))
		}
	}
	return err
}

// keepRoster puts beside node.json what a member needs to find the others without its store.
func (d *Daemon) keepRoster(ctx context.Context, r members.Roster, g home.Group) error {
	if len(r.Members) == 0 {
		return nil
	}
	var certs [][]byte
	for _, m := range r.Members {
		if m.Device != d.device() {
			certs = append(certs, m.Certificate)
		}
	}
	if err := founding.AddCertificates(d.dir, certs); err != nil {
		return err
	}
	g.HubEpoch = d.hub.Epoch()
	alone := len(r.Members) == 1 && len(certs) == 0
	switch {
	case alone && !d.together():
		return nil
	case !alone && d.together():
		return setGroup(d.dir, &g)
	case !pauseFor(ctx, time.Second, nil): // who has asked for the change hears of it first
		return nil
	case !alone:
		if err := d.updater.SeedItems(); err != nil {
			return err
		}
	}
	return d.Reopen(ctx, func(dir string) error {
		if alone {
			return setGroup(dir, nil)
		}
		return setGroup(dir, &g)
	})
}

func setGroup(dir string, g *home.Group) error {
	c, err := ReadConfig(dir)
	if err != nil || c.Group != nil && g != nil && c.Group.Serial == g.Serial {
		return err
	}
	c.Group = g
	return c.Write(dir)
}

// inGroup says whether the certificate that counts names a device.
func (d *Daemon) inGroup(device crdt.Device) bool {
	g, ok := d.self.Directory.Group(d.self.Config.Scopes[0])
	return ok && g.Member(device) != nil
}

// keepDoor lets offices in while this member can take their saves and has news for them.
func (d *Daemon) keepDoor(ctx context.Context) error {
	var late <-chan time.Time // when there has been no leader for too long
	led := false
	for {
		changed, stored := d.hub.Changed(), d.engine.Changed()
		s := d.hub.Standing()
		if s.Leader != "" {
			led, late = true, nil
		} else if led && late == nil {
			late = time.After(leaderless)
		}
		fit := led && !s.Filling && !s.Stuck && d.inGroup(d.self.Claims.Device) && !d.removed()
		d.members.door.Set(fit && (d.members.door.Open() || d.caughtUp(ctx)))
		select {
		case <-ctx.Done():
			return nil
		case <-late:
			led, late = false, nil
		case <-changed:
		case <-stored:
		case <-time.After(surveyed):
		}
	}
}

// caughtUp says whether this member has applied all that was committed while it was away, such as a revocation.
func (d *Daemon) caughtUp(ctx context.Context) bool {
	ctx, stop := context.WithTimeout(ctx, surveyed)
	defer stop()
	return d.hub.Ready(ctx) == nil
}

// removed says whether this machine has heard that it is a member no more.
func (d *Daemon) removed() bool {
	r, _ := d.known()
	own, listed := r.Find(d.device())
	if listed {
		return own.Change == members.Leaves || own.Change == "" && !d.inGroup(d.self.Claims.Device) && d.superseded(r)
	}
	return len(r.Members) > 0
}

// superseded says whether a group counts that is newer than a roster's: one that a survivor has made.
func (d *Daemon) superseded(r members.Roster) bool {
	listed, err := d.self.Directory.VerifyGroup(r.Group)
	counts, _ := d.self.Directory.Group(d.self.Config.Scopes[0])
	return err == nil && counts.Epoch > listed.Epoch
}

// laterProgram says why a member stops at what it can't read.
func laterProgram(err error) error {
	return node.Errorf(node.Conflict,
		"Một máy chủ khác chạy bản mới hơn và đã ghi điều mà bản này không hiểu, nên máy này dừng; không mất gì. Hãy cập nhật chương trình rồi chạy lại. (%w)",
		"another member runs a later program and has written what this one doesn't understand, so this machine stops; nothing is lost. Update the program and start it again (%w)", err)
}

// readyToServe waits until this member holds all that was committed, however long the others are away.
func (d *Daemon) readyToServe(ctx context.Context) error {
	for {
		err := d.hub.Ready(ctx)
		if err == nil || !d.together() || !pauseFor(ctx, soon, nil) {
			return err
		}
	}
}
