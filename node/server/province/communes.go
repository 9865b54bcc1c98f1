package province

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/sync/identity"
)

// Communes reports how far each commune has come in joining.
func (d *Desk) Communes() (ProvinceCommunes, error) {
	all, err := d.List()
	if err != nil {
		return ProvinceCommunes{}, err
	}
	status := ProvinceCommunes{
		Name: d.Province.Name, Address: d.host(), Key: "away", Ports: FirewallPorts(d.cfg.Self.Config),
	}
	if d.isWebOnly() {
		status.Ports = []string{fmt.Sprint("tcp/", ports.Number(status.Address))}
	}
	admissionKey, _, err := d.admissionKey()
	if err != nil {
		return status, err
	}
	status.Admits = admissionKey != nil
	drives := d.cfg.Drives()
	if slices.ContainsFunc(keyFolders(d.cfg.Dir, "", drives), invitations.HasKey) {
		status.Key = "here"
	}
	if status.Held, err = d.Held(); err != nil {
		return status, err
	}
	if until := d.OpenUntil(); !until.IsZero() && status.Held == nil {
		status.OpenMS = new(until.UnixMilli())
	}
	for _, drive := range drives {
		status.Requests += len(provincejoin.RequestsOn(drive.Path))
	}
	forgotten, err := d.forgotten()
	if err != nil {
		return status, err
	}
	offices := d.officeStates()
	for _, standing := range all {
		commune, office := describeCommune(standing), offices[standing.Code]
		commune.Forgotten = forgotten[standing.Code]
		if commune.NoMain = office.mainRevoked && !office.mainWorks; office.lastMS != 0 {
			commune.LastMS = &office.lastMS
		}
		status.Communes = append(status.Communes, commune)
	}
	return status, nil
}

// officeState is what an office's machines add up to.
type officeState struct {
	lastMS                 int64
	mainWorks, mainRevoked bool
}

// officeStates returns the state of each office that has machines, by its commune's code.
func (d *Desk) officeStates() map[string]officeState {
	var contacts map[crdt.Device]int64
	if d.cfg.LastContacts != nil {
		contacts = d.cfg.LastContacts()
	}
	states := map[string]officeState{}
	for _, machine := range d.cfg.Self.Directory.All() {
		code := communeOf(machine)
		state := states[code]
		state.lastMS = max(state.lastMS, contacts[machine.Device])
		if machine.Role == identity.RoleBox {
			revoked := d.cfg.Checkpoints.RevokedAtMS(machine) != 0
			state.mainRevoked, state.mainWorks = state.mainRevoked || revoked, state.mainWorks || !revoked
		}
		states[code] = state
	}
	return states
}

// admittedSince returns the offices that were certified after a listing was made.
func (d *Desk) admittedSince(before []invitations.Standing) (admitted []provincejoin.Admitted, err error) {
	after, err := d.List()
	for i, now := range after {
		if was := before[i]; now.State == invitations.Joined && was.State != invitations.Joined {
			if used := now.Newest.Used; used != nil {
				admitted = append(admitted,
					provincejoin.Admitted{Code: now.Code, Name: now.Name, Machine: used.Machine, Again: was.JoinedMS != 0})
			}
		}
	}
	return admitted, err
}

func describeCommune(s invitations.Standing) ProvinceCommune {
	commune := ProvinceCommune{Code: s.Code, Name: s.Name, State: string(s.State)}
	if s.JoinedMS != 0 {
		commune.JoinedMS = &s.JoinedMS
	}
	if invitation := s.Newest; invitation != nil {
		commune.UntilMS, commune.Others = &invitation.UntilMS, invitation.Others
		if invitation.Used != nil {
			commune.AskedMS, commune.Machine = &invitation.Used.AskedMS, invitation.Used.Machine
		}
	}
	return commune
}

// JoinedCommunes returns the communes whose offices have joined, in the order of the national list.
func (d *Desk) JoinedCommunes() (joined []places.Commune, err error) {
	all, err := d.List()
	for _, standing := range all {
		if standing.JoinedMS != 0 {
			joined = append(joined, standing.Commune)
		}
	}
	return joined, err
}

// Invite makes invitations, and remembers the address that they name. by is who asks for them.
func (d *Desk) Invite(by string, request InviteOrder) (invited Invited, err error) {
	if err := d.SetHost(request.Address); err != nil {
		return invited, err
	}
	made, err := d.Desk.Invite(by, request.Communes, cmp.Or(request.Days, invitations.DaysDefault))
	for _, invitation := range made {
		invited.Communes = append(invited.Communes, invitation.Commune)
	}
	return invited, err
}

// Code returns the address and code on a commune's letter, if its invitation is still open.
func (d *Desk) Code(commune string) (string, error) {
	open, err := d.openInvitations([]string{commune})
	if err != nil {
		return "", err
	}
	return open[0].Typed(d.JoinAddress()), nil
}

// Letters returns an HTML document with a letter for each of the communes, or for all, that has an open invitation.
func (d *Desk) Letters(communes []string) (string, error) {
	open, err := d.openInvitations(communes)
	if err != nil {
		return "", err
	}
	html, err := d.Desk.Letters(d.JoinAddress(), open)
	return string(html), err
}

// openInvitations returns the unused, unexpired invitations of some communes, or of all. It fails if there are none.
func (d *Desk) openInvitations(communes []string) (open []*invitations.Invitation, err error) {
	all, err := d.List()
	if err != nil {
		return nil, err
	}
	for _, s := range all {
		invited := s.State == invitations.Invited || s.State == invitations.Anew
		if invited && (len(communes) == 0 || slices.Contains(communes, s.Code)) {
			open = append(open, s.Newest)
		}
	}
	if open == nil {
		return nil, node.Errorf(node.NotFound, "Không có thư mời nào còn hạn để in. Hãy mời trước.",
			"there is no invitation that still holds; invite first")
	}
	return open, nil
}

// Certify takes in the requests on USB drives, and answers those that need no person. With the passphrase, it also
// certifies all offices that wait, and writes their answers to the drives.
func (d *Desk) Certify(request CertifyOrder) (result provincejoin.Certifying, err error) {
	before, err := d.List()
	if err != nil {
		return result, err
	}
	defer func() { // Answering a request may certify too.
		admitted, listErr := d.admittedSince(before)
		reasons, explainErr := d.explainWaiting()
		for _, why := range reasons {
			result.Told(why)
		}
		result.Admitted, result.Certified, err = admitted, len(admitted), errors.Join(err, listErr, explainErr)
	}()
	drives := d.cfg.Drives()
	isNamed := func(drive usbdrive.StickPlace) bool { return drive.Path == request.Stick }
	if request.Stick != "" && !slices.ContainsFunc(drives, isNamed) {
		drives = append(drives, usbdrive.StickPlace{Path: request.Stick})
	}
	if err := provincejoin.AnswerRequests(d.cfg.Dir, d.Desk, drives, &result); err != nil || request.Passphrase == "" {
		return result, err
	}
	key, err := d.OpenKey(request.Stick, request.Passphrase)
	if err != nil {
		return result, err
	}
	if _, err := d.Open(key); err != nil {
		return result, err
	}
	result.Problems = nil // Those that remain are reported again.
	err = provincejoin.AnswerRequests(d.cfg.Dir, d.Desk, drives, &result)
	return result, err
}

// Records returns the records of the communes, to read and to write.
func (d *Desk) Records() CommuneRecords { return CommuneRecords{d.cfg.Writer, d} }

// CommuneRecords implements downlink.Communes.
type CommuneRecords struct {
	*Writer
	desk *Desk
}

// Joined lists the communes whose offices have joined.
func (c CommuneRecords) Joined() ([]places.Commune, error) { return c.desk.JoinedCommunes() }

// EachPlaced calls f with every commune's records of a collection.
func (c CommuneRecords) EachPlaced(collection string, f func(engine.Placed) error) error {
	return c.Engine.EachPlaced(collection, f)
}
