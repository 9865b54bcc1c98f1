package replica

import (
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/reconcile"
)

var whyStuck = reconcile.Text{
	VI: "Sau khi xóa dữ liệu cá nhân, một số lần lưu trở nên quá lớn đối với bản cũ của máy kia. Hãy cập nhật máy đó.",
	EN: "After personal data were erased, some saves are too large for the other machine's older release. Update it.",
}

// noteStuck keeps the logs for reconcile.Config.Stuck, and reports whether the session that ended with err has named
// one. They are forgotten when a session ends in another way, since the peer may have been updated.
func (p *peer) noteStuck(err error) bool {
	if refusal, ok := errors.AsType[*reconcile.Refusal](err); ok {
		if at, stuck := refusal.StuckAt(); stuck && len(p.stuck) < reconcile.MaxDeclined {
			if p.stuck == nil {
				p.stuck = map[crdt.LogID]uint64{}
			}
			p.stuck[at.Log] = at.Seq
			return true
		}
	}
	p.stuck = nil
	return false
}
