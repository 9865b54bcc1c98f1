package province

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"fmt"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/peers/joining/admission"
	"github.com/vungxa/vungxa/node/records/schema"
)

// AdmissionJob is the job behind `vungxa province admission`.
const AdmissionJob = "province-admission"

// AdmissionChange makes an admission key, or revokes it.
type AdmissionChange struct {
	On         bool   `json:"on" doc:"Invited communes join without a person at the province, unless they have joined before."`
	Passphrase string `json:"passphrase" minLength:"1" maxLength:"256" doc:"Of the province's key."`
	Stick      string `json:"stick,omitempty" maxLength:"4096" doc:"One more directory in which to look for that key."`
}

// AdmissionState reports whether there is an admission key.
type AdmissionState struct {
	On   bool       `json:"on"`
	Held *node.Text `json:"on_hold,omitempty" doc:"Why the server admits nobody by itself for now, even with that key."`
}

// Routes returns the desk's own routes.
func (d *Desk) Routes() []route.Route {
	op := route.Put("/province/admission", schema.Manage, "set-admission", "Make an admission key, or revoke it.")
	set := func(ctx context.Context, caller route.Caller, in *struct{ Body AdmissionChange }) (AdmissionState, error) {
		return d.admissionAfter(in.Body, d.setAdmission(ctx, caller.Officer.Name, in.Body))
	}
	return route.Group(route.TagFleet, route.Servers,
		route.New(op, set),
	)
}

// SetAdmission carries out a request of the command line.
func (d *Desk) SetAdmission(ctx context.Context, change AdmissionChange) (AdmissionState, error) {
	by := cmp.Or(cmdguard.OperatorOf(ctx).Name, d.cfg.Console)
	return d.admissionAfter(change, d.setAdmission(ctx, by, change))
}

func (d *Desk) admissionAfter(change AdmissionChange, err error) (AdmissionState, error) {
	if err != nil {
		return AdmissionState{}, err
	}
	held, err := d.Held()
	return AdmissionState{On: change.On, Held: held}, err
}

// setAdmission replaces the admission key by a new one, or by none. The offices that it has admitted stay.
func (d *Desk) setAdmission(ctx context.Context, by string, change AdmissionChange) error {
	key, err := d.OpenKey(change.Stick, change.Passphrase)
	if err == nil {
		err = d.cfg.Cluster.CatchUp(ctx)
	}
	if err == nil {
		err = d.cfg.Cluster.CheckKnown(admission.ItemKind)
	}
	if err != nil {
		return err
	}
	item, about := []byte{}, "Thu hồi khóa tiếp nhận"
	if change.On {
		about = "Tạo khóa tiếp nhận"
		if item, err = admission.NewItem(key, d.Province.Name, d.cfg.Self.Config.Scopes, d.cfg.Rand); err != nil {
			return err
		}
	}
	if err := d.cfg.Audit(ctx, audit.Act{Kind: audit.Keys, By: by, About: about}); err != nil {
		return err
	}
	if err := d.cfg.Cluster.Share(ctx, admission.ItemKind, admission.ItemName, item); err != nil {
		return err
	}
	return d.SignAgain(key) // It comes last, so that the former key can't admit an office that this has missed.
}

func (d *Desk) admissionKey() (key ed25519.PrivateKey, certificate []byte, err error) {
	item, err := d.cfg.Unfiltered.Local(admission.ItemKind, admission.ItemName)
	if err != nil {
		return nil, nil, err
	}
	return admission.ReadItem(item)
}

// catchUpToAdmit keeps a member from admitting by a letter that another member has already taken.
func (d *Desk) catchUpToAdmit(ctx context.Context) error {
	key, _, err := d.admissionKey()
	if err != nil || key == nil || !d.cfg.Cluster.Clustered() {
		return err
	}
	return d.cfg.Cluster.CatchUp(ctx)
}

// recordAdmission names the province as the actor. Whoever has typed its passphrase is named by an event of her own.
func (d *Desk) recordAdmission(commune, machine string, byAdmissionKey bool) error {
	event := audit.Act{Kind: audit.Certify, By: d.Province.Name, About: fmt.Sprintf("%s (%s)", commune, machine)}
	if byAdmissionKey {
		event.Why = "Tự tiếp nhận theo thư mời"
	}
	return d.cfg.Audit(context.Background(), event)
}
