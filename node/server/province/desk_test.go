package province

import (
	"errors"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part/parttest"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestLetterNamesTheChosenHostUntilTheInvitationExpires(t *testing.T) {
	s := newServer(t)
	s.Self.Config.Sync = "0.0.0.0:8740"
	invite := func(host string) error {
		_, err := s.Desk.Invite("admin", InviteOrder{Communes: []string{testkit.Commune}, Address: host})
		return err
	}
	if err := invite("tinh.example:8741/"); node.CodeOf(err) != node.Invalid {
		t.Errorf("a host with a port: %v", err)
	}
	if _, err := s.Desk.Code(testkit.Commune); node.CodeOf(err) != node.NotFound {
		t.Errorf("a code without an invitation: %v", err)
	}
	testkit.Check(t, invite("tinh.example"))
	testkit.Check(t, invite(""))
	if code, err := s.Desk.Code(testkit.Commune); err != nil || !strings.HasPrefix(code, "tinh.example/") {
		t.Errorf("with the usual port: %q, %v", code, err)
	}
	s.Self.Config.Join = "127.0.0.1:9001"
	if code, err := s.Desk.Code(testkit.Commune); err != nil || !strings.HasPrefix(code, "tinh.example:9001/") {
		t.Errorf("with another port: %q, %v", code, err)
	}
	for by, named := range map[string]bool{"Trần Văn Thử": true, "console:root": false} {
		_, err := s.Desk.Invite(by, InviteOrder{Communes: []string{testkit.Commune}, Days: invitations.DaysDefault})
		testkit.Check(t, err)
		if letter, err := s.Desk.Letters(nil); err != nil || strings.Contains(letter, by) != named {
			t.Errorf("the letter names %s: want %v (%v)", by, named, err)
		}
	}
	s.now = s.now.AddDate(0, 0, invitations.DaysDefault+1)
	if _, err := s.Desk.Letters(nil); node.CodeOf(err) != node.NotFound {
		t.Errorf("letters after the invitation has expired: %v", err)
	}
}

func TestInviteCommandInvitesInItsOperatorsName(t *testing.T) {
	s := newServer(t)
	s.Self.Config.Sync = "0.0.0.0:8740"
	ctx := cmdguard.WithOperator(t.Context(), cmdguard.Operator{ID: "thu", Name: "Trần Văn Thử"})
	request := InviteOrder{Communes: []string{testkit.Commune}, Address: "tinh.example"}
	testkit.Must(parttest.RunWith[Invited](ctx, t, s.Desk.Part(), jobInvite, request))
	if !strings.Contains(testkit.Must(s.Desk.Letters(nil)), "Trần Văn Thử") {
		t.Error("the letter doesn't name the operator")
	}
}

func TestOtherNodesRefuseEachOfTheDesksCommands(t *testing.T) {
	for _, job := range newServer(t).Desk.Part().Jobs {
		if _, err := parttest.Run[any](t, NoDesk(), job.Name, nil); !errors.Is(err, ErrNoProvince) {
			t.Errorf("%s: %v", job.Name, err)
		}
	}
}
