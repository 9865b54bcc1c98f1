package rules

import (
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
)

// refuseOutranked returns an error if a draft, whose record has the values, would have no effect. Of two rules with the
// same subject and first day the one with the later date counts, even if that date is wrong.
func (b *Book) refuseOutranked(d Draft, values map[string]any) error {
	kind, c, ok := b.kind(d.Kind)
	if !ok || b.Now == nil {
		return nil
	}
	drafted, _ := kind.ruled(c, values)
	futureMS := b.Now().Add(time.Hour).UnixMilli()
	rivals, err := stored.Where(b.Engine, func(p engine.Placed) bool {
		if p.MadeMS < futureMS || collectionOf(p.Values) != d.Kind {
			return false
		}
		w, readable := kind.ruled(c, p.Values)
		return readable && !w.isWithdrawn() && w.From == drafted.From &&
			kind.subject("", w.Values) == kind.subject("", drafted.Values) &&
			idOf(p.Values) != idOf(values) && listedID(p.Values) != d.Replaces &&
			(len(d.Communes) == 0 || slices.Contains(d.Communes, downlink.CommuneOf(p.Scope)))
	})
	if err != nil || len(rivals) == 0 {
		return err
	}
	return node.Errorf(node.Conflict,
		"Đã có quy định về cùng việc này, áp dụng từ cùng ngày, nhưng ngày gửi lại ở tương lai do đồng hồ sai. "+
			"Hãy sửa hoặc rút quy định đó.",
		"a rule on this subject begins on the same day, and a wrong clock has dated it in the future; "+
			"change or withdraw that rule")
}
