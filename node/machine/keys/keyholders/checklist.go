package keyholders

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
)

const officersPage = "officers"

// Checklist returns the items that keep an office from depending on one person or one machine. They are the same on all
// its protected machines.
func (s *Service) Checklist(context.Context) (items []protection.ChecklistItem, err error) {
	if !s.inOffice() || !s.cfg.Self.Config.Protected {
		return nil, nil
	}
	machines, err := s.Machines()
	if err != nil {
		return nil, err
	}
	// A broken main machine is revoked only after its successor works. Until then a PC judges the weaker one.
	var main *MachineHolders
	for _, m := range machines {
		if m.isMain && (main == nil || m.Here || !main.Here && len(m.Unlocking) < len(main.Unlocking)) {
			main = &m
		}
	}
	if main != nil {
		items = append(items, mainItem(*main))
	}
	if pcs := slices.DeleteFunc(machines, func(m MachineHolders) bool { return m.isMain }); len(pcs) > 0 {
		items = append(items, secondMachineItem(pcs))
	}
	return items, nil
}

func mainItem(main MachineHolders) protection.ChecklistItem {
	item := protection.ChecklistItem{
		ID: "two-holders", Lack: trouble.SoleUnlocker, Done: len(main.Unlocking) >= 2, Page: officersPage,
		Title: node.Text{VI: "Cho hai người mở được máy chính", EN: "Let two people unlock the main machine"},
	}
	switch {
	case item.Done:
		item.Title = node.Textf("%d người mở được máy chính", "%d people can unlock the main machine",
			len(main.Unlocking))
		item.Detail = node.Text{VI: "một người vắng thì vẫn làm việc được", EN: "so work goes on while one is away"}
	case !main.reported:
		item.Page, item.Detail = "", node.Textf("chưa biết ai mở được %s: hãy bảo vệ, cập nhật và đồng bộ máy đó",
			"it isn't known who unlocks %s: protect, update and sync it", main.Name)
	default:
		item.Detail = node.Textf(
			"mới có %d người; ở %s, hãy cấp cho một đồng nghiệp mã đăng nhập của máy đó để đặt mật khẩu riêng",
			"%d can so far; on %s, give a colleague a sign-in code for that machine, to set a password of its own",
			len(main.Unlocking), main.Name)
	}
	return item
}

func secondMachineItem(pcs []MachineHolders) protection.ChecklistItem {
	item := protection.ChecklistItem{ID: "second-machine", Lack: trouble.SoleSignIn, Page: officersPage}
	i := slices.IndexFunc(pcs, func(m MachineHolders) bool { return m.admitsAdministrator })
	if item.Done = i >= 0; item.Done {
		item.Title = node.Text{
			VI: "Người quản trị đăng nhập được ở máy thứ hai", EN: "An administrator can sign in on a second machine",
		}
		item.Detail = node.Textf("ở %s, phòng khi máy chính hỏng", "on %s, in case the main one breaks", pcs[i].Name)
		return item
	}
	item.Title = node.Text{
		VI: "Cho người quản trị đăng nhập được ở máy thứ hai", EN: "Let an administrator sign in on a second machine",
	}
	item.Detail = node.Text{
		VI: "phòng khi máy chính hỏng; hãy đặt mật khẩu ở một máy khác đã được bảo vệ. " +
			"Máy được đánh dấu cũng được: ở máy chính, hãy tự cấp cho mình mã đăng nhập của máy đó",
		EN: "in case the main machine breaks; set a password on another protected PC. " +
			"A marked one counts too: on the main machine, give yourself a sign-in code for it",
	}
	return item
}
