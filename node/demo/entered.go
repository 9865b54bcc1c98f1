package demo

import (
	"fmt"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/api"
)

// enter adds what the administrator knows: made-up regions, feeders and lines, a storm and a theft.
func (s *story) enter(all []*neighbour) error {
	watch, today := s.past.Watch(), midnight(s.now)
	storm := api.Notice{Kind: "storm", Text: "Mưa lũ làm sạt đường, đổ cột", FromMS: today.AddDate(0, 0, -2).UnixMilli(), UntilMS: today.Add(64 * time.Hour).UnixMilli()}
	table := []string{"Mã xã,Khu vực,Đường điện,Đường truyền"}
	for i, n := range all {
		code, feeder := n.office.Commune.Code, fmt.Sprintf("Lộ %d", 372+i/8)
		switch {
		case n.valley:
			feeder = "Lộ 371"
		case n.storm:
			storm.Communes = append(storm.Communes, code)
		case n.stolen:
			*s.clock = s.now.AddDate(0, 0, -1)
			if err := watch.ReportLost(n.machines[0].keys.Device().String(), true); err != nil {
				return err
			}
		}
		table = append(table, fmt.Sprintf("%s,%d,%s,Tuyến cáp %d", code, 1+s.draw.IntN(3), feeder, 1+i/20))
	}
	if _, err := watch.ImportSites([]byte(strings.Join(table, "\n"))); err != nil || storm.Communes == nil {
		return err
	}
	return watch.Announce(storm)
}
