package engine

import (
	"bytes"
	"crypto/ecdh"
	"crypto/hpke"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node/storage/store"
)

// A private draft is encrypted to a key that only its officer has. An erasure can't search it, so it adds the marks of
// its person, encrypted to the same key. They are compared before the draft is next shown to anybody.

const (
	privateDraftInfo = "vungxa private draft 1"
	// maxPendingErasures bounds a private draft's size. One more erasure removes the draft unread.
	maxPendingErasures = 1000
)

// privateDraft is stored as JSON. Form and Erased are HPKE with DHKEM(X25519), HKDF-SHA256 and ChaCha20-Poly1305.
type privateDraft struct {
	To     []byte   `json:"encrypted_to"`
	Form   []byte   `json:"form"`
	Erased [][]byte `json:"erased,omitempty"` // each the JSON of draftMarks
}

func asPrivateDraft(stored []byte) (p privateDraft, ok bool) {
	ok = bytes.HasPrefix(stored, []byte(`{"encrypted_to":`)) && json.Unmarshal(stored, &p) == nil
	return p, ok
}

// PutPrivateDraft is like [Engine.PutDraft], but the form can then be read only by [Engine.Drafts] with the private
// half of an X25519 key.
func (e *Engine) PutPrivateDraft(officer, key string, form []byte, to *ecdh.PublicKey) error {
	stored, err := encryptDraft(form, to)
	if err != nil {
		return err
	}
	return e.PutDraft(officer, key, stored)
}

func encryptDraft(form []byte, to *ecdh.PublicKey) (stored []byte, err error) {
	p := privateDraft{To: to.Bytes()}
	if p.Form, err = p.encrypt(form); err != nil {
		return nil, fmt.Errorf("encrypt a draft: %w", err)
	}
	return json.Marshal(p)
}

func (p privateDraft) encrypt(plain []byte) ([]byte, error) {
	to, err := hpke.DHKEM(ecdh.X25519()).NewPublicKey(p.To)
	if err != nil {
		return nil, err
	}
	return hpke.Seal(to, hpke.HKDFSHA256(), hpke.ChaCha20Poly1305(), []byte(privateDraftInfo), plain)
}

func decryptDraft(key *ecdh.PrivateKey, ciphertext []byte) ([]byte, error) {
	private, err := hpke.NewDHKEMPrivateKey(key)
	if err != nil {
		return nil, err
	}
	return hpke.Open(private, hpke.HKDFSHA256(), hpke.ChaCha20Poly1305(), []byte(privateDraftInfo), ciphertext)
}

// withErasure returns the draft with an erasure's marks, or nil if it can't take them and has to go.
func (p privateDraft) withErasure(marks draftMarks) []byte {
	plain, _ := json.Marshal(marks) // Plain data always encodes.
	encrypted, err := p.encrypt(plain)
	if err != nil || len(p.Erased) >= maxPendingErasures {
		return nil
	}
	p.Erased = append(p.Erased, encrypted)
	stored, _ := json.Marshal(p)
	return stored
}

// open returns the form, or nil if it is damaged or about a person whose data were erased since it was stored.
func (p privateDraft) open(key *ecdh.PrivateKey) []byte {
	form, err := decryptDraft(key, p.Form)
	erases := func(encrypted []byte) bool {
		var marks draftMarks
		plain, err := decryptDraft(key, encrypted)
		return err != nil || json.Unmarshal(plain, &marks) != nil || marks.match(string(form))
	}
	if err != nil || slices.ContainsFunc(p.Erased, erases) {
		return nil
	}
	return form
}

// openDraft returns a stored draft's form, or nil if none of the keys opens it. It reports whether the draft still
// exists. A private draft is stored again if it has pending erasures, or isn't encrypted to the first key.
func (e *Engine) openDraft(name string, stored []byte, keys []*ecdh.PrivateKey) (form []byte, exists bool, err error) {
	p, private := asPrivateDraft(stored)
	if !private {
		return stored, true, nil
	}
	at := slices.IndexFunc(keys, func(key *ecdh.PrivateKey) bool { return bytes.Equal(key.PublicKey().Bytes(), p.To) })
	if at < 0 {
		return nil, true, nil
	}
	if form = p.open(keys[at]); form != nil && at == 0 && len(p.Erased) == 0 {
		return form, true, nil
	}
	var next []byte
	if form != nil {
		if next, err = encryptDraft(form, keys[0].PublicKey()); err != nil {
			return nil, true, err
		}
	}
	return form, form != nil, e.cfg.Store.Update(func(tx *store.Tx) error {
		if now, err := tx.Local(localDraft, name); err != nil || !bytes.Equal(now, stored) {
			return err // A later erasure's marks must not be overwritten.
		}
		return replaceDraft(tx, name, next)
	})
}
