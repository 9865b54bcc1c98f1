package invitations

import (
	"crypto/ed25519"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/sync/identity"
)

// ErrCut refuses a machine that was revoked.
var ErrCut = node.Errorf(node.Forbidden,
	"Tỉnh đã cắt máy này vì được báo mất. Hãy lập văn phòng trên một máy khác (vungxa new) và xin tỉnh thư mời mới; hồ sơ tự về từ tỉnh.",
	"the province has revoked this machine as lost; found the office on another one (vungxa new), and "+
		"ask for a new invitation: the records come back from the province")

func (d *Desk) wasCut(o office) bool {
	return d.IsCut != nil && (d.IsCut(o.device) || d.IsCut(identity.DeviceOf(o.Key)))
}

// KeyHeldBy returns the office key that a machine holds, or nil if it holds none. The holder is the machine that asked
// to join.
func (d *Desk) KeyHeldBy(device crdt.Device) (ed25519.PublicKey, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	all, err := d.invitations()
	if err != nil {
		return nil, err
	}
	for _, i := range all {
		if i.Used != nil && i.holder() == device {
			return i.Used.Key, nil
		}
	}
	return nil, nil
}

// Certified returns when the province first certified each machine that holds an office's key, in Unix milliseconds.
func (d *Desk) Certified() (map[crdt.Device]int64, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	all, err := d.invitations()
	times := map[crdt.Device]int64{}
	for _, i := range all {
		if i.Used == nil || i.Used.JoinedMS == 0 {
			continue
		}
		if device := i.holder(); times[device] == 0 || i.Used.JoinedMS < times[device] {
			times[device] = i.Used.JoinedMS
		}
	}
	return times, err
}

// holder is the machine that came with the invitation, and so holds its office's key.
func (i *Invitation) holder() (device crdt.Device) {
	directory, err := identity.New(i.Used.Key)
	if err != nil || len(i.Used.Certificates) == 0 {
		return device
	}
	claims, err := directory.Verify(i.Used.Certificates[0])
	if err != nil {
		return device
	}
	return claims.Device
}
