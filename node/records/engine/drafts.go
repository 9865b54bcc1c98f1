package engine

import (
	"cmp"
	"crypto/ecdh"
	"encoding/binary"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/storage/store"
)

// Drafts are forms that officers haven't saved yet. They are stored only on this device and never replicated.
const (
	localDraft   = "draft"    // officer/key -> the form
	localDraftAt = "draft-at" // officer/key -> when it was kept, in milliseconds

	draftsEach = 50                  // limit per officer; the oldest is removed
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

// StoredDraft is one of an officer's drafts.
type StoredDraft struct {
	Key  string
	Form []byte // nil if it is private, and none of the keys opens it
	AtMS int64
}

// Drafts returns an officer's drafts that haven't expired, the newest first. The keys open her private ones, which are
// encrypted to the first key from then on.
func (e *Engine) Drafts(officer string, keys []*ecdh.PrivateKey) (drafts []StoredDraft, err error) {
	var stored []StoredDraft
	err = e.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Locals(localDraftAt, func(name string, at []byte) error {
			key, own := strings.CutPrefix(name, draftName(officer, ""))
			if !own || len(at) != 8 || e.age(int64(binary.BigEndian.Uint64(at))) > draftsLast {
				return nil
			}
			form, err := tx.Local(localDraft, name)
			stored = append(stored, StoredDraft{key, form, int64(binary.BigEndian.Uint64(at))})
			return err
		})
	})
	if err != nil {
		return nil, err
	}
	for _, d := range stored {
		form, exists, err := e.openDraft(draftName(officer, d.Key), d.Form, keys)
		if err != nil {
			return nil, err
		}
		if exists {
			drafts = append(drafts, StoredDraft{d.Key, form, d.AtMS})
		}
	}
	slices.SortFunc(drafts, func(a, b StoredDraft) int { return cmp.Compare(b.AtMS, a.AtMS) })
	return drafts, nil
}

// replaceDraft changes a draft's bytes and leaves its age. Nil removes the draft.
func replaceDraft(tx *store.Tx, name string, stored []byte) error {
	if stored == nil {
		return errors.Join(tx.DeleteLocal(localDraftAt, name), tx.DeleteLocal(localDraft, name))
	}
	return tx.PutLocal(localDraft, name, stored)
}

// PutDraft durably stores an officer's unsaved form under a key, replacing any earlier one. A nil form deletes the
// draft.
func (e *Engine) PutDraft(officer, key string, form []byte) error {
	now := e.nowMS()
	return e.cfg.Store.Update(func(tx *store.Tx) error {
		if err := e.forgetDrafts(tx, officer, draftName(officer, key)); err != nil || form == nil {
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
func (e *Engine) forgetDrafts(tx *store.Tx, officer, written string) error {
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
		case e.age(d.atMS) > draftsLast:
			gone = append(gone, name)
		case strings.HasPrefix(name, draftName(officer, "")):
			own = append(own, d)
		}
		return nil
	})
	slices.SortFunc(own, func(a, b draft) int { return cmp.Compare(b.atMS, a.atMS) })
	for i, d := range own {
		if i >= draftsEach-1 {
			gone = append(gone, d.name)
		}
	}
	for _, name := range gone {
		err = errors.Join(err, replaceDraft(tx, name, nil))
	}
	return err
}

// age returns how old something is, for deciding whether to delete it.
func (e *Engine) age(atMS int64) time.Duration {
	if e.cfg.Age == nil {
		return time.UnixMilli(e.nowMS()).Sub(time.UnixMilli(atMS))
	}
	return e.cfg.Age(time.UnixMilli(atMS))
}
