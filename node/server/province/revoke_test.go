package province

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part/parttest"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestRevocationEndsTheLogsWhereTheProvinceHoldsThemAndIsAudited(t *testing.T) {
	s := newServer(t)
	segments := testkit.Petition(t, s.laptop)
	testkit.Check(t, s.Cluster.Commit(t.Context(), segments))
	request := RevokeOrder{Machine: "may xach tay", Reason: " mất ở bến xe "}
	_, err := s.Revoke(t.Context(), "admin", request)
	testkit.Check(t, err)
	if seq, revoked := s.Unfiltered.Authority(commune).Cut(segments[0].Log); !revoked || seq != segments[0].Last() {
		t.Errorf("the log ends at %d (%v), want %d", seq, revoked, segments[0].Last())
	}
	if s.Checkpoints.IsRevoked(s.box.Claims.Device) {
		t.Error("the office's box is revoked too")
	}
	events, err := s.AuditLog.List()
	testkit.Check(t, err)
	if event := checkpointsync.RevocationEvent(events, s.laptop.Claims.Device); event.Why != "mất ở bến xe" {
		t.Errorf("the audit log has %+v", event)
	}
	heard, waiting, err := s.whoHasHeard(s.laptop.Claims)
	if err != nil || heard != nil || !slices.Equal(waiting, []string{s.box.Claims.Name}) {
		t.Errorf("heard %q, waiting %q, %v", heard, waiting, err)
	}
	testkit.Check(t, s.Health().NoteCheckpoint(s.box.Claims.Device, commune, s.Unfiltered.Authority(commune).Newest))
	if heard, _, err := s.whoHasHeard(s.laptop.Claims); err != nil || len(heard) != 1 {
		t.Errorf("the box has heard it from another member, but got %q, %v", heard, err)
	}
	if _, err := s.Revoke(t.Context(), "admin", request); node.CodeOf(err) != node.Conflict {
		t.Errorf("revoking it again: %v", err)
	}
}

func TestRevokeCommandIsAuditedUnderItsOperator(t *testing.T) {
	s := newServer(t)
	ctx := cmdguard.WithOperator(t.Context(), cmdguard.Operator{ID: "thu", Name: "Trần Văn Thử"})
	request := RevokeOrder{Machine: "may xach tay", Reason: "mất ở bến xe"}
	testkit.Must(parttest.RunWith[Revoked](ctx, t, s.Part(), jobRevoke, request))
	event := checkpointsync.RevocationEvent(testkit.Must(s.AuditLog.List()), s.laptop.Claims.Device)
	testkit.Equal(t, "the actor", event.By, "Trần Văn Thử")
}

func TestRevokeRefusesUnclearRequestsAndCurrentMembers(t *testing.T) {
	s := newServer(t)
	for request, want := range map[RevokeOrder]node.Code{
		{Machine: "Máy xách tay", Reason: " "}: node.Invalid,
		{Machine: "Test", Reason: "mất"}:       node.Invalid, // the office of both machines
		{Machine: "Máy lạ", Reason: "mất"}:     node.NotFound,
		{Machine: "Server", Reason: "mất"}:     node.NotFound,
	} {
		if _, err := s.Revoke(t.Context(), "admin", request); node.CodeOf(err) != want {
			t.Errorf("%+v: %v", request, err)
		}
	}
	if events, err := s.AuditLog.List(); err != nil || len(events) != 0 || s.Unfiltered.Authority(commune) != nil {
		t.Errorf("a refusal left traces: %+v, %v", events, err)
	}
}

func TestMainMachinesOfOneNameDifferInWhenTheyWereCertified(t *testing.T) {
	s := newServer(t)
	wantMS, wantText := map[string]int64{}, map[string]string{}
	for day, text := range map[int]string{2: "2026-11-02 08:30", 20: "2026-11-20 08:30"} {
		main := s.root.Certify("Máy chính", identity.RoleBox, commune)
		used := &invitations.Used{
			JoinedMS: time.Date(2026, 11, day, 1, 30, 0, 0, time.UTC).UnixMilli(),
			Key:      main.Authority, Certificates: [][]byte{main.Certificate},
		}
		testkit.Check(t, s.Desk.Items.Put(text, testkit.Must(json.Marshal(invitations.Invitation{Used: used}))))
		device := main.Claims.Device.String()
		wantMS[device], wantText[device] = used.JoinedMS, "Máy chính, Test, certified "+text
	}
	_, err := s.Revoke(t.Context(), "admin", RevokeOrder{Machine: "Máy chính", Reason: "hỏng"})
	var several *node.Error
	if !errors.As(err, &several) || len(several.Fields) != 2 {
		t.Fatalf("got %v, want a choice of two machines", err)
	}
	for _, choice := range several.Fields {
		testkit.Equal(t, "the command's choice", choice.Message.EN, wantText[choice.Field])
	}
	for _, machine := range testkit.Must(s.Machines()) {
		testkit.Equal(t, "the time of "+machine.Name, machine.CertifiedMS, wantMS[machine.Device])
	}
}

func TestOfficeIsToldToCallTheProvinceThatItHasJoinedSince(t *testing.T) {
	name := ""
	p := NoRevoker(func() string { return name })
	name = "Tỉnh Cao Bằng"
	_, err := parttest.Run[Revoked](t, p, jobRevoke, RevokeOrder{})
	if node.CodeOf(err) != node.Conflict || !strings.Contains(node.Reason(err).VI, name) {
		t.Errorf("got %v", err)
	}
}
