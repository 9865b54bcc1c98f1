package replica

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// The timeouts for the peer's first message, for writing a final refusal, and for silence once a session has used up
// its budget.
const (
	helloWait = 30 * time.Second
	grace     = 2 * time.Second
	quietWait = 30 * time.Second
)

// memberDelay is how long a member collects changes in the communes' scopes before it tells another member. Raft brings
// that one the entries anyway, so all that waits is receipts, and many saves then share one.
const memberDelay = time.Second

var (
	errReplaced = errors.New("the peer has called again")
	errSilent   = fmt.Errorf("the peer did not say hello within %s", helloWait)
)

// errLocal is wrapped by errors of this node's own store.
var errLocal = errors.New("this node")

// drive is the driver of one reconcile.Session: it feeds it the peer's frames, and carries out the actions it returns.
type drive struct {
	r       *Replica
	p       *peer
	conn    Conn
	cancel  context.CancelCauseFunc // of the session's context
	lease   lease
	s       *reconcile.Session
	changed <-chan struct{} // closed when the session's view is out of date
	dirty   bool            // something was stored since
	viewed  time.Time
	forks   uint64 // see outdated

	// Between members, a change in a commune's scope waits for memberDelay.
	delayed <-chan time.Time // fires when it has waited; nil while none does
	urgent  <-chan struct{}  // closed at a change that doesn't wait; nil with other peers

	frames    chan []byte   // read; what waits there is taken in before the view is read again
	unread    chan error    // why there are no more
	writes    chan [][]byte // to be written; holds one batch
	wrote     chan struct{}
	unwritten chan error // why writing has ended
	lastFrame []byte     // the last that the session was given

	more     chan struct{} // signals that there may be new attachments to fetch
	watch    watch
	received uint64 // bytes of frames
	counted  uint64 // frames since the hello
	withHub  bool   // the peer is a hub

	alone             bool             // a bundle is being written or read
	entries, receipts int              // stored
	pieces            int              // pieces of attachments stored from a bundle
	held              int              // how many logs the peer doesn't take
	confirmed         int              // chains of checkpoints that the peer has acknowledged
	kept              []byte           // the memory as it was written last
	deferred          bool             // it may still wait for a transaction
	keep              <-chan time.Time // when it is written again
	confirming        <-chan time.Time // when it is written without delay, because HasHeard reads it
	overtime          bool             // the session's time is up
	spoke             bool             // the peer said something
	talk              Talk             // nil without Config.Asides
	mayAnswer         bool             // talk has heard something since it was last asked for a message
	own               error            // what went wrong on this node
}

// How many received frames may queue, and the longest delays in storing the peer's memory and in rereading the store.
const (
	framesWaiting = 64
	memoryEvery   = 10 * time.Second
	viewEvery     = time.Second
)

// hold runs a sync session with a peer over conn, and then records why it ended and when to dial again. It returns
// why it ended.
func (r *Replica) hold(ctx context.Context, p *peer, conn Conn) error {
	ctx, cancel := p.begin(ctx)
	defer cancel(nil)
	begun := r.cfg.Now()
	err := r.supervise(ctx, p, conn)
	r.ended(ctx, p, begun)
	var refusal *reconcile.Refusal
	switch stuck := p.noteStuck(err); {
	case ctx.Err() != nil:
		r.note(p, false, whyLost, fmt.Sprint(context.Cause(ctx)))
	case errors.Is(err, ErrOtherWay):
	case stuck:
		r.failed(p, whyStuck, err)
	case errors.As(err, &refusal) && refusal.Code == reconcile.Budget:
		r.spent(p, refusal.Reason)
	case errors.As(err, &refusal) && refusal.Remote:
		r.failed(p, reconcile.Text{
			VI: fmt.Sprintf(whyRemote.VI, refusal.Reason.VI), EN: fmt.Sprintf(whyRemote.EN, refusal.Reason.EN),
		}, err)
	case errors.Is(err, errLocal):
		r.failed(p, whyLocal, err)
	case errors.As(err, &refusal):
		r.failed(p, refusal.Reason, err)
	default:
		r.failed(p, whyLost, err)
	}
	return err
}

func newDrive(r *Replica, p *peer, conn Conn, cancel context.CancelCauseFunc) *drive {
	return &drive{
		r: r, p: p, conn: conn, cancel: cancel, frames: make(chan []byte, framesWaiting), unread: make(chan error, 1),
		more: make(chan struct{}, 1), writes: make(chan [][]byte, 1), wrote: make(chan struct{}, 1),
		unwritten: make(chan error, 1),
	}
}

// run runs one session, cancels ctx when that is over, and then releases everything except the stored memory.
func (d *drive) run(ctx context.Context) error {
	running, stop := context.WithCancel(context.WithoutCancel(ctx))
	var wg sync.WaitGroup
	defer wg.Wait()
	defer func() { _ = d.conn.Close() }() // what matters of it was read and written
	defer stop()
	d.r.fetching.join(d)
	defer d.r.fetching.leave(d)
	defer d.r.windows.reserve(d, 0, 0)
	defer func() {
		if d.talk != nil {
			d.talk.Close(d.spoke)
		}
	}()
	wg.Go(func() { d.read(running) })
	wg.Go(func() { d.write(running) })
	if err := d.open(ctx); err != nil {
		err = errors.Join(err, d.refuseUnopened(ctx, err))
		d.cancel(err)
		return err
	}
	err := d.loop(ctx)
	d.cancel(err)
	if d.s.Flow().Delivered+d.received >= workingBytes && !errors.As(err, new(*reconcile.Refusal)) {
		d.lease.use(d.p.worked)
	}
	d.watch.checks.Wait()
	return errors.Join(err, d.end())
}

func (d *drive) open(ctx context.Context) error {
	seen, err := d.r.look(ctx)
	if err != nil {
		return fmt.Errorf("%w: %w", errLocal, err)
	}
	d.changed, d.viewed, d.forks = seen.changed, d.r.cfg.Now(), seen.forks
	config := reconcile.Config{
		Root: d.r.cfg.Root, Authorities: d.r.cfg.Directory.Authorities(), Own: d.r.cfg.Certificate, Scopes: d.r.cfg.Scopes,
		PeerKey: d.conn.PeerKey(), Peer: d.p.Device, Known: d.r.cfg.Directory.Certificate, Writer: d.r.cfg.Directory.Writer,
		Cut: d.r.cfg.Cut, GaveWayTo: d.r.gaveWayTo, Window: d.conn.Window(), Budget: d.r.allowance(d.p),
		Codec:      wire.Codec{Pool: &d.r.predictors},
		SharesRaft: d.r.cfg.SharesRaft != nil && d.r.cfg.SharesRaft(d.p.Device),
		TakesLong:  d.r.cfg.TakesLong,
	}
	d.recall(&config)
	d.adaptWindow(&config)
	if d.s, err = reconcile.New(config, seen.view); err != nil {
		return fmt.Errorf("%w: %w", errLocal, err)
	}
	if d.r.cfg.Asides != nil {
		d.talk = d.r.cfg.Asides.Talk(d.p.Device)
	}
	// The session counter must be durable before the peer sees it. Otherwise the peer gets only the reason.
	if err := d.remember(d.s.Memory()); err != nil {
		d.trouble(err)
	}
	return nil
}

func (d *drive) read(ctx context.Context) {
	for {
		frame, err := d.conn.ReadFrame()
		if err != nil {
			d.unread <- err
			select {
			case <-ctx.Done():
			case <-time.After(lostWait):
				d.cancel(fmt.Errorf("read: %w", err))
			}
			return
		}
		select {
		case d.frames <- frame:
		case <-ctx.Done():
			return
		}
	}
}

func (d *drive) write(ctx context.Context) {
	for {
		select {
		case frames := <-d.writes:
			if err := d.conn.WriteFrames(frames); err != nil {
				d.unwritten <- err
				return
			}
		case <-ctx.Done():
			return
		}
		select { // After a refusal, nobody may take note of the last writes.
		case d.wrote <- struct{}{}:
		case <-ctx.Done():
			return
		}
	}
}

// loop feeds the session incoming frames, store changes and timeouts, and carries out its actions, until it is over.
func (d *drive) loop(ctx context.Context) error {
	late := errSilent // the error to return when limit fires
	limit := time.NewTimer(helloWait)
	defer limit.Stop()
	spent := d.timer()
	ended, known := ctx.Done(), false
	for {
		if d.outdated() {
			return errForkResolved
		}
		for d.say() { // asides may go with the first message too
		}
		toldIdle := d.s.Idle()
		if err := d.act(ctx); err != nil {
			return err
		}
		if d.behind() {
			d.noteChange(ctx)
			continue
		}
		if d.mayAnswer || !toldIdle && d.s.Idle() { // Nothing else would wake an idle session to ask talk again.
			d.mayAnswer = false
			continue
		}
		select {
		case frame := <-d.frames:
			d.spoke, d.lastFrame = true, frame
			d.received += uint64(len(frame))
			d.watch.heard()
			d.s.Receive(frame, len(d.frames) > 0)
			if peer, ok := d.s.Peer(); ok && !known {
				known, d.withHub = true, peer.Role == identity.RoleHub
				d.moreContent()
				limit.Stop()
				d.watchCounter()
				d.noteHeld(d.s.Memory())
				d.lease.use(func() { d.r.note(d.p, true, reconcile.Text{}, "") })
			}
			if known && d.contactIsDue() {
				d.r.heard(d.p)
				d.soon()
			}
			d.noteAnswers()
		case err := <-d.unread:
			if len(d.frames) > 0 { // they came before the end
				d.unread <- err
				break
			}
			// The peer may hang up at our refusal before we have noticed that it was written.
			return errors.Join(d.own, fmt.Errorf("read: %w", err))
		case <-d.wrote:
			d.s.Written()
		case err := <-d.unwritten: // perhaps a refusal is waiting to be read
			late = fmt.Errorf("write: %w", err)
			limit.Reset(grace)
		case <-d.changed:
			d.noteChange(ctx)
		case <-d.urgent:
			d.refresh(ctx)
		case <-d.delayed:
			d.refresh(ctx)
		case <-d.more:
			d.moreContent()
		case <-d.keep:
			d.keep = nil
			d.answer(d.rememberLater(d.s.Memory()), func() {})
		case <-d.confirming:
			d.answer(d.remember(d.s.Memory()), func() {})
		case <-d.watch.next(d.s):
			d.lookAtConnection(ctx)
		case <-spent:
			spent = d.late()
		case <-d.quiet():
			d.s.Refuse(reconcile.Refuse(reconcile.Budget, "quiet"))
		case <-limit.C:
			return late
		case <-ended:
			var refusal *reconcile.Refusal
			late = context.Cause(ctx)
			if !errors.As(late, &refusal) {
				return late
			}
			d.s.Refuse(refusal) // Next gives Close when the peer has been told
			ended = nil
			limit.Reset(grace)
		}
	}
}

// contactIsDue reports whether a frame is noted as a contact: the session's first, a burst's last, and a few more.
func (d *drive) contactIsDue() bool {
	d.counted++
	return len(d.frames) == 0 || d.counted%framesWaiting == 1
}

// noteAnswers publishes changes in the logs the peer refuses, and has the memory stored when it confirms checkpoints.
func (d *drive) noteAnswers() {
	if n := d.s.HeldCount(); n != d.held {
		d.held = n
		d.noteHeld(d.s.Memory())
	}
	if n := d.s.CheckpointsConfirmed(); n != d.confirmed {
		d.confirmed, d.confirming = n, time.After(0)
	}
}

// act carries out the session's pending actions, such as sending frames or reading and storing segments.
func (d *drive) act(ctx context.Context) error {
	for a := d.s.Next(); a != nil; a = d.s.Next() {
		if err := d.interrupted(ctx); err != nil {
			return err
		}
		switch a := a.(type) {
		case reconcile.Send:
			d.writes <- a.Frames // has room: the session waits for Written
		case reconcile.Read:
			d.readSegment(a)
		case reconcile.Look:
			hashes, err := d.look(a.At)
			d.answer(err, func() { d.s.Hashes(hashes) })
		case reconcile.Sign:
			receipt, err := d.r.cfg.Sign(ctx, a.Scope, a.Heads)
			d.answer(err, func() { d.s.Signature(receipt) })
		case reconcile.Base:
			d.base(a.At)
		case reconcile.Ingest:
			d.ingest(ctx, a)
		case reconcile.Keep:
			d.store(a)
		case reconcile.Stage:
			d.answer(d.stage(a.Staged), d.s.Kept)
		case reconcile.Chained, reconcile.Believe:
			d.decide(ctx, a)
		case reconcile.Seek, reconcile.Fetch, reconcile.Append:
			d.content(a)
		case reconcile.Tell, reconcile.Note:
			d.arrived(a)
		case reconcile.Aside:
			d.aside(a.Word)
		case reconcile.Close:
			return errors.Join(a.Refusal, d.own, d.afterRefusal(ctx, a.Refusal))
		}
	}
	return d.interrupted(ctx)
}

// answer calls give to answer the session, or ends the session if err is set.
func (d *drive) answer(err error, give func()) {
	if err != nil {
		d.trouble(err)
		return
	}
	give()
}

// readSegment answers Read. A fault of one log holds only that log back.
func (d *drive) readSegment(a reconcile.Read) {
	seg, err := d.r.cfg.Log.Segment(a.Log, a.After, a.UpTo)
	switch {
	case errors.Is(err, reconcile.ErrCompacted):
		d.s.Dropped()
	case errors.Is(err, reconcile.ErrUnreadable):
		d.s.Unreadable()
	case err != nil:
		d.trouble(err)
	default:
		d.answer(d.enclose(seg), func() { d.s.Segment(seg) })
	}
}

func (d *drive) look(at []crdt.Pos) ([]crdt.Hash, error) {
	hashes := make([]crdt.Hash, len(at))
	for i, p := range at {
		h, held, err := d.r.cfg.Log.HashAt(p.Log, p.Seq)
		if err != nil {
			return nil, err
		}
		if held {
			hashes[i] = h
		}
	}
	return hashes, nil
}

func (d *drive) base(at crdt.Pos) {
	entry, err := d.r.cfg.Log.Entry(at.Log, at.Seq)
	if errors.Is(err, reconcile.ErrUnreadable) { // A segment can do without it.
		d.s.Based(nil, nil)
		return
	}
	if err != nil {
		d.trouble(err)
		return
	}
	salt, err := d.r.cfg.Log.Salt(at.Log, wire.Span(at.Seq))
	d.answer(err, func() { d.s.Based(entry, salt) })
}

func (d *drive) ingest(ctx context.Context, a reconcile.Ingest) {
	err := d.certify(a.Certificate)
	if err == nil && a.Instead {
		err = d.giveWay(ctx, a.Segment)
	} else if err == nil {
		err = d.r.cfg.Ingest(ctx, []*wire.Segment{a.Segment})
	}
	if err == nil {
		d.entries += len(a.Segment.Entries)
	}
	d.stored(err, a.Segment.Log.Device)
}

func (d *drive) store(a reconcile.Keep) {
	var err error
	for _, cert := range a.Way {
		err = errors.Join(err, d.certify(cert))
	}
	err = errors.Join(err, d.certify(a.Certificate), d.keepGroup(a.Group))
	if err != nil || a.Receipt == nil {
		d.stored(err, d.p.Device)
		return
	}
	d.receipts++
	d.stored(d.r.cfg.Log.StoreReceipt(a.Receipt), a.Receipt.Signer)
}

// betweenMembers reports whether both sides are members of a province. What one passes to the other may have
// reached the province long ago, so it is no sign of life from its author.
func (d *drive) betweenMembers() bool {
	peer, _ := d.s.Peer()
	return d.r.hub && peer.Role == identity.RoleHub
}

// stored passes the result err of storing data from device by to the session: stored, refused, or a local failure.
func (d *drive) stored(err error, by crdt.Device) {
	var refusal *reconcile.Refusal
	switch {
	case errors.As(err, &refusal) && refusal.Code != reconcile.Unavailable:
		d.s.Declined(refusal)
	case err != nil:
		d.trouble(err)
	default:
		d.dirty = true
		d.s.Stored()
		if by != d.p.Device && !d.betweenMembers() { // it was heard from through the peer
			d.r.cfg.Hear.Heard(by, d.r.nowMS())
		}
	}
}

// certify stores a certificate durably, and then trusts it. cert may be nil.
func (d *drive) certify(cert []byte) error {
	if cert == nil {
		return nil
	}
	if err := d.r.cfg.Directory.CheckFrom(d.p.Device, cert); errors.Is(err, identity.ErrCut) {
		return reconcile.Refuse(reconcile.Certificate, "%v", err)
	}
	if err := d.r.cfg.Directory.CheckTakeover(cert); err != nil {
		return reconcile.Refuse(reconcile.Certificate, "%v", err)
	}
	if err := d.r.cfg.Log.StoreCertificate(cert); err != nil {
		return err
	}
	return d.r.cfg.Directory.Learn(cert)
}

// behind reports whether to reread the store's heads now: something was stored, and no frame waits or the view is old.
func (d *drive) behind() bool {
	return d.dirty && d.own == nil && (len(d.frames) == 0 || d.r.cfg.Now().Sub(d.viewed).Abs() >= viewEvery)
}

// noteChange rereads the store for the session after a change: at once or, between hub members, after memberDelay.
func (d *drive) noteChange(ctx context.Context) {
	if d.urgent == nil {
		d.refresh(ctx)
		return
	}
	d.dirty, d.changed = false, nil
	if d.delayed == nil {
		d.delayed = time.After(memberDelay)
	}
}

// refresh reads what is held of the shared scopes, and gives it to the session.
func (d *drive) refresh(ctx context.Context) {
	d.dirty, d.delayed = false, nil
	scopes := d.r.cfg.Scopes
	if _, known := d.s.Peer(); known && !d.alone {
		scopes = d.s.Scopes()
		if d.betweenMembers() { // A member's own saves, which go to its first scope, reach Raft by these sessions.
			d.urgent = d.r.cfg.Log.ChangedIn(d.r.cfg.Scopes[0])
		}
	}
	seen, err := d.r.lookAt(ctx, scopes)
	if err != nil {
		d.trouble(err)
		return
	}
	d.changed, d.viewed = seen.changed, d.r.cfg.Now()
	d.s.Changed(seen.view)
	d.moreContent()
}

// trouble ends the session because this node can't go on; the peer is told so.
func (d *drive) trouble(err error) {
	if d.own == nil {
		d.own = fmt.Errorf("%w: %w", errLocal, err)
	}
	d.changed, d.urgent, d.delayed = nil, nil, nil // nothing is read again
	d.s.Refuse(d.r.unavailable(err))
}

// timer returns a channel that fires when the session's time is up, or nil if there is no limit.
func (d *drive) timer() <-chan time.Time {
	limit := d.r.limit(d.p)
	if limit < 0 {
		return nil
	}
	return time.After(limit)
}

// late runs when a session's time limit expires. The first time, it restricts the session to urgent items and returns a
// timer for as long again. The second time, or outside the allowed hours, it ends the session.
func (d *drive) late() <-chan time.Time {
	if d.overtime || d.p.Terms.opens(d.r.cfg.Now()) > 0 {
		d.s.Refuse(reconcile.Refuse(reconcile.Budget, "time"))
		return nil
	}
	d.overtime = true
	d.s.Late()
	return d.timer()
}

// quiet returns a timer that ends an idle session whose budget is spent. The remaining data waits for a new session,
// which a stable connection would otherwise never start.
func (d *drive) quiet() <-chan time.Time {
	if !d.s.Spent() {
		return nil
	}
	return time.After(quietWait)
}
