package attachsync

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// An attachment is at the province once the province's server stores it, and other nodes know only what they were told.
// In a cluster, a member confirms an attachment to an office only when a second member holds it too. It asks the other
// members about that in the same way as an office asks its province. With an object store, a server confirms only what
// the bucket has.

// Unsure implements replica.Attachments.
func (f *Files) Unsure(scopes []crdt.Scope, most int) (all [][32]byte, err error) {
	if shared, err := f.sharedByBucket(scopes); err != nil || shared {
		return nil, err
	}
	if f.AmongMembers(scopes) {
		return f.onlyHere(scopes, most)
	}
	if f.Server {
		return nil, nil
	}
	unsure, err := f.Engine().Unsure(scopes, most)
	for _, h := range unsure {
		all = append(all, h)
	}
	return all, err
}

// onlyHere returns the attachments that this member holds and that no other member is known to hold.
func (f *Files) onlyHere(scopes []crdt.Scope, most int) (all [][32]byte, err error) {
	unsure, err := f.Engine().Unsure(scopes, most) // Those that are here come first.
	for _, h := range unsure {
		held := false
		if held, err = f.isStored(h); held {
			all = append(all, h)
		}
		if err != nil {
			break
		}
	}
	return all, err
}

// There implements replica.Attachments.
func (f *Files) There(scopes []crdt.Scope, hashes [][32]byte) (there [][32]byte, err error) {
	for _, h := range hashes {
		known, err := f.AtProvince(scopes, h)
		if err != nil {
			return there, err
		}
		if known {
			there = append(there, h)
		}
	}
	return there, nil
}

// AtProvince reports whether the province is known to hold an attachment.
func (f *Files) AtProvince(scopes []crdt.Scope, h attach.Hash) (bool, error) {
	if !f.Server {
		return f.Engine().AtProvince(scopes, h)
	}
	points, err := f.Engine().PointsTo(scopes, h)
	if err != nil || !points {
		return false, err
	}
	if used, err := f.usesBucket(); err != nil {
		return false, err
	} else if used {
		stored, err := f.Bucket.Holds(h)
		if err == nil && !stored {
			f.Bucket.Want(h)
		}
		return stored, err
	}
	held, err := f.isStored(h)
	if err != nil || !held || !f.Clustered || f.AmongMembers(scopes) {
		return held, err
	}
	return f.Engine().AtProvince(scopes, h)
}

// Arrived implements replica.Attachments.
func (f *Files) Arrived(hashes [][32]byte) error {
	all := make([]attach.Hash, len(hashes))
	for i, h := range hashes {
		all[i] = h
	}
	return f.Engine().ArrivedAtProvince(all)
}
