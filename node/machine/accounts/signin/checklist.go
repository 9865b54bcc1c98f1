package signin

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/records/schema"
)

const settingsPage = "signin"

// Checklist returns the items about signing in for the checklist for real data.
func (s *Service) Checklist(context.Context) ([]protection.ChecklistItem, error) {
	state, err := s.State()
	var items []protection.ChecklistItem
	if state.Enforced || !s.cfg.Self.Config.IsPractice() {
		items = append(items, s.passwordsItem(state))
		if s.Office.Province {
			items = append(items, secondFactorItem(state))
		}
	}
	if !s.Office.Province && s.cfg.IsMarked(s.cfg.Self.Claims.Device) {
		items = append(items, s.inquirersItem())
	}
	founder, founderErr := s.founderItem()
	return append(items, founder...), errors.Join(err, founderErr)
}

// passwordsItem doesn't wait for every officer, since few work at each machine. It wants an administrator's password,
// without which commands need the recovery sheet.
func (s *Service) passwordsItem(state SignInState) protection.ChecklistItem {
	item := protection.ChecklistItem{ID: "passwords", Lack: trouble.NoPassword, Page: settingsPage}
	all := s.Auth.Officers()
	canRunCommands := func(o auth.Officer) bool {
		return o.PasswordSet && slices.Contains(s.cfg.Pack().Rights(o.Roles), schema.Manage)
	}
	switch {
	case !state.Enforced:
		item.Title = node.Text{VI: "Bắt buộc mật khẩu", EN: "Require passwords"}
		item.Detail = node.Text{VI: "tự có khi máy được bảo vệ", EN: "this comes with protecting the machine"}
		item.Page = ""
	case !slices.ContainsFunc(all, canRunCommands):
		item.Title = node.Text{VI: "Đặt mật khẩu quản trị ở máy này", EN: "Set an administrator's password here"}
		item.Detail = node.Text{VI: "chưa có thì các lệnh cần tờ khôi phục", EN: "until then, commands need the sheet"}
	default:
		item.Done = true
		item.Title = node.Text{VI: "Đã bắt buộc mật khẩu", EN: "Passwords are required"}
		item.Detail = node.Textf("%d trên %d cán bộ có mật khẩu dùng được ở máy này; tự khóa sau %d phút",
			"%d of %d officers have one that works here; locks after %d minutes",
			len(all)-len(state.WithoutPassword), len(all), state.IdleMinutes)
	}
	return item
}

// inquirersItem is for a marked machine, where a first sign-in during an inquiry would show a leader who conducts it.
// Nothing says who may inquire, so any password beside those of leaders and administrators counts.
func (s *Service) inquirersItem() protection.ChecklistItem {
	pack := s.cfg.Pack()
	return protection.ChecklistItem{
		ID: "inquirers", Optional: true,
		Done: slices.ContainsFunc(s.Auth.Officers(), func(o auth.Officer) bool {
			return o.PasswordSet && !notices.Leads(pack, o.Roles) && !slices.Contains(pack.Rights(o.Roles), schema.Manage)
		}),
		Title: node.Text{
			VI: "Cấp trước mã đăng nhập máy này cho những người có thể xác minh đơn",
			EN: "Give sign-in codes for this machine to all who may inquire into complaints",
		},
		Detail: node.Text{
			VI: "nếu đợi có đơn, lần đăng nhập đầu sẽ để lộ ai xác minh",
			EN: "a first sign-in after a complaint would show who inquires",
		},
	}
}

func secondFactorItem(state SignInState) protection.ChecklistItem {
	item := protection.ChecklistItem{
		ID: "second-factor", Page: settingsPage,
		Title: node.Text{VI: "Bật xác thực hai bước", EN: "Set up the second factor"},
	}
	switch missing := len(state.WithoutSecondFactor); {
	case !state.Enforced:
		item.Detail = node.Text{VI: "sau khi máy được bảo vệ", EN: "once the machine is protected"}
		item.Page = ""
	case missing > 0:
		item.Detail = node.Textf("còn %d người quản trị chưa bật ở máy chủ này",
			"administrators without one on this server: %d", missing)
	default:
		item.Done = true
		item.Title = node.Text{VI: "Đã bật xác thực hai bước", EN: "The second factor is set up"}
		item.Detail = node.Text{VI: "cho mọi người quản trị", EN: "for every administrator"}
	}
	return item
}
