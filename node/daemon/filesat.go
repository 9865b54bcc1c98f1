package daemon

import (
	"math"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/attach"
	"github.com/vungxa/vungxa/sync/identity"
)

// Where attachments have come: what lies in the province's own store is there, and every other
// node knows what it was told. A member of several asks the others about what it holds, as an office
// asks its province, and says nothing to an office before one of them holds it too.

func (f *files) province() bool { return f.d.self.Claims.Role == identity.RoleHub }

// Unsure implements replica.Arrivals.
func (f *files) Unsure(scopes []crdt.Scope, most int) (all [][32]byte, err error) {
	if f.d.amongMembers(scopes) {
		return f.onlyHere(scopes, most)
	}
	if f.province() {
		return nil, nil
	}
	unsure, err := f.d.engine.Unsure(scopes, most)
	for _, h := range unsure {
		all = append(all, h)
	}
	return all, err
}

// onlyHere are those that a member holds, and no other is known to.
func (f *files) onlyHere(scopes []crdt.Scope, most int) (all [][32]byte, err error) {
	unsure, err := f.d.engine.Unsure(scopes, math.MaxInt)
	for _, h := range unsure {
		held := false
		if held, err = f.has(h); held {
			all = append(all, h)
		}
		if err != nil || len(all) == most {
			break
		}
	}
	return all, err
}

// There implements replica.Arrivals.
func (f *files) There(scopes []crdt.Scope, hashes [][32]byte) (there [][32]byte, err error) {
	for _, h := range hashes {
		known, err := f.thereIs(scopes, h)
		if err != nil {
			return there, err
		}
		if known {
			there = append(there, h)
		}
	}
	return there, nil
}

func (f *files) thereIs(scopes []crdt.Scope, h attach.Hash) (bool, error) {
	if !f.province() {
		return f.d.engine.AtProvince(scopes, h)
	}
	points, err := f.d.engine.PointsTo(scopes, h)
	if err != nil || !points {
		return false, err
	}
	held, err := f.has(h)
	if err != nil || !held || !f.d.together() || f.d.amongMembers(scopes) {
		return held, err
	}
	return f.d.engine.AtProvince(scopes, h)
}

// Arrived implements replica.Arrivals.
func (f *files) Arrived(hashes [][32]byte) error {
	all := make([]attach.Hash, len(hashes))
	for i, h := range hashes {
		all[i] = h
	}
	return f.d.engine.ArrivedAtProvince(all)
}

// AtProvince says whether the province is known to hold an attachment.
func (d *Daemon) AtProvince(h attach.Hash) (bool, error) {
	return d.travels.thereIs(d.self.Config.Scopes, h)
}
