// Package attachsync gives sync sessions access to a node's attachments.
//
// The engine knows which attachments the records refer to, and package attach stores their content. From the two, this
// package answers what to request, what to send, and whether an attachment has safely reached the province.
package attachsync

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"log/slog"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Files implements replica.Attachments.
type Files struct {
	Attachments *attach.Store
	// Engine is a function because the engine may already erase attachments while it is being opened.
	Engine    func() *engine.Engine
	Scopes    []crdt.Scope // all of this node's
	Server    bool         // this node is a province's or the centre's server
	Clustered bool         // it is one of several members
	// AmongMembers reports whether a session with these scopes is one between two members.
	AmongMembers func([]crdt.Scope) bool
	Bucket       Bucket // nil except on a server
	Log          *slog.Logger
	// Sent, unless nil, is called when a peer is given an attachment's last piece. It is set before syncing begins.
	Sent func(attach.Hash)

	// appending is held while a piece is checked and stored, and during an erasure, so that nothing erased comes back.
	appending sync.Mutex
}

// Bucket is a server's object store, which package objectstore implements.
type Bucket interface {
	InUse() (bool, error)
	Holds(attach.Hash) (bool, error)
	// Want asks for an attachment to be uploaded, or looked for there.
	Want(attach.Hash)
	Erase(attach.Hash) error
}

func (f *Files) usesBucket() (bool, error) {
	if f.Bucket == nil {
		return false, nil
	}
	return f.Bucket.InUse()
}

// sharedByBucket reports whether a session is one between members that exchange attachments through their bucket.
func (f *Files) sharedByBucket(scopes []crdt.Scope) (bool, error) {
	if f.Bucket == nil || !f.AmongMembers(scopes) {
		return false, nil
	}
	return f.Bucket.InUse()
}

var emptyFile = attach.Hash(sha256.Sum256(nil))

// Lacks returns the next attachment to request, preferring one that is partly here.
func (f *Files) Lacks(scopes []crdt.Scope, except map[[32]byte]bool) (*reconcile.Content, error) {
	if shared, err := f.sharedByBucket(scopes); err != nil || shared {
		return nil, err
	}
	index := f.Engine().AttachmentIndex()
	begun, err := f.Attachments.Begun(func(each func(attach.Hash)) error {
		return index.Lacked(f.Scopes, func(h attach.Hash, _ bool) (bool, error) { each(h); return true, nil })
	})
	if err != nil {
		return nil, err
	}
	var here []attach.Hash
	var found *reconcile.Content
	err = index.LackedPreferring(scopes, begun, func(h attach.Hash, damaged bool) (bool, error) {
		if except[h] {
			return true, nil
		}
		held, err := f.isStored(h)
		if err != nil {
			return false, err
		}
		if held && !damaged {
			here = append(here, h)
			return true, nil
		}
		have, err := f.Attachments.Have(h)
		found = &reconcile.Content{Hash: h, Have: have}
		return false, err
	})
	if err == nil && len(here) > 0 {
		err = f.Engine().Arrived(here...)
	}
	return found, err
}

// isStored reports whether an attachment is here. An empty one is simply created.
func (f *Files) isStored(h attach.Hash) (bool, error) {
	held, err := f.Attachments.Has(h)
	if err != nil || held || h != emptyFile {
		return held, err
	}
	_, _, err = f.Attachments.Put(context.Background(), strings.NewReader(""))
	return err == nil, err
}

// Piece returns part of an attachment. It returns nothing of a damaged one, which package lostfiles then gets back.
func (f *Files) Piece(scopes []crdt.Scope, hash [32]byte, offset uint64, most int) ([]byte, uint64, error) {
	points, err := f.Engine().PointsTo(scopes, hash)
	// Another member may apply a save before the member that made it does, and wouldn't ask for its file again.
	if err != nil || !points && !f.AmongMembers(scopes) {
		return nil, 0, err
	}
	b, total, err := f.Attachments.Piece(hash, offset, most)
	code := node.CodeOf(err)
	if code == node.NotFound || code == node.Unavailable || code == node.Damaged || f.Attachments.IsDamaged(hash) {
		return nil, 0, nil // Records keep syncing, also while the object store is down.
	}
	if err == nil && f.Sent != nil && offset+uint64(len(b)) >= total {
		f.Sent(hash)
	}
	return b, total, err
}

// Append stores a piece of an attachment that a record still refers to. A disk error refuses only this attachment,
// so that records keep syncing.
func (f *Files) Append(hash [32]byte, offset, total uint64, b []byte) error {
	whole, err := f.store(hash, offset, total, b)
	var refusal *reconcile.Refusal
	switch {
	case err == nil && whole:
		return f.noteStored(hash)
	case err == nil, errors.As(err, &refusal):
		return err
	case errors.Is(err, attach.ErrContent):
		return reconcile.Refuse(reconcile.Malformed, "attachment %v", attach.Hash(hash))
	case errors.Is(err, attach.ErrLarge):
		return reconcile.Refuse(reconcile.Limit, "attachment %v of %d bytes", attach.Hash(hash), total)
	case errors.Is(err, attach.ErrPlace):
		return reconcile.Refuse(reconcile.Order, "attachment %v at %d", attach.Hash(hash), offset)
	}
	f.Log.Error("a piece of an attachment can't be kept", "error", err)
	return reconcile.Refuse(reconcile.Unavailable, "attachments")
}

func (f *Files) store(hash attach.Hash, offset, total uint64, b []byte) (whole bool, err error) {
	f.appending.Lock()
	defer f.appending.Unlock()
	points, err := f.Engine().PointsTo(f.Scopes, hash)
	if err == nil && !points {
		err = reconcile.Refuse(reconcile.Missing, "attachment %v: nothing here points to it any more", hash)
	}
	if err != nil {
		return false, err
	}
	return f.Attachments.Append(hash, offset, total, b)
}

// Restore stores an attachment's content from a backup, unless the attachment has been erased meanwhile.
func (f *Files) Restore(ctx context.Context, h attach.Hash, content []byte) error {
	f.appending.Lock()
	points, err := f.Engine().PointsTo(f.Scopes, h)
	if err == nil && points {
		_, _, err = f.Attachments.Put(ctx, bytes.NewReader(content))
	}
	f.appending.Unlock() // An erasure takes the engine's lock before this one.
	if err != nil || !points {
		return err
	}
	return f.noteStored(h)
}

func (f *Files) noteStored(h attach.Hash) error {
	if used, _ := f.usesBucket(); used { // After an error, the file is found in the directory later.
		f.Bucket.Want(h)
	}
	return f.Engine().Arrived(h)
}

// Erase removes an attachment, and any partial copy of it.
func (f *Files) Erase(h attach.Hash) error {
	f.appending.Lock()
	defer f.appending.Unlock()
	if f.Bucket != nil {
		if err := f.Bucket.Erase(h); err != nil {
			return err
		}
	}
	return f.Attachments.Erase(h)
}

// Have returns how many bytes of an incomplete attachment are stored, or that it is whole.
func (f *Files) Have(hash [32]byte) (uint64, bool, error) {
	h := attach.Hash(hash)
	whole, err := f.isStored(h)
	if err != nil || whole {
		return 0, whole, err
	}
	have, err := f.Attachments.Have(h)
	return have, false, err
}
