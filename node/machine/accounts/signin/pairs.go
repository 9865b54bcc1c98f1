package signin

import (
	"crypto/ecdh"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/sync/identity"
)

var errNoMachine = node.Errorf(node.NotFound, "Văn phòng không có máy này.", "the office has no such machine")

// isColleague reports whether a certificate is that of another machine of this office that isn't revoked. Whoever
// finds a lost machine must not be able to make codes with it. A server's colleagues are its province's other members.
func (s *Service) isColleague(c identity.Claims) bool {
	own := s.cfg.Self.Claims
	if c.Device == own.Device || (c.Role == identity.RoleHub) != (own.Role == identity.RoleHub) {
		return false
	}
	if own.Role == identity.RoleHub {
		return s.hasOwnScope() && s.cfg.IsMember(c.Device)
	}
	scope := s.cfg.Self.Config.Scopes[0]
	_, revoked := s.cfg.Unfiltered.Authority(scope).Cut(crdt.LogID{Device: c.Device, Scope: scope})
	return !revoked && !s.cfg.Self.Directory.IsBlocked(c.Device) && c.Covers(scope)
}

// takesCodes reports whether one machine accepts the codes that another makes. Whoever owns a PC can make a code in a
// leader's name, so a machine that reads restricted records trusts only its like and the main machine. So does the main
// machine once the office shares its access, since a code there leads to a password that unlocks it.
func (s *Service) takesCodes(to, from identity.Claims) bool {
	isGuarded := s.cfg.IsMarked(to.Device) || to.Role == identity.RoleBox && s.cfg.Shares != nil && s.cfg.Shares()
	return !isGuarded || s.cfg.IsMarked(from.Device) || from.Role == identity.RoleBox
}

// pairTo returns the key with which this machine makes codes for another one.
func (s *Service) pairTo(device string) (auth.Pair, error) {
	self := s.cfg.Self
	id, err := crdt.ParseDevice(device)
	if err != nil {
		return auth.Pair{}, errNoMachine
	}
	claims, ok := self.Directory.ByDevice(id)
	if !ok || !s.isColleague(claims) {
		return auth.Pair{}, errNoMachine
	}
	if !s.takesCodes(claims, self.Claims) && !s.cfg.IsMarked(id) {
		return auth.Pair{}, node.Errorf(node.Conflict,
			"Máy chính không nhận mã của máy thường. Hãy lấy mã ngay trên máy chính, hoặc trên một máy đã được đánh dấu.",
			"the main machine takes no codes from ordinary PCs; get one on the main machine itself, or on a marked one")
	}
	if !s.takesCodes(claims, self.Claims) {
		return auth.Pair{}, node.Errorf(node.Conflict,
			"Máy đó đọc được hồ sơ hạn chế người xem. Hãy lấy mã cho nó trên máy chính hoặc một máy đã được đánh dấu.",
			"that machine reads restricted records; get a code for it on the main machine or on a marked one")
	}
	if claims.NoiseKey == nil || self.Keys.Noise == nil {
		return auth.Pair{}, node.Errorf(node.Unavailable,
			"Một trong hai máy có chứng thư cũ, chưa có khóa cho việc này. Hãy lấy mã ngay tại máy kia.",
			"one of the two machines has an old certificate, without a key for this; get a code at that machine itself")
	}
	shared, err := self.Keys.Noise.ECDH(claims.NoiseKey)
	return auth.Pair{From: self.Claims.Device, To: id, Shared: shared}, err
}

// Pairs returns the keys with which other machines make codes for this one. A machine that hasn't heard of this one's
// newest key still uses the previous key.
func (s *Service) Pairs() (all []auth.Pair) {
	self := s.cfg.Self
	for _, c := range self.Directory.All() {
		if !s.isColleague(c) || !s.takesCodes(self.Claims, c) || c.NoiseKey == nil {
			continue
		}
		for _, own := range []*ecdh.PrivateKey{self.Keys.Noise, self.Keys.NoiseBefore} {
			if own == nil {
				continue
			}
			if shared, err := own.ECDH(c.NoiseKey); err == nil { // A key of low order makes no codes.
				all = append(all, auth.Pair{From: c.Device, To: self.Claims.Device, Shared: shared})
			}
		}
	}
	return all
}
