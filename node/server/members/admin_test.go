package members

import (
	"crypto/ed25519"
	"crypto/rand"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

// openDesk is a desk whose key needs no passphrase.
type openDesk struct{ key ed25519.PrivateKey }

func (d openDesk) OpenKey(string, string) (ed25519.PrivateKey, error) { return d.key, nil }
func (openDesk) SetHost(string) error                                 { return nil }
func (openDesk) Listening() bool                                      { return true }
func (openDesk) JoinAddress() string                                  { return "127.0.0.1:2" }
func (openDesk) SyncAddress() string                                  { return "127.0.0.1:1" }
func (openDesk) Secret([4]byte) ([]byte, bool)                        { return nil, false }

func newAdmin(t *testing.T) *Admin {
	p := newProvince(t)
	return NewAdmin(AdminConfig{
		Cluster: p.openAlone(), Desk: openDesk{p.Key}, Rand: rand.Reader,
		UplinkDevice:  func() (string, error) { return "", nil },
		UplinkProblem: func() (*node.Text, error) { return nil, nil },
	})
}

// invite returns the ID of a new invitation.
func invite(t *testing.T, a *Admin) [4]byte {
	invited, err := a.Invite(t.Context(), ChangeRequest{})
	testkit.Check(t, err)
	_, code, err := provincejoin.ParseLetter(invited.Code)
	testkit.Check(t, err)
	return code.ID
}

func TestServerWhoseProgramCantBeOfTheMembersKindIsRefusedBeforeAnyChange(t *testing.T) {
	for practice, request := range map[bool]joinRequest{true: {}, false: {KnowsPractice: true, OnlyPractice: true}} {
		a := newAdmin(t)
		a.cluster.self.Config.Practice = practice
		id := invite(t, a)
		request.Address = "127.0.0.1:3"
		request.Machine = testkit.Must(join.NewMachineRequest(testkit.Must(identity.NewKeys(rand.Reader)), "Máy mới"))
		var answer joinAnswer
		message := testkit.Must(a.Invitation(id).Answer(t.Context(), testkit.Must(json.Marshal(request))))
		if testkit.Check(t, json.Unmarshal(message, &answer)); answer.Refused == nil || a.Invitation(id) == nil {
			t.Errorf("practice %t: it was admitted, or has used the invitation up", practice)
		}
	}
}

func TestInvitationIsReplacedByTheNextAndExpiresAfterAnHour(t *testing.T) {
	a := newAdmin(t)
	first, second := invite(t, a), invite(t, a)
	if a.Invitation(first) != nil || a.Invitation(second) == nil {
		t.Error("want only the second invitation to hold")
	}
	a.cluster.cfg.Now = func() time.Time { return testkit.Now().Add(time.Hour + time.Second) }
	if a.Invitation(second) != nil || a.invitation != nil {
		t.Error("an expired invitation, with the province's key, stays in memory")
	}
}

func TestInvitationSurvivesRefusalsAndAdmitsOneServer(t *testing.T) {
	a := newAdmin(t)
	id := invite(t, a)
	keys, err := identity.NewKeys(rand.Reader)
	testkit.Check(t, err)
	ask := func(name, address string) (answer joinAnswer) {
		machine, err := join.NewMachineRequest(keys, name)
		testkit.Check(t, err)
		message, err := json.Marshal(joinRequest{Machine: machine, Address: address})
		testkit.Check(t, err)
		message, err = a.Invitation(id).Answer(t.Context(), message)
		testkit.Check(t, err)
		testkit.Check(t, json.Unmarshal(message, &answer))
		return answer
	}
	for _, bad := range [][2]string{{"Máy mới", "127.0.0.1"}, {"Máy mới", "a/b:3"}, {"Máy một", "127.0.0.1:3"}} {
		if answer := ask(bad[0], bad[1]); answer.Refused == nil || answer.Certificate != nil {
			t.Errorf("%q was admitted", bad)
		}
	}
	answer := ask("Máy mới", "127.0.0.1:3")
	if answer.Refused != nil || len(answer.Config.Group.Members) != 1 || a.Invitation(id) != nil {
		t.Fatalf("refused: %+v; want an admission that uses the invitation up", answer.Refused)
	}
	roster, _, err := a.cluster.storedRoster()
	testkit.Check(t, err)
	if m, _ := roster.Changing(); m.Name != "Máy mới" || m.Change != Joins {
		t.Errorf("the committed roster is changing %+v", m)
	}
	if _, err := a.Invite(t.Context(), ChangeRequest{}); node.CodeOf(err) != node.Conflict {
		t.Errorf("a second change began during the first: %v", err)
	}
}

func TestHealthySingleServerIsNeitherRemovedNorRecovered(t *testing.T) {
	a := newAdmin(t)
	status, err := a.Members(t.Context())
	if err != nil || status.State != "alone" || status.Members[0].State != "leads" {
		t.Errorf("status: %+v, %v", status, err)
	}
	for name, want := range map[string]node.Code{" may MOT ": node.Conflict, "Máy chín": node.NotFound} {
		if _, err := a.Remove(t.Context(), ChangeRequest{Member: name}); node.CodeOf(err) != want {
			t.Errorf("removing %q: %v", name, err)
		}
	}
	if _, err := a.Recover(t.Context(), ChangeRequest{}); node.CodeOf(err) != node.Conflict {
		t.Errorf("recovering: %v", err)
	}
}

func TestRecoveryIsRefusedOnAMemberThatHoldsLessOrNothing(t *testing.T) {
	p := newProvince(t)
	a := NewAdmin(AdminConfig{Cluster: p.openClustered()})
	check := func(own, other uint64) error {
		all := []ProvinceMember{{Index: own}, {Index: other}}
		return a.checkRecoverable(t.Context(), ProvinceMembers{State: stateLost, Members: all})
	}
	if check(0, 0) == nil {
		t.Error("a member without a roster may recover")
	}
	testkit.Check(t, a.cluster.items().PutItem(rosterItem(t, p.roster(1, p.one, p.two))))
	if check(7, 8) == nil {
		t.Error("a member may recover although another holds more")
	}
	testkit.Check(t, check(8, 8))
}

func TestClusterStateFollowsFromTheMembers(t *testing.T) {
	c := newProvince(t).openClustered()
	for _, test := range []struct {
		members      string
		voters, able int
		want         string
	}{
		{"leads serves serves", 3, 3, "whole"},
		{"leads serves away", 3, 2, "short"},
		{"leads serves waits", 3, 3, "short"},
		{"waits away away", 3, 1, "lost"},
		{"waits away", 2, 1, "lost"},
		{"leads joins", 1, 1, "changing"},
		{"leads", 1, 1, "changing"},
	} {
		var all []ProvinceMember
		for state := range strings.FieldsSeq(test.members) {
			all = append(all, ProvinceMember{State: state})
		}
		if got := c.clusterState(all, test.voters, test.able); got != test.want {
			t.Errorf("%s: got %s, want %s", test.members, got, test.want)
		}
	}
}
