package keyring

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node"
)

// Ring is an opened key file: the keys, and the right to change the slots. Its
// changes are durable when they return, and a crash within one leaves the slots as
// they were or as they should be. One goroutine uses it at a time.
type Ring struct {
	dir  string
	rand io.Reader
	file *file
	keys map[uint64]Keys // by number: one, or two while the data key is changed
}

// Exists reports whether a directory has a key file.
func Exists(dir string) (bool, error) {
	for _, name := range []string{FileName, CopyName} {
		_, err := os.Stat(filepath.Join(dir, name))
		if !errors.Is(err, fs.ErrNotExist) {
			return err == nil, err
		}
	}
	return false, nil
}

// Create makes a key file with a new store id, a new data key and one slot, which has the label and is opened by first.
// It fails if dir already has a key file, because replacing that would lose all data.
func Create(dir string, first Secret, label string, rand io.Reader) (_ *Ring, err error) {
	unlock, err := lock(dir)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, unlock()) }()
	if is, err := Exists(dir); is || err != nil {
		return nil, errors.Join(err, node.Errorf(node.Conflict, "Thư mục %s đã có tệp khóa.", "the directory %s already has a key file", dir))
	}
	var k Keys
	for _, b := range [][]byte{k.StoreID[:], k.Data[:]} {
		if _, err := io.ReadFull(rand, b); err != nil {
			return nil, fmt.Errorf("draw the data key: %w", err)
		}
	}
	r := &Ring{dir: dir, rand: rand, keys: map[uint64]Keys{1: k}, file: &file{}}
	b, err := r.newSlot(1, first, label)
	if err != nil {
		return nil, err
	}
	return r, r.put([]*block{b})
}

// Open unlocks the key file with any secret that fits a slot. It always tries the slots that need no secret, and tries
// passwords last. It repairs copies that a crash or a bad sector made differ. Errors are meant for the user:
// node.NotFound (no file), node.Damaged or node.Unauthenticated (no secret fits).
func Open(dir string, rand io.Reader, secrets ...Secret) (_ *Ring, err error) {
	if is, err := Exists(dir); !is {
		return nil, errors.Join(err, missing(dir))
	}
	unlock, err := lock(dir)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, unlock()) }()
	f, err := readFile(dir)
	if err != nil {
		return nil, err
	}
	r := &Ring{dir: dir, rand: rand, file: f}
	if r.keys, err = f.openIn(dir, secrets); err != nil {
		return nil, err
	}
	return r, errors.Join(f.heal(dir), sweep(dir))
}

// ReadOnly is like [Open], but writes nothing, so that it works on a backup's medium. Don't change the ring it returns.
func ReadOnly(dir string, secrets ...Secret) (*Ring, error) {
	f, err := readFile(dir)
	if err != nil {
		return nil, err
	}
	keys, err := f.openIn(dir, secrets)
	if err != nil {
		return nil, err
	}
	return &Ring{dir: dir, file: f, keys: keys}, nil
}

// Secret returns a secret that opens this key file again, whatever becomes of its slots, until the data key is changed.
// It is the data key, and must stay in memory.
func (r *Ring) Secret() Secret {
	return Secret{Kind: Opened, key: r.Keys().Data, store: r.Keys().StoreID, number: r.numbers()[0]}
}

// holds reports whether s, a secret of kind Opened, is this key file's only data key.
func (f *file) holds(s Secret) bool {
	return s.Kind == Opened && s.store == f.slots[0].StoreID && !f.rotating() && s.number == f.slots[0].Wraps[0].Number
}

func sweep(dir string) error {
	return errors.Join(atomicfile.Sweep(filepath.Join(dir, FileName)), atomicfile.Sweep(filepath.Join(dir, CopyName)))
}

// open returns the data keys, by number, from a slot that one of the secrets opens. It tries cheap kinds first. During
// a key rotation it prefers a slot that holds both keys.
func (f *file) open(secrets []Secret) (map[uint64]Keys, error) {
	if i := slices.IndexFunc(secrets, f.holds); i >= 0 {
		return map[uint64]Keys{secrets[i].number: {StoreID: secrets[i].store, Data: secrets[i].key}}, nil
	}
	secrets = append([]Secret{BesideSecret()}, secrets...)
	slices.SortStableFunc(secrets, func(a, b Secret) int { return cost(a.Kind) - cost(b.Kind) })
	var best map[uint64]Keys
	for _, s := range secrets {
		for _, b := range f.slots {
			if b.Kind != s.Kind || best != nil && len(b.Wraps) <= len(best) {
				continue
			}
			opened, err := b.open(s)
			if errors.Is(err, errSecret) {
				continue
			}
			if err != nil {
				return nil, err
			}
			best = map[uint64]Keys{}
			for number, key := range opened {
				best[number] = Keys{StoreID: b.StoreID, Data: key}
			}
		}
	}
	if best == nil {
		return nil, f.closed(secrets)
	}
	return best, nil
}

func cost(k Kind) int {
	if k == Password {
		return 1
	}
	return 0
}

// closed returns the error that explains why no slot opened, and what would open one.
func (f *file) closed(secrets []Secret) error {
	given := func(k Kind) bool { return slices.ContainsFunc(secrets, func(s Secret) bool { return s.Kind == k }) }
	has := func(k Kind) bool { return slices.ContainsFunc(f.slots, func(b *block) bool { return b.Kind == k }) }
	takesPasswords := has(Password) || has(Shared)
	switch {
	case given(Sheet) && has(OfficeSheet) && !has(Sheet):
		return errNotOfficeCode
	case given(Sheet):
		return node.Errorf(node.Unauthenticated,
			"Mã này không mở được dữ liệu của máy này. Có thể đó là tờ khôi phục cũ, hoặc của máy khác.",
			"this code doesn't open this machine's data; it may be of an older recovery sheet, or of another machine")
	case takesPasswords && given(Password):
		return node.Errorf(node.Unauthenticated, "Mật khẩu của kho không đúng. Hãy chạy lại và gõ lại.", "the store's password is wrong; try again")
	case has(KeyFile) && given(KeyFile), has(Environment) && given(Environment):
		return node.Errorf(node.Unauthenticated, "Khóa được đưa không phải của kho này. Hãy tìm đúng tệp hoặc biến giữ khóa; `vungxa keys list` cho thấy các cách mở.", "the key given is not this store's; look for the right file or variable (`vungxa keys list` shows what opens it)")
	case takesPasswords:
		return node.Errorf(node.Unauthenticated,
			"Kho này mở bằng mật khẩu. Hãy chạy lệnh ở cửa sổ dòng lệnh để được hỏi, hoặc đưa mật khẩu qua --password-stdin.",
			"this store opens with a password; run the command in a terminal to be asked, or pass it with --password-stdin")
	case has(KeyFile):
		return node.Errorf(node.Unauthenticated,
			"Kho này mở bằng tệp khóa để ở nơi khác. Hãy cắm thiết bị giữ tệp đó và chạy với --key-file TỆP.",
			"this store opens with a key file that is kept elsewhere; plug in what holds it and run with --key-file FILE")
	case has(Environment):
		return node.Errorf(node.Unauthenticated,
			"Kho này mở bằng khóa trong biến môi trường hoặc systemd credential. Hãy đặt VUNGXA_KEY, hoặc chạy với --key-env TÊN.",
			"this store opens with a key in an environment variable or a systemd credential; set VUNGXA_KEY, or run with --key-env NAME")
	}
	if has(OfficeSheet) && !has(Sheet) {
		return node.Errorf(node.Unauthenticated,
			"Hãy gõ mật khẩu của bạn, hoặc mã mà máy chính cấp cho máy này.",
			"type your password, or a code that the main machine has made for this one")
	}
	if has(Sheet) {
		return node.Errorf(node.Unauthenticated, "Chưa ai có mật khẩu mở được kho này. Hãy gõ mã trên tờ khôi phục.",
			"nobody has a password that opens this store yet; type the code on the recovery sheet")
	}
	return node.Errorf(node.Damaged,
		"Không cách nào trong tệp khóa mở được kho; tệp có thể đã hỏng. Hãy chép lại một bản cất giữ của tệp này.",
		"no slot of the key file opens; it may be damaged: put back a kept copy of it")
}

// Keys returns the store's keys. During a rotation of the data key these are the old ones; see Rotating. A slot that
// the rotation drops has only those.
func (r *Ring) Keys() Keys { return r.keys[r.numbers()[0]] }

func (r *Ring) numbers() (n []uint64) {
	for k := range r.keys {
		n = append(n, k)
	}
	slices.Sort(n)
	return n
}

// Add adds a key slot that the secret opens, and returns the slot's number.
func (r *Ring) Add(s Secret, label string) (int, error) {
	var added *block
	err := r.change(func(slots []*block) ([]*block, error) {
		n := r.free()
		if n == 0 {
			return nil, errFull
		}
		var err error
		added, err = r.newSlot(n, s, label)
		return append(slots, added), err
	})
	if err != nil {
		return 0, err
	}
	return int(added.Slot), nil
}

// Swap adds a key slot that s opens, and removes the slots for which replaces returns true, in one step.
func (r *Ring) Swap(s Secret, label string, replaces func(Slot) bool) error {
	return r.change(func(slots []*block) ([]*block, error) {
		number := r.free()
		slots = slices.DeleteFunc(slots, func(b *block) bool {
			gone := replaces(b.describe())
			if gone {
				number = b.Slot
			}
			return gone
		})
		if number == 0 {
			return nil, errFull
		}
		added, err := r.newSlot(number, s, label)
		slots = append(slots, added)
		if err == nil {
			slices.SortFunc(slots, func(a, b *block) int { return int(a.Slot) - int(b.Slot) })
		}
		return slots, err
	})
}

var errFull = node.Errorf(node.Conflict, "Tệp khóa đã đủ %d cách mở; hãy bỏ bớt một cách.",
	"the key file has all its %d slots; remove one", SlotsMax)

// free returns the lowest unused slot number, or 0 if there is none. A damaged slot's number counts as used.
func (r *Ring) free() uint8 { return lowestFree(r.file.mask) }

func lowestFree(used uint16) uint8 {
	for n := uint8(1); n <= SlotsMax; n++ {
		if used&(1<<(n-1)) == 0 {
			return n
		}
	}
	return 0
}

// Remove deletes a slot, damaged or not, unless it is the last that this program can open. The old bytes stay on the
// disk until overwritten, and someone with the secret and a copy of the old file can open the data until the data key
// is rotated.
func (r *Ring) Remove(slot int) error {
	return r.change(func(slots []*block) ([]*block, error) {
		if slot < 1 || slot > SlotsMax || r.file.mask&(1<<(slot-1)) == 0 {
			return nil, noSlot(slot)
		}
		left := slices.DeleteFunc(slots, func(b *block) bool { return int(b.Slot) == slot })
		if !slices.ContainsFunc(left, func(b *block) bool { return kindNames[b.Kind] != "" }) {
			return nil, node.Errorf(node.Conflict,
				"Đây là cách cuối cùng mở được kho; bỏ đi thì không ai mở được nữa. Hãy thêm cách khác trước.",
				"this is the last slot that opens the store; without it nobody could: add another one first")
		}
		return left, nil
	})
}

func noSlot(slot int) error {
	return node.Errorf(node.NotFound, "Tệp khóa không có cách mở số %d. `vungxa keys list` cho thấy các cách mở.",
		"the key file has no slot %d; `vungxa keys list` shows them", slot)
}

// Replace gives a slot another secret of any kind, in one step. It refuses the slot of the shared passwords.
func (r *Ring) Replace(slot int, s Secret) error {
	return r.change(func(slots []*block) ([]*block, error) {
		i := slices.IndexFunc(slots, func(b *block) bool { return int(b.Slot) == slot })
		if i < 0 {
			return nil, noSlot(slot)
		}
		if slots[i].Kind == Shared {
			return nil, errReplacesShared
		}
		b, err := r.newSlot(uint8(slot), s, slots[i].Label)
		slots[i] = b
		return slots, err
	})
}

// SlotOf is the number of a slot that a secret opens, or 0.
func (r *Ring) SlotOf(s Secret) (int, error) {
	for _, b := range r.file.slots {
		if b.Kind != s.Kind {
			continue
		}
		_, err := b.open(s)
		if err == nil {
			return int(b.Slot), nil
		}
		if !errors.Is(err, errSecret) {
			return 0, err
		}
	}
	if s.Kind == Password {
		if shared, ok := r.file.readHolders(r.dir).secretOf(s); ok {
			return r.SlotOf(shared)
		}
	}
	return 0, nil
}

// newSlot creates key slot number n, which holds all of the ring's data keys encrypted under the secret.
func (r *Ring) newSlot(n uint8, s Secret, label string) (*block, error) {
	if len(label) > LabelMax {
		return nil, node.Errorf(node.Invalid, "Nhãn dài quá %d byte.", "the label is longer than %d bytes", LabelMax)
	}
	p, err := newParams(s, r.rand)
	if err != nil {
		return nil, err
	}
	b := &block{Format: format, StoreID: r.Keys().StoreID, Slot: n, Kind: s.Kind, Label: label, Params: p}
	var wrapping []byte
	if s.Kind.hasRecipient() {
		var keys []Keys
		for _, number := range r.numbers() {
			keys = append(keys, r.keys[number])
		}
		wrapping, err = addRecipient(&b.Params, s, keys, r.rand)
	} else {
		wrapping, err = s.wrappingKey(p)
	}
	if err != nil {
		return nil, err
	}
	for _, number := range r.numbers() {
		if err := b.seal(wrapping, number, r.keys[number].Data, r.rand); err != nil {
			return nil, err
		}
	}
	return b, nil
}

// change replaces the key file's slots with those that to returns, unless another process has changed the file. to may
// keep slots but must not alter one. It isn't given those damaged in both copies, which are dropped.
func (r *Ring) change(to func([]*block) ([]*block, error)) error {
	if r.file.rotating() && len(r.keys) < 2 {
		return node.Errorf(node.Conflict,
			"Khóa dữ liệu đang được đổi dở. Hãy mở bằng một cách được giữ lại để `vungxa keys rotate` làm nốt.",
			"a change of the data key is unfinished; open with a slot that stays, "+
				"and let `vungxa keys rotate` finish it")
	}
	return r.rewrite(to)
}

// rewrite is like change, but also works during a key rotation in which the ring lacks one of the two data keys.
func (r *Ring) rewrite(to func([]*block) ([]*block, error)) (err error) {
	unlock, err := lock(r.dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, unlock()) }()
	now, err := readFile(r.dir)
	if err != nil {
		return err
	}
	if now.revision != r.file.revision {
		return node.Errorf(node.Conflict, "Tệp khóa vừa bị một lệnh khác thay đổi. Hãy làm lại.", "another command has just changed the key file; do it again")
	}
	slots, err := to(slices.Clone(r.file.slots))
	if err != nil {
		return err
	}
	return r.put(slots)
}

// put writes slots as the key file's next revision. It writes copies, so the ring is unchanged if writing fails.
func (r *Ring) put(slots []*block) error {
	next := make([]*block, len(slots))
	for i, b := range slots {
		c := *b
		next[i] = &c
	}
	if err := write(drivefs.Local, r.dir, r.file.revision+1, next); err != nil {
		return err
	}
	r.file = merge(next)
	r.file.sound = true
	return nil
}
