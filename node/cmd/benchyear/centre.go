package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"time"

	"github.com/vungxa/vungxa/node/internal/testkit/loadgen"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/views/figures"
)

// measureCentre has every province send the same sums for a year: those of the half year given, and of the half year
// before with the same numbers. The centre never gets anything by commune, so their number adds no work.
func measureCentre(ctx context.Context, program, dir string, sums map[string][]string, results *table) error {
	provinces := places.Provinces()
	c, err := loadgen.Found(ctx, loadgen.Config{
		Program: program, Dir: filepath.Join(dir, "centre"), Centre: true, Offices: len(provinces), Now: time.Now,
	})
	if err != nil {
		return err
	}
	defer c.Close()
	server, days := c.Members[0], wholeYear(sums)
	for i, uplink := range c.Offices {
		if err := saveSums(uplink, provinces[i], days); err != nil {
			return err
		}
		if err := errors.Join(uplink.Connect(ctx, server), uplink.AwaitReceipt(ctx)); err != nil {
			return err
		}
	}
	page, err := signIn(ctx, server)
	if err != nil {
		return err
	}
	var board struct {
		Reach struct {
			Cover struct{ Provinces, Heard int }
		}
	}
	if err := errors.Join(settle(ctx, server.PID()), page.ask(ctx, overview, "", &board)); err != nil {
		return err
	}
	cover := board.Reach.Cover
	if cover.Provinces != len(provinces) {
		return fmt.Errorf("the centre's overview covers %d of %d provinces", cover.Provinces, len(provinces))
	}
	results.add("The centre", "%d provinces, %s communes, %d days", cover.Provinces, grouped(cover.Heard), len(days))
	err = page.measure(ctx, results, []request{
		{"The overview", overview, ""}, {"Its table of provinces", byCommune, ""},
	})
	results.add("Memory", "%d MiB", ownMemory(server.PID())>>20)
	results.add("Disk", "%d MB", diskUsage(server.Dir)/1e6)
	return err
}

func wholeYear(sums map[string][]string) map[string][]string {
	days := map[string][]string{}
	for name, steps := range sums {
		if day, err := time.Parse(time.DateOnly, name); err == nil {
			days[day.AddDate(0, 0, -182).Format(time.DateOnly)] = steps
		}
	}
	maps.Copy(days, sums)
	return days
}

func saveSums(uplink *loadgen.Office, province places.Commune, days map[string][]string) error {
	for day, steps := range days {
		if err := uplink.Create(figures.Sums, map[string]any{"Ngay": day, "So": steps}); err != nil {
			return err
		}
	}
	cover := fmt.Sprintf(`{"as_of_ms": %d, "heard": %d}`, time.Now().UnixMilli(), places.Count(province.Code))
	return uplink.Create("province_covers", map[string]any{"Tinh": province.Name, "NoiDung": cover})
}
