package changes

import (
	"encoding/base64"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
)

// position is a reader's place in the feed. Readers treat it as opaque text.
type position struct {
	_     struct{}     `cbor:",toarray"`
	Shape views.Digest // of the collections asked for
	Done  uint64       // the transactions up to this one have been reported
	// Records were read when the store was at Seen, which may be past Done. So this is the
	// transaction that must still be in its history.
	Seen  uint64
	Mark  mark
	After []byte // while all records are listed: the place of the last one
}

func (p position) text() (string, error) {
	b, err := wire.Marshal(p)
	return base64.RawURLEncoding.EncodeToString(b), err
}

func parse(text string) (p position, err error) {
	b, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || wire.Unmarshal(b, 256, &p) != nil || p.Done > p.Seen {
		return p, node.Errorf(node.Invalid, "Vị trí không đọc được. Hãy gửi nguyên vị trí của câu trả lời trước, hoặc để trống để bắt đầu lại.",
			"the position can't be read; send that of the last answer as it was, or none to start again")
	}
	return p, nil
}

// shapeOf returns a digest of the parts of the pack that decide how the collections' records are read.
func shapeOf(p *schema.Pack, collections []*schema.Collection) (views.Digest, error) {
	var all []any
	for _, c := range collections {
		all = append(all, c.ID, c.Secret)
		for _, f := range c.Fields {
			all = append(all, f.ID, f.Name, f.Type, f.Kind, f.Policy, f.KeptBy)
		}
	}
	return views.DigestOf(p, all)
}
