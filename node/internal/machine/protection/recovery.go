package protection

import (
	"context"
	"net/http"

	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/store/keyring"
)

// RecoveryRequest is what an office reads out to its province when its passwords and its sheet are lost.
type RecoveryRequest struct {
	Request string `json:"request" doc:"No secret. Empty if no province can recover this machine."`
}

func requestRoute(dir string) route.Route {
	return route.New(route.Operation{
		Method: http.MethodGet, Path: "/recovery/request", Public: true, Local: true,
		ID: "recovery-request", Summary: "The digits from which the province makes a recovery code for this machine.",
	}, func(context.Context, route.Caller, *struct{}) (RecoveryRequest, error) {
		request, err := keyring.EscrowRequest(dir)
		return RecoveryRequest{request}, err
	})
}

// Recovery asks to let an administrator in who has forgotten her password.
type Recovery struct {
	Code    string `json:"code" maxLength:"200" doc:"The recovery sheet's code, or the province's answer."`
	Officer string `json:"officer,omitempty" maxLength:"64" doc:"Her handle. Left out: the first administrator."`
}

// Recovered lets her sign in once, and choose a new password.
type Recovered struct {
	SignInCode string `json:"sign_in_code"`
}

func (s *Service) recover(ctx context.Context, _ route.Caller, in *struct{ Body Recovery }) (Recovered, error) {
	secrets, err := openByCode(s.cfg.Dir, in.Body.Code)
	if err != nil {
		return Recovered{}, err
	}
	administrator, err := s.cfg.Administrator(ctx, in.Body.Officer)
	if err != nil {
		return Recovered{}, err
	}
	_, notSheet := open(s.cfg.Dir, secrets[0])
	event := acts.Act{Kind: acts.Recover, About: administrator.Name, Why: "tờ khôi phục"}
	if notSheet != nil {
		event.Why = "mã của tỉnh"
	}
	if err := s.cfg.Audit.Note(ctx, event); err != nil {
		return Recovered{}, err
	}
	code, err := s.cfg.Auth().NewCodeBy(auth.Issuer{Name: event.Why}, administrator.ID)
	if province := s.keeper.cfg.Province(); err == nil && notSheet != nil && province != nil {
		err = s.keeper.escrow(province, true)
	}
	return Recovered{code}, err
}

// renewSheet replaces the machine's sheet. The old one then opens only older copies of the key file.
func (s *Service) renewSheet(ctx context.Context, caller route.Caller, in *struct{ Body ProtectionChange }) (
	done Acknowledged, err error,
) {
	if !s.cfg.Self.Config.Protected {
		return done, errUnprotected
	}
	sheet, err := s.confirm(ctx, caller, in.Body, "tờ khôi phục mới")
	if err != nil {
		return done, err
	}
	return done, s.keeper.change(func(ring *keyring.Ring) error {
		return ring.Swap(sheet, SheetLabel(s.cfg.Now()), func(slot keyring.Slot) bool { return slot.Is(keyring.Sheet) })
	})
}
