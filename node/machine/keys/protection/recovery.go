package protection

import (
	"context"
	"net/http"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/keys/recoverysheet"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// RecoveryRequest is what an office reads out to its province when its passwords and its sheet are lost.
type RecoveryRequest struct {
	Request string `json:"request" doc:"No secret. Empty if no province can recover this machine."`

	Office    string `json:"office,omitempty" doc:"The request for the main machine, if the office's sheet recovers this one."`
	OfficeDay string `json:"office_day,omitempty" doc:"When that sheet was printed."`
	OwnSheet  bool   `json:"own_sheet,omitempty" doc:"This machine has a sheet that may be typed on this page."`
}

func requestRoute(dir string) route.Route {
	return route.New(route.Operation{
		Method: http.MethodGet, Path: "/recovery/request", Public: true, Local: true,
		ID: "recovery-request", Summary: "The digits from which the province makes a recovery code for this machine.",
	}, func(ctx context.Context, _ route.Caller, _ *struct{}) (r RecoveryRequest, err error) {
		slots, err := keyring.Read(dir)
		if err != nil {
			return r, err
		}
		if r.Office, err = keyring.OfficeRequest(dir); err != nil {
			return r, err
		}
		isOfficeSheet := slots.Has(keyring.OfficeSheet) && r.Office == ""
		r.OfficeDay = recoverysheet.SlotDay(slots)
		r.OwnSheet = slots.Has(keyring.Sheet) && !(isOfficeSheet && route.IsVisit(ctx))
		r.Request, err = keyring.EscrowRequest(dir)
		return r, err
	})
}

// Recovery asks to let an administrator in who has forgotten her password.
type Recovery struct {
	Code    string `json:"code" maxLength:"200" doc:"The recovery sheet's code, or the province's answer."`
	Officer string `json:"officer,omitempty" maxLength:"64" doc:"Her handle. Left out: the first administrator."`
}

// errOnlyUnlocks keeps whoever is told a code for one PC from becoming the administrator of all.
var errOnlyUnlocks = node.Errorf(node.Forbidden,
	"Mã của máy chính chỉ mở khóa máy này. Để có mật khẩu mới, hãy xin phiếu hoặc mã đăng nhập ở máy chính.",
	"a code from the main machine only unlocks this one; for a new password, get a slip or a sign-in code there")

// Recovered lets her sign in once, and choose a new password.
type Recovered struct {
	SignInCode string `json:"sign_in_code"`
}

func (s *Service) recover(ctx context.Context, _ route.Caller, in *struct{ Body Recovery }) (Recovered, error) {
	if _, err := s.cfg.Office.Takes(ctx, false); err != nil {
		return Recovered{}, err
	}
	secrets, err := openByCode(s.cfg.Dir, in.Body.Code)
	if err != nil {
		return Recovered{}, err
	}
	if IsOfficeCode(s.cfg.Dir, in.Body.Code) {
		return Recovered{}, errOnlyUnlocks
	}
	administrator, err := s.cfg.Administrator(ctx, in.Body.Officer)
	if err != nil {
		return Recovered{}, err
	}
	_, notSheet := open(s.cfg.Dir, secrets[0])
	event := audit.Act{Kind: audit.Recover, About: administrator.Name, Why: "tờ khôi phục"}
	if notSheet != nil {
		event.Why = "mã của tỉnh"
	}
	if err := s.cfg.AuditLog.Note(ctx, event); err != nil {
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
	Acknowledged, error,
) {
	return Acknowledged{}, s.replaceSheet(ctx, in.Body, func(what string) error {
		return s.confirm(ctx, caller, in.Body.Password, what)
	})
}

// ShareJob is the job that gives an office a new sheet. Its request is a RecoverySheet.
const ShareJob = "sheet-new"

func (s *Service) shareFromConsole(ctx context.Context, sheet RecoverySheet) (Acknowledged, error) {
	return Acknowledged{}, s.replaceSheet(ctx, ProtectionChange{Sheet: sheet, Shared: true}, func(what string) error {
		return s.cfg.AuditLog.Note(ctx, audit.Act{Kind: audit.Keys, By: cmdguard.OperatorOf(ctx).Name, About: what})
	})
}

// replaceSheet checks a new sheet, has confirm allow and record the change, and makes it.
func (s *Service) replaceSheet(ctx context.Context, c ProtectionChange, confirm func(what string) error) error {
	if !s.cfg.Self.Config.Protected {
		return errUnprotected
	}
	sheet, err := SheetSecret(c.Sheet)
	if err != nil {
		return err
	}
	shared, err := s.cfg.Office.Takes(ctx, c.Shared)
	if err != nil {
		return err
	}
	label := SheetLabel(s.cfg.Now())
	if shared {
		return s.cfg.Office.Replace(ctx, sheet, label, func() error {
			return confirm("tờ khôi phục mới của văn phòng")
		})
	}
	if err := confirm("tờ khôi phục mới"); err != nil {
		return err
	}
	return s.keeper.change(func(ring *keyring.Ring) error {
		return ring.Swap(sheet, label, func(slot keyring.Slot) bool { return slot.Is(keyring.Sheet) })
	})
}
