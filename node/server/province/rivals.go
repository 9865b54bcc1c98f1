package province

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/sync/identity"
)

// A server that has forgotten an office may have admitted another for the same commune, even by the same letter. All
// machines of a commune get all of its records. So the rival's are revoked before the forgotten office is trusted.

// RivalMachine is a machine that the server has for a commune, and that isn't the forgotten office's.
type RivalMachine struct {
	Device   string `json:"device"`
	Name     string `json:"name"`
	Main     bool   `json:"main,omitempty" doc:"It holds an office's key, so it can't be kept."`
	Waiting  bool   `json:"waiting,omitempty" doc:"It has only asked to join, and loses its letter."`
	JoinedMS int64  `json:"joined_ms" doc:"When its office joined, or asked to."`
}

// Rivalry is what stands against taking a forgotten office back.
type Rivalry struct {
	Rivals []RivalMachine `json:"rivals,omitempty" doc:"The main machines first. An administrator has to choose."`
	// NeedsPassphrase is set if an admission key has admitted another office of the commune. The forgotten one can read
	// that office's entries only once the province's key has signed for it.
	NeedsPassphrase bool `json:"needs_passphrase,omitempty" doc:"Taking it back needs that of the province's key."`
}

// RivalChoice is an administrator's choice of a forgotten office over its rivals.
type RivalChoice struct {
	RevokeRivals bool     `json:"revoke_rivals,omitempty" doc:"Needed to take back an office that has rivals."`
	Keep         []string `json:"keep,omitempty" maxItems:"500" doc:"Rivals that are the office's own PCs, by device."`
	Passphrase   string   `json:"passphrase,omitempty" maxLength:"256" doc:"Of the province's key, if it is needed."`
}

// invitationsOf returns a commune's invitations that weren't cancelled.
func (d *Desk) invitationsOf(commune string) (all []*invitations.Invitation, err error) {
	err = d.Items.Each(func(_ string, encoded []byte) error {
		i := &invitations.Invitation{}
		err := json.Unmarshal(encoded, i)
		if i.Commune == commune && !i.Cancelled {
			all = append(all, i)
		}
		return err
	})
	return all, err
}

// Rivalry returns what stands against an office that [Desk.Recognize] has returned. That includes the PCs of a main
// machine that it has replaced: only the server's clock could tell them from a rival's, and it may have gone back too.
func (d *Desk) Rivalry(office *invitations.Invitation) (r Rivalry, err error) {
	invitations, err := d.invitationsOf(office.Commune)
	if err != nil {
		return r, err
	}
	var mains, pcs []RivalMachine
	seen := map[string]bool{} // An office may have come with several letters.
	for _, other := range invitations {
		if other.Used == nil || slices.Equal(other.Used.Key, office.Used.Key) {
			continue
		}
		machines, err := d.machinesOf(other.Used, office.Used)
		if err != nil {
			return r, err
		}
		for _, m := range machines {
			switch {
			case seen[m.Device]:
			case m.Main:
				mains = append(mains, m)
			default:
				pcs = append(pcs, m)
			}
			seen[m.Device] = true
		}
		r.NeedsPassphrase = r.NeedsPassphrase || other.Used.Admission != nil
	}
	r.Rivals = append(mains, pcs...)
	return r, nil
}

// MainMachineOf returns the machine that has come with a letter, and so holds its office's key.
func MainMachineOf(office *invitations.Used) (identity.Claims, error) {
	issuer, err := identity.New(office.Key)
	if err != nil {
		return identity.Claims{}, err
	}
	return issuer.Verify(office.Certificates[0])
}

// machinesOf returns the machines that an office's key has certified, unless they are revoked, or the forgotten office
// has certified them too.
func (d *Desk) machinesOf(other, forgotten *invitations.Used) (machines []RivalMachine, err error) {
	issuer, err := identity.New(other.Key)
	if err != nil {
		return nil, err
	}
	main, err := MainMachineOf(other)
	if err != nil {
		return nil, err
	}
	if _, trusted := d.cfg.Self.Directory.ByDevice(main.Device); other.JoinedMS == 0 && !trusted {
		waiting := RivalMachine{Device: main.Device.String(), Name: main.Name, JoinedMS: other.AskedMS}
		waiting.Main, waiting.Waiting = true, true
		return []RivalMachine{waiting}, nil
	}
	own, err := identity.New(forgotten.Key)
	if err != nil {
		return nil, err
	}
	for _, cert := range forgotten.Certificates {
		if _, err := own.Add(cert); err != nil {
			return nil, err
		}
	}
	for _, c := range d.cfg.Self.Directory.All() {
		cert, _ := d.cfg.Self.Directory.Certificate(c.Device)
		_, isOwn := own.ByDevice(c.Device)
		if _, err := issuer.Verify(cert); err == nil && !isOwn && !d.cfg.Checkpoints.IsRevoked(c.Device) {
			machines = append(machines, RivalMachine{
				Device: c.Device.String(), Name: c.Name, Main: c.Device == main.Device, JoinedMS: other.JoinedMS,
			})
		}
	}
	return machines, nil
}

var (
	errHasRival = node.Errorf(node.Conflict,
		"Nơi này còn máy của một văn phòng khác. Hãy tải lại trang, và chọn giữ văn phòng nào.",
		"another office has machines there; load the page again, and choose which of the two stays")
	errNeedsPassphrase = node.Errorf(node.Invalid, "Hãy gõ câu mật khẩu của khóa.", "type the passphrase of the key")
)

// RevokeRivals clears the way for [Desk.Readmit], if that is what an administrator has chosen. After an error, doing it
// again finishes it.
func (r *Revoker) RevokeRivals(
	ctx context.Context, by string, office *invitations.Invitation, choice RivalChoice,
) error {
	if err := r.Cluster.CatchUp(ctx); err != nil {
		return err
	}
	rivalry, err := r.Desk.Rivalry(office)
	switch {
	case err != nil:
		return err
	case len(rivalry.Rivals) > 0 && !choice.RevokeRivals:
		return errHasRival
	case rivalry.NeedsPassphrase && choice.Passphrase == "":
		return errNeedsPassphrase
	case rivalry.NeedsPassphrase:
		key, err := r.Desk.OpenKey("", choice.Passphrase)
		if err == nil {
			err = r.Desk.SignAgain(key)
		}
		if err != nil {
			return err
		}
	}
	// A rival can add PCs until its key is revoked with its main machine. So they are listed again after that.
	for _, mainOnly := range []bool{true, false} {
		others, err := r.Desk.Rivalry(office)
		if err != nil {
			return err
		}
		for _, m := range others.Rivals {
			kept := !m.Main && (mainOnly || slices.Contains(choice.Keep, m.Device))
			if kept || m.Waiting || !choice.RevokeRivals {
				continue
			}
			order := RevokeOrder{Machine: m.Device, Reason: "Đã chọn văn phòng khác khi nhận lại sau khôi phục"}
			if _, err := r.Revoke(ctx, by, order); err != nil {
				return err
			}
		}
	}
	return nil
}
