package province

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

// Recognize verifies an office's proof that it has joined this province, and returns what is left of its invitation.
// It returns nil if the server knows the office, or knows that it is revoked.
func (d *Desk) Recognize(proof []byte) (*invitations.Invitation, error) {
	office, main, used, err := provincejoin.ReadProof(d.Root, proof)
	if err != nil {
		return nil, err
	}
	if d.cfg.Checkpoints.IsRefused(main) || d.cfg.Checkpoints.IsRefused(identity.DeviceOf(office.Key)) {
		return nil, nil
	}
	known := false
	err = d.Items.Each(func(_ string, encoded []byte) error {
		var other invitations.Invitation
		err := json.Unmarshal(encoded, &other)
		known = known || other.Used != nil && other.Used.JoinedMS != 0 && slices.Equal(other.Used.Key, used.Key)
		return err
	})
	if err != nil || known {
		return nil, err
	}
	return &invitations.Invitation{Commune: downlink.CommuneOf(office.Scopes[0]), Used: used}, nil
}

// Readmit trusts an office that [Desk.Recognize] has returned. It gets a used invitation like any office, which also
// cancels the letter that it came with, if this server still takes that for unused.
func (d *Desk) Readmit(by string, office *invitations.Invitation) error {
	if err := d.cfg.Cluster.CatchUp(context.Background()); err != nil {
		return err
	}
	made, err := d.Desk.Invite(by, []string{office.Commune}, invitations.DaysMin)
	if err != nil {
		return err
	}
	invitation, used := made[0], office.Used
	for _, cert := range slices.Concat([][]byte{used.Admission, used.Certificate}, used.Certificates) {
		if cert != nil {
			if err := d.Believe(cert); err != nil {
				return err
			}
		}
	}
	invitation.Used = used
	return d.putInvitation(invitation)
}

// Dismiss cancels the letter that a refused office had come with, if this server still takes that for unused.
func (d *Desk) Dismiss(office *invitations.Invitation) error {
	if err := d.cfg.Cluster.CatchUp(context.Background()); err != nil {
		return err
	}
	invitations, err := d.invitationsOf(office.Commune)
	for _, i := range invitations {
		isItsLetter := i.Used == nil && i.MadeMS <= office.Used.JoinedMS ||
			i.Used != nil && i.Used.JoinedMS == 0 && slices.Equal(i.Used.Key, office.Used.Key)
		if err == nil && isItsLetter {
			i.Cancelled = true
			err = d.putInvitation(i)
		}
	}
	return err
}

func (d *Desk) putInvitation(invitation *invitations.Invitation) error {
	code, err := join.ParseCode(invitation.Code)
	if err != nil {
		return err
	}
	encoded, err := json.Marshal(invitation)
	if err != nil {
		return err
	}
	return d.Items.Put(string(code.ID[:]), encoded)
}
