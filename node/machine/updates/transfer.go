package updates

import (
	"errors"
	"log/slog"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// TransferRecords is what a Transfer needs of the engine.
type TransferRecords interface {
	Records
	// PointsTo reports whether a record in one of the scopes has the file attached.
	PointsTo(scopes []crdt.Scope, hash attach.Hash) (bool, error)
}

// TransferConfig is what a Transfer needs.
type TransferConfig struct {
	Self    *datadir.Self
	Records TransferRecords
	Shelf   *update.Shelf
	// AmongMembers reports whether a sync session with these scopes is between two members of a province.
	AmongMembers func([]crdt.Scope) bool
	// Paused, unless nil, reports whether downloads wait for the monthly data allowance.
	Paused func() bool
	Log    *slog.Logger
}

// Transfer decides which parts of releases a node fetches and hands out. Every node that syncs has one.
type Transfer struct {
	cfg     TransferConfig
	offered *Carrier    // the parts that offers name
	cluster Kept        // the parts of all releases, which members fetch from each other
	arrived loop.Signal // notified when a part is complete
}

// NewTransfer returns a node's Transfer.
func NewTransfer(cfg TransferConfig) *Transfer {
	t := &Transfer{cfg: cfg, arrived: loop.NewSignal()}
	t.offered = &Carrier{
		Records: cfg.Records, Shelf: cfg.Shelf, Arrived: t.arrived.Notify, Paused: cfg.Paused,
		Relays:  cfg.Self.Claims.Role == identity.RoleBox,
		Metered: slices.ContainsFunc(cfg.Self.Config.Peers, metered),
	}
	if cfg.Self.Claims.Role != identity.RoleHub {
		t.offered.Device = cfg.Self.Claims.Device.String()
	}
	return t
}

// Review has the machine report its update's state again, after downloads were paused or resumed.
func (t *Transfer) Review() { t.arrived.Notify() }

// Awaits reports whether a part of a release has yet to be fetched.
func (t *Transfer) Awaits() (bool, error) {
	lacked, err := t.offered.Lacks(nil)
	return lacked != nil, err
}

func metered(p datadir.Peer) bool { return p.Terms != nil && p.Terms.KiB > 0 }

// Beside returns the files that a node syncs: its attachments first, and then the parts of releases. An error with a
// part is only logged, so that it holds up nothing else.
func (t *Transfer) Beside(attachments replica.Attachments) replica.Files {
	return files{attachments, t}
}

type files struct {
	replica.Attachments
	*Transfer
}

func (t *Transfer) logFailure(err error) {
	if err != nil {
		t.cfg.Log.Warn("a part of a release can't be transferred now", "error", err)
	}
}

// find returns a part, and the scopes whose devices may fetch it. There are none if the hash isn't a part's.
func (t *Transfer) find(hash [32]byte) (update.Part, []crdt.Scope) {
	p, scopes := t.offered.Part(hash)
	if kept, ok := t.cluster.Part(hash); ok {
		return kept, slices.Concat(scopes, t.cfg.Self.Config.Scopes[:1]) // Only members have the province's own scope.
	}
	return p, scopes
}

// Lacks implements [replica.Files].
func (f files) Lacks(scopes []crdt.Scope, except map[[32]byte]bool) (*reconcile.Content, error) {
	wanted, err := f.Attachments.Lacks(scopes, except)
	if wanted != nil || err != nil {
		return wanted, err
	}
	return f.lackedPart(scopes, except), nil
}

// LacksForBundle puts the parts of releases first, because a bundle asks for only a few files.
func (f files) LacksForBundle(scopes []crdt.Scope, except map[[32]byte]bool) (*reconcile.Content, error) {
	if wanted := f.lackedPart(scopes, except); wanted != nil {
		return wanted, nil
	}
	return f.Attachments.Lacks(scopes, except)
}

func (f files) lackedPart(scopes []crdt.Scope, except map[[32]byte]bool) (wanted *reconcile.Content) {
	var err error
	if f.cfg.AmongMembers(scopes) {
		wanted, err = f.cluster.Lacks(f.cfg.Shelf, except)
	} else {
		wanted, err = f.offered.Lacks(except)
	}
	f.logFailure(err)
	return wanted
}

// Piece implements [replica.Files].
func (f files) Piece(scopes []crdt.Scope, hash [32]byte, offset uint64, limit int) ([]byte, uint64, error) {
	p, allowed := f.find(hash)
	if !slices.ContainsFunc(allowed, func(s crdt.Scope) bool { return slices.Contains(scopes, s) }) {
		return f.Attachments.Piece(scopes, hash, offset, limit)
	}
	piece, err := f.cfg.Shelf.Piece(p, int64(offset), limit)
	f.logFailure(err)
	return piece, uint64(p.Size), nil
}

// Append implements [replica.Files].
func (f files) Append(hash [32]byte, offset, total uint64, piece []byte) error {
	p, ok := f.incomingPart(hash)
	if !ok {
		return f.Attachments.Append(hash, offset, total, piece)
	}
	err := f.offered.Append(p, offset, total, piece)
	if err == nil || errors.As(err, new(*reconcile.Refusal)) {
		return err
	}
	f.logFailure(err)
	return reconcile.Refuse(reconcile.Unavailable, "parts of releases")
}

// incomingPart reports whether a file that arrives belongs on the shelf. If somebody has also attached it to a record,
// it is stored as that attachment first, because it would otherwise be requested forever.
func (f files) incomingPart(hash [32]byte) (update.Part, bool) {
	p, allowed := f.find(hash)
	if allowed == nil {
		return p, false
	}
	attached, _ := f.cfg.Records.PointsTo(f.cfg.Self.Config.Scopes, hash)
	_, stored, _ := f.Attachments.Have(hash)
	return p, !attached || stored
}

// Have implements [replica.Files].
func (f files) Have(hash [32]byte) (uint64, bool, error) {
	p, ok := f.incomingPart(hash)
	if !ok {
		return f.Attachments.Have(hash)
	}
	have, err := f.cfg.Shelf.Have(p)
	f.logFailure(err)
	return uint64(have), have == p.Size, nil
}

// Named implements [replica.Files].
func (f files) Named(segment *wire.Segment) (hashes [][32]byte, err error) {
	entries, err := segment.Open()
	for _, entry := range entries {
		for _, hash := range engine.Named(entry) {
			hashes = append(hashes, hash)
		}
		hashes = append(hashes, Enclosed(entry)...)
	}
	return hashes, err
}
