package monitor

import (
	"cmp"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/sync/fleet"
)

// troubles returns the needs that a machine has reported, and those that follow from its measurements. An older program
// reports only the latter.
func (m *Machine) troubles(now time.Time) (all []officestatus.OfficeNeed) {
	sinceMS := map[trouble.Code]int64{}
	for _, code := range trouble.Set(m.Last.Codes).Codes() {
		sinceMS[code] = min(m.CodesSinceMS[uint64(trouble.SetOf(code))], now.UnixMilli())
	}
	for kind, since := range m.Needs(now) {
		sinceMS[trouble.Code(kind)] = since
	}
	for code, since := range sinceMS {
		if t := trouble.Of(code); !t.IsNeed() || m.NotInUse && !t.Loss {
			continue
		}
		need := m.need(code, since, 0)
		switch code {
		case trouble.Disk:
			need.Value = int(m.Last.Full)
			if days, ok := m.DiskDays(); ok {
				need.Days = &days
			}
		case trouble.Clock:
			need.Value = int(m.Last.AheadMin)
		case trouble.Damage:
			need.Value = int(m.Last.Damaged)
		case trouble.Refused:
			need.Value = int(m.Last.Refused)
		case trouble.Files:
			need.Value = int(m.Last.LostFiles)
		}
		all = append(all, need)
	}
	return all
}

// describe completes needs from their declarations, and sorts them. It drops those that another need of the same
// machine explains, and keeps the first of those that are there twice.
func describe(needs []officestatus.OfficeNeed, at level.Level) (described []officestatus.OfficeNeed) {
	causes := map[string][]trouble.Code{} // by device
	for _, need := range needs {
		causes[need.Device] = append(causes[need.Device], trouble.Code(need.Kind))
	}
	for device, codes := range causes {
		causes[device] = trouble.Causes(codes)
	}
	for _, need := range needs {
		t := trouble.Of(trouble.Code(need.Kind))
		i := slices.Index(causes[need.Device], t.Code)
		if i < 0 {
			continue
		}
		causes[need.Device] = slices.Delete(causes[need.Device], i, i+1)
		need.Rank, need.Gravity, need.Mender = trouble.Rank(t.Code), string(t.Gravity), string(t.Mender)
		need.Text, need.Advice = t.Title(at, need.Version, need.Value), t.Advice
		described = append(described, need)
	}
	slices.SortStableFunc(described, func(a, b officestatus.OfficeNeed) int {
		return cmp.Or(cmp.Compare(a.Rank, b.Rank), cmp.Compare(a.Kind, b.Kind))
	})
	return described
}

// serverTroubles returns this server's own troubles. Its clock is left to [Watch.ClockLoop].
func (s *survey) serverTroubles() []officestatus.OfficeNeed {
	server := Machine{Machine: s.Hub}
	return slices.DeleteFunc(describe(server.troubles(s.Now), s.level), func(need officestatus.OfficeNeed) bool {
		return need.Kind == string(fleet.TroubleClock)
	})
}
