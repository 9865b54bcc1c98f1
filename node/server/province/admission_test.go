package province

import (
	"crypto/rand"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAdmissionIsTurnedOnAndOffOnlyWithPassphrase(t *testing.T) {
	s := newServer(t)
	testkit.Check(t, invitations.PutKey(s.Desk.cfg.Dir, s.root.Key, "a long passphrase", rand.Reader))
	for _, step := range []struct {
		change          AdmissionChange
		refused, admits bool
	}{
		{AdmissionChange{On: true, Passphrase: "a wrong passphrase"}, true, false},
		{AdmissionChange{On: true, Passphrase: "a long passphrase"}, false, true},
		{AdmissionChange{Passphrase: "a wrong passphrase"}, true, true},
		{AdmissionChange{Passphrase: "a long passphrase"}, false, false},
	} {
		err := s.Desk.setAdmission(t.Context(), "Lò Thị Mẫu", step.change)
		status := testkit.Must(s.Desk.Communes())
		if (err != nil) != step.refused || err != nil && node.CodeOf(err) != node.Forbidden {
			t.Errorf("%+v: %v", step.change, err)
		}
		if status.Admits != step.admits || status.OpenMS != nil {
			t.Errorf("%+v: admits %v, and the key is open until %v", step.change, status.Admits, status.OpenMS)
		}
	}
	if events := testkit.Must(s.AuditLog.List()); len(events) != 2 {
		t.Errorf("%d audit events; want one for each change", len(events))
	}
}
