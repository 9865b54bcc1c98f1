package rules

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
)

// Letter is a checked rule that can be kept, and sent to some communes at a time.
type Letter struct {
	ID, Kind, From, Until, Basis, By string
	Content                          string `json:"-"` // as long as a field may be, so it is kept apart
	Everyone                         bool   // also for communes that join later
}

// Letter checks a draft. A replacement can't be one: the old rule ends everywhere at once.
func (b *Book) Letter(by string, d Draft) (Letter, error) {
	if d.Replaces != "" {
		return Letter{}, node.Errorf(node.Invalid, "Bản sửa của một quy định đi tới mọi xã cùng lúc. Muốn gửi theo đợt, hãy thêm một quy định mới.",
			"a change to a rule goes to all communes at once; to send it in waves, add a new rule")
	}
	v, err := b.record(d)
	return Letter{
		ID: listedID(v), Kind: d.Kind, From: text(v, "TuNgay"), Until: text(v, "DenNgay"), Basis: text(v, "CanCu"), By: by,
		Content: text(v, "NoiDung"), Everyone: len(d.Communes) == 0,
	}, err
}

// Post sends a letter to some communes.
func (b *Book) Post(ctx context.Context, l Letter, communes []string) error {
	values, err := b.parse(map[string]any{"Loai": l.Kind, "TuNgay": l.From, "DenNgay": l.Until, "CanCu": l.Basis, "NoiDung": l.Content, "NguoiGui": l.By})
	if err != nil {
		return err
	}
	changes := map[crdt.Scope][]engine.Change{}
	for _, c := range b.Communes {
		if slices.Contains(communes, c.Code) {
			changes[crdt.Scope("c/"+c.Code)] = []engine.Change{{Collection: Collection, Key: idOf(values), Values: values, Anew: true}}
		}
	}
	return b.write(ctx, l.By, changes)
}

// Holders lists the communes that a rule was sent to, and for which it still stands as it was sent.
func (b *Book) Holders(id string) (communes []string, err error) {
	err = b.Engine.EachPlaced(Collection, func(p engine.Placed) error {
		if listedID(p.Values) == id {
			communes = append(communes, communeOf(p))
		}
		return nil
	})
	return communes, err
}
