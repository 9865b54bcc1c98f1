package testkit

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

// Centre adds the centre's server. A province's uplink is a [World.Box] with the province's code.
func (w *World) Centre(provinces ...string) *Node {
	scopes := []crdt.Scope{"n"}
	for _, code := range provinces {
		scopes = append(scopes, crdt.Scope("c/"+code))
	}
	return w.add(identity.RoleHub, scopes...)
}
