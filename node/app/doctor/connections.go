package doctor

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/peers/blocklist"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/sync/link/thin"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// The states of a peer.
const (
	Connected = "connected"
	Down      = "down"
	Refuses   = "refuses" // it refuses this machine
	Revoked   = "revoked" // it is revoked or blocked
	Paused    = "paused"  // by the demo
	Unknown   = "unknown" // this node isn't running
)

// PeerStatus is another machine, as this one sees it.
type PeerStatus struct {
	Device        string     `json:"device"`
	Name          string     `json:"name"`
	Kind          string     `json:"kind" enum:"box,laptop,province,centre"`
	State         string     `json:"state" enum:"connected,down,refuses,revoked,paused,unknown"`
	Address       string     `json:"address,omitempty" doc:"Where this machine calls it."`
	LastContactMS int64      `json:"last_contact_ms,omitempty"`
	Why           *node.Text `json:"why,omitempty" doc:"Why there is no connection, or what the peer doesn't take."`

	err      error // of the latest call or session
	locked   bool
	withheld bool // Why is about a log that waits for an update or a repair
}

// IsServer reports whether the peer is a province's or the centre's.
func (p PeerStatus) IsServer() bool { return p.Kind == "province" || p.Kind == "centre" }

// Standing is what a node knows about a connection besides the replica's state.
type Standing struct {
	SelfRevoked bool // this machine knows of its own revocation
	Revoked     bool // the peer, by the province
	Blocked     bool // the peer, by its office
	HangsUp     bool // the peer has hung up on several calls in a row
	Locked      bool // the peer is a main machine that waits to be unlocked
}

var (
	whySelfRevoked = node.Text{
		VI: "Tỉnh đã cắt máy này, nên nó sẽ không nối lại nữa.",
		EN: "The province has revoked this machine, so it won't connect again.",
	}
	whyRefused = node.Text{
		VI: "Máy kia từ chối máy này. Có thể máy này đã bị cắt vì được báo mất: " +
			"khi đó không gì lưu ở đây tới được máy khác. Hãy gọi ngay cho quản trị viên.",
		EN: "The other machine refuses this one. It may have been revoked as lost: then nothing that is saved here " +
			"reaches another machine. Call the administrator at once.",
	}
	whyDiskFull = node.Text{
		VI: "Ổ đĩa của máy kia đã đầy nên nó không nhận gì. Hãy báo cho người quản trị máy đó.",
		EN: "The other machine's disk is full, so it takes nothing. Tell its administrator.",
	}
	whyNoAnswer = node.Text{
		VI: "Máy kia không trả lời: nó đang tắt, mất mạng, hoặc không nhận máy này.",
		EN: "The other machine doesn't answer: it is off, or out of reach, or doesn't accept this one.",
	}
)

// Describe returns the state of a connection and its reason. The caller adds the peer's name and kind.
func Describe(s replica.State, standing Standing) PeerStatus {
	p := PeerStatus{Device: s.Device.String(), State: Down, Address: s.Address, err: s.Err}
	if s.LastContactMS != nil {
		p.LastContactMS = *s.LastContactMS
	}
	why := node.Text(s.Why)
	switch {
	case standing.Revoked:
		p.State, why = Revoked, checkpointsync.RevokedReason
	case standing.Blocked:
		p.State, why = Revoked, blocklist.Reason
	case s.Connected:
		p.State, why = Connected, node.Text{}
	case standing.SelfRevoked:
		p.State, why = Refuses, whySelfRevoked
	case s.Cut:
		p.State = Paused
	case standing.Locked:
		why, _ = connections.Explain(connections.ErrLocked)
		p.locked, p.err = true, nil
	case standing.HangsUp || refusedAsRevoked(s.Err):
		p.State, why = Refuses, whyRefused
	case p.diskFull():
		why = whyDiskFull
	case errors.Is(s.Err, thin.ErrNoAnswer):
		why = whyNoAnswer
	}
	if p.State == Connected || p.State == Down { // A peer that refuses a log still syncs the others.
		for _, log := range slices.SortedFunc(maps.Keys(s.Held), crdt.LogID.Compare) {
			if held := s.Held[log]; !held.Withheld() || len(s.Refused()) == 0 {
				why, p.withheld = node.Text(held.Reason), held.Withheld()
			}
		}
	}
	if why != (node.Text{}) {
		p.Why = &why
	}
	return p
}

// diskFull reports whether the peer has ended the latest session because its disk is full.
func (p PeerStatus) diskFull() bool {
	refusal, ok := errors.AsType[*reconcile.Refusal](p.err)
	return ok && refusal.Remote && refusal.Code == reconcile.Unavailable && refusal.Where == reconcile.WhereDiskFull
}

func refusedAsRevoked(err error) bool {
	refusal, ok := errors.AsType[*reconcile.Refusal](err)
	return ok && refusal.Remote && refusal.Code == reconcile.Revoked
}

// checkConnections judges the peers on which this node depends. That an office is switched off is no fault of a server,
// nor a colleague's PC that of a box.
func checkConnections(d *Diagnosis) (checks []HealthCheck) {
	if d.State != Running || !d.StoreRead || d.RevokedMS != 0 {
		return nil
	}
	reachesAny := slices.ContainsFunc(d.Peers, func(p PeerStatus) bool { return p.State == Connected })
	hasServer := slices.ContainsFunc(d.Peers, PeerStatus.IsServer)
	for _, p := range d.Peers {
		needed := p.IsServer() || p.locked || !d.IsServer() && !hasServer && !reachesAny && p.Address != ""
		switch {
		case p.State == Refuses:
			checks = append(checks, refusedBy("connection", p))
		case p.State == Connected && p.withheld:
			checks = append(checks, troubled(trouble.Withheld, "Chưa gửi được một phần dữ liệu cho %s. %s",
				"Some data can't be sent to %s yet. %s", p.label(), *p.Why))
		case p.State == Connected && p.Why != nil:
			checks = append(checks, troubled(trouble.Refused, "%s không nhận một phần dữ liệu: %s",
				"%s doesn't take some of the data: %s", p.label(), *p.Why))
		case p.State == Down && p.diskFull() && needed:
			checks = append(checks, troubled(trouble.PeerFull, "Ổ đĩa của %s đã đầy nên nó không nhận gì.",
				"The disk of %s is full, so it takes nothing.", p.label()))
		case p.State == Connected && needed:
			checks = append(checks, check("connection", OK, "Đang kết nối với %s.", "Connected to %s.", p.Name))
		case needed && p.State != Revoked && p.Why != nil:
			checks = append(checks, troubled(trouble.Offline, "Chưa nối được %s. %s", "Not connected to %s. %s",
				p.label(), *p.Why).because(p.err))
		}
	}
	return checks
}

func refusedBy(id string, peer PeerStatus) HealthCheck {
	found := troubled(trouble.Rejected, "%s trả lời, nhưng từ chối máy này.",
		"%s answers, but refuses this machine.", peer.label())
	found.ID = id
	return found
}

type stopRequestKey struct{}

// WithStopRequest marks ctx as the context that tells a node to stop. The node's loops run a little longer, for its
// last heartbeat, but [ConnectionLog] is silent from then on.
func WithStopRequest(ctx context.Context) context.Context {
	return context.WithValue(ctx, stopRequestKey{}, ctx)
}

func isStopping(ctx context.Context) bool {
	request, ok := ctx.Value(stopRequestKey{}).(context.Context)
	return ctx.Err() != nil || ok && request.Err() != nil
}

// ConnectionLog returns the loop that logs each change of a connection. It names machines by their IDs, because people
// name a PC after its user.
func ConnectionLog(
	peers func() []PeerStatus, changed func() <-chan struct{}, now func() time.Time, log *slog.Logger,
) loop.Loop {
	var before map[string]loggedPeer
	return loop.Loop{
		Name: "connections.log", Changed: []func() <-chan struct{}{changed},
		Run: func(ctx context.Context) error {
			after := map[string]loggedPeer{}
			for _, p := range peers() {
				if !isStopping(ctx) { // A node that stops loses no connection.
					after[p.Device] = before[p.Device].next(ctx, p, now(), log)
				}
			}
			before = after
			return nil
		},
	}
}

// loggedPeer is what the log has last said of a peer.
type loggedPeer struct {
	state, why string
	downSince  time.Time
}

func (was loggedPeer) next(ctx context.Context, p PeerStatus, now time.Time, log *slog.Logger) loggedPeer {
	is := loggedPeer{state: p.State, downSince: was.downSince}
	attrs := []any{"connection", p.Device, "kind", p.Kind}
	if p.Why != nil {
		is.why = p.Why.EN
		attrs = append(attrs, "reason", is.why)
	}
	if is == was {
		return is
	}
	if p.State != Connected && p.err != nil {
		attrs = append(attrs, "error", p.err)
	}
	level := slog.LevelInfo
	if p.IsServer() && p.err != nil {
		level = slog.LevelWarn
	}
	switch {
	case p.State == Connected && p.Why != nil:
		log.Warn("a peer is connected, but refuses some of the data", attrs...)
	case p.State == Connected && !was.downSince.IsZero():
		log.Info("a peer is connected again", append(attrs, "after", now.Sub(was.downSince).Round(time.Second))...)
	case p.State == Connected:
		log.Info("a peer is connected", attrs...)
	case p.State == Refuses:
		log.Warn("a peer refuses this machine", attrs...)
	case was.state == Connected:
		log.Log(ctx, level, "the connection to a peer has ended", attrs...)
	case p.State == Down && p.err != nil:
		log.Log(ctx, level, "there is no connection to a peer", attrs...)
	default: // Nothing has been tried yet.
		return is
	}
	if p.State == Connected {
		is.downSince = time.Time{}
	} else if is.downSince.IsZero() {
		is.downSince = now
	}
	return is
}
