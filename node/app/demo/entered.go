package demo

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/feature/officestatus"
)

// enter adds the administrator's notes: made-up regions, power feeders and network lines, a storm and a theft.
func (s *story) enter(all []*neighbour) error {
	watch, today := s.past.Watch(), midnight(s.now)
	storm := officestatus.Notice{Kind: "storm", Text: "Mưa lũ làm sạt đường, đổ cột", FromMS: today.AddDate(0, 0, -2).UnixMilli(), UntilMS: today.Add(64 * time.Hour).UnixMilli()}
	for _, n := range all {
		switch {
		case n.storm:
			storm.Communes = append(storm.Communes, n.office.Commune.Code)
		case n.stolen:
			*s.clock = s.now.AddDate(0, 0, -1)
			if err := watch.ReportLost(n.machines[0].keys.Device().String(), true); err != nil {
				return err
			}
		}
	}
	if err := s.importSites(all); err != nil || storm.Communes == nil {
		return err
	}
	return watch.Announce(storm)
}

func (s *story) importSites(all []*neighbour) error {
	table := []string{"Mã xã,Khu vực,Đường điện,Đường truyền"}
	for i, n := range all {
		feeder := fmt.Sprintf("Lộ %d", 372+i/8)
		if n.valley {
			feeder = "Lộ 371"
		}
		region := cmp.Or(n.region, 1+s.draw.IntN(3))
		table = append(table, fmt.Sprintf("%s,%d,%s,Tuyến cáp %d", n.office.Commune.Code, region, feeder, 1+i/20))
	}
	_, err := s.past.Watch().ImportSites([]byte(strings.Join(table, "\n")))
	return err
}
