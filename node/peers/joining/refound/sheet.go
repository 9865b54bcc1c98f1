package refound

import (
	"context"
	"errors"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/machine/keys/recoverysheet"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// This file lets the office's sheet stand in for an administrator who can sign in on no surviving PC. It is the only
// case in which that sheet is typed on another machine than the main one.

// fileSheetTyped exists from when the office's sheet unlocks a PC until the leaders have been told.
const fileSheetTyped = "sheet-typed"

var (
	errVisit = node.Errorf(node.Forbidden,
		"Trang này đang được mở từ máy khác. Việc này chỉ làm được ngay tại máy sẽ thành máy chính.",
		"this page is open on another machine; do this at the keyboard of the PC that is to become the main one")
	errNoSheet = node.Errorf(node.Conflict,
		"Máy này không dùng tờ khôi phục của văn phòng. Hãy đăng nhập bằng tờ riêng của máy hoặc lệnh vungxa signin, "+
			"rồi mở Cài đặt › Các máy.",
		"this PC doesn't take the office's recovery sheet; sign in with its own sheet or with vungxa signin, and "+
			"open Settings › Machines")
	errLosesRestricted = node.Errorf(node.Conflict,
		"Máy này không đọc được hồ sơ hạn chế người xem. Hãy làm việc này ở một máy đã đánh dấu. Nếu không còn máy "+
			"nào như vậy, hãy xác nhận rằng bạn chấp nhận mất các hồ sơ đó.",
		"this PC can't read the restricted records, so do this on a marked one; if none is left, confirm that you "+
			"accept their loss")
)

// SheetRefounding says what founding a new office with the office's sheet would mean on this PC.
type SheetRefounding struct {
	Refounding
	Locked   bool   `json:"locked" doc:"The PC has to be unlocked first, and knows little until then."`
	SheetDay string `json:"sheet_day,omitempty" doc:"When the sheet that it takes for this was printed."`
}

// SheetUnlock unlocks a PC on which a new office is to be founded.
type SheetUnlock struct {
	OfficeSheet string `json:"office_sheet" maxLength:"200" doc:"The code on the office's recovery sheet."`
}

// SheetRefoundRequest founds a new office without a session.
type SheetRefoundRequest struct {
	SheetUnlock
	Sheet          protection.RecoverySheet `json:"sheet" doc:"The new office's, which then resets a password."`
	Officer        string                   `json:"officer,omitempty" maxLength:"64" doc:"The administrator's handle."`
	LoseRestricted bool                     `json:"lose_restricted,omitempty" doc:"No marked machine is left."`
}

func atKeyboard(method, path, id, summary string) route.Operation {
	op := route.Open(method, "/recovery/refounding"+path, id, summary)
	op.Local = true
	return op
}

type unlockFunc func(ctx context.Context, sheet string) error

// lockedRoutes returns the routes that a PC serves both while it is locked and while it is open.
func lockedRoutes(describe func(context.Context) (SheetRefounding, error), unlock unlockFunc) []route.Route {
	return []route.Route{
		route.New(atKeyboard(http.MethodGet, "", "refounding-by-sheet",
			"Whether the office's recovery sheet can found a new office on this PC."),
			func(ctx context.Context, _ route.Caller, _ *struct{}) (SheetRefounding, error) { return describe(ctx) }),
		route.New(atKeyboard(http.MethodPost, "/unlock", "unlock-to-refound",
			"Unlock a PC with the office's recovery sheet, to found a new office. An open PC only checks the sheet."),
			func(ctx context.Context, _ route.Caller, in *struct{ Body SheetUnlock }) (protection.Acknowledged, error) {
				return protection.Acknowledged{}, unlock(ctx, in.Body.OfficeSheet)
			}),
	}
}

func (s *Service) sheetRoutes() []route.Route {
	return append(lockedRoutes(s.describeBySheet, s.trySheet),
		route.New(atKeyboard(http.MethodPost, "", "refound-by-sheet",
			"Found a new office on this PC with the office's recovery sheet. It can't be undone."), s.refoundBySheet))
}

// Locked is a PC that waits for a secret. It can't know the marks, nor whether its sheet was replaced, so the office's
// sheet only unlocks it, and the open node decides about the founding.
type Locked struct {
	Dir    string
	Self   *datadir.Self // without its keys
	Unlock func(protection.UnlockRequest) error
}

// Routes returns what refounding adds to a locked node.
func (l Locked) Routes() []route.Route {
	return route.Group(route.TagJoining, route.Office, lockedRoutes(l.describe, l.unlock)...)
}

func (l Locked) describe(context.Context) (SheetRefounding, error) {
	answer := SheetRefounding{Refounding: Refounding{NeedsSheet: true}, Locked: true}
	slots, err := keyring.Read(l.Dir)
	if err != nil {
		return answer, err
	}
	if err := l.obstacle(slots); err != nil {
		answer.Obstacle = new(node.Reason(err))
	}
	answer.SheetDay = recoverysheet.SlotDay(slots)
	return answer, nil
}

func (l Locked) obstacle(slots keyring.Protection) error {
	switch {
	case l.Self.Claims.Role != identity.RoleLaptop:
		return errIsMain
	case hasProvince(l.Self) || slots.Has(keyring.Escrow):
		return errHasProvince
	case !slots.Has(keyring.OfficeSheet):
		return errNoSheet
	}
	return nil
}

// unlock answers the PC's own request, as the main machine would have.
func (l Locked) unlock(_ context.Context, typed string) error {
	slots, err := keyring.Read(l.Dir)
	if err == nil {
		err = l.obstacle(slots)
	}
	if err != nil {
		return err
	}
	sheet, err := keyring.SheetSecret(typed)
	if err != nil {
		return err
	}
	request, err := keyring.OfficeRequest(l.Dir)
	if err != nil {
		return err
	}
	code, _, err := keyring.AnswerOffice(sheet, request)
	if err != nil {
		return err
	}
	if !protection.IsOfficeCode(l.Dir, code) {
		return wrongSheet(recoverysheet.SlotDay(slots))
	}
	if err := atomicfile.WriteFile(filepath.Join(l.Dir, fileSheetTyped), nil); err != nil {
		return err
	}
	return l.Unlock(protection.UnlockRequest{Code: code})
}

func wrongSheet(day string) error {
	if printed, err := time.Parse(time.DateOnly, day); err == nil {
		day = printed.Format("02/01/2006")
	}
	return node.Errorf(node.Unauthenticated,
		"Tờ này không phải của văn phòng, hoặc đã bị thay. Hãy gõ tờ khôi phục của văn phòng in ngày %s.",
		"this sheet isn't the office's, or it has been replaced; type the office's recovery sheet of %s", day)
}

// announceUnlocking tells the leaders that the sheet has unlocked this PC, since the founding may never follow.
func (s *Service) announceUnlocking(ctx context.Context) error {
	path := filepath.Join(s.cfg.Dir, fileSheetTyped)
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err := s.announceTyping(ctx); err != nil {
		return err
	}
	return os.Remove(path)
}

// announceTyping tells the leaders that this PC has seen the sheet, once after each start.
func (s *Service) announceTyping(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.announced {
		return nil
	}
	self := s.cfg.Self.Claims
	event := audit.Act{Kind: audit.Recover, About: self.Name, Why: bySheet, Device: self.Device.String()}
	if err := s.cfg.Audit(ctx, event); err != nil {
		return err
	}
	err := s.cfg.Notify(ctx, notices.Notice{Leaders: true, Text: node.Textf(
		"Tờ khôi phục của văn phòng đã được gõ tại %s, nên máy đó có thể đã ghi lại tờ này. "+
			"Nếu máy chính vẫn còn, hãy in tờ mới ở máy chính.",
		"The office's recovery sheet was typed at %s, so that PC may have recorded it. If the main machine still "+
			"works, print a new sheet there.", self.Name)})
	s.announced = err == nil
	return err
}

// trySheet lets the page refuse a wrong sheet before a new one is printed.
func (s *Service) trySheet(ctx context.Context, typed string) error {
	if err := s.sheetObstacle(ctx); err != nil {
		return err
	}
	if _, err := s.checkSheet(typed); err != nil {
		return err
	}
	return s.announceTyping(ctx)
}

// bySheet is the audit log's reason for what the recovery sheet has allowed.
const bySheet = "tờ khôi phục"

func (s *Service) describeBySheet(ctx context.Context) (answer SheetRefounding, err error) {
	if err := s.sheetObstacle(ctx); err != nil {
		answer.Obstacle = new(node.Reason(err))
		return answer, nil
	}
	_, answer.SheetDay, _ = s.cfg.OfficeSheet()
	answer.Refounding, err = s.describe(ctx, route.Caller{}, nil)
	return answer, err
}

// sheetObstacle returns why the office's sheet must not be typed here, or nil.
func (s *Service) sheetObstacle(ctx context.Context) error {
	if route.IsVisit(ctx) {
		return errVisit
	}
	if err := s.obstacle(); err != nil {
		return err
	}
	if _, _, ok := s.cfg.OfficeSheet(); !ok || !s.cfg.Self.Config.Protected {
		return errNoSheet
	}
	for _, reader := range s.readers() {
		if s.cfg.Connected(reader.Device) {
			return node.Errorf(node.Conflict,
				"%s vẫn đang chạy và đọc được hồ sơ hạn chế người xem, còn máy này thì không. Hãy làm việc này ở đó.",
				"%s is still running and reads the restricted records, which this PC can't; do this there", reader.Name)
		}
	}
	return nil
}

// checkSheet accepts only the newest sheet that this PC has heard of, since a former one may have been replaced because
// somebody had seen it. A marked PC needn't have confirmed it: whoever printed it could make sign-in codes for this PC.
func (s *Service) checkSheet(typed string) (keyring.Secret, error) {
	sheet, err := keyring.SheetSecret(typed)
	if err != nil {
		return sheet, err
	}
	key, err := keyring.OfficeKeyOf(sheet)
	if current, day, _ := s.cfg.OfficeSheet(); err == nil && key != current {
		err = wrongSheet(day)
	}
	return sheet, err
}

func (s *Service) refoundBySheet(ctx context.Context, _ route.Caller, in *struct{ Body SheetRefoundRequest }) (
	begun protection.Acknowledged, err error,
) {
	if err := s.sheetObstacle(ctx); err != nil {
		return begun, err
	}
	losesRestricted := len(s.readers()) > 0
	if losesRestricted && !in.Body.LoseRestricted {
		return begun, errLosesRestricted
	}
	former, err := s.checkSheet(in.Body.OfficeSheet)
	if err != nil {
		return begun, err
	}
	sheet, err := protection.SheetSecret(in.Body.Sheet)
	if err != nil {
		return begun, err
	}
	if sheet.SameRecipient(former) {
		return begun, errNeedsNewSheet
	}
	administrator, err := s.cfg.Administrator(ctx, in.Body.Officer)
	if err != nil {
		return begun, err
	}
	text := node.Textf(
		"Văn phòng đã được lập lại tại %s bằng tờ khôi phục, với người quản trị là %s. Máy đó đã biết tờ cũ, là tờ "+
			"mở được mọi ổ đĩa và bản sao lưu cũ: hãy cất kỹ hoặc hủy chúng.",
		"The recovery sheet has founded the office again on %s, with %s as its administrator. That PC has learned the "+
			"old sheet, which opens all old disks and backups, so lock those away or destroy them.",
		s.cfg.Self.Claims.Name, administrator.Name)
	if losesRestricted {
		text = node.Textf("%s Máy đó không đọc được các hồ sơ hạn chế người xem đã có.",
			"%s It can't read the earlier restricted records.", text)
	}
	notice := notices.Notice{Text: text, Leaders: true, Officers: []string{administrator.ID}}
	if err := s.cfg.Notify(ctx, notice); err != nil {
		return begun, err
	}
	return begun, s.found(ctx, audit.Act{Why: bySheet}, sheet)
}
