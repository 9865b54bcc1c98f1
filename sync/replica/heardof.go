package replica

import "github.com/vungxa/vungxa/crdt"

// HasHeard returns the newest checkpoint of a scope that a device is known to have, from its sessions and bundles with
// this node. It is zero if there is none.
func (r *Replica) HasHeard(d crdt.Device, scope crdt.Scope) (crdt.Cite, error) {
	m, err := r.memory(d)
	if m == nil || err != nil {
		return crdt.Cite{}, err
	}
	return m.Decided[scope].At, nil
}
