package rules

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Letter is a validated rule that can be stored, and sent to communes in waves.
type Letter struct {
	ID, Kind, From, Until, Basis, By string
	Content                          string `json:"-"` // as long as a field may be, so it is kept apart
	Everyone                         bool   // also for communes that join later
}

// Letter validates a draft and returns it as a Letter. It refuses a replacement, since the old rule ends everywhere at
// once.
func (b *Book) Letter(by string, d Draft) (Letter, error) {
	if d.Replaces != "" {
		return Letter{}, node.Errorf(node.Invalid, "Bản sửa của một quy định đi tới mọi xã cùng lúc. Muốn gửi theo đợt, hãy thêm một quy định mới.",
			"a change to a rule goes to all communes at once; to send it in waves, add a new rule")
	}
	values, err := b.record(d)
	v := fields.Values(values...)
	return Letter{
		ID: listedID(v), Kind: d.Kind, From: stored.From.Get(v), Until: stored.Until.Get(v), Basis: stored.Basis.Get(v),
		By: by, Content: stored.Content.Get(v), Everyone: len(d.Communes) == 0,
	}, err
}

// Post sends the rule in l to the communes with the given codes.
func (b *Book) Post(ctx context.Context, l Letter, communes []string) error {
	values, err := stored.Parse(b.Pack, stored.Kind.Set(storedKind(l.Kind, l.Content)), stored.From.Set(l.From),
		stored.Until.Set(l.Until), stored.Basis.Set(l.Basis), stored.Content.Set(l.Content), stored.By.Set(l.By))
	if err != nil {
		return err
	}
	out := downlink.NewOutbox(stored, l.By)
	for _, c := range b.Communes {
		if slices.Contains(communes, c.Code) {
			out.Add(downlink.ScopeOf(c.Code), newEdition(values))
		}
	}
	return out.Send(ctx, b.SaveIn)
}

// KeyOf returns the key that a rule's record has in the scope of each commune.
func KeyOf(values map[string]any) string { return idOf(values) }

// TitleOf tells a rule's record from others: by its name, if its kind has one, its first day and its basis.
func TitleOf(values map[string]any) string {
	var content struct{ Ten string }
	_ = json.Unmarshal([]byte(stored.Content.Get(values)), &content) // The day and the basis will do otherwise.
	from, _ := time.Parse(time.DateOnly, stored.From.Get(values))    // The pack requires a date.
	return strings.TrimSpace(fmt.Sprintf("%s %s (%s)", content.Ten, from.Format("02/01/2006"), stored.Basis.Get(values)))
}

// Holders lists the communes that a rule was sent to, and for which it still stands as it was sent.
func (b *Book) Holders(id string) (communes []string, err error) {
	copies, err := b.copiesOf(id)
	for _, p := range copies {
		communes = append(communes, downlink.CommuneOf(p.Scope))
	}
	return communes, err
}
