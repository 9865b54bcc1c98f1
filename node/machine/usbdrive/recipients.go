package usbdrive

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/sync/bundle"
	"github.com/vungxa/vungxa/sync/identity"
)

// Sticks returns the drives that are plugged in, and the devices that they can be written for.
func (s *Service) Sticks() (StickPlaces, error) {
	recipients, err := s.recipients()
	return StickPlaces{Ready: s.cfg.Self.Keys.HPKE != nil, Sticks: Mounted(), Readers: recipients}, err
}

// recipients returns the devices that share a scope with this one, the province first.
func (s *Service) recipients() (all []StickReader, err error) {
	self, syncer := s.cfg.Self, s.cfg.Syncer()
	connected, reachesProvince := map[crdt.Device]bool{}, false // A connection to one member reaches all of them.
	for _, peer := range syncer.Peers() {
		connected[peer.Device] = peer.Connected
		reachesProvince = reachesProvince || peer.Connected && s.cfg.IsMember(peer.Device)
	}
	for _, c := range self.Directory.All() {
		if c.Device == self.Claims.Device || !slices.ContainsFunc(self.Config.Scopes, c.Covers) || s.cfg.Excluded(c) {
			continue
		}
		r := StickReader{
			Device: c.Device.String(), Name: s.cfg.DeviceName(c.Device), Role: s.cfg.RoleNames[c.Role],
			Connected: connected[c.Device] || reachesProvince && s.cfg.IsMember(c.Device), Key: c.HPKEKey != nil,
			UsesDrives: syncer.HasSentBundle(c.Device),
		}
		if c.Role != identity.RoleHub && len(c.Scopes) > 0 {
			r.Commune = downlink.CommuneOf(c.Scopes[0])
		}
		r.Proposed = connected[c.Device] && s.cfg.FilesWait != nil && s.cfg.FilesWait(c.Device)
		if r.Carried, err = syncer.Carried(c.Device); err != nil {
			return nil, err
		}
		if c.Role == identity.RoleHub { // The province's receipts also arrive through other machines.
			unsent, _, err := s.cfg.Deliveries.Unsent()
			if err != nil {
				return nil, err
			}
			r.Carried = min(r.Carried, uint64(unsent))
		}
		all = append(all, r)
	}
	propose(all)
	slices.SortStableFunc(all, func(a, b StickReader) int {
		return cmp.Or(-cmp.Compare(a.Role, b.Role), strings.Compare(a.Name, b.Name))
	})
	return all, nil
}

// propose marks more default recipients: those without a connection, or all if all are connected. A node with many
// recipients, such as a province, proposes none, because only the user knows where the courier is going.
func propose(all []StickReader) {
	few := len(all) <= bundle.MaxReaders
	allConnected := !slices.ContainsFunc(all, func(r StickReader) bool { return !r.Connected })
	for i, r := range all {
		all[i].Proposed = r.Key && (r.Proposed || few && (!r.Connected || allConnected))
	}
}

// resolve finds devices by name or id. A nil list stands for the default recipients, and an empty one for none.
func (s *Service) resolve(names []string) (devices []crdt.Device, err error) {
	if names == nil {
		if names, err = s.defaultRecipients(); err != nil {
			return nil, err
		}
	}
	for _, name := range names {
		var found []crdt.Device
		for _, c := range s.cfg.Self.Directory.All() {
			if c.Device != s.cfg.Self.Claims.Device && (c.Device.String() == name || c.Name == name) {
				found = append(found, c.Device)
			}
		}
		if len(found) != 1 {
			return nil, node.Errorf(node.NotFound, "Không có đúng một máy tên %q ở đây. Hãy dùng mã máy.",
				"no device, or more than one, is named %q here; use its id", name)
		}
		devices = append(devices, found[0])
	}
	return devices, nil
}

// defaultRecipients returns the ids of the proposed recipients, or else those of the peers in node.json.
func (s *Service) defaultRecipients() (ids []string, err error) {
	all, err := s.recipients()
	for _, r := range all {
		if r.Proposed {
			ids = append(ids, r.Device)
		}
	}
	if len(ids) == 0 {
		for _, peer := range s.cfg.Self.Config.Peers {
			ids = append(ids, peer.Device)
		}
	}
	return ids, err
}

func (s *Service) names(devices []crdt.Device) (names []string) {
	for _, device := range devices {
		names = append(names, s.cfg.DeviceName(device))
	}
	return names
}
