package province

import (
	"maps"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestRenamedCommuneIsShownAndFoundByItsNewName(t *testing.T) {
	s := newServer(t)
	code, pack := communeOf(s.box.Claims), &schema.Pack{}
	s.Desk.cfg.Pack = func() *schema.Pack { return pack }
	rename := func(name string) {
		changes := []succession.Change{{Into: code, Name: name}}
		pack.Successors.Communes = succession.On(succession.Forever, changes, overview.CommuneName)
	}
	rename("Xã Núi Mới")
	machines, err := s.Machines()
	if err != nil || len(machines) != 2 || machines[0].Office != "Xã Núi Mới" {
		t.Errorf("the machines: %+v, %v", machines, err)
	}
	codes, err := s.Desk.CodesOf([]string{"Xã Núi Mới", "nui moi", "nui", ""})
	if err != nil || !maps.Equal(codes, map[string]string{"Xã Núi Mới": code, "nui moi": code}) {
		t.Errorf("the codes: %v, %v", codes, err)
	}
	_, err = s.Desk.Invite("admin", InviteOrder{Communes: []string{code}})
	testkit.Check(t, err)
	if letter, err := s.Desk.Letters(nil); err != nil || !strings.Contains(letter, "Xã Núi Mới") {
		t.Errorf("the letter of invitation lacks the new name (%v)", err)
	}
	revoked, err := s.Revoke(t.Context(), "admin", RevokeOrder{Machine: "Máy xách tay, Xã Núi Mới", Reason: "mất"})
	if err != nil || revoked.Office != "Xã Núi Mới" {
		t.Errorf("revoking: %+v, %v", revoked, err)
	}
	taken := s.Desk.Desk.Communes[0].Name
	rename(taken)
	if _, err := s.Desk.CodesOf([]string{taken}); node.CodeOf(err) != node.Invalid {
		t.Errorf("a name that two communes have: %v", err)
	}
}
