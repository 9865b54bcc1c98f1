package protection

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/keys/recoverysheet"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// ChecklistItem is one thing that a machine needs before it holds real data.
type ChecklistItem struct {
	ID     string    `json:"id"`
	Done   bool      `json:"done"`
	Title  node.Text `json:"title" doc:"What has been done, or what is to do, in a few words."`
	Detail node.Text `json:"detail" doc:"How things stand, or why it matters, in one short sentence."`
	Page   string    `json:"page,omitempty" doc:"The page of the settings where it is done, such as backup."`

	Optional bool `json:"optional,omitempty" doc:"It is advised, but the machine is ready without it."`
	// Lack is what an office tells its province while the item is open. An optional item without one tells nothing.
	Lack trouble.Code `json:"-"`
}

// Check returns a feature's items of the checklist. It returns none if they don't apply to this machine.
type Check func(context.Context) ([]ChecklistItem, error)

// Checklist says what is still open before a machine is fit for real data.
type Checklist struct {
	Items []ChecklistItem `json:"items" nullable:"false"`
}

const settingsPage = "keys"

func (c Checklist) summary() (ready bool, open trouble.Items) {
	ready, open = true, trouble.ItemsOf()
	for _, item := range c.Items {
		if !item.Done && (!item.Optional || item.Lack != "") {
			ready = ready && item.Optional
			open |= trouble.ItemsOf(cmp.Or(item.Lack, trouble.Unready))
		}
	}
	return ready, open
}

// Ready reports whether all required items of the checklist are done, and returns the open ones, required or not.
// A main machine speaks for its office, so its items are unknown until the officers' records have arrived.
func (s *Service) Ready(ctx context.Context) (bool, trouble.Items, error) {
	if s.cfg.Self.Claims.Role == identity.RoleBox && len(s.cfg.Auth().Officers()) == 0 {
		return false, 0, nil
	}
	list, err := s.runChecks(ctx)
	if err != nil {
		return false, 0, err
	}
	ready, open := list.summary()
	return ready, open, nil
}

func (s *Service) checklist(ctx context.Context, _ route.Caller, _ *struct{}) (Checklist, error) {
	list, err := s.runChecks(ctx)
	if err == nil && s.cfg.Shown != nil {
		s.cfg.Shown(list.summary())
	}
	return list, err
}

func (s *Service) runChecks(ctx context.Context) (list Checklist, err error) {
	for _, check := range slices.Concat([]Check{s.checkKeys}, s.cfg.Checks) {
		items, err := check(ctx)
		if err != nil {
			return list, err
		}
		list.Items = append(list.Items, items...)
	}
	return list, nil
}

func (s *Service) checkKeys(ctx context.Context) ([]ChecklistItem, error) {
	slots, err := keyring.Read(s.cfg.Dir)
	if err != nil {
		return nil, err
	}
	protected := Holds(s.cfg.Self.Config, slots)
	if !protected && s.cfg.Self.Config.IsPractice() {
		return nil, nil
	}
	items := []ChecklistItem{lockItem(protected, slots), sheetItem(slots)}
	if protected && s.cfg.Office.Shares() {
		state, err := s.cfg.Office.State(ctx)
		if err != nil {
			return nil, err
		}
		if state.Todo != "" {
			items[1] = officeSheetItem(state.Todo)
		}
	}
	if protected && s.cfg.Self.Claims.Role == identity.RoleHub {
		items = append(items, serverItem(slots))
	}
	return items, nil
}

func lockItem(protected bool, slots keyring.Protection) ChecklistItem {
	item := ChecklistItem{ID: "lock", Lack: trouble.Unprotected, Done: protected, Page: settingsPage}
	if !protected {
		item.Title = node.Text{VI: "Bật bảo vệ dữ liệu", EN: "Protect the data"}
		item.Detail = node.Text{VI: "phòng khi máy bị mất hoặc bị chép", EN: "in case this machine is stolen or copied"}
		return item
	}
	n := len(officerSlots(slots))
	item.Title = node.Text{VI: "Đã khóa dữ liệu", EN: "The data are locked"}
	item.Detail = node.Textf("%d cán bộ mở được máy này bằng mật khẩu của mình",
		"officers whose password unlocks this machine: %d", n)
	if slots.Has(keyring.Shared) {
		item.Detail = node.Text{
			VI: "cán bộ mở máy này bằng mật khẩu chung hoặc phiếu của mình",
			EN: "officers unlock this machine with their shared passwords or slips",
		}
	}
	return item
}

func sheetItem(slots keyring.Protection) ChecklistItem {
	item := ChecklistItem{ID: "sheet", Lack: trouble.NoSheet, Page: settingsPage}
	day, err := time.Parse(time.DateOnly, cmp.Or(sheetDay(slots), recoverysheet.SlotDay(slots)))
	if item.Done = err == nil; !item.Done {
		item.Title = node.Text{VI: "In tờ khôi phục", EN: "Print the recovery sheet"}
		item.Detail = node.Text{VI: "dùng khi quên hết mật khẩu", EN: "for when all passwords are forgotten"}
		return item
	}
	item.Title = node.Text{VI: "Đã in tờ khôi phục", EN: "The recovery sheet is printed"}
	item.Detail = node.Text{
		VI: "ngày " + day.Format("02/01/2006") + "; dùng khi quên hết mật khẩu",
		EN: "on " + day.Format("02/01/2006") + "; for when all passwords are forgotten",
	}
	return item
}

func officeSheetItem(todo string) ChecklistItem {
	item := ChecklistItem{ID: "sheet", Lack: trouble.NoSheet, Page: settingsPage}
	if todo == recoverysheet.TodoConfirm {
		item.Title = node.Text{VI: "Xác nhận tờ khôi phục của văn phòng", EN: "Confirm the office's recovery sheet"}
		item.Detail = node.Text{VI: "máy đã đánh dấu không tự nhận tờ mới", EN: "a marked machine takes none by itself"}
		return item
	}
	item.Title = node.Text{VI: "In tờ khôi phục mới cho văn phòng", EN: "Print a new recovery sheet for the office"}
	item.Detail = node.Text{
		VI: "tờ của máy chính này không phải tờ mà các máy khác dùng",
		EN: "this main machine's sheet isn't the one that the other machines take",
	}
	return item
}

func serverItem(slots keyring.Protection) ChecklistItem {
	item := ChecklistItem{ID: "credential", Done: slots.Has(keyring.Environment) || slots.Has(keyring.KeyFile)}
	if !item.Done {
		item.Title = node.Text{VI: "Cấp khóa cho systemd", EN: "Give systemd a key"}
		item.Detail = node.Text{
			VI: "nếu không, máy chủ chờ mật khẩu sau mỗi lần bật; chạy vungxa keys add environment",
			EN: "or the server waits for a password at each start; run vungxa keys add environment",
		}
		return item
	}
	item.Title = node.Text{VI: "Đã tạo khóa cho systemd", EN: "There is a key for systemd"}
	item.Detail = node.Text{
		VI: "hãy thử khởi động lại để chắc máy chủ tự mở được",
		EN: "restart once to see that the server unlocks itself",
	}
	return item
}
