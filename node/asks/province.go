package asks

import (
	"context"
	"encoding/hex"
	"fmt"
	"io"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/places"
)

// Province asks its offices, and answers their requests for help.
type Province struct {
	Reader
	SaveIn func(context.Context, []engine.Save) ([][]crdt.RecordID, error)
	Rand   io.Reader
}

// Send queues an ask with its kind, text, author and due day for some communes, and returns its id.
func (p *Province) Send(ctx context.Context, a Ask, to []places.Commune) (id string, err error) {
	switch {
	case len(to) == 0:
		return "", node.Errorf(node.Invalid, "Chưa có xã nào vào tỉnh.", "no office has joined the province yet")
	case blank(a.Text) && (a.Kind == Question || a.Kind == Message):
		return "", errNoText
	case a.Due < p.today():
		return "", node.Errorf(node.Invalid, "Hạn trả lời phải từ hôm nay trở đi.", "the reply can't be due before today")
	}
	var drawn [8]byte
	if _, err := io.ReadFull(p.Rand, drawn[:]); err != nil {
		return "", fmt.Errorf("draw an id: %w", err)
	}
	id = hex.EncodeToString(drawn[:])
	saves := make([]engine.Save, len(to))
	for i, c := range to {
		values := map[string]any{"Dot": id, "Loai": a.Kind, "NoiDung": a.Text, "Han": a.Due, "NguoiHoi": a.By}
		if saves[i], err = p.save(a.By, crdt.Scope("c/"+c.Code), engine.Change{Collection: Collection, Values: values}); err != nil {
			return "", err
		}
	}
	_, err = p.SaveIn(ctx, saves)
	return id, err
}

// Withdraw ends an ask. An office that hears of both at once does nothing; replies stay.
func (p *Province) Withdraw(ctx context.Context, by, id string) error {
	a, err := p.Ask(id)
	if err != nil {
		return err
	}
	saves := make([]engine.Save, len(a.Offices))
	for i, o := range a.Offices {
		if saves[i], err = p.save(by, o.record.Scope, engine.Change{Collection: Collection, Record: &o.record.ID, Values: map[string]any{"DaRut": true}}); err != nil {
			return err
		}
	}
	_, err = p.SaveIn(ctx, saves)
	return err
}
