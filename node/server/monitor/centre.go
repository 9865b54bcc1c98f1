package monitor

import (
	"slices"

	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/sync/fleet"
)

// This file has what is different at the centre, where each "office" is a province and its machines are uplinks.

// alwaysConnected is the schedule of a province, whose servers run day and night.
var alwaysConnected = fleet.Contract{From: 0, To: 24, SilentHours: 2}

func (w *Watch) level() level.Level {
	if w.cfg.AtCentre {
		return level.Centre
	}
	return level.Province
}

// keepCentreNeeds drops the needs of single uplinks, because a province looks after its own servers.
func (o *office) keepCentreNeeds() {
	o.Needs = slices.DeleteFunc(o.Needs, func(need officestatus.OfficeNeed) bool {
		return !trouble.Of(trouble.Code(need.Kind)).AtCentre
	})
}
