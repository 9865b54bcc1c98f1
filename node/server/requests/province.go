package requests

import (
	"cmp"
	"context"
	"io"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Province asks its offices, and answers their requests for help.
type Province struct {
	Reader
	SaveIn func(context.Context, []engine.Save) ([][]crdt.RecordID, error)
	Rand   io.Reader // not used: a request's ID is derived from its content
}

// Send queues a request with its kind, text, author and due day for some communes, and returns its ID. Sending the same
// request to the same communes again completes an interrupted attempt, and asks nobody twice.
func (p *Province) Send(ctx context.Context, a Ask, to []places.Commune) (id string, err error) {
	switch {
	case len(to) == 0:
		return "", node.Errorf(node.Invalid, "Chưa có xã nào kết nối với tỉnh.", "no office has joined the province yet")
	case blank(a.Text) && (a.Kind == Question || a.Kind == Message):
		return "", errNoText
	case a.Due < p.today():
		return "", node.Errorf(node.Invalid, "Hạn trả lời phải từ hôm nay trở đi.", "the reply can't be due before today")
	}
	values, err := requests.Parse(p.Pack,
		requests.Kind.Set(a.Kind), requests.Text.Set(a.Text), requests.Due.Set(a.Due), requests.By.Set(a.By))
	if err != nil {
		return "", err
	}
	replied, err := p.replies()
	if err != nil {
		return "", err
	}
	message := downlink.Broadcast{
		Collection: requests.Collection, IDField: requests.Batch, Officer: a.By,
		Content: []string{a.Kind, requests.Text.Get(fields.Values(values...)), a.Due},
		Closed: func(copies []engine.Placed, complete bool) bool {
			return downlink.WithdrawalBegun(copies, requests.Withdrawn) ||
				complete && worthRepeating(askOf(copies, replied, p.today()))
		},
		Copy: func(_ crdt.Scope, earlier map[string]any) ([]fields.Value, error) {
			return append(slices.Clip(values), requests.By.Set(cmp.Or(requests.By.Get(earlier), a.By))), nil
		},
	}
	for _, c := range to {
		message.To = append(message.To, downlink.ScopeOf(c.Code))
	}
	return message.Send(ctx, p.Records, p.SaveIn)
}

// worthRepeating reports whether sending a complete ask again means a new one. People are asked again only once all
// have answered. Machines always are, because their answers go out of date and a second one troubles nobody.
func worthRepeating(a *Ask) bool { return byMachine(a.Kind) || !a.Open }

// Withdraw cancels a request. An office that receives the request and its withdrawal together does nothing. Replies are
// kept.
func (p *Province) Withdraw(ctx context.Context, by, id string) error {
	copies, err := requests.Where(p.Records, func(r engine.Placed) bool { return requests.Batch.Get(r.Values) == id })
	if err != nil || len(copies) == 0 {
		return cmp.Or(err, errNotFound)
	}
	return downlink.Withdraw(ctx, requests, p.SaveIn, by, copies, requests.Withdrawn.Set(true))
}
