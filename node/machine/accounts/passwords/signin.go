package passwords

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
)

// This file implements auth.SharedPasswords.

// Admits reports whether an officer's shared password, or the one with an ID, lets her work at this machine.
func (s *Service) Admits(o auth.Officer, credential *[32]byte) bool {
	a := s.account(o.ID)
	if credential == nil && len(a.passwords) == 0 || credential != nil && a.find(*credential) == nil {
		return false
	}
	return s.takesShared(s.kind(), o)
}

func (s *Service) takesShared(kind string, o auth.Officer) bool {
	return kind == kindOrdinary || kind == kindMain && !isAdministrator(s.cfg.LoadedPack, o)
}

var errLapsed = node.Errorf(node.Unauthenticated,
	"Phiếu này đã quá 30 ngày, hoặc người hay máy cấp nó không còn ở văn phòng. Hãy xem ngày giờ của máy này có đúng "+
		"không, rồi xin người quản trị phiếu mới.",
	"this slip is over 30 days old, or the person or machine that issued it has left the office; see whether this "+
		"machine's date is right, and ask an administrator for a new slip")

// Match returns the key of the officer's password or slip that was typed, or nil. It costs one hash in any case.
func (s *Service) Match(officer, typed string) (*auth.SharedKey, error) {
	if !s.Shares() || s.kind() == kindMarked {
		return nil, nil
	}
	a, hasher := s.account(officer), newHasher(typed)
	if len(a.passwords) == 0 {
		keyring.KeysOfPassword(typed, [16]byte{})
	}
	c, keys := hasher.match(a.passwords)
	if c == nil && a.slip != nil {
		if c, keys = hasher.match([]*credential{a.slip}); c != nil && s.hasLapsed(c, s.cfg.Auth().Officers()) {
			return nil, errLapsed
		}
	}
	if c == nil {
		return nil, nil
	}
	return &auth.SharedKey{ID: c.id, IsSlip: c.isSlip(), Sign: keys.Sign}, nil
}

// Used ends the officer's password of this machine alone, if this is an ordinary PC. The loop does that, once the
// shared one unlocks it.
func (s *Service) Used(officer string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, hasOwn := s.cfg.Auth().PasswordStamps()[officer]; hasOwn && s.kind() == kindOrdinary {
		s.memory.Superseded, s.followed = append(s.memory.Superseded, officer), ""
	}
	s.wake.Notify()
}

// IsReused reports whether a password of the main or a marked machine is, or was, also a shared one of its officer.
func (s *Service) IsReused(officer, password string) bool {
	if s.kind() == kindOrdinary {
		return false
	}
	c, _ := newHasher(password).match(s.account(officer).all)
	return c != nil
}

// Explain returns a sentence for whoever was refused, about which passwords this machine takes.
func (s *Service) Explain() node.Text {
	switch kind := s.kind(); {
	case !s.Shares():
		return node.Text{}
	case kind == kindMarked:
		return node.Text{
			VI: "Máy này đã được đánh dấu, nên chỉ nhận mật khẩu riêng của nó, không nhận mật khẩu chung hay phiếu.",
			EN: "This machine is marked, so it takes only passwords of its own, and no shared password or slip.",
		}
	case kind == kindMain:
		return node.Text{
			VI: "Ở máy chính, người quản trị dùng mật khẩu riêng của máy này, không dùng mật khẩu chung hay phiếu.",
			EN: "On the main machine an administrator needs this machine's own password, not a shared one or a slip.",
		}
	}
	return node.Text{
		VI: "Phiếu mới, hoặc mật khẩu vừa đặt ở máy khác, chỉ dùng được ở đây sau khi máy này đồng bộ.",
		EN: "A new slip, or a password just set on another machine, works here once this machine has synced.",
	}
}

// Replace sets the officer's shared password, with the key of her slip or her present password.
func (s *Service) Replace(ctx context.Context, o auth.Officer, old auth.SharedKey, password string) (
	*auth.SharedKey, error,
) {
	s.mu.Lock()
	defer s.mu.Unlock()
	a := s.account(o.ID)
	signer := a.find(old.ID)
	if signer == nil {
		return nil, node.Errorf(node.Conflict, "Mật khẩu vừa được đổi ở nơi khác. Hãy đăng nhập lại.",
			"the password was changed elsewhere just now; sign in again")
	}
	if signer.isSlip() && keyring.KeysOfSlip(password, signer.Salt).Public() == signer.Unlock {
		return nil, node.Errorf(node.Invalid, "Hãy chọn mật khẩu khác với mã trên phiếu.",
			"choose a password other than the slip's code")
	}
	keys := keyring.KeysOfPassword(password, signer.Salt)
	raw, err := a.successor(signer, old.Sign, keys)
	if err == nil && signer.isSlip() {
		replaces := len(a.passwords) > 0
		if replaces { // Of a replaced password she is told every time, so that she can count them.
			ctx = route.WithActor(ctx, "")
		}
		err = s.cfg.Notices.Post(ctx, s.slipNotice(o, signer, replaces))
	}
	if err == nil {
		err = s.save(ctx, o.Name, raw)
	}
	if err == nil {
		_, err = s.takeRecords()
	}
	if err != nil {
		return nil, err
	}
	c, _ := parse(raw)
	return &auth.SharedKey{ID: c.id}, nil
}

// slipNotice tells an officer that a slip has opened her account. The leaders are told too if she had a password, or is
// one of them.
func (s *Service) slipNotice(o auth.Officer, slip *credential, replaces bool) notices.Notice {
	here := s.cfg.Self.Claims.Name
	text := node.Textf(
		"Mật khẩu chung của %[1]s đã được đặt bằng phiếu đăng nhập tại %[2]s. Nếu không phải %[1]s làm, hãy báo ngay.",
		"A sign-in slip set the shared password of %[1]s on %[2]s. If that wasn't %[1]s, report it at once.",
		o.Name, here)
	if replaces {
		text = node.Textf(
			"Mật khẩu chung của %[1]s đã bị thay bằng phiếu đăng nhập tại %[2]s. Nếu không phải %[1]s làm, hãy báo ngay.",
			"A sign-in slip replaced the shared password of %[1]s on %[2]s. If that wasn't %[1]s, report it at once.",
			o.Name, here)
	}
	if issuer, known := findOfficer(s.cfg.Auth().Officers(), slip.Issuer); known {
		text = node.Textf("%s Phiếu do %s cấp.", "%s The slip was issued by %s.", text, issuer.Name)
	}
	_, hasOwn := s.cfg.Auth().PasswordStamps()[o.ID]
	toLeaders := replaces || hasOwn || notices.Leads(s.cfg.LoadedPack, o.Roles)
	return notices.Notice{Text: text, Officers: []string{o.ID}, Leaders: toLeaders}
}

// resting serves a command on an ordinary PC whose node isn't running. It only checks passwords.
type resting struct {
	auth.SharedPasswords // nil, since a command opens no session
	service              *Service
}

// AtRest lets accounts take the shared passwords as they were when the node last ran, if it is an ordinary PC.
func AtRest(accounts *auth.Auth, st *store.Store) error {
	s := New(Config{})
	err := st.View(func(tx *store.Tx) error { return s.remember(tx.Local) })
	if s.memory.Ordinary {
		accounts.Shared = resting{service: s}
	}
	return err
}

func (r resting) Admits(o auth.Officer, _ *[32]byte) bool {
	return len(r.service.account(o.ID).passwords) > 0
}

func (r resting) Match(officer, typed string) (*auth.SharedKey, error) {
	if c, _ := newHasher(typed).match(r.service.account(officer).passwords); c != nil {
		return &auth.SharedKey{ID: c.id}, nil
	}
	return nil, nil
}
