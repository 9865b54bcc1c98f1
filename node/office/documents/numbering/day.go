package numbering

import (
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/records/engine"
)

var errClockInDoubt = node.Errorf(node.Conflict,
	"Ngày giờ của máy này chưa chắc đúng. Hãy xác nhận ngày giờ trước, rồi mới xác nhận số cuối.",
	"this machine's date is in doubt; confirm the time first, and then the last number")

// dayFor returns the day on which a waiting document is numbered, or false if no trusted clock gives one that may
// follow the series' last number.
func (s *Service) dayFor(sr series, v *engine.View) (day string, ok bool) {
	own := s.cfg.Clock.Status()
	at, ok := own.Now, true
	if own.Doubt != "" {
		at, ok = s.trustedRequest(v.Cells[sr.register.Numbering.Asked], own)
	}
	day = s.dayOf(at)
	return day, ok && sr.clockState(day) == Ready
}

// trustedRequest returns when a number was asked for, and whether a holder in doubt may take that day.
//
// If the doubt is only that two clocks differ, the wrong one may be the requester's, which couldn't know that while it
// was apart. So the request must then be fresh by the peer's time, or be of the holder's own day anyway.
func (s *Service) trustedRequest(asked engine.CellView, own clock.Status) (time.Time, bool) {
	for _, request := range asked.Siblings {
		if ms, ok := request.Value.(int64); ok && request.Shown && !request.Uncertain {
			at := time.UnixMilli(ms)
			isFresh := own.Peer != nil && own.Peer.Time.Sub(at).Abs() <= clock.Tolerance
			isAhead := own.Peer != nil && at.Sub(own.Peer.Time) > clock.Tolerance
			return at, own.Held() && !isAhead || isFresh || s.dayOf(at) == s.dayOf(own.Now)
		}
	}
	return time.Time{}, false
}
