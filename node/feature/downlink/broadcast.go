package downlink

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Broadcast is a new message for several communes. Each gets one copy, and all copies have the same ID.
//
// The ID is derived from the content and the recipients, so the records themselves say how far an earlier attempt
// came. Sending the same message again writes only the missing copies.
type Broadcast struct {
	Collection fields.Collection
	IDField    fields.Text // where the copies have the message's ID
	Officer    string
	To         []crdt.Scope

	// Content is what makes two messages the same. It must be encodable as JSON, and must leave out whatever differs
	// between an attempt and its retry, such as the time.
	Content any
	// Closed reports whether an earlier message with the same content and recipients is over, for example because it
	// was withdrawn. Sending then begins a new message. complete says whether every recipient has a copy.
	Closed func(copies []engine.Placed, complete bool) bool
	// Copy returns the values of one commune's copy. earlier has those of a copy that an interrupted attempt wrote for
	// another commune, and is nil if there is none.
	Copy func(to crdt.Scope, earlier map[string]any) ([]fields.Value, error)
}

// Send writes the copies that are missing, and returns the message's ID. If only some of them could be written, its
// error says so, and tells the officer to send the message again.
func (b Broadcast) Send(ctx context.Context, records fields.Records, saveIn SaveIn) (id string, err error) {
	b.To = slices.Compact(slices.Sorted(slices.Values(b.To)))
	id, copies, err := b.identify(records)
	if err != nil {
		return "", err
	}
	var earlier map[string]any
	if len(copies) > 0 {
		earlier = copies[0].Values
	}
	out := NewOutbox(b.Collection, b.Officer)
	for _, scope := range b.missing(copies) {
		values, err := b.Copy(scope, earlier)
		if err != nil {
			return "", err
		}
		// The key makes two attempts that overlap write the same record.
		out.Add(scope, b.Collection.Put(id, append(slices.Clip(values), b.IDField.Set(id))...))
	}
	if err := out.Send(ctx, saveIn); err != nil {
		return id, b.explain(records, id, err)
	}
	return id, nil
}

// identify returns the ID of the first message with this content that isn't closed, and the copies that it has.
func (b Broadcast) identify(records fields.Records) (id string, copies []engine.Placed, err error) {
	content, err := json.Marshal([]any{b.Content, b.To})
	if err != nil {
		return "", nil, fmt.Errorf("identify a message: %w", err)
	}
	all, err := b.Collection.List(records)
	if err != nil {
		return "", nil, err
	}
	byID := map[string][]engine.Placed{}
	for _, message := range Group(all, b.IDField.Get) {
		byID[b.IDField.Get(message[0].Values)] = message
	}
	for repeat := 0; ; repeat++ {
		id = fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendf(nil, "%d %s", repeat, content)))
		if copies = byID[id]; len(copies) == 0 || !b.Closed(copies, len(b.missing(copies)) == 0) {
			return id, copies, nil
		}
	}
}

// missing returns the recipients that have no copy.
func (b Broadcast) missing(copies []engine.Placed) []crdt.Scope {
	return slices.DeleteFunc(slices.Clone(b.To), func(scope crdt.Scope) bool {
		return slices.ContainsFunc(copies, func(record engine.Placed) bool { return record.Scope == scope })
	})
}

// explain looks at what a failed attempt has left. It returns nil if every copy was committed after all.
func (b Broadcast) explain(records fields.Records, id string, failure error) error {
	copies, err := b.Collection.Where(records, func(record engine.Placed) bool {
		return b.IDField.Get(record.Values) == id
	})
	switch {
	case err != nil || len(copies) == 0:
		return failure
	case len(b.missing(copies)) == 0:
		return nil
	}
	return node.Errorf(node.Unavailable,
		"Mới gửi được cho %d trong %d xã. Hãy gửi lại đúng nội dung này cho cùng các xã đó; "+
			"xã đã có sẽ không nhận hai lần. Nguyên nhân: %w",
		"it was sent to only %d of %d communes; send the same again to the same communes, "+
			"and none will get it twice: %w", len(copies), len(b.To), failure)
}
