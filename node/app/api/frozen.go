package api

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
)

// checkFrozen refuses to delete a frozen record, or to change what is frozen in it.
func (s *server) checkFrozen(ctx context.Context, change engine.Change) error {
	c, ok := s.Pack().Collection(change.Collection)
	if !ok || c.Frozen == nil || change.Record == nil || change.Restore {
		return nil
	}
	v, err := s.Unfiltered.Get(ctx, c.ID, *change.Record)
	if err != nil {
		return err
	}
	if change.Delete && c.IsFrozen(v.Values) {
		return node.Errorf(node.Conflict,
			"Văn bản đã ký thì không xóa được. Hãy trả lại để sửa, hoặc thu hồi nếu đã ban hành.",
			"a signed document can't be deleted; send it back, or withdraw it if it was issued")
	}
	return c.RefuseFrozen(v.Values, change.Values, v.Conflicts)
}
