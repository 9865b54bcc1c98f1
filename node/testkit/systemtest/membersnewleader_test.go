//go:build linux && integration && ondemand

package systemtest

import (
	"errors"
	"testing"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// TestMembersNewOneLeads stops the first member just after a second has joined, while it is signing each commune's
// checkpoint again for the new group. The new member then leads, and can revoke a machine of the last commune.
func TestMembersNewOneLeads(t *testing.T) {
	c := newCluster(t, 0, t.TempDir)
	first, added := c.members[0], c.place()
	_, communes, _ := places.Members(smallProvince)
	office := c.office(first, communes[len(communes)-1].Code)
	c.join(added, c.code(first)).says(t, 0, "is being added")
	added.begun(t)
	c.members = append(c.members, added)
	c.is(first, "whole")
	first.kill()
	c.is(added, "lost")
	c.back(first)
	t.Logf("%s leads", c.leader().name)
	device, err := datadir.ReadDevice(office.dir)
	c.must(err)
	eventually(t, "a revocation at the new member", func() error {
		if revoke := command(t, "revoke", device.String(), "--reason", "mất", "--dir", added.dir); revoke.code(t) != 0 {
			return errors.New(revoke.err.String())
		}
		return nil
	})
}
