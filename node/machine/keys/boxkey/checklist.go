package boxkey

import (
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// Checklist returns the item about a protected machine's unattended start. unattended says that the machine is known to
// be a box. A PC without a box's key gets no item.
func (b Box) Checklist(unattended bool) ([]protection.ChecklistItem, error) {
	slots, err := keyring.Read(b.Dir)
	if err != nil || slots.Has(keyring.Beside) {
		return nil, err
	}
	item := protection.ChecklistItem{ID: "box-key", Lack: trouble.NoBoxKey, Done: true}
	switch {
	case slices.ContainsFunc(slots.Slots, isTPM):
		item.Title = node.Text{VI: "Khóa của hộp nằm trong TPM", EN: "The box's key is sealed to its TPM"}
		item.Detail = limits[labelTPM]
		if _, err := b.Secrets(); err != nil {
			item.Done, item.Detail = false, howToAdd
			item.Title = node.Text{VI: "TPM không còn mở được hộp", EN: "The TPM no longer opens the box"}
		}
	case slices.ContainsFunc(slots.Slots, isDrive):
		item.Title = node.Text{VI: "Khóa của hộp nằm trên USB", EN: "The box's key is on a USB drive"}
		item.Detail = limits[labelDrive]
	case !unattended:
		return nil, nil
	case slots.Has(keyring.Environment) || slots.Has(keyring.KeyFile):
		item.Title = node.Text{VI: "Hộp nhận khóa khi khởi động", EN: "The box is handed a key when it starts"}
		item.Detail = node.Text{
			VI: "khóa đó không bảo vệ được nếu bị lấy cùng hộp, kể cả khi nằm trong TPM",
			EN: "that key doesn't protect if it is stolen with the box, even inside a TPM",
		}
	default:
		item.Done, item.Detail = false, howToAdd
		item.Title = node.Text{VI: "Cấp khóa cho hộp: TPM hoặc USB", EN: "Give the box a key: its TPM or a USB drive"}
	}
	return []protection.ChecklistItem{item}, nil
}

var howToAdd = node.Text{
	VI: "nếu không, hộp bị khóa sau mỗi lần mất điện; chọn số 4 trên màn hình hộp, hoặc chạy vungxa keys box",
	EN: "otherwise it is locked after each power cut; choose 4 on the box's screen, or run vungxa keys box",
}
