package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/vungxa/vungxa/node/daemon"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/internal/loadgen"
	"github.com/vungxa/vungxa/node/places"
)

const (
	communes    = 168
	singleSaves = 200
)

// year is a province under measurement.
type year struct {
	*loadgen.Province
	server  *loadgen.Server
	page    *page // of the running server
	dir     string
	results *table
	held    int                 // records
	sums    map[string][]string // by day, as the centre would get them
}

// measureProvince returns the province's sums at its last size.
func measureProvince(
	ctx context.Context, program, dir string, sizes []int, results *table,
) (map[string][]string, error) {
	p, err := loadgen.Found(ctx, loadgen.Config{
		Program: program, Dir: filepath.Join(dir, "province"), Offices: communes, Now: time.Now,
	})
	if err != nil {
		return nil, err
	}
	defer p.Close()
	y := &year{Province: p, server: p.Members[0], dir: dir, results: results}
	for i, size := range sizes {
		results.add("A province of 168 communes", "%d records", size)
		if i > 0 {
			if err := y.server.Start(ctx); err != nil {
				return nil, err
			}
		}
		fill := func(ctx context.Context) error { return y.fill(ctx, size) }
		for _, step := range []func(context.Context) error{
			fill, y.saveSingly, y.startAfterKill, y.startAfterStop, y.pages, y.resources, y.backUp, y.snapshotAndPurge,
		} {
			if err := step(ctx); err != nil {
				return nil, err
			}
		}
	}
	return y.sums, nil
}

// cost returns the processor time that a process uses during some work.
func cost(pid int, work func() error) (time.Duration, error) {
	before := loadgen.ProcessorTime(pid)
	err := work()
	return loadgen.ProcessorTime(pid) - before, err
}

func (y *year) fill(ctx context.Context, size int) error {
	more := max(size-y.held, communes)
	used, err := cost(y.server.PID(), func() error {
		return errors.Join(y.Fill(ctx, more), settle(ctx, y.server.PID()))
	})
	y.held += more
	y.results.add("A save in a backlog, with its compactions", "%s", short(used/time.Duration(more)))
	y.results.add("Memory after taking them in", "%d MiB", ownMemory(y.server.PID())>>20)
	return err
}

func (y *year) saveSingly(ctx context.Context) error {
	office := y.Offices[0]
	defer office.Disconnect()
	if err := errors.Join(y.Connect(ctx, 1), settle(ctx, y.server.PID())); err != nil {
		return err
	}
	used, err := cost(y.server.PID(), func() (err error) {
		for i := 0; i < singleSaves && err == nil; i++ {
			err = errors.Join(office.Save(1), office.AwaitReceipt(ctx))
		}
		return err
	})
	y.held += singleSaves
	y.results.add("A single save, signed for", "%s", short(used/singleSaves))
	return err
}

func (y *year) startAfterKill(ctx context.Context) error {
	y.server.Kill()
	return y.start(ctx, "A start after a kill, until the figures are there")
}

func (y *year) startAfterStop(ctx context.Context) error {
	if err := y.server.Stop(); err != nil {
		return err
	}
	return y.start(ctx, "A start after a clean stop")
}

// start also checks that the figures count every record.
func (y *year) start(ctx context.Context, row string) error {
	if err := y.server.Start(ctx); err != nil {
		return err
	}
	page, err := signIn(ctx, y.server)
	if err == nil {
		err = page.awaitFigures(ctx)
	}
	y.results.add(row, "%s", short(loadgen.ProcessorTime(y.server.PID())))
	if err != nil {
		return err
	}
	var all, undated struct{ Total int }
	err = errors.Join(
		page.ask(ctx, search, "{}", &all),
		page.ask(ctx, search, `{"filters": [{"field": "NgayTiepNhan", "op": "empty"}]}`, &undated),
	)
	if err != nil {
		return err
	}
	received, err := page.received(ctx)
	if counted := received + undated.Total; err == nil && (all.Total != y.held || counted != y.held) {
		err = fmt.Errorf("%d dossiers were signed for, but %d are listed and %d counted", y.held, all.Total, counted)
	}
	y.page = page
	return err
}

func (y *year) pages(ctx context.Context) error {
	if err := settle(ctx, y.server.PID()); err != nil {
		return err
	}
	_, all, _ := places.Members("79")
	return y.page.measure(ctx, y.results, []request{
		{"A list of dossiers", search, "{}"},
		{"One commune's list", search, `{"commune": "` + all[0].Code + `"}`},
		{"A search for a name", search, `{"text": "nguyen van"}`},
		{"The overview", overview, ""},
		{"Its table of communes", byCommune, ""},
		{"50 records behind the figure of overdue dossiers", "/figures/dossiers.overdue/rows", ""},
	})
}

func (y *year) resources(ctx context.Context) error {
	if err := settle(ctx, y.server.PID()); err != nil {
		return err
	}
	descriptors, err := os.ReadDir(fmt.Sprintf("/proc/%d/fd", y.server.PID()))
	inStore := diskUsage(filepath.Join(y.server.Dir, home.DirStore))
	y.results.add("Memory after a start and those pages", "%d MiB", ownMemory(y.server.PID())>>20)
	y.results.add("Open files", "%d", len(descriptors))
	y.results.add("Disk for the store", "%d MB", inStore/1e6)
	y.results.add("Disk for Raft and all else", "%d MB", (diskUsage(y.server.Dir)-inStore)/1e6)
	return err
}

func (y *year) backUp(ctx context.Context) error {
	to := filepath.Join(y.dir, "backup")
	for i, row := range []string{"A first backup", "A backup with nothing changed"} {
		args := []string{"backup", "--dir", y.server.Dir, "--to", to}
		if i == 0 {
			args = append(args, "--new-recovery", fmt.Sprint(to, "-key-", y.held))
		}
		used, err := cost(y.server.PID(), func() error {
			if out, err := exec.CommandContext(ctx, y.server.Program, args...).CombinedOutput(); err != nil {
				return fmt.Errorf("back up: %w: %s", err, out)
			}
			return nil
		})
		if err != nil {
			return err
		}
		y.results.add(row, "%s", short(used))
	}
	y.results.add("Disk for a backup", "%d MB", diskUsage(to)/1e6)
	return os.RemoveAll(to)
}

// snapshotAndPurge stops the server, and opens its node in this process, since no command starts either.
func (y *year) snapshotAndPurge(ctx context.Context) (err error) {
	if err := y.server.Stop(); err != nil {
		return err
	}
	d, err := daemon.New(y.server.Dir, daemon.Options{
		UI: os.DirFS(y.dir), Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, d.Close()) }()
	if err := settle(ctx, os.Getpid()); err != nil {
		return err
	}
	if y.sums, err = d.Engine().Figures().DailySums(); err != nil {
		return err
	}
	used, err := cost(os.Getpid(), func() error { return d.ShortenRaftLog(ctx) })
	if err != nil {
		return err
	}
	y.results.add("A routine snapshot", "%s", short(used))
	used, err = cost(os.Getpid(), func() error { _, err := d.Store().Purge(); return err })
	y.results.add("The nightly purge after erasures, during which all else waits", "%s", short(used))
	return err
}
