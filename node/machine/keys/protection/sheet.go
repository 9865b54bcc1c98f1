package protection

import (
	"context"
	"io"
	"net/http"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// SheetSecret returns a sheet's secret, if it was typed back correctly.
func SheetSecret(s RecoverySheet) (keyring.Secret, error) {
	typed, err := keyring.SheetSecret(s.Typed)
	if err != nil {
		return typed, err
	}
	if printed, err := keyring.SheetSecret(s.Code); err != nil || !printed.SameRecipient(typed) {
		return keyring.Secret{}, node.Errorf(node.Invalid,
			"Đây là mã của một tờ khác. Hãy gõ mã trên tờ vừa in.",
			"this is the code of another sheet; type the one that you have just printed")
	}
	return typed, nil
}

// SheetLabel returns the label of the slot of a sheet that is printed now.
func SheetLabel(now time.Time) string { return now.In(deadline.Vietnam).Format(time.DateOnly) }

// sheetDay returns the day on which the machine's sheet was printed, or "" if it has none.
func sheetDay(slots keyring.Protection) string {
	for _, slot := range slots.Slots {
		if slot.Is(keyring.Sheet) {
			return slot.Label
		}
	}
	return ""
}

// isSheet selects the slots of the machine's own sheet and of its office's.
func isSheet(slot keyring.Slot) bool { return slot.Is(keyring.Sheet) || slot.Is(keyring.OfficeSheet) }

// NewRecoveryCode is the code for a sheet. It opens nothing until it is sent back in a RecoverySheet.
type NewRecoveryCode struct {
	Code string `json:"code"`
}

// SheetRoute draws codes for sheets. It is public, because the wizard needs it before there are any officers.
func SheetRoute(rand io.Reader) route.Route {
	return route.New(route.Open(http.MethodGet, "/recovery/new-code", "new-recovery-code",
		"Draw a code for a recovery sheet. Nothing is stored."),
		func(context.Context, route.Caller, *struct{}) (NewRecoveryCode, error) {
			code, err := keyring.NewSheet(rand)
			return NewRecoveryCode{code}, err
		})
}
