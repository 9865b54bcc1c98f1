package engine

import (
	"cmp"
	"encoding/binary"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/order"
	"github.com/vungxa/vungxa/node/store"
)

// Drafts are forms that officers haven't saved yet. They are stored only on this device and never replicated.
const (
	localDraft   = "draft"    // officer/key -> the form
	localDraftAt = "draft-at" // officer/key -> when it was kept, in milliseconds

	draftsEach = 20                  // limit per officer; the oldest is removed
	draftsLast = 30 * 24 * time.Hour // an abandoned draft expires, because it holds personal data
)

func draftName(officer, key string) string { return officer + "/" + key }

// Draft returns the unsaved form that an officer has stored under a key, and when it was stored. The form is nil if
// there is none.
func (e *Engine) Draft(officer, key string) (form []byte, atMS int64, err error) {
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		at, err := tx.Local(localDraftAt, draftName(officer, key))
		if err != nil || len(at) != 8 {
			return err
		}
		atMS = int64(binary.BigEndian.Uint64(at))
		form, err = tx.Local(localDraft, draftName(officer, key))
		return err
	})
	return form, atMS, err
}

// PutDraft durably stores an officer's unsaved form under a key, replacing any earlier one. A nil form deletes the
// draft.
func (e *Engine) PutDraft(officer, key string, form []byte) error {
	now := e.nowMS()
	return e.cfg.Store.Update(func(tx *store.Tx) error {
		if err := forgetDrafts(tx, officer, draftName(officer, key), now); err != nil || form == nil {
			return err
		}
		if err := tx.PutLocal(localDraftAt, draftName(officer, key), binary.BigEndian.AppendUint64(nil, uint64(now))); err != nil {
			return err
		}
		return tx.PutLocal(localDraft, draftName(officer, key), form)
	})
}

// forgetDrafts removes the draft named written, all expired drafts, and the officer's oldest ones as needed to make
// room for one more.
func forgetDrafts(tx *store.Tx, officer, written string, now int64) error {
	type draft struct {
		name string
		atMS int64
	}
	var own []draft
	gone := []string{written}
	err := tx.Locals(localDraftAt, func(name string, at []byte) error {
		d := draft{name, 0}
		if len(at) == 8 {
			d.atMS = int64(binary.BigEndian.Uint64(at))
		}
		switch {
		case name == written:
		case now-d.atMS > draftsLast.Milliseconds():
			gone = append(gone, name)
		case strings.HasPrefix(name, draftName(officer, "")):
			own = append(own, d)
		}
		return nil
	})
	order.Sort(own, func(a, b draft) int { return cmp.Compare(b.atMS, a.atMS) })
	for i, d := range own {
		if i >= draftsEach-1 {
			gone = append(gone, d.name)
		}
	}
	for _, name := range gone {
		for _, kind := range []string{localDraftAt, localDraft} {
			if err == nil {
				err = tx.DeleteLocal(kind, name)
			}
		}
	}
	return err
}
