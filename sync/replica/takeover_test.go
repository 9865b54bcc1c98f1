package replica_test

import (
	"bytes"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica/memlog"
)

func TestOfficeKeyRenewsItsOwnMachineButNotAServer(t *testing.T) {
	for role, accepted := range map[identity.Role]bool{identity.RoleLaptop: true, identity.RoleHub: false} {
		synctest.Test(t, func(t *testing.T) {
			net, key := newNetwork(), memlog.Key("office")
			hub, machine := newStation(t, net, "hub", identity.RoleHub), newStation(t, net, "machine", role)
			must(t, hub.node.Directory.Learn(machine.node.Certificate))
			authority, err := identity.IssueAuthority(root, identity.Authority{
				Issuer: "p/04", Name: "office", ID: [16]byte{1}, Key: identity.Public(key),
				Scopes: []crdt.Scope{scope}, Role: identity.AuthorityOffice,
			})
			must(t, err)
			n := machine.node
			n.Claims.Role, n.Claims.Epoch = identity.RoleBox, n.Claims.Epoch+1
			n.Certificate, err = identity.Issue(key, n.Claims)
			must(t, err)
			must(t, n.Directory.Learn(authority))
			must(t, n.Directory.Learn(n.Certificate))

			join(machine, hub)
			start(machine, hub)
			time.Sleep(time.Minute)
			halt(machine, hub)
			current, _ := hub.node.Directory.Certificate(n.Claims.Device)
			if got := bytes.Equal(current, n.Certificate); got != accepted {
				t.Errorf("the certificate of a %v was replaced: %v, want %v", role, got, accepted)
			}
		})
	}
}
