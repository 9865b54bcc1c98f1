package passwords

import (
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// SignInSlip is printed for an officer, who sets her shared password with it. Its code is stored nowhere.
type SignInSlip struct {
	Officer string `json:"officer" doc:"Her sign-in name."`
	Name    string `json:"name"`
	Code    string `json:"code"`
	UntilMS int64  `json:"until_ms"`
}

var errNotMain = node.Errorf(node.Conflict,
	"Phiếu đăng nhập chỉ in được trên trang của máy chính ở văn phòng. Hãy mở trang đó ở Cài đặt › Các máy.",
	"sign-in slips are printed only on the page of an office's main machine; open it under Settings › Machines")

// whyNoSlips returns the reason why this machine makes no slips, or nil.
func (s *Service) whyNoSlips() error {
	switch {
	case s == nil || s.cfg.Self.Claims.Role != identity.RoleBox:
		return errNotMain
	case !s.protected && !s.cfg.Self.Config.IsPractice():
		return nil // Protection waits for the slips, and they work once it has begun.
	case !s.protected || !s.Shares():
		return node.Errorf(node.Conflict,
			"Văn phòng chưa dùng mật khẩu chung. Hãy in tờ khôi phục của văn phòng ở Cài đặt › Khóa dữ liệu trước.",
			"the office doesn't share passwords yet; first print the office's recovery sheet under Settings › Data keys")
	}
	return nil
}

// NewSlips makes a slip for each of the officers with these handles. Each one ends the officer's earlier slip, and
// leaves her password alone until it is used. by is the administrator.
func (s *Service) NewSlips(ctx context.Context, by auth.Officer, handles []string) ([]SignInSlip, error) {
	if err := s.whyNoSlips(); err != nil {
		return nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	officers, slips := s.cfg.Auth().Officers(), []SignInSlip{}
	var credentials [][]byte
	for i, handle := range handles {
		o, known := findOfficer(officers, handle)
		if !known {
			return nil, node.Errorf(node.NotFound, "Văn phòng không có cán bộ này.", "the office has no such officer")
		}
		if slices.Contains(handles[:i], handle) {
			continue
		}
		slip, raw, err := s.newSlip(by, o)
		if err != nil {
			return nil, err
		}
		slips, credentials = append(slips, slip), append(credentials, raw)
	}
	for _, slip := range slips {
		event := audit.Act{Kind: audit.OfficerCode, By: by.Name, About: slip.Officer + ", phiếu đăng nhập"}
		if err := s.cfg.Audit(ctx, event); err != nil {
			return nil, err
		}
	}
	if err := s.save(ctx, by.Name, credentials...); err != nil {
		return nil, err
	}
	_, err := s.takeRecords()
	return slips, err
}

// SlipOnceProtected reports whether a slip will let an officer work once this machine is protected, and whether she has
// one or a shared password. A slip unlocks only ordinary PCs, so the office needs one. It is of no use to an
// administrator at the main machine.
func (s *Service) SlipOnceProtected(o auth.Officer) (works, has bool) {
	own := s.cfg.Self.Claims
	isOrdinary := func(machine identity.Claims) bool { return s.kindOf(machine) == kindOrdinary }
	works = slices.ContainsFunc(append(s.machines(), own), isOrdinary) &&
		!(own.Role == identity.RoleBox && isAdministrator(s.cfg.LoadedPack, o))
	return works, len(s.usable(o.ID, s.cfg.Auth().Officers())) > 0
}

// SlipIfNeeded makes a slip for an administrator who has no shared password, so that she can unlock a PC that she adds.
// It returns nil if she has one, or a slip that still works.
func (s *Service) SlipIfNeeded(ctx context.Context, o auth.Officer) (*SignInSlip, error) {
	if len(s.usable(o.ID, s.cfg.Auth().Officers())) > 0 {
		return nil, nil
	}
	slips, err := s.NewSlips(ctx, o, []string{o.ID})
	if err != nil {
		return nil, err
	}
	return &slips[0], nil
}

func (s *Service) newSlip(by, o auth.Officer) (slip SignInSlip, raw []byte, err error) {
	now := s.cfg.Now()
	b := body{
		Scope: string(s.scope()), Officer: o.ID, Generation: s.account(o.ID).nextGeneration(now),
		Machine: s.cfg.Self.Claims.Device, Issuer: by.ID, MadeMS: now.UnixMilli(),
	}
	if _, err := io.ReadFull(s.cfg.Rand, b.Salt[:]); err != nil {
		return slip, nil, fmt.Errorf("draw a salt: %w", err)
	}
	code, err := keyring.NewSlipCode(s.cfg.Rand)
	if err != nil {
		return slip, nil, err
	}
	raw, err = b.withKeys(keyring.KeysOfSlip(code, b.Salt)).signed(s.cfg.Self.Sign)
	return SignInSlip{o.ID, o.Name, code, now.Add(slipLifetime).UnixMilli()}, raw, err
}
