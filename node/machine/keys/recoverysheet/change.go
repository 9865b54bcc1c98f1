package recoverysheet

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// ErrNeedsOwn refuses to protect a machine without a new sheet.
var ErrNeedsOwn = node.Errorf(node.Invalid,
	"Máy này cần một tờ khôi phục mới, vì nó chưa nhận được tờ dùng chung nào từ máy chính.",
	"this machine needs a new recovery sheet, because it has received no shared one from a main machine")

var (
	errNotMain = node.Errorf(node.Conflict, "Tờ khôi phục của văn phòng chỉ được in và gõ trên máy chính.",
		"the office's recovery sheet is printed and typed only on its main machine")
	errVisit = node.Errorf(node.Forbidden,
		"Trang này đang được mở từ máy khác, và máy đó sẽ thấy tờ khôi phục. Hãy làm ngay tại máy chính, "+
			"hoặc dùng lệnh vungxa sheet ở đó.",
		"this page is open on another machine, which would see the recovery sheet; do this at the main machine "+
			"itself, or run vungxa sheet there")
	errConfirmHere = node.Errorf(node.Forbidden,
		"Máy đã đánh dấu chỉ nhận tờ khôi phục của văn phòng khi có người xác nhận ngay tại máy đó.",
		"a marked machine takes the office's recovery sheet only if someone confirms that at the machine itself")
)

// Takes reports whether a sheet that is typed on this machine is the office's: because that is wanted, or because this
// is the main machine of an office that has one. It returns an error if such a sheet must not be typed here.
func (s *Service) Takes(ctx context.Context, wanted bool) (bool, error) {
	switch {
	case !wanted && !(s.IsMain() && s.Shares()):
		return false, nil
	case !s.IsMain():
		return false, errNotMain
	case route.IsVisit(ctx):
		return false, errVisit
	}
	return true, nil
}

// Replace makes a newly printed sheet the office's, if confirm allows it. [Service.Takes] must have accepted it.
func (s *Service) Replace(ctx context.Context, sheet keyring.Secret, label string, confirm func() error) error {
	key, err := keyring.OfficeKeyOf(sheet)
	if err != nil {
		return err
	}
	if err := confirm(); err != nil {
		return err
	}
	s.mu.Lock()
	err = s.cfg.ChangeKeys(func(ring *keyring.Ring) error {
		if slot, err := ring.SlotOf(sheet); err != nil {
			return err
		} else if slot != 0 || s.dayOf(keyText(key)) != "" {
			return node.Errorf(node.Invalid, "Tờ này đã được dùng trước đây. Hãy in một tờ mới.",
				"this sheet has been used before; print a new one")
		}
		return ring.SetOfficeSheet(sheet, label)
	})
	s.mu.Unlock()
	if err != nil {
		return err
	}
	s.shares.Store(true)
	return s.Follow(ctx)
}

// Slot returns what an unprotected PC needs in place of a sheet of its own, to be protected.
func (s *Service) Slot(ctx context.Context) (none keyring.Secret, err error) {
	self := s.cfg.Self.Claims
	key, _, ok := s.Current()
	switch {
	case !ok || s.IsMain():
		return none, ErrNeedsOwn
	case s.cfg.IsMarked(self.Device) && route.IsVisit(ctx):
		return none, errConfirmHere
	}
	return key.For(subjectOf(self.Device)), nil
}

// SheetConfirmation lets a marked machine take the office's newest sheet.
type SheetConfirmation struct {
	Key      string `json:"key" maxLength:"64" doc:"That of the sheet which the page has shown."`
	Password string `json:"password" maxLength:"256" doc:"The caller's own."`
}

func (s *Service) confirm(ctx context.Context, caller route.Caller, in *struct{ Body SheetConfirmation }) (
	none OfficeSheet, err error,
) {
	if route.IsVisit(ctx) {
		return none, errConfirmHere
	}
	state, err := s.State(ctx)
	if err != nil {
		return none, err
	}
	if state.Todo != TodoConfirm || state.Key != in.Body.Key {
		return none, node.Errorf(node.Conflict, "Tờ này không còn chờ xác nhận. Hãy tải lại trang.",
			"this sheet isn't waiting to be confirmed any more; reload the page")
	}
	if err := caller.Confirm(ctx, in.Body.Password); err != nil {
		return none, err
	}
	by := caller.Officer.Name
	event := audit.Act{Kind: audit.Keys, By: by, About: "nhận tờ khôi phục của văn phòng"}
	if err := s.cfg.Audit(ctx, event); err != nil {
		return none, err
	}
	text := node.Textf("%s đã cho tờ khôi phục của văn phòng mở được %s. Máy này đọc được hồ sơ hạn chế.",
		"%s has let the office's recovery sheet open %s, which reads restricted records.", by, s.cfg.Self.Claims.Name)
	if err := s.cfg.Notify(ctx, notices.Notice{Leaders: true, Text: text}); err != nil {
		return none, err
	}
	if err := s.follow(ctx, in.Body.Key); err != nil {
		return none, err
	}
	return s.State(ctx)
}
