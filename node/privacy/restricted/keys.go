package restricted

import (
	"bytes"
	"context"
	"crypto/ecdh"
	"crypto/hpke"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/sync/identity"
)

const (
	keyIDSize = 16
	grantSize = keyIDSize + len(crdt.Device{}) + 32 + 32 + 16 // the key's id, the reader, and HPKE of 32 bytes
	grantInfo = "vungxa restricted key 1 "
	trustInfo = "vungxa restricted key in trust 1 "
	valueInfo = "vungxa restricted value 1 "
	// padding hides the length of short values, which would give away an officer's sign-in name.
	padding = 128
)

// keyID is the beginning of the SHA-256 of a public key.
type keyID [keyIDSize]byte

func idOf(public *ecdh.PublicKey) keyID {
	sum := sha256.Sum256(public.Bytes())
	return keyID(sum[:])
}

// grant is a private key, encrypted to one reader.
type grant []byte

func (g grant) key() keyID          { return keyID(g) }
func (g grant) reader() crdt.Device { return crdt.Device(g[keyIDSize:]) }

func newGrant(info string, scope crdt.Scope, key *ecdh.PrivateKey, reader identity.Claims) (grant, error) {
	id := idOf(key.PublicKey())
	ciphertext, err := encryptTo(reader.HPKEKey, info+string(scope), key.Bytes())
	return slices.Concat(id[:], reader.Device[:], ciphertext), err
}

func (g grant) open(info string, scope crdt.Scope, own *ecdh.PrivateKey) (*ecdh.PrivateKey, bool) {
	if len(g) != grantSize {
		return nil, false
	}
	plain, _ := decryptWith(own, info+string(scope), g[keyIDSize+len(crdt.Device{}):])
	key, err := ecdh.X25519().NewPrivateKey(plain)
	return key, err == nil && idOf(key.PublicKey()) == g.key()
}

func encryptTo(key *ecdh.PublicKey, info string, plain []byte) ([]byte, error) {
	public, err := hpke.NewDHKEMPublicKey(key)
	if err != nil {
		return nil, err
	}
	return hpke.Seal(public, hpke.HKDFSHA256(), hpke.ChaCha20Poly1305(), []byte(info), plain)
}

func decryptWith(key *ecdh.PrivateKey, info string, ciphertext []byte) ([]byte, bool) {
	if key == nil {
		return nil, false
	}
	private, err := hpke.NewDHKEMPrivateKey(key)
	if err != nil {
		return nil, false
	}
	plain, err := hpke.Open(private, hpke.HKDFSHA256(), hpke.ChaCha20Poly1305(), []byte(info), ciphertext)
	return plain, err == nil
}

// openGrants gives a reader the keys that were granted to it, and takes them from a machine that no longer is one.
func (v *Vault) openGrants(o *office) {
	if !v.reads(o) {
		o.Grants = nil
		clear(o.private)
		return
	}
	candidates := slices.Clone(o.grants)
	for _, g := range o.Grants {
		candidates = append(candidates, g)
	}
	for _, g := range candidates {
		if len(g) != grantSize || g.reader() != v.cfg.Self.Claims.Device || o.private[g.key()] != nil {
			continue
		}
		if key, ok := g.open(grantInfo, o.scope, v.cfg.Self.Keys.HPKE); ok {
			if o.Grants == nil {
				o.Grants = map[string][]byte{}
			}
			o.private[g.key()], o.Grants[hex.EncodeToString(g[:keyIDSize])] = key, g
		}
	}
}

func (o *office) isGranted(key keyID, reader crdt.Device) bool {
	return slices.ContainsFunc(o.grants, func(g grant) bool { return g.key() == key && g.reader() == reader })
}

// isGrantedOnlyTo reports whether a key has been granted to all the readers, and to nobody else.
func (o *office) isGrantedOnlyTo(key keyID, readers []identity.Claims) bool {
	holders := map[crdt.Device]bool{}
	for _, g := range o.grants {
		if g.key() == key {
			holders[g.reader()] = true
		}
	}
	lacks := func(c identity.Claims) bool { return !holders[c.Device] }
	return len(holders) == len(readers) && !slices.ContainsFunc(readers, lacks)
}

// hasAllKeys reports whether every key of the office has been granted to a machine.
func (o *office) hasAllKeys(reader crdt.Device) bool {
	return !slices.ContainsFunc(o.grants, func(g grant) bool { return !o.isGranted(g.key(), reader) })
}

// Prepare implements [engine.Cipher]. It makes a new key if the readers have changed, so that a machine which was
// unmarked, blocked or revoked can't read what is written from now on.
func (v *Vault) Prepare(ctx context.Context) error {
	v.mu.Lock()
	defer v.mu.Unlock()
	if err := v.refresh(); err != nil || !v.active.Load() {
		return err
	}
	o := v.own()
	readers := v.readers(o)
	inTrust := len(readers) == 0
	if inTrust {
		readers = v.trustees(o)
	}
	// The version counts too: a machine that was marked and unmarked in between may have been granted the key.
	names := []string{strconv.FormatUint(o.Marks.Version, 10)}
	for _, c := range readers {
		names = append(names, c.Device.String())
	}
	key, err := ecdh.X25519().NewPublicKey(o.WritingKey)
	if err == nil && slices.Equal(names, o.WritingFor) && o.isGrantedOnlyTo(idOf(key), readers) {
		v.writing.Store(key)
		return nil
	}
	v.writing.Store(nil)
	if len(readers) == 0 {
		return nil // Only the saves that need the key are refused.
	}
	if key, err = v.newWritingKey(ctx, o, readers, inTrust); err != nil {
		return fmt.Errorf("make a key for restricted records: %w", err)
	}
	o.WritingKey, o.WritingFor = key.Bytes(), names
	v.writing.Store(key)
	return v.refresh()
}

// trustees returns the machines that keep a new key while no reader is left, so that a complaint can still be saved.
// They show nothing with it, and pass it on to the next marked machine. They are those that could mark one anyway: the
// main machine or, if that is lost too, all that may take its place.
func (v *Vault) trustees(o *office) []identity.Claims {
	all := slices.DeleteFunc(v.machines(o.scope), func(c identity.Claims) bool { return c.HPKEKey == nil })
	if i := slices.IndexFunc(all, func(c identity.Claims) bool { return c.Role == identity.RoleBox }); i >= 0 {
		return all[i : i+1]
	}
	return all
}

// newWritingKey makes a key pair, and forgets its private half as soon as the grants are durable. A trustee gets
// a second grant, which lets it pass the key on. Nobody can forge that for a key that he doesn't have.
func (v *Vault) newWritingKey(
	ctx context.Context, o *office, readers []identity.Claims, inTrust bool,
) (*ecdh.PublicKey, error) {
	key, err := identity.NewAgreementKey(v.cfg.Rand)
	if err != nil {
		return nil, err
	}
	if err := v.grant(ctx, o, readers, key); err != nil || !inTrust {
		return key.PublicKey(), err
	}
	grants := make([][]byte, len(readers))
	for i, trustee := range readers {
		if grants[i], err = newGrant(trustInfo, o.scope, key, trustee); err != nil {
			return nil, err
		}
	}
	return key.PublicKey(), v.save(ctx, o, engine.CopyAuthor, fieldGrant, grants...)
}

// grant saves the grants that readers lack of some keys. The leaders are told of a server that gets its first.
func (v *Vault) grant(ctx context.Context, o *office, readers []identity.Claims, keys ...*ecdh.PrivateKey) error {
	for _, reader := range readers {
		var grants [][]byte
		for _, key := range keys {
			if o.isGranted(idOf(key.PublicKey()), reader.Device) {
				continue
			}
			g, err := newGrant(grantInfo, o.scope, key, reader)
			if err != nil {
				return err
			}
			grants = append(grants, g)
		}
		isNew := !slices.ContainsFunc(o.grants, func(g grant) bool { return g.reader() == reader.Device })
		if len(grants) > 0 && isNew && reader.Role == identity.RoleHub && !v.isServer() {
			err := v.tell(ctx, "Máy chủ “%s” của tỉnh từ nay đọc được các hồ sơ hạn chế người xem.",
				"The province's server “%s” can read restricted records from now on.", reader.Name)
			if err != nil {
				return err
			}
		}
		if err := v.save(ctx, o, engine.CopyAuthor, fieldGrant, grants...); err != nil {
			return err
		}
	}
	return nil
}

func (v *Vault) tell(ctx context.Context, vi, en string, args ...any) error {
	text := node.Textf(vi, en, args...)
	return v.cfg.Notify(ctx, notices.Notice{Text: text, Leaders: true})
}

// Follow takes in the lists and grants that have arrived.
func (v *Vault) Follow(context.Context) error {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.refresh()
}

// Share grants the keys that this machine holds to the readers that lack them.
func (v *Vault) Share(ctx context.Context) error {
	v.mu.Lock()
	defer v.mu.Unlock()
	if err := v.refresh(); err != nil {
		return err
	}
	for _, o := range v.offices {
		if err := v.share(ctx, o); err != nil {
			return err
		}
	}
	return nil
}

func (v *Vault) share(ctx context.Context, o *office) error {
	if err := v.tellOfProvince(ctx, o); err != nil {
		return err
	}
	if err := v.reconcile(ctx, o); err != nil || len(o.grants) == 0 {
		return err
	}
	readers := v.readers(o)
	if v.isServer() && o.Marks.Restarted {
		readers = slices.DeleteFunc(readers, func(c identity.Claims) bool { return c.Role != identity.RoleHub })
	}
	keys := slices.Collect(maps.Values(o.private))
	if !v.reads(o) {
		keys = v.strandedKeys(o, readers)
	}
	return v.grant(ctx, o, readers, keys...)
}

// strandedKeys returns the keys that were granted to this machine, which isn't marked, and to none of the
// readers. They come from a machine that was away while the marks changed, or that knew of no reader, and nobody could
// read its complaints otherwise. Marks that the office's key has begun again get only the keys that were kept in trust.
func (v *Vault) strandedKeys(o *office, readers []identity.Claims) (keys []*ecdh.PrivateKey) {
	self, info := v.cfg.Self.Claims.Device, grantInfo
	if len(readers) == 0 || v.isLost(self) {
		return nil
	}
	if o.Marks.Restarted {
		info = trustInfo
	}
	for _, g := range o.grants {
		holds := func(c identity.Claims) bool { return o.isGranted(g.key(), c.Device) }
		if g.reader() != self || slices.ContainsFunc(readers, holds) {
			continue
		}
		if key, ok := g.open(info, o.scope, v.cfg.Self.Keys.HPKE); ok {
			keys = append(keys, key)
		}
	}
	return keys
}

// Active implements [engine.Cipher].
func (v *Vault) Active() bool { return v.active.Load() }

var errNoKey = node.Errorf(node.Invalid,
	"Chưa lưu được hồ sơ hạn chế người xem: máy này không biết máy nào giữ được khóa. Hãy ghi ở máy khác.",
	"a restricted record can't be saved, since this machine knows of none that could keep its key; use another machine")

// Encrypt implements [engine.Cipher].
func (v *Vault) Encrypt(label string, plain []byte) ([]byte, error) {
	key := v.writing.Load()
	if key == nil {
		return nil, errNoKey
	}
	padded := slices.Concat(plain, []byte{0x80}, make([]byte, padding-1-len(plain)%padding))
	ciphertext, err := encryptTo(key, valueInfo+label, padded)
	id := idOf(key)
	return append(id[:], ciphertext...), err
}

// Decrypt implements [engine.Cipher].
func (v *Vault) Decrypt(label string, ciphertext []byte) ([]byte, bool) {
	if len(ciphertext) < keyIDSize {
		return nil, false
	}
	padded, _ := decryptWith((*v.private.Load())[keyID(ciphertext)], valueInfo+label, ciphertext[keyIDSize:])
	return bytes.CutSuffix(bytes.TrimRight(padded, "\x00"), []byte{0x80})
}
