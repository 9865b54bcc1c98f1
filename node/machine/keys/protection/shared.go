package protection

import (
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// SharedKeys returns the public keys of the shared passwords and slips that unlock this machine.
func (s *Service) SharedKeys() (keys [][32]byte, err error) {
	err = s.keeper.change(func(ring *keyring.Ring) error {
		keys = ring.SharedKeys()
		return nil
	})
	return keys, err
}

// Share lets exactly these shared passwords and slips unlock this machine. If the key file is full, one of the officers
// in spare loses the slot of her own password. It reports false while an update is on trial, since that may go back to
// a program that knows no shared passwords.
func (s *Service) Share(holders []keyring.Holder, spare []string) (done bool, err error) {
	stamps := s.keeper.cfg.Stamps()
	isSpare := func(slot keyring.Slot) bool {
		return isOfficer(slot) && slices.ContainsFunc(spare, func(officer string) bool {
			return stamps[officer] == strings.TrimPrefix(slot.Label, officerPrefix)
		})
	}
	err = s.keeper.change(func(ring *keyring.Ring) error {
		if len(holders) > 0 && !ring.Protection().Has(keyring.Shared) {
			shelf := updates.OpenShelf(s.cfg.Dir, s.cfg.Now)
			if updates.OnTrial(shelf) {
				return nil
			}
			if err := shelf.CloseWayBack(firstToOpen); err != nil {
				return fmt.Errorf("begin to take shared passwords: %w", err)
			}
		}
		done = true
		return ring.Share(holders, isSpare)
	})
	return done && err == nil, err
}
