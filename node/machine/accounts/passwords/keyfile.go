package passwords

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// This file lets the credentials unlock an ordinary PC, also one that is only just being added.

// usable returns the credentials with which an officer can get in now. working lists the office's officers.
func (s *Service) usable(officer string, working []auth.Officer) []*credential {
	a := s.account(officer)
	if a.slip == nil || s.hasLapsed(a.slip, working) {
		return a.passwords
	}
	return append(slices.Clone(a.passwords), a.slip)
}

// hasLapsed reports whether a slip is too old, or comes from a machine that is lost or an administrator who has left.
func (s *Service) hasLapsed(slip *credential, working []auth.Officer) bool {
	_, issuerWorks := findOfficer(working, slip.Issuer)
	return s.hasExpired(slip) || s.isLost(slip.Machine) || slip.Issuer != "" && !issuerWorks
}

func (s *Service) hasExpired(slip *credential) bool {
	noted, made := s.expired.Load(), time.UnixMilli(slip.MadeMS)
	return noted != nil && (*noted)[slip.Officer] == slip.MadeMS ||
		s.cfg.Clock.Or(s.cfg.Now).HasExpired(made, made.Add(slipLifetime))
}

// noteExpiredSlips brings memory.ExpiredSlips up to date. The caller holds s.mu.
func (s *Service) noteExpiredSlips() {
	expired := map[string]int64{}
	for officer, a := range *s.history.Load() {
		if a.slip != nil && s.hasExpired(a.slip) {
			expired[officer] = a.slip.MadeMS
		}
	}
	s.memory.ExpiredSlips = expired
	s.expired.Store(&expired)
}

func findOfficer(all []auth.Officer, handle string) (auth.Officer, bool) {
	if i := slices.IndexFunc(all, func(o auth.Officer) bool { return o.ID == handle }); i >= 0 {
		return all[i], true
	}
	return auth.Officer{}, false
}

// administratorsFirst orders officers for commands, which try a password against everybody's, and need one of theirs.
func (s *Service) administratorsFirst(officers []auth.Officer) (ordered []auth.Officer) {
	for _, wanted := range []bool{true, false} {
		for _, o := range officers {
			if isAdministrator(s.cfg.LoadedPack, o) == wanted {
				ordered = append(ordered, o)
			}
		}
	}
	return ordered
}

// holders returns what unlocks an ordinary PC.
func (s *Service) holders(officers []auth.Officer) (holders []keyring.Holder) {
	for _, o := range s.administratorsFirst(officers) {
		if s.cfg.LoadedPack.OnlyFigures(o.Roles) {
			continue
		}
		for _, c := range s.usable(o.ID, officers) {
			holders = append(holders, keyring.Holder{
				Names: [2]string{o.ID, fold.Text(o.Name)}, IsSlip: c.isSlip(), Salt: c.Salt, Key: c.Unlock,
			})
		}
	}
	return holders
}

// followKeyFile lets the officers' credentials unlock this machine if it is an ordinary PC, and none otherwise. It
// reports false if that has to wait. The caller holds s.mu.
func (s *Service) followKeyFile(officers []auth.Officer) (bool, error) {
	if !s.protected {
		return true, nil
	}
	if s.kind() != kindOrdinary {
		s.memory.Superseded = nil
		return s.cfg.KeyFile().Share(nil, nil)
	}
	if caughtUp, err := s.hasCaughtUp(); !caughtUp || len(officers) == 0 {
		return false, err
	}
	var withPassword []string
	for _, o := range officers {
		if len(s.account(o.ID).passwords) > 0 {
			withPassword = append(withPassword, o.ID)
		}
	}
	if done, err := s.cfg.KeyFile().Share(s.holders(officers), withPassword); !done || err != nil {
		return false, err
	}
	for ; len(s.memory.Superseded) > 0; s.memory.Superseded = s.memory.Superseded[1:] {
		if err := s.cfg.Auth().ForgetPassword(s.memory.Superseded[0]); err != nil {
			return false, err
		}
	}
	return true, nil
}

// hasCaughtUp reports whether the records have brought all that [Install] was given. Until then the key file knows more
// than they do, and a power cut during the first sync must leave a PC that the officers can unlock.
func (s *Service) hasCaughtUp() (bool, error) {
	if s.memory.CaughtUp {
		return true, nil
	}
	installed, err := s.cfg.KeyFile().SharedKeys()
	for _, c := range s.history.Load().byID() {
		installed = slices.DeleteFunc(installed, func(key [32]byte) bool { return key == c.Unlock })
	}
	s.memory.CaughtUp = err == nil && len(installed) == 0
	return s.memory.CaughtUp, err
}

// handover is what the main machine gives a PC that is being added. The main machine signs it, so the PC needs neither
// the credentials' history nor the certificates of former main machines.
type handover struct {
	_         struct{} `cbor:",toarray"`
	Holders   []byte
	Signature []byte
}

const (
	handoverContext = "vungxa shared passwords for a new PC 1"
	maxHandover     = 1 << 20
)

// Handover returns the passwords and slips that unlock the office's ordinary PCs now, for [Install] on a new one. It
// holds no private key, but passwords can be guessed against it, so it must be sent encrypted.
func (s *Service) Handover() ([]byte, error) {
	encoded, err := wire.Marshal(s.holders(s.cfg.Auth().Officers()))
	if err != nil {
		return nil, err
	}
	signature := s.cfg.Self.Sign(append([]byte(handoverContext), encoded...))
	return wire.Marshal(handover{Holders: encoded, Signature: signature})
}

// Install lets the passwords and slips of a [Service.Handover] unlock a node that has never run. main is the verified
// certificate of the machine that it comes from.
func Install(ring *keyring.Ring, main identity.Claims, handed []byte) error {
	var h handover
	var holders []keyring.Holder
	if wire.Unmarshal(handed, maxHandover, &h) != nil || main.Role != identity.RoleBox ||
		!ed25519.Verify(main.SealKey, append([]byte(handoverContext), h.Holders...), h.Signature) {
		return errors.New("the officers' passwords aren't signed by the office's main machine")
	}
	if err := wire.Unmarshal(h.Holders, maxHandover, &holders); err != nil {
		return fmt.Errorf("read the officers' passwords: %w", err)
	}
	return ring.Share(holders, func(keyring.Slot) bool { return false })
}

// machines returns the office's machines that aren't lost.
func (s *Service) machines() []identity.Claims {
	return slices.DeleteFunc(s.cfg.Self.Directory.All(), func(c identity.Claims) bool {
		_, revoked := s.cfg.Unfiltered.Authority(s.scope()).Cut(crdt.LogID{Device: c.Device, Scope: s.scope()})
		return c.Role == identity.RoleHub || !c.Covers(s.scope()) || revoked || s.isLost(c.Device)
	})
}
