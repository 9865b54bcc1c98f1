package keyring

import (
	"cmp"
	"math/bits"
	"slices"

	"github.com/vungxa/vungxa/node"
)

// Slot describes one way to open a store. It can be read without a secret.
type Slot struct {
	Number  int    `json:"slot"`
	Kind    string `json:"kind"` // as Kind.String; "damaged" where neither copy is readable
	Label   string `json:"label"`
	Damaged bool   `json:"damaged"` // it is unreadable in both copies of the key file
}

// Protection summarizes how well a store's key slots protect it, which is as well as the weakest of them.
type Protection struct {
	Class    Class
	StoreID  [16]byte
	Slots    []Slot
	Damaged  bool // a slot is damaged in both copies, or a copy is
	Rotating bool // a change of the data key was begun and not finished
}

// Class is a store's level of protection, named after its weakest kind of slot.
type Class string

// The classes, from the weakest: each is that of its kind of slot. Unknown is that
// of a file whose readable slots a later program wrote.
const (
	ClassNone        Class = "none"
	ClassEnvironment Class = "environment"
	ClassKeyFile     Class = "key-file"
	ClassPassword    Class = "password"
	ClassUnknown     Class = "unknown"
)

var weakest = []Kind{Beside, Environment, KeyFile, Password}

// Says returns a sentence for the user about what the class does and doesn't protect from.
func (c Class) Says() node.Text {
	switch c {
	case ClassNone:
		return node.Text{
			VI: "Máy chưa được bảo vệ: ai lấy được ổ cứng sẽ đọc được dữ liệu.",
			EN: "This machine isn't protected: whoever takes its disk can read the data.",
		}
	case ClassEnvironment:
		return node.Text{
			VI: "Khóa do môi trường của máy trao khi khởi động: bảo vệ tốt bằng nơi giữ khóa đó, và không hơn nếu nơi đó ở cùng đĩa.",
			EN: "The machine's environment provides the key at start: the data are as safe as the place where it is kept, and not safe from whoever takes both.",
		}
	case ClassKeyFile:
		return node.Text{
			VI: "Khóa ở tệp để nơi khác: bảo vệ đĩa bị lấy đi, nếu thiết bị giữ tệp không bị lấy cùng.",
			EN: "The key is in a file kept elsewhere: it protects a stolen disk, unless what holds the file is stolen with it.",
		}
	case ClassPassword:
		return node.Text{
			VI: "Mật khẩu mở kho: bảo vệ đĩa bị lấy đi, tốt bằng mật khẩu đó; không bảo vệ máy đang chạy.",
			EN: "A password opens the store: a strong one protects a stolen disk, but no password protects a running machine.",
		}
	}
	return node.Text{VI: "Không đọc được kho được bảo vệ bằng gì.", EN: "It isn't known what protects the store, because the key file can't be read."}
}

// Read describes the key slots in a directory without opening any.
func Read(dir string) (Protection, error) {
	f, err := readFile(dir)
	if err != nil {
		return Protection{Class: ClassUnknown, Damaged: node.CodeOf(err) == node.Damaged}, err
	}
	return f.protection(), nil
}

// Protection describes the ring's slots and the protection that they give.
func (r *Ring) Protection() Protection { return r.file.protection() }

// Has reports whether the store has a key slot of a kind, such as a password or a recovery sheet.
func (p Protection) Has(kind Kind) bool {
	return slices.ContainsFunc(p.Slots, func(s Slot) bool { return s.Is(kind) })
}

// HasSheet reports whether a recovery sheet can open the store: the machine's own, or its office's.
func (p Protection) HasSheet() bool { return p.Has(Sheet) || p.Has(OfficeSheet) }

// Is reports whether the slot is of a kind.
func (s Slot) Is(kind Kind) bool { return s.Kind == kind.String() }

func (b *block) describe() Slot {
	return Slot{Number: int(b.Slot), Kind: b.Kind.String(), Label: b.Label}
}

func (f *file) rotating() bool {
	return slices.ContainsFunc(f.slots, func(b *block) bool { return len(b.Wraps) > 1 })
}

func (f *file) protection() Protection {
	p := Protection{Class: ClassUnknown, StoreID: f.slots[0].StoreID, Damaged: !f.sound, Rotating: f.rotating()}
	if slices.ContainsFunc(f.slots, func(b *block) bool { return b.Kind == Sheet || b.Kind == OfficeSheet }) {
		p.Class = ClassPassword // A person has to type it.
	}
	for _, k := range slices.Backward(weakest) {
		if slices.ContainsFunc(f.slots, func(b *block) bool { return b.Kind == k }) {
			p.Class = Class(k.String())
		}
	}
	lost := f.mask
	for _, b := range f.slots {
		p.Slots = append(p.Slots, b.describe())
		lost &^= 1 << (b.Slot - 1)
	}
	for ; lost != 0; lost &= lost - 1 {
		p.Slots = append(p.Slots, Slot{Number: bits.TrailingZeros16(lost) + 1, Kind: "damaged", Damaged: true})
	}
	slices.SortFunc(p.Slots, func(a, b Slot) int { return cmp.Compare(a.Number, b.Number) })
	return p
}
