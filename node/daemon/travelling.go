package daemon

import (
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/updates"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// travelling gives sessions and bundles the parts of releases beside the attachments, which go
// first. Trouble with a part is logged, and holds up nothing else.
type travelling struct {
	*files
	parts *updates.Carrier
}

func (t travelling) trouble(err error) {
	if err != nil {
		t.d.opts.Log.Warn("a part of a release can't travel now", "error", err)
	}
}

// offered finds a part, and the scopes of those who may have it. Members have all from each other.
func (t travelling) offered(hash [32]byte) (update.Part, []crdt.Scope) {
	p, scopes := t.parts.Part(hash)
	if kept, ok := t.d.members.parts.Part(hash); ok {
		return kept, slices.Concat(scopes, t.d.self.Config.Scopes[:1])
	}
	return p, scopes
}

// Lacks implements replica.Files.
func (t travelling) Lacks(scopes []crdt.Scope, except map[[32]byte]bool) (*reconcile.Content, error) {
	wanted, err := t.files.Lacks(scopes, except)
	if wanted != nil || err != nil {
		return wanted, err
	}
	if t.d.amongMembers(scopes) {
		wanted, err = t.d.members.parts.Lacks(t.parts.Shelf, except)
	} else {
		wanted, err = t.parts.Lacks(except)
	}
	t.trouble(err)
	return wanted, nil
}

// Piece implements replica.Files.
func (t travelling) Piece(scopes []crdt.Scope, hash [32]byte, offset uint64, most int) ([]byte, uint64, error) {
	p, offered := t.offered(hash)
	if !slices.ContainsFunc(offered, func(s crdt.Scope) bool { return slices.Contains(scopes, s) }) {
		return t.files.Piece(scopes, hash, offset, most)
	}
	b, err := t.parts.Shelf.Piece(p, int64(offset), most)
	t.trouble(err)
	return b, uint64(p.Size), nil
}

// Append implements replica.Files.
func (t travelling) Append(hash [32]byte, offset, total uint64, b []byte) error {
	p, isPart := t.part(hash)
	if !isPart {
		return t.files.Append(hash, offset, total, b)
	}
	err := t.parts.Append(p, offset, total, b)
	if refusal := (*reconcile.Refusal)(nil); err == nil || errors.As(err, &refusal) {
		return err
	}
	t.trouble(err)
	return reconcile.Refuse(reconcile.Unavailable, "parts of releases")
}

// part finds one that is offered, unless somebody has also attached that file to a record and it
// is still lacking there: else it would be asked for without end.
func (t travelling) part(hash [32]byte) (update.Part, bool) {
	p, offered := t.offered(hash)
	if offered == nil {
		return p, false
	}
	points, _ := t.d.engine.PointsTo(t.d.self.Config.Scopes, hash)
	held, _ := t.has(hash)
	return p, !points || held
}

// Have implements replica.Parcels.
func (t travelling) Have(hash [32]byte) (uint64, bool, error) {
	p, isPart := t.part(hash)
	if !isPart {
		return t.files.Have(hash)
	}
	have, err := t.parts.Shelf.Have(p)
	t.trouble(err)
	return uint64(have), have == p.Size, nil
}

// Named implements replica.Parcels.
func (t travelling) Named(seg *wire.Segment) (all [][32]byte, err error) {
	entries, err := seg.Open()
	for _, entry := range entries {
		for _, h := range engine.Named(entry) {
			all = append(all, h)
		}
		all = append(all, updates.Enclosed(entry)...)
	}
	return all, err
}
