package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit/loadgen"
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
	if err := markJoined(ctx, server, provinces); err != nil {
		return err
	}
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
	work, err := sendWork(ctx, page)
	if err != nil {
		return err
	}
	for i, uplink := range c.Offices {
		if err := errors.Join(work.answer(uplink, places.Count(provinces[i].Code)), uplink.AwaitReceipt(ctx)); err != nil {
			return err
		}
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
	err = errors.Join(page.measure(ctx, results, work.pages()), work.check(ctx, page, cover.Heard))
	results.add("Memory", "%d MiB", ownMemory(server.PID())>>20)
	results.add("Disk", "%d MB", diskUsage(server.Dir)/1e6)
	return err
}

// markJoined stores a used invitation for each province. The simulated uplinks were certified without one, and the
// centre neither watches nor writes to a province that hasn't joined.
func markJoined(ctx context.Context, server *loadgen.Server, provinces []places.Commune) error {
	if err := server.Stop(); err != nil {
		return err
	}
	d, err := daemon.New(server.Dir, daemon.Options{
		UI: os.DirFS(server.Dir), Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		return err
	}
	for _, p := range provinces {
		used := fmt.Appendf(nil, `{"commune": %q, "used": {"joined_ms": %d}}`, p.Code, time.Now().UnixMilli())
		err = errors.Join(err, d.Engine().StoreLocal("invitation", p.Code, used))
	}
	if err := errors.Join(err, d.Close()); err != nil {
		return err
	}
	return server.Start(ctx)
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
